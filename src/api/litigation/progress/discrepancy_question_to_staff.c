#include "api/litigation/progress/discrepancy_question_to_staff.h"

#include "api/litigation/progress/case_property_view.h"
#include "api/litigation/progress/deadline_actions.h"
#include "api/ui_action_button.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/told_debt.h"
#include "app/litigation/history/settle/judgment_remainder.h"
#include "app/litigation/import/ledger_assignment.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/case_status.h"
#include "litigation/todo_kinds_from_data_checks.h"

static const struct form_field paper_fields[] = {
    {"proof", "证明材料", .type = TYPED_FILE}, {"reason", "理由", .type = TYPED_LONG}, {0}};
static const struct form_field reason_fields[] = {{"reason", "理由", .type = TYPED_LONG}, {0}};
static const struct form_field remark_fields[] = {{"reason", "说明", .is_optional = true}, {0}};

#define STOP_ADVICE "请处理该事项，或核定余额。"
#define VERIFY_ACT                                                                                 \
    {"verify", .name = "确认登记无误", .says = "已对照凭证或文书核实。", .fields = remark_fields}

static const struct discrepancy_question_wording {
    const char             *title, *advice;
    /* The action with which a reviewer resolves the question. Its key is NULL if there is none. */
    struct ui_action_button resolving_action;
} wordings[] = {
    [CHECK_DATE_CONFLICT] =
        {"本行登记的日期与法院不一致",
         "现按法院的登记计算。本行登记有误的，请更正或撤销；法院登记有误的，请复核人凭文书确认。",
         {"prefer", .name = "以本行登记为准",
          .says = "欠款、期限和客户所见内容均改按本行的登记计算。请同时联系法院更正。",
          .fields = paper_fields}},
    [CHECK_DOMICILE] = {"请核对被告的住所",
                        .advice =
                            "期限已按法院的登记计算。本行登记有误的，请撤销；否则请联系法院更正。"},
    [CHECK_MONEY_AWAITED] =
        {DETAIL_AWAITING_MONEY_WORDS,
         "请向法院领款，到账后登记回款；确实不会到账的，由复核人确认差额。",
         {"difference", .name = "确认差额",
          .says = "该差额不再计入欠款，也不计入收回，案件显示已结清。可在“案件动态”中撤销。",
          .fields = reason_fields}},
    [CHECK_MONEY_EXPECTED] = {"款项待到账", .advice = MONEY_EXPECTED_ADVICE},
    [CHECK_COURT_MONEY] = {"执行款待确认", .advice = COURT_MONEY_ADVICE},
    [CHECK_REVERSAL_SHOWN] = {"已冲正的还款待法官认定",
                              REVERSAL_SHOWN_ADVICE,
                              {"verify", .name = "确认已向法院说明", .says = "冲正凭证已提交法院。",
                               .fields = reason_fields}},
    [CHECK_SALE_OPEN] = {"拍卖结果或成交裁定待登记", .advice = SALE_OPEN_ADVICE},
    [CHECK_OLD_PROPERTY] = {"升级前的财产登记待核对", "登记无误的，由复核人确认。", VERIFY_ACT},
    [CHECK_COURT_UNTOLD] = {"告知执行法院", .advice = TELL_COURT_ADVICE},
    [CHECK_UPGRADE_SUM] = {"告知执行法院", .advice = TELL_COURT_ADVICE},
    [CHECK_AGREEMENT] = {"执行和解待处理", .advice = ""},
    [CHECK_SUM_STOPPED] = {"欠款待核定", .advice = STOP_ADVICE},
    [CHECK_REMAINDER] = {"判决是否留有未到期本金", .advice = REMAINDER_ADVICE},
    [CHECK_UPGRADE_STOP] = {"欠款待核定", .advice = STOP_ADVICE},
    [CHECK_BALANCE] = {"余额核定待复核", .advice = "请复核人对照文书批准；登记有误的，请撤销。"},
    [CHECK_ENFORCEMENT_ENDED] = {"执行完毕的登记待复核",
                                 "请复核人对照文书确认；登记有误的，请撤销。", VERIFY_ACT},
    [CHECK_SETTLED] = {"结清欠款的登记待复核", "请复核人对照凭证确认；登记有误的，请更正或撤销。",
                       VERIFY_ACT},
    [CHECK_OPERATIVE_PART] =
        {"登记的判项待复核",
         "现按本行的登记计算。请复核人对照文书确认，以文书为准；登记有误的，请更正。", VERIFY_ACT},
    [CHECK_OTHER_BORROWER] =
        {"同一合同编号下有另一借款人",
         .advice = "复核人划分记录以前，欠款暂停计算，这些记录中的还款不冲抵欠款，也不延长期限。"},
    [CHECK_EARLY_SERVICE] = {"公告送达的日期或生效日过早", .advice = ""},
    [CHECK_PART_DIFFERS] = {"法院的判项数据与文书不一致",
                            .advice = "请对照文书重新登记判项。在此之前，所列欠款可能有误。"},
    [CHECK_CLAIM_PAID] = {"起诉后欠款已还清", .advice = "收到准许撤诉的裁定后，请登记。"},
    [CHECK_CLAIM_FELL] =
        {"起诉后欠款减少",
         "系统没有本案的起诉状，请自行起草变更诉讼请求申请书，提交后由复核人确认。",
         {"verify", .name = "确认已告知法院",
          .says = "法院已知悉该余额，或诉讼请求无需变更。余额再减少的，另行提醒。",
          .fields = reason_fields}},
};

struct unresolved_suit_question question_to_staff_about_discrepancy(
    const struct discrepancy_to_verify *check, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf           message = {0};
    const struct discrepancy_question_wording *wording = &wordings[check->kind];
    pool->has_failed |= buf_add_all(&message, check->says, wording->advice) != GZ_OK;
    return (struct unresolved_suit_question){check->suit, wording->title,
                                             pool_copy_string(pool, buf_bytes(&message)),
                                             .fact_to_verify = check};
}

json_t *discrepancy_question_offer_assignment(const struct deadline_action_context *o)
{
    const struct ledger_questions *questions = &o->loan->history->built->ledger_questions;
    if (questions->n == 0 || !account_role_allows(o->who, ACT_SUIT_CONFIRM)) return NULL;
    return ui_action_button_json(&(struct ui_action_button){
        "assign", .name = questions->is_open ? "划分记录" : "重新划分记录",
        .says =
            "属于另一笔贷款的记录仍予存证，但不计欠款和期限：请由来源系统以另一合同编号重新报送。",
        .is_primary = questions->is_open,
        .fields_json = ledger_assignment_fields(o->loan->history)});
}

static json_t *buttons_to_withdraw(const struct deadline_action_context *o, const char *suit)
{
    DEFER(json_unref) json_t     *known = json_pack("{s:s}", "suit", suit);
    DEFER(json_unref) json_t     *to = json_sprintf("/suits/%s?motion=withdrawal", suit);
    const struct ui_action_button draft = {"withdrawal", .name = "起草撤诉申请书",
                                           .link_path = json_string_value(to), .is_primary = true};
    json_t                       *acts = buttons_to_enter_named_events_json(o, "withdrawn", known);
    if (account_role_allows(o->who, ACT_SUIT_DRAFT))
        (void)json_array_insert_new(acts, 0, ui_action_button_json(&draft));
    return acts;
}

static json_t *buttons_to_tell_court(const struct deadline_action_context *o, const char *suit)
{
    DEFER(json_unref) json_t     *to = json_sprintf("/suits/%s?motion=" STATEMENT_KIND, suit);
    const struct ui_action_button draft = {STATEMENT_KIND, .name = "起草履行情况说明",
                                           .link_path = json_string_value(to), .is_primary = true};
    return account_role_allows(o->who, ACT_SUIT_DRAFT)
               ? json_pack("[o]", ui_action_button_json(&draft))
               : json_array();
}

json_t *actions_to_resolve_discrepancy_json(const struct deadline_action_context *o,
                                            const struct discrepancy_to_verify   *check)
{
    if (check->kind == CHECK_CLAIM_PAID) return buttons_to_withdraw(o, check->suit);
    if (check->kind == CHECK_COURT_UNTOLD || check->kind == CHECK_UPGRADE_SUM)
        return buttons_to_tell_court(o, check->suit);
    if (check->kind == CHECK_SALE_OPEN) return case_property_view_sale_actions(o, check->record);
    const bool                 is_awaited = check->kind == CHECK_MONEY_AWAITED;
    const struct manual_entry *entry =
        is_awaited ? NULL : loan_deadlines_find_manual_entry(o->loan, check->record);
    json_t *acts = entry != NULL ? actions_on_manually_entered_event_json(o, entry) : json_array();
    struct ui_action_button answer = wordings[check->kind].resolving_action;
    if (entry == NULL && loan_history_suit_by_reference(o->loan->history, check->suit)->is_judged) {
        DEFER(json_unref) json_t     *to = json_sprintf("/suits/%s?view=course", check->suit);
        const struct ui_action_button link = {"course", .name = "查看判项和回款",
                                              .link_path = json_string_value(to)};
        json_array_append_new(acts, ui_action_button_json(&link));
    }
    if (check->kind == CHECK_REVERSAL_SHOWN && account_role_allows(o->who, ACT_SUIT_DRAFT)) {
        DEFER(json_unref) json_t     *to = json_sprintf("/suits/%s?motion=evidence", check->suit);
        const struct ui_action_button link = {"evidence", .name = "提交补充证据",
                                              .link_path = json_string_value(to)};
        json_array_append_new(acts, ui_action_button_json(&link));
    }
    if (check->kind == CHECK_OTHER_BORROWER)
        (void)json_array_insert_new(acts, 0, discrepancy_question_offer_assignment(o));
    if (answer.key == NULL || !account_role_allows(o->who, ACT_SUIT_CONFIRM)) return acts;
    answer.disabled_reason = why_user_cannot_review_entry(o->loan, check, o->who);
    answer.extra_body_fields = JSON_OBJECT_OF(
        PUT_IF(!is_awaited, "record", check->record), PUT_IF(is_awaited, "suit", check->suit),
        PUT_IF(is_awaited && check->amount.is_known, "difference", check->amount.sum));
    json_array_insert_new(acts, 0, ui_action_button_json(&answer));
    return acts;
}
