#include "robot/flow_page_value_extraction.h"

#include <stdlib.h>

#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "robot/flow_variable_expansion.h"
#include "robot/simplified_chinese.h"
#include "robot/normalise_field_value.h"

static bool text_contains_any(struct bytes text, const char *const *parts, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (memmem(text.p, text.n, parts[i], strlen(parts[i])) != NULL) return true;
    return false;
}

/* Remembers a value that identifies a person, to mask it in later screenshots. The bank's own name
 * is not masked. */
static void queue_personal_value_for_masking(struct flow_runner *p, struct bytes field_name,
                                             const json_t *value)
{
    static const char *const about[] = {"借款人",     "姓名", "名称", "地址", "住所",   "保证人",
                                        "法定代表人", "被告", "企业", "单位", "居住地", "负责人"};
    static const char *const others[] = {"类型", "性质", "原告"};
    if (json_string_length(value) >= 4 && text_contains_any(field_name, about, COUNT_OF(about)) &&
        !text_contains_any(field_name, others, COUNT_OF(others)))
        json_array_append(p->texts_to_mask, (json_t *)(uintptr_t)value);
}

void collect_personal_data_to_mask(struct flow_runner *p, struct bytes name, const json_t *value)
{
    const char *key;
    json_t     *member;
    size_t      i;
    if (json_is_string(value)) queue_personal_value_for_masking(p, name, value);
    json_array_foreach(value, i, member) collect_personal_data_to_mask(p, name, member);
    json_object_foreach((json_t *)(uintptr_t)value, key, member)
        collect_personal_data_to_mask(p, bytes_str(key), member);
}

/* Returns the money unit (such as yuan or ten thousand yuan) of the amounts on a page. The step's
 * option 单位 (unit) takes priority, and otherwise the nearest page text that states a unit is
 * used. In `nearby_text`, "isSure" marks texts that cannot belong to another table. */
static struct sheet_unit money_unit_near_value(const struct flow_action *a,
                                               const json_t             *nearby_text)
{
    const json_t *unit_option = json_object_get(a->options, "单位");
    if (unit_option != NULL) return sheet_unit_parse(json_string_bytes(unit_option));
    JSON_EACH(one, nearby_text) {
        DEFER(buf_fini) struct buf text = {0};
        if (append_simplified_chinese(json_string_bytes(json_object_get(one, "text")), &text) !=
            GZ_OK)
            return (struct sheet_unit){UNIT_UNCLEAR, 0};
        const struct sheet_unit unit = sheet_unit_stated(buf_bytes(&text));
        const bool              is_plain = unit.says == UNIT_YUAN && unit.power == 0;
        if (unit.says == UNIT_UNSAID) continue;
        if (is_plain || json_member_bool(one, "isSure")) return unit;
        return (struct sheet_unit){UNIT_UNCLEAR, 0};
    }
    return (struct sheet_unit){0};
}

/* The context in which one flow step's values are read from a page and normalised. */
struct page_read_context {
    struct flow_runner       *runner;
    const struct flow_action *action;
    struct buf               *why;
    const char               *page_name; /* The page's name, without personal data. */
    /* The table row, from 1 across all pages; 0 for a labelled field. */
    size_t                    row;
    json_t                   *doubts; /* The values whose two labels disagree: [{"name","row"}]. */
};

/* Returns the report, which the run's result owns. */
static json_t *report_unparsed_value(const struct page_read_context *r, const char *name,
                                     const struct displayed_value *from)
{
    json_t *one =
        json_pack("{s:s, s:o, s:o, s:i}", "name", name, "label", json_of_bytes(from->label), "text",
                  json_of_bytes(from->text), "line", (int)r->action->line);
    json_object_set_new(one, "page", json_string(r->page_name));
    if (r->row > 0) json_object_set_new(one, "row", json_integer((json_int_t)r->row));
    json_array_append_new(r->runner->out->unparsed_values, one);
    return one;
}

/* Reports page values that stand under an expected label but do not fit the field's type. */
static void report_values_of_wrong_type(struct page_read_context r, const json_t *mistyped_values)
{
    const size_t before = r.row;
    JSON_EACH(one, mistyped_values) {
        const struct displayed_value from = {
            .label = json_string_bytes(json_object_get(one, "label")),
            .text = json_string_bytes(json_object_get(one, "text"))};
        const size_t row = (size_t)json_member_int(one, "row");
        r.row = row == 0 ? 0 : before + row;
        report_unparsed_value(&r, json_string_value(json_object_get(one, "name")), &from);
    }
}

static enum gz_err refuse_ambiguous_value(const char *name, struct bytes text,
                                          enum normalise_result result, struct buf *why)
{
    static const char *const reasons[] = {
        [NORMALISE_UNCLEAR_UNIT] =
            "无法确定单位：页面上有多种单位，或单位未必属于该表。请查看截图，"
            "在流程的该步骤写明，如“单位: 万元”",
        [NORMALISE_FOREIGN_CURRENCY] = "为外币：本系统仅登记人民币金额，请人工办理",
        [NORMALISE_IMPLAUSIBLE_RATE] =
            "可能不是贷款利率：无法确定是年、月还是日利率，是 % 还是 ‰。请人工核对",
    };
    return refusef(why, GZ_CONFLICT, "%s“%.*s”%s", name, (int)text.n, (const char *)text.p,
                   reasons[result]);
}

/* Converts a value read from a page to its standard form. An unrecognised value is only reported,
 * whereas an ambiguous value stops the robot. */
static enum gz_err normalise_page_value(const struct page_read_context *r, const char *name,
                                        const struct displayed_value *from, json_t **out)
{
    DEFER(buf_fini) struct buf normalised = {0};
    enum normalise_result      end;
    const struct bytes         named = bytes_str(name);
    const json_t *codes = flow_look_up_variable(r->runner->vars, BYTES_LIT("会话.代码表"));
    TRY(normalise_field_value(label_dictionary_find_entry(r->runner->execution->dictionary, named),
                              from, codes, &normalised, &end));
    if (end > NORMALISE_UNRECOGNISED) return refuse_ambiguous_value(name, from->text, end, r->why);
    if (end == NORMALISE_UNRECOGNISED) report_unparsed_value(r, name, from);
    *out = json_of_bytes(buf_bytes(&normalised));
    if (*out == NULL) return GZ_MEMORY;
    queue_personal_value_for_masking(r->runner, named, *out);
    return GZ_OK;
}

/* --- Values whose two labels disagree --------------------------------------------------------- */

/* A monthly rate is rounded, so it gives the annual one only to within 0.005 percentage points. */
static bool is_same_value(const struct label_dictionary_entry *entry, struct bytes a,
                          struct bytes b)
{
    int64_t one = 0, other = 0;
    if (entry != NULL && entry->type == WORD_RATE && input_rate_decode(a, &one) &&
        input_rate_decode(b, &other))
        return llabs(one - other) <= RATE_PER_CENT / 200;
    return bytes_eq(a, b);
}

static bool has_doubt_about(const json_t *doubts, const char *name)
{
    JSON_EACH(doubt, doubts)
        if (strcmp(json_member_str(doubt, "name"), name) == 0) return true;
    return false;
}

/* Marks `value` as doubtful if `rival`, which stands under another word for the same name, differs
 * after conversion. A column is reported once, at its first such row. */
static enum gz_err mark_if_rival_differs(const struct page_read_context *r, const char *name,
                                         const struct displayed_value *chosen, const json_t *value,
                                         const struct displayed_value *rival)
{
    DEFER(buf_fini) struct buf           other = {0};
    enum normalise_result                end;
    const struct label_dictionary_entry *entry =
        label_dictionary_find_entry(r->runner->execution->dictionary, bytes_str(name));
    const json_t *codes = flow_look_up_variable(r->runner->vars, BYTES_LIT("会话.代码表"));
    TRY(normalise_field_value(entry, rival, codes, &other, &end));
    /* What is no value of the name's type, such as the status 已签约 of a contract, is about
     * something else. */
    if (end == NORMALISE_UNRECOGNISED || other.n == 0 ||
        is_same_value(entry, json_string_bytes(value), buf_bytes(&other)))
        return GZ_OK;
    DEFER(json_unref) json_t *text = json_of_bytes(rival->text);
    queue_personal_value_for_masking(r->runner, bytes_str(name), text);
    if (!has_doubt_about(r->doubts, name)) {
        json_t *report = report_unparsed_value(r, name, chosen);
        TRY(json_put(report, "rival",
                     json_pack("{s:o, s:O}", "label", json_of_bytes(rival->label), "text", text)));
    }
    return json_append(r->doubts, json_pack("{s:s, s:I}", "name", name, "row", (json_int_t)r->row));
}

/* --- Recording what a step has read ----------------------------------------------------------- */

/* Copies the time and screenshot number from `reading` (values read from a page) to the warnings
 * raised by the same script step. */
static void attach_screenshot_to_warnings(const json_t *warnings, const json_t *reading)
{
    JSON_EACH(one, warnings) {
        if (json_object_get(one, "at") != NULL ||
            !json_equal(json_object_get(one, "line"), json_object_get(reading, "line")))
            continue;
        json_object_set(one, "at", json_object_get(reading, "at"));
        json_object_set(one, "picture", json_object_get(reading, "picture"));
    }
}

/* Records the values that one step has read from a page, together with the page's address, the time
 * and a screenshot. Takes over the reference to `reading`. */
static enum gz_err record_values_read_from_page(struct flow_runner *p, const struct flow_action *a,
                                                json_t *reading)
{
    int64_t picture = 0;
    flow_runner_mark_login_successful(p);
    json_object_update(reading,
                       (json_t *)(uintptr_t)browser_page_title_and_url(p->execution->browser));
    (void)!flow_runner_take_screenshot(p, "读取", &picture);
    json_object_set_new(reading, "at", json_integer(time_to_ms(clock_now())));
    json_object_set_new(reading, "line", json_integer(a->line));
    json_object_set_new(reading, "picture", json_integer(picture));
    attach_screenshot_to_warnings(p->out->unparsed_values, reading);
    attach_screenshot_to_warnings(p->out->missing_labels, reading);
    return json_append(p->out->read_provenance, reading);
}

static struct displayed_value displayed_field(const struct flow_action *a, const json_t *field)
{
    return (struct displayed_value){.text = json_member_bytes(field, "text"),
                                    .label = json_member_bytes(field, "label"),
                                    .unit =
                                        money_unit_near_value(a, json_object_get(field, "around"))};
}

enum gz_err flow_extract_page_field_values(struct flow_runner *p, const struct flow_action *a,
                                           const json_t *found, json_t **values, struct buf *why)
{
    DEFER(json_unref) json_t      *all = json_object();
    DEFER(json_unref) json_t      *kept = json_array();
    DEFER(json_unref) json_t      *doubts = json_array();
    const json_t                  *fields = json_object_get(found, "fields");
    const struct page_read_context r = {p, a, why, json_member_str(found, "page"), 0, doubts};
    JSON_EACH(item, fields) {
        DEFER(json_unref) json_t    *field = json_copy(item);
        const char                  *name = json_string_value(json_object_get(field, "name"));
        json_t                      *value = NULL;
        const struct displayed_value from = displayed_field(a, field);
        TRY(normalise_page_value(&r, name, &from, &value));
        json_object_del(field, "around");
        json_object_set(all, name, value);
        json_object_set_new(field, "value", value);
        json_array_append(kept, field);
        JSON_EACH(other, json_object_get(found, "rivals")) {
            const struct displayed_value rival = displayed_field(a, other);
            if (strcmp(json_member_str(other, "name"), name) == 0)
                TRY(mark_if_rival_differs(&r, name, &from, value, &rival));
        }
    }
    report_values_of_wrong_type(r, json_object_get(found, "unfit"));
    TRY(record_values_read_from_page(p, a,
                                     json_pack("{s:O, s:O}", "fields", kept, "doubts", doubts)));
    *values = json_incref(all);
    return GZ_OK;
}

static enum gz_err append_normalised_table_rows(struct page_read_context *r, const json_t *page,
                                                json_t *out_rows)
{
    const json_t           *rows = json_object_get(page, "rows");
    const struct sheet_unit unit =
        money_unit_near_value(r->action, json_object_get(page, "around"));
    const char *name;
    json_t     *text;
    report_values_of_wrong_type(*r, json_object_get(page, "unfit"));
    const size_t rows_before = r->row;
    JSON_EACH(item, rows) {
        DEFER(json_unref) json_t *row = json_object();
        r->row++;
        json_object_foreach(item, name, text) {
            json_t                      *value = NULL;
            const struct displayed_value from = {
                .text = json_string_bytes(text),
                .label = json_string_bytes(json_object_get(json_object_get(page, "heads"), name)),
                .parent_headers =
                    json_string_bytes(json_object_get(json_object_get(page, "above"), name)),
                .unit = unit};
            TRY(normalise_page_value(r, name, &from, &value));
            json_object_set_new(row, name, value);
            JSON_EACH(column, json_object_get(page, "rivals")) {
                const struct displayed_value rival = {
                    .text = json_string_bytes(
                        json_array_get(json_object_get(column, "texts"), r->row - rows_before - 1)),
                    .label = json_member_bytes(column, "label"),
                    .parent_headers = json_member_bytes(column, "above"),
                    .unit = unit};
                if (strcmp(json_member_str(column, "name"), name) == 0)
                    TRY(mark_if_rival_differs(r, name, &from, value, &rival));
            }
        }
        json_array_append(out_rows, row);
    }
    return GZ_OK;
}

enum gz_err flow_extract_page_table_rows(struct flow_runner *p, const struct flow_action *a,
                                         const json_t *pages, json_t **values, struct buf *why)
{
    DEFER(json_unref) json_t *all = json_array();
    DEFER(json_unref) json_t *doubts = json_array();
    json_t                   *heads = json_object_get(json_array_get(pages, 0), "heads");
    struct page_read_context  r = {p, a,     why, json_member_str(json_array_get(pages, 0), "page"),
                                   0, doubts};
    JSON_EACH(page, pages) TRY(append_normalised_table_rows(&r, page, all));
    TRY(record_values_read_from_page(
        p, a, json_pack("{s:O, s:O, s:O}", "rows", all, "heads", heads, "doubts", doubts)));
    *values = json_incref(all);
    return GZ_OK;
}
