#include "litigation/judged/decision_reading.h"

#include <string.h>

#include "litigation/judged/orders_reader.h"
#include "litigation/judged/paper_orders.h"

/* The first row that fits the orders gives the result, so 撤销 and 变更 outweigh 维持.
 * LAW 民事诉讼法#177 */
static const struct {
    const uint32_t            *pattern;
    enum reading_appeal_result result;
} appeal_results[] = {
    {U"不[予|]准许|指令|移送", READ_NO_RESULT},
    {U"发回*重审", READ_REMANDED},
    {U"准许{*|p|d}撤回{*|p|d}起诉", READ_SUIT_WITHDRAWN},
    {U"驳回{*|p|d}起诉", READ_SET_ASIDE},
    {U"撤销|变更|改判", READ_CHANGED},
    {U"准许{*|p|d}撤回上诉|按{*|p|d}撤回上诉处理", READ_APPEAL_WITHDRAWN},
    {U"驳回上诉[,|、]维持[原判|原裁定]", READ_UPHELD},
};

static struct bytes find_orders(struct bytes pages, struct memory_pool *pool,
                                struct decision_reading *out)
{
    const enum paper_title title = out->heading.title;
    if (title == TITLE_RULING) return paper_orders_of_ruling(pages, pool);
    out->part.document_kind =
        title == TITLE_MEDIATION ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT;
    return paper_orders_find(pages, out->part.document_kind, pool);
}

static void cite_result(struct orders_reader *r, struct orders_symbols symbols,
                        const uint32_t *pattern)
{
    size_t n = 0;
    while (symbols.n > 0 && (n = orders_symbols_match(symbols, pattern)) == 0)
        symbols = (struct orders_symbols){symbols.all + 1, symbols.n - 1};
    if (n == 0) return;
    struct reading_value      value = {READ_APPEAL_RESULT, .state = READING_STATED};
    const struct reading_span words = {symbols.all[0].span.from, symbols.all[n - 1].span.to};
    POOL_APPEND(r->pool, value.words, &words);
    POOL_APPEND(r->pool, r->out->values, &value);
}

/* An appeal's orders quote and amend another paper's, so their figures are never proposed. */
static void read_appeal(struct orders_reader *r, struct orders_symbols symbols)
{
    struct decision_reading *out = r->out;
    for (size_t i = 0; i < COUNT_OF(appeal_results); i++) {
        if (!orders_symbols_contain(symbols, appeal_results[i].pattern)) continue;
        out->appeal_result = appeal_results[i].result;
        /* Only a judgment changes a judgment's orders. */
        if (out->appeal_result == READ_CHANGED && out->heading.title == TITLE_RULING)
            out->appeal_result = READ_NO_RESULT;
        if (out->appeal_result != READ_NO_RESULT)
            cite_result(r, symbols, appeal_results[i].pattern);
        break;
    }
    /* An upholding decision leaves the first one's fee alone, and its own is no part of the debt.
     */
    POOL_EACH(phrase, r->phrases)
        if (out->appeal_result == READ_UPHELD)
            phrase->is_placed |=
                phrase->meaning == PHRASE_APPEAL_RESULT || phrase->topic == TOPIC_FEE;
}

static void read_orders(struct orders_reader *r)
{
    payment_reading_add(r);
    sums_reading_add(r);
    payment_reading_add_due_day(r);
    interest_reading_add(r);
    liability_reading_add(r);
    fee_reading_add(r);
}

/* A judgment's silence refuses a priority, and a settlement's leaves it as it is. */
static bool decides_on_priority(const struct decision_reading *reading, int item)
{
    const enum reading_state state = decision_reading_value(reading, READ_PRIORITY, item).state;
    return reading->part.document_kind == DECIDED_BY_SETTLEMENT ? state == READING_STATED
                                                                : state != READING_EMPTY;
}

/* Keeps the rows that were read. A defendant whom wholly read orders do not name is not liable. */
static void drop_empty_rows(struct decision_reading *out)
{
    struct operative_part *p = &out->part;
    size_t                 n = 0;
    POOL_EACH(party, p->liable) {
        if (party->liability == LIABLE_UNNAMED) party->liability = LIABLE_NONE;
        if (decision_reading_value(out, READ_LIABILITY, party->party_number).state != READING_EMPTY)
            p->liable.all[n++] = *party;
    }
    p->liable.n = n;
    n = 0;
    POOL_EACH(priority, p->priorities)
        if (decides_on_priority(out, priority->item)) p->priorities.all[n++] = *priority;
    p->priorities.n = n;
}

enum gz_err decision_reading_make(struct bytes pages, const struct reading_case *c,
                                  struct memory_pool *pool, struct decision_reading *out)
{
    *out = (struct decision_reading){judgment_heading_read(pages),
                                     .part = operative_part_make_empty(DECIDED_BY_UNKNOWN)};
    out->orders = find_orders(pages, pool, out);
    out->is_of_appeal = out->heading.number.type == CASE_TYPE_APPEAL;
    const struct reading_span all = {0, out->orders.n};
    if (out->orders.n > READING_ORDERS_MAX) POOL_APPEND(pool, out->unread, &all);
    if (out->orders.n == 0 || out->orders.n > READING_ORDERS_MAX)
        return pool_check_for_failed_allocation(pool);

    const struct orders_symbols symbols = orders_symbols_make(out->orders, c, pool);
    struct orders_reader        r = {c, pool, out, .phrases = orders_phrases_make(symbols, pool)};
    out->is_of_appeal |= orders_symbols_contain(
        symbols, U"[驳回|撤回]上诉|原判|改判|发回*重审|[维持|撤销|变更]*民初");
    if (out->heading.title == TITLE_MEDIATION) {
        /* An appeal court's settlement has all its terms in itself. */
        const struct reading_value settled = {READ_APPEAL_RESULT, .state = READING_STATED};
        if (out->is_of_appeal) out->appeal_result = READ_SETTLED;
        if (out->is_of_appeal) POOL_APPEND(pool, out->values, &settled);
        read_orders(&r);
    } else if (out->is_of_appeal) {
        read_appeal(&r, symbols);
    } else if (out->heading.title != TITLE_RULING) {
        read_orders(&r);
    }
    orders_reader_finish(&r);
    drop_empty_rows(out);
    return pool_check_for_failed_allocation(pool);
}

enum gz_err decision_reading_read_orders(const struct reading_case *c, struct memory_pool *pool,
                                         struct decision_reading *out)
{
    const struct orders_symbols symbols = orders_symbols_make(out->orders, c, pool);
    struct orders_reader        r = {c, pool, out, .phrases = orders_phrases_make(symbols, pool)};
    read_orders(&r);
    orders_reader_finish(&r);
    drop_empty_rows(out);
    return pool_check_for_failed_allocation(pool);
}

struct reading_value decision_reading_value(const struct decision_reading *reading,
                                            enum reading_field field, int number)
{
    POOL_EACH(value, reading->values)
        if (value->field == field && value->number == number) return *value;
    return (struct reading_value){field, number, .state = READING_EMPTY};
}

bool decision_reading_is_whole(const struct decision_reading *reading)
{
    return reading->orders.n > 0 && reading->unread.n == 0;
}
