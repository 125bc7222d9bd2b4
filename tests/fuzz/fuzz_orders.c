/* The orders that an operative part prints and, after a zero byte, a paper's text. Equality holds
 * in both directions, and two texts that differ have a difference to show. The paper's heading is
 * also checked against a case. */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/judged/expected_paper.h"
#include "litigation/judged/orders_comparison.h"
#include "litigation/judged/paper_orders.h"

static enum orders_verdict compare_orders(struct bytes printed, struct bytes paper)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct bytes                        names[] = {BYTES_LIT("张三"), BYTES_LIT("张三丰")};
    struct orders_comparison            result;
    require(orders_comparison_make(printed, paper, (struct orders_names){names, 2}, &pool,
                                   &result) == GZ_OK);
    if (result.verdict == ORDERS_DIFFER) require(result.differences.n > 0);
    POOL_EACH(piece, result.differences) require(text_is_utf8(bytes_str(piece->paper)));
    return result.verdict;
}

static void check_number(struct bytes pages, enum docket_entry_code code)
{
    DEFER(buf_fini) struct buf    why = {0};
    const struct judgment_heading head = judgment_heading_read(pages);
    const struct expected_paper   expected = {.code = code, .case_number = "（2026）鲁9902民初1号"};
    bool                          needs_reason = false;
    const enum gz_err e = expected_paper_check(&expected, &head, false, &needs_reason, &why);
    require(e == GZ_OK || (e == GZ_MALFORMED && why.n > 0 && text_is_utf8(buf_bytes(&why))));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct bytes input = {data, size}, printed = {data, bytes_find(input, 0)};
    if (printed.n == 0 || printed.n == size || !text_is_utf8(printed)) return 0;
    const struct bytes pages = bytes_slice(input, printed.n + 1, size);
    const struct bytes paper = paper_orders_find(pages, DECIDED_BY_JUDGMENT, &pool);
    require(paper.n == 0 || (compare_orders(printed, paper) == ORDERS_EQUAL) ==
                                (compare_orders(paper, printed) == ORDERS_EQUAL));
    check_number(pages, DOCKET_DECISION);
    check_number(pages, DOCKET_APPEAL_DECISION);
    return 0;
}
