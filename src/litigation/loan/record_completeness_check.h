/* Checks whether a court has all records of a loan in a suit. The caller must have verified the
 * records, and they must come from one organisation. A loan's records may be split into several
 * groups, each numbered separately. Does no I/O. */
#pragma once
#include "litigation/loan/loan_record_fields.h"
#include "litigation/loan_chain.h"

enum { CHAIN_MATTERS_MAX = 256 };

enum record_role_in_completeness_check {
    COURT_RECORD_OTHER,
    COURT_RECORD_AFFECTS_CLAIM, /* a record that claims are calculated from, or a correction of one
                                 */
    COURT_RECORD_TALLY,
};
/* One of a loan's records as the court sees it, with only the fields that the bank has
 * disclosed. */
struct loan_record_at_court {
    struct set_item                        item;
    struct bytes                           group_handle;
    enum record_role_in_completeness_check role;
    enum loan_record_kind                  kind;
    struct date  proven_on; /* the day by which the record provably existed; year 0: unknown */
    /* A bit mask of the record's fields that the bank has disclosed to the court. */
    uint64_t     disclosed_field_mask;
    /* The record is a correction of a field that a court may see, so it must disclose the new
     * value. */
    bool         must_disclose_new_value;
    bool         is_delivered; /* the bank has delivered the record to the court */
    bool         is_evidence;  /* a party has submitted the record as evidence */
    bool         has_undelivered_correction;
    /* A tally's lines, each with the last record of a joined matter. */
    struct bytes listed_groups;
    /* The record is a tally whose lines the bank may have withheld. */
    bool         hides_listed_groups;
};

struct loan_record_group {
    char     handle[ENTRY_MATTER_SIZE + 1];
    /* True if a claim-related record from this group of loan records was submitted as evidence. */
    bool     is_in_evidence;
    /* The court has these loan records without a gap up to this sequence number */
    uint64_t delivered_until_seq;
};
/* A loan's records may be split into separately numbered groups. This lists the sued loan's groups:
 * those with a claim-related record in evidence, and those that the bank has declared part of the
 * loan. Empty unless a contract is in evidence. */
struct loan_record_groups {
    size_t                   n;
    struct loan_record_group all[CHAIN_MATTERS_MAX];
};
/* Finds the groups into which the sued loan's records are split, normally just one. Their
 * delivered_until_seq fields stay 0. */
void loan_record_groups_of_suit(const struct loan_record_at_court *records, size_t n,
                                struct loan_record_groups *out);
bool loan_record_groups_contain(const struct loan_record_groups *m, struct bytes handle);

struct completeness_check_input {
    size_t                             records_n;
    const struct loan_record_at_court *records; /* each record once, in log order */
    /* The default date that the bank claims. The search for periods without records starts on this
     * day, or at the first record if the year is 0. */
    struct date                        default_on;
    /* The day up to which the court expects the loan's records: today, or the day on which the bank
     * stopped sending them. */
    struct date                        day;
};
/* Checks whether the court has all records of the sued loan; records of other loans are ignored.
 * *groups receives the groups into which the loan's records are split. The only error is
 * GZ_MEMORY. */
enum gz_err record_completeness_check(const struct completeness_check_input *q,
                                      struct loan_record_groups             *groups,
                                      struct loan_records_completeness      *out);
