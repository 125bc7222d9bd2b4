/* Joins the to-do items of one kind into one row although their days differ, so that the length of
 * the page does not grow with the number of cases. */
#pragma once
#include "app/litigation/lists/todo_list.h"

enum {
    TODO_KEY_SIZE = 112,
    /* Up to this many items about rights, money or work stay apart, since their rows name the
     * parties. Reminders are always joined. */
    TODO_ITEMS_APART = 5
};

/* Writes the key of the item's kind. Items are of one kind if the same is at stake, and one row's
 * text is true of them all. Passed days are a kind of their own, so that they cannot hide today. */
void todo_kind_key(const struct todo_list *l, const struct todo_item *d, char out[TODO_KEY_SIZE]);
/* Makes rows of a whole kind, or of a kind's single day. Moves each row's items to the place of its
 * weightiest, in the order of their days, and sets `joined_n` of the first. The list must be sorted
 * by stake. */
enum gz_err todo_kind_rows_join(struct todo_list *l);
