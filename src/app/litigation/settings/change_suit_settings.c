#include "app/litigation/settings/change_suit_settings.h"

#include <string.h>

#include "app/litigation/settings/bank_licence.h"
#include "app/loan/searchable_loan.h"
#include "app/people/known_branches.h"
#include "app/settings_rows.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "store/litigation/loan_and_suit_list_cache.h"
#include "store/people/bank_identity.h"
#include "store/people/loan_index_branches.h"

/* --- listing the sub-branches and contract templates that can have settings ------------------- */

static json_t *find_place(const json_t *places, struct settings_scope scope)
{
    JSON_EACH(place, places)
        if (json_member_is(place, "list", scope.list) &&
            settings_row_overlaps(NULL, json_object_get(place, "for"), scope))
            return place;
    return NULL;
}

/* Finds a sub-branch or contract template in `places`, and appends it if it is new. Returns NULL if
 * out of memory. */
static json_t *find_or_add_place(json_t *places, struct settings_scope scope)
{
    json_t *place = find_place(places, scope);
    if (place != NULL) return place;
    place = JSON_OBJECT_OF(PUT("list", scope.list), PUT("title", settings_scope_title(scope)),
                           PUT("for", settings_scope_encode(scope)), PUT("loans", json_integer(0)));
    return json_array_append_new(places, place) == 0 ? place : NULL;
}

/* Adds `loans` to the loan counts of the sub-branch and the contract template in `label`. The
 * special value 0 instead marks both as belonging to the loan that the user is viewing
 * ("is_asked"). */
static enum gz_err count_loans_per_branch_and_template(void *entries,
                                                       const struct loan_lender_and_template *label,
                                                       uint64_t                               loans)
{
    const struct settings_scope scopes[] = {
        settings_scope_of_loan("branches", label->lender, label->sub_branch),
        settings_scope_of_loan("texts", label->template_id, label->template_version)};
    for (size_t i = 0; i < COUNT_OF(scopes); i++) {
        json_t *place = find_or_add_place(entries, scopes[i]);
        json_t *count = json_object_get(place, "loans");
        if (json_integer_set(count, json_integer_value(count) + (json_int_t)loans) != 0 ||
            (loans == 0 && json_object_set_new(place, "is_asked", json_true()) != 0))
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Adds to `entries` the sub-branches or contract templates that the settings name but no loan does.
 * Such a name may be misspelt, which staff should see. */
static enum gz_err add_places_in_settings(const json_t *settings, const char *list, json_t *entries)
{
    JSON_EACH(row, json_object_get(settings, list)) {
        const struct settings_scope scope = settings_scope_of(list, row);
        DEFER(json_unref) json_t   *names = settings_scope_encode(scope);
        const bool                  is_general = json_object_size(names) == 0;
        if (is_general || !settings_names_are_valid(list, names)) continue;
        if (find_or_add_place(entries, scope) == NULL) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* A bank without loans still needs somewhere to enter itself and its first contract text. */
static enum gz_err add_places_of_every_bank(json_t *places)
{
    const struct bytes none = {0};
    if (find_place(places, settings_scope_of("texts", NULL)) == NULL &&
        find_or_add_place(places, settings_scope_of_loan("texts", none, none)) == NULL)
        return GZ_MEMORY;
    return find_or_add_place(places, settings_scope_of("bank", NULL)) == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err settings_list_branches_and_templates(const struct litigation_context *l,
                                                 const struct loan_facts *extra_loan, json_t **out)
{
    DEFER(json_unref) json_t *places = json_array();
    TRY(loan_index_count_by_template(l->db, count_loans_per_branch_and_template, places));
    if (extra_loan != NULL) {
        const struct loan_lender_and_template own = loan_branch_and_template_of(extra_loan);
        TRY(count_loans_per_branch_and_template(places, &own, 0));
    }
    TRY(add_places_in_settings(l->settings, "branches", places));
    TRY(add_places_in_settings(l->settings, "texts", places));
    TRY(add_places_of_every_bank(places));
    *out = json_incref(places);
    return GZ_OK;
}

static bool may_change_for_lender(const struct permission_request *p, struct bytes lender)
{
    struct permission_request changing = *p;
    changing.act = ACT_SETTING_CHANGE;
    return permission_check(&changing, &(struct permission_target){.head_branch = lender}) ==
           VERDICT_ALLOWED;
}

static bool reaches_every_lender(const json_t *names)
{
    return names != NULL && settings_scope_of("branches", names).names[0].p == NULL &&
           settings_scope_of("texts", names).names[0].p == NULL;
}

/* Loans without a lender belong to the bank, and whoever names the bank can end its name with his
 * own unit. So a sub-branch must not set up the bank while others have such loans. */
static bool would_take_over_other_branches(const struct permission_request *p, const json_t *places)
{
    const struct bytes unit = permission_requester_unit(p);
    if (!bytes_ends(unit, BYTES_LIT("支行")) || may_change_for_lender(p, BYTES_LIT("")))
        return false;
    JSON_EACH(place, places) {
        const struct settings_scope own =
            settings_scope_of("branches", json_object_get(place, "for"));
        const bool is_of_other = own.names[1].n > 0 && !bytes_eq(own.names[1], unit);
        if (is_of_other && own.names[0].n == 0 && json_member_int(place, "loans") > 0) return true;
    }
    return false;
}

bool settings_user_may_change(const struct permission_request *p,
                              const json_t *branches_and_templates, const json_t *names)
{
    const struct bank_identity bank = bank_identity_now();
    const struct bytes         own = settings_scope_of("branches", names).names[0];
    if (own.n > 0) return may_change_for_lender(p, own);
    if (reaches_every_lender(names) && would_take_over_other_branches(p, branches_and_templates))
        return false;
    bool has_lender = bank.name[0] != 0;
    bool may_any = has_lender && may_change_for_lender(p, bytes_str(bank.name));
    JSON_EACH(place, branches_and_templates) {
        const struct bytes lender =
            settings_scope_of("branches", json_object_get(place, "for")).names[0];
        if (lender.n == 0) continue;
        has_lender = true;
        if (may_change_for_lender(p, lender)) may_any = true;
        else if (reaches_every_lender(names) && json_member_int(place, "loans") > 0) return false;
    }
    return has_lender ? may_any : may_change_for_lender(p, permission_requester_unit(p));
}

bool settings_names_are_valid(const char *list, const json_t *names)
{
    const struct settings_scope scope = settings_scope_of(list, names);
    const bool has_first = scope.names[0].p != NULL, has_second = scope.names[1].p != NULL;
    if (!json_is_object(names) || json_object_size(names) != (size_t)has_first + has_second)
        return false;
    if (strcmp(list, "texts") == 0) return has_first && has_second;
    if (strcmp(list, "branches") == 0) return has_second || !has_first;
    return !has_first && !has_second;
}

/* --- validating and storing a change of settings ---------------------------------------------- */

/* Compares the settings `before` and `after`, and appends an entry to `rows` for each field of the
 * form that differs. `label_prefix`, unless empty, is put before each label. */
static void list_setting_differences(const struct settings_form_definition *form,
                                     const char *label_prefix, const json_t *before,
                                     const json_t *after, json_t *rows)
{
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f) &&
            strcmp(setting_value_as_text(f, before), setting_value_as_text(f, after)) != 0)
            json_array_append_new(rows, json_pack("{s:s++, s:o, s:o}", "what", label_prefix,
                                                  label_prefix[0] == 0 ? "" : "：", f->label,
                                                  "before", setting_masked_display_value(f, before),
                                                  "after", setting_masked_display_value(f, after)));
}

static struct settings_scope scope_of_change(const struct settings_change_request *c)
{
    return settings_scope_of(c->form->list_key, c->scope_names);
}

static bool is_general_change(const struct settings_change_request *c)
{
    return strcmp(c->form->list_key, "branches") == 0 && json_object_size(c->scope_names) == 0 &&
           !c->is_for_all_branches;
}

/* A sub-branch follows the bank's general settings, form by form, until it has other values. */
static bool has_own_values(const json_t *settings, const struct settings_form_definition *form,
                           const json_t *row)
{
    DEFER(json_unref) json_t *differences = json_array();
    list_setting_differences(form, "", settings_find_matching_row(settings, form->list_key, NULL),
                             row, differences);
    return setting_form_is_given(form, row) && json_array_size(differences) > 0;
}

enum branch_rows { ROWS_THAT_FOLLOW, ROWS_WITH_OWN_VALUES };
/* Returns a new array of the names of those rows. The general row itself is not among them. */
static json_t *list_branch_rows(const json_t *settings, const struct settings_form_definition *form,
                                enum branch_rows which)
{
    json_t *list = json_array();
    JSON_EACH(row, json_object_get(settings, form->list_key)) {
        DEFER(json_unref) json_t *names =
            settings_scope_encode(settings_scope_of(form->list_key, row));
        if (json_object_size(names) > 0 &&
            has_own_values(settings, form, row) == (which == ROWS_WITH_OWN_VALUES))
            json_array_append(list, names);
    }
    return list;
}

/* Returns a new array that names each sub-branch or contract template affected by a change of
 * settings. The entry that the user edited comes first. */
static json_t *list_branches_or_templates_hit_by_change(const struct litigation_context      *l,
                                                        const struct settings_change_request *c)
{
    json_t               *all = json_pack("[o]", json_copy(c->scope_names));
    struct settings_scope other = scope_of_change(c);
    if (is_general_change(c)) {
        DEFER(json_unref) json_t *following =
            list_branch_rows(l->settings, c->form, ROWS_THAT_FOLLOW);
        (void)json_array_extend(all, following);
    }
    if (!c->is_for_all_branches || strcmp(c->form->list_key, "branches") != 0) return all;
    const json_t *own = settings_row_find(l->settings, other);
    JSON_EACH(row, json_object_get(l->settings, "branches")) {
        other.names[1] = settings_scope_of("branches", row).names[1];
        if (other.names[1].p != NULL && row != own && settings_row_find(l->settings, other) == row)
            json_array_append_new(all, settings_scope_encode(other));
    }
    other.names[1] = BYTES_LIT("其他支行");
    if (settings_row_find(l->settings, other) != own)
        json_array_append_new(all, settings_scope_encode(other));
    return all;
}

/* Returns a new array of the values that the patch changes, for all affected sub-branches or
 * contract templates. */
static json_t *list_changed_setting_values(const struct litigation_context      *l,
                                           const struct settings_change_request *c,
                                           const json_t                         *patch)
{
    DEFER(json_unref) json_t *reached = list_branches_or_templates_hit_by_change(l, c);
    json_t                   *rows = json_array(), *names;
    size_t                    i;
    if (c->values == NULL) return rows;
    json_array_foreach(reached, i, names) {
        DEFER(json_unref) json_t *whose =
            settings_scope_title(settings_scope_of(c->form->list_key, names));
        list_setting_differences(c->form, i == 0 || whose == NULL ? "" : json_string_value(whose),
                                 settings_find_matching_row(l->settings, c->form->list_key, names),
                                 patch, rows);
    }
    return rows;
}

static bool has_concurrent_change(const struct litigation_context      *l,
                                  const struct settings_change_request *c)
{
    DEFER(json_unref) json_t *reached = list_branches_or_templates_hit_by_change(l, c),
                             *since = json_array();
    const json_t *seen = settings_at_version(l->settings_store, c->seen_version);
    JSON_EACH(names, reached) {
        list_setting_differences(
            c->form, "", settings_find_matching_row(seen, c->form->list_key, names),
            settings_find_matching_row(l->settings, c->form->list_key, names), since);
    }
    return seen == NULL || json_array_size(since) > 0;
}

static json_t *encode_settings_change(const struct litigation_context      *l,
                                      const struct settings_change_request *c, json_t *patch)
{
    DEFER(json_unref) json_t *names = json_copy(c->scope_names);
    DEFER(json_unref) json_t *place =
        c->is_for_all_branches ? json_string("各支行") : settings_scope_title(scope_of_change(c));
    char at[TIME_TEXT_SIZE];
    if (c->is_for_all_branches) (void)json_object_del(names, "sub_branch");
    return json_pack(
        "{s:s, s:O, s:o*, s:O, s:s++, s:o, s:o, s:s, s:s}", "list", c->form->list_key, "for", names,
        "except",
        is_general_change(c) ? list_branch_rows(l->settings, c->form, ROWS_WITH_OWN_VALUES) : NULL,
        "patch", patch, "title", json_string_value(place), "：",
        c->is_new_branch ? "添加支行" : c->form->name, "rows",
        list_changed_setting_values(l, c, patch), "reason", json_of_bytes(c->reason), "by",
        c->who->person, "at", time_encode((struct time){.s = c->now.s}, BEIJING_MINUTES, at));
}

/* Staff work for the whole bank if its name ends with their unit, so a name that does not would
 * take the loans and this page away from its author. */
static enum gz_err check_bank_name(const struct litigation_context      *l,
                                   const struct settings_change_request *c, const json_t *patch,
                                   struct buf *why)
{
    const struct bytes name = json_member_bytes(patch, "name");
    if (name.n == 0 || bytes_eq(name, settings_bank_name(l->settings))) return GZ_OK;
    const struct permission_request author =
        account_build_permission_request(c->who, ACT_SETTING_CHANGE);
    const struct bytes unit = permission_requester_unit(&author);
    if (may_change_for_lender(&author, name)) return GZ_OK;
    return refusef(why, GZ_MALFORMED,
                   "“本行名称”须以您所在的机构“%.*s”结尾，否则该机构的人员看不到全行的贷款",
                   (int)unit.n, (const char *)unit.p);
}

static enum gz_err read_patch(const struct litigation_context      *l,
                              const struct settings_change_request *c, json_t **patch,
                              struct buf *why)
{
    if (c->is_new_branch && c->values == NULL)
        return json_assign_or_fail_if_null(patch, json_object());
    TRY(setting_form_values_to_json_patch(c->form, c->values, c->now, patch, why));
    return check_bank_name(l, c, *patch, why);
}

static enum gz_err check_change_request(const struct litigation_context      *l,
                                        const struct settings_change_request *c, struct buf *why)
{
    const struct kind_field reason = {.type = FIELD_TEXT, .max = SETTING_REASON_MAX};
    if (!settings_names_are_valid(c->form->list_key, c->scope_names))
        return refuse(why, GZ_MALFORMED, "未指定支行或合同文本：请刷新页面后重试");
    if (form_trim_whitespace(c->reason).n == 0 ||
        field_check_text(&reason, c->reason) == CELL_LENGTH || field_has_hidden(c->reason))
        return refuse(why, GZ_MALFORMED, "请简要填写修改原因，200 字以内");
    if (!has_concurrent_change(l, c)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "这些项目刚被他人修改：请刷新页面，查看后再修改");
}

static enum gz_err store_change(const struct litigation_context      *l,
                                const struct settings_change_request *c, json_t *change,
                                struct buf *why)
{
    DEFER(buf_fini) struct buf detail = {0};
    TRY(buf_add_all(&detail, json_member_str(change, "title"), "；",
                    json_member_str(change, "reason")));
    const struct audit a = {.at_ms = time_to_ms(c->now),
                            .action = BYTES_LIT("settings_changed"),
                            .who = bytes_str(c->who->name),
                            .detail = buf_bytes(&detail)};
    const enum gz_err  e = settings_shelf_add(l->settings_store, l->db, l->settings, change, &a);
    if (e == GZ_MALFORMED && c->may_change_nothing) return GZ_OK;
    if (e == GZ_MALFORMED) return refuse(why, e, "与当前设置相同，无需保存");
    if (e == GZ_CONFLICT) return refuse(why, e, "设置刚被他人修改：请重新提交");
    TRY(e);
    /* Invalidate the cached summaries of unfiled suits only after the new settings are stored, so
     * that they are not rebuilt from the old settings. */
    DB_BEGIN(l->db);
    TRY(list_cache_invalidate_suits_awaiting_filing(l->db));
    return db_commit(l->db);
}

enum gz_err settings_apply_change(const struct litigation_context      *l,
                                  const struct settings_change_request *c, struct buf *why)
{
    DEFER(json_unref) json_t *patch = NULL;
    TRY(check_change_request(l, c, why));
    TRY(read_patch(l, c, &patch, why));
    DEFER(json_unref) json_t *change = json_object();
    if (c->form == setting_form_named(BANK_LICENCE_FORM))
        TRY(bank_licence_add(c->licence, settings_version_number(l->settings) + 1, patch, change,
                             why));
    if (json_object_update_new(change, encode_settings_change(l, c, patch)) != 0) return GZ_MEMORY;
    return store_change(l, c, change, why);
}

/* --- removing a sub-branch -------------------------------------------------------------------- */

/* Returns GZ_CONFLICT, which ends the visit, if the loan's sub-branch is the one in `name`. */
static enum gz_err stop_at_branch(void *name, struct bytes lender, struct bytes sub_branch)
{
    const struct bytes *wanted = name;
    return settings_branch_match(lender, sub_branch, *wanted) >= BRANCH_RESPELT ? GZ_CONFLICT
                                                                                : GZ_OK;
}

static enum gz_err check_branch_is_unused(const struct litigation_context *l, struct bytes name,
                                          struct buf *why)
{
    DEFER(known_branches_fini) struct known_branches used = {0};
    struct unindexed_loan_batch                      waiting;
    TRY(loan_index_find_unindexed_loans(l->db, &waiting));
    if (waiting.n > 0 || waiting.is_more)
        return refuse(why, GZ_CONFLICT, "部分贷款尚未处理完毕：请几分钟后再删除");
    const enum gz_err e = loan_index_visit_branches(l->db, stop_at_branch, &name);
    if (e == GZ_CONFLICT) return refuse(why, e, "已有贷款或案件属于该支行，不能删除");
    TRY(e);
    TRY(known_branches_init(&used, BYTES_LIT("")));
    TRY(known_branches_read(&used, l->db, NULL));
    if (known_branches_find(&used, name, &(struct loan_branch){0}) == GZ_MISSING) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  "仍有人员属于该支行，或该支行承接了其他支行的贷款：请先在“人员与权限”中核对");
}

enum gz_err settings_remove_branch(const struct litigation_context      *l,
                                   const struct settings_change_request *c, struct buf *why)
{
    struct settings_change_request removal = *c;
    removal.form = setting_form_named("court");
    removal.seen_version = settings_version_number(l->settings);
    const struct bytes name = scope_of_change(&removal).names[1];
    char               at[TIME_TEXT_SIZE];
    if (name.n == 0) return refuse(why, GZ_MALFORMED, "未指定支行：请刷新页面后重试");
    TRY(check_change_request(l, &removal, why));
    TRY(check_branch_is_unused(l, name, why));
    DEFER(json_unref) json_t *change =
        json_pack("{s:s, s:O, s:b, s:{}, s:o, s:[], s:o, s:s, s:s}", "list", "branches", "for",
                  c->scope_names, "is_removal", 1, "patch", "title",
                  json_sprintf("%.*s：删除支行", (int)name.n, (const char *)name.p), "rows",
                  "reason", json_of_bytes(c->reason), "by", c->who->person, "at",
                  time_encode((struct time){.s = c->now.s}, BEIJING_MINUTES, at));
    return change == NULL ? GZ_MEMORY : store_change(l, c, change, why);
}
