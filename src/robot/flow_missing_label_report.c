#include "robot/flow_missing_label_report.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_missing_label_search.h"
#include "robot/label_dictionary_edit.h"

enum { LABELS_SHOWN_MAX = 12, LIKELY_SHOWN_MAX = 3 };
#define NOT_FOUND "页面上未找到："

/* Describes how to add `word` to the file of label synonyms, as {"file","line","text","is_new"}.
 * Returns NULL if the word cannot be added. */
static json_t *describe_edit_adding_synonym(const struct label_dictionary *w, struct bytes name,
                                            struct bytes word)
{
    DEFER(label_synonym_file_edit_fini) struct label_synonym_file_edit e = {0};
    if (w == NULL ||
        label_dictionary_add_synonym(label_dictionary_file_text(w), name, word, &e) != GZ_OK)
        return NULL;
    return json_pack("{s:s, s:i, s:o, s:b}", "file", label_dictionary_file_path(w), "line",
                     (int)e.line, "text", json_of_bytes(e.line_text), "is_new", e.is_line_inserted);
}

static json_t *labels_without_personal_data(const json_t *choices)
{
    json_t *labels = json_array();
    JSON_EACH(choice, choices) {
        if (json_array_size(labels) == LABELS_SHOWN_MAX) break;
        if (!json_member_bool(choice, "isPrivate"))
            json_array_append(labels, json_object_get(choice, "word"));
    }
    return labels;
}

static const json_t *likely_replacement_label(const json_t *missing_label)
{
    const json_t *first = json_array_get(json_object_get(missing_label, "choices"), 0);
    const bool    is_usable =
        json_member_bool(first, "isLikely") && !json_member_bool(first, "isPrivate");
    return is_usable ? first : NULL;
}

/* Returns true if the page shows the amount in parts, so that any synonym would give too little. */
static bool is_shown_in_parts(const json_t *missing_label)
{
    return json_array_size(json_object_get(missing_label, "parts")) > 0;
}

static enum gz_err append_advice_about_parts(const json_t *missing_label, struct buf *out)
{
    const char *name = json_member_str(missing_label, "name");
    TRY(buf_add_str(out, "。页面上的“"));
    TRY(name_array_join(json_object_get(missing_label, "parts"), "”“", out));
    return buf_addf(out,
                    "”只是%s的一部分，不可作为别名：请改读有合计数的页面，"
                    "或从该步骤删去%s后人工核对",
                    name, name);
}

static json_t *describe_missing_label(const struct flow_runner *p, const struct flow_action *a,
                                      const char *page, const json_t *missing_label)
{
    if (is_shown_in_parts(missing_label))
        return json_pack("{s:s, s:s, s:i, s:s, s:[], s:s, s:O}", "name",
                         json_member_str(missing_label, "name"), "sort",
                         json_member_str(missing_label, "sort"), "line", (int)a->line, "page", page,
                         "words", "likely", "", "parts", json_object_get(missing_label, "parts"));
    const json_t *likely = likely_replacement_label(missing_label);
    const bool    is_of_form = json_object_get(missing_label, "name") == NULL;
    const char   *name = json_member_str(is_of_form ? likely : missing_label, "name");
    const char   *word = json_member_str(likely, "word");

    json_t *page_labels =
        is_of_form ? json_pack("[s]", word)
                   : labels_without_personal_data(json_object_get(missing_label, "choices"));
    return json_pack("{s:s, s:s, s:i, s:s, s:o, s:s, s:o*}", "name", name, "sort",
                     json_member_str(missing_label, "sort"), "line", (int)a->line, "page", page,
                     "words", page_labels, "likely", word, "change",
                     describe_edit_adding_synonym(p->execution->dictionary, bytes_str(name),
                                                  bytes_str(likely == NULL ? "新别名" : word)));
}

/* Returns a new reference to the list of fields that may be missing from the page. The list is the
 * step's option 可缺 (optional), or else that of the matching step in a built-in robot script. */
static json_t *optional_field_names(const struct flow_action *a)
{
    json_t *names = json_object_get(a->options, "可缺");
    if (names != NULL) return json_incref(names);
    DEFER(json_unref) json_t *models = flow_describe_built_in_flows();
    const json_t *model = flow_find_built_in_read_step(models, json_member_str(a->options, "存为"));
    return json_incref(json_object_get(model, "optional"));
}

static bool is_missing_field_optional(const json_t *optional_names, const json_t *missing_label)
{
    const char *name = json_string_value(json_object_get(missing_label, "name"));
    /* An entry without a name is a form field that the robot does not fill in, so it counts as
     * optional. */
    return name == NULL || name_array_contains(optional_names, name);
}

/* Returns true if the missing label `name` has already been reported for this step. A step in a
 * loop would otherwise report it in each iteration. */
static bool is_missing_label_already_listed(const json_t *list, const struct flow_action *a,
                                            const json_t *name)
{
    JSON_EACH(one, list)
        if (json_member_int(one, "line") == a->line &&
            json_equal(json_object_get(one, "name"), name))
            return true;
    return false;
}

static enum gz_err collect_missing_labels(struct flow_runner *p, const struct flow_action *a,
                                          enum label_search_timing when)
{
    DEFER(json_unref) json_t *found = NULL;
    TRY(flow_find_labels_missing_on_page(p, a, when, &found));
    DEFER(json_unref) json_t *optional = optional_field_names(a);
    JSON_EACH(lack, json_object_get(found, "lacks")) {
        if (is_missing_field_optional(optional, lack) && likely_replacement_label(lack) == NULL)
            continue;
        DEFER(json_unref) json_t *one =
            describe_missing_label(p, a, json_member_str(found, "page"), lack);
        if (one == NULL) return GZ_MEMORY;
        if (is_missing_label_already_listed(p->out->missing_labels, a,
                                            json_object_get(one, "name")))
            continue;
        json_object_set_new(one, "stops", json_boolean(when == LABEL_SEARCH_AFTER_FAILURE));
        json_array_append(p->out->missing_labels, one);
    }
    return GZ_OK;
}

enum gz_err flow_record_missing_labels(struct flow_runner *p, const struct flow_action *a)
{
    return collect_missing_labels(p, a, LABEL_SEARCH_NOW);
}

void flow_clear_old_missing_label_reports(struct flow_runner *p)
{
    for (size_t i = json_array_size(p->out->missing_labels); i-- > 0;)
        if (json_member_bool(json_array_get(p->out->missing_labels, i), "stops"))
            json_array_remove(p->out->missing_labels, i);
}

static enum gz_err append_page_labels_to_message(const json_t *missing_label, struct buf *out)
{
    const json_t *labels = json_object_get(missing_label, "words");
    if (json_array_size(labels) > 0)
        TRY(buf_addf(out, "。页面上的%s有：", json_member_str(missing_label, "sort")));
    for (size_t i = 0; i < json_array_size(labels); i++)
        TRY(buf_add_all(out, i == 0 ? "" : "、", json_string_value(json_array_get(labels, i))));
    return GZ_OK;
}

static int line_number_of_suggested_synonym_edit(const json_t *missing_label)
{
    return (int)json_member_int(json_object_get(missing_label, "change"), "line");
}

enum gz_err flow_write_missing_label_advice(const json_t *missing_label, struct buf *out)
{
    const json_t *change = json_object_get(missing_label, "change");
    const char   *likely = json_member_str(missing_label, "likely");
    TRY(buf_addf(out, "页面上没有%s“%s”", json_member_str(missing_label, "sort"),
                 json_member_str(missing_label, "name")));
    TRY(append_page_labels_to_message(missing_label, out));
    if (is_shown_in_parts(missing_label)) return append_advice_about_parts(missing_label, out);
    if (likely[0] != 0) TRY(buf_addf(out, "。最接近的是“%s”", likely));
    if (change == NULL) return GZ_OK;
    return buf_addf(
        out, "。%s，请将 %s 第 %d 行%s：%s", likely[0] != 0 ? "核对无误后" : "如有其他名称",
        json_member_str(change, "file"), line_number_of_suggested_synonym_edit(missing_label),
        json_member_bool(change, "is_new") ? "添加" : "改为", json_member_str(change, "text"));
}

/* Adds to *why a one-line summary of the missing labels and their likely replacements, for display
 * in the lists of tasks and steps. */
static enum gz_err summarise_missing_labels(const json_t *missing_labels, size_t from,
                                            struct buf *why)
{
    const json_t *first = json_array_get(missing_labels, from);
    size_t        shown_count = 0;
    if (why->n == 0) TRY(buf_add_all(why, NOT_FOUND, json_member_str(first, "name")));
    TRY(append_page_labels_to_message(first, why));
    for (size_t i = from; i < json_array_size(missing_labels) && shown_count < LIKELY_SHOWN_MAX;
         i++) {
        const json_t *one = json_array_get(missing_labels, i);
        if (json_member_str(one, "likely")[0] == 0) continue;
        TRY(buf_addf(why, "%s“%s”的名称可能是“%s”", shown_count++ == 0 ? "。" : "，",
                     json_member_str(one, "name"), json_member_str(one, "likely")));
        if (line_number_of_suggested_synonym_edit(one) > 0)
            TRY(buf_addf(why, "（词典第 %d 行）", line_number_of_suggested_synonym_edit(one)));
    }
    for (size_t i = from; i < json_array_size(missing_labels); i++)
        if (is_shown_in_parts(json_array_get(missing_labels, i)))
            return append_advice_about_parts(json_array_get(missing_labels, i), why);
    if (shown_count > 0 || line_number_of_suggested_synonym_edit(first) == 0) return GZ_OK;
    return buf_addf(why, "。如有其他名称，请写入词典第 %d 行",
                    line_number_of_suggested_synonym_edit(first));
}

enum gz_err flow_explain_missing_label_failure(struct flow_runner *p, const struct flow_action *a,
                                               struct buf *why)
{
    const size_t from = json_array_size(p->out->missing_labels);
    const bool   is_of_name =
        why->n == 0 || a->verb == VERB_UPLOAD || bytes_starts(buf_bytes(why), BYTES_LIT(NOT_FOUND));
    if (!is_of_name) return GZ_OK;
    TRY(collect_missing_labels(p, a, LABEL_SEARCH_AFTER_FAILURE));
    if (json_array_size(p->out->missing_labels) == from) return GZ_OK;
    if (a->verb == VERB_UPLOAD) why->n = 0;
    return summarise_missing_labels(p->out->missing_labels, from, why);
}
