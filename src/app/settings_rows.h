/* Finds the row of the settings that holds for a sub-branch, a contract text or the bank itself.
 * The lists are "branches", "texts" and "bank"; the first row that applies is the one in force.
 * Results are borrowed from `settings`, which may be NULL. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* How a name refers to a sub-branch of a lender. A later value is a closer match. */
enum branch_match {
    BRANCH_OTHER,
    BRANCH_WHOLE_LENDER, /* the lender's name, or its end, such as 云汀分行 */
    BRANCH_RESPELT,      /* the sub-branch, but for spaces or character width */
    BRANCH_EXACT
};
/* The one comparison of a name with a sub-branch, for settings, imports and staff accounts. */
enum branch_match settings_branch_match(struct bytes lender, struct bytes sub_branch,
                                        struct bytes name);

/* What a row or a change is about: a lender and a sub-branch, or a text's number and version. A
 * name whose pointer is NULL is left open, and stands for all. An empty name is that of loans
 * which state none. */
struct settings_scope {
    const char  *list;
    struct bytes names[2];
};
/* Reads the names from a row, or from the object "for" of a change. */
struct settings_scope settings_scope_of(const char *list, const json_t *holder);
/* The scope of one loan, which leaves no name open. */
struct settings_scope settings_scope_of_loan(const char *list, struct bytes first,
                                             struct bytes second);
/* Returns the names that are not open, as a new object. */
json_t               *settings_scope_encode(struct settings_scope scope);
/* Returns what users call the scope, as a new string. */
json_t               *settings_scope_title(struct settings_scope scope);
/* Whether `a` has a name that `b` leaves open. */
bool                  settings_scope_is_narrower(struct settings_scope a, struct settings_scope b);

/* Whether the row holds for anything in the scope. A loan without a lender is the bank's own. */
bool settings_row_overlaps(const json_t *settings, const json_t *row, struct settings_scope scope);
/* Returns the first row that holds for the whole scope, or NULL. */
json_t *settings_row_find(const json_t *settings, struct settings_scope scope);

/* Both are empty if they were not given. */
struct bytes settings_bank_name(const json_t *settings);
struct bytes settings_bank_hotline(const json_t *settings);
/* Returns the lender to which the staff of `unit` belong: the one that a row names for it, else
 * the bank, else the first that a row names. Empty if there is none. */
struct bytes settings_lender_of_unit(const json_t *settings, struct bytes unit);
/* Whether a row names this lender. */
bool         settings_have_lender(const json_t *settings, struct bytes lender);
