#include "app/litigation/filing/court_requested_supplement.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/court_filing_json.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

static const char *json_string_at_path(const json_t *object, const char *path)
{
    const char *text = json_string_value(json_path_get(object, path));
    return text == NULL ? "" : text;
}

/* --- finding which files the court's request for a supplement asks for ------------------------ */

/* Returns a document's title, which is its file name without number and extension: "05_title.pdf"
 * gives "title". The number is dropped because it depends on the preceding documents. */
static struct bytes title_of_document(const json_t *document)
{
    const char *name = json_string_at_path(document, "name");
    name += strspn(name, "0123456789_");
    return (struct bytes){(const uint8_t *)name, strcspn(name, ".")};
}

static bool text_mentions_document(const char *text, const json_t *document)
{
    const struct bytes title = title_of_document(document);
    return title.n > 0 && memmem(text, strlen(text), title.p, title.n) != NULL;
}

/* Returns true if the court's request concerns this document: the court's filing rules link the
 * request's code to the document's category, or the request's text mentions the document's
 * title. */
static bool request_asks_for_document(const struct supplement_build_input *a, const json_t *request,
                                      const json_t *document)
{
    JSON_EACH(rule, json_object_get(a->rules, "reasons"))
        if (json_equal(json_object_get(rule, "code"), json_object_get(request, "code")) &&
            json_equal(json_object_get(rule, "slot"), json_object_get(document, "slot")))
            return true;
    return text_mentions_document(json_string_at_path(request, "detail"), document);
}

/* Returns true if the JSON pointer in the court's request covers the evidence at this index.
 * "/evidence" covers all items, and "/evidence/2/sm3" the third. */
static bool request_asks_for_evidence(const json_t *request, size_t evidence_index)
{
    static const char prefix[] = "/evidence";
    const char       *pointer = json_string_at_path(request, "pointer");
    if (strncmp(pointer, prefix, strlen(prefix)) != 0) return false;
    pointer += strlen(prefix);
    return pointer[0] == 0 || strtoul(pointer + 1, NULL, 10) == evidence_index;
}

static bool request_asks_for_file(const struct supplement_build_input *a, const json_t *request,
                                  const char *list_name, size_t file_index)
{
    return strcmp(list_name, "evidence") == 0
               ? request_asks_for_evidence(request, file_index)
               : request_asks_for_document(
                     a, request,
                     json_array_get(json_object_get(a->approved_filing, list_name), file_index));
}

/* --- finding the files that the court lacks --------------------------------------------------- */

static bool list_has_file_digest(const json_t *list, const json_t *file)
{
    JSON_EACH(item, list)
        if (json_equal(json_object_get(item, "sm3"), json_object_get(file, "sm3"))) return true;
    return false;
}

/* Returns true if the court's newest document with this title is not among the approved documents.
 * This happens when staff revert an edit: the approved document then equals an older submission,
 * but must be sent again to replace the newer one. */
static bool is_court_copy_superseded(const json_t *submitted, const json_t *approved,
                                     const json_t *document)
{
    const json_t *newest = NULL;
    for (size_t i = 0; i < json_array_size(submitted); i++)
        if (bytes_eq(title_of_document(json_array_get(submitted, i)), title_of_document(document)))
            newest = json_array_get(submitted, i);
    return newest != NULL && !list_has_file_digest(approved, newest);
}

static bool file_belongs_in_supplement(const struct supplement_build_input *a,
                                       const char *list_name, size_t file_index)
{
    const json_t *reasons = a->status->supplement.reasons;
    const json_t *had = json_object_get(a->submitted, list_name),
                 *whole = json_object_get(a->approved_filing, list_name);
    const json_t *file = json_array_get(whole, file_index);
    JSON_EACH(reason, reasons)
        if (request_asks_for_file(a, reason, list_name, file_index)) return true;
    return !list_has_file_digest(had, file) ||
           (strcmp(list_name, "documents") == 0 &&
            (is_court_copy_superseded(had, whole, file) ||
             text_mentions_document(court_status_clerk_remark(a->status), file)));
}

static const char *const file_members[] = {"documents", "evidence"};

json_t *supplement_build_fields_json(const struct supplement_build_input *a)
{
    json_t *members = filing_json_parts_not_yet_sent(a->submitted, a->approved_filing);
    for (size_t k = 0; k < COUNT_OF(file_members); k++) {
        DEFER(json_unref) json_t *files = json_array();
        const json_t             *whole = json_object_get(a->approved_filing, file_members[k]);
        for (size_t i = 0; i < json_array_size(whole); i++)
            if (file_belongs_in_supplement(a, file_members[k], i))
                json_array_append(files, json_array_get(whole, i));
        if (json_array_size(files) > 0) json_object_set(members, file_members[k], files);
    }
    return members;
}

/* --- telling staff how each of the court's requests is answered ------------------------------- */

enum supplement_answer_status { ANSWER_NEW, ANSWER_SAME, ANSWER_NONE, ANSWER_UNKNOWN };
static const struct {
    const char *name, *description;
} answers[] = {
    [ANSWER_NEW] = {"new", "本项有新内容；是否符合法院要求，请人工核对"},
    [ANSWER_SAME] = {"same", "所要求的材料将再次提交，其中有与上次完全相同的文件；法院可以看出"},
    [ANSWER_NONE] = {"none", "本项无新内容可提交；法院将对照补正要求审查"},
    [ANSWER_UNKNOWN] = {"unknown", "系统无法判断所提交的材料是否已补正本项，请人工核对"},
};

/* As at the court, neither a deleted text nor a change of its blanks is a new value. */
static bool is_new_value(const json_t *before, const json_t *now)
{
    if (!json_is_string(now)) return now != NULL && !json_equal(now, before);
    const struct bytes text = bytes_str(json_string_value(now));
    const char        *old = json_is_string(before) ? json_string_value(before) : "";
    return texts_compare_leniently(text, BYTES_LIT("")) != TEXTS_SAME &&
           texts_compare_leniently(bytes_str(old), text) != TEXTS_SAME;
}

/* How many files a request asks for, and how many of these the court already has. */
struct requested_files {
    size_t n, repeated_n;
};

static struct requested_files count_requested_files(const struct supplement_build_input *a,
                                                    const json_t                        *request)
{
    struct requested_files files = {0};
    for (size_t k = 0; k < COUNT_OF(file_members); k++) {
        const json_t *whole = json_object_get(a->approved_filing, file_members[k]);
        for (size_t i = 0; i < json_array_size(whole); i++) {
            if (!request_asks_for_file(a, request, file_members[k], i)) continue;
            files.n++;
            files.repeated_n += list_has_file_digest(json_object_get(a->submitted, file_members[k]),
                                                     json_array_get(whole, i));
        }
    }
    return files;
}

static enum supplement_answer_status classify_answer_to_request(
    const struct supplement_build_input *a, const json_t *request)
{
    const char                  *pointer = json_string_at_path(request, "pointer");
    const struct requested_files files = count_requested_files(a, request);
    if (files.n > 0) return files.repeated_n > 0 ? ANSWER_SAME : ANSWER_NEW;
    if (pointer[0] != '/') return ANSWER_UNKNOWN;
    const json_t *now = json_path_get(a->approved_filing, pointer + 1);
    const bool    is_file = strncmp(pointer, "/documents", strlen("/documents")) == 0;
    return is_file || !is_new_value(json_path_get(a->submitted, pointer + 1), now) ? ANSWER_NONE
                                                                                   : ANSWER_NEW;
}

bool supplement_repeats_documents(const struct supplement_build_input *a, size_t request_index)
{
    const json_t *request = json_array_get(a->status->supplement.reasons, request_index);
    const struct requested_files files = count_requested_files(a, request);
    return strcmp(json_string_at_path(request, "pointer"), "/documents") == 0 && files.n > 0 &&
           files.repeated_n == files.n;
}

json_t *describe_how_supplement_meets_requests(const struct supplement_build_input *a)
{
    const json_t *reasons = a->status->supplement.reasons;
    json_t       *list = json_array();
    JSON_EACH(reason, reasons) {
        const enum supplement_answer_status answer = classify_answer_to_request(a, reason);
        json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:s}", "code", json_string_at_path(reason, "code"),
                            "asked", json_string_at_path(reason, "detail"), "answer",
                            answers[answer].name, "says", answers[answer].description));
    }
    return list;
}
