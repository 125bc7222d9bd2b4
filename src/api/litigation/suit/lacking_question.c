#include "api/litigation/suit/lacking_question.h"

#include "api/ui_action_button.h"
#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static json_t *list_answers(const struct account *who, const struct suit_view *v)
{
    DEFER(json_unref) json_t     *to = json_sprintf("/loans/%s?add=loan.repayment&back=/suits/%s",
                                                    v->facts.matter, v->row.reference);
    const struct ui_action_button settled = {
        .key = "settled", .name = "已结清，补录还款", .link_path = json_string_value(to)};
    if (!account_role_allows(who, ACT_SUIT_AMEND)) return json_array();
    const struct ui_action_button owed = {
        .key = "still_owed",
        .name = "确认仍有欠款",
        .says = "已向核心系统核实，该笔贷款尚未结清。此后的表仍没有该笔的，不再询问。",
        .extra_body_fields = json_pack("{s:s}", "demand", "lacking")};
    return json_pack("[o, o]", ui_action_button_json(&owed), ui_action_button_json(&settled));
}

bool lacking_question_is_open(const struct suit_view *v)
{
    return date_is_known(v->lacking_since) && !v->problems.changes.is_settled;
}

json_t *lacking_question_panel(const struct account *who, const struct suit_view *v,
                               const char *advice, json_t *acts)
{
    DEFER(json_unref) json_t *answers = list_answers(who, v), *others = acts;
    if (json_array_extend(answers, others) != 0) return NULL;
    const bool is_at_court = v->problems.reasons[SUIT_HOLD_LACKING].n == 0;
    json_t    *says =
        json_sprintf("本支行%s的表已导入，该笔贷款或其中的借据没有新的余额，欠款照常计算。%s%s",
                     date_in_chinese(v->lacking_since).text,
                     is_at_court ? "已结清的，须撤回起诉。" : "核实前不能提交法院。", advice);
    return JSON_OBJECT_OF(PUT("title", "请核实该笔贷款是否已结清"), PUT("says", says),
                          PUT("acts", json_incref(answers)), PUT("demands", json_array()),
                          PUT("changes", json_array()), PUT("fixed", json_array()));
}
