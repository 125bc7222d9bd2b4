/* When each loan is to be looked at next, so that a bank's hundreds of thousands cost a row each
 * and no memory. A loan with a drawdown, a suit or last days has one. It comes due with a new
 * record, with a change that lists show (loan_change.h), and at the time that its last look has
 * named. */
#pragma once
#include "store/db/db.h"

#define LOOK_NEVER INT64_MAX /* unless something happens */
#define LOOK_GONE  INT64_MIN /* it is no loan: the row goes */

enum { LOOK_JUST_DUE_MS = 10 * 1000 };

struct loan_look {
    int64_t  loan_id;
    uint64_t turn;          /* grows whenever something makes it due */
    bool     is_for_change; /* its last cause was no record but a change, such as a docket entry */
};

/* How far records and changes were taken into account, and what held for the looks since. */
struct look_feed {
    int64_t  after_record, after_change;
    uint64_t terms, settings; /* marks of what decides about a default, and of all that is set */
    int64_t  day;             /* since 1970 */
};
enum gz_err look_feed_get(struct db *db, struct look_feed *out);
/* In a transaction: what lies between the two makes its loans due. */
enum gz_err look_feed_move(struct db *db, const struct look_feed *from, const struct look_feed *to);

/* At most max that are due until then, the most urgent first: news of loans that are listed or
 * sued, other news, the newest first; those that have just come due, as one does that waits for the
 * courts; then by their time. */
enum gz_err loan_looks_due(struct db *db, int64_t until_ms, struct loan_look *list, size_t max,
                           size_t *n);
/* The same by their ids, behind list[0].loan_id: a way that ends however many come due. */
enum gz_err loan_looks_behind(struct db *db, int64_t until_ms, struct loan_look *list, size_t max,
                              size_t *n);
enum gz_err loan_looks_count(struct db *db, int64_t until_ms, size_t *n);

/* What can be told of a loan without opening anything. */
struct loan_signs {
    bool is_loan;                 /* it was not destroyed, and is no part of another loan */
    bool is_drawn;                /* it is, and has a drawdown */
    bool is_noticed;              /* somebody was reminded */
    bool is_listed;               /* its overview has something to show */
    bool has_suits, is_sued;      /* any; one that stands */
    bool has_status, has_entries; /* a record of loan.status; of case.event */
    bool has_life;                /* one is kept (kept_life.h) */
};
enum gz_err loan_signs_get(struct db *db, int64_t loan_id, struct loan_signs *out);

/* In a transaction: the look is over, and the next is at next_ms; one that has come due again
 * meanwhile stays so. *is_overtaken: a later look is over already, whose result must stay. */
enum gz_err loan_look_end(struct db *db, const struct loan_look *look, int64_t next_ms,
                          bool *is_overtaken);
