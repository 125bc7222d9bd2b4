#include "litigation/loan/balance_cause.h"

#include <stdlib.h>

#include "base/wiped_buf.h"

#define IN_SETTINGS "。与合同一致的，请在“设置”中修改计息规则"

/* Only some causes have a setting. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"
static const struct {
    const char *advice;
    const char *term, *value; /* the lender's setting under which the books would agree */
    const char *second_term, *second_value;
} causes[BALANCE_CAUSES] = {
    [BALANCE_AGREES] = {""},
    [BALANCE_NOT_YET_DUE] = {"账面余额未含当期尚未到期的利息或余额日当天的利息，其余一致"},
    [BALANCE_REST_DAYS] = {"按“还款日遇休息日不顺延”计算，即与账面余额相符" IN_SETTINGS,
                           "rest_days", "不顺延"},
    [BALANCE_REST_DAYS_END] = {"按“仅到期日顺延”计算，即与账面余额相符" IN_SETTINGS, "rest_days",
                               "仅到期日顺延"},
    [BALANCE_DAY_BASE] = {"按一年 365 天计算，即与账面余额相符" IN_SETTINGS, "day_base", "365"},
    [BALANCE_SIMPLE_INTEREST] = {"按“不计收复利”计算，即与账面余额相符" IN_SETTINGS,
                                 "compound_rule", "不计收"},
    [BALANCE_PENALTY_COMPOUND] = {"复利“按罚息利率计收”，即与账面余额相符" IN_SETTINGS,
                                  "compound_rule", "按罚息利率计收"},
    [BALANCE_PRINCIPAL_FIRST] = {"按“先本后息”计算，即与账面余额相符" IN_SETTINGS, "allocation",
                                 "先本后息"},
    [BALANCE_SIMPLE_AND_REST_DAYS] =
        {"按“不计收复利”且“还款日遇休息日不顺延”计算，即与账面余额相符" IN_SETTINGS,
         "compound_rule", "不计收", "rest_days", "不顺延"},
    [BALANCE_NO_REPAYMENTS] = {"账面余额少于计算的欠款，且没有任何还款记录：请一并导入还款明细"},
    [BALANCE_MISSING_REPAYMENTS] = {"账面余额少于计算的欠款，可能缺少还款或减免：请核对还款明细"},
    [BALANCE_UNEXPLAINED] =
        {"账面余额与计算的欠款有差额，原因不明：请核对利率、还款计划和余额日期"},
};

const char *balance_cause_advice(enum balance_cause cause)
{
    return causes[cause].advice;
}

/* The worst that any of the loan's notes shows. */
enum fit { FITS_EXACTLY, FITS_BY_ANOTHER_CUTOFF, FITS_WITHIN_TOLERANCE, DOES_NOT_FIT };

static enum fit fit_of_note(const struct bank_balance_comparison *b)
{
    if (b->is_unexplained) return DOES_NOT_FIT;
    if (llabs(b->principal - b->our_principal) > LOAN_LITTLE_FEN ||
        b->least_interest_gap > LOAN_LITTLE_FEN)
        return FITS_WITHIN_TOLERANCE;
    return llabs(b->interest - b->our_interest) > LOAN_LITTLE_FEN ? FITS_BY_ANOTHER_CUTOFF
                                                                  : FITS_EXACTLY;
}

static enum fit fit_of_loan(const struct loan_calc_result *a, const struct loan_note **worst)
{
    enum fit fit = FITS_EXACTLY;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->bank_balances.statement == NULL || fit_of_note(&n->bank_balances) <= fit) continue;
        fit = fit_of_note(&n->bank_balances);
        *worst = n;
    }
    return fit;
}

static enum gz_err add_setting(struct buf *settings, const char *term, const char *value)
{
    if (term == NULL) return GZ_OK;
    const struct loan_field_name_and_value one = {bytes_str(term), bytes_str(value)};
    return buf_add(settings, (struct bytes){(const uint8_t *)&one, sizeof one});
}

/* The first of two settings of one name counts. None counts against the contract's record. */
static enum gz_err fit_under_other_term(struct loan_calc_input q, enum balance_cause cause,
                                        enum fit *out)
{
    DEFER(wiped_buf_fini) struct buf settings = {0}, memory = {0};
    struct loan_calc_result          a;
    const struct loan_note          *worst;
    const char                      *why;
    TRY(add_setting(&settings, causes[cause].term, causes[cause].value));
    TRY(add_setting(&settings, causes[cause].second_term, causes[cause].second_value));
    TRY(buf_add(&settings,
                (struct bytes){(const uint8_t *)q.settings, q.settings_n * sizeof *q.settings}));
    q.basis = (struct loan_basis){.rule = LOAN_BASIS_RECORDS};
    q.settings = (const void *)settings.p;
    q.settings_n = settings.n / sizeof *q.settings;
    const enum gz_err e = loan_calculate_claim(&q, &memory, &a, &why);
    /* A year of 365 days is no cause if the plan contradicts it. */
    const bool is_possible = e == GZ_OK && (cause != BALANCE_DAY_BASE ||
                                            !loan_find_screening_result(&a, SCREENING_LOAN_RATE));
    *out = is_possible ? fit_of_loan(&a, &worst) : DOES_NOT_FIT;
    return e == GZ_MEMORY ? e : GZ_OK;
}

/* A term that is already in force would only repeat the calculation. */
static bool is_worth_trying(const struct loan_calc_result *a, enum balance_cause cause)
{
    if (causes[cause].term == NULL) return false;
    const enum loan_field field =
        loan_field_from_name(LOAN_KIND_CONTRACT, bytes_str(causes[cause].term));
    return !loan_entry_text_is(a->contract, field, causes[cause].value);
}

static enum balance_cause cause_in_records(const struct loan_note *n)
{
    const struct bank_balance_comparison *b = &n->bank_balances;
    if (!b->is_unexplained || b->principal + b->interest >= b->our_principal + b->our_interest)
        return BALANCE_UNEXPLAINED;
    return n->payments_n == 0 ? BALANCE_NO_REPAYMENTS : BALANCE_MISSING_REPAYMENTS;
}

enum gz_err balance_cause_find(const struct loan_calc_input *q, const struct loan_calc_result *a,
                               enum balance_cause *out)
{
    const struct loan_note *worst = NULL;
    const enum fit          now = fit_of_loan(a, &worst);
    if (now <= FITS_BY_ANOTHER_CUTOFF) {
        *out = now == FITS_EXACTLY ? BALANCE_AGREES : BALANCE_NOT_YET_DUE;
        return GZ_OK;
    }
    /* A note on the books needs no advice on its history, but a setting may spare it the books. */
    *out = worst->books != NULL ? BALANCE_AGREES : cause_in_records(worst);
    for (enum balance_cause cause = 0; cause < BALANCE_CAUSES; cause++) {
        enum fit then = DOES_NOT_FIT;
        if (is_worth_trying(a, cause)) TRY(fit_under_other_term(*q, cause, &then));
        if (then > FITS_BY_ANOTHER_CUTOFF) continue;
        *out = cause;
        break;
    }
    return GZ_OK;
}
