/* The index of compliance cases: customer complaints, compensation claims, incidents, and the
 * shutdown of the service. A case's details are in the evidence records of its steps. Functions
 * that write require a transaction. */
#pragma once
#include "compliance/complaint_and_incident_enums.h"
#include "store/people/person_loan.h"

#define PROCEDURE_NOT_ENDED INT64_MAX
enum { PROCEDURE_NUMBER_SIZE = 32 };

struct procedure_row {
    char                number[PROCEDURE_NUMBER_SIZE];
    enum procedure_kind kind;
    int64_t             matter_id; /* 0 if the compliance case concerns no loan. */
    /* The keyed hash of the customer's identity number in hex, or "". */
    char                person[2 * PERSON_HASH_SIZE + 1];
    unsigned            state;
    int64_t             ended_s, stopped_s;
    /* The amount that the case adds to the fund for compensating customers, in fen (0.01 yuan). A
     * payout is negative. */
    int64_t             fund_fen;
};
enum gz_err compliance_case_row_put(struct db *db, const struct procedure_row *r);
enum gz_err compliance_case_row_get(struct db *db, struct bytes case_number,
                                    struct procedure_row *out);
/* Receives each compliance case, such as a complaint, that is open or has ended since since_s. The
 * rows are read first, so no SQL statement is open during the callback. */
typedef enum gz_err (*procedure_row_visitor)(void *ctx, const struct procedure_row *r);
enum gz_err compliance_case_rows_visit(struct db *db, enum procedure_kind kind, int64_t since_s,
                                       procedure_row_visitor visit, void *ctx);
/* Returns the compliance case for shutting down the bank's service, unless the shutdown was
 * abandoned. GZ_MISSING: there is none. */
enum gz_err procedure_row_of_exit(struct db *db, struct procedure_row *out);
/* Hides a destroyed loan's compliance cases from all lists. Their payouts still count in the
 * compensation fund's total. */
enum gz_err procedure_rows_forget(struct db *db, int64_t loan_id);

enum gz_err compliance_case_link_evidence_record(struct db *db, const char *case_number,
                                                 int64_t record_id);
/* Advances *record_id to the record of the next step in the compliance case with this number.
 * GZ_MISSING: there is none. */
enum gz_err compliance_case_next_evidence_record_id(struct db *db, const char *case_number,
                                                    int64_t *record_id);

struct compliance_case_totals {
    int64_t count, open_count, compensation_fund_fen, last_ended_s;
};
enum gz_err compliance_case_totals_get(struct db *db, enum procedure_kind kind,
                                       struct compliance_case_totals *out);
/* Returns when the loan's last compliance case of this kind, such as a complaint, ended. The result
 * is PROCEDURE_NOT_ENDED if one is still open, and 0 if there is none. */
enum gz_err procedure_loan_ended(struct db *db, enum procedure_kind kind, int64_t loan_id,
                                 int64_t *ended_s);
/* Returns when a compliance case, such as an incident, suspended the bank's new business, or 0 if
 * business is not suspended. */
enum gz_err new_business_stopped_since(struct db *db, int64_t *since_s);
#define NEW_BUSINESS_STOPPED "新业务已暂停 (new_business_stopped)"
