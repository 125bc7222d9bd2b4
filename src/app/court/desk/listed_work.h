/* What defendants leave for a court's staff to do (party_work.h), as rows of lists. Each suit's
 * rows are kept (kept_texts.h), so a list opens only the suits that have changed. */
#pragma once
#include "app/court/court_desk.h"
#include "store/court/desk_row.h"

/* The rows are described in data/api/pages/court/. */
enum work_list {
    WORK_LIST_SERVICES, /* ForwardRow: complaints to serve */
    WORK_LIST_PAPERS,   /* ForwardRow: papers to forward and agents to allow */
    WORK_LIST_RULINGS,  /* rows of the group "decide" of Cases, for all judges */
};
/* A new {"total", "rows"} of d's court, with at most `max` rows, the earliest deadline first. */
enum gz_err listed_work_read(const struct court_desk *d, enum work_list list, size_t max,
                             json_t **out);
/* Makes and keeps the rows of an accepted suit before anybody asks for them. */
enum gz_err listed_work_prepare(const struct court_desk *d, const struct desk_row *r);

typedef enum gz_err (*overdue_work_visitor)(void *ctx, int64_t suit_id, enum work_list list,
                                            int64_t due_day);
/* Visits each suit of a court in which work is overdue, with its earliest deadline. */
enum gz_err listed_work_overdue(const struct court_desk *d, struct bytes court,
                                overdue_work_visitor visit, void *ctx);
