/* The operator's duties, which take one line at the top of 待办事项. They name no path. */
#pragma once
#include "api/page_site.h"
#include "app/operation/first_steps.h"

/* Appends the caller's duties to `list`, the gravest first. A failing backup is also told to
 * those who may not back up, if the bank has no operator. */
enum gz_err operator_duties_list(const struct page_call *call, struct db_pool *pool,
                                 const struct first_steps *s, json_t *list);
