#include "api/litigation/suit/litigation_settings_page.h"

#include <string.h>

#include "api/litigation/record_edit_actions.h"
#include "api/ui_action_button.h"
#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/settings/change_suit_settings.h"
#include "app/litigation/settings/first_settings.h"
#include "app/litigation/settings/lacking_settings.h"
#include "app/litigation/settings_shelf.h"
#include "app/litigation/suit/find_loans.h"
#include "app/loan/loan_access_scope.h"
#include "app/settings_rows.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

enum { HISTORY_MAX = 100 };

#define FOR_BRANCH "只用于这家支行"
#define FOR_ALL    "用于本行所有支行"
#define ACT_FIRST  "first"
#define ACT_BRANCH "sub_branch"
#define ACT_REMOVE "remove_sub_branch"

static const struct form_field reach_field = {
    "reach", "适用范围", TYPED_CHOICE, .initial_value = FOR_BRANCH,
    .choices = FORM_CHOICES({FOR_BRANCH, NULL}, {FOR_ALL, NULL})};

static json_t *reason_field_json(const char *proposed)
{
    return form_field_to_json(&(struct form_field){"reason", "修改原因", .hint = "记入操作日志。",
                                                   .initial_value = proposed});
}

static json_t *names_and_version_json(const json_t *settings, const json_t *names)
{
    return JSON_OBJECT_OF(PUT("for", names), PUT("seen", settings_version_number(settings)));
}

/* --- the forms of the bank, a sub-branch or a contract text ----------------------------------- */

struct settings_forms_builder {
    const json_t *settings;
    const json_t *names; /* of the sub-branch or text; an empty object for the bank */
    bool          may_change;
    struct time   now;
};

static bool is_for_whole_bank(const struct settings_forms_builder *p)
{
    return json_object_size(p->names) == 0;
}

static const json_t *row_of_form(const struct settings_forms_builder   *p,
                                 const struct settings_form_definition *form)
{
    return settings_find_matching_row(p->settings, form->list_key, p->names);
}

/* Returns the settings with which to prefill a form. The plaintiff is the lender, not the
 * sub-branch, so a sub-branch without plaintiff details gets those of another sub-branch of the
 * same lender. */
static const json_t *settings_to_prefill_form(const struct settings_forms_builder   *p,
                                              const struct settings_form_definition *form)
{
    const struct settings_form_field_definition *first = setting_fields;
    const json_t                                *own = row_of_form(p, form);
    struct settings_scope of_lender = settings_scope_of(form->list_key, p->names);
    of_lender.names[1] = (struct bytes){0};
    while (!setting_form_has_field(form, first)) first++;
    if (!bytes_starts(bytes_str(first->path), BYTES_LIT("plaintiff/")) ||
        setting_value_as_text(first, own)[0] != 0 || !setting_form_is_incomplete(form, own, p->now))
        return own;
    JSON_EACH(row, json_object_get(p->settings, form->list_key))
        if (settings_row_overlaps(p->settings, row, of_lender) &&
            setting_value_as_text(first, row)[0] != 0)
            return row;
    return own;
}

static const char *prefilled_setting_text(const struct settings_forms_builder         *p,
                                          const struct settings_form_field_definition *f,
                                          const json_t                                *row)
{
    /* Only the first settings propose a value, so that no later change stores one unnoticed. */
    if (f->proposed != NULL) return setting_value_as_text(f, row);
    const char *own = setting_value_or_default(f, row);
    if (own[0] != 0 || strcmp(f->path, SETTING_PLAINTIFF_NAME) != 0) return own;
    const char *lender = json_member_str(p->names, "lender");
    return lender[0] != 0 ? lender : (const char *)settings_bank_name(p->settings).p;
}

static json_t *settings_form_button_json(const struct settings_forms_builder   *p,
                                         const struct settings_form_definition *form,
                                         const char                            *verb)
{
    const bool                is_of_branches = strcmp(form->list_key, "branches") == 0;
    DEFER(json_unref) json_t *name = json_sprintf("%s%s", verb, form->name);
    DEFER(json_unref) json_t *explanation = json_sprintf(
        "%s%s保存后立即生效；尚未提交法院且内容因此变化的案件，须重新起草。", form->hint,
        is_of_branches && is_for_whole_bank(p) ? "用于未另行设置此项的所有支行。" : "");
    const json_t *row = settings_to_prefill_form(p, form);
    json_t       *fields = json_array();
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f))
            json_array_append_new(fields, setting_field_json(f, prefilled_setting_text(p, f, row)));
    if (is_of_branches && !is_for_whole_bank(p))
        json_array_append_new(fields, form_field_to_json(&reach_field));
    json_array_append_new(fields, reason_field_json(NULL));
    return ui_action_button_json(&(struct ui_action_button){
        .key = form->key,
        .extra_body_fields = names_and_version_json(p->settings, p->names),
        .name = json_string_value(name),
        .says = json_string_value(explanation),
        .success_text = "已保存并生效。",
        .fields_json = fields});
}

static json_t *settings_form_json(const struct settings_forms_builder   *p,
                                  const struct settings_form_definition *form)
{
    const json_t *row = row_of_form(p, form);
    const bool    is_incomplete = setting_form_is_incomplete(form, row, p->now);
    /* A bank whose sub-branches each have their own settings needs no general ones. */
    const bool    is_lacking =
        is_for_whole_bank(p) ? lacking_settings_include(p->settings, form) : is_incomplete;
    json_t *values = json_array();
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f))
            json_array_append_new(
                values, JSON_OBJECT_OF(PUT("path", f->path), PUT("label", f->label),
                                       PUT("text", setting_masked_display_value(f, row))));
    return JSON_OBJECT_OF(
        PUT("key", form->key), PUT("name", form->name), PUT("is_lacking", is_lacking),
        PUT("values", values),
        PUT_IF(p->may_change, "act",
               settings_form_button_json(p, form, is_incomplete ? "补填" : "修改")));
}

static json_t *forms_of_place_json(const struct settings_forms_builder *p, const char *list)
{
    json_t *forms = json_array();
    for (const struct settings_form_definition *f = setting_forms;
         f < setting_forms + setting_forms_n; f++)
        if (strcmp(f->list_key, list) == 0 ||
            (is_for_whole_bank(p) && strcmp(f->list_key, "branches") == 0))
            json_array_append_new(forms, settings_form_json(p, f));
    return forms;
}

/* --- the steps of a new bank ------------------------------------------------------------------ */

static const json_t *names_of_most_used_text(const json_t *places)
{
    const json_t *found = NULL;
    json_int_t    most = -1;
    JSON_EACH(place, places) {
        const json_int_t loans = json_member_int(place, "loans");
        if (!json_member_is(place, "list", "texts") || loans <= most) continue;
        most = loans;
        found = place;
    }
    return json_object_get(found, "for");
}

static json_t *first_settings_button_json(const json_t *settings, const json_t *places)
{
    const json_t             *text = names_of_most_used_text(places);
    DEFER(json_unref) json_t *title = settings_scope_title(settings_scope_of("texts", text));
    DEFER(json_unref) json_t *explanation =
        json_sprintf("以下是起诉状必需的内容，各支行通用；合同条款用于“%s”。"
                     "计息规则用于合同记录未载明的贷款。"
                     "收款账户和其他条款可在保存后补充。",
                     json_string_value(title));
    json_t *fields = first_settings_fields_json(settings, text);
    json_array_append_new(fields, reason_field_json("首次设置"));
    return ui_action_button_json(
        &(struct ui_action_button){.key = ACT_FIRST,
                                   .extra_body_fields = names_and_version_json(settings, text),
                                   .name = "完成首次设置",
                                   .says = json_string_value(explanation),
                                   .success_text = "已保存并生效。",
                                   .is_primary = true,
                                   .fields_json = fields});
}

/* Returns a new object. A new sub-branch belongs to its author's lender if the settings tell
 * lenders apart, and otherwise to the bank, whatever its contracts call it. */
static json_t *names_for_new_branch(const json_t *settings, const struct permission_request *p)
{
    return JSON_OBJECT_OF(
        PUT_IF(settings_have_lender(settings, p->head_branch), "lender", p->head_branch));
}

static json_t *add_branch_button_json(void)
{
    json_t *fields = json_array();
    for (const struct form_field *f = first_settings_branch_fields; f->key != NULL; f++)
        json_array_append_new(fields, form_field_to_json(f));
    json_array_append_new(fields, reason_field_json("添加支行"));
    return ui_action_button_json(
        &(struct ui_action_button){.key = ACT_BRANCH,
                                   .name = "添加支行",
                                   .says = "新支行沿用“本行”的设置，添加后即可导入其贷款和案件。",
                                   .success_text = "已添加。",
                                   .fields_json = fields});
}

/* Returns a new object that gives each removable sub-branch's names under its title. */
static json_t *removable_branches(const struct permission_request *p, const json_t *places)
{
    json_t *found = json_object();
    JSON_EACH(place, places) {
        json_t            *names = json_object_get(place, "for");
        const struct bytes name = settings_scope_of("branches", names).names[1];
        if (name.n > 0 && json_member_int(place, "loans") == 0 &&
            settings_user_may_change(p, places, names))
            (void)json_object_setn(found, (const char *)name.p, name.n, names);
    }
    return found;
}

static json_t *remove_branch_button_json(json_t *removable)
{
    DEFER(json_unref) json_t *options = json_array();
    const char               *name;
    json_t                   *names, *fields = json_array();
    json_object_foreach(removable, name, names) json_array_append_new(options, json_string(name));
    json_array_append_new(fields, form_field_to_json(&(struct form_field){
                                      "branch", "支行名称", TYPED_CHOICE, .options = options}));
    json_array_append_new(fields, reason_field_json(NULL));
    return ui_action_button_json(&(struct ui_action_button){
        .key = ACT_REMOVE,
        .name = "删除支行",
        .says = "用于删除误加的支行及其设置。已有贷款、案件或人员的支行不能删除。",
        .success_text = "已删除。",
        .fields_json = fields});
}

static json_t *page_buttons_json(const json_t *settings, const struct permission_request *p,
                                 const json_t *places, struct bytes lacking)
{
    DEFER(json_unref) json_t *whole_bank = json_object();
    DEFER(json_unref) json_t *of_branch = names_for_new_branch(settings, p);
    DEFER(json_unref) json_t *removable = removable_branches(p, places);
    json_t                   *acts = json_array();
    if (lacking.n > 0 && settings_user_may_change(p, places, whole_bank))
        json_array_append_new(acts, first_settings_button_json(settings, places));
    if (settings_user_may_change(p, places, of_branch))
        json_array_append_new(acts, add_branch_button_json());
    if (json_object_size(removable) > 0)
        json_array_append_new(acts, remove_branch_button_json(removable));
    return acts;
}

/* --- the routes ------------------------------------------------------------------------------- */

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
    const struct settings_page *page = ctx;
    const char                 *loan = http_query(call->request, "loan");
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(loan_facts_fini) struct loan_facts                     asked = {0};
    DEFER(json_unref) json_t                                    *places = NULL;
    DEFER(buf_fini) struct buf                                   lacking = {0};
    bool                                                         is_behind = false;
    TRY(litigation_context_acquire(page->pool, &l, &call->why));
    if (loan != NULL) TRY(read_requested_loan(l, call, bytes_str(loan), &asked));
    TRY(loan_search_index_update_if_writable(l->bank, l->db, &is_behind));
    TRY(settings_list_branches_and_templates(l, loan == NULL ? NULL : &asked, &places));
    JSON_EACH(place, places) {
        const char                   *list = json_member_str(place, "list");
        struct settings_forms_builder p = {l->settings, json_object_get(place, "for"),
                                           .now = call->now};
        p.may_change = settings_user_may_change(&call->permit, places, p.names);
        TRY(json_put(place, "forms", forms_of_place_json(&p, list)));
    }
    TRY(lacking_settings_describe(l->settings, &lacking));
    *answer = JSON_OBJECT_OF(
        PUT("places", json_incref(places)), PUT("history", settings_history_json(l)),
        PUT("is_behind", is_behind), PUT_IF(lacking.n > 0, "lacking", buf_bytes(&lacking)),
        PUT("acts", page_buttons_json(l->settings, &call->permit, places, buf_bytes(&lacking))),
        PUT("needs_timestamps", page->needs_timestamps));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err remove_chosen_branch(const struct litigation_context *l, struct page_call *call,
                                        const json_t *places, struct settings_change_request *c)
{
    DEFER(json_unref) json_t *removable = removable_branches(&call->permit, places);
    bool                      is_behind;
    TRY(loan_search_index_update_if_writable(l->bank, l->db, &is_behind));
    c->scope_names = json_object_get(removable, json_member_str(call->body, "branch"));
    if (c->scope_names != NULL) return settings_remove_branch(l, c, &call->why);
    return refuse(&call->why, GZ_CONFLICT, "该支行已删除、已有贷款，或不由您管理：请刷新页面");
}

static enum gz_err post_suit_settings(void *ctx, struct page_call *call, json_t **)
{
    const json_t *body = call->body;
    const char   *act = json_member_str(body, "act");
    const bool    is_first = strcmp(act, ACT_FIRST) == 0, is_branch = strcmp(act, ACT_BRANCH) == 0;
    struct settings_change_request c = {.who = &call->who,
                                        .form = setting_form_named(act),
                                        .scope_names = json_object_get(body, "for"),
                                        .is_for_all_branches =
                                            json_member_is(body, "reach", FOR_ALL),
                                        .seen_version = (size_t)json_member_int(body, "seen"),
                                        .values = body,
                                        .reason = json_member_bytes(body, "reason"),
                                        .now = call->now};

    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *places = NULL;
    TRY(litigation_context_acquire(((const struct settings_page *)ctx)->pool, &l, &call->why));
    TRY(settings_list_branches_and_templates(l, NULL, &places));
    if (strcmp(act, ACT_REMOVE) == 0) return remove_chosen_branch(l, call, places, &c);
    DEFER(json_unref) json_t *reached = is_first ? json_object()
                                        : is_branch
                                            ? names_for_new_branch(l->settings, &call->permit)
                                            : json_incref(c.scope_names);
    if (!settings_user_may_change(&call->permit, places, reached))
        return refuse(&call->why, GZ_DENIED, permission_refusal(ACT_SETTING_CHANGE));
    if (is_first) return first_settings_save(l, &c, &call->why);
    c.scope_names = reached;
    if (is_branch) return first_settings_add_branches(l, &c, &call->why);
    TRY(read_form_field_upload(call, BANK_LICENCE_FORM, &c.licence));
    if (c.form != NULL) return settings_apply_change(l, &c, &call->why);
    return refuse(&call->why, GZ_MALFORMED, "表单不存在：请刷新页面后重试");
}

const struct page_route settings_page_routes[] = {
    {"GET /api/settings", get_suit_settings},
    {"POST /api/settings", post_suit_settings},
};
const size_t settings_page_routes_n = COUNT_OF(settings_page_routes);
