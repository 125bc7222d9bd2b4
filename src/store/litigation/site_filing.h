/* Filings that a robot hands in on a court's site, which only has pages. Each stands in `filing` as
 * any other, so that a suit goes one way alone; here is what that way needs besides. */
#pragma once
#include "store/db/db.h"

enum { SITE_NAME_MAX = 64 };

struct site_filing {
    int64_t filing_id;
    char    system[SITE_NAME_MAX + 1];  /* the site, as its flow calls it */
    char    receipt[SITE_NAME_MAX + 1]; /* the site's number for it; "": none yet */
    char    login[SITE_NAME_MAX + 1];   /* the account that filed it: no other one sees it there */
    int64_t task_id;                    /* what a robot does for it now, or did last */
    int64_t task_state;                 /* of it, as far as it was taken account of */
    int64_t look_ms;                    /* when to look at the site for news; 0: not any more */
};
/* In a transaction: new, or in place of what was there. GZ_CONFLICT: another filing has this
 * receipt. */
enum gz_err site_filing_put(struct db *db, const struct site_filing *s);
/* GZ_MISSING: it goes another way. */
enum gz_err site_filing_get(struct db *db, int64_t filing_id, struct site_filing *out);
/* The one for which this task works. GZ_MISSING. */
enum gz_err site_filing_of_task(struct db *db, int64_t task_id, struct site_filing *out);
/* The first whose task has come further than was taken account of. GZ_MISSING. */
enum gz_err site_filing_moved(struct db *db, struct site_filing *out);
/* Who asks about the others on a site: a task for a filing, and the account that has to do it. */
struct site_filing_asker {
    struct bytes system, login; /* login: "" any */
    int64_t      task_id;
};
/* What the site has given to the others: the last that one could take for it, newest first.
 * GZ_BUSY: one was handed in, and its number is not noted yet. */
enum { SITE_RECEIPTS_MAX = 1000 };
typedef enum gz_err (*site_receipt_visitor)(void *ctx, const char *receipt);
enum gz_err site_filing_receipts(struct db *db, const struct site_filing_asker *asker,
                                 site_receipt_visitor visit, void *ctx);
/* Besides: what the site has a second time of any, as their statuses say ("site": {"others"}). */
enum gz_err site_filing_doubles(struct db *db, struct bytes system, site_receipt_visitor visit,
                                void *ctx);
/* Tasks of others that this account sees there, which were begun and are without a number. */
typedef enum gz_err (*site_task_visitor)(void *ctx, int64_t task_id);
enum gz_err site_filing_open(struct db *db, const struct site_filing_asker *asker,
                             site_task_visitor visit, void *ctx);
/* The first for whose news it is time, and for which no robot works. GZ_MISSING. */
enum gz_err site_filing_due(struct db *db, int64_t now_ms, struct site_filing *out);
