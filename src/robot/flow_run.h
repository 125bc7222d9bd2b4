/* A flow while it runs: given what the last act brought, it says the next one. It touches nothing
 * itself, so that a run can be replayed and tested without a browser. */
#pragma once
#include <jansson.h>

#include "robot/flow.h"

/* What has to be done in the world. Conditions ask by VERB_IF: argument {"看到": names} or
 * {"没看到": names}, {"能点": names}; the answer says whether it is so. */
struct flow_act {
    enum flow_verb verb;
    unsigned       line;     /* in the flow's file */
    struct bytes   said;     /* its argument as the flow writes it, where that is a text */
    json_t        *argument; /* with the values of its variables */
    json_t        *options;
};
void flow_act_fini(struct flow_act *a); /* for DEFER */

enum flow_move {
    FLOW_ACTS,  /* *act is next */
    FLOW_ENDS,  /* all is done */
    FLOW_STOPS, /* a person has to see to it: why */
    FLOW_WAITS  /* not now: why; act->argument is the number of minutes */
};

struct flow_run;
/* steps: of f, f->steps or f->login. vars: parameters, 账号 and 会话; borrowed by reference and
 * changed. saved: of flow_run_saved in an earlier run that broke off, or NULL. */
enum gz_err flow_run_new(const struct flow *f, const struct yaml_node *steps, json_t *vars,
                         const json_t *saved, struct flow_run **out);
void        flow_run_free(struct flow_run **r); /* for DEFER */
/* answer: what the last act brought, NULL at first; taken over. GZ_MISSING: a variable has no
 * value; *why says which. */
enum gz_err flow_run_step(struct flow_run *r, json_t *answer, struct flow_act *act,
                          enum flow_move *move, struct buf *why);
/* Back to the last safe point, with the variables as they were there. */
void        flow_run_restart(struct flow_run *r);
/* All that a later run needs to go on from the last safe point. A new reference. */
json_t     *flow_run_saved(const struct flow_run *r);
/* An object that is saved with the run and outlives its restarts, for flow_draft.h. Borrowed. */
json_t     *flow_run_draft(struct flow_run *r);
/* The values named by `结果`. A new reference. */
json_t     *flow_run_result(const struct flow_run *r);
/* What was done once and has left its proof: [{"proof":"收件编号","number","others":[number, …]}].
 * others: what the site has besides and looks the same, so that a person has to take it back.
 * "unchecked": why that is not known; "": it was not looked yet. A new reference. */
json_t     *flow_run_once(const struct flow_run *r);
/* The run goes on behind what is done, without knowing whether there is another. false: there was
 * nothing to compare. */
bool        flow_run_give_up_comparing(struct flow_run *r, struct bytes why);
/* What was about to be done once was not admitted, so nobody need look whether it happened. */
void        flow_run_take_back(struct flow_run *r, const struct flow_act *once);
