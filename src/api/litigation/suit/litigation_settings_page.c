#include "api/litigation/suit/litigation_settings_page.h"

#include <string.h>

#include "api/litigation/record_edit_actions.h"
#include "api/ui_action_button.h"
#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/settings/change_suit_settings.h"
#include "app/litigation/settings_shelf.h"
#include "app/loan/find_loans.h"
#include "app/loan/loan_access_scope.h"
#include "base/refusal.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

enum { HISTORY_MAX = 100 };

#define FOR_BRANCH "只用于这家支行"
#define FOR_ALL    "用于本行所有支行"

/* The fields at the end of a settings form: where the change applies, and the reason for it. Only a
 * sub-branch's forms ask where it applies. */
static const struct form_field change_fields[] = {
    {"reach", "适用范围", TYPED_CHOICE, .initial_value = FOR_BRANCH,
     .choices = FORM_CHOICES({FOR_BRANCH, NULL}, {FOR_ALL, NULL})},
    {"reason", "修改原因", .hint = "记入操作日志。"},
    {0}};

/* A sub-branch or a contract template for which the settings page's forms are being built. */
struct settings_forms_builder {
    const json_t *settings;
    json_t       *branch_or_template;
    /* The settings of the sub-branch or contract template whose forms are being built; NULL if
     * none. */
    const json_t *current_settings;
    bool          may_change;
    struct time   now;
};

/* Returns the settings with which to prefill a form. The plaintiff is the lender, not the
 * sub-branch, so a sub-branch without plaintiff details gets those of another sub-branch of the
 * same lender. */
static const json_t *settings_to_prefill_form(const struct settings_forms_builder   *p,
                                              const struct settings_form_definition *form)
{
    const struct settings_form_field_definition *first = setting_fields;
    const json_t *lender = json_path_get(p->branch_or_template, "for/lender");
    while (!setting_form_has_field(form, first)) first++;
    if (!bytes_starts(bytes_str(first->path), BYTES_LIT("plaintiff/")) ||
        setting_value_as_text(first, p->current_settings)[0] != 0 ||
        !setting_form_is_incomplete(form, p->current_settings, p->now))
        return p->current_settings;
    JSON_EACH(row, json_object_get(p->settings, form->list_key)) {
        if (json_equal(json_object_get(row, "lender"), lender) &&
            setting_value_as_text(first, row)[0] != 0)
            return row;
    }
    return p->current_settings;
}

static const char *prefilled_setting_text(const struct settings_forms_builder         *p,
                                          const struct settings_form_field_definition *f,
                                          const json_t                                *row)
{
    const char *own = setting_value_as_text(f, row);
    if (own[0] == 0 && strcmp(f->path, "plaintiff/name") == 0)
        return json_member_str(json_object_get(p->branch_or_template, "for"), "lender");
    return own[0] == 0 && f->type == SETTING_CHOICE && f->need == SETTING_OPTIONAL ? SETTING_UNSET
                                                                                   : own;
}

static json_t *settings_form_button_json(const struct settings_forms_builder   *p,
                                         const struct settings_form_definition *form,
                                         const char                            *verb)
{
    DEFER(json_unref) json_t *name = json_sprintf("%s%s", verb, form->name);
    DEFER(json_unref)
    json_t *explanation = json_sprintf(
        "%s保存后立即生效；尚未提交法院且内容因此变化的案件，须重新起草。", form->hint);
    const json_t *row = settings_to_prefill_form(p, form);
    json_t       *fields = json_array();
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f))
            json_array_append_new(fields, setting_field_json(f, prefilled_setting_text(p, f, row)));
    return ui_action_button_json(&(struct ui_action_button){
        .key = form->key,
        .extra_body_fields =
            json_pack("{s:O, s:I}", "for", json_object_get(p->branch_or_template, "for"), "seen",
                      (json_int_t)settings_version_number(p->settings)),
        .name = json_string_value(name),
        .says = json_string_value(explanation),
        .success_text = "已保存并生效。",
        .fields_json = fields,
        .fields = strcmp(form->list_key, "branches") == 0 ? change_fields : change_fields + 1});
}

static json_t *settings_form_json(const struct settings_forms_builder   *p,
                                  const struct settings_form_definition *form)
{
    const bool is_lacking = setting_form_is_incomplete(form, p->current_settings, p->now);
    json_t    *values = json_array();
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f))
            json_array_append_new(
                values, json_pack("{s:s, s:s, s:o}", "path", f->path, "label", f->label, "text",
                                  setting_masked_display_value(f, p->current_settings)));
    return json_pack(
        "{s:s, s:s, s:b, s:o, s:o*}", "key", form->key, "name", form->name, "is_lacking",
        is_lacking, "values", values, "act",
        p->may_change ? settings_form_button_json(p, form, is_lacking ? "补填" : "修改") : NULL);
}

static enum gz_err add_settings_forms_to_branch_or_template(struct settings_forms_builder *p)
{
    const char   *list = json_member_str(p->branch_or_template, "list");
    const json_t *names = json_object_get(p->branch_or_template, "for");
    json_t       *forms = json_array();
    p->current_settings = settings_find_matching_row(p->settings, list, names);
    for (size_t i = 0; i < setting_forms_n; i++)
        if (strcmp(setting_forms[i].list_key, list) == 0)
            json_array_append_new(forms, settings_form_json(p, &setting_forms[i]));
    return json_put(p->branch_or_template, "forms", forms);
}

static json_t *settings_history_json(const struct litigation_context *l)
{
    json_t *list = json_array();
    for (size_t n = settings_version_number(l->settings);
         n > 0 && json_array_size(list) < HISTORY_MAX; n--) {
        const json_t *c = settings_last_change(settings_at_version(l->settings_store, n));
        json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:s, s:O}", "title", json_member_str(c, "title"), "by",
                            json_member_str(c, "by"), "at", json_member_str(c, "at"), "reason",
                            json_member_str(c, "reason"), "rows", json_object_get(c, "rows")));
    }
    return list;
}

static enum gz_err read_requested_loan(const struct litigation_context *l, struct page_call *call,
                                       struct bytes handle, struct loan_facts *out)
{
    struct permission_request reading = call->permit;
    int64_t                   id = 0;
    reading.act = ACT_SUIT_READ;
    enum gz_err e = search_matter(l->db, handle, &id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &reading, id);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "贷款不存在，或属于其他支行");
    TRY(e);
    return loan_facts_read_contract(l->bank, l->db, false, handle, out);
}

static enum gz_err get_suit_settings(void *ctx, struct page_call *call, json_t **answer)
{
    const char *loan = http_query(call->request, "loan");
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(loan_facts_fini) struct loan_facts                     asked = {0};
    DEFER(json_unref) json_t                                    *places = NULL;
    bool                                                         is_behind = false;
    TRY(litigation_context_acquire(((struct case_site *)ctx)->pool, &l, &call->why));
    if (loan != NULL) TRY(read_requested_loan(l, call, bytes_str(loan), &asked));
    TRY(loan_search_index_update_if_writable(l->bank, l->db, &is_behind));
    TRY(settings_list_branches_and_templates(l, loan == NULL ? NULL : &asked, &places));
    JSON_EACH(place, places) {
        struct settings_forms_builder p = {l->settings, place, .now = call->now};
        p.may_change = settings_user_may_change(&call->permit, places,
                                                json_object_get(p.branch_or_template, "for"));
        TRY(add_settings_forms_to_branch_or_template(&p));
    }
    *answer = json_pack("{s:O, s:o, s:b}", "places", places, "history", settings_history_json(l),
                        "is_behind", is_behind);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_suit_settings(void *ctx, struct page_call *call, json_t **answer)
{
    const json_t                  *body = call->body;
    struct settings_change_request c = {.who = &call->who,
                                        .form = setting_form_named(json_member_str(body, "act")),
                                        .scope_names = json_object_get(body, "for"),
                                        .is_for_all_branches =
                                            json_member_is(body, "reach", FOR_ALL),
                                        .seen_version = (size_t)json_member_int(body, "seen"),
                                        .values = body,
                                        .reason = json_member_bytes(body, "reason"),
                                        .now = call->now};

    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *places = NULL;
    (void)answer;
    TRY(litigation_context_acquire(((struct case_site *)ctx)->pool, &l, &call->why));
    TRY(settings_list_branches_and_templates(l, NULL, &places));
    if (!settings_user_may_change(&call->permit, places, c.scope_names))
        return refuse(&call->why, GZ_DENIED, permission_refusal(ACT_SETTING_CHANGE));
    TRY(read_form_field_upload(call, BANK_LICENCE_FORM, &c.licence));
    if (c.form != NULL) return settings_apply_change(l, &c, &call->why);
    return refuse(&call->why, GZ_MALFORMED, "表单不存在：请刷新页面后重试");
}

const struct page_route settings_page_routes[] = {
    {"GET /api/settings", get_suit_settings},
    {"POST /api/settings", post_suit_settings},
};
const size_t settings_page_routes_n = COUNT_OF(settings_page_routes);
