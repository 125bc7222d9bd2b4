/* Files approved suits by robot on the website of a court that has no API. The filing and its robot
 * task are stored in one transaction. If the court has an API, that is used instead. */
#pragma once
#include "api/page_site.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/robot/robot_task_control.h"

enum { SITE_TOGETHER_MAX = 1000 /* suits filed in one request */ };

/* Whether robots can file suits. `task_context` points to a struct robot_task_context. */
bool website_filing_is_set_up(void *task_context, struct db *db);

struct website_filing_context {
    /* The settings and resources needed to create robot tasks. */
    const struct robot_task_context *task_context;
    struct litigation_pool          *suits;
    bool  has_filing_api; /* True if the bank's configuration names the courts' filing platform. */
    void *ctx;
    /* Called when a filing is ready to be sent through the courts' API. */
    void (*on_filed)(void *ctx);
};

/* Handles the command that files one suit. The request is {"user","password","reference","batch"}.
 * In the response, "way" is "site" if a robot files on the court's website, or "interface" if the
 * court's API is used. */
enum gz_err website_filing_run_command(const struct website_filing_context *d,
                                       const struct route *route, const json_t *request,
                                       json_t **answer, struct buf *why);

/* Call this just before a robot submits this task's filing. If it may not leave the bank, this
 * sets "refusal" in `answer` to the reason. */
enum gz_err website_filing_refuse_if_held(const struct website_filing_context *d, struct db *db,
                                          int64_t task_id, json_t *answer);

/* The route POST filings/site, which files several suits on courts' websites. It takes
 * {"references","batch"} and returns {"filed":[…],"refused":[{"reference","why"}]}. Its ctx is a
 * struct website_filing_context *. */
extern const struct page_route site_door_routes[];
extern const size_t            site_door_routes_n;
