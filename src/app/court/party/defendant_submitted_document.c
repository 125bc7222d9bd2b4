#include "app/court/party/defendant_submitted_document.h"

#include "app/court/answer/statement_of_defence.h"
#include "app/court/filing/decoded_suit.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/party_domicile.h"
#include "litigation/court_filing_json.h"

enum { NAME_MAX_CHARACTERS = 60, ITEM_MAX = 9999, MONTHS_MAX = 360 };
enum { ADDRESS_MAX_CHARACTERS = 200, PHONE_DIGITS_MIN = 7, PHONE_DIGITS_MAX = 20 };
enum { APPEAL_REASONS_MAX = 10000 /* in characters */ };

/* Each of the following tables of choices is indexed by the values of the matching enum. */
static const struct form_choice paper_kinds[] = {
    {"答辩状", "answer"},          {"管辖权异议申请书", "challenge"},
    {"质证意见", "dispute"},       {"证据", "evidence"},
    {"调解方案", "offer"},         {"申请书", "request"},
    {"送达地址确认书", "address"}, {"调解意见", "settlement_reply"},
    {"上诉状", "appeal"}};
static const struct form_choice requests[] = {{"申请鉴定", "appraisal"},
                                              {"申请延期", "postponement"},
                                              {"申请证人出庭", "witness"},
                                              {"申请调查取证", "order"},
                                              {0}};
static const struct form_choice points[] = {
    {"真实性", "true"}, {"合法性", "lawful"}, {"关联性", "relevant"}, {0}};
const struct form_choice online_step_choices[] = {{"送达", "service"},      {"调解", "mediation"},
                                                  {"证据交换", "exchange"}, {"询问", "inquiry"},
                                                  {"庭审", "hearing"},      {0}};

const char *defendant_document_kind_name(enum defendant_document_kind kind)
{
    return paper_kinds[kind].code;
}

const char *defendant_document_kind_label(enum defendant_document_kind kind)
{
    return paper_kinds[kind].word;
}

const char *party_request_kind_label(enum party_request_kind request_kind)
{
    return requests[request_kind].word;
}

const char *dispute_point_label(enum evidence_dispute_point point)
{
    return points[point].word;
}

const char *online_litigation_step_code(enum online_litigation_step step)
{
    return online_step_choices[step].code;
}

const char *online_litigation_step_label(enum online_litigation_step step)
{
    return online_step_choices[step].word;
}

const char *online_litigation_consent_code(enum online_litigation_consent consent)
{
    static const char *const names[] = {"unsaid", "on", "off", "asked"};
    return names[consent];
}

/* Returns the index of the choice with this code, or -1. */
static int find_choice(const struct form_choice *choices, const char *code)
{
    for (int i = 0; choices[i].word != NULL; i++)
        if (strcmp(choices[i].code, code) == 0) return i;
    return -1;
}

static int find_dispute_point(const char *code)
{
    return find_choice(points, code);
}

/* Converts a JSON list of codes to a bit set; `find` gives each code's bit position. Returns 0 if
 * the list is empty or has an unknown or repeated code. */
static unsigned codes_to_bit_set(const json_t *list, int (*find)(const char *code))
{
    unsigned bits = 0;
    JSON_EACH(item, list) {
        const char *code = json_string_value(item);
        const int   index = code == NULL ? -1 : find(code);
        if (index < 0 || (bits & STEP_BIT(index)) != 0) return 0;
        bits |= STEP_BIT(index);
    }
    return bits;
}

static enum gz_err require_positive_integer_field(struct form_value *v)
{
    return v->number == 0 ? form_reject_value(v, "须大于 0")
                          : form_set_value(v, json_integer(v->number));
}

#define READ_FIELD(form, ...) form_read_field(form, &(struct form_field){__VA_ARGS__})

/* Validates a phone number that may be foreign. The standard phone field accepts only mainland
 * Chinese numbers. */
static enum gz_err check_international_phone(struct form_value *v)
{
    size_t digits = 0, signs = 0;
    for (size_t i = 0; i < v->text.n; i++) {
        digits += v->text.p[i] >= '0' && v->text.p[i] <= '9';
        signs += v->text.p[i] == '+' || v->text.p[i] == '-' || v->text.p[i] == ' ';
    }
    if (digits + signs == v->text.n && digits >= PHONE_DIGITS_MIN && digits <= PHONE_DIGITS_MAX)
        return GZ_OK;
    return form_reject_value(v, "有误：请用半角数字填写一个完整的号码，境外号码以 + 和区号开头");
}

static void read_contact_fields(bool is_on_paper, struct form *form)
{
    READ_FIELD(form, "address", "送达地址", .max = ADDRESS_MAX_CHARACTERS);
    READ_FIELD(form, "receiver", "收件人", .is_optional = true, .max = NAME_MAX_CHARACTERS);
    READ_FIELD(form, "phone", "联系电话", .is_optional = is_on_paper,
               .check = check_international_phone);
    READ_FIELD(form, "employer", "工作单位", .is_optional = true);
}

/* Reads the fields of a notice of appeal. LAW 民事诉讼法#172 says what it must contain. */
static void read_appeal_fields(bool is_on_paper, struct form *form)
{
    READ_FIELD(form, "relief", "上诉请求", .type = TYPED_LONG, .max = DEFENCE_TEXT_MAX,
               .is_optional = is_on_paper);
    READ_FIELD(form, "text", "上诉理由", .type = TYPED_LONG, .max = APPEAL_REASONS_MAX,
               .is_optional = is_on_paper);
}

static void read_document_form_fields(enum defendant_document_kind kind, bool is_on_paper,
                                      struct form *form)
{
    const bool is_evidence = kind == PARTY_PAPER_EVIDENCE, is_offer = kind == PARTY_PAPER_OFFER;
    if (is_evidence) READ_FIELD(form, "name", "证据名称", .max = NAME_MAX_CHARACTERS);
    if (is_evidence || kind == PARTY_PAPER_DISPUTE)
        READ_FIELD(form, "item", "原告证据的序号", .type = TYPED_WHOLE, .max = ITEM_MAX,
                   .is_optional = is_evidence, .check = require_positive_integer_field);
    if (kind == PARTY_PAPER_REQUEST)
        READ_FIELD(form, "what", "申请事项", .type = TYPED_CHOICE, .choices = requests);
    if (is_offer) {
        READ_FIELD(form, "months", "分期月数", .type = TYPED_WHOLE, .max = MONTHS_MAX,
                   .is_optional =
                       form_trim_whitespace(json_member_bytes(form->body, "monthly")).n == 0,
                   .check = require_positive_integer_field);
        READ_FIELD(form, "monthly", "每月还款金额", .type = TYPED_MONEY,
                   .is_optional = json_object_get(form->values, "months") == NULL);
    }
    READ_FIELD(form, "text",
               is_evidence ? "证明内容"
               : is_offer  ? "调解方案"
                           : "理由",
               .type = TYPED_LONG, .max = DEFENCE_TEXT_MAX,
               .is_optional = is_on_paper || kind == PARTY_PAPER_ANSWER ||
                              json_object_get(form->values, "months") != NULL);
}

/* Reads a defendant's yes or no to a proposed settlement. A yes may have no text, because a
 * condition added to it would change the terms. */
static enum gz_err read_settlement_reply(const json_t *body, struct form *form, struct buf *why)
{
    const json_t *agrees = json_object_get(body, "agrees");
    READ_FIELD(form, "request", "调解申请的编号", .max = FILING_REFERENCE_MAX);
    READ_FIELD(form, "text", "理由", .type = TYPED_LONG, .max = DEFENCE_TEXT_MAX,
               .is_optional = true);
    TRY(form_finish_and_report_errors(form, why));
    if (!json_is_boolean(agrees)) return refuse(why, GZ_MALFORMED, "请选择同意或者不同意");
    if (json_is_true(agrees) && json_object_get(form->values, "text") != NULL)
        return refuse(why, GZ_MALFORMED, "同意不能附加条件：要改方案的，请选择不同意，并写明理由");
    if (form->author == FORM_BY_STAFF && json_member_bool(body, "is_in_court"))
        TRY(json_put(form->values, "is_in_court", json_true()));
    return json_put(form->values, "agrees", json_boolean(json_is_true(agrees)));
}

enum gz_err submitted_document_parse_form(enum defendant_document_kind kind, const json_t *body,
                                          bool is_on_paper, json_t **out, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = body,
                                         .author = is_on_paper ? FORM_BY_STAFF : FORM_BY_PARTY};
    json_t *denied = kind == PARTY_PAPER_DISPUTE ? json_object_get(body, "points") : NULL;
    json_t *rows = kind == PARTY_PAPER_EVIDENCE ? json_object_get(body, "rows") : NULL;
    if (json_is_null(rows) || (json_is_array(rows) && json_array_size(rows) == 0)) rows = NULL;
    if (kind == PARTY_PAPER_ADDRESS) read_contact_fields(is_on_paper, &form);
    else if (kind == PARTY_PAPER_APPEAL) read_appeal_fields(is_on_paper, &form);
    else if (kind == PARTY_PAPER_SETTLEMENT) TRY(read_settlement_reply(body, &form, why));
    else read_document_form_fields(kind, is_on_paper, &form);
    TRY(form_finish_and_report_errors(&form, why));
    if (kind == PARTY_PAPER_DISPUTE && codes_to_bit_set(denied, find_dispute_point) == 0)
        return refuse(why, GZ_MALFORMED, "请在真实性、合法性、关联性中至少选择一项，且不要重复");
    if (rows != NULL && codes_to_bit_set(rows, defence_find_complaint_row_index) == 0)
        return refuse(why, GZ_MALFORMED, "证据所针对的起诉状栏目有误：请重新选择");
    DEFER(json_unref) json_t *content =
        json_pack("{s:s, s:O*, s:O*}", "kind", defendant_document_kind_name(kind), "points", denied,
                  "rows", rows);
    if (json_object_update(content, form.values) != 0) return GZ_MEMORY;
    *out = json_incref(content);
    return GZ_OK;
}

struct submitted_document_content submitted_document_content_decode(const json_t *json)
{
    const int                         what = find_choice(requests, json_member_str(json, "what"));
    struct submitted_document_content c = {
        .json = json,
        .text = json_member_str(json, "text"),
        .name = json_member_str(json, "name"),
        .complaint_rows = json_object_get(json, "rows"),
        .answer = json_object_get(json, "answer"),
        .evidence_item = json_member_int(json, "item"),
        .dispute_grounds = codes_to_bit_set(json_object_get(json, "points"), find_dispute_point),
        .request_kind = what < 0 ? REQUEST_APPRAISAL : (enum party_request_kind)what,
        .months = (int)json_member_int(json, "months"),
        .request = json_member_str(json, "request"),
        .agrees = json_member_bool(json, "agrees"),
        .is_in_court = json_member_bool(json, "is_in_court"),
        .relief = json_member_str(json, "relief"),
        .against = json_member_str(json, "against")};
    c.contact = (struct defence_contact){
        json_member_str(json, "address"), json_member_str(json, "receiver"),
        json_member_str(json, "phone"), json_member_str(json, "employer")};
    (void)!money_decode(bytes_str(json_member_str(json, "monthly")), &c.monthly);
    return c;
}

bool document_gives_address_outside_mainland(const struct submitted_document *p)
{
    return p->machine_state.kind == PARTY_PAPER_ADDRESS &&
           address_is_outside_mainland_china(bytes_str(p->content.contact.address));
}

struct date submitted_document_forward_deadline(const struct submitted_document *p)
{
    return period_end_moved_to_working_day(p->machine_state.received_on, PARTY_FORWARD_DAYS).date;
}

json_t *submitted_document_title(const struct submitted_document *p)
{
    switch (p->machine_state.kind) {
    case PARTY_PAPER_DISPUTE:
        return json_sprintf("对原告证据%lld的质证意见", (long long)p->content.evidence_item);
    case PARTY_PAPER_EVIDENCE: return json_sprintf("证据：%s", p->content.name);
    case PARTY_PAPER_REQUEST: return json_string(party_request_kind_label(p->content.request_kind));
    case PARTY_PAPER_SETTLEMENT:
        return json_sprintf("调解意见：%s", p->content.agrees ? "同意" : "不同意");
    default: return json_string(defendant_document_kind_label(p->machine_state.kind));
    }
}

json_t *submitted_document_labelled_title(const struct submitted_document *p)
{
    return p->machine_state.kind == PARTY_PAPER_EVIDENCE
               ? json_sprintf("%s：%s", p->exhibit, p->content.name)
               : submitted_document_title(p);
}

json_t *submitted_document_json(const struct submitted_document *p)
{
    static const char *const rulings[] = {[PARTY_GRANTED] = "granted", [PARTY_REFUSED] = "refused"};
    const struct defendant_document *s = &p->machine_state;
    return JSON_OBJECT_OF(
        PUT("number", s->number), PUT("kind", defendant_document_kind_name(s->kind)),
        PUT("title", submitted_document_title(p)), PUT("content", p->content.json),
        PUT("by", p->submitted_by), PUT("is_on_paper", p->is_hard_copy),
        PUT("came_on", s->received_on), PUT("received_at", p->received_at),
        PUT("is_late", s->is_late), PUT("is_after_answer", s->is_after_answer),
        PUT_IF(s->is_sent, "sent_at", p->sent_at),
        PUT_IF(defendant_document_awaits_forwarding(s), "forward_by",
               submitted_document_forward_deadline(p)),
        PUT_IF_ANY("ruling", rulings[s->ruling]),
        PUT_IF_ANY("reason", p->reason[0] == 0 ? NULL : p->reason), PUT("sm3", s->sm3),
        PUT("media_type", p->file.media_type), PUT("size", p->file.size),
        PUT("receipt", p->receipt), PUT("receipt_id", p->receipt_id),
        PUT("label", submitted_document_labelled_title(p)), PUT("is_shared", p->is_shared),
        PUT_IF(p->is_certificate, "is_certificate", json_true()));
}
