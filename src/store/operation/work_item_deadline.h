/* The next deadline of each unfinished item in the staff's work lists, such as a customer's
 * complaint. The to-do page and the alarm for due items read only this table, which holds no
 * personal data. */
#pragma once
#include "base/time.h"
#include "store/db/db.h"

struct work_item_deadline {
    /* The name of the staff's work list, and the item's key in it. Together they form the item's
     * link, /LIST?item=KEY. */
    struct bytes list_name, item_key;
    struct bytes due_action; /* The action that is due, as display text. */
    int64_t      loan_id;    /* 0 if the item concerns no single loan. */
    uint32_t     roles;      /* A bit mask of the staff roles that must act next on the item. */
    struct time  due_at;
    bool         has_time_of_day; /* If false, the deadline is the end of that day in Beijing. */
};
/* Stores a work item's next deadline, replacing its old one. This function and
 * work_item_deadline_remove require a transaction. */
enum gz_err work_item_deadline_put(struct db *db, const struct work_item_deadline *due);
enum gz_err work_item_deadline_remove(struct db *db, struct bytes list_name, struct bytes item_key);

/* work_item_deadlines_visit_all visits the earliest deadline first. */
typedef enum gz_err (*work_item_deadline_visitor)(void *ctx, const struct work_item_deadline *due);
enum gz_err work_item_deadlines_visit_all(struct db *db, work_item_deadline_visitor visit,
                                          void *ctx);
