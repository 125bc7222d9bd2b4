/* Approved suits go to a court's site that only has pages: the filing and the robots' task for it
 * are stored in one transaction. Where the court has an interface, that is taken instead. */
#pragma once
#include "api/page_site.h"
#include "app/litigation/litigation_pool.h"
#include "app/robot/robot_office.h"

enum { SITE_TOGETHER_MAX = 1000 /* suits handed in by one call */ };

struct site_door {
    const struct robot_office *office; /* its db is not used */
    struct litigation_pool    *suits;
    bool  has_interface; /* the bank's configuration names the courts' platform */
    void *ctx;
    void (*filed)(void *ctx); /* there is something for the courts' platform */
};

/* {"user","password","reference","batch"} → {"way": "site" | "interface"}. */
enum gz_err site_door_file(const struct site_door *d, const struct route *route,
                           const json_t *request, json_t **answer, struct buf *why);

/* A robot is about to press the button in this task. Where its papers are out of date, sets
 * "refusal" of answer: a sentence. */
enum gz_err site_door_admit(const struct site_door *d, struct db *db, int64_t task, json_t *answer);

/* POST filings/site {"references","batch"} → {"filed":[…],"refused":[{"reference","why"}]}; ctx =
 * struct site_door *. */
extern const struct page_route site_door_routes[];
extern const size_t            site_door_routes_n;
