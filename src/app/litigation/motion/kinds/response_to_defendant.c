/* The bank's responses to defendants' exhibits (质证意见) and to challenges of jurisdiction
 * (管辖权异议答辩意见). One motion answers all open documents of its kind.
 * LAW 民事诉讼法#71, #130 */
#include <stdio.h>

#include "app/case_participant_roster.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "app/litigation/motion/stored_motion.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/plaintiff_response_to_defendant.h"
#include "base/refusal.h"
#include "host/json_member.h"
#include "host/json_ref.h"

/* One filing answers at most PAPERS_MAX documents, so that it stays within the size limit even if
 * every answer gives reasons of the maximum length. */
enum { PAPERS_MAX = 20, REASONS_MAX = 3000, REASON_LINES_MAX = 40 };
enum { FIELD_TEXT_SIZE = 64 };

static const struct texts_per_kind_of_response {
    const char *documents_label, *no_documents_message, *template_name;
} response_wording[RESPONSE_KINDS] = {
    [RESPONSE_OPINION] = {"待质证的被告证据", "没有待质证的被告证据：法院转送后方可发表意见",
                          "forms/motion-opinion"},
    [RESPONSE_REPLY] = {"待答辩的管辖权异议", "没有待答辩的管辖权异议：法院尚未转送，或已作出裁定",
                        "forms/motion-reply"}};

/* --- defendants' documents that the bank has not answered ------------------------------------- */

/* Whether the exhibit's name, which the defendant typed, is safe to print. It must be valid text
 * and must not contain the keyword that places the bank's seal. */
static bool is_exhibit_name_printable(const struct motion_builder *d, const json_t *content)
{
    DEFER(form_fini) struct form form = {.body = content, .fonts = d->context->l->fonts};
    form_read_field(&form, &(struct form_field){"name", "名称", TYPED_TEXT, .max = 200});
    return json_object_get(form.values, "name") != NULL &&
           strstr(json_member_str(content, "name"), SEAL_MARK) == NULL;
}

/* Sets *out to a new string with the title of a defendant's document. The title includes the file
 * name under which the court stores the document, because two exhibits can have the same name. */
static enum gz_err make_defendant_document_title(const struct motion_builder           *d,
                                                 const struct filing                   *suit,
                                                 struct defendant_document_docket_entry f,
                                                 json_t                               **out)
{
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    DEFER(json_unref) json_t                      *content = NULL;
    const struct litigation_context               *l = d->context->l;
    const json_t *stored = docket_entry_stored_json(f.status, f.entry);
    const json_t *files = json_object_get(stored, "files");
    TRY(suit_as_filed_read(d->context->loaded, &held));
    const struct party_as_filed *party = suit_as_filed_party_of_docket_entry(&held, f.entry);
    const json_t *participant_list = suit_as_filed_participants_at(&held, f.entry)->stored;
    DEFER(json_unref) json_t *label = case_participant_display_name(
        participant_list, json_array_get(participant_list, (size_t)f.entry->party - 1));
    const char *who = party == NULL || label == NULL ? "" : json_string_value(label);
    if (plaintiff_response_kind_for_document(f) == RESPONSE_REPLY) {
        *out = json_sprintf("被告%s提出的管辖权异议", who);
        return GZ_OK;
    }
    TRY(read_defendant_submitted_text(l->bank, l->db, suit, files, &content));
    const struct bytes file = json_member_bytes(json_array_get(files, 0), "name");
    const int          stem = (int)bytes_find(file, '.');
    *out = is_exhibit_name_printable(d, content)
               ? json_sprintf("被告%s提交的“%s”（%.*s）", who, json_member_str(content, "name"),
                              stem, (const char *)file.p)
               : json_sprintf("被告%s提交的证据（%.*s）", who, stem, (const char *)file.p);
    return GZ_OK;
}

/* Fills d->kind_data with the defendants' documents that the bank has not answered yet, at most
 * PAPERS_MAX. Each item identifies the document (struct defendant_document_ref) and has a
 * "title". */
static enum gz_err find_unanswered_documents(struct motion_builder       *d,
                                             enum plaintiff_response_kind kind)
{
    DEFER(json_unref) json_t  *given = NULL;
    const struct suit_filings *filings;
    d->kind_data = json_array();
    TRY(loaded_suit_get_filings(d->context->loaded, &filings));
    const struct loaded_filing *suit = filings->first_instance;
    DOCKET_EACH(entry, &suit->status.progress.docket) {
        const struct defendant_document_docket_entry f = {suit->status.stored,
                                                          &suit->status.progress.docket, entry};
        json_t                                      *title = NULL;
        if (json_array_size(d->kind_data) == PAPERS_MAX) break;
        if (plaintiff_response_kind_for_document(f) != kind ||
            !forwarded_document_awaits_response(f))
            continue;
        if (given == NULL)
            TRY(motion_list_filed_responses(d->context->l, d->context->suit, &given));
        if (defendant_document_ref_find(given, defendant_document_ref_from_docket(f)) != NULL)
            continue;
        TRY(make_defendant_document_title(d, &suit->row, f, &title));
        json_t   *paper = defendant_document_ref_json(defendant_document_ref_from_docket(f));
        const int failed = json_object_set_new(paper, "title", title);
        if ((failed | json_array_append_new(d->kind_data, paper)) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- building the motion's form --------------------------------------------------------------- */

/* Adds one form field about the defendant's document at `index` in d->kind_data, and copies the
 * answer into that item. The field's key identifies the document, so that a redraft keeps the
 * answers. */
static enum gz_err add_response_form_field(struct motion_builder *d, size_t index,
                                           struct form_field field)
{
    json_t                             *paper = json_array_get(d->kind_data, index);
    const struct defendant_document_ref of = defendant_document_ref_decode(paper);
    const char                         *member = field.key;
    char                                key[FIELD_TEXT_SIZE], label[FIELD_TEXT_SIZE];
    (void)snprintf(key, sizeof key, "%s_%d_%lld", member, of.party_number,
                   (long long)of.document_number);
    (void)snprintf(label, sizeof label, "第%zu项%s", index + 1, field.label);
    field.key = key;
    field.label = label;
    TRY(motion_add_form_field(d, &field, NULL));
    json_t *answer = json_object_get(d->values, key);
    if (answer != NULL) json_object_set(paper, member, answer);
    return GZ_OK;
}

static enum gz_err add_opinion_fields_for_exhibit(struct motion_builder *d, size_t index)
{
    struct form_choice stances[OPINION_STANCES + 1] = {0};
    for (size_t i = 0; i < OPINION_STANCES; i++)
        stances[i] = (struct form_choice){opinion_stances[i].label, opinion_stances[i].code};
    for (size_t i = 0; i < OPINION_POINTS; i++)
        TRY(add_response_form_field(d, index,
                                    (struct form_field){opinion_points[i].code,
                                                        opinion_points[i].label, TYPED_CHOICE,
                                                        .choices = stances}));
    return GZ_OK;
}

static enum gz_err add_response_fields_for_document(struct motion_builder       *d,
                                                    enum plaintiff_response_kind kind, size_t index)
{
    static const struct form_choice requests[] = {
        {"请求驳回异议", NULL}, {"同意移送管辖", NULL}, {0}};
    const json_t *paper = json_array_get(d->kind_data, index);
    const json_t *fields = json_object_get(d->form, "fields");
    const size_t  first = json_array_size(fields);
    const bool    is_opinion = kind == RESPONSE_OPINION;
    TRY(is_opinion
            ? add_opinion_fields_for_exhibit(d, index)
            : add_response_form_field(
                  d, index,
                  (struct form_field){"request", "答辩请求", TYPED_CHOICE, .choices = requests}));
    json_object_set_new(json_array_get(fields, first), "heading",
                        json_sprintf("第%zu项：%s", index + 1, json_member_str(paper, "title")));
    return add_response_form_field(
        d, index,
        (struct form_field){"reasons", "理由", TYPED_LINES,
                            .is_optional = is_opinion && !evidence_opinion_has_objection(paper),
                            .hint = is_opinion ? "不认可或无法确认的，必须填写。"
                                               : "写明合同的管辖条款或其他管辖依据。",
                            .max = REASONS_MAX, .lines_max = REASON_LINES_MAX});
}

static enum gz_err set_response_form_instructions(struct motion_builder       *d,
                                                  enum plaintiff_response_kind kind)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(d->context->l->db, &feed));
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(&feed);
    json_object_set_new(
        d->form, "says",
        json_sprintf(
            "请先查阅被告的材料，再逐项填写。%s%s",
            json_array_size(d->kind_data) == PAPERS_MAX
                ? "每份意见至多 20 项，其余的请在提交后另行起草。"
                : "",
            court_accepts_filing_kind(rules, plaintiff_response_kind_code(kind))
                ? "提交后，法官和提交材料的被告可以查阅；材料已发送其他被告的，其他被告也可查阅。"
                : "该法院不在线接收此类意见：批准后请打印盖章，到法院窗口提交。"));
    return GZ_OK;
}

static enum gz_err build_response_form(struct motion_builder *d, enum plaintiff_response_kind kind)
{
    TRY(motion_check_suit_not_ended(d));
    if (motion_has_court_decided_suit(d))
        return refuse(d->why, GZ_CONFLICT, "法院已作出裁判或调解书，不再接收此类意见");
    TRY(find_unanswered_documents(d, kind));
    if (json_array_size(d->kind_data) == 0)
        return refuse(d->why, GZ_CONFLICT, response_wording[kind].no_documents_message);
    json_t *keys = json_array();
    motion_watch_fact_for_changes(d, response_wording[kind].documents_label, keys);
    for (size_t i = 0; i < json_array_size(d->kind_data); i++) {
        json_array_append_new(keys, defendant_document_ref_json(defendant_document_ref_decode(
                                        json_array_get(d->kind_data, i))));
        TRY(add_response_fields_for_document(d, kind, i));
    }
    return set_response_form_instructions(d, kind);
}

/* --- writing the motion's text ---------------------------------------------------------------- */

/* Returns the bank's response to one document as a new array of lines: whether the bank accepts the
 * exhibit, or what it requests on jurisdiction, and then the reasons. */
static json_t *format_response_to_defendant_document(const json_t *document)
{
    DEFER(json_unref) json_t *stances = evidence_opinion_text(document);
    const char               *request = json_member_str(document, "request");
    json_t                   *lines = json_array();
    const json_t             *reason;
    size_t                    i;
    json_array_append_new(
        lines, json_sprintf("%s。", request[0] != 0 ? request : json_string_value(stances)));
    json_array_foreach(json_object_get(document, "reasons"), i, reason)
        json_array_append_new(
            lines, json_sprintf("%s%s", i == 0 ? "理由：" : "", json_string_value(reason)));
    return lines;
}

/* Encodes the bank's response to one defendant's document for the filing data. Comments on an
 * exhibit have separate answer fields, while a reply on jurisdiction is only text. */
static json_t *encode_response_for_court_filing(enum plaintiff_response_kind kind,
                                                const json_t *document, const json_t *statement)
{
    json_t       *response = defendant_document_ref_json(defendant_document_ref_decode(document));
    const json_t *text = kind == RESPONSE_REPLY ? statement : json_object_get(document, "reasons");
    for (size_t i = 0; kind == RESPONSE_OPINION && i < OPINION_POINTS; i++)
        json_object_set(response, opinion_points[i].code,
                        json_object_get(document, opinion_points[i].code));
    if (json_array_size(text) > 0)
        json_object_set_new(response, "text", motion_join_texts(text, NULL, "\n"));
    return response;
}

static enum gz_err write_response_motion(struct motion_builder       *d,
                                         enum plaintiff_response_kind kind)
{
    json_t       *responses = json_array(), *lines = json_array();
    const json_t *paper;
    size_t        i;
    json_array_foreach(d->kind_data, i, paper) {
        DEFER(json_unref) json_t *statement = format_response_to_defendant_document(paper);
        const char               *title = json_member_str(paper, "title");
        json_array_append_new(responses, encode_response_for_court_filing(kind, paper, statement));
        json_array_append_new(lines, json_sprintf("%zu. 对%s的意见：", i + 1, title));
        json_array_extend(lines, statement);
        motion_show_figure_to_reviewer(d, title, NULL, motion_join_texts(statement, NULL, " "));
    }
    motion_set_filing_field(d, "responses", responses);
    return motion_add_templated_document(d, plaintiff_response_kind_code(kind),
                                         response_wording[kind].template_name,
                                         json_pack("{s:o}", "reasons", lines));
}

/* --- commenting on defendants' exhibits, and answering challenges of jurisdiction ------------- */

static enum gz_err build_opinion_on_exhibits_form(struct motion_builder *d)
{
    return build_response_form(d, RESPONSE_OPINION);
}

static enum gz_err compose_opinion_on_exhibits(struct motion_builder *d)
{
    json_object_set_new(
        d->text, "says",
        json_sprintf("对被告的 %zu 份证据发表质证意见", json_array_size(d->kind_data)));
    motion_add_reviewer_warning(
        d, json_string("已认可的事项，法院可以据此认定事实，此后一般不能反悔。"));
    return write_response_motion(d, RESPONSE_OPINION);
}

static enum gz_err build_jurisdiction_reply_form(struct motion_builder *d)
{
    return build_response_form(d, RESPONSE_REPLY);
}

static enum gz_err write_jurisdiction_reply(struct motion_builder *d)
{
    json_object_set_new(d->text, "says",
                        json_sprintf("对 %zu 份管辖权异议提出答辩", json_array_size(d->kind_data)));
    return write_response_motion(d, RESPONSE_REPLY);
}

const struct motion_kind_definition opinion_rules = {RESPONSE_OPINION_CODE, "质证意见",
                                                     "发表质证意见", build_opinion_on_exhibits_form,
                                                     compose_opinion_on_exhibits};
const struct motion_kind_definition reply_rules = {RESPONSE_REPLY_CODE, "对管辖权异议的答辩意见",
                                                   "答辩管辖权异议", build_jurisdiction_reply_form,
                                                   write_jurisdiction_reply};
