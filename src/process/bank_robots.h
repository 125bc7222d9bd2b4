/* The bank's process gives work to robots. */
#pragma once
#include "api/litigation/case_route.h"
#include "api/robot/collected_page.h"
#include "api/robot/robot_route.h"
#include "api/robot/robots_page.h"
#include "host/config.h"
#include "jobs/robot_jobs.h"

struct bank_robots {
    struct litigation_pool *litigations; /* set before it is opened; may be NULL */

    struct robot_site     site;
    struct robots_page    page;
    struct flow_shelf    *flows;
    struct job           *expiry;
    struct http_server   *server;
    struct fonts         *fonts; /* of the next */
    struct job           *job;
    struct job           *sites;
    struct job           *collector;
    struct collected_page collected; /* of the pages */
};
/* recorded: there are new records to publish. Flows with defects are told in *why and leave robots
 * without work; the bank goes on. */
enum gz_err bank_robots_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_robots *out, struct buf *why);
/* Suits can go to courts' sites: litigation and the courts' interface are open. */
void        bank_robots_set_suits(struct bank_robots *r, struct case_site *suits);
/* For robots that run as another user: a local socket that takes only what robots say. Nothing
 * where none is configured. */
enum gz_err bank_robots_listen(struct bank_robots *r, const struct config *config);
void        bank_robots_close(struct bank_robots *r);
