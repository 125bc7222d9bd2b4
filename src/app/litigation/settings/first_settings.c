#include "app/litigation/settings/first_settings.h"

#include "app/litigation/settings/lacking_settings.h"
#include "app/litigation/settings_shelf.h"
#include "app/settings_rows.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "store/people/loan_branch.h"

/* --- the one form of a new bank --------------------------------------------------------------- */

static bool is_bank_form(const struct settings_form_definition *form)
{
    return form == setting_form_named(SETTING_BANK_FORM);
}

static bool is_field_asked(const struct settings_form_definition       *form,
                           const struct settings_form_field_definition *f)
{
    if (!setting_form_has_field(form, f) || strcmp(f->path, SETTING_PLAINTIFF_NAME) == 0)
        return false;
    return is_bank_form(form) || f->need == SETTING_REQUIRED || f->at_first != SETTING_LATER;
}

static bool has_asked_field(const struct settings_form_definition *form)
{
    for (size_t i = 0; i < setting_fields_n; i++)
        if (is_field_asked(form, &setting_fields[i])) return true;
    return false;
}

/* The bank's name is shown with the plaintiff's details, because it is the plaintiff's name. */
static bool is_form_asked(const json_t *settings, const struct settings_form_definition *form)
{
    if (is_bank_form(form) && lacking_settings_include(settings, setting_form_named("lender")))
        return true;
    if (form->is_needed) return lacking_settings_include(settings, form);
    return has_asked_field(form) && lacking_settings_is_blank(settings, form);
}

/* Returns a new object. Only a contract text is named; the other forms hold for the whole bank. */
static json_t *names_for_form(const struct settings_form_definition *form, const json_t *text)
{
    return strcmp(form->list_key, "texts") == 0
               ? settings_scope_encode(settings_scope_of("texts", text))
               : json_object();
}

static const json_t *row_for_form(const json_t                          *settings,
                                  const struct settings_form_definition *form, const json_t *text)
{
    return settings_row_find(settings, settings_scope_of(form->list_key, text));
}

static void add_asked_fields(const struct settings_form_definition *form, const json_t *row,
                             json_t *fields)
{
    const size_t first = json_array_size(fields);
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++) {
        if (!is_field_asked(form, f)) continue;
        const struct settings_form_field_definition asked = setting_field_at_first(f);
        json_array_append_new(fields,
                              setting_field_json(&asked, setting_value_or_default(&asked, row)));
    }
    (void)json_object_set_new(
        json_array_get(fields, first), "heading",
        json_sprintf("%s%s", strcmp(form->list_key, "texts") == 0 ? "合同" : "", form->name));
}

json_t *first_settings_fields_json(const json_t *settings, const json_t *text)
{
    json_t *fields = json_array();
    for (const struct settings_form_definition *form = setting_forms;
         form < setting_forms + setting_forms_n; form++)
        if (is_form_asked(settings, form))
            add_asked_fields(form, row_for_form(settings, form, text), fields);
    return fields;
}

/* Returns a new object with the answers to one form, and the stored values of its other fields. */
static json_t *answers_to_form(const json_t *settings, const struct settings_form_definition *form,
                               const struct settings_change_request *c)
{
    json_t *values = setting_form_values(form, row_for_form(settings, form, c->scope_names));
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++) {
        const bool is_name =
            setting_form_has_field(form, f) && strcmp(f->path, SETTING_PLAINTIFF_NAME) == 0;
        if (!is_name && !is_field_asked(form, f)) continue;
        json_t *answer = json_object_get(c->values, is_name ? "name" : f->path);
        if (answer != NULL) (void)json_object_set(values, f->path, answer);
    }
    return values;
}

static enum gz_err check_all_answers(const json_t                         *settings,
                                     const struct settings_change_request *c, struct buf *why)
{
    enum gz_err verdict = GZ_OK;
    for (const struct settings_form_definition *form = setting_forms;
         form < setting_forms + setting_forms_n; form++) {
        if (!is_form_asked(settings, form)) continue;
        DEFER(json_unref) json_t  *values = answers_to_form(settings, form, c);
        DEFER(buf_fini) struct buf wrong = {0};
        const enum gz_err e = setting_form_check_first_values(form, values, c->now, &wrong);
        if (e == GZ_OK) continue;
        if (e != GZ_MALFORMED) return e;
        if (verdict != GZ_OK) TRY(buf_add_str(why, "\n"));
        TRY(buf_add(why, buf_bytes(&wrong)));
        verdict = e;
    }
    return verdict;
}

/* Applies a change to the settings as they are after the earlier changes of the same request. */
static enum gz_err apply_next_change(struct litigation_context *l, struct settings_change_request c,
                                     struct buf *why)
{
    c.seen_version = settings_version_number(l->settings);
    c.is_for_all_branches = false;
    c.may_change_nothing = true;
    TRY(settings_apply_change(l, &c, why));
    l->settings = settings_shelf_now(l->settings_store);
    return GZ_OK;
}

enum gz_err first_settings_save(const struct litigation_context      *l,
                                const struct settings_change_request *c, struct buf *why)
{
    struct litigation_context changing = *l;
    if (c->seen_version != settings_version_number(l->settings))
        return refuse(why, GZ_CONFLICT, "设置刚被他人修改：请刷新页面，查看后再填写");
    if (!settings_names_are_valid("texts", c->scope_names))
        return refuse(why, GZ_MALFORMED, "未指定合同文本：请刷新页面后重试");
    TRY(check_all_answers(l->settings, c, why));
    for (const struct settings_form_definition *form = setting_forms;
         form < setting_forms + setting_forms_n; form++) {
        if (!is_form_asked(l->settings, form)) continue;
        DEFER(json_unref) json_t      *values = answers_to_form(l->settings, form, c);
        DEFER(json_unref) json_t      *names = names_for_form(form, c->scope_names);
        struct settings_change_request one = *c;
        one.form = form;
        one.values = values;
        one.scope_names = names;
        TRY(apply_next_change(&changing, one, why));
    }
    return GZ_OK;
}

/* --- adding sub-branches ---------------------------------------------------------------------- */

const struct form_field first_settings_branch_fields[] = {
    {"names", "支行名称", TYPED_LINES, .lines_max = FIRST_SETTINGS_BRANCHES_MAX,
     .hint = "每行一家，与合同和员工账号中的写法一致。"},
    {"court", "受诉法院", .is_optional = true, .hint = "不填则沿用“本行”中设置的法院。"},
    {0}};

static bool has_row_of_own(const json_t *settings, struct settings_scope branch)
{
    JSON_EACH(row, json_object_get(settings, branch.list))
        if (settings_scope_of(branch.list, row).names[1].p != NULL &&
            settings_row_overlaps(settings, row, branch))
            return true;
    return false;
}

static enum gz_err check_new_branch(const json_t *settings, struct settings_scope branch,
                                    struct buf *why)
{
    const struct bytes name = branch.names[1];
    if (name.n > LOAN_BRANCH_MAX || field_has_hidden(name))
        return refuse(why, GZ_MALFORMED, "“支行名称”过长或含有不可见字符：每行一家，32 字以内");
    if (!has_row_of_own(settings, branch)) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "“%.*s”已在设置中：请删去该行，如需修改请在列表中选择",
                   (int)name.n, (const char *)name.p);
}

enum gz_err first_settings_add_branches(const struct litigation_context      *l,
                                        const struct settings_change_request *c, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = c->values};
    struct litigation_context    changing = *l;
    struct settings_scope        branch = settings_scope_of("branches", c->scope_names);
    TRY(form_read(&form, first_settings_branch_fields, why));
    const json_t *names = json_object_get(form.values, "names");
    json_t       *court = json_object_get(form.values, "court");
    JSON_EACH(name, names) {
        branch.names[1] = json_string_bytes(name);
        TRY(check_new_branch(l->settings, branch, why));
    }
    JSON_EACH(name, names) {
        struct settings_change_request one = *c;
        branch.names[1] = json_string_bytes(name);
        one.form = setting_form_named("court");
        DEFER(json_unref) json_t *scope = settings_scope_encode(branch);
        DEFER(json_unref) json_t *values =
            court == NULL ? NULL
                          : setting_form_values(one.form, settings_row_find(l->settings, branch));
        if (court != NULL) TRY(json_put(values, "court", json_incref(court)));
        one.scope_names = scope;
        one.values = values;
        one.is_new_branch = true;
        TRY(apply_next_change(&changing, one, why));
    }
    return GZ_OK;
}
