/* The working state and the steps of calculating a loan's claim. All memory comes from an arena,
 * and GZ_MEMORY means that it is full. Private to this folder. Pure. */
#pragma once
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/loan/loan_claim.h"

struct parsed_loan_record_list {
    size_t              n;
    struct loan_entry **list; /* sorted by day, then in recording order */
};
struct loan_rate_change {
    const struct loan_entry *entry;
    int32_t                  from;
};
struct screening_problem_list_node;
struct loan_calculation {
    const struct loan_calc_input  *input;
    int32_t                        day;
    struct arena                  *arena;
    struct buf                    *scratch;
    const char                    *too_large; /* why the loan is too large (GZ_LIMIT) */
    struct loan_entry             *entries;
    struct parsed_loan_record_list entries_by_kind[LOAN_KINDS]; /* the valid records, by kind */

    /* The contract terms in force; contract.record is NULL if none */
    struct loan_entry        contract;
    int64_t                  penalty_base_rate; /* the contract's when its penalty rate was set */
    size_t                   changes_n, postponed_ends_n;
    struct loan_rate_change *changes;
    /* The loan's earlier end dates, which supplementary agreements have postponed. */
    int32_t                 *postponed_ends;
    int32_t                  bankruptcy_on;

    size_t            notes_n;
    struct loan_note *notes;
    /* a note is in default, but no claim can be calculated for it */
    bool              is_undecided;

    size_t                              reports_n;
    struct screening_problem_list_node *reports;
    bool                                is_full; /* an allocation failed: the arena is full */
};

/* One report of a pre-filing problem. Reports of the same problem on the same loan note are merged
 * into one, with the first one's message and the records of all. */
struct reported_screening_problem {
    const struct loan_note  *note;
    const struct loan_entry *record;
    struct bytes             message_args[LOAN_FILLS_MAX];
};
#define LOAN_REPORT(c, code, ...)                                                                  \
    loan_report_screening_problem((c), SCREENING_LOAN_##code,                                      \
                                  &(struct reported_screening_problem){__VA_ARGS__})
void loan_report_screening_problem(struct loan_calculation *c, enum screening_finding_code code,
                                   const struct reported_screening_problem *problem);
enum gz_err  loan_list_screening_results(struct loan_calculation *c, struct loan_calc_result *out);
/* Moves the text in c->scratch to the arena. Sets c->is_full if `write_result` is an error. */
struct bytes loan_move_scratch_text_to_arena(struct loan_calculation *c, enum gz_err write_result);
struct bytes loan_format_yuan(struct loan_calculation *c, int64_t amount);
struct bytes loan_format_day(struct loan_calculation *c, int32_t day);

/* --- calculation steps for the whole loan ----------------------------------------------------- */
/* Runs the steps of a loan's calculation. It is rerun if the arena was too small. */
typedef enum gz_err (*loan_calculation_steps)(struct loan_calculation *c, void *out);
enum gz_err  loan_calculate_in_growing_arena(const struct loan_calc_input *q, struct buf *memory,
                                             loan_calculation_steps steps, void *out,
                                             const char **why);
enum gz_err  loan_parse_records_and_index_by_kind(struct loan_calculation *c);
enum gz_err  loan_determine_contract_terms(struct loan_calculation *c);
/* Whether a notice or status record concerns the borrower (assumed if it names no party). If
 * another party has the same name, the identity number or credit code must match too. */
bool         loan_record_is_about_borrower(struct loan_calculation *c, const struct loan_entry *e);
enum gz_err  loan_create_notes_from_drawdowns(struct loan_calculation *c,
                                              /* more loan notes than this give GZ_LIMIT */
                                              size_t                   notes_max);
void         loan_assign_records_to_notes(struct loan_calculation *c);
/* Whether the record is valid for the claim, and concerns this loan note or all notes. */
bool         loan_entry_applies_to_note(const struct loan_entry *e, const struct loan_note *n);
enum gz_err  loan_select_entries_for_note(struct loan_calculation *c, enum loan_record_kind kind,
                                          const struct loan_note         *n,
                                          struct parsed_loan_record_list *out);
struct bytes loan_normalise_document_number(struct loan_calculation *c, struct bytes number);
void         loan_apply_status_records(struct loan_calculation *c);
/* Marks the duplicate and reversed repayments of a loan whose notes cannot be calculated. */
enum gz_err  loan_sift_repayments_without_notes(struct loan_calculation *c);

/* --- calculation steps for each loan note ----------------------------------------------------- */
enum gz_err note_load_repayments(struct loan_calculation *c, struct loan_note *n);
enum gz_err note_load_repayment_plans(struct loan_calculation *c, struct loan_note *n);
enum gz_err note_compute_interest(struct loan_calculation *c, struct loan_note *n);
/* Returns the rounded interest on `principal` from `from` to the day before `to`. */
int64_t     note_interest_between_days(const struct value_timeline *principal,
                                       const struct value_timeline *rates, int32_t from, int32_t to,
                                       int year_days);

/* A note's arrears at the end of a day. */
struct note_arrears {
    /* The day since which the arrears exceed the rounding tolerance, or LOAN_NEVER */
    int32_t since;
    int64_t principal, interest; /* the amounts that are due and unpaid */
    /* The interest paid during these arrears, plus any that was overpaid before they began. */
    int64_t interest_repaid;
};
void                note_find_default(struct loan_calculation *c, struct loan_note *n);
struct note_arrears note_arrears_on_day(const struct loan_note *n, int32_t accelerated_on,
                                        int32_t day);
/* Returns the first day after today on which the note may be in default, or LOAN_NEVER. */
int32_t      note_next_possible_default_day(struct loan_calculation *c, const struct loan_note *n);
/* Calculates the claim on a loan note, stores it in the note, and decides whether to sue on it. */
enum gz_err  note_calculate_claim(struct loan_calculation *c, struct loan_note *n);
/* Recalculates the claim on a loan note that the bank will sue on, up to the day `cutoff`. */
enum gz_err  note_recalculate_claim_to_cutoff(struct loan_calculation *c, const struct loan_note *n,
                                              int32_t cutoff, struct loan_sums *out);
/* Returns the recorded repayment method: the drawdown's, or else the contract's. */
struct bytes note_recorded_repayment_method(const struct loan_calculation *c,
                                            const struct loan_note        *n);
enum gz_err  note_infer_repayment_method(struct loan_calculation *c, struct loan_note *n);
enum gz_err  note_compare_with_bank_balances(struct loan_calculation *c, struct loan_note *n);
/* Warns staff of signs that records are missing for a loan note on which the bank will sue. */
void         note_report_data_warnings(struct loan_calculation *c, const struct loan_note *n);
