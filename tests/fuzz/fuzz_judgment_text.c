/* The text extracted from a judgment's PDF. Its case number, the position of its first order and
 * its orders are well-formed and within their bounds. */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/judged/judgment_heading.h"
#include "litigation/judged/orders_comparison.h"
#include "litigation/judged/paper_orders.h"

static void check_heading(struct bytes pages)
{
    const struct judgment_heading head = judgment_heading_read(pages);
    require(text_is_utf8(bytes_str(head.number.printed)));
    require(case_number_read(bytes_str(head.number.printed)).year == head.number.year);
}

static void check_first_order_position(struct bytes pages)
{
    const struct pdf_page_position position = judgment_first_order_position(pages);
    size_t                         pages_n = 1;
    for (size_t i = 0; i < pages.n; i++) pages_n += pages.p[i] == '\f';
    require(position.page <= pages_n && position.percent <= 100);
}

static void check_orders(struct bytes pages, enum decision_document_kind kind)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct bytes                  orders = paper_orders_find(pages, kind, &pool);
    const struct orders_names           names = {&BYTES_LIT("张三"), 1};
    struct orders_comparison            result;
    require(text_is_utf8(orders) && bytes_find(orders, '\n') == orders.n);
    require(orders_comparison_make(orders, orders, names, &pool, &result) == GZ_OK);
    require(result.verdict == ORDERS_EQUAL || result.verdict == ORDERS_NOT_FOUND);
    require(orders_comparison_make(BYTES_LIT("被告张三偿还本金100.00元；按5.4%计息。"), orders,
                                   names, &pool, &result) == GZ_OK);
    POOL_EACH(piece, result.differences) require(text_is_utf8(bytes_str(piece->paper)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct bytes pages = {data, size};
    check_heading(pages);
    check_first_order_position(pages);
    check_orders(pages, DECIDED_BY_JUDGMENT);
    check_orders(pages, DECIDED_BY_SETTLEMENT);
    return 0;
}
