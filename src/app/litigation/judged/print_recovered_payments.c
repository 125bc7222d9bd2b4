#include "app/litigation/judged/print_recovered_payments.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "base/wiped_buf.h"
#include "document/page_text.h"
#include "document/printed_text.h"

static enum gz_err write_amount_in_yuan(struct writing *w, const char *label, int64_t amount_fen,
                                        enum page_style style)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(money_add_grouped(money_of_fen(amount_fen), &text));
    TRY(buf_add_str(&text, " 元"));
    return write_value(w, label, buf_bytes(&text), style);
}

static enum gz_err write_received_payment(struct writing *w, const struct received_payment *m)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct bytes               payer = bytes_str(m->payer);
    const int64_t in_books = m->is_staff_entered_transfer ? fen_of_payment_in_bank_books(m) : 0;
    TRY(money_add_grouped(money_of_fen(m->amount), &text));
    TRY(buf_add_str(&text, " 元　"));
    TRY(append_user_text_for_pdf_table_cell(w->fonts, bytes_str(m->channel), &text));
    if (payer.n > 0) TRY(buf_add_str(&text, "，付款人"));
    TRY(append_user_text_for_pdf_table_cell(w->fonts, payer, &text));
    if (m->divided_amount > m->amount)
        TRY(append_prefixed_yuan("，为本笔贷款分得的部分，该款共", m->divided_amount, &text));
    else if (m->other_contract != NULL) TRY(buf_add_str(&text, "，登记在同案另一笔贷款"));
    else if (in_books > 0) TRY(append_prefixed_yuan("，账面已记", in_books, &text));
    else TRY(buf_add_str(&text, m->is_staff_entered_transfer ? "，账面未记" : "，账面已记"));
    if (m->part_names != NULL) {
        TRY(buf_add_str(&text, "，其中"));
        TRY(append_user_text_for_pdf_table_cell(w->fonts, bytes_str(m->part_names), &text));
    }
    TRY(buf_add_all(&text, "\n证据编号 ", m->record, m->part_names != NULL ? " 等" : ""));
    return write_value(w, iso_date_text_of(m->on).text, buf_bytes(&text), PAGE_BODY);
}

static enum gz_err print_recovered_payments_of_suit(struct writing               *w,
                                                    const struct suit_in_history *suit,
                                                    struct date                   today)
{
    DEFER(buf_fini) struct buf          number = {0};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct received_payment_list  payments =
        whole_payments_join(suit->received_payments, &pool);
    const int64_t in_doubt = whole_payments_in_doubt(suit, today);
    int64_t       sum = -in_doubt, in_kind = 0;
    TRY(pool_check_for_failed_allocation(&pool));
    TRY(write_heading(w, "起诉后的回款"));
    TRY(write_paragraph(
        w, PAGE_BODY,
        "本笔贷款已经裁判。以上是账面记录，其余额不是当前欠款。以下按本行的全部登记计算，"
        "含账面未记的法院执行款；同一笔款项只计一次。"));
    TRY(append_user_text_for_pdf_table_cell(w->fonts, bytes_str(suit->case_number), &number));
    if (number.n > 0) TRY(write_value(w, "案号", buf_bytes(&number), PAGE_BODY));
    POOL_EACH(m, payments) {
        if (m->amount == 0 || days_since_1970_or_zero(m->on) > days_since_1970_or_zero(today))
            continue;
        *(m->is_in_kind ? &in_kind : &sum) += m->amount;
        TRY(write_received_payment(w, m));
    }
    if (in_doubt > 0) TRY(write_amount_in_yuan(w, "可能重复（未计）", in_doubt, PAGE_STRONG));
    if (in_kind > 0) TRY(write_amount_in_yuan(w, "以物抵债（另计）", in_kind, PAGE_STRONG));
    return write_amount_in_yuan(w, "回款合计", sum, PAGE_STRONG);
}

static enum gz_err write_current_debt(struct writing *w, const struct loan_history *history,
                                      struct date today)
{
    DEFER(buf_fini) struct buf    explanation = {0};
    struct printed_debt_statement owed;
    char                          on[DATE_TEXT_SIZE];
    TRY(debt_statement_for_printing(history, today, &owed, &explanation));
    TRY(buf_add_byte(&explanation, 0));
    TRY(write_heading(w, "当前欠款"));
    TRY(write_value(w, "截至", bytes_str(date_encode(owed.on, on)), PAGE_BODY));
    for (const struct debt_component *p = owed.components.all; p < owed.components.all + DEBT_PARTS;
         p++)
        if (p->fen != 0) TRY(write_amount_in_yuan(w, p->name, p->fen, PAGE_BODY));
    if (owed.total.is_known)
        TRY(write_amount_in_yuan(w, "欠款合计", money_fen(owed.total.sum), PAGE_STRONG));
    return write_paragraph(w, PAGE_BODY, (const char *)explanation.p);
}

static enum gz_err print_recovered_payments_section(const void *ctx, struct writing *w)
{
    const struct loan_to_print_recovered_payments_for *loan = ctx;
    DEFER(loan_history_free) struct loan_history      *history = NULL;
    bool                                               is_decided = false;
    TRY(loan_history_read(loan->l, loan->loan_id, loan->today, &history));
    POOL_EACH(suit, history->suits) {
        is_decided |= suit->part != NULL || suit_has_known_decision(history, suit->reference);
        if (suit->is_judged) TRY(print_recovered_payments_of_suit(w, suit, loan->today));
    }
    return is_decided ? write_current_debt(w, history, loan->today) : GZ_OK;
}

struct voucher_closing make_recovered_payments_section(
    const struct loan_to_print_recovered_payments_for *loan)
{
    return (struct voucher_closing){print_recovered_payments_section, loan};
}
