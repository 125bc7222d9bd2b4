/* Builds the stage 执行和解: the typed terms, and how far each instalment is paid. */
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/judged/agreement_entry.h"
#include "host/json_object_builder.h"

static void add_instalment_items(const struct loan_history       *h,
                                 const struct judged_debt_inputs *schedule, json_t *items)
{
    static const char *const states[] = {[INSTALMENT_OPEN] = "待付 ",
                                         [INSTALMENT_PAID] = "已付",
                                         [INSTALMENT_PAID_LATE] = "逾期后付清",
                                         [INSTALMENT_OVERDUE] = "逾期未付 "};
    struct instalment_status each[OWED_INSTALMENTS_MAX];
    (void)judgment_instalment_status(h, schedule, each);
    for (size_t i = 0; i < schedule->terms.instalments_n; i++) {
        const struct dated_sum due = schedule->terms.instalments[i];
        const char            *state = states[each[i].state];
        const int64_t          left = each[i].unpaid;
        json_t *says = left == 0 ? json_string(state) : sentence_with_yuan_json(state, left, "");
        json_array_append_new(items, JSON_OBJECT_OF(PUT("key", json_sprintf("%zu", i + 1)),
                                                    PUT("on", date_of_days(due.day)),
                                                    PUT("amount", money_of_fen(due.amount)),
                                                    PUT("says", says), PUT("acts", json_array())));
    }
}

void post_judgment_fill_agreement_stage(const struct post_judgment_context *o,
                                        struct post_judgment_stage         *stage)
{
    static const struct ui_action_button enter = {
        "agreement", .name = "登记和解条款",
        .says =
            "和解当日起的回款和抵债金额均计入各期。分期以外另有付款或抵债的，请各作为一期填写。",
        .is_primary = true};
    const struct enforcement_agreement a =
        enforcement_agreement_of(o->suit.history, o->suit.debt->suit);
    const struct iso_date_text on = iso_date_text_of(loan_event_date(a.measure));
    if (agreement_entry_obstacle(&o->suit) == NULL && !o->suit.debt->is_paid) {
        post_judgment_stage_set_status(stage, "warn", "条款待登记", on.text);
        post_judgment_add_action_button(
            o, stage->actions, enter,
            judgment_form_fields_json(agreement_entry_define_form, &o->suit));
    }
    if (a.entry == NULL) return;
    const bool is_paid_up = a.standing.next_number == 0;
    if (!enforcement_agreement_governs(o->suit.history, &a))
        post_judgment_stage_set_status(stage, "wait", "不再适用", on.text);
    else if (a.standing.state == INSTALMENT_PLAN_BREACHED)
        post_judgment_stage_set_status(stage, "warn", is_paid_up ? "迟延付清" : "已违约", on.text);
    else post_judgment_stage_set_status(stage, "info", is_paid_up ? "各期已付" : "履行中", on.text);
    post_judgment_stage_add_text(
        stage,
        json_sprintf("各期按时付清后，%s。付款日为休息日的，已顺延。", a.entry->after_instalments));
    json_object_set_new(stage->json, "scan", json_string(a.entry->record));
    add_instalment_items(o->suit.history, &a.schedule, stage->items);
    post_judgment_add_button_to_revoke_entry(o, stage->actions, "撤销条款", a.entry->record);
}
