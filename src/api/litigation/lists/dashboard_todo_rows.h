/* Encodes the dashboard's to-do items as grouped rows (the fields "duties" and "duty_groups" in
 * data/api/pages/bank/today.json). Similar items share one row. */
#pragma once
#include "api/litigation/lists/todo_kind_rows.h"
#include "api/page_site.h"
#include "app/litigation/lists/todo_list.h"

enum {
    TODO_ROWS_LISTED = 30, /* The default limit of to-do rows shown per group. */
    /* The default limit of loans listed when the user expands a to-do row. */
    TODO_LOANS_LISTED = 50,
    TODO_LISTED_MAX = 100000
};

enum todo_owner_filter { SHOW_MINE, SHOW_ALL, SHOW_NONE };
enum todo_order {
    TODOS_BY_DAY,
    TODOS_BY_KIND /* by stake, and with the rows of todo_kind_rows.h */
};
struct todo_display_options {
    enum todo_owner_filter owner_filter;
    struct date            due_on; /* Shows only this day's rows. Year 0: all days. */
    /* The key of the to-do row whose loans are listed; "all" for every row, "" for none. */
    const char            *expanded_row_key;
    uint64_t               max_rows, max_loans;
    enum todo_order        order;
    const char            *only_key; /* Shows only the items of the row with this key. NULL: all. */
};
/* todo_owner_filter_parse parses whose to-do items the page shows; a NULL text means the user's
 * own. todo_display_options_parse parses all of the page's parameters. Both may return
 * GZ_MALFORMED, with a message in *why. */
enum gz_err todo_owner_filter_parse(const char *text, enum todo_owner_filter *out, struct buf *why);
enum gz_err todo_display_options_parse(const struct http_request   *r,
                                       struct todo_display_options *out, struct buf *why);

/* Writes the key of the dashboard row that shows this to-do item. Items with the same kind, due
 * date and next step share one row. */
void todo_row_key(const struct todo_item *d, char out[TODO_KEY_SIZE]);
void todo_item_key(const struct todo_item *d, char out[TODO_KEY_SIZE]);

/* The keys that select an item: its own, its row's, its kind's, and its kind's on its day. */
enum { TODO_KEYS_N = 4 };
void todo_keys_of_item(const struct todo_list *l, const struct todo_item *d,
                       char out[TODO_KEYS_N][TODO_KEY_SIZE]);

struct todo_item_and_row_counts {
    size_t items, rows;
};
/* Counts the items and rows that have this day. The list must be sorted. */
struct todo_item_and_row_counts todo_count_of_day(const struct todo_list *l,
                                                  enum todo_owner_filter filter, int64_t day);
/* Counts the items under 今日须办. */
size_t      todo_count_due_now(const struct todo_list *l, enum todo_owner_filter filter);
/* Adds the to-do rows and their groups to the JSON object `to`. As a side effect, items hidden by
 * the display options are removed from the list `l`. */
enum gz_err dashboard_add_todos_to_json(struct todo_list *l, const struct todo_display_options *v,
                                        json_t *to);
