/* The API of the alarms page, 告警 (data/api/pages/bank/alarms.json). */
#pragma once
#include "api/page_site.h"

struct alarms_page_context {
    bool            has_notifications; /* Notification by mail or chat is configured. */
    struct db_pool *pool;
};
/* The handlers of these routes take a struct alarms_page_context * as ctx. */
extern const struct page_route alarms_page_routes[];
extern const size_t            alarms_page_routes_n;

/* Returns the roles that an enabled account holds, as a bit mask. While the database is away, they
 * are all taken to be held. */
unsigned    alarms_page_held_roles(struct db_pool *pool);
/* Counts the urgent alarms that come to the caller only because nobody holds their own role. */
enum gz_err alarms_page_count_inherited(const struct page_call *call, unsigned held_roles,
                                        size_t *out);
