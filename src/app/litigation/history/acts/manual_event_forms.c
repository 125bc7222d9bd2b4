#include "app/litigation/history/acts/manual_event_forms.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "host/json_member.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/judged/delivered_paper.h"
#include "litigation/judged/expected_paper.h"
#include "litigation/judged/fee_account.h"
#include "litigation/step_number.h"
#include "litigation/terminated_enforcement.h"
#include "litigation/trial_court.h"

// clang-format off
const struct manual_entry_form entered_forms[] = {
    {"promised", "债务人承诺还款", "on=承诺日 party? note? until?=承诺还清日",
     "和解、请求延期或签字同意催收的，诉讼时效自该日重新起算。", true},
    {"applied", "申请支付令、调解或者报案", "on=申请日 party? note?",
     "申请诉前保全也在此登记。诉讼时效自该日重新起算。", true},
    {"obstacle", "存在行使权利的障碍", "on=开始日 until?=消除日",
     "是否构成障碍由法院认定，因此仅影响较晚的届满日。障碍消除后请更正本条。", false},
    {"bankruptcy", "法院受理破产", "on=受理日 party? until?=申报截止日", NULL, false},
    {"claimed", "已申报债权", "on=申报日 party? note?", NULL, true},
    {"preserved", "查封、冻结或者续行",
     "on=查封冻结日 suit? thing? owner? kind? rank? until?=到期日 term_reason?", NULL, true},
    {"released", "解除查封、冻结", "on=解除日 thing?", NULL, false},
    {"filed", "已在窗口起诉", "on=法院收件日 suit? parties notes? things? court?",
     "以法院收件凭证所载日期为准。", true},
    {"supplement_due", "法院要求补正", "on=收到日 suit until=补正期限", NULL, false},
    {"supplemented", "已提交补正材料", "on=提交日 suit", NULL, false},
    {"accepted", "法院立案",
     "on=立案日 suit case_no? way? court?=" TRANSFER_COURT_LABEL " number_reason?", NULL, false},
    {"returned", "法院退回材料", "on=收到日 suit", NULL, false},
    {"refused", "裁定不予受理", "on=收到裁定日 suit", NULL, false},
    {"fee_due", "收到缴费通知",
     "on=收到日 suit until?=缴费期限 fee_kind? sum? payment_code? fee_reason?", NULL, false},
    {"fee_paid", "已缴纳诉讼费",
     "on=缴费日 suit extra? fee_kind? sum? fee_reason?=" SUM_REASON_LABEL, NULL, false},
    {"served", "起诉状送达被告", "on=送达日 suit party served_by",
     "选公告的，系统加上 30 日（在内地没有住所的 60 日），期满才算送达。", false},
    {"abroad", "被告在内地没有住所", "on=得知日 suit party",
     "住在港澳台或国外的被告，答辩期和上诉期均为 30 日。法院已登记其住所的，以法院为准。", false},
    {"joined", "追加被告", "on=追加日 suit party", NULL, false},
    {"dropped", "撤回对一名被告的起诉", "on=准许日 suit party", NULL, false},
    {"answered", "提出答辩", "on=答辩日 suit party*", NULL, false},
    {"jurisdiction_objection", "提出管辖权异议", "on=提出日 suit party", NULL, false},
    {"jurisdiction_ruled", "收到管辖裁定", "on=收到日 suit party*=受送达人 served_by", NULL, false},
    {"proof_due", "法院指定举证期限", "on=收到日 suit until=举证期限", NULL, false},
    {"hearing", "收到开庭传票", "on=收到日 suit until=开庭日 time? room?", NULL, false},
    {"withdrawn", "裁定准许撤诉", "on=收到裁定日 suit", "撤回上诉不属于撤诉，请另行登记。", false},
    {"deemed_withdrawn", "裁定按撤诉处理", "on=收到裁定日 suit", NULL, false},
    {"dismissed", "裁定驳回起诉", "on=收到裁定日 suit", NULL, false},
    {"decided", "法院作出判决", "on=判决日 suit days?", NULL, false},
    {"decision_served", "收到判决书", "on=收到日 suit party*=受送达人 served_by",
     "上诉期自收到次日起算，以签收日期为准。公告送达的，期满才算送达。", false},
    {"settlement_served", "收到调解书", "on=签收日 suit party*=签收人",
     "调解书不能上诉，自最后一方签收起生效。请逐人登记签收日，或另行登记“判决或调解书生效”。", false},
    {"appealed", "提起上诉", "on=上诉日 suit party*=上诉人", NULL, false},
    {"appeal_served", "收到上诉状", "on=收到日 suit party*=受送达人 served_by", NULL, false},
    {"appeal_accepted", "二审立案", "on=立案日 suit", NULL, false},
    {"appeal_withdrawn", "撤回上诉", "on=收到裁定日 suit party*=上诉人",
     "上诉均已撤回且各方上诉期届满的，一审判决生效。", false},
    {"appeal_decided", "二审裁判结果",
     "on=裁判日 suit result court?=二审法院 case_no?=二审案号 number_reason? result_reason? "
     "paper_reason?",
     "送达请另行登记“收到二审判决书”。发回重审后的新案号，请登记“法院立案”。", false},
    {"final_served", "收到二审判决书", "on=收到日 suit party*=受送达人 served_by", NULL, false},
    {"effective", "判决或调解书生效", "on=生效日 suit until?=付款期限",
     "调解书自最后一方签收起生效。申请执行的两年期间自付款期限起算。", false},
    {"refunded", "收到退费",
     "on=到账日 suit sum? refund_of? rest? fee_reason?=" SUM_REASON_LABEL, NULL, false},
    {"retrial_asked", "已申请再审", "on=申请日 suit", NULL, false},
    {"enforcement", "已申请执行", "on=法院收件日 suit", NULL, true},
    {"enforcement_numbered", "执行立案", "on=立案日 suit case_no=执行案号 number_reason?",
     "请按执行案件受理通知书填写。恢复执行另有案号的，请再次登记。", false},
    {"measure", "执行措施",
     "on=采取日 suit measure party?=被执行人 thing? until?=届满日或拍卖日 value?=评估价（元） "
     "extent? stay_reason?",
     "查封、冻结请登记“查封、冻结或者续行”，以便提醒续行。"
     "到账的款项、和解条款和抵债金额，请随后另行登记。", false},
    {"measure_lifted", "解除执行措施", "on=解除日 suit measure? party?=被执行人 thing?",
     "撤回拍卖、买受人悔拍、和解不再履行、中止后恢复执行的，也在此登记。", false},
    {"distribution_served", "收到分配方案", "on=收到日 suit",
     "对金额或顺位有异议的，须在 15 日内书面提出。", false},
    {"distribution_objected", "已对分配方案提出异议", "on=提交日 suit",
     "其他当事人反对的，本行须在收到通知后 15 日内起诉。", false},
    {"enforcement_ended", "执行结束", "on=结束日 suit how", NULL, true},
};
static const struct manual_entry_form row_forms[] = {
    {"waived", "放弃办理", "on code note? party?* suit? thing? sum?", NULL, false},
    {"asked", "已询问法院", "on code suit? until=下次询问日", NULL, false},
};
/* The forms for selling or writing off a loan. Each form's title is also the `status` of the
 * loan.status record that is created when a reviewer agrees. */
static const struct manual_entry_form status_forms[] = {
    {"sold", "债权转让", "on=发生日 buyer until?=转让通知送达日", NULL, false},
    {"written_off", "核销", "on=发生日", NULL, false},
};
/* Its keys are the fields of the loan.balance record that is created when a reviewer agrees. */
const struct manual_entry_form typed_balance_form = {
    "book_balance", "账面余额", "on=余额日 note_no balance balance.interest balance.penalty?"
    " balance.compound? balance.overdue? overdue_since? interest_complete", NULL, false};
const struct manual_entry_form property_forms[PROPERTY_FORMS] = {
    [PROPERTY_FORM_VALUE] = {"thing_valued", "财产价值", "on thing? value", NULL, false},
    [PROPERTY_FORM_OUTCOME] = {"auction_ended", "拍卖结果",
                               "on=结束日 thing? outcome value?=成交价（元）", NULL, false},
    [PROPERTY_FORM_RULING] = {"sale_ruled", "成交裁定", "on=裁定生效日 thing? extent?", NULL, false},
    [PROPERTY_FORM_FIRST] = {"freeze_first", "转为首封",
                             "on=转为首封日 thing? until?=到期日 term_reason?", NULL, false},
    [PROPERTY_FORM_SAME] = {"things_joined", "合并财产", "on thing? same_as?", NULL, false},
    [PROPERTY_FORM_APART] = {"things_parted", "取消合并财产", "on thing? same_as?=另一财产", NULL,
                             false},
};
static const struct manual_entry_form review_forms[] = {
    [REVIEW_PREFERS_MANUAL_ENTRY] = {"preferred", "以本行登记为准", "on suit?", NULL, true},
    [REVIEW_VERIFIED] = {"verified", "复核确认手工登记", "on suit?", NULL, false},
    [REVIEW_CONFIRMS_SHORTFALL] = {"difference", "复核确认执行款差额", "on suit difference?", NULL, false},
};

#define MEASURE_WORDS(constant, code, words) words,
#define MEASURE_CODE(constant, code, words)  code,
const struct manual_entry_field entered_members[] = {
    {"on", "occurred_at", "日期", .type = ENTERED_DATE},
    {"code", "right", "期限", .type = ENTERED_TEXT},
    {"suit", "suit", "所属案件", .type = ENTERED_TEXT},
    {"court", "court", "法院", .type = ENTERED_TEXT, .is_informational = true},
    {"case_no", "case_no", "案号", .type = ENTERED_TEXT, .is_informational = true},
    {"party", "party", "当事人", .type = ENTERED_PARTY},
    {"buyer", "buyer", "受让人", .type = ENTERED_TEXT, .is_informational = true},
    {"difference", "difference", "差额（元）", .type = ENTERED_TEXT, .is_informational = true},
    {"extra", "fee_extra", "重复或多缴的金额（元）", .type = ENTERED_MONEY, .is_informational = true},
    {"fee_kind", "fee_kind", "费用种类", .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {FEE_KINDS(FEE_KIND_LABEL)},
     .choice_codes = {FEE_KINDS(FEE_KIND_CODE)}},
    {"sum", "fee_sum", "金额（元）", .type = ENTERED_MONEY, .is_informational = true},
    {"payment_code", "payment_code", "缴款码", .type = ENTERED_TEXT, .is_informational = true},
    {"rest", "fee_rest", "是否退清", .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {"已退清", FEE_REFUND_IN_PART}, .choice_codes = {"none", "open"}},
    {REFUND_SUBJECT_KEY, "fee_refund_of", REFUND_SUBJECT_LABEL, .type = ENTERED_CHOICE,
     .is_informational = true, .choice_labels = {REFUND_OF_COURT_FEE, REFUND_OF_OUTLAY},
     .choice_codes = {"court_fee", "outlay"}},
    {"parties", "parties", "被告", .type = ENTERED_PARTY, .is_list = true},
    {"note", "note_no", "借据", .type = ENTERED_LOAN_NOTE},
    {"notes", "notes", "起诉的借据", .type = ENTERED_LOAN_NOTE, .is_list = true},
    {"thing", "thing", "财产", .type = ENTERED_ASSET},
    {"things", "things", "一并主张的担保物", .type = ENTERED_ASSET, .is_list = true},
    {"until", "until", "截止日期", .type = ENTERED_DATE},
    {"time", "hour", "时间", .type = ENTERED_HOUR},
    {"room", "room", "法庭", .type = ENTERED_TEXT, .is_informational = true},
    {"days", "days", "履行天数", .type = ENTERED_DAYS},
    {"way", "way", "审理程序", .type = ENTERED_CHOICE,
     .choice_labels = {"普通程序", "简易程序", "小额诉讼"}, .choice_codes = {"ordinary", "simple", "small"}},
    {"how", "how", "结果", .type = ENTERED_CHOICE,
     .choice_labels = {"执行完毕", "没有财产而终结", "撤回申请", TERMINATED_LABEL},
     /* Whatever its ground, 终结执行 leaves the bank no more time than a withdrawal does. */
     .choice_codes = {"paid", "none", "withdrawn", "withdrawn"}},
    {"result", "result", "二审结果", .type = ENTERED_CHOICE,
     .choice_labels = {"维持原判", "改判", "调解", "发回重审", "驳回起诉", "准许撤回起诉"},
     .choice_codes = {"upheld", "changed", "settled", "remanded", "suit_dismissed",
                      "suit_withdrawn"}},
    {"kind", "thing_kind", "种类", .type = ENTERED_CHOICE,
     .choice_labels = {"存款", "动产", "不动产或其他"}, .choice_codes = {"deposit", "movable", "other"}},
    {"measure", "measure", "措施", .type = ENTERED_CHOICE,
     .choice_labels = {ENFORCEMENT_MEASURES(MEASURE_WORDS)},
     .choice_codes = {ENFORCEMENT_MEASURES(MEASURE_CODE)}},
    {"stay_reason", "stay_reason", "中止原因", .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {"再审", "非因被执行人申请而审查生效文书", STAY_FOR_OTHER_REASON},
     .choice_codes = {"retrial", "review", "other"}},
    {"served_by", "served_by", "送达方式（公告的，日期填刊登日）", .type = ENTERED_CHOICE,
     .is_informational = true, .choice_labels = {"直接", "邮寄", "电子", "公告"},
     .choice_codes = {"direct", "post", "electronic", "publication"}},
    {RESULT_REASON_KEY, RESULT_REASON_KEY, RESULT_REASON_LABEL, .type = ENTERED_TEXT,
     .is_informational = true},
    {PAPER_REASON_KEY, PAPER_REASON_KEY, PAPER_REASON_LABEL, .type = ENTERED_TEXT,
     .is_informational = true},
    {NUMBER_REASON_KEY, NUMBER_REASON_KEY, NUMBER_REASON_LABEL, .type = ENTERED_TEXT,
     .is_informational = true},
    {FEE_REASON_KEY, FEE_REASON_KEY, FEE_REASON_LABEL, .type = ENTERED_TEXT,
     .is_informational = true},
    {"note_no", "books.note_no", "借据", .type = ENTERED_TEXT, .is_informational = true},
    {"balance", "books.principal", "本金余额", .type = ENTERED_TEXT, .is_informational = true},
    {"balance.interest", "books.interest", "欠息", .type = ENTERED_TEXT, .is_informational = true},
    {"balance.penalty", "books.penalty", "罚息", .type = ENTERED_TEXT, .is_informational = true},
    {"balance.compound", "books.compound", "复利", .type = ENTERED_TEXT, .is_informational = true},
    {"balance.overdue", "books.overdue", "逾期本金", .type = ENTERED_TEXT, .is_informational = true},
    {"overdue_since", "books.overdue_since", "首次逾期日", .type = ENTERED_DATE,
     .is_informational = true},
    {"interest_complete", "books.complete", "欠息是否完整", .type = ENTERED_TEXT,
     .is_informational = true},
    {"value", "thing_value", "价值（元）", .type = ENTERED_MONEY, .is_informational = true},
    {"outcome", "auction_outcome", "结果", .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {AUCTION_SOLD_WORD, "流拍"}, .choice_codes = {"sold", "unsold"}},
    {"same_as", "same_thing", "同一财产", .type = ENTERED_ASSET, .is_informational = true},
    {"owner", "thing_owner", "所有人", .type = ENTERED_TEXT, .is_informational = true},
    {"rank", "freeze_rank", "顺位", .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {"首封", RANK_WAITING}, .choice_codes = {"first", "waiting"}},
    {"extent", "extent", EXTENT_LABEL, .type = ENTERED_CHOICE, .is_informational = true,
     .choice_labels = {EXTENT_WHOLE, EXTENT_PART}, .choice_codes = {"whole", "part"}},
    {TERM_REASON_KEY, TERM_REASON_KEY, TERM_REASON_LABEL, .type = ENTERED_TEXT,
     .is_informational = true},
    /* No form has the identifiers, which deadline/property_naming.h gives. */
    {"thing_id", "thing_id", "财产标识", .type = ENTERED_TEXT, .is_informational = true},
    {"freeze_id", "freeze_id", "查封标识", .type = ENTERED_TEXT, .is_informational = true},
    {"measure_id", "measure_id", "措施标识", .type = ENTERED_TEXT, .is_informational = true},
    {"same_id", "same_id", "另一财产的标识", .type = ENTERED_TEXT, .is_informational = true},
    /* No form has this one. The program reads it from the proof. */
    {PAPER_SAYS_KEY, PAPER_SAYS_KEY, "文书所载的二审结果", .type = ENTERED_TEXT,
     .is_informational = true},
};
// clang-format on
const size_t entered_forms_n = COUNT_OF(entered_forms),
             entered_members_n = COUNT_OF(entered_members);

const struct manual_entry_form *manual_entry_form_of_event(const char *event)
{
    for (size_t i = 0; i < COUNT_OF(entered_forms); i++)
        if (strcmp(entered_forms[i].event, event) == 0) return &entered_forms[i];
    for (size_t i = 0; i < COUNT_OF(row_forms); i++)
        if (strcmp(row_forms[i].event, event) == 0) return &row_forms[i];
    for (size_t i = 0; i < COUNT_OF(status_forms); i++)
        if (strcmp(status_forms[i].event, event) == 0) return &status_forms[i];
    for (size_t i = REVIEW_PREFERS_MANUAL_ENTRY; i < COUNT_OF(review_forms); i++)
        if (strcmp(review_forms[i].event, event) == 0) return &review_forms[i];
    for (size_t i = 0; i < PROPERTY_FORMS; i++)
        if (strcmp(property_forms[i].event, event) == 0) return &property_forms[i];
    return strcmp(typed_balance_form.event, event) == 0 ? &typed_balance_form : NULL;
}

bool manual_entry_form_is_about_property(const struct manual_entry_form *form)
{
    for (size_t i = 0; i < PROPERTY_FORMS; i++)
        if (form == &property_forms[i]) return true;
    return false;
}

const struct manual_entry_form *manual_entry_form_to_resolve_discrepancy(
    enum discrepancy_resolution_kind review)
{
    return &review_forms[review];
}

enum discrepancy_resolution_kind discrepancy_resolution_chosen_by_form(
    const struct manual_entry_form *form)
{
    enum discrepancy_resolution_kind review = REVIEW_CONFIRMS_SHORTFALL;
    while (review > REVIEW_NONE && form != &review_forms[review]) review--;
    return review;
}

const struct manual_entry_form *review_form_for_sale_or_write_off(struct bytes status)
{
    for (size_t i = 0; i < COUNT_OF(status_forms); i++)
        if (bytes_eq(bytes_str(status_forms[i].title), status)) return &status_forms[i];
    return NULL;
}

const char *manual_entry_requested_record(const json_t *entry)
{
    const struct manual_entry_form *form =
        manual_entry_form_of_event(json_member_str(entry, "event"));
    for (size_t i = 0; i < COUNT_OF(status_forms); i++)
        if (form == &status_forms[i]) return form->title;
    return form == &typed_balance_form ? form->title : NULL;
}

static const struct manual_entry_field *find_field_definition(struct bytes key)
{
    const struct manual_entry_field *m = entered_members;
    while (m < entered_members + entered_members_n && !bytes_eq(bytes_str(m->key), key)) m++;
    assert(m < entered_members + entered_members_n);
    return m;
}

const struct manual_entry_field *manual_entry_field_by_key(const char *key)
{
    return find_field_definition(bytes_str(key));
}

bool manual_entry_form_next_field(struct bytes *rest, struct manual_form_field_spec *out)
{
    if (rest->n == 0) return false;
    const struct bytes word = bytes_slice(*rest, 0, bytes_find(*rest, ' '));
    struct bytes       key = bytes_slice(word, 0, bytes_find(word, '='));
    struct bytes       label = bytes_slice(word, key.n + (key.n < word.n), word.n);
    *rest = bytes_slice(*rest, word.n + (word.n < rest->n), rest->n);
    *out = (struct manual_form_field_spec){.is_optional = bytes_find(key, '?') < key.n,
                                           .may_be_bank = bytes_find(key, '*') < key.n};
    key.n -= (size_t)out->is_optional + (size_t)out->may_be_bank;
    out->definition = find_field_definition(key);
    if (label.n == 0) label = bytes_str(out->definition->label);
    (void)snprintf(out->label, sizeof out->label, "%.*s", (int)label.n, (const char *)label.p);
    return true;
}
