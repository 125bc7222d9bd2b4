#include "litigation/judged/contract_accounts.h"

enum {
    ARENA_SIZE_FIRST = 1024,
    ARENA_SIZE_OF_NOTE = 2048,
    /* A payment reaches an account in up to five rounds: three of a split, its note, and all. */
    ROUNDS_OF_BOOKING = 5,
};

struct note_limits {
    int64_t fixed_rate; /* the penalty rate; 0: it follows the contract */
    bool    has_compound;
    int64_t cut; /* the principal that the last booking took off */
};
/* Principal that was cut off a note, but bears interest for the days before `until`. */
struct bearing_cut {
    const struct claim_interest_account *account;
    int64_t                              amount;
    int32_t                              until;
};

#define EACH_ACCOUNT(a, c)                                                                         \
    for (struct claim_interest_account * (a) = (c)->notes.accounts;                                \
         (a) < (c)->notes.accounts + (c)->notes.accounts_n; (a)++)

static int64_t lesser_of(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

void contract_accounts_fini(struct contract_accounts *c)
{
    pool_fini(&c->pool);
}

/* --- reading the accounts without rounding them ----------------------------------------------- */

static int64_t interest_within_term(const struct claim_interest_account *a)
{
    return a->interest_unpaid + claim_account_accrued_interest(a) - a->interest_prepaid;
}

static bool has_lump_of_books(const struct claim_interest_account *a)
{
    return a->note->from_books && a->note->compound_from.year == 0;
}

/* On the books, only the interest that they state separately can compound. */
static int64_t interest_that_can_compound(const struct claim_interest_account *a)
{
    if (!a->note->from_books) return interest_within_term(a);
    return has_lump_of_books(a) || a->periods_n == 0 || a->periods->is_simple ? 0
                                                                              : a->periods->unpaid;
}

struct contract_position contract_accounts_position_of_note(const struct claim_interest_account *a)
{
    const int64_t compound = claim_account_compound_interest(a) - a->compound_paid;
    const int64_t penalty =
        a->penalty_unpaid + (int64_t)divide_round_half_up(a->penalty_sum, a->fen_divisor);
    return (struct contract_position){a->principal - a->paid,
                                      interest_within_term(a) + penalty + compound,
                                      interest_that_can_compound(a), compound};
}

struct contract_position contract_accounts_position(const struct contract_accounts *c)
{
    struct contract_position sum = {.interest = -c->damages};
    EACH_ACCOUNT(a, c) {
        const struct contract_position own = contract_accounts_position_of_note(a);
        sum.principal += own.principal;
        sum.interest += own.interest;
        sum.compounding += own.compounding;
        sum.compound += own.compound;
    }
    return sum;
}

void contract_accounts_read(const struct contract_accounts *c, int64_t balances[OWED_BALANCES])
{
    const struct contract_position all = contract_accounts_position(c);
    balances[OWED_INTEREST] = 0;
    EACH_ACCOUNT(a, c)
        if (!has_lump_of_books(a)) balances[OWED_INTEREST] += interest_within_term(a);
    balances[OWED_PENALTY] = all.interest - balances[OWED_INTEREST];
    balances[OWED_DAMAGES] = c->damages;
    balances[OWED_PRINCIPAL] = all.principal;
}

int64_t contract_accounts_daily_interest(const struct contract_accounts *c)
{
    exact sum = 0;
    EACH_ACCOUNT(a, c)
        if (!a->is_bankrupt)
            sum += (exact)a->not_due * a->contract_rate / a->period_year_days +
                   ((exact)a->overdue * a->penalty_rate +
                    (exact)a->compounding_interest * a->compound_rate) /
                       a->note->day_base;
    return (int64_t)divide_round_half_up(sum, RATE_WHOLE);
}

int64_t contract_accounts_base_at_rate(const struct contract_accounts *c,
                                       enum judgment_debt_component component, int64_t rate)
{
    const bool is_principal = component == OWED_PRINCIPAL;
    int64_t    sum = 0;
    EACH_ACCOUNT(a, c) {
        const struct contract_position own = contract_accounts_position_of_note(a);
        const int64_t                  own_rate = is_principal ? a->penalty_rate : a->compound_rate;
        if (own_rate != 0 && (rate == 0 || own_rate == rate))
            sum += is_principal ? own.principal : own.compounding;
    }
    return sum;
}

/* --- booking what an award differs by --------------------------------------------------------- */

struct payment_order {
    struct claim_interest_account *all[CLAIM_NOTES_MAX];
    size_t                         n;
};

static void sort_as_for_payment(const struct contract_accounts *c, struct payment_order *order)
{
    order->n = 0;
    EACH_ACCOUNT(a, c) {
        size_t at = order->n++;
        for (; at > 0 && claim_account_is_paid_before(a, order->all[at - 1]); at--)
            order->all[at] = order->all[at - 1];
        order->all[at] = a;
    }
}

/* Takes up to `amount` off one balance of the notes, and returns what it has taken. */
static int64_t cut_balance(const struct payment_order *order, enum claim_balance_kind balance,
                           int64_t amount)
{
    int64_t taken = 0;
    for (size_t i = 0; i < order->n && taken < amount; i++) {
        if (balance == CLAIM_BALANCE_PENALTY) claim_account_post_penalty_interest(order->all[i]);
        taken += claim_account_pay(order->all[i], balance, amount - taken);
    }
    return taken;
}

static void cut_compounding_interest(const struct payment_order *order, int64_t amount)
{
    for (size_t i = 0; i < order->n && amount > 0; i++) {
        struct claim_interest_account *a = order->all[i];
        const int64_t                  own = lesser_of(amount, interest_that_can_compound(a));
        const int64_t                  posted = claim_account_pay(a, CLAIM_BALANCE_INTEREST, own);
        amount -= posted + claim_account_pay(a, CLAIM_BALANCE_ACCRUED, own - posted);
    }
}

/* A lump does not say which interest the court has cut, so the debtor gets the benefit. */
static int64_t awarded_compounding_interest(struct contract_position calculated,
                                            struct awarded_sums      awarded)
{
    const bool    is_lump = awarded.interest == 0 || awarded.penalty == 0;
    const int64_t lack = calculated.interest - awarded_sums_interest(awarded);
    if (!is_lump) return lesser_of(awarded.interest, calculated.compounding);
    return lack <= 0 ? calculated.compounding
                     : calculated.compounding - lesser_of(lack, calculated.compounding);
}

static void book_interest(const struct payment_order *order, struct contract_position calculated,
                          struct awarded_sums awarded, int64_t compounding)
{
    static const enum claim_balance_kind others[] = {CLAIM_BALANCE_PENALTY, CLAIM_BALANCE_COMPOUND,
                                                     CLAIM_BALANCE_ACCRUED, CLAIM_BALANCE_INTEREST};
    const int64_t                        cut = calculated.compounding - compounding;
    int64_t excess = calculated.interest - cut - awarded_sums_interest(awarded);
    cut_compounding_interest(order, cut);
    if (excess < 0) order->all[order->n - 1]->penalty_unpaid -= excess;
    excess -= cut_balance(order, CLAIM_BALANCE_COMPOUND,
                          lesser_of(excess, calculated.compound - awarded.compound));
    for (size_t i = 0; i < COUNT_OF(others); i++) excess -= cut_balance(order, others[i], excess);
}

static void book_principal(struct contract_accounts *c, const struct payment_order *order,
                           int64_t excess)
{
    struct claim_interest_account *last = order->all[order->n - 1];
    EACH_ACCOUNT(a, c) c->limits[a - c->notes.accounts].cut = -a->paid;
    if (excess < 0) {
        last->principal -= excess;
        if (c->claim->is_overdue_only || last->day >= last->all_due_day) last->due -= excess;
        claim_account_update_overdue_principal(last);
    }
    excess -= cut_balance(order, CLAIM_BALANCE_OVERDUE, excess);
    (void)cut_balance(order, CLAIM_BALANCE_NOT_DUE, excess);
    EACH_ACCOUNT(a, c) c->limits[a - c->notes.accounts].cut += a->paid;
}

static void book_sums(struct contract_accounts *c, struct contract_position calculated,
                      struct awarded_sums awarded, int64_t compounding)
{
    struct payment_order order;
    sort_as_for_payment(c, &order);
    assert(order.n > 0);
    if (c->damaged != NULL) c->damaged->penalty_unpaid -= c->damages;
    book_interest(&order, calculated, awarded, compounding);
    book_principal(c, &order, calculated.principal - awarded.principal);
    c->damaged = order.all[order.n - 1];
    c->damaged->penalty_unpaid += c->damages = awarded.damages;
}

void contract_accounts_rebook(struct contract_accounts *c, const int64_t balances[OWED_BALANCES])
{
    const struct contract_position calculated = contract_accounts_position(c);
    const struct awarded_sums      confirmed = {balances[OWED_PRINCIPAL], balances[OWED_INTEREST],
                                                balances[OWED_PENALTY],
                                                .damages = balances[OWED_DAMAGES]};
    c->bearing.n = 0;
    book_sums(c, calculated, confirmed, awarded_compounding_interest(calculated, confirmed));
}

/* Gives each sum that still bears interest to the notes that it was cut off. */
static void assign_bearing_principal(struct contract_accounts *c)
{
    struct payment_order order;
    sort_as_for_payment(c, &order);
    POOL_EACH(still, c->claim->still_bearing) {
        int64_t left = still->amount;
        for (size_t i = 0; i < order.n && left > 0; i++) {
            int64_t           *cut = &c->limits[order.all[i] - c->notes.accounts].cut;
            struct bearing_cut own = {order.all[i], left, still->day};
            if (i + 1 < order.n) own.amount = lesser_of(left, *cut);
            POOL_APPEND(&c->pool, c->bearing, &own);
            *cut -= own.amount;
            left -= own.amount;
        }
    }
}

/* --- the decision's limits on the rates ------------------------------------------------------- */

/* The ceiling would be passed by penalty and compound interest together. */
static bool compounds_above_ceiling(const struct claim_interest_account *a, int64_t ceiling)
{
    const struct contract_position own = contract_accounts_position_of_note(a);
    return ceiling != 0 && (exact)(own.principal + own.compounding) * a->penalty_rate >
                               (exact)own.principal * ceiling;
}

/* The calculator derives the contract's rates again after each event, so this follows each. */
static void limit_rates(const struct contract_accounts *c, struct claim_interest_account *a)
{
    const struct note_limits *limits = &c->limits[a - c->notes.accounts];
    const int64_t             ceiling = c->claim->ceiling != 0 ? c->claim->ceiling : INT64_MAX;
    if (limits->fixed_rate != 0) a->penalty_rate = limits->fixed_rate;
    if (limits->fixed_rate != 0 && a->compound_rate != 0) a->compound_rate = limits->fixed_rate;
    a->contract_rate = lesser_of(a->contract_rate, ceiling);
    a->penalty_rate = lesser_of(a->penalty_rate, ceiling);
    a->compound_rate = limits->has_compound ? lesser_of(a->compound_rate, ceiling) : 0;
}

static void set_limits(struct contract_accounts *c, struct claim_interest_account *a)
{
    struct note_limits *limits = &c->limits[a - c->notes.accounts];
    limits->fixed_rate = c->claim->is_rate_fixed ? a->penalty_rate : 0;
    limits->has_compound = c->claim->has_compound && !compounds_above_ceiling(a, c->claim->ceiling);
    limit_rates(c, a);
}

/* --- opening ---------------------------------------------------------------------------------- */

static void keep_only_overdue_sums(struct claim_interest_account *a)
{
    a->principal -= a->not_due;
    a->due = a->principal;
    a->next[EVENT_INSTALMENT] = OWED_NEVER;
    a->interest_sum = a->interest_prepaid = 0;
    claim_account_update_overdue_principal(a);
}

static enum gz_err count_in_arena(struct contract_accounts *c, size_t later_payments_n)
{
    TRY(claim_loan_note_accounts_open(&c->notes, &c->input, later_payments_n, &c->arena));
    TRY(claim_loan_note_accounts_apply_payments(&c->notes));
    /* pay_account needs room for the shares of one payment. */
    const size_t shares = c->input.notes_n * sizeof(struct payment_share_of_note);
    return c->arena.cap - c->arena.n > shares + sizeof(fen) ? GZ_OK : GZ_MEMORY;
}

/* The calculator knows one end of all interest, which is the day of bankruptcy. */
static void end_interest_on(struct sued_notes notes, int32_t day)
{
    POOL_EACH(note, notes) {
        struct date *end = &note->terms.bankruptcy_on;
        if (end->year == 0 || day < date_to_days(*end)) *end = date_of_days(day);
    }
}

static enum gz_err count_to_opening_day(struct contract_accounts *c,
                                        struct contract_horizon   horizon)
{
    const struct continued_claim *claim = c->claim;
    const int32_t                 opening = claim->sums_day + 1;
    struct sued_notes             notes = sued_notes_copy(claim->notes, &c->pool);
    /* The cutoff posts the running interest, which is not yet due. */
    const int32_t                 least = opening + claim->is_overdue_only;
    notes.cutoff = horizon.day > least ? horizon.day : least;
    if (horizon.ends_on != 0)
        end_interest_on(notes, horizon.ends_on > opening ? horizon.ends_on : opening);
    c->input = sued_notes_to_claim(notes, &c->pool);
    const size_t later_n = ROUNDS_OF_BOOKING * (horizon.bookings_max + 1) + claim->still_bearing.n;
    size_t       size = ARENA_SIZE_FIRST + ARENA_SIZE_OF_NOTE * notes.n;
    for (enum gz_err e = GZ_MEMORY; e != GZ_OK; size *= 4) {
        c->arena = (struct arena){pool_alloc(&c->pool, size), .cap = size};
        TRY(pool_check_for_failed_allocation(&c->pool));
        e = count_in_arena(c, later_n);
    }
    EACH_ACCOUNT(a, c) {
        claim_account_accrue_until(a, opening);
        if (claim->is_overdue_only) keep_only_overdue_sums(a);
    }
    return GZ_OK;
}

enum gz_err contract_accounts_calculate(const struct continued_claim *claim,
                                        struct contract_position     *out)
{
    DEFER(contract_accounts_fini) struct contract_accounts c = {.claim = claim};
    TRY(count_to_opening_day(&c, (struct contract_horizon){0}));
    *out = contract_accounts_position(&c);
    return GZ_OK;
}

enum gz_err contract_accounts_open(struct contract_accounts *c, const struct continued_claim *claim,
                                   struct contract_horizon horizon)
{
    struct contract_position calculated;
    c->claim = claim;
    c->limits = pool_alloc(&c->pool, claim->notes.n * sizeof *c->limits);
    TRY(count_to_opening_day(c, horizon));
    if (claim->is_overdue_only) calculated = contract_accounts_position(c);
    else TRY(contract_accounts_calculate(claim, &calculated));
    const int64_t compounding =
        claim->compounding_max < 0
            ? awarded_compounding_interest(calculated, claim->sums)
            : lesser_of(lesser_of(claim->compounding_max, awarded_sums_interest(claim->sums)),
                        calculated.compounding);
    book_sums(c, calculated, claim->sums, compounding);
    assign_bearing_principal(c);
    EACH_ACCOUNT(a, c) set_limits(c, a);
    return pool_check_for_failed_allocation(&c->pool);
}

/* --- interest --------------------------------------------------------------------------------- */

static void list_interest(const char *note, const struct claim_interest_account *a, int32_t until,
                          struct debt_calculation_steps *steps)
{
    const struct {
        enum debt_step_kind kind;
        int64_t             base, rate;
        int                 year_days;
    } rows[] = {
        {DEBT_STEP_NOTE_INTEREST, a->not_due, a->contract_rate, a->period_year_days},
        {DEBT_STEP_NOTE_PENALTY, a->overdue, a->penalty_rate, a->note->day_base},
        {DEBT_STEP_NOTE_COMPOUND, a->compounding_interest, a->compound_rate, a->note->day_base}};
    for (size_t i = 0; i < COUNT_OF(rows) && !a->is_bankrupt; i++)
        debt_steps_add_interest_of_note(
            steps,
            (struct debt_calculation_step){rows[i].kind, .note = note,
                                           .year_days = rows[i].year_days},
            (struct debt_interest_period){rows[i].base, rows[i].rate, a->day, until - 1});
}

static void shift_paid_principal(struct claim_interest_account *a, int64_t amount)
{
    a->paid += amount;
    claim_account_update_overdue_principal(a);
}

/* Accrues up to the account's next event. The cut principal is in the account only meanwhile, so
 * that no payment can reach it. */
static void accrue_one_span(struct contract_accounts *c, struct claim_interest_account *a,
                            int32_t until, struct debt_calculation_steps *steps)
{
    int64_t bearing = 0;
    for (size_t i = 0; i < CLAIM_EVENTS; i++)
        if (a->next[i] < until) until = a->next[i];
    POOL_EACH(cut, c->bearing) {
        if (cut->account != a || cut->until <= a->day) continue;
        bearing += cut->amount;
        if (cut->until < until) until = cut->until;
    }
    shift_paid_principal(a, -bearing);
    if (steps != NULL)
        list_interest(c->claim->notes.all[a - c->notes.accounts].number, a, until, steps);
    claim_account_accrue_until(a, until);
    shift_paid_principal(a, bearing);
    limit_rates(c, a);
}

void contract_accounts_accrue(struct contract_accounts *c, int32_t day,
                              struct debt_calculation_steps *steps)
{
    EACH_ACCOUNT(a, c)
        while (a->day < day) accrue_one_span(c, a, day, steps);
}

/* --- payments --------------------------------------------------------------------------------- */

/* The accounts read their notes from the input, which is this module's own copy. */
void contract_accounts_set_allocation(struct contract_accounts          *c,
                                      enum claim_payment_allocation_rule allocation)
{
    struct claim_loan_note *notes = (struct claim_loan_note *)(uintptr_t)c->input.notes;
    for (size_t i = 0; i < c->input.notes_n; i++) notes[i].allocation = allocation;
}

static int64_t owed_with_costs(const struct contract_accounts *c)
{
    const struct contract_position all = contract_accounts_position(c);
    int64_t                        sum = all.principal + all.interest + c->damages;
    for (size_t i = 0; i < c->notes.costs_n; i++) sum += c->notes.costs[i].unpaid;
    return sum;
}

/* Pays `split`, or else `amount`. Nobody reads the shares, so their memory is used again. */
static void pay_account(struct contract_accounts *c, struct claim_interest_account *a,
                        int64_t amount, const struct claim_split_payment *split)
{
    const struct claim_payment whole = {date_of_days(c->notes.accounts->day), money_of_fen(amount)};
    const size_t               used = c->arena.n;
    if (amount == 0) return;
    c->notes.paid_first = NULL;
    const enum gz_err e = split != NULL ? claim_loan_note_accounts_pay_split(&c->notes, split, a)
                                        : claim_loan_note_accounts_pay(&c->notes, &whole, a);
    assert(e == GZ_OK);
    c->arena.n = used;
}

static void pay_note(struct contract_accounts *c, size_t index, int64_t amount,
                     const struct payment_target *target)
{
    struct claim_interest_account   *a = &c->notes.accounts[index];
    const struct claim_split_payment split = sued_note_kept_split(
        &c->claim->notes.all[index], (struct dated_sum){a->day, amount}, target);
    pay_account(c, a, claim_split_payment_total(split), &split);
    pay_account(c, a, amount - claim_split_payment_total(split), NULL);
}

int64_t contract_accounts_pay(struct contract_accounts *c, int64_t amount,
                              const struct payment_target *target, int64_t balances[OWED_BALANCES])
{
    struct unpaid_recovery_cost costs[] = {{.unpaid = balances[OWED_COURT_FEE]},
                                           {.unpaid = balances[OWED_COSTS]}};
    const size_t                note = sued_notes_find_target(c->claim->notes, target);
    c->notes.costs = costs;
    c->notes.costs_n = COUNT_OF(costs);
    const int64_t expected = owed_with_costs(c) - amount;
    if (note < c->claim->notes.n) pay_note(c, note, amount, target);
    pay_account(c, NULL, owed_with_costs(c) - expected, NULL);
    const int64_t owed = owed_with_costs(c);
    c->notes.costs = NULL;
    c->notes.costs_n = 0;
    c->damages = lesser_of(c->damages, c->damaged->penalty_unpaid);
    if (owed == 0) c->bearing.n = 0;
    balances[OWED_COURT_FEE] = costs[0].unpaid;
    balances[OWED_COSTS] = costs[1].unpaid;
    contract_accounts_read(c, balances);
    return owed - expected;
}
