/* Loads and decrypts a loan's records, and reads their values with corrections applied. Bookkeeping
 * records that only certify that no record is missing (kind loan.tally) are left out. */
#pragma once
#include "app/bank.h"
#include "document/voucher_rows.h"
#include "litigation/loan/loan_basis.h"
#include "litigation/loan/served_complaint.h"
#include "store/db/db.h"

#define LOAN_IS_MISSING "贷款不存在，请核对合同编号"

struct loan_record_node;
struct loan_facts {
    struct voucher           rows; /* The loan's records, in the order received. */
    /* The loan's random public ID. Its database ID is matter_id. If the loan's records are stored
     * in several groups, both IDs are those of the main group. */
    char                     matter[ENTRY_MATTER_SIZE + 1];
    int64_t                  matter_id;
    struct bytes             source; /* The source system that assigned the contract number. */
    struct loan_record_node *list;   /* Owns the memory that `rows` points to. */
    /* If set, calculations give only what a judgment has left open (loan_remainder.h). Owned. */
    struct loan_remainder   *remainder;
    /* The complaints whose service has made notes due early (course/suit_progress.h). Owned. */
    struct served_complaints served_complaints;
    struct loan_basis        basis; /* Its text is in `basis_text`, or outlives the facts. */
    struct buf               basis_text;
};
#define LOAN_RECORD_EACH(r, f)                                                                     \
    for (const struct voucher_record *(r) = (f)->rows.records;                                     \
         (r) < (f)->rows.records + (f)->rows.records_n; (r)++)
void        loan_facts_fini(struct loan_facts *f); /* Wipes and frees. Use with DEFER. */
/* Sets f->remainder to a copy of `r`. Does nothing if `r` is NULL. */
enum gz_err loan_facts_set_remainder(struct loan_facts *f, const struct loan_remainder *r);

/* Reads the loan's records that are on the chain, and counts the others in rows.unpublished.
 * `contract_no_or_handle` is the contract number if by_contract is set, otherwise the loan's public
 * ID. GZ_MISSING: no such loan. GZ_LIMIT: too many records. GZ_ERASED: the loan was destroyed.
 * GZ_CORRUPT: a record is damaged. */
enum gz_err loan_facts_read(const struct bank *bank, struct db *db, bool by_contract,
                            struct bytes contract_no_or_handle, struct loan_facts *out,
                            const char **why);
/* Reads all of a loan's records. Those not yet on the chain are marked with is_unpublished. */
enum gz_err loan_facts_read_with_unpublished_records(const struct bank *bank, struct db *db,
                                                     bool               by_contract,
                                                     struct bytes       contract_no_or_handle,
                                                     struct loan_facts *out, const char **why);
/* Reads all current records, with no limit on the number of records or loan notes. Never use the
 * result for a court document. */
enum gz_err loan_facts_read_without_size_limit(const struct bank *bank, struct db *db,
                                               struct bytes loan_handle, struct loan_facts *out);
/* Reads the loan as it was after the record with the sequence number `last_record_seq`, including
 * records that the courts have not cosigned yet. Use the result to find changes, never for a court
 * document. */
enum gz_err loan_facts_read_up_to_record(const struct bank *bank, struct db *db,
                                         struct bytes loan_handle, uint64_t last_record_seq,
                                         struct loan_facts *out);
/* Reads only the loan's contract and all corrections, even if not yet on the chain. */
enum gz_err loan_facts_read_contract(const struct bank *bank, struct db *db, bool by_contract,
                                     struct bytes contract_no_or_handle, struct loan_facts *out);
/* Reads the records that hold the names and numbers by which a loan can be searched for: contract,
 * parties, drawdowns and corrections. Includes records that are not yet on the chain. */
enum gz_err loan_facts_read_searchable_records(const struct bank *bank, struct db *db,
                                               struct bytes handle, struct loan_facts *out);
/* Reads only the kinds of records that the calculation of the debt uses, published or not. */
enum gz_err loan_facts_read_for_calculation(const struct bank *bank, struct db *db,
                                            struct bytes loan_handle, struct loan_facts *out);
/* Reads only the published party records, plus the contract and all corrections, which can change a
 * party's values. */
enum gz_err loan_facts_read_party_records(const struct bank *bank, struct db *db,
                                          struct bytes loan_handle, struct loan_facts *out);

/* Appends records that are only planned, whose texts must outlive `f`, and treats all records as
 * published. For a loan that has no records yet, `f` is empty but for matter_id. */
enum { LOAN_NOT_STORED = -1 };
enum gz_err loan_facts_append_planned(struct loan_facts *f, const struct voucher_record *planned,
                                      size_t n);

/* Returns the sequence number of the newest record that was read, or 0. */
static inline uint64_t loan_facts_newest_record_seq(const struct loan_facts *f)
{
    return f->rows.records_n == 0 ? 0 : f->rows.records[f->rows.records_n - 1].seq;
}
/* Returns the newest record of this kind that is not superseded. `loan_note_id` restricts the
 * search to one loan note; 0 means any. Contracts that name a different borrower than the loan's
 * first contract are skipped. */
const struct voucher_record *loan_newest_record_of_kind(const struct loan_facts *f,
                                                        const char *kind, uint64_t loan_note_id);
/* Returns the contract that was signed first, or NULL. Court documents cite this contract; later
 * ones repeat or supplement it. */
const struct voucher_record *loan_first_contract(const struct loan_facts *f);
#define LEDGER_KIND "case.ledger"
/* Returns the newest contract, or else what an imported ledger says about it, or NULL. */
const struct voucher_record *loan_contract_or_ledger(const struct loan_facts *f);
/* Returns whether r is of this kind and no later record replaces it. A correction of a single value
 * does not replace a record. */
bool record_is_current_and_of_kind(const struct loan_facts *f, const struct voucher_record *r,
                                   const char *kind);
/* Returns a field's current value and the correction that set it. A correction of the borrower's
 * data in the contract also applies to the borrower's party record, and vice versa, if both
 * originally had the same value. */
struct voucher_text loan_field_value_and_its_correction(const struct loan_facts     *f,
                                                        const struct voucher_record *r,
                                                        const char                  *field);
/* Returns the current, corrected value of a field of the record `r`. It is empty if there is
 * none. */
struct bytes        loan_field_value(const struct loan_facts *f, const struct voucher_record *r,
                                     const char *field);
/* A callback that tests one value of a record's field. It is applied to the original value and to
 * each corrected value, to find a match among them. */
typedef bool (*loan_value_test)(const void *ctx, struct bytes value);
bool loan_corrected_field_ever_passed_test(const struct loan_facts     *f,
                                           const struct voucher_record *r, const char *field,
                                           loan_value_test test, const void *ctx);
