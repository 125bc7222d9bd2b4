/* Finds the assignees (todo_assignee.h) of thousands of to-do items efficiently: it reads all
 * handovers in one query, and each account only once. */
#pragma once
#include "app/litigation/lists/todo_assignee.h"

struct todo_assignee_cache {
    struct assignee_lookup_context context;
    struct buf assignments, accounts; /* arrays of struct todo_assignment and struct account */
    struct buf expected;              /* array of int64_t: the accounts to read together */
    struct staff_absences absences;
};
/* Loads the to-do assignments and staff absences. The caller sets r->context and zeroes the
 * rest. */
enum gz_err todo_assignee_cache_read(struct todo_assignee_cache *r);
void        todo_assignee_cache_fini(struct todo_assignee_cache *r);
/* Saves a round trip to PostgreSQL for each person. todo_assignee_cache_read_accounts reads the
 * accounts of all assignments, and those that todo_assignee_cache_expect has named. */
enum gz_err todo_assignee_cache_expect(struct todo_assignee_cache *r, int64_t account);
enum gz_err todo_assignee_cache_read_accounts(struct todo_assignee_cache *r);

/* The facts about a to-do item that determine its assignee. */
struct assignee_query {
    int64_t                   loan_id;
    const char               *code;
    const struct loan_branch *lent_by;
    int64_t                   officer; /* the suit's officer; 0: there is no suit */
};
/* Sets *account to the item's assignee, or to 0 if it is unassigned. */
enum gz_err todo_assignee_cache_find(struct todo_assignee_cache *r, const struct assignee_query *c,
                                     int64_t *account);
/* Returns the name of an account that todo_assignee_cache_find has returned. The pointer is valid
 * until the next call of todo_assignee_cache_find. */
const char *todo_assignee_cache_person_name(const struct todo_assignee_cache *r, int64_t account);
