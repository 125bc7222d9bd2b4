/* The page of the data that robots have collected about a loan
 * (data/api/pages/bank/collected.json). */
#pragma once
#include "api/page_site.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/robot/robot_task_control.h"

struct collected_page {
    /* Gives access to the robots' scripts and the bank's data. */
    const struct robot_task_context *office;
    /* NULL if litigation is not set up. The page then shows nothing. */
    struct litigation_pool          *pool;
};
/* The ctx of these routes' handlers is a struct collected_page *. */
extern const struct page_route collected_page_routes[];
extern const size_t            collected_page_routes_n;
