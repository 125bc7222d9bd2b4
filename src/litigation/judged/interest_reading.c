/* Makes interest periods from the runs. One doubt leaves the whole list empty. */
#include "litigation/judged/interest_runs.h"

enum { NO_DAY = -1 };

struct period_maker {
    struct orders_reader   *r;
    struct interest_runs    runs;
    struct orders_phrase   *ceiling;
    struct dated_sums       earlier_bases;
    struct interest_periods periods;
    int32_t                 last_day[2]; /* of the latest period of each base kind, or NO_DAY */
};

static int32_t day_of(const struct orders_phrase *phrase)
{
    return phrase == NULL ? NO_DAY : (int32_t)orders_phrase_value(phrase, SYMBOL_DATE);
}

/* 利息930元（自甲日至乙日） tells how a sum came about, and awards nothing more. */
static bool explains_sum(const struct orders_reader *r, const struct interest_run *run)
{
    const int32_t until = day_of(run->slots[RUN_UNTIL]), counted = r->out->part.counted_until;
    if (until == NO_DAY || (r->awarded & INTEREST_NAMES) == 0) return false;
    if (counted != 0) return until == counted;
    return (run->names & ~r->awarded) == 0 && run->slots[RUN_RATE] == NULL;
}

static bool is_sum_of_interest(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    POOL_EACH(source, r->sources)
        if (source->phrase == phrase && (NAMES(source->field) & INTEREST_NAMES) != 0)
            return phrase->meaning == PHRASE_AMOUNT;
    return false;
}

static bool is_in_brackets_of_sum(const struct orders_reader *r, const struct orders_phrase *at)
{
    for (int closed = 0; at > r->phrases.all && at[-1].sentence == at->sentence; at--) {
        if (at->meaning == PHRASE_CLOSE) closed++;
        if (at->meaning != PHRASE_OPEN) continue;
        if (closed > 0) closed--;
        else if (is_sum_of_interest(r, at - 1)) return true;
    }
    return false;
}

static bool stands_in_brackets_of_sum(const struct orders_reader *r, const struct interest_run *run)
{
    bool has_words = false;
    for (enum run_slot slot = 0; slot < RUN_SLOTS; slot++) {
        if (run->slots[slot] == NULL) continue;
        if (!is_in_brackets_of_sum(r, run->slots[slot])) return false;
        has_words = true;
    }
    return has_words;
}

/* 另计 awards the period's interest besides the sum. */
static bool is_counted_apart(const struct orders_reader *r, const struct interest_run *run)
{
    POOL_EACH(phrase, r->phrases)
        if (phrase->clause == run->slots[RUN_UNTIL]->clause && orders_phrase_has(phrase, U"另"))
            return is_in_brackets_of_sum(r, phrase);
    return false;
}

/* So does a closed period in the sum's brackets, with any rate and base. */
static bool calculates_sum(const struct orders_reader *r, const struct interest_run *run)
{
    const int32_t until = day_of(run->slots[RUN_UNTIL]), counted = r->out->part.counted_until;
    if (until == NO_DAY || (counted != 0 && until > counted)) return false;
    if (is_counted_apart(r, run)) return false;
    return (run->names & ~r->awarded) == 0 && stands_in_brackets_of_sum(r, run);
}

/* Whether nothing shows that the run begins only after the awarded interest. */
static bool may_repeat_sum(const struct orders_reader *r, const struct interest_run *run)
{
    const bool is_undated = run->slots[RUN_FROM] == NULL && run->slots[RUN_UNTIL] == NULL;
    const bool lacks_day_of_sums = r->out->part.counted_until == 0;
    if ((r->awarded & INTEREST_NAMES) == 0) return false;
    if (stands_in_brackets_of_sum(r, run)) return is_undated || lacks_day_of_sums;
    if (is_undated) return run->names == 0;
    const bool is_closed = day_of(run->slots[RUN_UNTIL]) != NO_DAY;
    return is_closed && lacks_day_of_sums && (run->names & ~r->awarded) == 0;
}

static enum interest_base_kind base_kind_of(const struct interest_run *run)
{
    const struct orders_phrase *base = run->slots[RUN_BASE];
    if (base != NULL && orders_phrase_has(base, U"利息")) return ACCRUES_ON_INTEREST;
    if (base != NULL && orders_phrase_has(base, U"本金|借款")) return ACCRUES_ON_PRINCIPAL;
    return run->names == NAMES(READ_COMPOUND) ? ACCRUES_ON_INTEREST : ACCRUES_ON_PRINCIPAL;
}

static const struct interest_period *latest_period(const struct period_maker *m,
                                                   enum interest_base_kind    kind)
{
    for (size_t i = m->periods.n; i-- > 0;)
        if (m->periods.all[i].base_kind == kind) return &m->periods.all[i];
    return NULL;
}

/* Returns the day that the words give, 0 for the day after the sums, or NO_DAY. */
static int32_t stated_first_day(const struct period_maker *m, const struct orders_phrase *from)
{
    const int32_t counted = m->r->out->part.counted_until;
    if (from->meaning == PHRASE_THEREAFTER) return counted == 0 ? NO_DAY : 0;
    if (from->meaning == PHRASE_FROM_DEFAULT) return counted == 0 ? 0 : NO_DAY;
    /* Courts also write 以后 after the first day itself, and mean no gap by it. */
    if (day_of(from) == counted + 1 && orders_phrase_has(from, U"后")) return 0;
    const int32_t day = day_of(from) + (from->meaning == PHRASE_AFTER);
    return day <= counted ? NO_DAY : day == counted + 1 ? 0 : day;
}

/* 某日以后 may or may not include that day. Only a last day next to it tells. */
static bool has_doubtful_first_day(const struct period_maker *m, const struct orders_phrase *from)
{
    if (from->meaning != PHRASE_AFTER || !orders_phrase_has(from, U"后")) return false;
    return stated_first_day(m, from) != 0 && day_of(from) != m->r->out->part.deducted_until;
}

static int32_t first_day_of_first_period(const struct period_maker *m,
                                         const struct interest_run *run)
{
    const struct orders_phrase *from = run->slots[RUN_FROM];
    if (from != NULL) return has_doubtful_first_day(m, from) ? NO_DAY : stated_first_day(m, from);
    if (m->periods.n > 0) return m->periods.n == 1 ? m->periods.all->from : NO_DAY;
    if ((m->r->awarded & INTEREST_NAMES) != 0) return m->r->out->part.counted_until ? 0 : NO_DAY;
    const struct orders_phrase *rate = run->slots[RUN_RATE];
    const bool is_left_to_contract = rate != NULL && rate->meaning == PHRASE_CONTRACT_RATE;
    return is_left_to_contract && m->r->out->part.counted_until == 0 ? 0 : NO_DAY;
}

/* A later period follows its predecessor without a gap, or runs beside it on another base. */
static int32_t first_day(const struct period_maker *m, const struct interest_run *run,
                         enum interest_base_kind kind)
{
    const struct interest_period *before = latest_period(m, kind);
    const struct orders_phrase   *from = run->slots[RUN_FROM];
    const int32_t                 last = m->last_day[kind];
    if (before == NULL) return first_day_of_first_period(m, run);
    const bool is_undated = from == NULL || from->meaning == PHRASE_THEREAFTER;
    const bool has_own_base = before->base != INTEREST_BASE_UNPAID && run->slots[RUN_BASE] != NULL;
    if (has_own_base && from == NULL && run->slots[RUN_UNTIL] == NULL) return before->from;
    if (is_undated) return last == NO_DAY ? NO_DAY : last + 1;
    const int32_t day = stated_first_day(m, from);
    if (has_own_base && day == before->from) return day;
    if (last != NO_DAY) return day == last + 1 ? day : NO_DAY;
    if (has_doubtful_first_day(m, from)) return NO_DAY;
    /* A predecessor that runs until payment does not end here. */
    return day > before->from && run[-1].slots[RUN_UNTIL] == NULL ? day : NO_DAY;
}

/* A run without a rate shares the only rate that the orders name, if that is the contract's or the
 * run differs in its base. */
static const struct interest_run *run_with_rate(const struct period_maker *m,
                                                const struct interest_run *run)
{
    const struct interest_run *found = NULL;
    if (run->slots[RUN_RATE] != NULL) return run;
    POOL_EACH(other, m->runs) {
        if (other->slots[RUN_RATE] == NULL) continue;
        if (found != NULL) return NULL;
        found = other;
    }
    if (found == NULL || run->slots[RUN_BASE] != NULL) return found;
    return found->slots[RUN_RATE]->meaning == PHRASE_CONTRACT_RATE ? found : NULL;
}

static bool fits_base_kind(const struct interest_run *run, enum interest_base_kind kind)
{
    if (kind == ACCRUES_ON_PRINCIPAL) return run->names != NAMES(READ_COMPOUND);
    return (run->names & NAMES(READ_PENALTY)) == 0;
}

static bool add_period(struct period_maker *m, const struct interest_run *run)
{
    struct orders_reader         *r = m->r;
    struct interest_period        row = interest_period_of_contract(base_kind_of(run));
    const struct interest_period *before = latest_period(m, row.base_kind);
    const struct interest_run    *rated = run_with_rate(m, run);
    const int32_t                 until = day_of(run->slots[RUN_UNTIL]);
    row.from = first_day(m, run, row.base_kind);
    if (row.from == NO_DAY || rated == NULL || !fits_base_kind(run, row.base_kind)) return false;
    if (until != NO_DAY && until < interest_period_first_day(&row, r->out->part.counted_until))
        return false;
    if (run->slots[RUN_BASE] != NULL) {
        const int64_t base = orders_phrase_value(run->slots[RUN_BASE], SYMBOL_MONEY);
        if (base >= 0) row.base = base;
    } else if (before != NULL && before->base != INTEREST_BASE_UNPAID) {
        /* The named base may belong to either period, unless it is all the principal anyway. */
        if (before->base != r->out->part.sums.principal) return false;
        row.base = before->base;
    }
    const char *rate =
        rate_reading_text(r, rated->slots[RUN_RATE], rated->slots[RUN_SURCHARGE], m->ceiling);
    if (!interest_period_parse_rate(&row, rate, r->out->part.day_base, r->pool)) return false;
    m->last_day[row.base_kind] = until;
    POOL_APPEND(r->pool, m->periods, &row);
    return m->periods.n <= INTEREST_PERIODS_MAX;
}

/* Compound interest runs only where the orders name it. After 复利9.90元, 此后按合同计算 does. */
static bool add_compound_interest(struct period_maker *m)
{
    unsigned names = 0;
    POOL_EACH(run, m->runs) names |= run->names;
    if (names == 0) names = m->r->awarded;
    if ((names & NAMES(READ_COMPOUND)) == 0 || m->periods.n == 0 ||
        interest_periods_accrue_on(m->periods, ACCRUES_ON_INTEREST))
        return true;
    struct interest_period row = m->periods.all[0];
    if (m->periods.n > 1) return false;
    /* One named rate on a named principal is all the interest, whatever it is said to include. */
    if (row.base != INTEREST_BASE_UNPAID) return row.source == RATE_IS_NAMED;
    row.base_kind = ACCRUES_ON_INTEREST;
    POOL_APPEND(m->r->pool, m->periods, &row);
    return true;
}

/* The form has one end for all interest. An earlier period's last day is none. */
static void read_end(struct period_maker *m)
{
    struct orders_reader  *r = m->r;
    struct operative_part *p = &r->out->part;
    POOL_EACH(run, m->runs) {
        struct orders_phrase *until = run->slots[RUN_UNTIL];
        const int32_t         day = day_of(until);
        if (until == NULL || (day != NO_DAY && latest_period(m, base_kind_of(run))->from > day))
            continue;
        const enum interest_end_rule end =
            day != NO_DAY ? UNTIL_NAMED_DAY : UNTIL_PAID + (until->meaning - PHRASE_UNTIL_PAID);
        p->interest_end = (enum interest_end_rule)orders_reader_settle(r, READ_INTEREST_END, until,
                                                                       p->interest_end, end);
        if (day == NO_DAY) continue;
        if (p->interest_until != 0 && p->interest_until != day)
            orders_reader_doubt(r, READ_INTEREST_END, 0);
        p->interest_until = day;
    }
}

/* The last periods cannot bear interest on more principal than is awarded. */
static bool bases_fit_principal(const struct period_maker *m)
{
    int64_t sum = 0;
    POOL_EACH(row, m->periods)
        if (row->base_kind == ACCRUES_ON_PRINCIPAL &&
            interest_period_next_day(m->periods, row) == 0)
            sum += interest_period_base(row, m->r->out->part.sums);
    return sum <= m->r->out->part.sums.principal;
}

/* If only principal is counted up to a day and interest begins earlier, that day tells which
 * repayments are deducted. */
static void reread_day_of_principal(struct period_maker *m)
{
    struct operative_part *p = &m->r->out->part;
    const int32_t          from = m->runs.n == 0 ? NO_DAY : day_of(m->runs.all->slots[RUN_FROM]);
    if ((m->r->awarded & INTEREST_NAMES) != 0 || from == NO_DAY || from > p->counted_until ||
        p->deducted_until != 0)
        return;
    POOL_EACH(source, m->r->sources)
        if (source->field == READ_COUNTED_UNTIL) source->field = READ_DEDUCTED_UNTIL;
    p->deducted_until = p->counted_until;
    p->counted_until = 0;
}

static struct orders_phrase *drop_first_run(struct period_maker *m)
{
    struct orders_phrase *until = m->runs.all->slots[RUN_UNTIL];
    m->runs = (struct interest_runs){m->runs.all + 1, m->runs.n - 1};
    return until;
}

/* Whether a sum may run beyond the last explained day. That holds for one that follows the day, and
 * for a penalty without brackets before the ordinary interest, which ends earlier. */
static bool has_unexplained_sum(const struct orders_reader *r, const struct orders_phrase *until)
{
    const struct orders_phrase *interest = NULL, *penalty = NULL;
    POOL_EACH(source, r->sources) {
        if (source->phrase == NULL || !is_sum_of_interest(r, source->phrase)) continue;
        if (source->phrase > until) return true;
        if (source->field == READ_INTEREST) interest = source->phrase;
        if (source->field == READ_PENALTY) penalty = source->phrase;
    }
    if (interest == NULL || penalty == NULL) return false;
    return penalty < interest && penalty[1].meaning != PHRASE_OPEN;
}

/* Drops the runs that only explain the sums, whose last day is that of the sums. Returns false in
 * doubt. */
static bool drop_explanations(struct period_maker *m)
{
    struct orders_reader *r = m->r;
    int32_t              *counted = &r->out->part.counted_until;
    struct orders_phrase *until = NULL, *latest = NULL;
    while (m->runs.n > 0 && calculates_sum(r, m->runs.all)) {
        until = drop_first_run(m);
        if (day_of(until) > day_of(latest)) latest = until;
    }
    if (*counted == 0 && until != NULL && has_unexplained_sum(r, until)) return false;
    if (latest == NULL && m->runs.n > 0 && explains_sum(r, m->runs.all)) latest = drop_first_run(m);
    if (day_of(latest) >= *counted) {
        *counted = day_of(latest);
        orders_reader_cite(r, READ_COUNTED_UNTIL, latest);
    }
    return m->runs.n == 0 || !may_repeat_sum(r, m->runs.all);
}

static bool make_periods(struct period_maker *m)
{
    struct orders_reader *r = m->r;
    if (!drop_explanations(m)) return false;
    reread_day_of_principal(m);
    POOL_EACH(run, m->runs)
        if (!add_period(m, run)) return false;
    if (!add_compound_interest(m)) return false;
    read_end(m);
    interest_periods_sort(m->periods);
    if (!bases_fit_principal(m)) return false;
    if (m->earlier_bases.n == 0) return true;
    POOL_EACH(row, m->periods)
        if (row->from != 0) return false;
    m->periods = interest_periods_from_undated(
        (struct undated_interest){m->periods, m->earlier_bases}, r->out->part.sums, r->pool);
    return true;
}

static void read_general_term(struct period_maker *m, struct orders_phrase *phrase)
{
    struct orders_reader  *r = m->r;
    int                   *day_base = &r->out->part.day_base;
    const struct dated_sum base = {day_of(phrase), orders_phrase_value(phrase, SYMBOL_MONEY)};
    if (phrase->meaning == PHRASE_DAY_BASE)
        *day_base = (int)orders_reader_settle(r, READ_DAY_BASE, phrase, *day_base,
                                              orders_phrase_has(phrase, U"365") ? 365 : 360);
    if (phrase->meaning == PHRASE_EARLIER_BASE) POOL_APPEND(r->pool, m->earlier_bases, &base);
    if (phrase->meaning == PHRASE_CEILING) {
        if (m->ceiling != NULL || m->runs.n != 1) orders_reader_doubt(r, READ_PERIODS, 0);
        m->ceiling = phrase;
    }
    if (phrase->meaning == PHRASE_NO_INTEREST && m->runs.n > 0)
        orders_reader_doubt(r, READ_PERIODS, 0);
    if (phrase->meaning == PHRASE_EARLIER_BASE || phrase->meaning == PHRASE_CEILING ||
        phrase->meaning == PHRASE_NO_INTEREST)
        orders_reader_cite(r, READ_PERIODS, phrase);
}

/* Unread words can change the interest if they follow its words in a sentence, or name it. */
static bool has_unread_words(const struct orders_reader *r)
{
    size_t sentence_on_interest = SIZE_MAX;
    POOL_EACH(phrase, r->phrases) {
        if (phrase->topic != TOPIC_PAYMENT) continue;
        const bool names_interest = orders_phrase_has(phrase, U"息|利|r");
        if (names_interest || (phrase->meaning >= PHRASE_FROM && phrase->meaning <= PHRASE_CEILING))
            sentence_on_interest = phrase->sentence;
        if (phrase->sentence == sentence_on_interest && orders_reader_is_spoilt(r, phrase))
            return true;
    }
    return false;
}

void interest_reading_add(struct orders_reader *r)
{
    struct period_maker m = {r, interest_runs_collect(r), .last_day = {NO_DAY, NO_DAY}};
    POOL_EACH(run, m.runs)
        for (enum run_slot slot = 0; slot < RUN_SLOTS; slot++)
            orders_reader_cite(r, READ_PERIODS, run->slots[slot]);
    POOL_EACH(phrase, r->phrases)
        if (phrase->topic == TOPIC_PAYMENT) read_general_term(&m, phrase);
    if (make_periods(&m) && !has_unread_words(r)) {
        r->out->part.periods = m.periods;
        return;
    }
    /* Interest that is only named has no other words to make its sentence unread. */
    POOL_EACH(phrase, r->phrases)
        if (phrase->topic == TOPIC_PAYMENT && phrase->meaning == PHRASE_SUM_NAME &&
            phrase->is_placed && (sums_reading_names(phrase) & INTEREST_NAMES) != 0)
            orders_reader_cite(r, READ_PERIODS, phrase);
    orders_reader_doubt(r, READ_PERIODS, 0);
    orders_reader_doubt(r, READ_INTEREST_END, 0);
}
