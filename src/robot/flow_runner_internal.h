/* The internals of the module that runs a robot script (a "flow") in a browser. Only that module's
 * own source files may include this header. */
#pragma once
#include "robot/flow_runner.h"

struct flow_runner {
    const struct flow_execution_inputs *execution;
    struct flow_result                 *out;
    json_t                             *vars;
    json_t                             *texts_to_mask; /* Personal data to mask in screenshots. */
    json_t  *previous_dialog_text;                     /* The dialog texts of the previous step. */
    /* The options with which to retry the robot's last click; NULL if it must not be retried. */
    json_t  *last_click;
    /* True once a step that must run only once, such as a submission, has begun. No click is
     * retried after that. */
    bool     has_begun_once_only_step;
    unsigned failed_line; /* The script line that last failed to find its page element. */
    /* The furthest line of the script at which something was missing, and what it was. */
    unsigned furthest_line;
    json_t  *furthest_lack;
    /* True during the login steps, when a password field on the page does not mean that the session
     * has expired. */
    bool     is_signing_in;
    /* The website is unavailable, as for maintenance, so retrying is useless. */
    bool     is_site_closed;
    bool     is_table_spoilt; /* The step has failed because the page's request for its rows did. */
    json_t  *search_term;     /* The value last searched for, such as a contract number, or NULL. */
    /* True if the current action starts a search on the website, such as for a contract number. */
    bool     is_starting_search;
    /* The password-related messages that the page showed before the robot typed the password. They
     * must not be mistaken for a rejection. NULL before typing, and after a successful login. */
    json_t  *password_hints;
    /* The message with which the website rejected the typed password, or NULL. */
    json_t  *password_refusal;
    /* How many logins the robot has made since it last read data successfully. */
    unsigned sign_in_count;
    /* The draft number and fields of the half-completed form that the website has saved. This
     * struct does not own the JSON. */
    json_t  *draft;
    /* The robot script's variable that supplied the values of the form draft saved on the
     * website. */
    struct bytes draft_variable;
    /* A website numbers a draft when it saves a form. The robot looks for that number on this many
     * more pages. */
    unsigned     draft_number_pages_left;
};
enum { FLOW_WAIT_MS = 15000 };

/* Carries out one action, and sets *answer for flow_interpreter_next_action. Returns GZ_DENIED if
 * the session has expired, and GZ_CONFLICT if the site reports an error that a retry cannot fix. */
enum gz_err flow_runner_do_action(struct flow_runner *p, const struct flow_action *a,
                                  json_t **answer, struct buf *why);
/* Repeats the page script's action `action_name` until it succeeds or wait_ms has passed. Stops
 * early if the session has expired or the page has failed to load. */
enum gz_err flow_runner_run_page_action(struct flow_runner *p, const char *action_name,
                                        const json_t *options, unsigned wait_ms, json_t **answer,
                                        struct buf *why);
struct flow_table_visitor {
    /* Receives each answer of robot.table (web/robot/whole.js). is_scrolled: these rows go on with
     * the same page. */
    enum gz_err (*visit)(void *ctx, const json_t *part, bool is_scrolled, struct buf *why);
    void *ctx;
    bool  clicks; /* The visitor clicks on the page. */
};
/* Goes through a table part by part, until it is whole. `options` name its columns, and change. */
enum gz_err flow_runner_walk_table(struct flow_runner *p, const struct flow_action *a,
                                   json_t *options, const struct flow_table_visitor *v,
                                   struct buf *why);
/* Returns a copy of the page script's options with the website's own addresses added, so that the
 * script enters no data on another site. */
json_t     *flow_runner_build_script_options(const struct flow_runner *p, const json_t *options);
/* Takes a screenshot with personal data masked, and passes it to the caller's store_screenshot
 * callback. *number is the stored screenshot's number, or 0 if there is no such callback. */
enum gz_err flow_runner_take_screenshot(struct flow_runner *p, const char *caption,
                                        int64_t *number);
/* Starts watching for a rejected password. Call this after filling in a form. `password_hints` is
 * what the page says about passwords at that moment, or NULL if the form has no password field. */
void        flow_runner_watch_for_rejected_password(struct flow_runner *p, json_t *password_hints);
/* Call this after a successful read, which proves that the password was accepted. */
void        flow_runner_mark_login_successful(struct flow_runner *p);
/* Forgets the last click, so that the robot does not repeat it when expected content fails to
 * appear. */
void        flow_runner_forget_last_click(struct flow_runner *p);
/* Sleeps for the given seconds. Returns GZ_BUSY if the run is aborted meanwhile. */
enum gz_err flow_runner_sleep(const struct flow_runner *p, unsigned seconds);
unsigned    flow_action_timeout_ms(const struct flow_action *a);
/* Describes a form field for the script in the page: its name, synonyms ("words"), value and
 * type. */
json_t     *flow_runner_describe_field(const struct flow_runner *p, const char *name,
                                       const json_t *value);
