#include "litigation/loan/loan_note_penalty.h"

#include "litigation/json_value_parsers.h"
#include "litigation/statutory_rates.h"

enum { PER_CENT = 100 };
/* The largest error from rounding a penalty rate to 0.01%. */
static const int64_t rounding_error = RATE_PER_CENT / 200;

/* With two decimals, the surcharge on a rate of six decimals still gives an exact rate. */
bool loan_note_penalty_decode_surcharge(struct bytes text, int64_t *out)
{
    return input_rate_decode(text, out) && rate_has_decimals_up_to(*out, 2);
}

static bool find_set_surcharge(const struct loan_calc_input *in, int64_t *out)
{
    for (size_t i = 0; i < in->settings_n; i++)
        if (bytes_eq(in->settings[i].name, BYTES_LIT(LOAN_SURCHARGE_SETTING)))
            return loan_note_penalty_decode_surcharge(in->settings[i].value, out);
    return false;
}

/* Returns the whole-percent surcharge on the contract rate that gives the recorded penalty rate, or
 * CLAIM_RATE_NONE. Such a penalty rate changes with the contract rate, as loan contracts usually
 * provide. Any other stays fixed. */
static int64_t surcharge_of_recorded_rate(const struct loan_calculation *c,
                                          const struct loan_note        *n)
{
    const int64_t recorded = loan_entry_numeric_value(&c->contract, LOAN_PENALTY_RATE);
    const int64_t upon = c->penalty_base_rate, tolerance = n->rates.n > 1 ? rounding_error : 0;
    const exact   above = (exact)(recorded - upon) * PER_CENT;
    const int64_t nearest = above > 0 && upon > 0 ? (int64_t)divide_round_half_up(above, upon) : 0;
    const int64_t percent = nearest < PER_CENT ? nearest : PER_CENT;
    const int64_t gap = upon * (PER_CENT + percent) - recorded * PER_CENT;
    return (gap < 0 ? -gap : gap) <= tolerance * PER_CENT ? percent * RATE_PER_CENT
                                                          : CLAIM_RATE_NONE;
}

/* Returns the rate that the recorded penalty rate should reach: the contract's, or the note's own
 * if that is higher and the penalty rate does not follow it. */
static int64_t least_plausible_rate(const struct loan_calculation *c, const struct loan_note *n)
{
    const int64_t own = loan_entry_numeric_value(n->drawdown, LOAN_RATE);
    const bool    is_fixed = surcharge_of_recorded_rate(c, n) == CLAIM_RATE_NONE;
    /* An agreement that has lowered the rate and the penalty rate outdates the drawdown's rate. */
    const bool    is_own_in_force = own == value_timeline_value_on_day(&n->rates, c->day);
    return is_fixed && is_own_in_force && own > c->penalty_base_rate ? own : c->penalty_base_rate;
}

/* Default never makes a loan cheaper. A lower figure is usually a surcharge, a multiple or a
 * monthly rate that an export has called a penalty rate. */
static bool is_recorded_rate_too_low(const struct loan_calculation *c, const struct loan_note *n)
{
    return loan_entry_numeric_value(&c->contract, LOAN_PENALTY_RATE) < least_plausible_rate(c, n);
}

static struct bytes format_rate(struct loan_calculation *c, int64_t rate)
{
    char text[RATE_TEXT_SIZE];
    return loan_move_scratch_text_to_arena(
        c, buf_add_str(c->scratch, rate_format_as_percent(rate, text)));
}

static void use_recorded_rate(struct loan_calculation *c, struct loan_note *n)
{
    const struct bytes text = loan_entry_text(&c->contract, LOAN_PENALTY_RATE);
    if (is_recorded_rate_too_low(c, n))
        LOAN_REPORT(c, PENALTY_LOW,
                    .message_args = {text, format_rate(c, least_plausible_rate(c, n))});
    n->claim_input.penalty_surcharge = surcharge_of_recorded_rate(c, n);
    if (n->claim_input.penalty_surcharge != CLAIM_RATE_NONE) return;
    n->claim_input.penalty_rate = loan_entry_numeric_value(&c->contract, LOAN_PENALTY_RATE);
    if (n->rates.n > 1) LOAN_REPORT(c, PENALTY_FIXED, .note = n, .message_args = {text});
}

static void use_set_surcharge(struct loan_calculation *c, struct loan_note *n, int64_t surcharge)
{
    const struct bytes recorded = loan_entry_text(&c->contract, LOAN_PENALTY_RATE);
    const struct bytes cause = recorded.n == 0
                                   ? BYTES_LIT("未载明罚息年利率")
                                   : loan_move_scratch_text_to_arena(
                                         c, buf_addf(c->scratch, "的罚息年利率%.*s%%低于借款利率",
                                                     (int)recorded.n, (const char *)recorded.p));
    n->claim_input.penalty_surcharge = surcharge;
    LOAN_REPORT(c, PENALTY_SET, .message_args = {cause, format_rate(c, surcharge)});
}

void loan_note_penalty_set_terms(struct loan_calculation *c, struct loan_note *n)
{
    const struct date signed_on = date_of_days(c->contract.day);
    const bool        may_assume = statutory_surcharge_range_applies(signed_on);
    const bool        is_recorded = loan_entry_has_field(&c->contract, LOAN_PENALTY_RATE);
    const bool        is_plausible = is_recorded && !is_recorded_rate_too_low(c, n);
    int64_t           surcharge;
    if (!may_assume) n->claim_input.contract_date = signed_on;
    if (!is_plausible && find_set_surcharge(c->input, &surcharge))
        use_set_surcharge(c, n, surcharge);
    else if (is_recorded) use_recorded_rate(c, n);
    else if (may_assume) LOAN_REPORT(c, PENALTY, 0);
    else {
        /* The contract's rate gives the least that is owed, and the stop marks it as unreliable. */
        n->claim_input.penalty_surcharge = 0;
        LOAN_REPORT(c, PENALTY_UNKNOWN, 0);
    }
}
