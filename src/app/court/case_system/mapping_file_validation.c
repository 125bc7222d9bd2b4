/* Loads and validates the mapping file, which translates the platform's field names and codes into
 * those of the court's case system (docs/ops/court-rules.md). Some keys are deliberately not
 * checked, so that existing files stay valid. */
#include "app/court/case_system/case_system_sync.h"

#include <stdarg.h>
#include <stdio.h>

#include "app/court/case_system/case_system_protocol.h"
#include "app/court/file_list/case_file_list.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/handwritten_json.h"
#include "litigation/suit_field_schema.h"
#include "store/court/court_documents_to_fetch.h"

enum { KEY_FILE_MAX = 4096, MAPPING_MAX = 1024 * 1024, SENTENCE_SIZE = 1024 };

#define FILE_FIELDS "ref file_number file_slot file_name file_size file_sm3 file_content"

struct mapping_file_validator {
    const struct case_system_config *system;
    const char                      *path;
    /* the document types in the court's filing rules, as the keys of a JSON object */
    json_t                          *document_types;
    struct buf                      *why;
    enum gz_err                      result;
};
static void mapping_file_validator_fini(struct mapping_file_validator *c)
{
    json_decref(c->document_types);
}

[[gnu::format(printf, 2, 3)]] static void add_mapping_error(struct mapping_file_validator *c,
                                                            const char *format, ...)
{
    char    sentence[SENTENCE_SIZE];
    va_list values;
    va_start(values, format);
    (void)vsnprintf(sentence, sizeof sentence, format, values);
    va_end(values);
    c->result = refusef(c->why, GZ_MALFORMED, "%s: %s\n", c->path, sentence);
}

static json_t *mapping_file_member(const struct mapping_file_validator *c, const char *name)
{
    return json_object_get(c->system->mapping, name);
}

static bool word_is_in_list(const char *list, const char *word)
{
    return spaced_list_contains_word(bytes_str(list), bytes_str(word));
}

/* --- loading field and document names from the court's filing rules --------------------------- */

static void load_field_and_document_names(struct mapping_file_validator   *c,
                                          const struct court_filing_rules *policy)
{
    DEFER(json_unref) json_t *rules = policy == NULL ? NULL : json_parse(policy->text);
    JSON_EACH(row, json_object_get(rules, "elements"))
        (void)json_object_set(c->system->complaint_field_rules, json_member_str(row, "name"), row);
    (void)json_object_update(c->document_types, json_object_get(rules, "labels"));
    JSON_EACH(kind, json_object_get(rules, "kinds"))
        JSON_EACH(row, json_object_get(kind, "slots"))
            (void)json_object_set(c->document_types, json_member_str(row, "slot"), row);
}

/* Returns whether `name` is a field of the complaint in the court's filing rules. A numeric suffix,
 * as in "principal.2", is ignored. */
static bool is_complaint_element_name(const struct mapping_file_validator *c, const char *name)
{
    return json_object_getn(c->system->complaint_field_rules, name, strcspn(name, ".")) != NULL;
}

static bool is_party_field(const struct mapping_file_validator *c, const char *name)
{
    return word_is_in_list("type id_number address phone", name) ||
           is_complaint_element_name(c, name);
}

static bool is_party_type(const struct mapping_file_validator *, const char *name)
{
    return word_is_in_list("person organisation", name);
}

static bool is_document_type_name(const struct mapping_file_validator *c, const char *name)
{
    return json_object_get(c->document_types, name) != NULL ||
           word_is_in_list(FILE_SLOT_EVIDENCE " " FILE_SLOT_RECEIPT " " FILE_SLOT_REPORT
                                              " " FILE_SLOT_CERTIFICATES " party_paper",
                           name);
}

/* --- validating the translation tables -------------------------------------------------------- */

static void validate_translation_table(struct mapping_file_validator *c, const char *name,
                                       bool (*is_known)(const struct mapping_file_validator *,
                                                        const char *),
                                       const char *allowed_names)
{
    json_t     *table = mapping_file_member(c, name), *remote_name;
    const char *local_name;
    if (table != NULL && !json_is_object(table))
        add_mapping_error(c, "%s: 须为对象，如 {\"平台的名称\": \"办案系统的名称\"}", name);
    json_object_foreach(table, local_name, remote_name) {
        if (!is_known(c, local_name))
            add_mapping_error(c, "%s/%s: 平台没有该名称：可填写%s", name, local_name,
                              allowed_names);
        else if (json_string_length(remote_name) == 0)
            add_mapping_error(c, "%s/%s: 须为非空文本；不发送的，请删去该项", name, local_name);
    }
}

/* Adds a case system field name to the set `used`, and reports an error if it is already there. Two
 * values under one name would overwrite each other in the request. */
static void check_field_name_unique(struct mapping_file_validator *c, json_t *used,
                                    const char *table, const char *name)
{
    if (name[0] != 0 && json_object_get(used, name) != NULL)
        add_mapping_error(c, "%s: 字段名 %s 在同一请求中重复：请改用不同的名称", table, name);
    (void)json_object_set_new(used, name, json_true());
}

/* Translates the space-separated `field_names` into the case system's names. Returns them as the
 * keys of a new JSON object. */
static json_t *translate_field_names_for_case_system(const struct mapping_file_validator *c,
                                                     const char *field_names)
{
    json_t     *used = json_object(), *remote_name;
    const char *local_name;
    json_object_foreach(mapping_file_member(c, "fields"), local_name, remote_name)
        if (word_is_in_list(field_names, local_name) && json_is_string(remote_name))
            (void)json_object_set_new(used, json_string_value(remote_name), json_true());
    return used;
}

static void check_table_field_names_unique(struct mapping_file_validator *c, json_t *used,
                                           const char *table)
{
    const char *local_name;
    json_t     *remote_name;
    json_object_foreach(mapping_file_member(c, table), local_name, remote_name)
        if (json_is_string(remote_name))
            check_field_name_unique(c, used, table, json_string_value(remote_name));
}

static void validate_field_mappings(struct mapping_file_validator *c)
{
    DEFER(json_unref) json_t *of_party = translate_field_names_for_case_system(c, "role name");
    DEFER(json_unref) json_t *of_case = translate_field_names_for_case_system(
        c, "ref court cause amount parties request request_kind things");
    const json_t *agent = json_object_get(mapping_file_member(c, "roles"), "agent");
    const char   *group = case_system_translate_name(c->system, "fields", "elements");
    validate_translation_table(c, "party_fields", is_party_field,
                               " type、id_number、address、phone，或受理规则 elements 中的名称");
    validate_translation_table(c, "party_types", is_party_type, " person、organisation");
    validate_translation_table(c, "elements", is_complaint_element_name,
                               "受理规则 elements 中的名称");
    if (agent != NULL && !json_is_string(agent)) add_mapping_error(c, "roles/agent: 须为文本");
    check_table_field_names_unique(c, of_party, "party_fields");
    check_field_name_unique(c, of_case, "fields/elements", group);
    if (group[0] != 0) (void)json_object_clear(of_case);
    check_table_field_names_unique(c, of_case, "elements");
}

/* --- validating the settings for files and court documents ------------------------------------ */

static void validate_url_path_setting(struct mapping_file_validator *c, const char *name)
{
    const char *path = case_system_path(c->system, name);
    bool        fits = path[0] == '/' && strlen(path) < CASE_TARGET_MAX / 2;
    for (const char *p = path; *p != 0; p++)
        fits &= *p > ' ' && *p < 0x7f && *p != '?' && *p != '#';
    if (mapping_file_member(c, name) != NULL && !fits)
        add_mapping_error(
            c, "%s: 须为以 / 开头的路径，不含空格、汉字和参数；没有该接口的，请删去该项", name);
}

static void validate_file_formats(struct mapping_file_validator *c)
{
    static const char known[] =
        "application/pdf image/jpeg image/png application/zip application/octet-stream";
    const json_t *formats = mapping_file_member(c, "formats");
    bool          fits = json_array_size(formats) > 0;
    JSON_EACH(format, formats)
        fits &= json_is_string(format) && word_is_in_list(known, json_string_value(format));
    if (!fits) add_mapping_error(c, "formats: 须为数组，从以下格式中选填：%s", known);
}

static void validate_file_field_names(struct mapping_file_validator *c)
{
    DEFER(json_unref) json_t *used = json_object();
    json_t                   *mark = mapping_file_member(c, "restricted"), *value;
    const char               *name;
    char                      fields[] = FILE_FIELDS, *rest = fields;
    while ((name = strsep(&rest, " ")) != NULL) {
        const char *remote_name = case_system_translate_name(c->system, "fields", name);
        if (remote_name[0] == 0)
            add_mapping_error(c, "fields/%s: 已填写 file_path，须填写该字段名", name);
        check_field_name_unique(c, used, "fields", remote_name);
    }
    if (mark != NULL && json_object_size(mark) == 0)
        add_mapping_error(
            c, "restricted: 须为办案系统据以不送达被告的字段和值，如 {\"noService\": true}；"
               "没有该标记的，请删去该项");
    json_object_foreach(mark, name, value) check_field_name_unique(c, used, "restricted", name);
}

static void validate_file_upload_settings(struct mapping_file_validator *c)
{
    if (mapping_file_member(c, "file_path") == NULL) return;
    validate_url_path_setting(c, "file_path");
    if (mapping_file_member(c, "slots") == NULL)
        add_mapping_error(c, "slots: 已填写 file_path，须填写各种材料的代码");
    validate_translation_table(
        c, "slots", is_document_type_name,
        "受理规则中的材料种类，或 evidence、receipt、report、certificates、party_paper");
    validate_file_formats(c);
    if (json_integer_value(mapping_file_member(c, "file_bytes")) <= 0)
        add_mapping_error(c, "file_bytes: 须为单个文件的字节数上限，如 20971520");
    validate_file_field_names(c);
}

static void validate_document_names(struct mapping_file_validator *c)
{
    const char *sort;
    json_t     *rule;
    json_object_foreach(mapping_file_member(c, "events"), sort, rule) {
        const struct bytes name = json_member_bytes(rule, "paper_name");
        bool               fits = name.n > 0 && name.n <= UNFETCHED_NAME_MAX;
        for (size_t i = 0; i < name.n; i++)
            fits &= name.p[i] >= ' ' && name.p[i] != '/' && name.p[i] != '\\';
        if (json_object_get(rule, "paper_name") == NULL) continue;
        if (!fits)
            add_mapping_error(c, "events/%s/paper_name: 须为不含斜线的文书名称，至多 40 个字",
                              sort);
        if (json_member_str(rule, "paper")[0] == 0)
            add_mapping_error(c, "events/%s/paper: 已填写 paper_name，须填写文书种类，如 notice",
                              sort);
    }
}

/* --- validating and loading the whole mapping ------------------------------------------------- */

static void validate_list_settings(struct mapping_file_validator *c)
{
    const json_t *others = mapping_file_member(c, "other_cases");
    const char   *page = case_system_translate_name(c->system, "answer", "page");
    if (others != NULL && !json_is_boolean(others))
        add_mapping_error(c, "other_cases: 须为 true 或 false");
    if (!text_is_plain(bytes_str(page)) || strpbrk(page, " ?&=#") != NULL)
        add_mapping_error(c, "answer/page: 须为页码参数的名称，如 pageNum");
}

static enum gz_err validate_mapping(const struct case_system_config *s, const char *path,
                                    const struct court_filing_rule_versions *rules, struct buf *why)
{
    static const char *const required[] = {"case_path", "events_path", "answer", "fields",
                                           "roles",     "says",        "events"};
    DEFER(mapping_file_validator_fini) struct mapping_file_validator c = {s, path, json_object(),
                                                                          .why = why};
    DEFER(court_rules_close) struct court_filing_rule_versions      *built_in = NULL;
    const struct date today = date_in_beijing(clock_now());
    for (size_t i = 0; i < COUNT_OF(required); i++)
        if (mapping_file_member(&c, required[i]) == NULL)
            return refusef(why, GZ_MALFORMED, "%s: without %s\n", path, required[i]);
    TRY(court_rules_open("", &built_in, why));
    load_field_and_document_names(&c, court_rules_in_force_on(built_in, today));
    if (rules != NULL) {
        load_field_and_document_names(&c, court_rules_in_force_on(rules, today));
        load_field_and_document_names(&c, court_rules_next_version(rules, today));
    }
    validate_field_mappings(&c);
    validate_list_settings(&c);
    validate_url_path_setting(&c, "update_path");
    validate_file_upload_settings(&c);
    validate_document_names(&c);
    return c.result;
}

enum gz_err case_system_load_config(const char *url, const char *mapping_path, const char *key_path,
                                    const struct court_filing_rule_versions *rules,
                                    struct case_system_config *out, struct buf *why)
{
    out->url = url;
    out->complaint_field_rules = json_object();
    TRY(handwritten_json_read_file(mapping_path, MAPPING_MAX, &out->mapping, why));
    TRY(validate_mapping(out, mapping_path, rules, why));
    out->has_other_cases = json_member_bool(out->mapping, "other_cases");
    const enum gz_err e = file_read(key_path, KEY_FILE_MAX, &out->signing_secret);
    if (e != GZ_OK) (void)buf_addf(why, "%s: %s\n", key_path, err_sentence(e));
    for (size_t n = out->signing_secret.n;
         n > 0 && (out->signing_secret.p[n - 1] == '\n' || out->signing_secret.p[n - 1] == '\r');)
        out->signing_secret.n = --n;
    return e;
}

void case_system_config_fini(struct case_system_config *s)
{
    json_decref(s->mapping);
    json_decref(s->complaint_field_rules);
    wiped_buf_fini(&s->signing_secret);
    s->mapping = s->complaint_field_rules = NULL;
}
