#include "app/robot/downloaded_document_ocr.h"

#include <string.h>

#include "app/loan/confirm_ocr_from_records.h"
#include "app/loan/split_scan_into_documents.h"
#include "app/record/robot_collected_data.h"
#include "base/content_type.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The context for OCR of one downloaded document: where it came from, and where the data read from
 * it goes. */
struct single_document_ocr_context {
    const struct values_read_from_pages_and_scans *output;
    const char                                    *system;
    /* The document's source: {"page", "at" (time), "picture" (screenshot)}. */
    json_t                                        *origin;
    /* The advice that the user sees next to values that OCR read with low confidence. */
    const char                                    *low_confidence_advice;
    bool is_unrecorded; /* The document is not yet recorded as evidence. */
};

/* --- reporting OCR fields that were read with low confidence ---------------------------------- */

static enum gz_err add_ocr_field_to_doubtful_values(const struct single_document_ocr_context *s,
                                                    const char *name, const json_t *text)
{
    json_t *row = json_pack("{s:s, s:O, s:s, s:s}", "label", name, "value", text, "remedy",
                            s->low_confidence_advice, "system", s->system);
    json_object_update(row, s->origin);
    return json_append(s->output->unconverted_values, row);
}

static enum gz_err report_ocr_field_if_low_confidence(const struct single_document_ocr_context *s,
                                                      const json_t *field)
{
    const json_t *text = json_object_get(field, "text");
    if (json_string_length(text) == 0 || recognition_field_is_confident(field)) return GZ_OK;
    return add_ocr_field_to_doubtful_values(s, json_member_str(field, "name"), text);
}

/* Takes a document's OCR fields, {name: field}, and returns a new {name: text} with only the values
 * that were read with certainty. */
static json_t *select_confident_ocr_values(json_t *ocr_fields)
{
    json_t       *values = json_object();
    const char   *name;
    const json_t *field;
    json_object_foreach(ocr_fields, name, field)
        if (*json_member_str(field, "text") != 0 && recognition_field_is_confident(field))
            json_object_set(values, name, json_object_get(field, "text"));
    return values;
}

/* Adds the values that OCR read from an identity document to the collected data. If the ID number
 * is doubtful and the document is already recorded as evidence, the number is corrected by matching
 * it against the loan's parties. Nobody reviews such a document, so one misread character would
 * otherwise discard all its content. New documents are left for a person to review. */
static enum gz_err add_document_to_collected_data(const struct single_document_ocr_context *s,
                                                  const struct loan_facts                  *f,
                                                  const struct identity_document_type      *kind,
                                                  json_t *ocr_fields)
{
    DEFER(json_unref) json_t  *values = select_confident_ocr_values(ocr_fields);
    DEFER(buf_fini) struct buf of = {0};
    struct bytes               number = json_member_bytes(values, kind->number_field);
    if (number.n == 0 && !s->is_unrecorded)
        number = scan_correct_misread_id_number(
            f, kind, json_member_bytes(values, kind->name_field),
            json_member_bytes(json_object_get(ocr_fields, kind->number_field), "text"));
    TRY(buf_add(&of, number));
    TRY(buf_add_byte(&of, 0));
    return add_values_read_from_page_or_scan(s->output, collected_item_type_name(kind->page_type),
                                             (const char *)of.p, s->system, s->origin,
                                             json_incref(values));
}

/* Adds the values of each identity card or business licence in the file to the collected data of
 * that document's holder. Values that OCR read with low confidence are reported for a person to
 * check. */
static enum gz_err add_id_cards_and_licences(const struct single_document_ocr_context *s,
                                             const struct loan_facts *f, json_t *ocr_result)
{
    recognition_drop_doubtful_scope(ocr_result);
    const enum ocr_document_type of_file =
        ocr_document_type_from_name(json_member_bytes(ocr_result, "kind"));
    DEFER(json_unref) json_t *sheet =
        scan_group_ocr_fields_by_document(json_object_get(ocr_result, "fields"));
    const char                        *place, *name;
    json_t                            *paper, *field;
    struct single_document_ocr_context further = *s;
    if (sheet == NULL) return GZ_MEMORY;
    further.low_confidence_advice = s->is_unrecorded
                                        ? "文件中还有另一份材料：请在“识别待确认”中对照图片核对"
                                        : "文件中还有另一份材料：请对照影像核实其归属";
    scan_confirm_unclear_fields_from_records(f, ocr_result);
    json_object_foreach(sheet, place, paper) {
        const struct identity_document_type *kind =
            scan_identity_document_type(of_file, place, paper);
        if (kind == NULL && *place == 0) continue;
        json_object_foreach(paper, name, field)
            TRY(report_ocr_field_if_low_confidence(*place == 0 ? s : &further, field));
        if (kind != NULL) TRY(add_document_to_collected_data(s, f, kind, paper));
    }
    return GZ_OK;
}

/* --- extracting the guarantee clauses from a contract ----------------------------------------- */

static enum gz_err append_without_whitespace(const char *text, struct buf *out)
{
    for (const char *at = text; *at != 0; at++)
        if (strchr(" \t\r\n", *at) == NULL) TRY(buf_add_byte(out, (uint8_t)*at));
    return buf_add_byte(out, 0);
}

/* Finds the sentence that contains this identity number and mentions a guarantee (保证). The next
 * sentence is included if it states the guarantee period. The result is empty if there is no such
 * sentence. */
static struct bytes find_guarantee_clause(const char *text, const char *number)
{
    static const char stop[] = "。", goes_on[] = "。保证期间";
    for (const char *at = strstr(text, number); at != NULL; at = strstr(at + 1, number)) {
        const char *from = text, *end = strstr(at, stop);
        for (const char *next = strstr(from, stop); next != NULL && next < at;
             next = strstr(from, stop))
            from = next + strlen(stop);
        if (end != NULL && strncmp(end, goes_on, strlen(goes_on)) == 0)
            end = strstr(end + strlen(stop), stop);
        const struct bytes sentence = {(const uint8_t *)from,
                                       end == NULL ? strlen(from) : (size_t)(end - from)};
        if (memmem(sentence.p, sentence.n, "保证", strlen("保证")) != NULL) return sentence;
    }
    return (struct bytes){0};
}

/* Checks that OCR was confident about the guarantee's type (general or joint) and period, where one
 * wrong word would change the guarantee. If not, reports the doubtful field and sets *is_sure to
 * false. */
static enum gz_err check_guarantee_ocr_confidence(const struct single_document_ocr_context *s,
                                                  const json_t *fields, bool *is_sure)
{
    static const char *const about[] = {"保证方式", "保证期间"};
    JSON_EACH(field, fields) {
        const char *name = json_member_str(field, "name");
        if ((strcmp(name, about[0]) != 0 && strcmp(name, about[1]) != 0) ||
            recognition_field_is_confident(field) || json_member_str(field, "text")[0] == 0)
            continue;
        *is_sure = false;
        TRY(add_ocr_field_to_doubtful_values(s, name, json_object_get(field, "text")));
    }
    return GZ_OK;
}

/* Returns whether the document is a separate guarantee contract (保证合同, 最高额保证合同) rather
 * than the loan contract. */
static bool is_separate_guarantee_contract(const struct single_document_ocr_context *s,
                                           const char                               *text)
{
    enum { TITLE_MAX = 200 };
    static const char title[] = "保证合同";
    return strstr(json_member_str(s->origin, "page"), title) != NULL ||
           memmem(text, strnlen(text, TITLE_MAX), title, strlen(title)) != NULL;
}

static enum gz_err extract_guarantees_from_contract(const struct single_document_ocr_context *s,
                                                    const json_t *ocr_result)
{
    bool                       is_sure = true;
    DEFER(buf_fini) struct buf text = {0};
    const json_t              *cards = s->output->pages;
    /* The size is read before the loop, because the loop appends to the array. */
    const size_t               n = json_array_size(cards);
    TRY(check_guarantee_ocr_confidence(s, json_object_get(ocr_result, "fields"), &is_sure));
    if (!is_sure) return GZ_OK;
    TRY(append_without_whitespace(json_member_str(ocr_result, "text"), &text));
    for (size_t i = 0; i < n; i++) {
        const json_t *card = json_array_get(cards, i);
        const char   *number = collected_item_get_value(card, "证件号码");
        if (!collected_item_has_type(card, CARD_GUARANTOR) || number[0] == 0) continue;
        const struct bytes clause = find_guarantee_clause((const char *)text.p, number);
        if (clause.n == 0) continue;
        json_t *clause_values = json_pack("{s:s%}", "保证条款", clause.p, clause.n);
        if (is_separate_guarantee_contract(s, (const char *)text.p))
            json_object_set_new(clause_values, "保证合同", json_string("另有合同"));
        TRY(add_values_read_from_page_or_scan(s->output, collected_item_type_name(CARD_GUARANTEE),
                                              number, s->system, s->origin, clause_values));
    }
    return GZ_OK;
}

/* --- reading one downloaded file by OCR ------------------------------------------------------- */

/* Decides whether a downloaded document is worth OCR, which takes a second per page. A suit needs
 * the guarantee clauses from a contract, a firm's type from its licence, and a sole trader's
 * address from the identity card. Images that are not yet recorded as evidence are always read,
 * since they may belong to someone else. */
static bool is_document_needed_for_suit(const json_t *collected_items, const json_t *file,
                                        bool is_pdf)
{
    const char   *name = json_member_str(file, "page");
    const json_t *loan = collected_first_item_of_type(collected_items, CARD_LOAN);
    const char   *kind = loan == NULL ? "" : collected_item_get_value(loan, "被告种类");
    const bool    is_known = json_member_str(file, "known")[0] != 0 && kind[0] != 0;
    if (is_pdf)
        return strstr(name, "合同") != NULL && strstr(name, "授权") == NULL &&
               collected_first_item_of_type(collected_items, CARD_GUARANTOR) != NULL;
    if (strstr(name, "背面") != NULL) return false;
    if (is_known && strstr(name, "执照") != NULL) return strcmp(kind, "firm") == 0;
    if (is_known && strstr(name, "身份证") != NULL) return strcmp(kind, "trader") == 0;
    return true;
}

static enum gz_err open_ocr_engine(struct document_ocr_reader *r, struct buf *why)
{
    DEFER(buf_fini) struct buf rules = {0};
    TRY(recognition_open(r->engine, 1, &r->r, why));
    if (*r->rules == 0) return GZ_OK;
    TRY(file_read(r->rules, YAML_SIZE_MAX, &rules));
    return recognition_set_rules(r->r, buf_bytes(&rules), why);
}

/* Opens the OCR engine unless it is already open. A failure is retried on the next call, since the
 * engine may be installed while the server runs. Until then, staff type in the documents'
 * content. */
static bool ensure_ocr_engine_open(struct document_ocr_reader *r)
{
    DEFER(buf_fini) struct buf why = {0};
    if (r->r != NULL || open_ocr_engine(r, &why) == GZ_OK) return true;
    if (!r->is_missing)
        log_line(LOG_WARNING, "robot", "papers of the archive are not read: %.*s", (int)why.n,
                 why.n == 0 ? "" : (const char *)why.p);
    ocr_reader_close(r);
    r->is_missing = true;
    return false;
}

void ocr_reader_close(struct document_ocr_reader *r)
{
    if (r->r != NULL) recognition_close(&r->r);
}

/* Adds the identity cards and licences that OCR read to the collected data, and matches them to the
 * loan's parties. If the loan cannot be read, they are added without matching. */
static enum gz_err add_id_documents_matched_to_parties(
    const struct ocr_context_for_loan_documents *r, const struct single_document_ocr_context *s,
    json_t *ocr_result)
{
    DEFER(key_gate_leave) struct key_gate   *gate = key_gate_enter(r->task_context->bank->gate);
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *refusal = NULL;
    const enum gz_err e = loan_facts_read(r->task_context->bank, r->task_context->db, true,
                                          r->contract_no, &f, &refusal);
    return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY
               ? e
               : add_id_cards_and_licences(s, &f, ocr_result);
}

enum gz_err ocr_file_into_collected_data(const struct ocr_context_for_loan_documents *r,
                                         const json_t *file, struct bytes content)
{
    struct document_ocr_reader *reader = r->reader;
    DEFER(json_unref) json_t   *read = NULL, *contract = NULL;
    DEFER(buf_fini) struct buf  why = {0};
    DEFER(json_unref) json_t   *place =
        json_pack("{s:O, s:O, s:O}", "page", json_object_get(file, "page"), "at",
                  json_object_get(file, "at"), "picture", json_object_get(file, "picture"));
    const bool is_pdf = strcmp(content_type_of(content), "application/pdf") == 0;
    const bool is_new = *json_member_str(file, "known") == 0;
    /* Choose the advice shown beside doubtful OCR values. For a scan that is not yet recorded as
     * evidence, it sends the user to the manual review queue. */
    const struct single_document_ocr_context s = {
        r->output, json_member_str(file, "system"), place,
        is_new ? "本项图像识别结果存疑：请在“识别待确认”中对照图片核对"
               : "本项图像识别结果存疑：请对照影像核实，再在“当事人和担保”中填写",
        is_new};
    if (!is_document_needed_for_suit(r->output->pages, file, is_pdf) ||
        !ensure_ocr_engine_open(reader))
        return GZ_OK;
    const enum gz_err e =
        is_pdf
            ? extract_fields_by_own_and_contract_rules(reader->r, content, &read, &contract, &why)
            : recognition_extract_file_fields(reader->r, content, RECOGNITION_UNKNOWN, &read, &why);
    if (e == GZ_OK && is_new &&
        json_object_set(r->ocr_results, json_member_str(file, "sm3"), read) != 0)
        return GZ_MEMORY;
    /* Return temporary errors, so that the robots' results are processed again later. */
    if (e == GZ_MEMORY || e == GZ_BUSY) return e;
    if (e == GZ_OK)
        return is_pdf ? extract_guarantees_from_contract(&s, contract)
                      : add_id_documents_matched_to_parties(r, &s, read);
    log_line(LOG_WARNING, "robot", "a paper of the archive cannot be read: %s", err_name(e));
    return GZ_OK;
}
