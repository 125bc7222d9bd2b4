#include "litigation/claim_interest_account.h"

#include "litigation/statutory_rates.h"
#include "litigation/loan_claim_calculation.h"

enum { NEVER = INT32_MAX, MONTHS_A_QUARTER = 3 };

/* --- finding the days on which interest is posted --------------------------------------------- */

/* Returns the day on which interest falls due in this month, which is the day after the monthly
 * interest posting. If the month is too short for the loan's posting day, its last day is used. */
static int32_t interest_due_day_in_month(const struct claim_loan_note *note, int month)
{
    const struct date first = {month / 12, month % 12 + 1, 1};
    const struct date next = {(month + 1) / 12, (month + 1) % 12 + 1, 1};
    const int32_t     day = (int32_t)date_to_days(first) + note->posting_day;
    const int32_t     end = (int32_t)date_to_days(next);
    return day < end ? day : end;
}

/* Returns the last day on which contract interest is posted: the day on which the whole note falls
 * due, or the claim's cutoff day if that is earlier. */
static int32_t last_interest_posting_day(const struct claim_interest_account *a)
{
    return a->all_due_day < a->cutoff ? a->all_due_day : a->cutoff;
}

static int32_t next_periodic_interest_posting_day(struct claim_interest_account *a)
{
    const int32_t last = last_interest_posting_day(a);
    while (a->note->posting != POSTING_AT_MATURITY) {
        const int32_t day = interest_due_day_in_month(a->note, a->posting_month);
        if (day >= last) break;
        a->posting_month += a->note->posting == POSTING_QUARTERLY ? MONTHS_A_QUARTER : 1;
        if (day > a->day) return day;
    }
    return last > a->day ? last : NEVER;
}

/* For a loan note that lists its interest payment days, returns the next such day. *overdue_from
 * receives the date, if one is listed, from which that day's interest is overdue. */
static int32_t next_listed_interest_posting_day(struct claim_interest_account *a,
                                                struct date                   *overdue_from)
{
    const int32_t last = last_interest_posting_day(a);
    for (; a->next_pay_day_index < a->note->pay_days_n; a->next_pay_day_index++) {
        const struct interest_posting_date *given = &a->note->pay_days[a->next_pay_day_index];
        const int32_t                       day = (int32_t)date_to_days(given->to);
        if (day > last) break;
        if (day <= a->day) continue;
        *overdue_from = given->due;
        return day;
    }
    return last > a->day ? last : NEVER;
}

static void begin_interest_period(struct claim_interest_account *a)
{
    struct date   due = {0};
    const int32_t end = a->note->pay_days_n > 0 ? next_listed_interest_posting_day(a, &due)
                                                : next_periodic_interest_posting_day(a);
    a->next[EVENT_INTEREST_POSTING] = end;
    a->period_from = a->day;
    a->period_due = due.year != 0 ? (int32_t)date_to_days(due) : end;
    a->period_year_days = claim_days_per_year(a->note->day_base, a->note->months, end - a->day);
}

static int first_interest_posting_month(const struct claim_loan_note *note)
{
    const int month = note->interest_from.year * 12 + note->interest_from.month - 1;
    if (note->posting != POSTING_QUARTERLY) return month;
    return month / MONTHS_A_QUARTER * MONTHS_A_QUARTER + MONTHS_A_QUARTER - 1;
}

static bool is_contractual_posting_day(const struct claim_loan_note *note, int32_t day)
{
    for (size_t i = 0; i < note->pay_days_n; i++)
        if (date_to_days(note->pay_days[i].to) == day) return true;
    if (note->pay_days_n > 0 || note->posting == POSTING_AT_MATURITY) return false;
    int month = first_interest_posting_month(note);
    while (interest_due_day_in_month(note, month) < day)
        month += note->posting == POSTING_QUARTERLY ? MONTHS_A_QUARTER : 1;
    return interest_due_day_in_month(note, month) == day;
}

/* Returns the interest that has accrued but is not yet payable on the last day of the calculation.
 * The running period's interest is posted on that day, but is payable only if the contract makes
 * that day a payment day. */
int64_t claim_account_interest_not_due(const struct claim_interest_account *a)
{
    int64_t sum = 0;
    if (a->all_due_day <= a->cutoff) return 0;
    for (const struct claim_interest_period *item = a->periods; item < a->periods + a->periods_n;
         item++) {
        const bool is_of_books = item->from == item->pay_day;
        const bool is_cut_short =
            item->pay_day == a->cutoff && !is_contractual_posting_day(a->note, a->cutoff);
        if (!is_of_books && (!item->is_due || is_cut_short)) sum += item->unpaid;
    }
    return sum;
}

/* --- updating an account's rates and balances for the current day ----------------------------- */

int64_t claim_penalty_rate(const struct claim_loan_note *note, int64_t contract_rate)
{
    const int64_t surcharge = note->penalty_surcharge != CLAIM_RATE_NONE
                                  ? note->penalty_surcharge
                                  : (int64_t)LEGAL_SURCHARGE_MAX_PPM * PPM;
    if (note->penalty_rate != CLAIM_RATE_NONE) return note->penalty_rate;
    return contract_rate + (int64_t)((exact)contract_rate * surcharge / RATE_WHOLE);
}

static void update_penalty_and_compound_rates(struct claim_interest_account *a)
{
    const enum claim_compound_mode mode = a->note->compound_mode;
    const bool by_contract = mode == COMPOUND_CONTRACT_THEN_PENALTY && a->day < a->all_due_day;
    a->penalty_rate = claim_penalty_rate(a->note, a->contract_rate);
    a->compound_rate = mode == COMPOUND_NONE ? 0 : by_contract ? a->contract_rate : a->penalty_rate;
    const bool lacks_base = a->note->from_books && a->note->compound_from.year == 0;
    if (a->is_bankrupt || lacks_base) a->compound_rate = 0;
    value_timeline_set_from_day(&a->contract_over_time, a->day,
                                a->is_bankrupt ? 0 : a->contract_rate);
    value_timeline_set_from_day(&a->penalty_over_time, a->day,
                                a->is_bankrupt ? 0 : a->penalty_rate);
    value_timeline_set_from_day(&a->compound_over_time, a->day, a->compound_rate);
}

void claim_account_update_overdue_principal(struct claim_interest_account *a)
{
    a->overdue = a->due > a->paid ? a->due - a->paid : 0;
    a->not_due = a->principal - a->paid - a->overdue;
    value_timeline_set_from_day(&a->overdue_over_time, a->day, a->overdue);
    value_timeline_set_from_day(&a->not_due_over_time, a->day, a->not_due);
}

int64_t claim_account_accrued_interest(const struct claim_interest_account *a)
{
    return (int64_t)divide_round_half_up(a->interest_sum, (exact)RATE_WHOLE * a->period_year_days);
}

/* Ends the current interest period, and adds its rounded interest to the account's list of posted
 * interest. The rounding difference is not carried forward. */
static void post_period_interest(struct claim_interest_account *a)
{
    const int64_t interest = claim_account_accrued_interest(a);
    if (interest > 0)
        a->periods[a->periods_n++] =
            (struct claim_interest_period){.from = a->period_from,
                                           .pay_day = a->day,
                                           .due = a->period_due,
                                           .is_simple = a->note->from_books,
                                           .year_days = a->period_year_days,
                                           .interest = interest,
                                           .posted = interest - a->interest_prepaid,
                                           .unpaid = interest - a->interest_prepaid};
    if (a->period_due < a->next[EVENT_INTEREST_DUE]) a->next[EVENT_INTEREST_DUE] = a->period_due;
    a->interest_unpaid += interest - a->interest_prepaid;
    a->interest_sum = 0;
    a->interest_prepaid = 0;
    begin_interest_period(a);
}

/* Marks posted interest as due once its due day is reached. Periods need not fall due in the order
 * in which their interest was posted. */
static void mark_posted_interest_due(struct claim_interest_account *a)
{
    a->next[EVENT_INTEREST_DUE] = NEVER;
    for (size_t i = a->first_undue_period; i < a->periods_n; i++) {
        struct claim_interest_period *item = &a->periods[i];
        if (!item->is_due && item->due <= a->day) {
            item->is_due = true;
            item->rate_sum_at_update = a->compound_rate_sum;
            if (!item->is_simple) a->compounding_interest += item->unpaid;
        }
        if (item->is_due && i == a->first_undue_period) a->first_undue_period++;
        if (!item->is_due && item->due < a->next[EVENT_INTEREST_DUE])
            a->next[EVENT_INTEREST_DUE] = item->due;
    }
}

static int32_t next_rate_change_day(const struct claim_interest_account *a)
{
    if (a->rate_changes_n == a->note->rate_steps_n) return NEVER;
    return (int32_t)date_to_days(a->note->rate_steps[a->rate_changes_n].from);
}

static void apply_rate_changes_up_to_current_day(struct claim_interest_account *a)
{
    for (; a->next[EVENT_RATE_CHANGE] <= a->day;
         a->next[EVENT_RATE_CHANGE] = next_rate_change_day(a))
        a->contract_rate = a->note->rate_steps[a->rate_changes_n++].annual_rate;
}

static int32_t next_scheduled_instalment_day(const struct claim_interest_account *a)
{
    if (a->instalments_n == a->note->schedule_n) return NEVER;
    return (int32_t)date_to_days(a->note->schedule[a->instalments_n].due);
}

static void mark_instalments_due_up_to_current_day(struct claim_interest_account *a)
{
    for (; a->next[EVENT_INSTALMENT] <= a->day;
         a->next[EVENT_INSTALMENT] = next_scheduled_instalment_day(a))
        a->due += money_fen(a->note->schedule[a->instalments_n++].principal);
    if (a->day < a->all_due_day) return;
    a->due = a->principal;
    a->next[EVENT_INSTALMENT] = a->next[EVENT_ALL_DUE] = NEVER;
}

/* Applies the current day's interest postings, rate changes and due dates. They all come before any
 * payment of that day. */
static void apply_events_of_current_day(struct claim_interest_account *a)
{
    if (a->next[EVENT_INTEREST_POSTING] == a->day) post_period_interest(a);
    if (a->next[EVENT_INTEREST_DUE] == a->day) mark_posted_interest_due(a);
    if (a->next[EVENT_BANKRUPTCY] <= a->day) {
        a->is_bankrupt = true; /* LAW 破产法#46: interest stops on bankruptcy */
        a->next[EVENT_BANKRUPTCY] = NEVER;
    }
    apply_rate_changes_up_to_current_day(a);
    mark_instalments_due_up_to_current_day(a);
    update_penalty_and_compound_rates(a);
    claim_account_update_overdue_principal(a);
}

/* --- opening an account and accruing its interest over time ----------------------------------- */

static void accrue_interest_for_days(struct claim_interest_account *a, int32_t days)
{
    static const int64_t line = (int64_t)LEGAL_SUPPORTED_YEARLY_PPM * PPM;
    const int64_t        left = a->not_due + a->overdue;
    const exact          interest = (exact)a->not_due * a->contract_rate;
    const exact          penalty = (exact)a->overdue * a->penalty_rate;
    const exact          compound = (exact)a->compounding_interest * a->compound_rate;
    const exact          over = interest + penalty + compound - (exact)left * line;
    a->not_due_previous_day = a->not_due;
    if (a->is_bankrupt) return;
    a->interest_sum += interest * days;
    a->penalty_sum += penalty * days;
    a->compound_rate_sum += a->compound_rate * days;
    a->principal_days += (exact)left * days;
    if (left > 0 && over > 0) a->interest_above_cap += over * days;
}

void claim_account_accrue_until(struct claim_interest_account *a, int32_t day)
{
    while (a->day < day) {
        int32_t next = day;
        for (size_t i = 0; i < CLAIM_EVENTS; i++)
            if (a->next[i] < next) next = a->next[i];
        accrue_interest_for_days(a, next - a->day);
        a->day = next;
        apply_events_of_current_day(a);
    }
}

static void init_account_dates(struct claim_interest_account *a, const struct claim_input *in)
{
    const struct date bankruptcy = claim_bankruptcy_date(in, a->note);
    const int32_t     never = NEVER;
    const int32_t     ends[] = {
        (int32_t)date_to_days(a->note->maturity),
        a->note->accelerated_on.year != 0 ? (int32_t)date_to_days(a->note->accelerated_on) : never,
        bankruptcy.year != 0 ? (int32_t)date_to_days(bankruptcy) : never,
    };
    a->all_due_day = never;
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (ends[i] < a->all_due_day) a->all_due_day = ends[i];
    a->cutoff = (int32_t)date_to_days(claim_cutoff_date(in, a->note));
    a->day = a->penalty_from = (int32_t)date_to_days(a->note->interest_from);
    a->next[EVENT_ALL_DUE] = a->all_due_day;
    a->next[EVENT_BANKRUPTCY] = ends[2];
}

static enum gz_err allocate_account_arrays(struct claim_interest_account *a, size_t payments_max,
                                           struct arena *arena)
{
    const struct claim_loan_note *n = a->note;
    const int32_t                 end = last_interest_posting_day(a);
    const size_t                  months = end > a->day ? (size_t)(end - a->day) / 28 + 2 : 0;
    const size_t                  posted = n->posting == POSTING_AT_MATURITY ? 1 : months;
    const size_t items = (n->pay_days_n > 0 ? n->pay_days_n + 1 : posted) + n->from_books;
    const size_t rates = n->rate_steps_n + 3;
    const size_t amounts = n->schedule_n + payments_max + 2;
    a->periods = arena_array(arena, items, sizeof *a->periods);
    /* Each of a split payment's three rounds can end within a period. */
    a->period_payments = arena_array(arena, items + payments_max + 2 * n->split_payments_n,
                                     sizeof *a->period_payments);
    a->penalty_spans = arena_array(arena, payments_max + 1, sizeof *a->penalty_spans);
    const bool fits = value_timeline_init(&a->contract_over_time, rates, arena) &&
                      value_timeline_init(&a->penalty_over_time, rates, arena) &&
                      value_timeline_init(&a->compound_over_time, rates, arena) &&
                      value_timeline_init(&a->not_due_over_time, amounts, arena) &&
                      value_timeline_init(&a->overdue_over_time, amounts, arena);
    return fits && a->periods != NULL && a->period_payments != NULL && a->penalty_spans != NULL
               ? GZ_OK
               : GZ_MEMORY;
}

/* Enters the interest that the bank's balance shows as unpaid. */
static void enter_balance_of_books(struct claim_interest_account *a)
{
    const struct claim_loan_note *n = a->note;
    const int64_t                 interest = money_fen(n->books_interest);
    int32_t due = n->compound_from.year == 0 ? a->day : (int32_t)date_to_days(n->compound_from);
    if (due > a->all_due_day) due = a->all_due_day;
    if (due < a->day) due = a->day;
    a->interest_unpaid = interest;
    a->penalty_unpaid = money_fen(n->books_penalty);
    a->compound_closed = money_fen(n->books_compound);
    if (next_scheduled_instalment_day(a) == a->day)
        a->not_due_previous_day -= money_fen(n->schedule[0].principal);
    if (interest == 0) return;
    a->next[EVENT_INTEREST_DUE] = due;
    a->periods[a->periods_n++] = (struct claim_interest_period){
        .from = a->day, .pay_day = a->day, .due = due, .posted = interest, .unpaid = interest};
}

enum gz_err claim_account_open(struct claim_interest_account *a, const struct claim_input *in,
                               const struct claim_loan_note *note, size_t payments_max,
                               struct arena *arena)
{
    *a = (struct claim_interest_account){.note = note,
                                         .principal = money_fen(note->principal),
                                         .not_due_previous_day = money_fen(note->principal),
                                         .contract_rate = note->annual_rate,
                                         .fen_divisor = (exact)RATE_WHOLE * note->day_base,
                                         .posting_month = first_interest_posting_month(note)};
    init_account_dates(a, in);
    TRY(allocate_account_arrays(a, payments_max, arena));
    a->next[EVENT_RATE_CHANGE] = next_rate_change_day(a);
    a->next[EVENT_INSTALMENT] = next_scheduled_instalment_day(a);
    a->next[EVENT_INTEREST_DUE] = NEVER;
    if (note->from_books) enter_balance_of_books(a);
    begin_interest_period(a);
    apply_events_of_current_day(a);
    return GZ_OK;
}
