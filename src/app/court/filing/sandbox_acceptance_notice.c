#include "app/court/filing/sandbox_acceptance_notice.h"

#include "document/page.h"

enum { LABEL_PT = 120, GAP_PT = 10 };

enum gz_err sandbox_notice_write_pdf(const struct court_status *status, struct buf *pdf)
{
    DEFER(fonts_close) struct fonts *fonts = NULL;
    DEFER(sheet_free) struct sheet  *sheet = NULL;
    char                             amount[MONEY_TEXT_SIZE], due_by[DATE_TEXT_SIZE];

    const char *const rows[][2] = {
        {"案号", status->case_number},
        {"案件受理费（元）", money_encode(status->fee.amount, amount)},
        {"缴费截止日", date_encode(status->fee.due_by, due_by)},
        {"缴费码", status->fee.payment_code},
        {"说明", "本通知由试验环境生成，没有法律效力，请勿据此付款。"},
    };
    const struct page_row title = {.cells_n = 1,
                                   .cells = {{.text = bytes_str("受理案件及缴费通知书"),
                                              .style = PAGE_TITLE,
                                              .align = PAGE_CENTER}}};
    TRY(fonts_open(NULL, &fonts, NULL));
    TRY(sheet_new(fonts, bytes_str("试验环境"), &sheet));
    TRY(sheet_add(sheet, &title));
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct page_row row = {
            .cells_n = 2,
            .cells = {{.text = bytes_str(rows[i][0]), .style = PAGE_LABEL, .width_pt = LABEL_PT},
                      {.text = bytes_str(rows[i][1])}},
            .above_pt = GAP_PT};
        TRY(sheet_add(sheet, &row));
    }
    return sheet_draw(sheet, pdf);
}
