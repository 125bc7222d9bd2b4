#include "litigation/loan/balance_verdict.h"

#include <stdlib.h>

#include "litigation/fen_amounts_and_rates.h"
#include "litigation/loan/loan_note.h"

/* Few loans bear more than 0.05 % a day, so books add no more than that. */
static const int64_t usual_daily_rate_max = RATE_PER_CENT / 20;

const char *balance_verdict_name(enum balance_verdict verdict)
{
    static const char *const names[] = {[BALANCE_IS_CONFIRMED] = "confirmed",
                                        [BALANCE_IS_BOOKED_OUT] = "booked_out",
                                        [BALANCE_HAS_VOID_PAYMENT] = "void_payment",
                                        [BALANCE_IS_ZERO] = "zero",
                                        [BALANCE_IS_FIRST] = "first",
                                        [BALANCE_LAGS] = "lags",
                                        [BALANCE_IS_CURED] = "cured",
                                        [BALANCE_ROSE] = "rose",
                                        [BALANCE_FELL] = "fell",
                                        [BALANCE_IS_ROUTINE] = "routine"};
    return names[verdict];
}

/* --- comparing two balances ------------------------------------------------------------------- */

static bool exceeds(int64_t a, int64_t b)
{
    return a - b > LOAN_LITTLE_FEN;
}

static int64_t stated_or_zero(int64_t sum)
{
    return sum == BALANCE_UNSTATED ? 0 : sum;
}

int64_t balance_verdict_total(const struct judged_balance *b)
{
    return b->principal + stated_or_zero(b->interest) + stated_or_zero(b->costs) +
           b->delay_interest;
}

/* Returns the principal, interest and costs of `b` that `other` states too. */
static int64_t comparable_total(const struct judged_balance *b, const struct judged_balance *other)
{
    return b->principal + (other->interest == BALANCE_UNSTATED ? 0 : stated_or_zero(b->interest)) +
           (other->costs == BALANCE_UNSTATED ? 0 : stated_or_zero(b->costs));
}

static int64_t fall_of_principal(const struct judged_balance *b)
{
    return b->last->principal - b->principal;
}

static int64_t fall_of_total(const struct judged_balance *b)
{
    return comparable_total(b->last, b) - comparable_total(b, b->last);
}

/* Returns the interest that the books may have added since the last balance. Without a rate, only
 * a fall shows that the books have taken any money. */
static int64_t find_allowance(const struct balance_series *s, const struct judged_balance *b)
{
    if (b->rate == 0 && !exceeds(b->fall, 0)) return 0;
    const int64_t rate = b->rate > 0 ? b->rate : usual_daily_rate_max * s->day_base;
    return (int64_t)divide_round_half_up((exact)comparable_total(b->last, b) * rate *
                                             (b->day - b->last->day),
                                         (exact)RATE_WHOLE * s->day_base);
}

int64_t balance_verdict_money_between(const struct balance_series *s, int32_t after, int32_t until)
{
    int64_t sum = 0;
    for (const struct dated_sum *m = s->money.all; m != NULL && m < s->money.all + s->money.n; m++)
        if (m->day > after && m->day <= until) sum += m->amount;
    return sum;
}

/* --- the verdicts ----------------------------------------------------------------------------- */

static bool states_no_debt(const struct judged_balance *b)
{
    return !exceeds(balance_verdict_total(b), 0);
}

/* A first balance has no last one, so any earlier money may explain it. */
bool balance_verdict_is_unexplained_zero(const struct balance_series *s,
                                         const struct judged_balance *b)
{
    if (!states_no_debt(b)) return false;
    if (b->last == NULL) return balance_verdict_money_between(s, INT32_MIN, b->day) == 0;
    return exceeds(b->fall, b->known_money);
}

/* Nobody writes off or sells a paid debt, so the zeros that lead up to that day were no payment. */
static bool leads_up_to_booking_out(const struct balance_series *s, const struct judged_balance *b)
{
    if (s->booked_out_on <= b->day || !balance_verdict_is_unexplained_zero(s, b)) return false;
    for (; b < s->all + s->n && b->day < s->booked_out_on; b++)
        if (!states_no_debt(b)) return false;
    return true;
}

/* A write-off discharges nothing, although the books then show zero. LAW 民法典#557 */
static bool is_booked_out(const struct balance_series *s, const struct judged_balance *b)
{
    if (leads_up_to_booking_out(s, b)) return true;
    if (b->booked_out_on == 0) return false;
    if (!s->is_of_case) return true;
    return !exceeds(b->principal, 0) && (b->last == NULL || b->last->day < b->booked_out_on);
}

/* A reversed payment never happened. A balance that has fallen further shows other money too. */
static bool has_void_payment(const struct balance_series *s, const struct judged_balance *b)
{
    int64_t sum = 0;
    for (size_t i = 0; b->last != NULL && i < s->void_payments.n; i++) {
        const struct void_payment *m = &s->void_payments.all[i];
        if (b->last->day < m->day && m->day <= b->day && b->day < m->reversed_on) sum += m->amount;
    }
    return exceeds(sum, 0) && !exceeds(b->fall, b->known_money + sum);
}

/* Whether the balance is blank where the last one that stated its interest had some. */
static bool has_blank_interest(const struct judged_balance *b)
{
    if (b->interest != BALANCE_UNSTATED) return false;
    while (b != NULL && b->interest == BALANCE_UNSTATED) b = b->last;
    return b != NULL && exceeds(b->interest, 0);
}

static bool is_zero(const struct judged_balance *b)
{
    return states_no_debt(b) && !has_blank_interest(b);
}

/* Whoever types a balance knows of the money that is recorded. */
static bool lags(const struct balance_series *s, const struct judged_balance *b)
{
    if (b->origin == BALANCE_TYPED || !exceeds(b->known_money, b->included_money)) return false;
    return exceeds(b->known_money, fall_of_principal(b)) &&
           exceeds(b->known_money, fall_of_total(b) + find_allowance(s, b));
}

/* Blanks cure nothing. Paid interest ends only the arrears that interest alone has shown. */
static enum stated_arrears find_standing_arrears(const struct judged_balance *b)
{
    const enum stated_arrears before =
        b->last == NULL ? ARREARS_UNSTATED : b->last->standing_arrears;
    if (b->arrears == ARREARS_UNSTATED) return before;
    if (b->arrears == ARREARS_NO_INTEREST && before == ARREARS_STATED) return before;
    return b->arrears;
}

/* Once all of a loan is due, only its full payment ends the default. */
static bool is_cured(const struct balance_series *s, const struct judged_balance *b)
{
    return b->day < s->all_due_on && balance_verdict_shows_default(b->last->standing_arrears) &&
           !balance_verdict_shows_default(b->standing_arrears);
}

static enum balance_verdict find_verdict(const struct balance_series *s,
                                         const struct judged_balance *b)
{
    if (b->origin == BALANCE_CONFIRMED) return BALANCE_IS_CONFIRMED;
    if (is_booked_out(s, b)) return BALANCE_IS_BOOKED_OUT;
    if (has_void_payment(s, b)) return BALANCE_HAS_VOID_PAYMENT;
    if (is_zero(b)) return BALANCE_IS_ZERO;
    if (b->last == NULL) return BALANCE_IS_FIRST;
    if (lags(s, b)) return BALANCE_LAGS;
    if (is_cured(s, b)) return BALANCE_IS_CURED;
    if (exceeds(b->principal, b->last->principal)) return BALANCE_ROSE;
    return exceeds(b->fall, b->known_money) ? BALANCE_FELL : BALANCE_IS_ROUTINE;
}

/* The known money may have paid what the books have added. */
static bool has_stopped_interest(const struct judged_balance *b)
{
    if (b->verdict != BALANCE_IS_ROUTINE || b->origin != BALANCE_FROM_BOOKS) return false;
    if (b->interest == BALANCE_UNSTATED || b->last->interest == BALANCE_UNSTATED) return false;
    return b->rate > 0 && b->principal > 0 && fall_of_total(b) >= b->known_money;
}

void balance_verdict_judge_all(struct balance_series *s)
{
    const struct judged_balance *last = NULL;
    for (size_t i = 0; i < s->n; i++) {
        struct judged_balance *b = &s->all[i];
        b->last = last;
        b->known_money = b->fall = 0;
        if (last != NULL) {
            b->known_money = balance_verdict_money_between(s, last->day, b->day);
            b->fall =
                fall_of_total(b) > fall_of_principal(b) ? fall_of_total(b) : fall_of_principal(b);
        }
        b->standing_arrears = find_standing_arrears(b);
        b->verdict = find_verdict(s, b);
        b->has_stopped_interest = has_stopped_interest(b);
        if (balance_verdict_counts(b)) last = b;
    }
}

/* --- reading the verdicts --------------------------------------------------------------------- */

int64_t balance_verdict_unexplained(const struct judged_balance *b)
{
    const bool may_show_money = b->verdict == BALANCE_FELL || b->verdict == BALANCE_IS_ZERO ||
                                b->verdict == BALANCE_IS_CURED;
    return may_show_money && exceeds(b->fall, b->known_money) ? b->fall - b->known_money : 0;
}

enum balance_doubt balance_verdict_doubt(const struct judged_balance *b)
{
    if (b->verdict != BALANCE_IS_ROUTINE) return BALANCE_UNDOUBTED;
    if (exceeds(b->known_money, b->included_money) && !exceeds(b->fall, 0))
        return BALANCE_HAS_NOT_FALLEN;
    if (has_blank_interest(b)) return BALANCE_HAS_BLANK_INTEREST;
    return exceeds(-fall_of_total(b), comparable_total(b->last, b)) ? BALANCE_HAS_DOUBLED
                                                                    : BALANCE_UNDOUBTED;
}

/* A principal that moves after a write-off may show that the write-off was a mistake. */
bool balance_verdict_needs_look(const struct balance_series *s, const struct judged_balance *b)
{
    if (b->verdict == BALANCE_IS_ZERO || b->verdict == BALANCE_IS_BOOKED_OUT)
        return b == s->all || b[-1].verdict != b->verdict || b[-1].principal != b->principal;
    return b->verdict != BALANCE_IS_ROUTINE || balance_verdict_doubt(b) != BALANCE_UNDOUBTED;
}

static int compare_day_with_balance(const void *day, const void *balance)
{
    const int32_t a = *(const int32_t *)day, b = ((const struct judged_balance *)balance)->day;
    return (a > b) - (a < b);
}

const struct judged_balance *balance_verdict_of_day(const struct balance_series *s, int32_t day)
{
    return s->n == 0 ? NULL : bsearch(&day, s->all, s->n, sizeof *s->all, compare_day_with_balance);
}

const struct judged_balance *balance_verdict_newest(const struct balance_series *s)
{
    for (size_t i = s->n; i-- > 0;)
        if (!balance_verdict_is_void(&s->all[i])) return &s->all[i];
    return NULL;
}
