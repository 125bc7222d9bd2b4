/* The interpreter of a flow: given the last action's answer, it returns the next action. It does no
 * I/O, so a run can be replayed and tested without a browser. */
#pragma once
#include <jansson.h>

#include "robot/flow_definition.h"

/* An action for the caller to carry out. A page condition is VERB_IF with the argument {"看到":
 * names} (visible), {"没看到": names} (not visible) or {"能点": names} (clickable), and its answer
 * is true or false. */
struct flow_action {
    enum flow_verb verb;
    unsigned       line;         /* The line in the flow's file. */
    struct bytes   raw_argument; /* The argument as written in the flow, if it is a text. */
    json_t        *argument;     /* The argument with its variables replaced. */
    json_t        *options;
};
void flow_action_fini(struct flow_action *a); /* Destructor, for scope-exit cleanup with DEFER. */

enum flow_run_status {
    FLOW_ACTION_DUE, /* The caller must carry out the returned action next. */
    FLOW_FINISHED,   /* The flow has finished. */
    FLOW_STOPPED,    /* The flow has stopped, and a person must step in. */
    FLOW_POSTPONED   /* The flow is postponed by the minutes in the returned action's argument. */
};

struct flow_interpreter;
/* Starts interpreting a robot script. `steps` is f->steps or f->login. `vars` holds the parameters,
 * account and login session; the interpreter keeps a reference and modifies it. `resume_state` is
 * the saved state of an interrupted run, or NULL. */
enum gz_err flow_interpreter_new(const struct flow *f, const struct yaml_node *steps, json_t *vars,
                                 const json_t *resume_state, struct flow_interpreter **out);
void        flow_interpreter_free(
    struct flow_interpreter **r); /* Destructor, for scope-exit cleanup with DEFER. */
/* Advances to the next action. `previous_result` is the last action's result, or NULL at first; the
 * call takes over the reference. Returns GZ_MISSING if a variable has no value, and *why names it.
 */
enum gz_err flow_interpreter_next_action(struct flow_interpreter *r, json_t *previous_result,
                                         struct flow_action   *next_action,
                                         enum flow_run_status *status, struct buf *why);
/* Rewinds the run to the last safe point (a checkpoint step in the flow), and restores the
 * variables saved there. */
void        flow_rewind_to_checkpoint(struct flow_interpreter *r);
/* Returns, as a new reference, the state that a later run needs to resume the flow from its last
 * checkpoint. */
json_t     *flow_interpreter_resume_state(const struct flow_interpreter *r);
/* Returns the robot's notes (borrowed JSON) on the draft form that the website has saved. They are
 * stored with the run and survive restarts. */
json_t     *flow_interpreter_get_web_form_draft(struct flow_interpreter *r);
/* Returns a new JSON object with the variables that the robot script declares as its outputs. */
json_t     *flow_interpreter_output_values(const struct flow_interpreter *r);
/* Returns a new JSON array of the run's successful submissions: [{"proof": name of the receipt
 * variable, "number": receipt number, "others": [numbers of duplicate filings to withdraw]}]. If
 * the check for duplicates is incomplete, "unchecked" gives the reason, or "" if it has not run
 * yet. */
json_t     *flow_interpreter_list_submissions(const struct flow_interpreter *r);
/* Abandons the check for duplicate submissions on the website, so that the run continues after the
 * submission step. Returns false if no such check was pending. */
bool        flow_interpreter_skip_duplicate_check(struct flow_interpreter *r, struct bytes why);
/* Clears the "begun" mark of a submission step that was refused permission to run. Later runs then
 * need not wait for the submission to appear on the website. */
void        flow_mark_once_only_step_not_begun(struct flow_interpreter  *r,
                                               const struct flow_action *once_only_action);
