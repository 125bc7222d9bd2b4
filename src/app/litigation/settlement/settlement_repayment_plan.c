#include "app/litigation/settlement/settlement_repayment_plan.h"

#include <stdlib.h>

#include "app/loan/loan_claim_calculation.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/deadline/legal_period_calendar.h"
#include "litigation/suit_field_schema.h"

/* --- defining and validating the form for a repayment plan ------------------------------------ */

static enum gz_err check_plan_total_within_debt(struct form_value *v)
{
    const struct money *owed = v->form->ctx;
    return v->number <= money_fen(*owed) ? GZ_OK : form_reject_value(v, "不能多于当前欠款");
}

static enum gz_err check_instalment_count(struct form_value *v)
{
    return v->number > 0 ? GZ_OK : form_reject_value(v, v->field->error_message);
}

static enum gz_err check_first_instalment_date(struct form_value *v)
{
    const int64_t ahead = v->number - date_to_days(v->form->today);
    if (ahead >= 0 && ahead <= SETTLEMENT_START_DAYS_MAX) return GZ_OK;
    return form_reject_value(v, "须在今日起一年以内");
}

void settlement_plan_define_form(struct form *form, struct money owed)
{
    static const struct form_field fields[] = {
        {"total", "还款总额", TYPED_MONEY, .is_optional = true,
         .check = check_plan_total_within_debt,
         .hint = "不填则为当前欠款。少于当前欠款的，须由负责人审批。"},
        {"parts", "期数", TYPED_WHOLE, .max = SETTLEMENT_PARTS_MAX, .check = check_instalment_count,
         .hint = "每月一期。", .error_message = "须为 1 至 60 的整数"},
        {"from", "首期还款日", TYPED_ANY_DAY, .check = check_first_instalment_date},
        {"first", "首期还款额", TYPED_MONEY, .is_optional = true, .hint = "不填则各期平均。"}};
    form->ctx = &owed;
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        form_declare_and_read_field(form, &fields[i], NULL);
    form->ctx = NULL;
}

static int64_t plan_form_amount_in_fen(const struct form *form, const char *key, int64_t otherwise)
{
    struct money m;
    return money_decode(json_member_bytes(form->values, key), &m) == GZ_OK ? money_fen(m)
                                                                           : otherwise;
}

enum gz_err settlement_plan_read_form(const json_t *body, struct date today, struct money owed,
                                      struct memory_pool *pool, struct settlement_offer *out,
                                      struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = body, .today = today};
    struct date                  from;
    settlement_plan_define_form(&form, owed);
    TRY(form_finish_and_report_errors(&form, why));
    TRY(date_decode(json_member_bytes(form.values, "from"), &from));
    const int64_t n = strtol(json_member_str(form.values, "parts"), NULL, 10);
    const int64_t total = plan_form_amount_in_fen(&form, "total", money_fen(owed));
    const int64_t named = plan_form_amount_in_fen(&form, "first", 0);
    const int64_t each = named == 0 || n == 1 ? total / n : (total - named) / (n - 1);
    if (each <= 0 || (n == 1 && named != 0 && named != total))
        return refuse(why, GZ_MALFORMED,
                      named == 0 ? "“还款总额”太少，不够分期：请核对金额"
                      : n == 1   ? "只有一期的，请不填“首期还款额”"
                                 : "“首期还款额”须少于还款总额，并为其余各期留有余额");
    struct settlement_instalment *plan = pool_alloc(pool, (size_t)n * sizeof *plan);
    if (plan == NULL) return GZ_MEMORY;
    int64_t left = total;
    for (int i = 0; i < n; i++) {
        const int64_t amount = i == n - 1 ? left : i == 0 && named != 0 ? named : each;
        plan[i].on = date_of_days(period_add_months((int32_t)date_to_days(from), i));
        plan[i].amount = money_of_fen(amount);
        left -= amount;
    }
    *out = (struct settlement_offer){
        .plan = plan, .plan_n = (size_t)n, .sum = money_of_fen(total), .owed = owed};
    return GZ_OK;
}

/* --- calculating an offer's deadline ---------------------------------------------------------- */

struct date settlement_offer_deadline(const struct settlement_offer *o)
{
    const int64_t last = date_to_days(o->made_on) + SETTLEMENT_OFFER_DAYS;
    return date_to_days(o->plan[0].on) < last ? o->plan[0].on : date_of_days(last);
}

/* --- plans as text and JSON for the web UI ---------------------------------------------------- */

static enum gz_err append_labelled_yuan_amount(const char *label, struct money sum, struct buf *out)
{
    TRY(buf_add_all(out, label, " "));
    TRY(money_add_grouped(sum, out));
    return buf_add_str(out, " 元");
}

enum gz_err settlement_plan_describe(const struct settlement_offer *o, struct buf *out)
{
    const size_t n = o->plan_n;
    TRY(date_append_in_chinese(o->plan[0].on, out));
    TRY(n == 1 ? buf_add_str(out, "一次") : buf_addf(out, "起分 %zu 期", n));
    TRY(append_labelled_yuan_amount("归还", o->sum, out));
    if (n > 1) {
        const struct money each = o->plan[n - 2].amount, last = o->plan[n - 1].amount;
        const bool         is_even = n > 2 && money_cmp(o->plan[0].amount, each) == 0;
        TRY(append_labelled_yuan_amount(is_even ? "，每月" : "，首期", o->plan[0].amount, out));
        if (n > 2 && !is_even) TRY(append_labelled_yuan_amount("，此后每月", each, out));
        if (n == 2 || money_cmp(last, each) != 0)
            TRY(append_labelled_yuan_amount("，末期", last, out));
    }
    const int64_t waived = money_fen(o->owed) - money_fen(o->sum);
    return waived > 0 ? append_labelled_yuan_amount("；减免", money_of_fen(waived), out) : GZ_OK;
}

json_t *settlement_plan_json(const struct settlement_offer *o, int64_t paid_fen)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    if (settlement_plan_describe(o, &description) != GZ_OK) return NULL;
    struct instalment_status each[OWED_INSTALMENTS_MAX];
    json_t                  *list = json_array();
    (void)settlement_offer_payment_status(o, paid_fen, each);
    for (size_t i = 0; i < o->plan_n; i++)
        json_array_append_new(list, json_pack("{s:o, s:o, s:o}", "on", json_of_date(o->plan[i].on),
                                              "amount", json_of_money(o->plan[i].amount), "left",
                                              json_of_money(money_of_fen(each[i].unpaid))));
    return json_pack("{s:s%, s:o, s:o, s:o}", "says", description.p, description.n, "sum",
                     json_of_money(o->sum), "owed", json_of_money(o->owed), "instalments", list);
}

const char *settlement_state_code(const struct repayment_settlement *s)
{
    static const char *const codes[] = {
        [SETTLEMENT_NONE] = "none",         [SETTLEMENT_OFFERED] = "offered",
        [SETTLEMENT_REFUSED] = "refused",   [SETTLEMENT_AGREED] = "agreed",
        [SETTLEMENT_CHANGING] = "changing", [SETTLEMENT_KEPT] = "kept",
        [SETTLEMENT_BROKEN] = "broken"};
    return s->is_mediated && s->state_machine.state == SETTLEMENT_AGREED
               ? "mediated"
               : codes[s->state_machine.state];
}

json_t *settlement_encode_for_web_ui(const struct repayment_settlement *s)
{
    const struct settlement_offer *o = &s->state_machine.newest_offer;
    json_t                        *offer = NULL, *agreed = NULL;
    struct settlement_instalment   room[OWED_INSTALMENTS_MAX];
    const struct settlement_offer  due = add_reversed_payments_to_agreed_plan(s, room);
    if (settlement_has_open_offer(s))
        offer = json_pack("{s:o, s:o, s:b, s:b}", "plan", settlement_plan_json(o, 0), "answer_by",
                          json_of_date(settlement_offer_deadline(o)), "has_customer_agreed",
                          o->has_customer_agreed, "has_bank_agreed", o->has_bank_agreed);
    if (s->progress.state != INSTALMENT_PLAN_NONE && s->state_machine.state != SETTLEMENT_OFFERED)
        agreed = json_pack("{s:o, s:o, s:o}", "plan", settlement_plan_json(&due, s->progress.paid),
                           "on", json_of_date(s->agreed_on), "paid",
                           json_of_money(money_of_fen(s->progress.paid)));
    return json_pack("{s:s, s:I, s:o*, s:o*}", "state", settlement_state_code(s), "number",
                     (json_int_t)o->number, "offer", offer, "agreed", agreed);
}
