/* The text extracted from a judgment's PDF. Its case number, the position of its first order and
 * its figures are well-formed and within their bounds. */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/json_value_parsers.h"
#include "litigation/judged/court_document_figures.h"
#include "litigation/judged/judgment_heading.h"
#include "litigation/judged/pdf_continuous_text.h"

static void check_heading(struct bytes pages)
{
    const struct paper_head head = judgment_heading_read(pages);
    require(text_is_utf8(bytes_str(head.case_number)));
    require(head.case_number[0] == 0 || judgment_heading_has_case_number(&head, head.case_number));
}

static void check_first_order_position(struct bytes pages)
{
    const struct pdf_page_position position = judgment_first_order_position(pages);
    size_t                         pages_n = 1;
    for (size_t i = 0; i < pages.n; i++) pages_n += pages.p[i] == '\f';
    require(position.page <= pages_n && position.percent <= 100);
}

static void check_figures(struct bytes pages)
{
    DEFER(buf_fini) struct buf          text = {0};
    DEFER(pool_fini) struct memory_pool pool = {0};
    require(pdf_pages_to_continuous_text(pages, &text) == GZ_OK);
    require(text_is_utf8(buf_bytes(&text)) && bytes_find(buf_bytes(&text), '\n') == text.n);
    const struct document_figures figures = document_figures_in_text(buf_bytes(&text), &pool);
    require(pool_check_for_failed_allocation(&pool) == GZ_OK);
    POOL_EACH(figure, figures) {
        require(figure->value >= 0);
        if (figure->kind == FIGURE_DAY)
            require(input_date_is_in_accepted_years(date_of_days((int32_t)figure->value)));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct bytes pages = {data, size};
    check_heading(pages);
    check_first_order_position(pages);
    check_figures(pages);
    return 0;
}
