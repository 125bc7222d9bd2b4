#include "app/people/known_branches.h"

#include <string.h>

#include "app/settings_rows.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_member.h"
#include "host/json_type_conversions.h"
#include "store/people/closed_sub_branch_registry.h"
#include "store/people/loan_branch.h"
#include "store/people/staff_account_lifecycle.h"

/* Who names a sub-branch. An earlier source is trusted more about its lender. */
enum branch_source { FROM_SETTINGS, FROM_CONTRACTS, FROM_ACCOUNTS };
struct branch_entry {
    struct loan_branch names; /* either may be empty */
    enum branch_source source;
    bool               is_closed;
};

#define ENTRY_EACH(e, u)                                                                           \
    for (const struct branch_entry *(e) = first_entry(u); (e) != NULL; (e) = next_entry(u, e))

static const struct branch_entry *first_entry(const struct known_branches *u)
{
    return u->entries.n == 0 ? NULL : (const void *)u->entries.p;
}

static const struct branch_entry *next_entry(const struct known_branches *u,
                                             const struct branch_entry   *e)
{
    return (const uint8_t *)(e + 1) < u->entries.p + u->entries.n ? e + 1 : NULL;
}

static void copy_name_if_usable(struct bytes name, char out[LOAN_BRANCH_MAX + 1])
{
    if (name.n == 0 || name.n > LOAN_BRANCH_MAX || !text_is_utf8(name)) return;
    memcpy(out, name.p, name.n);
    out[name.n] = 0;
}

static enum gz_err add_sorted_name(json_t *names, const char *name)
{
    size_t at = 0;
    int    order = 1;
    while (at < json_array_size(names) &&
           (order = strcmp(json_string_value(json_array_get(names, at)), name)) < 0)
        at++;
    if (name[0] == 0 || order == 0) return GZ_OK;
    return json_array_insert_new(names, at, json_string(name)) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_entry(struct known_branches *u, enum branch_source source,
                             struct bytes lender, struct bytes sub_branch)
{
    const struct bytes successor =
        sub_branch_successor(&closed_sub_branch_registry_get()->closed, sub_branch);
    struct branch_entry e = {.source = source, .is_closed = !bytes_eq(successor, sub_branch)};
    copy_name_if_usable(lender, e.names.lender);
    copy_name_if_usable(sub_branch, e.names.sub_branch);
    TRY(buf_add(&u->entries, (struct bytes){(const uint8_t *)&e, sizeof e}));
    if (!e.is_closed) return add_sorted_name(u->form_options, e.names.sub_branch);
    return source == FROM_ACCOUNTS ? GZ_OK : add_entry(u, source, lender, successor);
}

enum gz_err known_branches_init(struct known_branches *u, struct bytes branch_name)
{
    *u = (struct known_branches){.from_accounts = json_object(), .form_options = json_array()};
    return add_entry(u, FROM_SETTINGS, BYTES_LIT(""), branch_name);
}

void known_branches_fini(struct known_branches *u)
{
    buf_fini(&u->entries);
    json_decref(u->from_accounts);
    json_decref(u->form_options);
}

static enum gz_err add_branch_of_contract(void *units, struct bytes lender, struct bytes sub_branch)
{
    return add_entry(units, FROM_CONTRACTS, lender, sub_branch);
}

static enum gz_err add_units_of_accounts(struct known_branches *u, struct db *db)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    TRY(staff_account_list(db, &list));
    const struct staff_member *all = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *all; i++) {
        const struct staff_account_status *a = &all[i].lifecycle;
        const char                        *unit = a->post.unit;
        const bool                         is_in_use =
            a->state == ACCOUNT_NONE ? !all[i].account.is_disabled : a->state != ACCOUNT_LEFT;
        if (!is_in_use || unit[0] == 0 || !text_is_utf8(bytes_str(unit))) continue;
        if (json_object_get(u->from_accounts, unit) != NULL) continue;
        TRY(json_put(u->from_accounts, unit, json_true()));
        TRY(add_entry(u, FROM_ACCOUNTS, BYTES_LIT(""), bytes_str(unit)));
    }
    return GZ_OK;
}

enum gz_err known_branches_read(struct known_branches *u, struct db *db, const json_t *settings)
{
    copy_name_if_usable(settings_bank_name(settings), u->default_lender);
    TRY(add_entry(u, FROM_SETTINGS, settings_bank_name(settings), BYTES_LIT("")));
    JSON_EACH(row, json_object_get(settings, "branches")) {
        const struct settings_scope scope = settings_scope_of("branches", row);
        TRY(add_entry(u, FROM_SETTINGS, scope.names[0], scope.names[1]));
    }
    TRY(loan_branches_visit_distinct(db, add_branch_of_contract, u));
    return add_units_of_accounts(u, db);
}

json_t *known_branches_courts(const json_t *settings)
{
    json_t *courts = json_array();
    JSON_EACH(row, json_object_get(settings, "branches"))
        (void)!add_sorted_name(courts, json_member_str(row, "court"));
    return courts;
}

/* --- finding a sub-branch and its lender ------------------------------------------------------ */

static enum branch_match match_entry(const struct branch_entry *e, struct bytes name)
{
    if (name.n == 0) return BRANCH_OTHER;
    return settings_branch_match(bytes_str(e->names.lender), bytes_str(e->names.sub_branch), name);
}

/* Finds the only lender that this source names for the sub-branch, or for any if that is NULL.
 * GZ_MISSING: it names none. GZ_CONFLICT: it names several. */
static enum gz_err find_only_lender(const struct known_branches *u, enum branch_source source,
                                    const char *sub_branch, const char **out)
{
    const char *found = NULL;
    ENTRY_EACH(e, u)
    {
        if (e->source != source || e->names.lender[0] == 0) continue;
        if (sub_branch != NULL && strcmp(e->names.sub_branch, sub_branch) != 0) continue;
        if (found != NULL && strcmp(found, e->names.lender) != 0) return GZ_CONFLICT;
        found = e->names.lender;
    }
    if (found == NULL) return GZ_MISSING;
    *out = found;
    return GZ_OK;
}

static enum gz_err find_lender(const struct known_branches *u, const char *sub_branch,
                               const char **out)
{
    enum gz_err e = find_only_lender(u, FROM_SETTINGS, sub_branch, out);
    if (e != GZ_MISSING) return e;
    if (find_only_lender(u, FROM_CONTRACTS, sub_branch, out) == GZ_OK) return GZ_OK;
    *out = u->default_lender;
    if (u->default_lender[0] != 0) return GZ_OK;
    e = find_only_lender(u, FROM_SETTINGS, NULL, out);
    if (e == GZ_MISSING) e = find_only_lender(u, FROM_CONTRACTS, NULL, out);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err known_branches_find(const struct known_branches *u, struct bytes name,
                                struct loan_branch *out)
{
    const struct branch_entry *found = NULL;
    const char                *lender = "";
    enum branch_match          best = BRANCH_WHOLE_LENDER;
    ENTRY_EACH(e, u)
    {
        const enum branch_match match = match_entry(e, name);
        if (match <= best || e->names.sub_branch[0] == 0) continue;
        best = match;
        found = e;
    }
    if (found == NULL) return GZ_MISSING;
    TRY(find_lender(u, found->names.sub_branch, &lender));
    *out = found->names;
    copy_name_if_usable(bytes_str(lender), out->lender);
    return GZ_OK;
}

static bool is_open_and_trusted(const struct branch_entry *e)
{
    return e->source != FROM_ACCOUNTS && !e->is_closed;
}

/* Access compares names exactly, so another spelling is no unit for an account. */
bool known_branches_is_in_contracts_or_config(const struct known_branches *u,
                                              struct bytes                 branch_name)
{
    ENTRY_EACH(e, u)
    {
        const enum branch_match match = match_entry(e, branch_name);
        if (is_open_and_trusted(e) && (match == BRANCH_EXACT || match == BRANCH_WHOLE_LENDER))
            return true;
    }
    return false;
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
    const char *nearest = NULL;
    size_t      best = SIZE_MAX;
    ENTRY_EACH(e, u)
    {
        const char *name = e->names.sub_branch;
        if (name[0] == 0 || !is_open_and_trusted(e)) continue;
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
