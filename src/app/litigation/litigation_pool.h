/* For callers who must not wait for one another: one that asks the court, which may take a minute,
 * keeps nobody from reading. Whoever answers a call writes
 *
 *     DEFER(litigation_give) struct litigation *l = NULL;
 *     TRY(litigation_take(site->pool, &l, &call->why));
 *     return case_list_json(l, call->now, answer);
 *
 * and has a session of the database and fonts to himself until then. Where all are in use, more are
 * opened, and kept. His settings are those in force when he takes it. */
#pragma once
#include "app/litigation/litigation.h"
#include "host/side_by_side.h"

/* common: all but db, fonts, pool, settings and turn. GZ_MISSING with *why: a font is not there. */
enum gz_err litigation_pool_new(const struct litigation *common, struct litigation_pool **out,
                                struct buf *why);
void        litigation_pool_free(struct litigation_pool **p); /* once all were given back */

/* GZ_MISSING: suits are not set up here (p is NULL). *why is for people. */
enum gz_err litigation_take(struct litigation_pool *p, struct litigation **out, struct buf *why);
void        litigation_give(struct litigation **l); /* for DEFER; NULL: nothing was taken */

/* side_by_side_run on all cores. Before it, hands[i] is set to what hand i works with: a copy of
 * l, or another of its pool. Others may have l's turn until all the lists of work are done. */
void litigation_side_by_side(const struct litigation *l, const struct litigation *hands[HANDS_MAX],
                             const struct side_by_side *works, size_t works_n);
