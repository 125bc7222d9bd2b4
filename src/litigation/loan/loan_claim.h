/* Derives a loan's claim from its records (由存证记录到欠款): the default date, the amounts to
 * claim, and the findings that block a suit or need a person's decision. docs/dev/claims.md has the
 * rules. No other code builds a claim's input from records. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/loan/loan_basis.h"
#include "litigation/loan/served_complaint.h"
#include "litigation/prefiling_screening_results.h"
#include "litigation/loan/loan_note.h"

/* Size limits for one loan. For comparison, 100 loan notes with monthly plans and repayments
 * produce 2,400 records a year. */
enum { LOAN_RECORDS_MAX = 20000, LOAN_NOTES_MAX = 200, LOAN_FILLS_MAX = 3 };

struct loan_calc_input {
    /* The calculation date: the first day that the claim does not include. */
    struct date               day;
    size_t                    records_n, settings_n;
    const struct loan_record *records; /* all of the loan's records, in recording order */
    /* The lender's defaults for fields that the contract's record lacks. A setting that fails
     * loan_contract_term_default_is_valid is ignored. */
    const struct loan_field_name_and_value *settings;
    const struct loan_remainder            *remainder; /* what a judgment has left open, or NULL */
    struct served_complaints                served_complaints;
    struct loan_basis                       basis;
};
/* The one setting that is no field of a contract's record: a percentage with up to two decimals. */
#define LOAN_SURCHARGE_SETTING "penalty_surcharge"
bool              loan_contract_term_default_is_valid(struct loan_field_name_and_value setting);
extern const char loan_settings_hint[]; /* an error message that lists the valid settings */

struct loan_screening_result {
    enum screening_finding_code     code;
    const struct loan_note         *note; /* NULL: the result concerns no particular loan note */
    size_t                          records_n;
    const struct loan_entry *const *records; /* the records concerned, sorted by event ID */
    /* The texts that replace the {} placeholders in the screening result's message. */
    struct bytes                    message_args[LOAN_FILLS_MAX];
};
struct loan_party {
    struct bytes role, name, number;
};
enum loan_default_status {
    LOAN_UNKNOWN,    /* there is no contract, or no drawdown */
    LOAN_IN_ORDER,   /* nothing is overdue */
    LOAN_IN_DEFAULT, /* something is overdue, even if a problem prevents calculating a claim */
};

struct loan_calc_result {
    struct date                         day;
    enum loan_default_status            default_status;
    /* For a loan that is not in default: the first day on which it could fall into default without
     * any new records. The loan must be screened again on that day. Year 0: never. */
    struct date                         recheck_on;
    size_t                              entries_n, findings_n, notes_n, parties_n;
    /* The parsed and corrected form of each input record. */
    const struct loan_entry            *entries;
    /* The contract terms in force, with the lender's defaults filled in; NULL: there is no
     * contract. */
    const struct loan_entry            *contract;
    const struct loan_screening_result *findings; /* sorted by code, then by loan note */
    const struct loan_note  *notes;   /* all notes, in the recording order of their drawdowns */
    const struct loan_party *parties; /* sorted by role, name and number */
    /* The claim calculation's input for the loan notes to sue on. Its notes_n is 0 if there are
     * none. */
    struct claim_input       claim;
    struct loan_sums         claimed;
    struct hash              records_digest;
};

/* Calculates a loan's default and claim from its records. The result uses the first memory->n bytes
 * of `memory`, is valid until that buffer is reused, and points into the input records. GZ_LIMIT:
 * the loan is too large for one claim, and *why gives the reason and the remedy. */
enum gz_err              loan_calculate_claim(const struct loan_calc_input *q, struct buf *memory,
                                              struct loan_calc_result *out, const char **why);
/* Returns the latest delivered reminder about any note to sue on, or NULL. */
const struct loan_entry *loan_latest_payment_reminder(const struct loan_calc_result *a);
/* Whether the result is `rate`, and its cause is a flat-rate plan (等本等息). */
static inline bool       loan_result_is_flat_rate(const struct loan_screening_result *f)
{
    return f->code == SCREENING_LOAN_RATE && f->note->is_flat_rate;
}
/* Returns the first screening result with this code, or NULL. */
const struct loan_screening_result *loan_find_screening_result(const struct loan_calc_result *a,
                                                               enum screening_finding_code    code);
