/* Detects whether an incoming item was already recorded. It is a duplicate if its source system has
 * already sent the same event number with the same content. Times are compared as instants, so
 * notations such as Z or .000 do not matter. The field collected_at is ignored, because the sender
 * sets it again on every attempt. */
#pragma once
#include "app/record/matter_session.h"
#include "app/record/item_disclosures.h"
#include "store/evidence/event.h"

/* The input for detecting a duplicate: the incoming item and the encryption keys of its loan. All
 * members are borrowed from the caller. */
struct event_search {
    const struct bank             *bank;
    struct db                     *db;
    const struct intake_item      *item;
    /* The incoming item's fields with their salts. Their hashes must already be computed. */
    const struct item_disclosures *made;
    const struct matter_session   *matter;
};
/* Looks for an existing record with the incoming item's event number. *record_id receives that
 * record's ID, if there is one. */
enum gz_err event_recognise(const struct event_search *s, enum event_answer *known,
                            int64_t *record_id);
/* Looks for an existing record with the incoming item's content, whose event number differs only in
 * leading zeros, which spreadsheets strip. GZ_MISSING: there is none. */
enum gz_err event_recognise_zeros(const struct event_search *s, int64_t *record_id);
/* Runs the duplicate-detection queries for an incoming item and discards their results, so that
 * db_read_ahead can load the needed data in advance. */
enum gz_err event_recognition_rehearse(struct db *db, const struct intake_item *item);
