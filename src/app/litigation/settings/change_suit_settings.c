#include "app/litigation/settings/change_suit_settings.h"

#include <string.h>

#include "app/litigation/settings/bank_licence.h"
#include "app/loan/find_loans.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "litigation/lenient_text_compare.h"
#include "store/litigation/loan_and_suit_list_cache.h"

/* --- listing the sub-branches and contract templates that can have settings ------------------- */

static const struct json_keys_of_branch_or_template_list {
    const char *json_key, *id_fields[2];
} place_lists[] = {{"branches", {"lender", "sub_branch"}},
                   {"texts", {"template_id", "template_version"}}};

static json_t *branch_or_template_title(const char *list_key, const json_t *names)
{
    const char *unit = json_member_str(names, "sub_branch");
    const char *text = json_member_str(names, "template_id");
    const char *version = json_member_str(names, "template_version");
    if (strcmp(list_key, "branches") == 0)
        return json_string(unit[0] == 0 ? "未载明支行的贷款" : unit);
    if (text[0] == 0) return json_string("未载明文本编号的合同");
    return json_sprintf("%s%s%s", text, version[0] == 0 ? "" : " ", version);
}

static bool is_branch_or_template_identified_by(
    const json_t *entry, const struct json_keys_of_branch_or_template_list *list,
    const struct bytes wanted_names[2])
{
    for (size_t i = 0; i < 2; i++) {
        const struct bytes own =
            json_member_bytes(json_object_get(entry, "for"), list->id_fields[i]);
        if (own.p == NULL || texts_compare_leniently(wanted_names[i], own) != TEXTS_SAME)
            return false;
    }
    return true;
}

/* Finds a sub-branch or contract template in the array `entries` by its two identifying names, and
 * appends it if it is new. Returns NULL if out of memory. */
static json_t *find_or_add_branch_or_contract_template(
    json_t *entries, const struct json_keys_of_branch_or_template_list *list,
    const struct bytes wanted_names[2])
{
    json_t *place;
    size_t  i;
    json_array_foreach(entries, i, place) {
        if (is_branch_or_template_identified_by(place, list, wanted_names)) return place;
    }
    json_t *names = json_pack("{s:o, s:o}", list->id_fields[0], json_of_bytes(wanted_names[0]),
                              list->id_fields[1], json_of_bytes(wanted_names[1]));
    place = json_pack("{s:s, s:o, s:o, s:i}", "list", list->json_key, "title",
                      branch_or_template_title(list->json_key, names), "for", names, "loans", 0);
    return json_array_append_new(entries, place) == 0 ? place : NULL;
}

/* Adds `loans` to the loan counts of the sub-branch and the contract template in `label`. The
 * special value 0 instead marks both as belonging to the loan that the user is viewing
 * ("is_asked"). */
static enum gz_err count_loans_per_branch_and_template(void *entries,
                                                       const struct loan_lender_and_template *label,
                                                       uint64_t                               loans)
{
    const struct bytes scope_names[][2] = {{label->lender, label->sub_branch},
                                           {label->template_id, label->template_version}};
    for (size_t i = 0; i < COUNT_OF(place_lists); i++) {
        json_t *place =
            find_or_add_branch_or_contract_template(entries, &place_lists[i], scope_names[i]);
        json_t *count = json_object_get(place, "loans");
        if (json_integer_set(count, json_integer_value(count) + (json_int_t)loans) != 0 ||
            (loans == 0 && json_object_set_new(place, "is_asked", json_true()) != 0))
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Adds to `entries` the sub-branches or contract templates that the settings name but no loan does.
 * Such a name may be misspelt, which staff should see. */
static enum gz_err add_branches_and_templates_in_settings(
    const json_t *settings, const struct json_keys_of_branch_or_template_list *list,
    json_t *entries)
{
    JSON_EACH(row, json_object_get(settings, list->json_key)) {
        const struct bytes wanted[] = {json_member_bytes(row, list->id_fields[0]),
                                       json_member_bytes(row, list->id_fields[1])};
        if (wanted[0].p != NULL && wanted[1].p != NULL &&
            find_or_add_branch_or_contract_template(entries, list, wanted) == NULL)
            return GZ_MEMORY;
    }
    return GZ_OK;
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
    for (size_t i = 0; i < COUNT_OF(place_lists); i++)
        TRY(add_branches_and_templates_in_settings(l->settings, &place_lists[i], places));
    *out = json_incref(places);
    return GZ_OK;
}

bool settings_user_may_change(const struct permission_request *p,
                              const json_t *branches_and_templates, const json_t *names)
{
    struct permission_request changing = *p;
    struct permission_target  lent = {.head_branch = json_member_bytes(names, "lender")};
    bool                      has_lender = false;
    changing.act = ACT_SETTING_CHANGE;
    if (lent.head_branch.n > 0) return permission_check(&changing, &lent) == VERDICT_ALLOWED;
    JSON_EACH(place, branches_and_templates) {
        lent.head_branch = json_member_bytes(json_object_get(place, "for"), "lender");
        has_lender |= lent.head_branch.n > 0;
        if (lent.head_branch.n > 0 && permission_check(&changing, &lent) == VERDICT_ALLOWED)
            return true;
    }
    return !has_lender &&
           permission_check(&changing,
                            &(struct permission_target){
                                .head_branch = permission_requester_unit(p)}) == VERDICT_ALLOWED;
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

static json_t *lender_and_sub_branch_json(const struct settings_change_request *c,
                                          const char                           *sub_branch)
{
    return json_pack("{s:s, s:s}", "lender", json_member_str(c->scope_names, "lender"),
                     "sub_branch", sub_branch);
}

/* Returns a new array that names each sub-branch or contract template affected by a change of
 * settings. The entry that the user edited comes first. */
static json_t *list_branches_or_templates_hit_by_change(const struct litigation_context      *l,
                                                        const struct settings_change_request *c)
{
    json_t *all = json_pack("[o]", json_copy(c->scope_names));
    if (!c->is_for_all_branches || strcmp(c->form->list_key, "branches") != 0) return all;
    const json_t *own = settings_find_matching_row(l->settings, "branches", c->scope_names);
    JSON_EACH(row, json_object_get(l->settings, "branches")) {
        const char *unit = json_string_value(json_object_get(row, "sub_branch"));
        if (unit == NULL || row == own) continue;
        DEFER(json_unref) json_t *names = lender_and_sub_branch_json(c, unit);
        if (settings_find_matching_row(l->settings, "branches", names) == row)
            json_array_append(all, names);
    }
    DEFER(json_unref) json_t *others = lender_and_sub_branch_json(c, "其他支行");
    if (settings_find_matching_row(l->settings, "branches", others) != own)
        json_array_append(all, others);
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
    json_array_foreach(reached, i, names) {
        DEFER(json_unref) json_t *whose = branch_or_template_title(c->form->list_key, names);
        list_setting_differences(c->form, i == 0 || whose == NULL ? "" : json_string_value(whose),
                                 settings_find_matching_row(l->settings, c->form->list_key, names),
                                 patch, rows);
    }
    return rows;
}

static bool has_concurrent_change(const struct litigation_context      *l,
                                  const struct settings_change_request *c)
{
    DEFER(json_unref)
    json_t       *reached = list_branches_or_templates_hit_by_change(l, c), *since = json_array();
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
    DEFER(json_unref)
    json_t *place = c->is_for_all_branches
                        ? json_string("各支行")
                        : branch_or_template_title(c->form->list_key, c->scope_names);
    char    at[TIME_TEXT_SIZE];
    if (c->is_for_all_branches) (void)json_object_del(names, "sub_branch");
    return json_pack("{s:s, s:O, s:O, s:s++, s:o, s:o, s:s, s:s}", "list", c->form->list_key, "for",
                     names, "patch", patch, "title", json_string_value(place), "：", c->form->name,
                     "rows", list_changed_setting_values(l, c, patch), "reason",
                     json_of_bytes(c->reason), "by", c->who->person, "at",
                     time_encode((struct time){.s = c->now.s}, BEIJING_MINUTES, at));
}

static bool is_valid_branch_or_template_identifier(const struct settings_form_definition *form,
                                                   const json_t                          *names)
{
    const struct json_keys_of_branch_or_template_list *of =
        &place_lists[strcmp(form->list_key, place_lists[0].json_key) != 0];
    return json_object_size(names) == 2 &&
           json_is_string(json_object_get(names, of->id_fields[0])) &&
           json_is_string(json_object_get(names, of->id_fields[1]));
}

static enum gz_err check_change_request(const struct litigation_context      *l,
                                        const struct settings_change_request *c, struct buf *why)
{
    const struct kind_field reason = {.type = FIELD_TEXT, .max = SETTING_REASON_MAX};
    if (!is_valid_branch_or_template_identifier(c->form, c->scope_names))
        return refuse(why, GZ_MALFORMED, "未指定支行或合同文本：请刷新页面后重试");
    if (form_trim_whitespace(c->reason).n == 0 ||
        field_check_text(&reason, c->reason) == CELL_LENGTH || field_has_hidden(c->reason))
        return refuse(why, GZ_MALFORMED, "请简要填写修改原因，200 字以内");
    if (!has_concurrent_change(l, c)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "这些项目刚被他人修改：请刷新页面，查看后再修改");
}

enum gz_err settings_apply_change(const struct litigation_context      *l,
                                  const struct settings_change_request *c, struct buf *why)
{
    DEFER(json_unref) json_t  *patch = NULL;
    DEFER(buf_fini) struct buf detail = {0};
    TRY(check_change_request(l, c, why));
    TRY(setting_form_values_to_json_patch(c->form, c->values, c->now, &patch, why));
    DEFER(json_unref) json_t *change = json_object();
    if (c->form == setting_form_named(BANK_LICENCE_FORM))
        TRY(bank_licence_add(c->licence, settings_version_number(l->settings) + 1, patch, change,
                             why));
    if (json_object_update_new(change, encode_settings_change(l, c, patch)) != 0) return GZ_MEMORY;
    TRY(buf_add_all(&detail, json_member_str(change, "title"), "；",
                    json_member_str(change, "reason")));
    const struct audit a = {.at_ms = time_to_ms(c->now),
                            .action = BYTES_LIT("settings_changed"),
                            .who = bytes_str(c->who->name),
                            .detail = buf_bytes(&detail)};
    const enum gz_err  e = settings_shelf_add(l->settings_store, l->db, l->settings, change, &a);
    if (e == GZ_MALFORMED) return refuse(why, e, "与当前设置相同，无需保存");
    if (e == GZ_CONFLICT) return refuse(why, e, "设置刚被他人修改：请重新提交");
    TRY(e);
    /* Invalidate the cached summaries of unfiled suits only after the new settings are stored, so
     * that they are not rebuilt from the old settings. */
    DB_BEGIN(l->db);
    TRY(list_cache_invalidate_suits_awaiting_filing(l->db));
    return db_commit(l->db);
}
