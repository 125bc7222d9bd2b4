/* Checks whether a court has all records of a loan in a suit. The caller must have verified the
 * records, and they must come from one organisation. A loan's records may be split over several
 * groups (matters), each with its own sequence numbers. Pure. */
#pragma once
#include "litigation/loan/loan_record_fields.h"
#include "litigation/loan_chain.h"

enum { CHAIN_MATTERS_MAX = 256 };

enum record_role_in_completeness_check {
    COURT_RECORD_OTHER,
    COURT_RECORD_AFFECTS_CLAIM, /* a record that claims are calculated from, or a correction of one
                                 */
    COURT_RECORD_LAST_RECORDS_LIST,
};
/* One of a loan's records as the court knows it: with the fields that its evidence certificates
 * disclose. */
struct loan_record_at_court {
    struct set_item                        item;
    struct bytes                           group_handle;
    enum record_role_in_completeness_check role;
    enum loan_record_kind                  kind;
    struct date  proven_on; /* the day by which the record provably existed; year 0: unknown */
    /* A mask with LOAN_FIELD_BIT of each field whose value the court can see */
    uint64_t     disclosed_field_mask;
    /* The record is a correction of a field that a court may see, so it must disclose the new
     * value. */
    bool         must_disclose_new_value;
    bool         is_delivered; /* the bank has delivered the record to the court */
    bool         is_evidence;  /* a party has submitted the record as evidence */
    bool         has_undelivered_correction;
    /* Set only if this record is the bank's list of last records (tally): the loan's other record
     * groups, each with its last record. */
    struct bytes listed_groups;
    /* This record is the bank's list of last records (tally), and may hide which groups it
     * lists. */
    bool         hides_listed_groups;
};

struct loan_record_group {
    char     handle[ENTRY_MATTER_SIZE + 1];
    /* A record of this group that affects the claim was submitted as evidence */
    bool     is_in_evidence;
    uint64_t delivered_until_seq; /* the court has all of the group's records up to this sequence
                                     number */
};
/* The groups of loan records that belong to a suit. A group belongs to it if one of its records
 * affects the claim and was submitted as evidence. So does a group that the bank lists together
 * with such a group. There are no groups unless a contract is in evidence. */
struct loan_record_groups {
    size_t                   n;
    struct loan_record_group all[CHAIN_MATTERS_MAX];
};
/* Finds the record groups that belong to the suit. Their delivered_until_seq fields stay 0. */
void loan_record_groups_of_suit(const struct loan_record_at_court *records, size_t n,
                                struct loan_record_groups *out);
bool loan_record_groups_contain(const struct loan_record_groups *m, struct bytes handle);

struct completeness_check_input {
    size_t                             records_n;
    const struct loan_record_at_court *records; /* each record once, in log order */
    /* The default date that the bank claims. The search for periods without records starts on this
     * day, or at the first record if the year is 0. */
    struct date                        default_on;
    /* The day up to which records are expected: today, or the day on which the bank stopped
     * delivering. */
    struct date                        day;
};
/* Checks whether the suit's records are complete, and fills *groups with the suit's record groups.
 * Records of other groups are ignored. The only error is GZ_MEMORY. */
enum gz_err record_completeness_check(const struct completeness_check_input *q,
                                      struct loan_record_groups             *groups,
                                      struct loan_records_completeness      *out);
