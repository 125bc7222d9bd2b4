/* Stores who was assigned a loan's to-do items, and who has seen them. An item is identified by its
 * loan's ID and a short code, so these tables hold no customer data. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

enum { TODO_CODE_MAX = 23 };

struct todo_assignment {
    int64_t loan_id;
    char    code[TODO_CODE_MAX + 1];
    /* The assignee's account ID. 0 if the to-do item was given back and is unassigned. */
    int64_t assignee_id;
};
/* Stores an assignment, replacing any earlier one. Requires a transaction. */
enum gz_err todo_assignment_put(struct db *db, const struct todo_assignment *h);
/* Returns the account to which a to-do item is assigned. GZ_MISSING: the item was never
 * assigned. */
enum gz_err todo_assignment_get(struct db *db, int64_t loan_id, const char *code, int64_t *account);
/* Returns a loan's to-do items to the officer in charge of the suit, if they are assigned to
 * `account`, to a disabled account or to nobody. Requires a transaction. */
enum gz_err todo_assignments_revert_to_suit_officer(struct db *db, int64_t loan_id,
                                                    int64_t account);
/* Passes all of one account's assignments to another. Requires a transaction. */
enum gz_err todo_assignments_transfer(struct db *db, int64_t from_account, int64_t to_account);
/* Appends every assignment as a struct todo_assignment, sorted by loan and code. */
enum gz_err todo_assignment_list(struct db *db, struct buf *out);

/* How urgent a to-do item is. These numbers are stored in the database, so never change them. */
enum todo_urgency {
    TODO_NOT_URGENT = 0,
    TODO_YELLOW = 1,
    TODO_ORANGE = 2,
    TODO_RED = 3,
    TODO_OVERDUE = 4
};
struct todo_item_seen_by_account {
    int64_t           loan_id;
    const char       *code;
    struct date       deadline;
    enum todo_urgency urgency;
    int64_t           account;
};
/* Records that an account has seen a to-do item. A repeat changes nothing. Requires a
 * transaction. */
enum gz_err todo_item_mark_seen(struct db *db, const struct todo_item_seen_by_account *view);
/* Reports whether view->account has seen the to-do item. Account 0 matches anyone. */
enum gz_err todo_item_was_seen(struct db *db, const struct todo_item_seen_by_account *view,
                               bool *was_seen);
