#include "robot/flow_interpreter.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_variable_expansion.h"

enum { DEPTH_MAX = 32, ONCE_CHECKS = 6, ONCE_WAIT_S = 10, LATER_MINUTES = 10, OTHERS_MAX = 10 };

/* One frame of the interpreter's stack: a position in a list of steps, or a running loop. */
struct interpreter_frame {
    const struct yaml_node *next_step; /* The next step to run in this frame's list of steps. */
    /* The step that defines the running loop; NULL if this frame is a plain list of steps. */
    const struct yaml_node *loop_step;
    /* The type of the step that owns this frame: a for-each loop, a repeat loop, or a step that
     * must run only once. */
    enum flow_verb          verb;
    /* For a for-each loop, the items to visit. For a step that submits a filing, the flow's
     * variables as they were before the robot searched the website for duplicates. */
    json_t                 *items;
    /* For a loop, the number of iterations so far. For a step that must run only once, such as a
     * submission, its current stage (an ONCE_ constant). */
    size_t                  iteration_or_stage;
};
/* The stages of a step that must run only once, such as submitting a filing. In ONCE_CHECK the
 * robot looks on the website for an earlier submission. In ONCE_COMPARE, after submitting, it looks
 * for duplicates. */
enum { ONCE_CHECK, ONCE_PRECHECKED, ONCE_PREPARED, ONCE_BEGUN, ONCE_DONE, ONCE_COMPARE };

struct flow_interpreter {
    const struct flow       *flow;
    /* `resume_step` is the step after the flow's last checkpoint, where a failed run restarts. */
    const struct yaml_node  *steps, *resume_step;
    json_t                  *vars, *checkpoint_vars;
    /* Maps the name of each submission step that has begun to its state: `true` until it succeeds,
     * then an object with the receipt number and the progress of the check for duplicates. */
    json_t                  *begun_once_only_steps;
    json_t                  *form_draft;
    char                    *checkpoint_name;
    struct interpreter_frame stack[DEPTH_MAX];
    size_t                   depth, precheck_attempts;
    /* The step that the caller is carrying out, and whose result the next call brings. */
    const struct yaml_node  *pending_step;
    /* The condition that the caller is testing on the web page. */
    const struct yaml_node  *condition;
    /* All of the current step's conditions tested so far are true. */
    bool                     conditions_hold;
};

void flow_action_fini(struct flow_action *a)
{
    json_decref(a->argument);
    json_decref(a->options);
    *a = (struct flow_action){0};
}

static enum gz_err push_stack_frame(struct flow_interpreter *r, struct interpreter_frame p)
{
    if (r->depth == DEPTH_MAX) {
        json_decref(p.items);
        return GZ_LIMIT;
    }
    r->stack[r->depth++] = p;
    return GZ_OK;
}

static enum gz_err push_step_list(struct flow_interpreter *r, const struct yaml_node *list)
{
    return list == NULL ? GZ_OK
                        : push_stack_frame(r, (struct interpreter_frame){.next_step = list->first});
}

static void pop_stack_frame(struct flow_interpreter *r)
{
    json_decref(r->stack[--r->depth].items);
}

static void pop_all_stack_frames(struct flow_interpreter *r)
{
    while (r->depth > 0) pop_stack_frame(r);
}

/* Copies a flow's variables without the login session and the account's credentials, which all runs
 * share and which are never saved. */
static json_t *copy_variables_without_credentials(const json_t *vars)
{
    json_t *shallow = json_copy((json_t *)(uintptr_t)vars);
    json_object_del(shallow, "会话");
    json_object_del(shallow, "账号");
    json_t *deep = json_deep_copy(shallow);
    json_decref(shallow);
    return deep;
}

static void save_checkpoint(struct flow_interpreter *r, const struct yaml_node *next_step,
                            const char *name)
{
    json_decref(r->checkpoint_vars);
    free(r->checkpoint_name);
    r->resume_step = next_step;
    r->checkpoint_vars = copy_variables_without_credentials(r->vars);
    r->checkpoint_name = strdup(name);
}

/* Returns the step after the checkpoint step (安全点) with this name, from which a failed run
 * resumes. If the flow no longer has that checkpoint, returns the flow's first step. */
static const struct yaml_node *find_step_after_checkpoint(const struct yaml_node *steps,
                                                          const char             *name)
{
    for (const struct yaml_node *m = steps->first; m != NULL && name != NULL; m = m->next) {
        enum flow_verb verb;
        if (flow_verb_of_step(m, &verb) && verb == VERB_SAFE &&
            strcmp((const char *)m->first->text.p, name) == 0)
            return m->next;
    }
    return steps->first;
}

enum gz_err flow_interpreter_new(const struct flow *f, const struct yaml_node *steps, json_t *vars,
                                 const json_t *resume_state, struct flow_interpreter **out)
{
    struct flow_interpreter *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    const char *name = json_string_value(json_object_get(resume_state, "safe_point"));
    json_t     *begun = json_object_get(resume_state, "begun");
    r->flow = f;
    r->steps = steps;
    r->vars = json_incref(vars);
    r->begun_once_only_steps = begun == NULL ? json_object() : json_deep_copy(begun);
    r->form_draft = json_object();
    DEFER(json_unref) json_t *draft = json_deep_copy(json_object_get(resume_state, "draft"));
    json_object_update(r->form_draft, draft);
    /* Restore the saved variables, but keep the new run's parameters, because these hold the file
     * paths on this robot's machine. */
    json_object_update_missing(r->vars, json_object_get(resume_state, "variables"));
    save_checkpoint(r, find_step_after_checkpoint(steps, name), name == NULL ? "" : name);
    flow_rewind_to_checkpoint(r);
    *out = r;
    return GZ_OK;
}

void flow_interpreter_free(struct flow_interpreter **r)
{
    if (*r == NULL) return;
    pop_all_stack_frames(*r);
    json_decref((*r)->vars);
    json_decref((*r)->checkpoint_vars);
    json_decref((*r)->begun_once_only_steps);
    json_decref((*r)->form_draft);
    free((*r)->checkpoint_name);
    free(*r);
    *r = NULL;
}

void flow_rewind_to_checkpoint(struct flow_interpreter *r)
{
    DEFER(json_unref) json_t *before = json_deep_copy(r->checkpoint_vars);
    DEFER(json_unref) json_t *session =
        json_pack("{s:O?, s:O?}", "会话", json_object_get(r->vars, "会话"), "账号",
                  json_object_get(r->vars, "账号"));
    pop_all_stack_frames(r);
    json_object_clear(r->vars);
    json_object_update(r->vars, before);
    json_object_update(r->vars, session);
    r->pending_step = r->condition = NULL;
    (void)!push_stack_frame(r, (struct interpreter_frame){.next_step = r->resume_step});
}

void flow_mark_once_only_step_not_begun(struct flow_interpreter  *r,
                                        const struct flow_action *once_only_action)
{
    assert(once_only_action->verb == VERB_ONCE);
    json_object_del(r->begun_once_only_steps, json_string_value(once_only_action->argument));
}

json_t *flow_interpreter_resume_state(const struct flow_interpreter *r)
{
    return json_pack("{s:s, s:O, s:O, s:O*}", "safe_point", r->checkpoint_name, "variables",
                     r->checkpoint_vars, "begun", r->begun_once_only_steps, "draft",
                     json_object_size(r->form_draft) == 0 ? NULL : r->form_draft);
}

json_t *flow_interpreter_get_web_form_draft(struct flow_interpreter *r)
{
    return r->form_draft;
}

/* Returns a copy of the run's variables that includes the receipts of all finished submissions. The
 * originals lack these receipts while the robot checks for duplicates. */
static json_t *copy_variables_with_submit_receipts(const struct flow_interpreter *r)
{
    json_t     *vars = json_copy(r->vars), *once;
    const char *name;
    json_object_foreach(r->begun_once_only_steps, name, once) {
        const char *proof = json_string_value(json_object_get(once, "proof"));
        if (proof != NULL && json_object_get(vars, proof) == NULL)
            json_object_set(vars, proof, json_object_get(once, "value"));
    }
    return vars;
}

json_t *flow_interpreter_output_values(const struct flow_interpreter *r)
{
    json_t                   *result = json_object();
    DEFER(json_unref) json_t *vars = copy_variables_with_submit_receipts(r);
    for (const struct yaml_node *m = r->flow->results == NULL ? NULL : r->flow->results->first;
         m != NULL; m = m->next) {
        json_t *value = flow_look_up_variable(vars, m->text);
        if (value != NULL) json_object_set(result, (const char *)m->text.p, value);
    }
    return result;
}

static enum gz_err set_flow_variable(struct flow_interpreter *r, const struct yaml_node *name,
                                     json_t *value)
{
    return json_object_set(r->vars, (const char *)name->text.p, value) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err store_browser_action_result(struct flow_interpreter *r, json_t *answer)
{
    DEFER(json_unref) json_t *held = answer;
    const struct yaml_node   *name =
        r->pending_step == NULL ? NULL : yaml_get(r->pending_step, "存为");
    if (r->condition != NULL) r->conditions_hold = r->conditions_hold && json_is_true(answer);
    r->pending_step = NULL;
    return name == NULL || answer == NULL ? GZ_OK : set_flow_variable(r, name, answer);
}

static bool is_empty_json_value(const json_t *value)
{
    return value == NULL || json_is_null(value) || json_is_false(value) ||
           (json_is_string(value) && json_string_length(value) == 0) ||
           (json_is_array(value) && json_array_size(value) == 0) ||
           (json_is_object(value) && json_object_size(value) == 0);
}

/* Searches the list for `text`, starting at index `from` and descending into nested lists. */
static enum gz_err find_text_in_nested_list(struct bytes text, const json_t *list, size_t from,
                                            bool *is_there)
{
    for (size_t i = from; i < json_array_size(list) && !*is_there; i++) {
        DEFER(buf_fini) struct buf one = {0};
        const json_t              *member = json_array_get(list, i);
        if (json_is_array(member)) TRY(find_text_in_nested_list(text, member, 0, is_there));
        else TRY(flow_append_value_as_text(member, &one));
        *is_there |= !json_is_array(member) && bytes_eq(text, buf_bytes(&one));
    }
    return GZ_OK;
}

static enum gz_err evaluate_text_comparison(const char *operator_keyword, const json_t *operands,
                                            bool *is_true)
{
    DEFER(buf_fini) struct buf a = {0}, b = {0};
    TRY(flow_append_value_as_text(json_array_get(operands, 0), &a));
    if (space_separated_list_contains("属于 不属于", operator_keyword)) {
        bool is_there = false;
        TRY(find_text_in_nested_list(buf_bytes(&a), operands, 1, &is_there));
        *is_true = is_there == (strcmp(operator_keyword, "属于") == 0);
        return GZ_OK;
    }
    TRY(flow_append_value_as_text(json_array_get(operands, 1), &b));
    if (space_separated_list_contains("包含 不包含", operator_keyword)) {
        const bool is_there = b.n > 0 && a.n > 0 && memmem(a.p, a.n, b.p, b.n) != NULL;
        *is_true = is_there == (strcmp(operator_keyword, "包含") == 0);
        return GZ_OK;
    }
    *is_true = bytes_eq(buf_bytes(&a), buf_bytes(&b)) == (strcmp(operator_keyword, "相同") == 0);
    return GZ_OK;
}

/* Evaluates a step's conditions in order. The interpreter cannot test a condition about the web
 * page itself, so it describes that condition in *act for the caller and returns early. Once all
 * conditions are decided, it sets *is_known and stores the outcome in r->conditions_hold. */
static enum gz_err evaluate_step_conditions(struct flow_interpreter *r, const struct yaml_node *map,
                                            struct flow_action *act, bool *is_known,
                                            struct buf *why)
{
    const struct yaml_node *m = r->condition == NULL ? map->first : r->condition->next;
    if (r->condition == NULL) r->conditions_hold = true;
    for (; m != NULL && r->conditions_hold; m = m->next) {
        DEFER(json_unref) json_t *value = NULL;
        const char               *key = (const char *)m->key.p;
        const bool                is_seen = space_separated_list_contains("看到 没看到 能点", key);
        enum gz_err e = is_seen ? flow_expand_variables_in_labels(r->vars, m->text, &value, why)
                                : flow_expand_variables_in_yaml(r->vars, m, &value, why);
        if (e == GZ_MISSING && space_separated_list_contains("有 没有", key)) {
            why->n = 0;
            e = GZ_OK;
        }
        TRY(e);
        if (is_seen) {
            act->verb = VERB_IF;
            act->line = m->line;
            act->argument = json_pack("{s:O}", key, value);
            r->condition = m;
            return act->argument == NULL ? GZ_MEMORY : GZ_OK;
        }
        if (space_separated_list_contains("有 没有", key))
            r->conditions_hold = is_empty_json_value(value) == (strcmp(key, "没有") == 0);
        else TRY(evaluate_text_comparison(key, value, &r->conditions_hold));
    }
    r->condition = NULL;
    *is_known = true;
    return GZ_OK;
}

static enum gz_err advance_for_each_loop(struct flow_interpreter *r, struct interpreter_frame *p)
{
    if (p->iteration_or_stage >= json_array_size(p->items)) {
        pop_stack_frame(r);
        return GZ_OK;
    }
    TRY(set_flow_variable(r, yaml_get(p->loop_step, "叫"),
                          json_array_get(p->items, p->iteration_or_stage++)));
    return push_step_list(r, yaml_get(p->loop_step, "步骤"));
}

static enum gz_err advance_repeat_loop(struct flow_interpreter *r, struct interpreter_frame *p,
                                       struct flow_action *act, struct buf *why)
{
    const struct yaml_node *until = yaml_get(p->loop_step, "直到");
    bool                    is_known = until == NULL;
    uint64_t                most = 0;
    TRY(text_to_u64(p->loop_step->first->text, INT32_MAX, &most));
    if (until != NULL) TRY(evaluate_step_conditions(r, until, act, &is_known, why));
    if (!is_known) return GZ_OK;
    if (until != NULL && r->conditions_hold) {
        pop_stack_frame(r);
        return GZ_OK;
    }
    if (p->iteration_or_stage >= most) {
        const struct yaml_node *failed = yaml_get(p->loop_step, "不成");
        pop_stack_frame(r);
        if (until == NULL) return GZ_OK;
        if (failed != NULL) return push_step_list(r, failed);
        const struct bytes wanted =
            until->first->kind == YAML_SCALAR ? until->first->text : until->first->key;
        return refusef(why, GZ_MISSING, "已重复%llu次，仍未出现“%.*s”", (unsigned long long)most,
                       (int)wanted.n, (const char *)wanted.p);
    }
    p->iteration_or_stage++;
    return push_step_list(r, yaml_get(p->loop_step, "步骤"));
}

static bool has_receipt_of_submit_step(const struct flow_interpreter *r,
                                       const struct yaml_node        *step)
{
    return !is_empty_json_value(flow_look_up_variable(r->vars, yaml_get(step, "凭")->text));
}

/* Returns the name of the variable whose presence proves that a submission step is done. This is
 * the step's option 凭 (proof) up to the first dot, so "receipt.number" gives "receipt". */
static struct bytes receipt_variable_name(const struct yaml_node *step)
{
    const struct bytes path = yaml_get(step, "凭")->text;
    return bytes_slice(path, 0, bytes_find(path, '.'));
}

/* Returns true if the robot script's search for an earlier submission uses the variable ${别件编号}
 * (filing numbers to ignore). Without it, a search for duplicates would find the robot's own
 * filing. */
static bool duplicate_search_can_skip_known_filings(const struct yaml_node *precheck)
{
    static const char others[] = "${别件编号";
    if (precheck->kind == YAML_SCALAR)
        return memmem(precheck->text.p, precheck->text.n, others, sizeof others - 1) != NULL;
    for (const struct yaml_node *m = precheck->first; m != NULL; m = m->next)
        if (duplicate_search_can_skip_known_filings(m)) return true;
    return false;
}

static void restore_variables_from_stack_frame(struct flow_interpreter  *r,
                                               struct interpreter_frame *p)
{
    if (p->items == NULL) return;
    json_object_clear(r->vars);
    json_object_update(r->vars, p->items);
    json_decref(p->items);
    p->items = NULL;
}

/* Stores the receipt that proves that a submission step succeeded, and asks the caller to save the
 * run's state at once. A resumed run then does not submit again, and only checks for duplicates. */
static enum gz_err store_submission_receipt(struct flow_interpreter *r,
                                            const struct yaml_node *step, struct flow_action *act)
{
    DEFER(buf_fini) struct buf number = {0}, proof = {0};
    const char                *name = (const char *)step->first->text.p;
    TRY(flow_append_value_as_text(flow_look_up_variable(r->vars, yaml_get(step, "凭")->text),
                                  &number));
    TRY(buf_add(&proof, receipt_variable_name(step)));
    TRY(buf_add_byte(&proof, 0));
    json_t *value = json_object_get(r->vars, (const char *)proof.p);
    json_t *once = json_pack("{s:s, s:O, s:s%, s:[]}", "proof", proof.p, "value", value, "number",
                             number.n == 0 ? "" : (const char *)number.p, number.n, "others");
    r->precheck_attempts = 0;
    TRY(json_put(r->begun_once_only_steps, name, once));
    *act =
        (struct flow_action){.verb = VERB_SAFE, .line = step->line, .argument = json_string(name)};
    return GZ_OK;
}

/* After a submission, searches the website again for filings of the same suit, ignoring the filings
 * already known. Any filing found now is a duplicate. */
static enum gz_err begin_duplicate_filing_search(struct flow_interpreter  *r,
                                                 struct interpreter_frame *p,
                                                 const json_t             *submission)
{
    const struct yaml_node *step = p->loop_step;
    const char             *proof = json_string_value(json_object_get(submission, "proof"));
    p->items = json_copy(r->vars);
    json_t *others =
        json_pack("[O?, O, O]", json_object_get(r->vars, "别件编号"),
                  json_object_get(submission, "number"), json_object_get(submission, "others"));
    json_object_del(r->vars, proof);
    TRY(json_put(r->vars, "别件编号", others));
    p->iteration_or_stage = ONCE_COMPARE;
    return push_step_list(r, yaml_get(step, "先查"));
}

static enum gz_err record_duplicate_filing_number(struct flow_interpreter  *r,
                                                  struct interpreter_frame *p, json_t *submission)
{
    DEFER(buf_fini) struct buf number = {0};
    json_t                    *others = json_object_get(submission, "others");
    bool                       is_known = false;
    TRY(flow_append_value_as_text(
        flow_look_up_variable(r->vars, yaml_get(p->loop_step, "凭")->text), &number));
    restore_variables_from_stack_frame(r, p);
    DEFER(json_unref) json_t *known =
        json_pack("[O, O]", json_object_get(submission, "number"), others);
    TRY(find_text_in_nested_list(buf_bytes(&number), known, 0, &is_known));
    if (number.n > 0 && !is_known)
        json_array_append_new(others, json_stringn((const char *)number.p, number.n));
    if (number.n == 0 || is_known || json_array_size(others) == OTHERS_MAX)
        json_object_set_new(submission, "is_over", json_true());
    return GZ_OK;
}

/* Continues a submission step after it has succeeded, by checking the website for duplicate
 * filings. */
static enum gz_err check_duplicates_after_submission(struct flow_interpreter  *r,
                                                     struct interpreter_frame *p,
                                                     struct flow_action       *act)
{
    json_t *once =
        json_object_get(r->begun_once_only_steps, (const char *)p->loop_step->first->text.p);
    /* Forgets the form's draft, because after the submission the site may reuse the draft's
     * number. */
    json_object_clear(r->form_draft);
    if (!json_is_object(once)) {
        if (duplicate_search_can_skip_known_filings(yaml_get(p->loop_step, "先查")))
            return store_submission_receipt(r, p->loop_step, act);
        pop_stack_frame(r);
        return GZ_OK;
    }
    if (p->iteration_or_stage == ONCE_COMPARE && p->items != NULL)
        TRY(record_duplicate_filing_number(r, p, once));
    if (!json_member_bool(once, "is_over")) return begin_duplicate_filing_search(r, p, once);
    json_object_set(r->vars, json_string_value(json_object_get(once, "proof")),
                    json_object_get(once, "value"));
    pop_stack_frame(r);
    return GZ_OK;
}

/* Returns the stack frame of the submission step that is now searching the website for duplicate
 * filings, or NULL. */
static struct interpreter_frame *find_duplicate_check_frame(struct flow_interpreter *r)
{
    for (size_t i = 0; i < r->depth; i++)
        if (r->stack[i].verb == VERB_ONCE && r->stack[i].iteration_or_stage == ONCE_COMPARE)
            return &r->stack[i];
    return NULL;
}

static struct interpreter_frame *unwind_stack_to_duplicate_check(struct flow_interpreter *r)
{
    struct interpreter_frame *p = find_duplicate_check_frame(r);
    r->pending_step = r->condition = NULL;
    while (p != NULL && &r->stack[r->depth - 1] != p) pop_stack_frame(r);
    if (p != NULL) restore_variables_from_stack_frame(r, p);
    return p;
}

/* Handles a "stop" or "postpone" step during the check for duplicates that follows a submission.
 * The submission has succeeded, so the run continues. "Postpone" retries the check a few times;
 * otherwise the check is skipped and its result is recorded as unknown. */
static enum gz_err retry_or_skip_duplicate_check(struct flow_interpreter *r,
                                                 struct flow_action *act, bool may_wait,
                                                 struct buf *why)
{
    const struct interpreter_frame *p = unwind_stack_to_duplicate_check(r);
    if (may_wait && ++r->precheck_attempts < ONCE_CHECKS) {
        why->n = 0;
        *act = (struct flow_action){
            .verb = VERB_PAUSE, .line = p->loop_step->line, .argument = json_integer(ONCE_WAIT_S)};
        return GZ_OK;
    }
    (void)flow_interpreter_skip_duplicate_check(r, buf_bytes(why));
    why->n = 0;
    return GZ_OK;
}

bool flow_interpreter_skip_duplicate_check(struct flow_interpreter *r, struct bytes why)
{
    bool        has_skipped = false;
    const char *name;
    json_t     *once;
    (void)unwind_stack_to_duplicate_check(r);
    json_object_foreach(r->begun_once_only_steps, name, once) {
        if (!json_is_object(once) || json_member_bool(once, "is_over")) continue;
        json_object_set_new(once, "is_over", json_true());
        json_object_set_new(once, "unchecked", json_of_bytes(why));
        has_skipped = true;
    }
    return has_skipped;
}

json_t *flow_interpreter_list_submissions(const struct flow_interpreter *r)
{
    json_t     *all = json_array(), *once;
    const char *name;
    json_object_foreach(r->begun_once_only_steps, name, once) {
        if (!json_is_object(once)) continue;
        json_t *result =
            json_pack("{s:O, s:O, s:O}", "proof", json_object_get(once, "proof"), "number",
                      json_object_get(once, "number"), "others", json_object_get(once, "others"));
        json_t *unchecked = json_object_get(once, "unchecked");
        if (!json_member_bool(once, "is_over")) unchecked = json_string("");
        else json_incref(unchecked);
        if (unchecked != NULL) json_object_set_new(result, "unchecked", unchecked);
        json_array_append_new(all, result);
    }
    return all;
}

/* Advances a step that must run only once, such as submitting a filing:
 * 1. Search the website for an earlier submission. If an earlier run began the step, search several
 * times, since the website may lag.
 * 2. If none is found, save the step as begun, and carry it out.
 * 3. Check the website for duplicates. */
static enum gz_err advance_once_only_step(struct flow_interpreter *r, struct interpreter_frame *p,
                                          struct flow_action *act, struct buf *why)
{
    const struct yaml_node *step = p->loop_step;
    const char             *name = (const char *)step->first->text.p;
    const bool              was_begun = json_object_get(r->begun_once_only_steps, name) != NULL;
    if (json_is_object(json_object_get(r->begun_once_only_steps, name)))
        return check_duplicates_after_submission(r, p, act);
    if (p->iteration_or_stage == ONCE_CHECK) {
        p->iteration_or_stage = ONCE_PRECHECKED;
        return push_step_list(r, yaml_get(step, "先查"));
    }
    if (has_receipt_of_submit_step(r, step)) return check_duplicates_after_submission(r, p, act);
    if (p->iteration_or_stage == ONCE_PRECHECKED && was_begun &&
        ++r->precheck_attempts < ONCE_CHECKS) {
        p->iteration_or_stage = ONCE_CHECK;
        *act = (struct flow_action){
            .verb = VERB_PAUSE, .line = step->line, .argument = json_integer(ONCE_WAIT_S)};
        return GZ_OK;
    }
    /* The check for an earlier submission found no filing on the website, so it is safe to prepare
     * the filing and submit it. */
    if (p->iteration_or_stage == ONCE_PRECHECKED) {
        p->iteration_or_stage = ONCE_PREPARED;
        r->precheck_attempts = 0;
        json_object_del(r->begun_once_only_steps, name);
        return push_step_list(r, yaml_get(step, "准备"));
    }
    if (p->iteration_or_stage == ONCE_PREPARED) {
        p->iteration_or_stage = ONCE_BEGUN;
        json_object_set_new(r->begun_once_only_steps, name, json_true());
        *act = (struct flow_action){
            .verb = VERB_ONCE, .line = step->line, .argument = json_string(name)};
        return GZ_OK;
    }
    if (p->iteration_or_stage == ONCE_BEGUN) {
        p->iteration_or_stage = ONCE_DONE;
        return push_step_list(r, yaml_get(step, "步骤"));
    }
    return refusef(why, GZ_MISSING, "执行后未读取到“%s”",
                   (const char *)yaml_get(step, "凭")->text.p);
}

static enum gz_err push_loop_frame(struct flow_interpreter *r, const struct yaml_node *step,
                                   enum flow_verb verb, json_t *items)
{
    return push_stack_frame(
        r, (struct interpreter_frame){.loop_step = step, .verb = verb, .items = items});
}

static enum gz_err begin_for_each_loop(struct flow_interpreter *r, const struct yaml_node *step,
                                       struct buf *why)
{
    json_t *items = NULL;
    TRY(flow_expand_variables_in_yaml(r->vars, step->first, &items, why));
    return push_loop_frame(r, step, VERB_EACH, items);
}

static enum gz_err assign_flow_variables(struct flow_interpreter *r, const struct yaml_node *map,
                                         struct buf *why)
{
    for (const struct yaml_node *m = map->first; m != NULL; m = m->next) {
        DEFER(json_unref) json_t *value = NULL;
        TRY(flow_expand_variables_in_yaml(r->vars, m, &value, why));
        if (json_object_set(r->vars, (const char *)m->key.p, value) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* For each name and value in `map`, appends the value to the list variable of that name. Creates
 * the list if necessary. */
static enum gz_err append_values_to_list_variables(struct flow_interpreter *r,
                                                   const struct yaml_node *map, struct buf *why)
{
    for (const struct yaml_node *m = map->first; m != NULL; m = m->next) {
        const char *name = (const char *)m->key.p;
        json_t     *value = NULL;
        TRY(flow_expand_variables_in_yaml(r->vars, m, &value, why));
        if (!json_is_array(json_object_get(r->vars, name)))
            json_object_set_new(r->vars, name, json_array());
        TRY(json_append(json_object_get(r->vars, name), value));
    }
    return GZ_OK;
}

/* Builds the action for a step that the caller must carry out, with the variables in its argument
 * and options replaced. */
static enum gz_err build_flow_action(struct flow_interpreter *r, const struct yaml_node *step,
                                     enum flow_verb verb, struct flow_action *act, struct buf *why)
{
    act->verb = verb;
    act->line = step->first->line;
    act->options = json_object();
    act->raw_argument = step->first->text;
    r->pending_step = step;
    if (flow_verb_takes_element_names(verb))
        TRY(flow_expand_variables_in_labels(r->vars, act->raw_argument, &act->argument, why));
    else TRY(flow_expand_variables_in_yaml(r->vars, step->first, &act->argument, why));
    for (const struct yaml_node *m = step->first->next; m != NULL; m = m->next) {
        json_t *value = NULL;
        TRY(flow_expand_variables_in_yaml(r->vars, m, &value, why));
        TRY(json_put(act->options, (const char *)m->key.p, value));
    }
    return GZ_OK;
}

static enum gz_err end_or_postpone_run(struct flow_interpreter *r, const struct yaml_node *step,
                                       enum flow_verb verb, struct flow_action *act,
                                       enum flow_run_status *status, struct buf *why)
{
    DEFER(json_unref) json_t *text = NULL;
    const struct yaml_node   *after = yaml_get(step, "过");
    uint64_t                  minutes = LATER_MINUTES;
    if (find_duplicate_check_frame(r) != NULL) {
        TRY(flow_expand_variables_in_text(r->vars, step->first->text, &text, why));
        TRY(flow_append_value_as_text(text, why));
        return retry_or_skip_duplicate_check(r, act, verb == VERB_LATER, why);
    }
    act->verb = verb;
    act->line = step->first->line;
    *status = verb == VERB_END ? FLOW_FINISHED : verb == VERB_STOP ? FLOW_STOPPED : FLOW_POSTPONED;
    pop_all_stack_frames(r);
    if (after != NULL) TRY(text_to_u64(after->text, INT32_MAX, &minutes));
    act->argument = json_integer((json_int_t)minutes);
    TRY(flow_expand_variables_in_text(r->vars, step->first->text, &text, why));
    return flow_append_value_as_text(text, why);
}

static enum gz_err interpret_next_step(struct flow_interpreter *r, struct interpreter_frame *p,
                                       struct flow_action *act, enum flow_run_status *status,
                                       struct buf *why)
{
    const struct yaml_node *step = p->next_step;
    enum flow_verb          verb = VERB_END;
    (void)flow_verb_of_step(step, &verb);
    if (verb == VERB_IF) {
        bool is_known = false;
        TRY(evaluate_step_conditions(r, step->first, act, &is_known, why));
        if (!is_known) return GZ_OK;
        p->next_step = step->next;
        return push_step_list(r, yaml_get(step, r->conditions_hold ? "那么" : "否则"));
    }
    p->next_step = step->next;
    switch (verb) {
    case VERB_NOTE: return assign_flow_variables(r, step->first, why);
    case VERB_ADD: return append_values_to_list_variables(r, step->first, why);
    case VERB_EACH: return begin_for_each_loop(r, step, why);
    case VERB_REPEAT:
    case VERB_ONCE: return push_loop_frame(r, step, verb, NULL);
    case VERB_SAFE:
        save_checkpoint(r, step->next, (const char *)step->first->text.p);
        return build_flow_action(r, step, verb, act, why);
    case VERB_STOP:
    case VERB_LATER:
    case VERB_END: return end_or_postpone_run(r, step, verb, act, status, why);
    default: return build_flow_action(r, step, verb, act, why);
    }
}

static enum gz_err advance_top_stack_frame(struct flow_interpreter *r, struct flow_action *act,
                                           enum flow_run_status *status, struct buf *why)
{
    struct interpreter_frame *p = &r->stack[r->depth - 1];
    const struct yaml_node   *step = p->loop_step == NULL ? p->next_step : p->loop_step;
    if (step == NULL) {
        pop_stack_frame(r);
        return GZ_OK;
    }
    /* Set the line number now, so that an error can name the step even if the step produces no
     * browser action. */
    act->line = step->line;
    if (p->loop_step == NULL) return interpret_next_step(r, p, act, status, why);
    if (p->verb == VERB_EACH) return advance_for_each_loop(r, p);
    if (p->verb == VERB_REPEAT) return advance_repeat_loop(r, p, act, why);
    return advance_once_only_step(r, p, act, why);
}

enum gz_err flow_interpreter_next_action(struct flow_interpreter *r, json_t *previous_result,
                                         struct flow_action   *next_action,
                                         enum flow_run_status *status, struct buf *why)
{
    *next_action = (struct flow_action){0};
    *status = FLOW_ACTION_DUE;
    TRY(store_browser_action_result(r, previous_result));
    while (next_action->argument == NULL && *status == FLOW_ACTION_DUE) {
        if (r->depth == 0) {
            *status = FLOW_FINISHED;
            return GZ_OK;
        }
        TRY(advance_top_stack_frame(r, next_action, status, why));
    }
    return GZ_OK;
}
