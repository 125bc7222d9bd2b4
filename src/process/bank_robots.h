/* The part of the bank process that gives tasks to RPA robots. */
#pragma once
#include "api/litigation/suit_commands.h"
#include "api/robot/scraped_loan_data_page.h"
#include "api/robot/robot_control_commands.h"
#include "api/robot/robot_monitoring_page.h"
#include "host/config.h"
#include "jobs/robot_jobs.h"

struct bank_robots {
    /* Gives the robot jobs access to the bank's lawsuits; may be NULL. Set it before
     * bank_robots_open. */
    struct litigation_pool *litigations;

    struct robot_route_context site;
    struct robot_page_context  page;
    struct flow_library       *flows;
    struct job                *expiry;
    struct http_server        *server;
    struct fonts              *fonts; /* Fonts for the job that combines the robots' results. */
    struct job                *job;
    struct job                *sites;
    struct job                *collector;
    struct collected_page collected; /* The web page that shows what the robots have collected. */
};
/* Starts the jobs for RPA robots. `recorded` is called when they have produced new evidence records
 * for the chain. Invalid robot scripts make this fail, with their errors in *why. */
enum gz_err bank_robots_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_robots *out, struct buf *why);
/* Lets RPA robots file suits through courts' websites. Call after bank_litigation_open and
 * bank_court_open. */
void        bank_robots_set_suits(struct bank_robots *r, struct case_site *suits);
/* Opens robot_socket, if it is configured. This local socket accepts only robot requests, and
 * serves robots that run as another user. */
enum gz_err bank_robots_listen(struct bank_robots *r, const struct config *config);
void        bank_robots_close(struct bank_robots *r);
