#include "api/litigation/suit/decision_dates_action.h"

#include "app/litigation/history/course/suit_decision.h"
#include "host/json_object_builder.h"

static struct ui_action_button with_form(struct ui_action_button    button,
                                         const struct loan_history *h, const char *suit,
                                         enum decision_document_kind kind)
{
    button.event = "dates";
    button.extra_body_fields = JSON_OBJECT_OF(PUT("paper", decided_by_labels[kind]));
    button.fields_json = decision_dates_fields_json(h, suit, kind);
    return button;
}

struct ui_action_button decision_dates_action(const struct loan_history *h, const char *suit)
{
    const enum decision_document_kind kind = decision_dates_open_kind(h, suit);
    if (kind == DECIDED_BY_UNKNOWN) return (struct ui_action_button){0};
    const bool is_missing = !date_is_known(suit_summarise_decision(h, suit).on);
    return with_form((struct ui_action_button){"dates",
                                               .name = is_missing ? "补填裁判日" : "更正裁判日",
                                               .says = "执行申请书须写明文书作出的日期。",
                                               .is_primary = is_missing},
                     h, suit, kind);
}

/* The keys are those of the single events, whose place these buttons take in a case's menu. */
json_t *decision_dates_receipt_actions(const struct loan_history *h, const char *suit)
{
    static const struct ui_action_button judgment = {
        "decision_served", .name = "收到判决书",
        .says = "上诉期自收到次日起算。被告的送达日不详的，可以以后登记。"};
    static const struct ui_action_button settlement = {
        "settlement_served", .name = "收到调解书",
        .says = "调解书自最后一方签收起生效。被告的签收日不详的，可以以后登记。"};
    if (!decision_dates_are_awaited(h, suit)) return json_array();
    const struct ui_action_button buttons[] = {
        with_form(judgment, h, suit, DECIDED_BY_JUDGMENT),
        with_form(settlement, h, suit, DECIDED_BY_SETTLEMENT)};
    return json_pack("[o, o]", ui_action_button_json(&buttons[0]),
                     ui_action_button_json(&buttons[1]));
}
