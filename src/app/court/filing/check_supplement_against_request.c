#include "app/court/filing/check_supplement_against_request.h"

#include <stdio.h>

#include "app/court/filing_json_helpers.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/verify/report_fixing.h"
#include "base/date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/lenient_text_compare.h"

enum { NOTE_SIZE = 2048 };
enum supplement_check_result { SUPPLEMENT_MISSING, SUPPLEMENT_UNCHECKED, SUPPLEMENT_RECEIVED };

/* The interim result of checking whether a supplement fixes one of the defects that the court
 * named. */
struct defect_fix_check_result {
    enum supplement_check_result result;
    char                         note[NOTE_SIZE];
    json_t                      *files;
};

static void improve_defect_check_result(struct defect_fix_check_result *check,
                                        enum supplement_check_result result, const char *note)
{
    if (result < check->result) return;
    check->result = result;
    (void)snprintf(check->note, sizeof check->note, "%s", note);
}

static bool is_new_file(const struct supplement_comparison_input *in, const char *digest)
{
    return digest[0] != 0 && json_object_get(in->earlier_files, digest) == NULL;
}

/* --- checking the supplement's documents ------------------------------------------------------ */

static void name_new_file(struct filed_document file, struct defect_fix_check_result *check)
{
    (void)json_array_append_new(check->files,
                                json_pack("{s:s, s:s}", "name", file.name, "sm3", file.sm3));
}

static void mark_defect_fixed_if_file_is_new(const struct supplement_comparison_input *in,
                                             struct filed_document file, bool is_new,
                                             struct defect_fix_check_result *check)
{
    const struct bytes at = bytes_str(json_member_str(in->earlier_files, file.sm3));
    struct date        day;
    char               note[NOTE_SIZE];
    if (is_new) {
        improve_defect_check_result(check, SUPPLEMENT_RECEIVED, "");
        name_new_file(file, check);
        return;
    }
    if (at.n < DATE_TEXT_SIZE || date_decode(bytes_slice(at, 0, DATE_TEXT_SIZE - 1), &day) != GZ_OK)
        return;
    (void)snprintf(note, sizeof note, "所提交文件与 %d月%d日提交的完全相同", day.month, day.day);
    improve_defect_check_result(check, SUPPLEMENT_MISSING, note);
}

/* The plaintiff's program writes every paper but the proofs of identity anew for each draft. So new
 * bytes show only that a missing paper has come, and not that a faulty one was mended. */
static bool may_be_regenerated(const struct filing_content *suit, const char *document_type)
{
    if (strcmp(document_type, "identity") == 0) return false;
    POOL_EACH(paper, suit->documents)
        if (strcmp(paper->document_type, document_type) == 0) return true;
    return false;
}

static void check_supplied_documents(const struct supplement_comparison_input *in,
                                     const char *document_type, struct defect_fix_check_result *f)
{
    POOL_EACH(paper, in->supplement->documents) {
        if (strcmp(paper->document_type, document_type) != 0) continue;
        const bool is_new = is_new_file(in, paper->sm3);
        if (!is_new || !may_be_regenerated(in->suit_before, document_type)) {
            mark_defect_fixed_if_file_is_new(in, *paper, is_new, f);
            continue;
        }
        improve_defect_check_result(f, SUPPLEMENT_UNCHECKED,
                                    "已收到该文书的新版本，是否已按要求补正，需人工审查");
        name_new_file(*paper, f);
    }
}

/* The plaintiff's program makes some exhibits anew for each draft, such as the table of interest.
 * Their new bytes do not show that anybody has dealt with the request. */
static bool is_generated_exhibit(const struct supplement_comparison_input *in,
                                 const struct filed_evidence_item         *item)
{
    return item->records != NULL ||
           recording_delay_from_json(evidence_result_of(in->results, item->number).recording_delay)
               .is_made;
}

/* Checks whether the supplement replaces an item of evidence, which it does by giving a new file
 * that item's number. Other changes may meet the request too, but only a person can tell. A failed
 * verification may be mended by another certificate, or by a file that had another number. */
static void check_replaced_evidence(const struct supplement_comparison_input *in,
                                    bool failed_verification, struct defect_fix_check_result *check)
{
    bool has_new_number = false, is_regenerated = false, is_rearranged = false;
    POOL_EACH(item, in->supplement->evidence) {
        const struct filed_evidence_item *old =
            filing_content_evidence_item(in->suit_before, item->number);
        const struct filed_document file = {.name = item->name, .sm3 = item->sm3};
        const bool                  is_new = is_new_file(in, item->sm3);
        if (is_new && is_generated_exhibit(in, item)) is_regenerated = true;
        else if (is_new && old == NULL) has_new_number = true;
        else mark_defect_fixed_if_file_is_new(in, file, is_new, check);
        is_rearranged |=
            failed_verification && !is_new && old != NULL &&
            (strcmp(old->sm3, item->sm3) != 0 || strcmp(old->certificate, item->certificate) != 0);
    }
    const char *doubt = has_new_number ? "所提交证据使用了新序号，是否为要求补正的证据，需人工审查"
                        : is_regenerated
                            ? "新文件均系原告系统重新生成的材料，其他证据的文件未更换，需人工审查"
                        : is_rearranged ? "没有新文件，仅更换了存证证书或序号，需人工审查"
                                        : NULL;
    if (doubt != NULL) improve_defect_check_result(check, SUPPLEMENT_UNCHECKED, doubt);
}

/* When the court has asked for evidence that passes verification, the request is not met while any
 * item still fails, or has been resubmitted without its certificate. */
static void check_evidence_now_verifies(const struct supplement_comparison_input *in,
                                        struct defect_fix_check_result           *f)
{
    POOL_EACH(found, *in->results) {
        const enum evidence_verification_result g = found->result;
        const struct filed_evidence_item       *old =
            filing_content_evidence_item(in->suit_before, found->number);
        if (!found->is_known) continue;
        const bool is_bare = g == GATE_UNCERTIFIED && old != NULL && old->certificate[0] != 0 &&
                             filing_content_evidence_item(in->supplement, found->number) != NULL;
        if (!evidence_result_blocks_filing(g) && !is_bare) continue;
        f->result = SUPPLEMENT_MISSING;
        (void)snprintf(f->note, sizeof f->note, "证据 %lld 当前为“%s”", (long long)found->number,
                       evidence_result_label(g));
        return;
    }
}

/* --- checking the supplement's changed fields ------------------------------------------------- */

/* Whether the field has a new value. Changes in whitespace do not count, and neither does deleting
 * the value. */
static bool has_field_changed(const json_t *before, const json_t *now, const char *member)
{
    const struct bytes text = bytes_str(json_member_str(now, member));
    return texts_compare_leniently(text, BYTES_LIT("")) != TEXTS_SAME &&
           texts_compare_leniently(bytes_str(json_member_str(before, member)), text) != TEXTS_SAME;
}

static const char *changed_defendant_field_label(const json_t *old, const json_t *party)
{
    static const char *const members[][2] = {
        {"name", "名称"}, {"id_number", "证件号码"}, {"address", "住所地"}, {"phone", "联系电话"}};
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (has_field_changed(old, party, members[i][0])) return members[i][1];
    return has_field_changed(json_object_get(old, "elements"), json_object_get(party, "elements"),
                             "residence")
               ? "经常居住地"
               : NULL;
}

/* Looks for changed details of a defendant. Defendants are matched by number or name, because the
 * list may be in a different order. */
static void check_defendant_changes(const struct supplement_comparison_input *in,
                                    struct defect_fix_check_result           *f)
{
    const json_t *earlier = in->suit_before->participants_json;
    char          note[NOTE_SIZE];
    improve_defect_check_result(f, SUPPLEMENT_MISSING, "被告的名称、证件号码、住址和电话均未变更");
    JSON_EACH(party, in->supplement->participants_json) {
        if (!json_member_is(party, "role", "defendant")) continue;
        const char   *number = json_member_str(party, "id_number");
        const json_t *old =
            number[0] == 0 ? NULL : find_json_row_by_field(earlier, "id_number", number);
        if (old == NULL)
            old = find_json_row_by_field(earlier, "name", json_member_str(party, "name"));
        const char *change = changed_defendant_field_label(old, party);
        if (change == NULL) continue;
        (void)snprintf(note, sizeof note, "被告的%s已修改，见起诉状", change);
        improve_defect_check_result(f, SUPPLEMENT_RECEIVED, note);
    }
}

/* Returns the text in *rest before the separator, and advances *rest past the separator. */
static struct bytes take_until_separator(struct bytes *rest, const char *separator)
{
    const uint8_t *at =
        rest->n == 0 ? NULL : memmem(rest->p, rest->n, separator, strlen(separator));
    const struct bytes part = bytes_slice(*rest, 0, at == NULL ? rest->n : (size_t)(at - rest->p));
    *rest = bytes_slice(*rest, part.n, rest->n);
    if (at != NULL) *rest = bytes_slice(*rest, strlen(separator), rest->n);
    return part;
}

/* An iterator over the defendants' addresses for service. A complaint has no field for them, but
 * its remarks have lines of the form "…诉讼文书送达地址：name，address，phone；name，…" (REMARKS in
 * data/forms/texts.txt). */
struct service_address_iterator {
    struct bytes remaining_lines, current_line;
};

static struct service_address_iterator make_service_address_iterator(
    const struct filing_content *filing)
{
    return (struct service_address_iterator){
        .remaining_lines = bytes_str(json_member_str(filing->elements, "other_facts"))};
}

/* Returns the next defendant's name, address for service and phone number as one text. The text is
 * empty at the end. */
static struct bytes next_service_address(struct service_address_iterator *a)
{
    while (a->current_line.n == 0 && a->remaining_lines.n > 0) {
        a->current_line = take_until_separator(&a->remaining_lines, "\n");
        (void)take_until_separator(&a->current_line, "诉讼文书送达地址：");
    }
    return take_until_separator(&a->current_line, "；");
}

static bool has_service_address(const struct filing_content *filing, struct bytes entry)
{
    struct service_address_iterator all = make_service_address_iterator(filing);
    for (struct bytes one; (one = next_service_address(&all)).n > 0;)
        if (texts_compare_leniently(one, entry) == TEXTS_SAME) return true;
    return false;
}

static void check_service_address_change(const struct supplement_comparison_input *in,
                                         struct defect_fix_check_result           *f)
{
    struct service_address_iterator all = make_service_address_iterator(in->supplement);
    char                            note[NOTE_SIZE];
    for (struct bytes one;
         f->result != SUPPLEMENT_RECEIVED && (one = next_service_address(&all)).n > 0;) {
        if (has_service_address(in->suit_before, one)) continue;
        const int n = snprintf(note, sizeof note, "被告的送达地址已修改：%.*s", (int)one.n,
                               (const char *)one.p);
        improve_defect_check_result(f, SUPPLEMENT_RECEIVED,
                                    n < NOTE_SIZE ? note : "被告的送达地址已修改，见起诉状");
    }
}

static void check_complaint_field_changed(const struct supplement_comparison_input *in,
                                          const char *name, struct defect_fix_check_result *f)
{
    const json_t *element =
        find_json_row_by_field(json_object_get(in->acceptance_rules, "elements"), "name", name);
    const bool is_changed =
        has_field_changed(in->suit_before->elements, in->supplement->elements, name);
    char note[NOTE_SIZE];
    (void)snprintf(note, sizeof note, "“%s”%s",
                   element == NULL ? name : json_member_str(element, "label"),
                   is_changed ? "已修改，见起诉状" : "未变更");
    if (is_changed || f->note[0] == 0)
        improve_defect_check_result(f, is_changed ? SUPPLEMENT_RECEIVED : SUPPLEMENT_MISSING, note);
}

/* Checks a supplement against the court's request to clarify the claims. Changed amounts or a new
 * calculation table also meet that request. */
static void check_claims_changed(const struct supplement_comparison_input *in,
                                 struct defect_fix_check_result           *f)
{
    static const char *const elements[] = {
        "principal",   "interest",          "term_interest",  "penalty_interest", "penalty_rate",
        "annual_rate", "compound_interest", "interest_until", "interest_method"};
    for (size_t i = 0; i < COUNT_OF(elements); i++)
        check_complaint_field_changed(in, elements[i], f);
    if (has_field_changed(in->suit_before->stored, in->supplement->stored, "amount"))
        improve_defect_check_result(f, SUPPLEMENT_RECEIVED, "标的总额已修改，见起诉状");
    check_supplied_documents(in, "interest_table", f);
    check_supplied_documents(in, "calculation", f);
}

/* Only an agreed court has a field of its own. Any other ground is stated among the remarks, which
 * also change for other reasons. */
static void check_remarks_on_jurisdiction(const struct supplement_comparison_input *in,
                                          struct defect_fix_check_result           *f)
{
    if (has_field_changed(in->suit_before->elements, in->supplement->elements, "other_facts"))
        improve_defect_check_result(
            f, SUPPLEMENT_UNCHECKED,
            "起诉状“其他需要说明的内容”已修改，是否写明管辖依据，需人工审查");
}

/* --- checking each defect that the court named ------------------------------------------------ */

/* Checks whether the supplement fixes the defect with this reason code. A court may define new
 * reasons at any time, and one that names neither a document nor a field is reported as
 * unchecked. */
static void check_supplement_fixes_defect(const struct supplement_comparison_input *in,
                                          const char *code, struct defect_fix_check_result *f)
{
    static const char elements[] = "/elements/";
    const json_t     *reason =
        find_json_row_by_field(json_object_get(in->acceptance_rules, "reasons"), "code", code);
    const char *pointer = json_member_str(reason, "pointer");
    const bool  is_for_verifying = strcmp(code, "evidence_differs") == 0;
    if (!json_member_is(reason, "slot", ""))
        check_supplied_documents(in, json_member_str(reason, "slot"), f);
    else if (strcmp(code, "signature_missing") == 0) check_supplied_documents(in, "complaint", f);
    else if (strcmp(code, "defendant_unclear") == 0) check_defendant_changes(in, f);
    else if (strcmp(pointer, "/evidence") == 0) check_replaced_evidence(in, is_for_verifying, f);
    else if (bytes_starts(bytes_str(pointer), BYTES_LIT(elements)))
        check_complaint_field_changed(in, pointer + strlen(elements), f);
    else
        improve_defect_check_result(f, SUPPLEMENT_UNCHECKED,
                                    "系统无法判断该项应提交的内容，需人工审查");
    if (strcmp(code, "jurisdiction_unclear") == 0) check_remarks_on_jurisdiction(in, f);
    if (strcmp(code, "claims_unclear") == 0) check_claims_changed(in, f);
    if (strcmp(code, "defendant_unclear") == 0) check_service_address_change(in, f);
    if (is_for_verifying) check_evidence_now_verifies(in, f);
}

static enum gz_err report_whether_defect_was_fixed(const struct supplement_comparison_input *in,
                                                   const char *code, json_t *items,
                                                   size_t *received_count)
{
    static const char *const  results[][2] = {[SUPPLEMENT_MISSING] = {"missing", "未提交"},
                                              [SUPPLEMENT_UNCHECKED] = {"unchecked", "无法核对"},
                                              [SUPPLEMENT_RECEIVED] = {"came", "已提交"}};
    DEFER(json_unref) json_t *files = json_array();
    struct defect_fix_check_result f = {.files = files};
    check_supplement_fixes_defect(in, code, &f);
    *received_count += f.result == SUPPLEMENT_RECEIVED;
    const json_t *reply =
        find_json_row_by_field(json_object_get(in->supplement->stored, "replies"), "code", code);

    json_t *item = JSON_OBJECT_OF(
        PUT("code", code),
        PUT("what", label_of_code_in_acceptance_rules(in->acceptance_rules, code)),
        PUT("result", results[f.result][0]), PUT("says", results[f.result][1]), PUT("note", f.note),
        PUT("files", json_incref(files)), PUT_IF_ANY("reply", json_member_as_const(reply, "text")));
    return json_append(items, item);
}

static json_t *list_new_file_hashes(const struct supplement_comparison_input *in)
{
    json_t *digests = json_array();
    POOL_EACH(file, in->supplement->documents)
        if (is_new_file(in, file->sm3))
            (void)json_array_append_new(digests, json_string(file->sm3));
    POOL_EACH(item, in->supplement->evidence)
        if (is_new_file(in, item->sm3))
            (void)json_array_append_new(digests, json_string(item->sm3));
    return digests;
}

enum gz_err supplement_compare_with_request(const struct supplement_comparison_input *in,
                                            json_t                                  **out)
{
    DEFER(json_unref) json_t *items = json_array();
    char                      summary[NOTE_SIZE] = "平台未记录当时要求补正的项目，未核对";
    size_t                    came = 0;
    JSON_EACH(code, in->reason_codes)
        if (json_is_string(code))
            TRY(report_whether_defect_was_fixed(in, json_string_value(code), items, &came));
    if (json_array_size(items) > 0)
        (void)snprintf(summary, sizeof summary, "要求 %zu 项，已提交 %zu 项",
                       json_array_size(items), came);
    *out = json_pack("{s:s, s:O, s:o}", "says", summary, "items", items, "new",
                     list_new_file_hashes(in));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
