/* Carries out a flow's actions (flow_interpreter.h) in a browser, recovers from the failures of
 * legacy systems, and records where each value was read. */
#pragma once
#include <jansson.h>

#include "robot/browser.h"
#include "robot/flow_interpreter.h"
#include "robot/label_dictionary.h"

/* The report of one finished step. Its texts are valid only during the callback. */
struct flow_step_report {
    unsigned     line;
    const char  *verb;
    struct bytes argument; /* The step's argument, without personal data. */
    enum gz_err  result;
    struct bytes why; /* The reason, if the step failed. */
    int64_t      duration_ms;
};

enum flow_label_prompt_result {
    LABEL_PROMPT_NO_MATCH, /* The person says that none of the page's labels is the right one. */
    LABEL_PROMPT_LEARNED,  /* The robot has learned a new synonym for a page label. */
    LABEL_PROMPT_REREAD    /* The person wants the page to be read again. */
};
/* The callback that the robot uses when it cannot find an expected label on a page. A person is
 * asked to pick the equivalent label from the candidates in `missing_label`. `choose` returns
 * GZ_BUSY if nobody answers. */
struct flow_label_prompt {
    void *ctx;
    enum gz_err (*choose)(void *ctx, unsigned line, const json_t *missing_label,
                          enum flow_label_prompt_result *out);
};

/* The callbacks that the caller supplies for running a robot script. Each may be NULL, but
 * `ask_person` is required if the script asks a person a question. */
struct flow_callbacks {
    void *ctx;
    bool (*should_continue)(void *ctx);
    /* Stores the run's state. The state must be durable when this returns, because a step that must
     * not be repeated may follow. */
    enum gz_err (*save_state)(void *ctx, const json_t *saved);
    /* Called before an irreversible step, such as submitting. Returns GZ_CONFLICT and sets *why to
     * forbid it. */
    enum gz_err (*permit_once_only_step)(void *ctx, struct buf *why);
    /* Waits for a person's answer. Returns GZ_BUSY if none comes in time. */
    enum gz_err (*ask_person)(void *ctx, const char *question, struct bytes png,
                              struct buf *answer);
    void (*report_step)(void *ctx, const struct flow_step_report *note);
    /* Stores a screenshot in which personal data is masked. *number receives the number by which
     * the flow's results refer to the screenshot. */
    enum gz_err (*store_screenshot)(void *ctx, const char *caption, struct bytes png,
                                    int64_t *number);
    const struct flow_label_prompt *label_prompt;
    const char                     *download_folder; /* Receives downloaded files. */
    bool is_dry_run; /* If set, the run ends before any irreversible step, such as submitting. */
};

/* The robot's login to a website, which is kept from one flow run to the next. Initialise it with
 * zeros. */
struct flow_login_session {
    /* The values read during login. Robot scripts access them through the variable ${会话}
     * (session). */
    json_t *vars;
    bool    is_open;
};
void flow_login_session_end(struct flow_login_session *s); /* Forgets the login. Use with DEFER. */

struct flow_result {
    /* How the run ended: finished, stopped or postponed. Never FLOW_ACTION_DUE. */
    enum flow_run_status status;
    unsigned             line;    /* The flow's line at which the run stopped. */
    unsigned retry_delay_minutes; /* For a postponed run, the delay before the next attempt. */
    json_t  *output_values;       /* The values of the flow's output variables. */
    /* Where and when each value was read:
     * [{"at","page","address","line","picture","fields":[{"name","label","text","value"}]}]. A
     * table has "rows" and "heads" instead of "fields". "doubts" lists the values whose two labels
     * disagree, as {"name","row"}; the row counts from 1, and is 0 for a field. */
    json_t  *read_provenance;
    /* Values that could not be converted to their standard form, and those with a "rival": another
     * {"label","text"} that the page gives for the same name. */
    json_t  *unparsed_values;
    /* The labels that the robot expected but a page lacked, as a JSON array. Each item has the
     * label's "name", the page's own labels ("words"), the closest of them ("likely"), and a
     * suggested edit to the file of label synonyms ("change": {"file","line","text","is_new"}). Its
     * other keys are "sort", "line", "page" and "stops". */
    json_t  *missing_labels;
    json_t  *resume_state; /* The state from which another run can resume. */
    /* The irreversible steps, such as submitting a filing, that have been completed. Each lists any
     * duplicate submissions found on the website. */
    json_t  *finished_once_only_steps;
};
/* Destructor, for scope-exit cleanup with DEFER. */
void        flow_result_fini(struct flow_result *r);
/* Writes advice about a label that the robot did not find on a page: what the page shows instead,
 * and which line of the file of label synonyms to change. */
enum gz_err flow_write_missing_label_advice(const json_t *missing_label, struct buf *out);

struct flow_execution_inputs {
    const struct flow             *flow;
    const struct label_dictionary *dictionary;
    struct browser                *browser;
    struct flow_login_session     *session;
    const struct flow_callbacks   *callbacks;
    /* The robot's account, which flows use as ${账号}: 地址 (URL), 用户 (user), 密码 (password) and
     * so on. */
    const json_t                  *account;
    /* The flow's input values, keyed by the names in its list 参数 (parameters). */
    const json_t                  *parameters;
    const json_t                  *resume_state; /* The state of an earlier run, or NULL. */
};
/* Runs a robot script and always fills *out; *why explains a failure. GZ_MISSING: a page element is
 * still missing after a retry. GZ_BUSY: a callback aborted the run. GZ_IO: the browser is gone, so
 * open a new browser and resume from out->resume_state. */
enum gz_err flow_execute(const struct flow_execution_inputs *p, struct flow_result *out,
                         struct buf *why);
