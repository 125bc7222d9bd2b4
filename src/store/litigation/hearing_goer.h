/* Who attends a suit's hearings for the bank. The attendee is a member of staff or the bank's
 * lawyer, so the table holds no customer data. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

enum { ATTENDEE_NAME_MAX = 256 };

struct hearing_goer {
    /* The account ID of whoever attends the hearing. 0 for the bank's litigation agent, such as a
     * lawyer, who may have no account. */
    int64_t     account;
    char        person[ATTENDEE_NAME_MAX + 1]; /* The attendee's name. "" if nobody attends. */
    /* The date for which the hearing was scheduled at the time when the attendee was chosen. */
    struct date chosen_for;
};
/* Sets who attends the hearings of the suit with the reference `suit`. The suit need not have a row
 * of its own; it may be known only from manually entered events. Requires a transaction. */
enum gz_err hearing_goer_put(struct db *db, int64_t loan_id, const char *suit,
                             const struct hearing_goer *g);
/* Makes to_account attend the suit's hearing instead of from_account, which may be disabled.
 * Hearings before `today` are not changed. GZ_MISSING: from_account attends no such hearing.
 * Requires a transaction. */
enum gz_err hearing_attendee_replace(struct db *db, int64_t loan_id, const char *suit_reference,
                                     int64_t from_account, int64_t to_account, struct date today);
/* Reads who attends a suit's hearings. out->person is "" if nobody was chosen or the chosen account
 * is disabled. */
enum gz_err hearing_goer_get(struct db *db, int64_t loan_id, const char *suit,
                             struct hearing_goer *out);
