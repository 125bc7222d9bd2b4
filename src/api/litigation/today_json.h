/* What the page of today says to one person: how many things end today, what waits for him by what
 * follows if it is missed, the dates of two weeks, what the program does and what has happened.
 * data/api/pages/bank/today.json has the members. */
#pragma once
#include "api/litigation/suits_page.h"

/* db: a session of the caller's. p has a board. */
enum gz_err today_json(struct suits_page *p, struct db *db, const struct page_call *call,
                       json_t **out);
