/* The index of complaints, compensation cases, incidents and exits. Their content is in the records
 * of their steps. Functions that write need a transaction. */
#pragma once
#include "compliance/procedure_words.h"
#include "store/people/person_loan.h"

#define PROCEDURE_NOT_ENDED INT64_MAX
enum { PROCEDURE_NUMBER_SIZE = 32 };

struct procedure_row {
    char                number[PROCEDURE_NUMBER_SIZE];
    enum procedure_kind kind;
    int64_t             matter_id;                        /* 0: it concerns no loan */
    char                person[2 * PERSON_HASH_SIZE + 1]; /* the customer's hash in hex, or "" */
    unsigned            state;
    int64_t             ended_s, stopped_s;
    int64_t             fund_fen; /* what it has added to the fund; a payment is negative */
};
enum gz_err procedure_row_put(struct db *db, const struct procedure_row *r);
enum gz_err procedure_row_get(struct db *db, struct bytes number, struct procedure_row *out);
/* Visits the open ones and those that have ended since then. No statement is open meanwhile. */
typedef enum gz_err (*procedure_row_visitor)(void *ctx, const struct procedure_row *r);
enum gz_err procedure_rows_each(struct db *db, enum procedure_kind kind, int64_t since_s,
                                procedure_row_visitor visit, void *ctx);
/* The exit that was not abandoned. GZ_MISSING: there is none. */
enum gz_err procedure_row_of_exit(struct db *db, struct procedure_row *out);
/* Removes the cases of a destroyed loan from all lists. Their payments stay in the fund's sum. */
enum gz_err procedure_rows_forget(struct db *db, int64_t loan_id);

enum gz_err procedure_step_add(struct db *db, const char *number, int64_t record_id);
/* Advances *record_id to the next step. GZ_MISSING: there is none. */
enum gz_err procedure_step_next(struct db *db, const char *number, int64_t *record_id);

struct procedure_totals {
    int64_t n, open, fund_fen, last_ended_s;
};
enum gz_err procedure_totals_get(struct db *db, enum procedure_kind kind,
                                 struct procedure_totals *out);
/* When the loan's last case of this kind ended, or PROCEDURE_NOT_ENDED; 0: it has none. */
enum gz_err procedure_loan_ended(struct db *db, enum procedure_kind kind, int64_t loan_id,
                                 int64_t *ended_s);
/* *since_s is 0 while new business is open. */
enum gz_err new_business_stopped_since(struct db *db, int64_t *since_s);
#define NEW_BUSINESS_STOPPED "新业务已暂停 (new_business_stopped)"
