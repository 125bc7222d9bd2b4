/* The operative part (判项) is the section of a judgment or court settlement that says who must pay
 * what. The bank calculates the debt from it. Sums are in fen, days count from 1970 with 0 for
 * none, and an absent text is "". */
#pragma once
#include <jansson.h>

#include "litigation/judged/operative_part.h"
#include "litigation/loan_event.h"

enum deciding_court_instance {
    DECIDED_IN_UNKNOWN_INSTANCE,
    DECIDED_IN_FIRST_INSTANCE,
    DECIDED_IN_SECOND_INSTANCE
};
/* The Chinese labels for a court of first and of second instance. Records store these labels, so
 * they must not be reworded. */
extern const char *const court_instance_labels[];

struct entered_part {
    enum decision_document_kind        document_kind;
    enum deciding_court_instance       instance;
    /* The sums awarded. The fee among them is the court fee that the defendants pay to the bank. */
    struct awarded_sums                sums;
    /* The share of the court fee that the bank bears, in fen; -1 if not entered. */
    int64_t                            bank_fee_share;
    /* Whether staff have entered an amount, even 0, for the liquidated damages and for the late
     * penalty. */
    bool                               has_damages, has_late_penalty;
    /* The last day whose repayments the court has already deducted from the awarded sums, as staff
     * entered it; 0 if not entered. Calculations use the day in `terms`, which has a default. */
    int32_t                            entered_deducted_until;
    /* The number of days allowed for payment, or -1 to use the number in the court's docket. */
    int                                days_to_pay;
    enum continuing_interest_rate_kind interest_rule;
    /* When interest ends. If on a fixed day (UNTIL_NAMED_DAY), that day is terms.interest_until. */
    enum interest_end_rule             interest_end;
    /* The interest rates and the amounts to which they apply, if the court has stated the rates
     * itself (CONTINUING_AT_NAMED_RATE). */
    struct continuing_interest_list    accruals;
    /* The instalments, with the dates that the court's document gives, even if not working days. */
    struct dated_sums                  instalments;
    struct liable_parties              liable;
    /* Clauses of the decision as staff have entered them, for display: the rate for late payment,
     * the effect of a missed instalment, the liability for delay, other orders, and the grounds. */
    const char *late_rate, *missed_instalment_effect, *delay_liability, *other_orders, *grounds;

    /* The input for calculating the debt, without the payment deadline and the day of bankruptcy,
     * which depend on later events. */
    struct judgment_debt_terms terms;
    bool              is_unreadable; /* a rate cannot be parsed, so the debt cannot be calculated */
    /* The two fields below are set only for the orders that are currently in force in the suit. */
    /* The payments received, sorted by the day from which each reduces the debt. */
    struct dated_sums recoveries;
    /* For each payment received, the payer's party identifier; empty if the payer is unknown. */
    struct identifier_list payers;
};
/* Decodes a stored operative part. Its texts are borrowed from `stored`, and its lists are
 * allocated in the pool. */
struct entered_part entered_part_decode(const json_t *stored, struct memory_pool *pool);
/* Converts `answers`, the submitted form with a judgment's orders, in place to the JSON format for
 * storage. `p` holds the parsed orders, with an identifier set for each liable party. */
enum gz_err entered_part_encode_form_answers(const struct operative_part *p, json_t *answers);
