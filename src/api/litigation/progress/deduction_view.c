#include "api/litigation/progress/deduction_view.h"

#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/judged/deduction_question.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static void offer_question(const struct post_judgment_context *o, const char *payment,
                           struct ui_action_button act, json_t *actions)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct deduction_question     q =
        deduction_question_of_case(&o->suit, o->who, payment, &pool);
    const bool is_empty = deduction_question_is_empty(&q);
    if (is_empty && (q.left_to_reviewer == 0 || payment[0] != 0)) return;
    DEFER(json_unref) json_t *says = deduction_question_says(&q);
    act.says = json_string_value(says);
    act.extra_body_fields = deduction_question_with(&q);
    act.disabled_reason = is_empty ? DEDUCTION_NEEDS_REVIEWER : NULL;
    json_member_set(act.extra_body_fields, "payment", bytes_str(payment));
    post_judgment_add_action_button(o, actions, act,
                                    is_empty ? NULL : deduction_question_fields(&q));
}

void deduction_view_offer_question(const struct post_judgment_context *o, json_t *actions)
{
    offer_question(
        o, "",
        (struct ui_action_button){"deducted", .name = "确认还款是否已扣除", .is_primary = true},
        actions);
}

void deduction_view_offer_correction(const struct post_judgment_context *o,
                                     const struct received_payment *m, json_t *actions)
{
    if (deduction_question_may_correct(o->suit.debt->suit, m))
        offer_question(o, m->record,
                       (struct ui_action_button){"deducted", .name = "更正是否已扣除"}, actions);
}

void deduction_view_offer_closing(const struct post_judgment_context *o, const char *line_key,
                                  json_t *actions)
{
    POOL_EACH(line, o->suit.debt->suit->built->places->newest.places.lines)
        if (strcmp(line->key, line_key) == 0 && bookings_may_take_line(line))
            post_judgment_add_action_button(
                o, actions,
                (struct ui_action_button){
                    "close_line", .extra_body_fields = json_pack("{s:s}", "line", line_key),
                    .name = "确认不再入账",
                    .says = "欠款不因此增加，此后的回款不再与该笔核对，均从欠款中扣除。"},
                judgment_form_fields_json(define_reason_only_form, &o->suit));
}

/* A line that the books have left has a stop, and its button stands there. */
static void add_open_line(const struct post_judgment_context *o, const struct deducted_line *line,
                          json_t *items)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    if (!bookings_may_take_line(line) || bookings_have_left_line(line) ||
        payment_places_name_line(line, &says) != GZ_OK ||
        buf_add_all(&says, "已扣除，", line->open < line->fen ? "未全部入账" : "尚未入账",
                    "：此后的回款须确认是否即该款。") != GZ_OK)
        return;
    json_t *actions = json_array();
    deduction_view_offer_closing(o, line->key, actions);
    json_array_append_new(
        items,
        JSON_OBJECT_OF(PUT("key", line->key), PUT("says", buf_bytes(&says)), PUT("acts", actions)));
}

void deduction_view_add_lines(const struct post_judgment_context *o,
                              struct post_judgment_stage         *stage)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    const struct payment_places     *places = o->suit.debt->suit->built->places;
    if (payment_places_name_deducted(o->suit.debt->suit, &list) == GZ_OK && list.n > 0)
        post_judgment_stage_add_labelled_row(stage, "判项已扣除", json_of_bytes(buf_bytes(&list)));
    POOL_EACH(line, places->newest.places.lines) add_open_line(o, line, stage->items);
}

void deduction_view_add_declined(const struct post_judgment_context *o,
                                 struct post_judgment_stage         *stage)
{
    DEFER(buf_fini) struct buf          rest = {0};
    const struct judgment_debt_summary *debt = o->suit.debt;
    int64_t                             declined = 0;
    int32_t                             deducted_on = 0; /* at the earliest after the sums' day */
    POOL_EACH(m, debt->received) {
        if (m->place != PAYMENT_DECLINED) continue;
        const int32_t day = judgment_day_of_recovery(m, &debt->suit->judged);
        declined += m->amount;
        if (day > deducted_on) deducted_on = day;
    }
    const bool is_deducted = deducted_on <= days_since_1970_or_zero(debt->day);
    if (declined == 0 || buf_add_str(&rest, "仍记在本笔贷款，") != GZ_OK ||
        (is_deducted
             ? buf_add_str(&rest, "已从欠款中扣除，因此")
             : append_prefixed_date("自", deducted_on, "起从欠款中扣除，届时", &rest)) != GZ_OK ||
        buf_add_str(&rest, "本行主张的金额少于判决。该款属于其他贷款的，请更正还款记录。") !=
            GZ_OK ||
        buf_add_byte(&rest, 0) != GZ_OK)
        return;
    post_judgment_stage_add_text(
        stage, sentence_with_yuan_json("法院未认定的还款 ", declined, (const char *)rest.p));
}
