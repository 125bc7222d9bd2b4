/* All of a loan's records, decrypted, with access to their corrected values. Suits are drafted from
 * these. The rows have the format of document/voucher_rows.h and include every kind of record
 * except completeness markers (completeness_marker.h). */
#pragma once
#include "app/bank.h"
#include "document/voucher_rows.h"
#include "store/db/db.h"

#define LOAN_IS_MISSING "贷款不存在，请核对合同编号"

struct loan_record_node;
struct loan_facts {
    struct voucher           rows; /* The loan's records, in the order received. */
    /* The random public ID (handle) of the loan's main group of records, whose database ID is
     * matter_id. */
    char                     matter[ENTRY_MATTER_SIZE + 1];
    int64_t                  matter_id;
    struct bytes             source; /* The source system that assigned the contract number. */
    struct loan_record_node *list;   /* Owns the memory that `rows` points to. */
};
void loan_facts_fini(struct loan_facts *f); /* Wipes and frees. Use with DEFER. */

/* Reads the loan's published records, and only counts the others in rows.unpublished.
 * `contract_no_or_handle` is the contract number if by_contract is set, otherwise the loan's
 * handle. GZ_MISSING: no such loan. GZ_LIMIT: too many records. GZ_ERASED: the loan was destroyed.
 * GZ_CORRUPT: a record is damaged. */
enum gz_err loan_facts_read(const struct bank *bank, struct db *db, bool by_contract,
                            struct bytes contract_no_or_handle, struct loan_facts *out,
                            const char **why);
/* Like loan_facts_read, but includes unpublished records, marked with is_unpublished. */
enum gz_err loan_facts_read_with_unpublished(const struct bank *bank, struct db *db,
                                             bool by_contract, struct bytes contract_no_or_handle,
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
/* Reads only the loan's contract and all corrections, published or not. */
enum gz_err loan_facts_read_contract(const struct bank *bank, struct db *db, bool by_contract,
                                     struct bytes contract_no_or_handle, struct loan_facts *out);
/* Reads the contract, parties, drawdowns and corrections, published or not. These records hold all
 * the names and numbers by which a loan can be searched for. */
enum gz_err loan_facts_read_searchable_records(const struct bank *bank, struct db *db,
                                               struct bytes handle, struct loan_facts *out);
/* Reads only the kinds of records that the calculation of the debt uses, published or not. */
enum gz_err loan_facts_read_for_calculation(const struct bank *bank, struct db *db,
                                            struct bytes loan_handle, struct loan_facts *out);
/* Reads only the published party records, plus the contract and all corrections, which can change a
 * party's values. */
enum gz_err loan_facts_read_party_records(const struct bank *bank, struct db *db,
                                          struct bytes loan_handle, struct loan_facts *out);

/* Returns the sequence number of the newest record that was read, or 0. */
static inline uint64_t loan_facts_newest_record_seq(const struct loan_facts *f)
{
    return f->rows.records_n == 0 ? 0 : f->rows.records[f->rows.records_n - 1].seq;
}
/* Returns the newest record of this kind that is not superseded. `note` restricts the search to one
 * loan note; 0 means any. Contracts of a different borrower are skipped
 * (conflicting_borrowers.h). */
const struct voucher_record *loan_newest_record_of_kind(const struct loan_facts *f,
                                                        const char *kind, uint64_t note);
/* Returns the contract that was signed first, or NULL. Court documents cite this contract; later
 * ones repeat or supplement it. */
const struct voucher_record *loan_first_contract(const struct loan_facts *f);
/* Returns whether r is of this kind and no later record replaces it. A correction of a single value
 * does not replace a record. */
bool record_is_current_and_of_kind(const struct loan_facts *f, const struct voucher_record *r,
                                   const char *kind);
/* Returns a field's current value and the correction that set it. The borrower's name, numbers and
 * telephone appear both in the contract's record and in the borrower's party record. If both had
 * the same value, a correction of either applies to both. */
struct voucher_text loan_field_with_correction(const struct loan_facts     *f,
                                               const struct voucher_record *r, const char *field);
/* Returns only the text of loan_field_with_correction, which is empty if there is no value. */
struct bytes        loan_field_value(const struct loan_facts *f, const struct voucher_record *r,
                                     const char *field);
/* A test for loan_corrected_field_ever_matched, which returns whether a field was corrected and any
 * of its values, old or new, passes the test. */
typedef bool (*loan_value_test)(const void *ctx, struct bytes value);
bool loan_corrected_field_ever_matched(const struct loan_facts *f, const struct voucher_record *r,
                                       const char *field, loan_value_test test, const void *ctx);
