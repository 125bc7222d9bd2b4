#include "app/litigation/history/settle/deducted_parts.h"

#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"

struct part_search {
    struct received_payment_list booked; /* A part that a line has taken has the amount 0. */
    struct dated_sums            sums;
    struct payment_targets       targets;
    struct memory_pool          *pool;
};

static bool is_free_on(const struct received_payment *m, int32_t day)
{
    return m->amount > 0 && received_payment_day_after(m, 0) == day;
}

static void add_part(struct part_search *x, struct dated_sum paid, struct payment_target target)
{
    POOL_APPEND(x->pool, x->sums, &paid);
    POOL_APPEND(x->pool, x->targets, &target);
}

static void take_part(struct part_search *x, struct received_payment *m, int32_t day)
{
    add_part(x, (struct dated_sum){day, m->amount}, m->target);
    m->amount = 0;
}

static bool take_whole_payment(struct part_search *x, struct dated_sum line)
{
    POOL_EACH(first, x->booked) {
        int64_t whole = 0;
        if (!is_free_on(first, line.day)) continue;
        POOL_EACH(m, x->booked)
            if (is_free_on(m, line.day) && whole_payment_has_both(first, m)) whole += m->amount;
        if (whole != line.amount) continue;
        POOL_EACH(m, x->booked)
            if (is_free_on(m, line.day) && whole_payment_has_both(first, m))
                take_part(x, m, line.day);
        return true;
    }
    return false;
}

/* A booking that staff or a claim call deducted makes a line of its own. */
static bool take_single_part(struct part_search *x, struct dated_sum line)
{
    POOL_EACH(m, x->booked) {
        if (!is_free_on(m, line.day) || m->amount != line.amount) continue;
        take_part(x, m, line.day);
        return true;
    }
    return false;
}

struct targeted_payments deducted_parts_list(struct dated_sums            lines,
                                             struct received_payment_list booked,
                                             struct memory_pool          *pool)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    struct part_search                  x = {.pool = pool};
    if (lines.n == 0) return (struct targeted_payments){0};
    POOL_EACH(m, booked) POOL_APPEND(&scratch, x.booked, m);
    POOL_EACH(line, lines)
        if (!take_whole_payment(&x, *line) && !take_single_part(&x, *line))
            add_part(&x, *line, (struct payment_target){0});
    pool->has_failed |= scratch.has_failed;
    return pool->has_failed ? (struct targeted_payments){0}
                            : (struct targeted_payments){x.sums, x.targets.all};
}
