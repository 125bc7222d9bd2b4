#include "app/settings_rows.h"

#include "host/json_object_builder.h"
#include "litigation/lenient_text_compare.h"

enum { LENDER, SUB_BRANCH };

static bool is_same_name(struct bytes a, struct bytes b)
{
    return texts_compare_leniently(a, b) == TEXTS_SAME;
}

enum branch_match settings_branch_match(struct bytes lender, struct bytes sub_branch,
                                        struct bytes name)
{
    if (bytes_eq(sub_branch, name)) return BRANCH_EXACT;
    if (is_same_name(name, sub_branch)) return BRANCH_RESPELT;
    return name.n > 0 && bytes_ends(lender, name) ? BRANCH_WHOLE_LENDER : BRANCH_OTHER;
}

/* --- scopes ----------------------------------------------------------------------------------- */

static bool is_list_of_texts(const char *list)
{
    return strcmp(list, "texts") == 0;
}

static const char *key_of_name(const char *list, size_t i)
{
    static const char *const keys[][2] = {{"lender", "sub_branch"},
                                          {"template_id", "template_version"}};
    return keys[is_list_of_texts(list)][i];
}

struct settings_scope settings_scope_of(const char *list, const json_t *holder)
{
    return (struct settings_scope){list,
                                   {json_member_bytes(holder, key_of_name(list, 0)),
                                    json_member_bytes(holder, key_of_name(list, 1))}};
}

struct settings_scope settings_scope_of_loan(const char *list, struct bytes first,
                                             struct bytes second)
{
    return (struct settings_scope){
        list, {first.n > 0 ? first : BYTES_LIT(""), second.n > 0 ? second : BYTES_LIT("")}};
}

json_t *settings_scope_encode(struct settings_scope scope)
{
    return JSON_OBJECT_OF(
        PUT_IF(scope.names[0].p != NULL, key_of_name(scope.list, 0), scope.names[0]),
        PUT_IF(scope.names[1].p != NULL, key_of_name(scope.list, 1), scope.names[1]));
}

json_t *settings_scope_title(struct settings_scope scope)
{
    const struct bytes first = scope.names[0], second = scope.names[1];
    if (is_list_of_texts(scope.list)) {
        if (first.n == 0) return json_string("未载明文本编号的合同");
        if (second.n == 0) return json_of_bytes(first);
        return json_sprintf("%.*s %.*s", (int)first.n, (const char *)first.p, (int)second.n,
                            (const char *)second.p);
    }
    if (second.p == NULL) return json_string(first.p == NULL ? "本行" : "其他支行");
    return second.n == 0 ? json_string("未载明支行的贷款") : json_of_bytes(second);
}

bool settings_scope_is_narrower(struct settings_scope a, struct settings_scope b)
{
    for (size_t i = 0; i < COUNT_OF(a.names); i++)
        if (a.names[i].p != NULL && b.names[i].p == NULL) return true;
    return false;
}

/* --- rows ------------------------------------------------------------------------------------- */

static bool is_name_of_row(const json_t *settings, struct settings_scope row,
                           struct settings_scope wanted, size_t i)
{
    const struct bytes own = row.names[i], name = wanted.names[i];
    if (own.p == NULL || name.p == NULL) return true;
    if (is_list_of_texts(row.list)) return is_same_name(name, own);
    if (i == SUB_BRANCH)
        return settings_branch_match(row.names[LENDER], own, name) >= BRANCH_RESPELT;
    if (is_same_name(name, own)) return true;
    return name.n == 0 && is_same_name(settings_bank_name(settings), own);
}

bool settings_row_overlaps(const json_t *settings, const json_t *row, struct settings_scope scope)
{
    const struct settings_scope own = settings_scope_of(scope.list, row);
    return is_name_of_row(settings, own, scope, 1) && is_name_of_row(settings, own, scope, 0);
}

json_t *settings_row_find(const json_t *settings, struct settings_scope scope)
{
    JSON_EACH(row, json_object_get(settings, scope.list))
        if (settings_row_overlaps(settings, row, scope) &&
            !settings_scope_is_narrower(settings_scope_of(scope.list, row), scope))
            return row;
    return NULL;
}

/* --- the bank and its lenders ----------------------------------------------------------------- */

static struct bytes text_of_bank(const json_t *settings, const char *member)
{
    return bytes_str(json_member_str(json_array_get(json_object_get(settings, "bank"), 0), member));
}

struct bytes settings_bank_name(const json_t *settings)
{
    return text_of_bank(settings, "name");
}

struct bytes settings_bank_hotline(const json_t *settings)
{
    return text_of_bank(settings, "hotline");
}

struct bytes settings_lender_of_unit(const json_t *settings, struct bytes unit)
{
    struct bytes found = settings_bank_name(settings);
    JSON_EACH(row, json_object_get(settings, "branches")) {
        const struct settings_scope own = settings_scope_of("branches", row);
        const bool                  is_of_unit =
            unit.n > 0 &&
            settings_branch_match(own.names[LENDER], own.names[SUB_BRANCH], unit) != BRANCH_OTHER;
        if (own.names[LENDER].n > 0 && (found.n == 0 || is_of_unit)) found = own.names[LENDER];
    }
    return found;
}

bool settings_have_lender(const json_t *settings, struct bytes lender)
{
    JSON_EACH(row, json_object_get(settings, "branches"))
        if (lender.n > 0 && is_same_name(lender, json_member_bytes(row, "lender"))) return true;
    return false;
}
