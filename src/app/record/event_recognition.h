/* Has an item been recorded before? An event is known by source and number, and is the same where
 * its source has sent the same content. Its times may be written in another way (…Z, .000):
 * instants are compared, not texts. When it was collected is said by whoever carries it, anew at
 * each try. */
#pragma once
#include "app/record/matter_session.h"
#include "app/record/item_disclosures.h"
#include "store/evidence/event.h"

/* What is looked for, and by which keys. It borrows all of it from its caller. */
struct event_search {
    const struct bank             *bank;
    struct db                     *db;
    const struct intake_item      *item;
    const struct item_disclosures *made; /* is_hashed */
    const struct matter_session   *matter;
};
/* Looks under the item's own number. *record_id: the record that has it. */
enum gz_err event_recognise(const struct event_search *s, enum event_answer *known,
                            int64_t *record_id);
/* The same content under a number that differs in the zeros at its begin alone, which spreadsheets
 * take away. GZ_MISSING: there is none. */
enum gz_err event_recognise_zeros(const struct event_search *s, int64_t *record_id);
/* For db_read_ahead: asks what both ask of a new event. */
enum gz_err event_recognition_rehearse(struct db *db, const struct intake_item *item);
