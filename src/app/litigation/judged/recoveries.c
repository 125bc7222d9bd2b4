#include "app/litigation/judged/recoveries.h"

#include "app/litigation/history/debt_json.h"
#include "app/litigation/judged/judged_orders.h"
#include "base/wiped_buf.h"
#include "document/page_text.h"
#include "document/printed_text.h"
#include "host/json_ref.h"
#include "host/json_value.h"

static enum gz_err write_yuan(struct writing *w, const char *label, int64_t amount_fen,
                              enum page_style style)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(money_add_grouped(money_of_fen(amount_fen), &text));
    TRY(buf_add_str(&text, " 元"));
    return write_value(w, label, buf_bytes(&text), style);
}

/* A row of `came_in` (judgment_money.h). Only a transfer has `booked`. */
static enum gz_err write_recovery(struct writing *w, const json_t *row)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const json_t                    *booked = json_object_get(row, "booked"), *one;
    const struct bytes               payer = json_member_bytes(row, "by");
    int64_t                          in_books = 0;
    size_t                           i;
    json_array_foreach(booked, i, one) in_books += judgment_fen(one, "amount");
    TRY(money_add_grouped(money_of_fen(judgment_fen(row, "amount")), &text));
    TRY(buf_add_str(&text, " 元　"));
    TRY(printed_text_add_typed(w->fonts, json_member_bytes(row, "way"), &text));
    if (payer.n > 0) TRY(buf_add_str(&text, "，付款人"));
    TRY(printed_text_add_typed(w->fonts, payer, &text));
    if (in_books > 0) TRY(judged_say_yuan("，账面已记", in_books, &text));
    else TRY(buf_add_str(&text, booked == NULL ? "，账面已记" : "，账面未记"));
    TRY(buf_add_all(&text, "\n证据编号 ", json_member_str(row, "record")));
    return write_value(w, json_member_str(row, "on"), buf_bytes(&text), PAGE_BODY);
}

static enum gz_err write_recoveries(struct writing *w, const struct history_suit *suit,
                                    struct date today)
{
    DEFER(buf_fini) struct buf number = {0};
    int64_t                    sum = 0;
    TRY(write_heading(w, "起诉后的回款"));
    TRY(write_paragraph(
        w, PAGE_BODY,
        "本笔贷款已经裁判。以上是账面记录，其余额不是当前欠款。以下按本行的全部登记计算，"
        "含账面未记的法院执行款；同一笔款项只计一次。"));
    TRY(printed_text_add_typed(w->fonts, bytes_str(suit->case_number), &number));
    if (number.n > 0) TRY(write_value(w, "案号", buf_bytes(&number), PAGE_BODY));
    JSON_EACH(row, json_object_get(suit->judged, "came_in")) {
        if (judgment_day(row, "on") > date_to_days(today)) continue;
        sum += judgment_fen(row, "amount");
        TRY(write_recovery(w, row));
    }
    return write_yuan(w, "回款合计", sum, PAGE_STRONG);
}

static enum gz_err write_debt(struct writing *w, const json_t *owed)
{
    TRY(write_heading(w, "当前欠款"));
    TRY(write_value(w, "截至", json_member_bytes(owed, "on"), PAGE_BODY));
    JSON_EACH(part, json_object_get(owed, "parts"))
        TRY(write_yuan(w, json_member_str(part, "name"), judgment_fen(part, "amount"), PAGE_BODY));
    if (json_object_get(owed, "total") != NULL)
        TRY(write_yuan(w, "欠款合计", judgment_fen(owed, "total"), PAGE_STRONG));
    return write_paragraph(w, PAGE_BODY, json_member_str(owed, "says"));
}

static enum gz_err write_recovered_loan(const void *ctx, struct writing *w)
{
    const struct recovered_loan                  *loan = ctx;
    DEFER(loan_history_free) struct loan_history *history = NULL;
    bool                                          is_decided = false;
    TRY(loan_history_read(loan->l, loan->loan_id, loan->today, &history));
    POOL_EACH(suit, history->suits) {
        is_decided |= judgment_is_known(history, suit->reference);
        if (suit->judged != NULL) TRY(write_recoveries(w, suit, loan->today));
    }
    if (!is_decided) return GZ_OK;
    DEFER(json_unref) json_t *owed = debt_full_json(history, NULL, loan->today);
    return owed == NULL ? GZ_MEMORY : write_debt(w, owed);
}

struct voucher_closing recoveries_closing(const struct recovered_loan *loan)
{
    return (struct voucher_closing){write_recovered_loan, loan};
}
