/* A decision's text. All words lie within the orders and are whole characters, unread sentences are
 * in order, and no value that was read is negative. */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/judged/decision_reading.h"

static void check_span(struct bytes orders, struct reading_span span)
{
    require(span.from < span.to && span.to <= orders.n);
    require(text_is_utf8(bytes_slice(orders, span.from, span.to)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const char *const plaintiffs[] = {"示例银行"}, *const defendants[] = {"张三", "张三丰", ""};
    const struct reading_case c = {
        plaintiffs, defendants, 1, 3, &(struct reading_collateral){"8号房屋", 0}, 1};
    struct decision_reading r;
    size_t                  end = 0;
    require(decision_reading_make((struct bytes){data, size}, &c, &pool, &r) == GZ_OK);
    POOL_EACH(value, r.values) {
        require(value->state == READING_STATED || value->words.n == 0);
        POOL_EACH(words, value->words) check_span(r.orders, *words);
    }
    POOL_EACH(sentence, r.unread) {
        check_span(r.orders, *sentence);
        require(sentence->from >= end);
        end = sentence->to;
    }
    if (decision_reading_value(&r, READ_FEE, 0).state != READING_EMPTY)
        require(r.fee_to_bank >= 0 && r.fee_to_bank <= r.part.sums.fee);
    require(r.part.sums.principal >= 0 && r.part.sums.penalty >= 0);
    return 0;
}
