#include "litigation/judged/interest_runs.h"

struct collector {
    struct orders_reader *r;
    struct interest_runs  runs;
    struct interest_run   run, clause; /* the open run, and what its next clause has said so far */
};

static enum run_slot slot_of(enum phrase_meaning meaning)
{
    if (meaning >= PHRASE_FROM && meaning <= PHRASE_FROM_DEFAULT) return RUN_FROM;
    if (meaning >= PHRASE_UNTIL && meaning <= PHRASE_UNTIL_DEADLINE) return RUN_UNTIL;
    if (meaning >= PHRASE_RATE && meaning <= PHRASE_PRIME_RATE) return RUN_RATE;
    if (meaning == PHRASE_AS_OF) return RUN_UNTIL;
    if (meaning == PHRASE_BASE) return RUN_BASE;
    return meaning == PHRASE_SURCHARGE ? RUN_SURCHARGE : RUN_SLOTS;
}

static void end_run(struct collector *c)
{
    bool has_slot = false;
    for (enum run_slot slot = 0; slot < RUN_SLOTS; slot++) has_slot |= c->run.slots[slot] != NULL;
    if (has_slot || c->run.names != 0) POOL_APPEND(c->r->pool, c->runs, &c->run);
    c->run = (struct interest_run){0};
}

static void end_clause(struct collector *c)
{
    for (enum run_slot slot = 0; slot < RUN_SLOTS; slot++)
        if (c->run.slots[slot] != NULL && c->clause.slots[slot] != NULL) end_run(c);
    for (enum run_slot slot = 0; slot < RUN_SLOTS; slot++)
        if (c->clause.slots[slot] != NULL) c->run.slots[slot] = c->clause.slots[slot];
    c->run.names |= c->clause.names;
    c->clause = (struct interest_run){0};
}

/* 至 with a date ends a run that has begun. Otherwise it is the day of the sums. */
static bool is_day_of_sums(const struct collector *c, const struct orders_phrase *phrase)
{
    const bool is_run_open = c->run.slots[RUN_FROM] != NULL && c->run.slots[RUN_UNTIL] == NULL;
    if (c->clause.slots[RUN_FROM] != NULL && c->clause.slots[RUN_UNTIL] == NULL) return false;
    return phrase->meaning == PHRASE_AS_OF || (phrase->meaning == PHRASE_UNTIL && !is_run_open);
}

static void read_day_of_sums(struct collector *c, struct orders_phrase *phrase)
{
    struct orders_reader *r = c->r;
    int32_t              *day = &r->out->part.counted_until;
    *day = (int32_t)orders_reader_settle(r, READ_COUNTED_UNTIL, phrase, *day,
                                         orders_phrase_value(phrase, SYMBOL_DATE));
    if (phrase->meaning == PHRASE_UNTIL && (r->awarded & INTEREST_NAMES) == 0) {
        orders_reader_doubt(r, READ_COUNTED_UNTIL, 0);
        orders_reader_doubt(r, READ_PERIODS, 0);
    }
    /* In 利息计算至某日, the name is that of a sum. */
    c->clause.names &= (r->awarded & INTEREST_NAMES) != 0 ? 0 : ~0U;
}

/* In 按合同约定的年利率6% and …上浮50%即年利率9%, the figure is the same rate once more. */
static bool restates_rate(const struct collector *c, const struct orders_phrase *phrase)
{
    const struct orders_phrase *rate = c->clause.slots[RUN_RATE];
    if (phrase->meaning != PHRASE_RATE || rate == NULL) return false;
    return orders_phrase_has(phrase - 1, U"即") ||
           (rate == phrase - 1 && rate->meaning == PHRASE_CONTRACT_RATE);
}

static void add_phrase(struct collector *c, struct orders_phrase *phrase)
{
    const enum run_slot slot = slot_of(phrase->meaning);
    if (phrase->meaning == PHRASE_SUM_NAME) {
        const unsigned names = sums_reading_names(phrase);
        phrase->is_placed = (names & ~(unsigned)INTEREST_NAMES) == 0;
        if (phrase->is_placed) c->clause.names |= names;
        return;
    }
    if (slot == RUN_SLOTS) return;
    if (slot == RUN_SURCHARGE && c->clause.slots[RUN_RATE] == NULL) return;
    if (slot == RUN_UNTIL && is_day_of_sums(c, phrase)) {
        read_day_of_sums(c, phrase);
        return;
    }
    if (restates_rate(c, phrase)) c->clause.slots[RUN_RATE] = c->clause.slots[RUN_SURCHARGE] = NULL;
    if (c->clause.slots[slot] != NULL) end_clause(c);
    c->clause.slots[slot] = phrase;
    phrase->is_placed = true;
}

struct interest_runs interest_runs_collect(struct orders_reader *r)
{
    struct collector c = {.r = r};
    POOL_EACH(phrase, r->phrases) {
        if (phrase > r->phrases.all && phrase[-1].clause != phrase->clause) end_clause(&c);
        if (phrase->topic == TOPIC_PAYMENT && !phrase->is_placed) add_phrase(&c, phrase);
    }
    end_clause(&c);
    end_run(&c);
    return c.runs;
}
