#include "app/litigation/settings/settings_file_errors.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/settings/suit_settings_form.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/settings_shelf.h"
#include "app/settings_rows.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/handwritten_json.h"
#include "host/typed_word.h"
#include "litigation/suit_field_schema.h"

enum { PLACE_SIZE = 256, OWN_MAX = 5, NAME_SHOWN_MAX = 40 };

/* The fields allowed in one object of the settings file: the names in `settings_only`, plus the
 * suit fields defined by the schema `group`. */
struct allowed_settings_fields {
    const char                      *settings_only[OWN_MAX];
    const struct suit_object_schema *group;
    const char *allowed_suit_fields; /* which of the suit object's fields are allowed; NULL: all */
};
static const struct allowed_settings_fields of_file = {
    .settings_only = {"branches", "texts", "matters", "bank"}};
static const struct allowed_settings_fields of_rows[] = {
    {{"lender", "sub_branch", "terms", "account"}, &suit_group, "form court mediation plaintiff"},
    {{"template_id", "template_version", "terms"}, &suit_group, "contract"},
    {{"contract_no", "costs", "evidence"}, &suit_group, NULL},
    {.settings_only = {"name", "hotline", "payments_since"}},
};

static bool is_allowed_suit_field(const struct allowed_settings_fields *m,
                                  const struct suit_field_schema       *f)
{
    return f != NULL && f->label != NULL &&
           (m->allowed_suit_fields == NULL ||
            spaced_list_contains_word(bytes_str(m->allowed_suit_fields), bytes_str(f->name)));
}

/* Returns the allowed field whose name is closest to `name`, or NULL if none is close. */
static const char *closest_allowed_field_name(const struct allowed_settings_fields *m,
                                              const char                           *name)
{
    const size_t facts_n = m->group == NULL ? 0 : m->group->facts_n;
    const char  *nearest = NULL;
    unsigned     least = TYPED_WORD_FAR;
    for (size_t i = 0; i < OWN_MAX + facts_n; i++) {
        const struct suit_field_schema *f = i < OWN_MAX ? NULL : &m->group->facts[i - OWN_MAX];
        const char                     *known = f == NULL                     ? m->settings_only[i]
                                                : is_allowed_suit_field(m, f) ? f->name
                                                                              : NULL;
        const unsigned                  distance =
            known == NULL ? TYPED_WORD_FAR : typed_word_edit_distance(name, known);
        if (distance >= least) continue;
        least = distance;
        nearest = known;
    }
    return nearest;
}

static bool is_field_specific_to_settings_file(const struct allowed_settings_fields *m,
                                               const char                           *name)
{
    for (size_t i = 0; i < OWN_MAX && m->settings_only[i] != NULL; i++)
        if (strcmp(m->settings_only[i], name) == 0) return true;
    return false;
}

static enum gz_err report_unknown_field(const struct allowed_settings_fields *m, const char *path,
                                        const char *name, struct buf *out)
{
    const char *meant = closest_allowed_field_name(m, name);
    const bool  is_shown = strlen(name) <= NAME_SHOWN_MAX && strpbrk(name, ":/\r\n\033") == NULL;
    TRY(buf_addf(out, "%s%s: 成员不存在，其内容不会生效：", path, is_shown ? name : "…"));
    if (meant != NULL) return buf_addf(out, "请改为 %s\n", meant);
    return buf_add_str(out, "请核对名称（docs/dev/litigation.md，Settings）或删去\n");
}

static enum gz_err find_unknown_fields(const struct allowed_settings_fields *m, json_t *value,
                                       const char *path, struct buf *out)
{
    char        below[PLACE_SIZE];
    const char *name;
    json_t     *member;
    size_t      i;
    json_array_foreach(value, i, member) {
        (void)snprintf(below, sizeof below, "%s%zu/", path, i);
        TRY(find_unknown_fields(m, member, below, out));
    }
    json_object_foreach(value, name, member) {
        const struct suit_field_schema *f =
            m->group == NULL ? NULL : suit_schema_find_field(m->group, bytes_str(name));
        const bool is_remark =
            name[0] == '_' && (m->group == NULL || m->allowed_suit_fields != NULL);
        if (is_field_specific_to_settings_file(m, name) || is_remark) continue;
        if (f == NULL || !is_allowed_suit_field(m, f)) {
            TRY(report_unknown_field(m, path, name, out));
            continue;
        }
        if (f->group == NULL || f->group->allows_unknown_fields) continue;
        const struct allowed_settings_fields inner = {
            .settings_only = {strcmp(name, "defendants") == 0 ? "sued" : NULL, "why"},
            .group = f->group};
        (void)snprintf(below, sizeof below, "%s%s/", path, name);
        TRY(find_unknown_fields(&inner, member, below, out));
    }
    return GZ_OK;
}

static enum gz_err add_line_numbers_to_errors(const char *path, const struct buf *errors,
                                              struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (errors->n == 0) return GZ_OK;
    TRY(file_read(path, SUIT_SETTINGS_MAX, &text));
    return json_errors_add_line_numbers(path, buf_bytes(&text), buf_bytes(errors), out);
}

enum gz_err settings_report_unknown_fields(const char *path, const json_t *settings,
                                           struct buf *out)
{
    DEFER(buf_fini) struct buf lines = {0};
    json_t *all = (json_t *)(uintptr_t)settings; /* jansson cannot iterate over const JSON */
    if (!json_is_object(all))
        TRY(buf_add_str(&lines, "整份内容不是对象：请写成 {\"branches\": […], \"texts\": […]}\n"));
    else TRY(find_unknown_fields(&of_file, all, "", &lines));
    for (size_t i = 0; i < COUNT_OF(of_rows); i++) {
        char at[PLACE_SIZE];
        (void)snprintf(at, sizeof at, "%s/", of_file.settings_only[i]);
        TRY(find_unknown_fields(&of_rows[i], json_object_get(all, of_file.settings_only[i]), at,
                                &lines));
    }
    return add_line_numbers_to_errors(path, &lines, out);
}

/* --- judging the settings in force ------------------------------------------------------------ */

static bool is_row_blank(const char *list, const json_t *row)
{
    for (size_t i = 0; i < setting_forms_n; i++)
        if (strcmp(setting_forms[i].list_key, list) == 0 &&
            setting_form_is_given(&setting_forms[i], row))
            return false;
    return true;
}

/* Once the page has changed the settings, a row is no longer at a line of the file. A blank one is
 * then left from the file of a new installation. */
static bool is_row_judged(const json_t *settings, const char *list, const json_t *row)
{
    return settings_version_number(settings) == 0 || !is_row_blank(list, row);
}

static enum gz_err add_place_of_row(const json_t *settings, const char *list, size_t i,
                                    struct buf *lines)
{
    const json_t *row = json_array_get(json_object_get(settings, list), i);
    if (settings_version_number(settings) == 0) return buf_addf(lines, "%s/%zu: ", list, i);
    DEFER(json_unref) json_t *title = settings_scope_title(settings_scope_of(list, row));
    return title == NULL ? GZ_MEMORY : buf_add_all(lines, "“", json_string_value(title), "”");
}

static enum gz_err add_report(const char *path, const json_t *settings, const struct buf *lines,
                              struct buf *out)
{
    return settings_version_number(settings) == 0 ? add_line_numbers_to_errors(path, lines, out)
                                                  : buf_add(out, buf_bytes(lines));
}

enum gz_err settings_report_missing_or_bad_values(const char *path, const json_t *settings,
                                                  struct time now, struct buf *out)
{
    DEFER(buf_fini) struct buf lines = {0};
    for (const struct settings_form_definition *f = setting_forms;
         f < setting_forms + setting_forms_n; f++) {
        const json_t *row;
        size_t        i;
        json_array_foreach(json_object_get(settings, f->list_key), i, row) {
            DEFER(json_unref) json_t  *patch = NULL;
            DEFER(buf_fini) struct buf why = {0};
            const enum gz_err e = setting_form_validate_stored_values(f, row, now, &patch, &why);
            if (e == GZ_OK || !is_row_judged(settings, f->list_key, row)) continue;
            if (e != GZ_MALFORMED) return e;
            TRY(add_place_of_row(settings, f->list_key, i, &lines));
            TRY(buf_addf(&lines, "%s不全或有误（%.*s）：请在网页“设置”或设置文件中补填\n", f->name,
                         (int)why.n, (const char *)why.p));
        }
    }
    return add_report(path, settings, &lines, out);
}

enum gz_err settings_report_missing_signing_place(const char *path, const json_t *settings,
                                                  enum kind_of_missing_signing_place which,
                                                  struct buf                        *out)
{
    DEFER(buf_fini) struct buf lines = {0};
    const json_t              *row;
    size_t                     i;
    json_array_foreach(json_object_get(settings, "texts"), i, row) {
        const json_t *place = json_path_get(row, "contract/place");
        if (json_string_length(place) > 0 || (place == NULL) != (which == PLACE_ABSENT)) continue;
        if (!is_row_judged(settings, "texts", row)) continue;
        TRY(add_place_of_row(settings, "texts", i, &lines));
        TRY(buf_add_str(&lines, "未填写合同签订地点，除手机银行、网上银行签订的以外，贷款无法起诉："
                                "请在网页“设置”中填写，或在 contract 中填写 place\n"));
    }
    return add_report(path, settings, &lines, out);
}
