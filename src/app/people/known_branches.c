#include "app/people/known_branches.h"

#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_member.h"
#include "host/json_type_conversions.h"
#include "store/people/closed_sub_branch_registry.h"
#include "store/people/loan_branch.h"
#include "store/people/staff_account_lifecycle.h"

static enum gz_err add_branch_name_to_set(json_t *set, struct bytes name)
{
    if (name.n == 0 || name.n > PERMIT_UNIT_MAX || !text_is_utf8(name)) return GZ_OK;
    return json_object_setn_new(set, (const char *)name.p, name.n, json_true()) == 0 ? GZ_OK
                                                                                     : GZ_MEMORY;
}

enum gz_err known_branches_init(struct known_branches *u, struct bytes branch_name)
{
    *u = (struct known_branches){json_object(), json_object(), json_object(), json_array()};
    return add_branch_name_to_set(u->from_contracts, branch_name);
}

void known_branches_fini(struct known_branches *u)
{
    json_decref(u->from_contracts);
    json_decref(u->lender_names);
    json_decref(u->from_accounts);
    json_decref(u->form_options);
}

static enum gz_err add_branches_of_contract(void *units, struct bytes lender,
                                            struct bytes sub_branch)
{
    const struct known_branches *u = units;
    TRY(add_branch_name_to_set(u->lender_names, lender));
    return add_branch_name_to_set(
        u->from_contracts,
        sub_branch_successor(&closed_sub_branch_registry_get()->closed, sub_branch));
}

static void build_branch_form_options(const struct known_branches *u)
{
    json_t *const sets[] = {u->from_contracts, u->from_accounts};
    json_t       *options = u->form_options, *value;
    const char   *name;
    for (size_t i = 0; i < COUNT_OF(sets); i++)
        json_object_foreach(sets[i], name, value) {
            const struct bytes unit = bytes_str(name);
            size_t             at = 0;
            if (i > 0 && json_object_get(u->from_contracts, name) != NULL) continue;
            if (!bytes_eq(sub_branch_successor(&closed_sub_branch_registry_get()->closed, unit),
                          unit))
                continue;
            while (at < json_array_size(options) &&
                   strcmp(json_string_value(json_array_get(options, at)), name) < 0)
                at++;
            json_array_insert_new(options, at, json_string(name));
        }
}

enum gz_err known_branches_read(struct known_branches *u, struct db *db, const json_t *settings)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    TRY(loan_branches_visit_distinct(db, add_branches_of_contract, u));
    JSON_EACH(row, json_object_get(settings, "branches"))
        TRY(add_branches_of_contract(u, json_member_bytes(row, "lender"),
                                     json_member_bytes(row, "sub_branch")));
    TRY(staff_account_list(db, &list));
    const struct staff_member *all = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *all; i++) {
        const struct staff_account_status *a = &all[i].lifecycle;
        if (a->state == ACCOUNT_NONE ? !all[i].account.is_disabled : a->state != ACCOUNT_LEFT)
            TRY(add_branch_name_to_set(u->from_accounts, bytes_str(a->post.unit)));
    }
    build_branch_form_options(u);
    return GZ_OK;
}

bool known_branches_is_in_contracts_or_config(const struct known_branches *u,
                                              struct bytes                 branch_name)
{
    const char *lender;
    json_t     *value;
    json_object_foreach(u->lender_names, lender, value)
        if (bytes_ends(bytes_str(lender), branch_name)) return true;
    return json_object_getn(u->from_contracts, (const char *)branch_name.p, branch_name.n) != NULL;
}

/* --- finding the known branch name nearest to a typed one ------------------------------------- */

static_assert((int)PERMIT_UNIT_MAX <= (int)WORD_LETTERS_MAX, "a whole name is compared");

static struct word_letters code_points_of_name(struct bytes name)
{
    struct word_letters runes = {0};
    for (size_t at = 0; at < name.n && runes.n < COUNT_OF(runes.all);)
        runes.all[runes.n++] = text_next_rune(name, &at);
    return runes;
}

/* Ranks how likely a known unit's name is the one that the user meant to type; the lowest rank
 * wins. A known name at the end of the typed text is best, so that 云汀分行青棠支行 means the
 * sub-branch (青棠支行) and not the branch (云汀分行). */
enum { RANK_ENDS, RANK_ONE_EDIT, RANK_CONTAINS, RANK_FURTHER };
static size_t rank_name_similarity(struct bytes unit, struct bytes name)
{
    const struct word_letters typed = code_points_of_name(unit), known = code_points_of_name(name);
    const size_t              edits = words_edit_distance(&typed, &known);
    if (bytes_ends(unit, name)) return RANK_ENDS;
    if (edits <= 1) return RANK_ONE_EDIT;
    if (memmem(name.p, name.n, unit.p, unit.n) != NULL) return RANK_CONTAINS;
    return 2 * edits <= typed.n ? RANK_FURTHER + edits : SIZE_MAX;
}

/* Returns NULL if no known name is similar. */
static const char *find_nearest_branch(const struct known_branches *u, struct bytes unit)
{
    const char *name, *nearest = NULL;
    json_t     *value;
    size_t      best = SIZE_MAX;
    json_object_foreach(u->from_contracts, name, value) {
        const size_t rank = rank_name_similarity(unit, bytes_str(name));
        if (rank >= best) continue;
        best = rank;
        nearest = name;
    }
    return nearest;
}

enum gz_err known_branches_warn_if_unknown(const struct known_branches *u, struct bytes unit,
                                           struct buf *out)
{
    if (known_branches_is_in_contracts_or_config(u, unit)) return GZ_OK;
    const char *nearest = find_nearest_branch(u, unit);
    TRY(buf_addf(out, "“%.*s”未见于借款合同或诉讼设置", (int)unit.n, (const char *)unit.p));
    if (nearest != NULL) TRY(buf_add_all(out, "（最接近的是“", nearest, "”）"));
    return buf_add_str(out, "，其人员暂时看不到贷款，请核对名称。");
}
