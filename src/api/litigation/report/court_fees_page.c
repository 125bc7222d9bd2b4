#include "api/litigation/report/court_fees_page.h"

#include "api/litigation/report/suit_report_json.h"
#include "api/litigation/suit_list_page.h"
#include "api/table_export.h"
#include "app/audit_note.h"
#include "app/form/input_form.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/report/enter_court_fee_payment.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "core/json.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { FEE_BATCH_MAX = 50, FEE_CREDIT_DAYS = 2, FEE_ACCOUNTS_MAX = 200 };

static bool has_fee_payment_or_refund_due(const void *, const struct suit_figures *f)
{
    return f->fee.pay_by.year != 0 || f->fee.refund_by.year != 0;
}

struct court_fee_row {
    struct date   on;
    bool          is_late;
    int64_t       amount; /* In fen; negative if unknown. */
    /* An extra JSON field of the row. Each list of fees has a different one. */
    const char   *extra_field_name, *extra_field_value;
    const char   *voucher_number; /* The voucher number of a payment in transit; otherwise NULL. */
    /* The due date of a fee that the bank has paid but the court has not yet confirmed. */
    struct date   pay_by;
    /* Set for a notice that staff have entered with its sum. */
    enum fee_kind kind;
    int64_t       movable; /* what of a refund the bank may claim from the defendants instead */
};
/* The three lists on the page of court fees. Each buffer holds a JSON array's elements as text,
 * without the brackets. */
struct court_fee_lists {
    struct buf due_rows, in_transit_rows, refund_rows;
};

static void court_fee_lists_fini(struct court_fee_lists *sheet)
{
    buf_fini(&sheet->due_rows);
    buf_fini(&sheet->in_transit_rows);
    buf_fini(&sheet->refund_rows);
}

/* Whoever pays a fee of unknown amount also says which kind it is. */
static enum gz_err add_kinds_to_choose(struct buf *list)
{
    TRY(buf_add_str(list, ",\"fee_kinds\":["));
    for (enum fee_kind kind = FEE_KIND_UNSTATED + 1; kind < FEE_KINDS_N; kind++)
        TRY(buf_add_all(list, "\"", fee_kind_label(kind), kind + 1 < FEE_KINDS_N ? "\"," : "\"]"));
    return GZ_OK;
}

static enum gz_err add_fee_row(const struct suit_report_entry *s, struct court_fee_row row,
                               struct buf *list)
{
    TRY(buf_add_all(list, list->n == 0 ? "" : ",", "{\"suit\":"));
    TRY(suit_report_append_row_json(s, list));
    if (row.amount >= 0)
        TRY(buf_add_all(list, ",\"amount\":\"", format_fen_as_yuan(row.amount).text, "\""));
    TRY(buf_add_all(list, ",\"on\":\"", iso_date_text_of(row.on).text, "\",\"is_late\":",
                    row.is_late ? "true" : "false", ",\"", row.extra_field_name, "\":"));
    TRY(json_add_string(bytes_str(row.extra_field_value), list));
    if (row.kind != FEE_KIND_UNSTATED)
        TRY(buf_add_all(list, ",\"fee_kind\":\"", fee_kind_label(row.kind), "\""));
    else if (row.amount < 0) TRY(add_kinds_to_choose(list));
    if (row.movable > 0)
        TRY(buf_add_all(list, ",\"movable\":\"", format_fen_as_yuan(row.movable).text, "\""));
    if (row.voucher_number != NULL) {
        TRY(buf_add_all(list, ",\"pay_by\":\"", iso_date_text_of(row.pay_by).text,
                        "\",\"voucher\":"));
        TRY(json_add_string(bytes_str(row.voucher_number), list));
    }
    return buf_add_byte(list, '}');
}

/* Each notice has its own code and last day, and so its own row. Only the suit's deadline, which is
 * the earliest, is extended over a holiday. */
static enum gz_err add_entered_notices(const struct suit_report_entry *s, struct date today,
                                       struct buf *list)
{
    const struct date pay_by = s->figures.fee.pay_by;
    if (pay_by.year == 0) return GZ_OK;
    POOL_EACH(fee, s->fee_noticed.notices) {
        struct date last = noticed_fee_last_day(fee);
        if (date_to_days(last) < date_to_days(pay_by)) last = pay_by;
        TRY(add_fee_row(s,
                        (struct court_fee_row){last, date_to_days(today) > date_to_days(last),
                                               fee->rest, "payment_code", fee->payment_code,
                                               .kind = fee->kind},
                        list));
    }
    return GZ_OK;
}

/* Adds the suit to the lists of fees due and fees in transit. It may be in both if the court has
 * raised the fee. */
static enum gz_err add_suit_to_due_and_in_transit_fees(const struct suit_report_entry *s,
                                                       struct date                     today,
                                                       struct court_fee_lists         *sheet)
{
    const struct court_fee_status *fee = &s->figures.fee;
    const int32_t day = days_since_1970_or_zero(today), last = days_since_1970_or_zero(fee->pay_by);
    const char   *code = fee->unpaid == 0 ? s->fee_noticed.other_code : s->payment_code;

    const struct court_fee_row due = {fee->pay_by, day > last, fee->unpaid == 0 ? -1 : fee->unpaid,
                                      "payment_code", .extra_field_value = code};
    if (fee->notice_on.year != 0) TRY(add_fee_row(s, due, &sheet->due_rows));
    TRY(add_entered_notices(s, today, &sheet->due_rows));
    if (fee->unconfirmed_payment.on.year == 0) return GZ_OK;
    const bool is_late =
        day > days_since_1970_or_zero(fee->unconfirmed_payment.on) + FEE_CREDIT_DAYS ||
        day + 1 >= last;
    const bool                 has_sum = fee->unconfirmed_payment.amount > 0;
    const struct court_fee_row sent = {fee->unconfirmed_payment.on,
                                       is_late,
                                       has_sum ? fee->unconfirmed_payment.amount : -1,
                                       "payment_code",
                                       has_sum ? s->payment_code : "",
                                       s->voucher,
                                       .pay_by = fee->pay_by};
    return add_fee_row(s, sent, &sheet->in_transit_rows);
}

static enum gz_err add_refund_row(const struct suit_report_entry *s, struct date today,
                                  struct court_fee_lists *sheet)
{
    const struct court_fee_status *fee = &s->figures.fee;
    if (fee->refund_by.year == 0) return GZ_OK;
    const bool is_late = days_since_1970_or_zero(today) > days_since_1970_or_zero(fee->refund_by);
    const struct court_fee_row row = {fee->refund_by,
                                      is_late,
                                      fee->refund,
                                      "cause",
                                      .extra_field_value = refund_wording[fee->cause].api_name,
                                      .movable = fee->may_be_moved ? fee->account.movable : 0};
    return add_fee_row(s, row, &sheet->refund_rows);
}

static enum gz_err reply_with_court_fee_lists(const struct court_fee_lists *sheet,
                                              struct http_reply            *reply)
{
    TRY(buf_add_str(&reply->body, "{\"due\":["));
    TRY(buf_add(&reply->body, buf_bytes(&sheet->due_rows)));
    TRY(buf_add_str(&reply->body, "],\"sent\":["));
    TRY(buf_add(&reply->body, buf_bytes(&sheet->in_transit_rows)));
    TRY(buf_add_str(&reply->body, "],\"refunds\":["));
    TRY(buf_add(&reply->body, buf_bytes(&sheet->refund_rows)));
    TRY(buf_add_str(&reply->body, "]}"));
    reply->content_type = "application/json";
    reply->status = 200;
    return GZ_OK;
}

/* --- where each case's fees have gone --------------------------------------------------------- */

static bool has_paid_fees(const void *, const struct suit_figures *f)
{
    return f->fee.account.paid > 0;
}

static enum gz_err add_parts(const struct fee_account *a, struct buf *out)
{
    const struct {
        const char *name;
        int64_t     fen;
    } parts[] = {{"paid", a->paid},
                 {"borne", a->borne},
                 {"owed", a->owed},
                 {"refunded", a->refunded},
                 {"due", a->due}};
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        TRY(buf_add_all(out, i == 0 ? "\"" : ",\"", parts[i].name, "\":\"",
                        format_fen_as_yuan(parts[i].fen).text, "\""));
    return GZ_OK;
}

static enum gz_err add_account_row(const struct suit_report_entry *s, struct buf *out)
{
    const struct fee_account *a = &s->figures.fee.account;
    TRY(buf_add_str(out, "{\"suit\":"));
    TRY(suit_report_append_row_json(s, out));
    TRY(buf_add_all(out, ",\"is_due_unknown\":", a->is_due_unknown ? "true," : "false,"));
    TRY(add_parts(a, out));
    return buf_add_byte(out, '}');
}

static enum gz_err get_fee_accounts(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(suit_report_snapshot_fini) struct suit_report_snapshot suits = {0};
    struct buf                                                  *out = &call->reply->body;
    struct fee_account                                           total = {0};
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(suit_report_snapshot_read(&(struct suit_report_query){p->board, p->days, &call->permit,
                                                              date_in_beijing(call->now),
                                                              has_paid_fees, .ctx = NULL},
                                  &suits));
    const size_t rows_max = list_row_limit(call, FEE_ACCOUNTS_MAX);
    TRY(buf_add_str(out, "{\"accounts\":["));
    for (size_t i = 0; i < suits.n; i++) {
        const struct suit_report_entry *s = suits.all[suits.n - 1 - i];
        total.paid += s->figures.fee.account.paid;
        total.borne += s->figures.fee.account.borne;
        total.owed += s->figures.fee.account.owed;
        total.refunded += s->figures.fee.account.refunded;
        total.due += s->figures.fee.account.due;
        if (i >= rows_max) continue;
        TRY(buf_add_str(out, i == 0 ? "" : ","));
        TRY(add_account_row(s, out));
    }
    TRY(buf_add_all(out, "],\"has_more\":", suits.n > rows_max ? "true" : "false", ",\"total\":{"));
    TRY(add_parts(&total, out));
    call->reply->content_type = "application/json";
    call->reply->status = 200;
    return buf_add_str(out, "}}");
}

/* --- the lists of what is open, and their entries --------------------------------------------- */

static enum gz_err get_court_fee_lists(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context                       *p = ctx;
    const struct date                                            today = date_in_beijing(call->now);
    DEFER(suit_report_snapshot_fini) struct suit_report_snapshot suits = {0};
    DEFER(court_fee_lists_fini) struct court_fee_lists           sheet = {0};
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(suit_report_snapshot_read(&(struct suit_report_query){p->board, p->days, &call->permit,
                                                              today, has_fee_payment_or_refund_due,
                                                              .ctx = NULL},
                                  &suits));
    for (size_t i = 0; i < suits.n; i++) {
        TRY(add_suit_to_due_and_in_transit_fees(suits.all[i], today, &sheet));
        TRY(add_refund_row(suits.all[i], today, &sheet));
    }
    return reply_with_court_fee_lists(&sheet, call->reply);
}

/* Records one suit's court fee payment or refund. On failure, adds the suit to `refused`. The rest
 * of the batch is still recorded, because its money has moved regardless. */
static enum gz_err record_fee_payment_or_refund(const struct litigation_context   *l,
                                                struct page_call                  *call,
                                                struct court_fee_payment_or_refund entry,
                                                const json_t *items, size_t index, json_t *refused)
{
    const json_t              *item = json_array_get(items, index);
    DEFER(buf_fini) struct buf why = {0};
    entry.loan = json_member_bytes(item, "loan");
    entry.suit = json_member_str(item, "reference");
    entry.displayed_due_fen = money_fen(json_member_money(item, "amount"));
    entry.stated = item;
    audit_note_set_suit_for_next_loan(bytes_str(entry.suit));
    const struct manual_record_context by = {l->bank, l->db, &call->who, &call->permit, call->now};
    const enum gz_err                  e = record_court_fee_payment_or_refund(l, &by, &entry, &why);
    if (e == GZ_OK) {
        l->on_new_records(l->ctx);
        return GZ_OK;
    }
    audit_note_mark_last_object_refused(err_name(e));
    if (why.n == 0) TRY(buf_add_str(&why, "未能保存：请重试，仍失败的请联系运维人员"));
    json_t *row = json_pack("{s:s, s:s%, s:I}", "reference", entry.suit, "why", why.p, why.n,
                            "item", (json_int_t)index);
    return json_append(refused, row);
}

static enum gz_err record_fee_payments_or_refunds(const struct litigation_pages_context *p,
                                                  struct page_call *call, bool is_refund,
                                                  json_t **answer)
{
    const struct form_field fields[] = {{"on", is_refund ? "到账日" : "付款日", .type = TYPED_DAY},
                                        {"voucher", "凭证号", .type = TYPED_TEXT},
                                        {0}};
    DEFER(form_fini) struct form form = {.body = call->body, .today = date_in_beijing(call->now)};
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *refused = json_array();
    const json_t *items = json_object_get(call->body, "items");
    const size_t  n = json_array_size(items);
    TRY(form_read(&form, fields, &call->why));
    if (n == 0 || n > FEE_BATCH_MAX)
        return refusef(&call->why, GZ_MALFORMED, "每次请选择 1 至 %d 笔", FEE_BATCH_MAX);
    struct court_fee_payment_or_refund entry = {
        is_refund, .voucher_no = json_member_str(form.values, "voucher")};
    TRY(date_decode(json_member_bytes(form.values, "on"), &entry.on));
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    for (size_t i = 0; i < n; i++)
        TRY(record_fee_payment_or_refund(l, call, entry, items, i, refused));
    *answer = json_pack("{s:I, s:O}", "entered", (json_int_t)(n - json_array_size(refused)),
                        "refused", refused);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_fee_payments(void *ctx, struct page_call *call, json_t **answer)
{
    return record_fee_payments_or_refunds(ctx, call, false, answer);
}

static enum gz_err post_fee_refunds(void *ctx, struct page_call *call, json_t **answer)
{
    return record_fee_payments_or_refunds(ctx, call, true, answer);
}

const struct page_route fees_page_routes[] = {
    {"GET /api/fees", get_court_fee_lists},
    {"GET /api/fees/accounts", get_fee_accounts},
    {"POST /api/fees/payments", post_fee_payments},
    {"POST /api/fees/refunds", post_fee_refunds},
};
const size_t fees_page_routes_n = COUNT_OF(fees_page_routes);
