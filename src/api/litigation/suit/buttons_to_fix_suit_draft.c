#include "api/litigation/suit/buttons_to_fix_suit_draft.h"

#include <stdio.h>
#include <string.h>

#include "api/litigation/suit/suit_correction_buttons.h"
#include "api/ui_action_button.h"
#include "app/litigation/suit/answers_to_suit_draft_problems.h"
#include "app/loan/books_claim.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"

enum { REMEDY_KEYWORD_MAX = 48, RECORD_LINKS_MAX = 4 };

static void append_action_json(json_t *actions, const struct ui_action_button *a)
{
    json_array_append_new(actions, ui_action_button_json(a));
}

static const char *suit_reference_or_loan_id(const struct draft_problem_context *p)
{
    return p->reference[0] != 0 ? p->reference : p->facts->matter;
}

/* Appends a link to the URL `path`, which is also the link's key. Takes ownership of `path`. */
static void append_link_action(const char *label, json_t *path, json_t *actions)
{
    DEFER(json_unref) json_t *address = path;
    const char               *text = json_string_value(address);
    if (text != NULL)
        append_action_json(
            actions, &(struct ui_action_button){.key = text, .name = label, .link_path = text});
}

/* Appends a link to the loan's page. `query` is empty or ends with "&". */
static void add_loan_page_link(const struct draft_problem_context *p, const char *label,
                               const char *query, json_t *actions)
{
    append_link_action(label,
                       json_sprintf("/loans/%s?%sback=/suits/%s", p->facts->matter, query,
                                    suit_reference_or_loan_id(p)),
                       actions);
}

struct fix_button_label {
    const char *remedy_argument, *label;
};

/* Looks up the label of a button that fixes a problem in a draft suit. `labels` is a table that
 * ends with {0}. Returns NULL if the table has no row for `remedy_argument`. */
static const char *find_label_of_fix_button(const struct fix_button_label *labels,
                                            const char                    *remedy_argument)
{
    while (labels->remedy_argument != NULL && strcmp(labels->remedy_argument, remedy_argument) != 0)
        labels++;
    return labels->label;
}

static bool offer_links_to_loan_records(const struct draft_problem_context *p,
                                        const char *remedy_argument, json_t *actions)
{
    const json_t *records = p->records;
    const size_t  n = json_array_size(records);
    if (n == 0 || n > RECORD_LINKS_MAX) add_loan_page_link(p, "查看并更正记录", "", actions);
    for (size_t i = 0; n <= RECORD_LINKS_MAX && i < n; i++) {
        char name[64], query[128];
        (void)snprintf(name, sizeof name, n == 1 ? "更正该记录" : "更正第 %zu 条记录", i + 1);
        (void)snprintf(query, sizeof query, "record=%s&",
                       json_string_value(json_array_get(records, i)));
        add_loan_page_link(p, name, query, actions);
    }
    return remedy_argument[0] == 0;
}

static bool offer_link_to_loan_contract(const struct draft_problem_context *p, const char *field,
                                        json_t *actions)
{
    const struct voucher_record *contract = loan_first_contract(p->facts);
    char                         query[192] = "";
    if (contract != NULL)
        (void)snprintf(query, sizeof query, "record=%.*s&%s%s%s", (int)contract->id.n,
                       (const char *)contract->id.p, field[0] == 0 ? "" : "field=", field,
                       field[0] == 0 ? "" : "&");
    const char *name = strcmp(field, "allocation") == 0 ? "按账面更正还款顺序" : "对照合同更正";
    add_loan_page_link(p, field[0] == 0 ? "查看合同记录" : name, query, actions);
    return true;
}

static bool offer_link_to_add_loan_record(const struct draft_problem_context *p, const char *kind,
                                          json_t *actions)
{
    static const struct fix_button_label names[] = {{"loan.contract", "补录借款合同"},
                                                    {"loan.drawdown", "补录放款"},
                                                    {"loan.repayment", "补录还款"},
                                                    {"loan.repayment_plan", "补录还款计划"},
                                                    {"loan.balance", "录入账面余额"},
                                                    {"loan.rate", "补录利率调整"},
                                                    {"loan.notice", "登记通知送达"},
                                                    {"loan.status", "补录贷款状态"},
                                                    {"waiver", "补录减免"},
                                                    {"resplit", "按合同顺序重新拆分"},
                                                    {"loan.party", "补录当事人"},
                                                    {0}};
    const char                          *name = find_label_of_fix_button(names, kind);
    char                                 query[REMEDY_KEYWORD_MAX + 8];
    (void)snprintf(query, sizeof query, "add=%s&", kind);
    if (name != NULL) add_loan_page_link(p, name, query, actions);
    return name != NULL;
}

/* The books also show zero for a debt that is still owed. */
static bool offer_causes_of_zero_balance(const struct draft_problem_context *p,
                                         const char *remedy_argument, json_t *actions)
{
    add_loan_page_link(p, "已还清：录入账面余额", "add=loan.balance&", actions);
    add_loan_page_link(p, "已核销或转让：补录贷款状态", "add=loan.status&", actions);
    return remedy_argument[0] == 0;
}

static bool offer_link_to_write_demand_letter(const struct draft_problem_context *p,
                                              const char *letter_kind, json_t *actions)
{
    static const struct fix_button_label names[] = {{"call", "起草提前到期通知"},
                                                    {"demand", "起草催收函"},
                                                    {"guarantor", "起草保证人催告函"},
                                                    {0}};
    const char                          *name = find_label_of_fix_button(names, letter_kind);
    if (name != NULL)
        append_link_action(name,
                           json_sprintf("/notices?loans=%s&kind=%s&back=/suits/%s",
                                        p->facts->matter, letter_kind,
                                        suit_reference_or_loan_id(p)),
                           actions);
    return name != NULL;
}

static bool offer_link_to_settings_form(const struct draft_problem_context *p, const char *form,
                                        json_t *actions)
{
    static const struct fix_button_label names[] = {{"lender", "修改原告"},
                                                    {"service", "修改原告送达地址"},
                                                    {"agents", "修改代理人"},
                                                    {"court", "修改受诉法院"},
                                                    {"text", "修改合同条款"},
                                                    {"penalty", "设置罚息上浮幅度"},
                                                    {0}};
    const char                          *name = find_label_of_fix_button(names, form);
    if (name != NULL)
        append_link_action(name,
                           json_sprintf("/settings?loan=%s&form=%s&back=/suits/%s",
                                        p->facts->matter, form, suit_reference_or_loan_id(p)),
                           actions);
    return name != NULL;
}

static bool offer_link_to_suit_tab(const struct draft_problem_context *p, const char *tab_name,
                                   json_t *actions)
{
    static const struct fix_button_label names[] = {{"parties", "在“当事人”中修改"},
                                                    {"evidence", "查看证据"},
                                                    {"papers", "查看文书"},
                                                    {"claim", "查看欠款计算"},
                                                    {"collected", "查看采集结果"},
                                                    {"settlement", "查看和解"},
                                                    {0}};
    const char                          *name = find_label_of_fix_button(names, tab_name);
    if (name != NULL)
        append_link_action(
            name, json_sprintf("/suits/%s?view=%s", suit_reference_or_loan_id(p), tab_name),
            actions);
    return name != NULL;
}

static bool offer_link_to_replace_evidence(const struct draft_problem_context *p,
                                           const char *remedy_argument, json_t *actions)
{
    append_link_action("在“证据”中替换文件",
                       json_sprintf("/suits/%s?view=evidence", suit_reference_or_loan_id(p)),
                       actions);
    return remedy_argument[0] == 0;
}

static bool offer_link_to_review_scans(const struct draft_problem_context *,
                                       const char *remedy_argument, json_t *actions)
{
    append_link_action("前往识别待确认", json_string("/robots/recognitions"), actions);
    return remedy_argument[0] == 0;
}

/* --- correction forms for the suit's facts ---------------------------------------------------- */

/* Offers the form that corrects a problem found by the checks before suing. If there is no such
 * form, the error is in a loan record, so a link to that record is offered instead. */
static bool offer_correction_form_or_record_link(const struct draft_problem_context *p,
                                                 const char *remedy_argument, json_t *actions)
{
    const size_t before = json_array_size(actions);
    if (p->next_draft != NULL)
        correction_add_buttons_for_failed_check(p->next_draft, p->suit, p->screening_result,
                                                actions);
    return json_array_size(actions) > before ||
           offer_links_to_loan_records(p, remedy_argument, actions);
}

static bool offer_to_correct_defendant_details(const struct draft_problem_context *p,
                                               const char *remedy_argument, json_t *actions)
{
    if (p->next_draft != NULL)
        correction_add_defendant_detail_buttons(p->next_draft, remedy_argument, actions);
    return true;
}

static bool offer_button_to_add_evidence(const struct draft_problem_context *p, const char *kind,
                                         json_t *actions)
{
    if (p->next_draft != NULL) correction_add_new_evidence_button(p->next_draft, kind, "", actions);
    return true;
}

static bool offer_editing_of_complaint_text(const struct draft_problem_context *p,
                                            const char *section, json_t *actions)
{
    if (p->next_draft != NULL)
        correction_add_complaint_text_button(p->next_draft, section, actions);
    return true;
}

static bool offer_button_to_redraft_suit(const struct draft_problem_context *p,
                                         const char *remedy_argument, json_t *actions)
{
    if (p->reference[0] != 0)
        append_action_json(actions,
                           &(struct ui_action_button){.key = "draft", .name = "按当前记录起草"});
    return remedy_argument[0] == 0;
}

static bool offer_undo_decision_not_to_sue(const struct draft_problem_context *,
                                           const char *remedy_argument, json_t *actions)
{
    append_action_json(actions, &(struct ui_action_button){.key = "undo",
                                                           .extra_body_fields = json_pack(
                                                               "{s:s}", "demand", OPEN_ITEM_END),
                                                           .name = "撤销该决定"});
    return remedy_argument[0] == 0;
}

static bool offer_no_button(const struct draft_problem_context *, const char *remedy_argument,
                            json_t *)
{
    return remedy_argument[0] == 0;
}

static const struct resend_or_not_sue_option {
    const char *keyword, *button_label, *explanation, *reason_prompt, *completion_message;
} recordable_remedies[] = {
    {"reseal", "批准后盖章并重新提交", NULL, NULL, "盖章后随本次补正重新提交。"},
    {"end:bankrupt", "登记已申报债权",
     "债权须向管理人申报。申报所需的欠款计算和证据，可在下方及贷款详情页打印。", "申报日期和管理人",
     "已向管理人申报债权"},
    {"end:arbitration", "改为申请仲裁", "仲裁申请书须另行起草。时效照常计算，系统继续提醒。",
     "仲裁委员会和处理人", "改为申请仲裁"},
    {"end:lawyer", "移交律师办理",
     "系统无法生成此类起诉状。可在贷款详情页打印记录和存证证明交律师；时效照常计算。",
     "接收人和移交原因", "移交律师办理"},
    {"end:other", "不再起诉", "时效照常计算，系统继续提醒。该决定可以撤销。", "理由", "不再起诉"},
};

static const struct resend_or_not_sue_option *find_resend_or_not_sue_option(struct bytes keyword)
{
    for (size_t i = 0; i < COUNT_OF(recordable_remedies); i++)
        if (bytes_eq(keyword, bytes_str(recordable_remedies[i].keyword)))
            return &recordable_remedies[i];
    return NULL;
}

const char *success_message_of_resend_or_not_sue(struct bytes keyword)
{
    const struct resend_or_not_sue_option *w = find_resend_or_not_sue_option(keyword);
    return w == NULL ? NULL : w->completion_message;
}

void draft_problem_add_abandon_suit_button(bool is_primary_button, json_t *actions)
{
    const struct form_field why[] = {{"reason", "放弃原因", .type = TYPED_LONG}, {0}};
    append_action_json(actions,
                       &(struct ui_action_button){.key = "drop",
                                                  .name = "放弃起诉",
                                                  .says = "该编号不再使用。如需起诉，可重新起草。",
                                                  .is_primary = is_primary_button,
                                                  .fields = why});
}

/* Adds a button either to resend a document to the court or to decide against suing, as `remedy`
 * specifies. For a suit that is already drafted, deciding against suing means abandoning the
 * draft. */
static void add_button_to_resend_or_not_sue(const struct draft_problem_context    *p,
                                            const struct resend_or_not_sue_option *remedy,
                                            json_t                                *actions)
{
    const struct form_field why[] = {{"why", remedy->reason_prompt, .type = TYPED_LONG}, {0}};
    const bool              is_end = remedy->reason_prompt != NULL;
    if (is_end && p->reference[0] != 0)
        return draft_problem_add_abandon_suit_button(false, actions);
    append_action_json(
        actions, &(struct ui_action_button){
                     .key = remedy->keyword,
                     .event = is_end ? "end" : "again",
                     .extra_body_fields =
                         json_pack("{s:s, s:s}", "demand", p->problem_key, "way", remedy->keyword),
                     .name = remedy->button_label,
                     .says = remedy->explanation,
                     .fields = is_end ? why : NULL});
}

void draft_problem_add_explain_button(const char *problem_key, const char *audience,
                                      const char *previous_text, json_t *actions)
{
    char hint[64];
    (void)snprintf(hint, sizeof hint, "该内容对%s可见。", audience);
    const struct form_field why[] = {
        {"why", "理由", TYPED_LONG, .initial_value = previous_text, .hint = hint}, {0}};
    append_action_json(actions, &(struct ui_action_button){
                                    .key = "explain",
                                    .extra_body_fields = json_pack("{s:s}", "demand", problem_key),
                                    .name = previous_text == NULL ? "不修改，说明理由" : "修改理由",
                                    .fields = why});
}

void draft_problem_add_books_button(const char *problem_key, json_t *actions)
{
    append_action_json(
        actions,
        &(struct ui_action_button){
            .key = "explain",
            .extra_body_fields =
                json_pack("{s:s, s:s}", "demand", problem_key, "why", BOOKS_CLAIM_CHOICE),
            .name = BOOKS_CLAIM_CHOICE,
            .says = "起诉状请求账面的本金和欠息，此后的利息按合同计算。余额日以前的利息不再重算。",
            .fields = (const struct form_field[]){{0}}});
}

void draft_problem_add_declare_due_button(const char *problem_key, json_t *actions)
{
    static const struct form_field why[] = {{"why", "理由", TYPED_LONG,
                                             .initial_value = "借款人未按约还款，不再等待通知送达",
                                             .hint = "该内容对复核人可见。"},
                                            {0}};
    append_action_json(
        actions, &(struct ui_action_button){
                     .key = "explain",
                     .extra_body_fields = json_pack("{s:s}", "demand", problem_key),
                     .name = DECLARE_DUE_LABEL,
                     .says = "起诉状请求全部本金。未到期的本金自起诉状副本送达借款人之日到期，"
                             "此前按合同利率计息；送达前撤诉的，不发生提前到期。",
                     .fields = why});
}

static bool add_fix_buttons_for_keyword(const struct draft_problem_context *p, struct bytes keyword,
                                        json_t *actions)
{
    static const struct {
        const char *word;
        bool (*offer)(const struct draft_problem_context *p, const char *about, json_t *acts);
    } handlers[] = {{"mend", offer_correction_form_or_record_link},
                    {"party", offer_to_correct_defendant_details},
                    {"evidence", offer_button_to_add_evidence},
                    {"own", offer_editing_of_complaint_text},
                    {"record", offer_links_to_loan_records},
                    {"contract", offer_link_to_loan_contract},
                    {"add", offer_link_to_add_loan_record},
                    {"zero", offer_causes_of_zero_balance},
                    {"settings", offer_link_to_settings_form},
                    {"view", offer_link_to_suit_tab},
                    {"exchange", offer_link_to_replace_evidence},
                    {"scans", offer_link_to_review_scans},
                    {"draft", offer_button_to_redraft_suit},
                    {"wait", offer_no_button},
                    {"resume", offer_undo_decision_not_to_sue},
                    {"notice", offer_link_to_write_demand_letter}};
    const struct resend_or_not_sue_option *done = find_resend_or_not_sue_option(keyword);
    const size_t                           colon = bytes_find(keyword, ':');
    const struct bytes rest = bytes_slice(keyword, colon + (colon < keyword.n), keyword.n);
    char               remedy_argument[REMEDY_KEYWORD_MAX];
    (void)snprintf(remedy_argument, sizeof remedy_argument, "%.*s", (int)rest.n,
                   (const char *)rest.p);
    if (done != NULL) add_button_to_resend_or_not_sue(p, done, actions);
    for (size_t i = 0; i < COUNT_OF(handlers); i++)
        if (bytes_eq(bytes_slice(keyword, 0, colon), bytes_str(handlers[i].word)))
            return handlers[i].offer(p, remedy_argument, actions);
    return done != NULL;
}

bool draft_problem_add_fix_buttons(const struct draft_problem_context *p,
                                   const char *remedy_keywords, json_t *actions)
{
    bool are_known = true;
    for (struct bytes rest = bytes_str(remedy_keywords); rest.n > 0;) {
        const size_t end = bytes_find(rest, ' ');
        are_known &= add_fix_buttons_for_keyword(p, bytes_slice(rest, 0, end), actions);
        rest = bytes_slice(rest, end + (end < rest.n), rest.n);
    }
    return are_known;
}

/* Maps each reason that a court can give for requesting corrections to the buttons with which staff
 * can make them. The court names only a reason, never the wrong field. No button merely sends a
 * file again: the court would get what it has already rejected. */
static const struct court_reason {
    const char *code, *remedies;
    bool        asks_for_evidence;
} court_reasons[] = {
    {"identity_unclear", "evidence:identity exchange reseal", true},
    {"authority_unclear", "settings:agents reseal", false},
    {"jurisdiction_unclear", "own:remarks settings:text", false},
    {"claims_unclear", "own:claims view:claim", false},
    {"defendant_unclear", "party:address party:phone party:identity", false},
    {"signature_missing", "reseal", false},
    {"evidence_unreadable", "exchange evidence", true},
    {"evidence_differs", "exchange evidence", true},
    {"evidence_list_missing", "reseal", false},
    {"service_address_missing", "reseal settings:service", false},
};

static const struct court_reason *find_court_reason(const struct draft_change_request *request)
{
    for (size_t i = 0; i < COUNT_OF(court_reasons); i++)
        if (strcmp(request->code, court_reasons[i].code) == 0) return &court_reasons[i];
    return NULL;
}

bool change_request_takes_reseal(const struct draft_change_request *request)
{
    const struct court_reason *reason = find_court_reason(request);
    return request->from == REQUESTED_BY_COURT &&
           (reason == NULL ||
            spaced_list_contains_word(bytes_str(reason->remedies), BYTES_LIT("reseal")));
}

json_t *change_request_filter_edits(const struct draft_change_request *request, const json_t *edits)
{
    const struct court_reason *reason = find_court_reason(request);
    json_t                    *list = json_array();
    JSON_EACH(edit, edits)
        if (reason == NULL || !reason->asks_for_evidence ||
            json_member_is(edit, "topic", "evidence"))
            json_array_append(list, edit);
    return list;
}

/* Maps words in a reviewer's or court's free-text request for changes to the buttons with which
 * staff can make those changes. */
static const struct {
    const char *remedies, *keywords[5];
} remedies_by_subject[] = {
    {"party:phone", {"电话", "手机", "空号"}},
    {"party:address", {"地址", "住址", "住所", "门牌"}},
    {"party:identity", {"证件", "姓名", "名称", "信用代码", "身份证号"}},
    {"evidence", {"证据", "凭证", "回执", "执照", "复印件"}},
    {"own:claims", {"请求"}},
    {"own:facts", {"事实", "经过", "理由"}},
    {"own:remarks", {"管辖", "说明"}},
    {"settings:agents", {"代理人", "委托"}},
    {"settings:lender", {"原告", "负责人"}},
    {"view:parties settings:court", {"受诉法院"}},
    {"record", {"金额", "利息", "本金", "还款", "利率"}},
    {"reseal", {"盖章", "签章"}},
};

static bool text_has_keyword_of_remedy(const char *text, size_t remedy_index)
{
    const char *const *keywords = remedies_by_subject[remedy_index].keywords;
    for (size_t k = 0;
         k < COUNT_OF(remedies_by_subject[remedy_index].keywords) && keywords[k] != NULL; k++)
        if (strstr(text, keywords[k]) != NULL) return true;
    return false;
}

static json_t *filter_edits_by_request_keywords(const char *request_text, const json_t *changes)
{
    json_t *list = json_array();
    JSON_EACH(change, changes) {
        bool is_meant = false;
        for (size_t k = 0; k < COUNT_OF(remedies_by_subject); k++)
            is_meant |= text_has_keyword_of_remedy(request_text, k) &&
                        text_has_keyword_of_remedy(json_member_str(change, "what"), k);
        if (is_meant) json_array_append(list, change);
    }
    return list;
}

json_t *select_edits_answering_request(const char *request_text, json_t *uncited_edits,
                                       json_t *all_edits)
{
    DEFER(json_unref) json_t *fresh = filter_edits_by_request_keywords(request_text, uncited_edits),
                             *any = filter_edits_by_request_keywords(request_text, all_edits);
    if (json_array_size(fresh) > 0) return json_incref(fresh);
    if (json_array_size(uncited_edits) > 0) return json_incref(uncited_edits);
    return json_incref(json_array_size(any) > 0 ? any : all_edits);
}

static void add_fix_buttons_matching_request_text(const struct draft_problem_context *p,
                                                  const struct draft_change_request  *request,
                                                  json_t                             *actions)
{
    const bool is_courts = request->from == REQUESTED_BY_COURT;
    for (size_t i = 0; i < COUNT_OF(remedies_by_subject); i++) {
        const bool is_mentioned = text_has_keyword_of_remedy(request->title, i) ||
                                  text_has_keyword_of_remedy(request->detail, i);
        if (is_mentioned && (is_courts || find_resend_or_not_sue_option(
                                              bytes_str(remedies_by_subject[i].remedies)) == NULL))
            (void)draft_problem_add_fix_buttons(p, remedies_by_subject[i].remedies, actions);
    }
    if (json_array_size(actions) == 0)
        (void)draft_problem_add_fix_buttons(p, "evidence view:parties", actions);
}

void add_fix_buttons_for_change_request(const struct draft_problem_context *p,
                                        const struct draft_change_request *request, json_t *actions)
{
    const struct court_reason *reason = find_court_reason(request);
    if (reason != NULL) (void)draft_problem_add_fix_buttons(p, reason->remedies, actions);
    else add_fix_buttons_matching_request_text(p, request, actions);
    append_action_json(actions, &(struct ui_action_button){.key = "mended",
                                                           .extra_body_fields = json_pack(
                                                               "{s:s}", "demand", p->problem_key),
                                                           .name = "确认已修改"});
}
