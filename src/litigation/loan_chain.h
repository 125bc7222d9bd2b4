/* Describes whether a court holds all records of a sued loan (还款记录完整性). Records are numbered
 * consecutively, so a gap reveals a missing one. Records attached to the loan later have their own
 * number sequences. Omitting the newest records would leave no gap, so the bank regularly records
 * the last number of each sequence in a tally (记录清点). Pure. */
#pragma once
#include "base/date.h"
#include "core/verify_set.h"

#define LOAN_TALLY_KIND "loan.tally"

enum {
    CHAIN_ENTRIES_MAX = 20000, /* the most records of one loan */
    CHAIN_ZIP_FILES_MAX = 4096,
    /* If a loan has no record for more days than this, the court cannot rule out that the bank
     * omitted some. */
    CHAIN_QUIET_DAYS_MAX = 8,
    CHAIN_SPANS_MAX = 10,
    CHAIN_PERIODS_MAX = 128,
};

/* Whether records of this kind, such as drawdowns or repayments, are input to the claim
 * calculation. False for correction records. */
bool record_kind_affects_claim(struct bytes kind);

/* One line of a tally: the last record of a joined matter. */
struct tally_line {
    char        group_id[ENTRY_MATTER_SIZE + 1];
    uint64_t    seq;
    struct hash fingerprint;
};
/* Appends a line with a loan record's group id, sequence number and hash in hex. The record is the
 * newest in its group. Lines are separated by line feeds. */
enum gz_err tally_line_append(const struct tally_line *m, struct buf *lines);
/* Removes the first line from `lines` and parses it as a loan record's group id, sequence number
 * and hash. GZ_MISSING: no line is left. GZ_MALFORMED: the line has another format. */
enum gz_err tally_line_take(struct bytes *lines, struct tally_line *out);

/* Whether a court has all of a loan's records. If several values apply, the first one is the
 * verdict. The values' numbers are stored, so they must not change. */
enum loan_records_completeness_verdict {
    CHAIN_NONE,         /* the bank has delivered none of the loan's records */
    CHAIN_CONTRADICTED, /* two of the loan's records contradict each other */
    /* The numbering of the loan's records has a gap, or there is no tally. */
    CHAIN_GAP,
    /* A record hides a field that is needed to calculate the claim or to check completeness. */
    CHAIN_WITHHELD,
    /* The court's records may be out of date: the bank last confirmed its newest records too long
     * ago, or the court lacks a correction. */
    CHAIN_STALE,
    CHAIN_COMPLETE,
    CHAIN_RESULTS,
};
const char *completeness_verdict_name(
    enum loan_records_completeness_verdict r); /* the verdict's stored name, such as "none" */
/* Finds a completeness verdict by its name. GZ_MALFORMED: no verdict has this name. */
enum gz_err completeness_verdict_decode(struct bytes                            name,
                                        enum loan_records_completeness_verdict *out);
/* Whether the verdict counts against the plaintiff: the loan's records contradict each other, are
 * missing, or hide a required field. */
bool        verdict_says_loan_records_are_faulty(enum loan_records_completeness_verdict verdict);
/* Whether the verdict is that the loan's records have no gaps (CHAIN_COMPLETE or CHAIN_STALE), so
 * that the claim can be recalculated from them. */
bool        verdict_says_loan_records_have_no_gap(enum loan_records_completeness_verdict r);

/* A range of consecutive sequence numbers of a loan's records. A loan's records may form several
 * groups, each numbered separately. */
struct record_number_range {
    /* Which number sequence the range belongs to: 0 for the loan's own records, or 1 and up for
     * sets of records that were attached to the loan later. */
    size_t   group_number;
    uint64_t from, to;
};
/* A period after the borrower's default in which the court cannot rule out omissions. */
struct period_without_records {
    struct date from, to;
    int         length_days;
};
struct loan_records_completeness {
    enum loan_records_completeness_verdict verdict;
    /* The newest tally's proven day; year 0: there is none. */
    struct date                            as_of;
    size_t                                 entries_n;
    /* How many of the loan's records play no part in calculating the claim. */
    size_t                                 non_claim_entries_n;
    /* The number of ranges of missing or undisclosed record numbers. The array keeps only the first
     * ranges; records_in_ranges_n counts the records in all of them. */
    size_t                                 ranges_n;
    struct record_number_range             affected_ranges[CHAIN_SPANS_MAX];
    uint64_t                               records_in_ranges_n;
    /* The borrower's date of default. The check looks for periods without records from this day on.
     * The year is 0 if it did not look for any. */
    struct date                            default_on;
    /* The number of entries in periods_without_records. On overflow, the last entry is extended to
     * cover all later periods. */
    size_t                                 periods_n;
    struct period_without_records          periods_without_records[CHAIN_PERIODS_MAX];
};
/* Adjusts a completeness result for an earlier default date. The added days were never checked for
 * missing records. If there are more than eight, they are listed as a period in which records may
 * be missing. */
void        extend_unverified_period_to_default_date(struct loan_records_completeness *s,
                                                     struct date                       default_on);
/* Lists the days between the as-of day and the complaint's last day as uncovered. */
void        loan_chain_uncover_until(struct loan_records_completeness *s, struct date last);
/* Whether the court has all records, and there is no period in which some may have been omitted. */
bool        loan_records_are_proved_complete(const struct loan_records_completeness *completeness);
/* Appends the completeness verdict as Chinese text, such as 缺少第28条记录 (record 28 is
 * missing). */
enum gz_err loan_records_completeness_append_text(const struct loan_records_completeness *s,
                                                  struct buf                             *out);
