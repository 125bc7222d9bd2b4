/* What a row of the page of today says, and where its act leads. A row is one duty, or several that
 * are alike. */
#pragma once
#include "app/litigation/board/duty_list.h"

enum { DUTY_LETTERS_MAX = 50 /* loans to which one link writes */ };

struct duty_row {
    const struct duty_list *list;
    const struct duty      *first;
    size_t                  n;
};

/* Appends the state of our own work, and what is lost otherwise. */
enum gz_err duty_row_says(const struct duty_row *r, struct buf *out);
/* What its button says. */
const char *duty_row_act(const struct duty_row *r);
/* Appends the address of the page where it is done; nothing where each is done by itself. */
enum gz_err duty_row_link(const struct duty_row *r, struct buf *out);
