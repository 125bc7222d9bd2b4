#include "app/robot/robot_worker_api.h"

#include <stdio.h>
#include <string.h>

#include "app/robot/robot_accounts_and_permissions.h"
#include "app/robot/robot_step_and_file_storage.h"
#include "app/robot/lookalike_suit_detection.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { AGAIN_MS = 30 * 1000, MINUTE_MS = 60 * 1000, HELD_TASKS_AT_ONCE = 50 };

/* --- assigning (leasing) waiting tasks to robots ---------------------------------------------- */

/* Takes back the tasks whose lease has expired, because the robot was killed or its machine is
 * gone. */
static enum gz_err reclaim_expired_tasks(const struct robot_task_context *o, int64_t now_ms)
{
    for (;;) {
        DEFER(robot_task_fini) struct robot_task t = {0};
        const enum gz_err e = robot_task_find_with_expired_lease(o->db, now_ms, &t);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        log_line(LOG_WARNING, "robot", "a robot is gone task=%lld tries=%llu", (long long)t.id,
                 (unsigned long long)t.tries);
        const bool is_over = t.state == ROBOT_STOPPING;
        t.state = is_over                      ? ROBOT_CANCELLED
                  : t.tries >= ROBOT_TRIES_MAX ? ROBOT_STOPPED
                                               : ROBOT_WAITING;
        if (t.state != ROBOT_WAITING) t.ended_ms = now_ms;
        TRY(robot_task_update(o->db, &t));
    }
}

static enum gz_err append_document_number(void *ctx, int64_t number)
{
    return json_append(ctx, json_integer(number));
}

/* Cancels a task whose loan was destroyed. */
static enum gz_err cancel_task_of_destroyed_loan(const struct robot_task_context *o,
                                                 struct robot_task *t, int64_t now_ms)
{
    t->state = ROBOT_CANCELLED;
    t->ended_ms = now_ms;
    return robot_task_update(o->db, t);
}

static enum gz_err postpone_robot_task(const struct robot_task_context *o, struct robot_task *t,
                                       json_t *task_json, const struct buf *why, int64_t until_ms)
{
    json_object_set_new(task_json, "why", json_stringn((const char *)why->p, why->n));
    TRY(robot_task_encrypt(o, task_json, t));
    t->not_before_ms = until_ms;
    return robot_task_update(o->db, t);
}

/* Leases a task that runs this script (flow) to the robot. *answer stays NULL if none can run
 * now. */
static enum gz_err lease_robot_task_for_script(const struct robot_task_context *o, const char *id,
                                               const struct flow *f, struct bytes robot,
                                               struct bytes browser, struct time now,
                                               json_t **answer)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *text = NULL;
    DEFER(json_unref) json_t                *account = NULL;
    DEFER(json_unref) json_t                *papers = json_array();
    DEFER(buf_fini) struct buf               why = {0};
    const int64_t                            now_ms = time_to_ms(now);
    bool                                     may = false;
    /* A task that only collects data may sign in with any account. Other tasks need a particular
     * one, because an account on the court's website cannot see what another account has filed. */
    const bool                               takes_any = f->purpose == FLOW_COLLECT;
    const struct startable_robot_task_filter wish = {bytes_str(id), f->system, browser, takes_any};
    enum gz_err e = robot_task_next_startable(o->db, &wish, now_ms, &t);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(robot_may_start_script(o, f, now, &may, &why));
    if (!may) return GZ_OK;
    e = robot_task_decrypt(o, &t, &text);
    if (e != GZ_OK) return e == GZ_ERASED ? cancel_task_of_destroyed_loan(o, &t, now_ms) : e;
    e = add_other_suits_receipt_numbers_to_task(o, f, &t, text, &why);
    if (e != GZ_OK) return e == GZ_BUSY ? GZ_OK : e;
    if (why.n > 0) return postpone_robot_task(o, &t, text, &why, now_ms + AGAIN_MS);
    if (takes_any) t.external_login[0] = 0;
    e = robot_account_reserve(o, f->system, browser, now, t.external_login, &account);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(robot_count_run_for_rate_limit(o, f, now));
    t.state = ROBOT_RUNNING;
    t.begun_ms = now_ms;
    t.lease_until_ms = now_ms + ROBOT_LEASE_MS;
    t.tries++;
    (void)snprintf(t.robot, sizeof t.robot, "%.*s", (int)robot.n, (const char *)robot.p);
    TRY(robot_task_update(o->db, &t));
    TRY(robot_file_list_ids(o->db, t.id, ROBOT_UPLOAD, append_document_number, papers));
    *answer = JSON_OBJECT_OF(
        PUT("task",
            JSON_OBJECT_OF(PUT("id", t.id), PUT("lease", t.begun_ms), PUT("flow", t.script_name),
                           PUT("parameters", json_member_as_const(text, "parameters")),
                           PUT_OR_NULL("saved", json_member_as_const(text, "saved")))),
        PUT("account", json_incref(account)), PUT("papers", json_incref(papers)));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

struct search_for_login_reserved_by_browser {
    struct bytes browser;
    char         system[ROBOT_SYSTEM_MAX + 1], name[ROBOT_NAME_MAX + 1];
};

static enum gz_err copy_login_if_reserved_by_browser(void *ctx, const struct robot_account *a)
{
    struct search_for_login_reserved_by_browser *own = ctx;
    if (!bytes_eq(bytes_str(a->reserved_by_robot), own->browser)) return GZ_OK;
    memcpy(own->system, a->system, sizeof a->system);
    memcpy(own->name, a->name, sizeof a->name);
    return GZ_OK;
}

/* Chooses the robot script whose task is assigned next. Scripts that file suits come first, because
 * suits have deadlines and share the court's rate limit with status checks, which can wait.
 * Otherwise the script with the most waiting tasks per running browser wins, so that all scripts
 * finish at about the same time and browsers seldom switch websites. GZ_MISSING: no script that is
 * still eligible has a waiting task. */
static enum gz_err find_most_urgent_robot_script(const struct robot_task_context *o,
                                                 const struct buf *tried_flows, int64_t now_ms,
                                                 size_t *flow_index)
{
    struct robot_task_backlog most = {0};
    bool                      files = false;
    for (size_t i = 0; i < tried_flows->n; i++) {
        struct robot_task_backlog d;
        const char               *id;
        if (tried_flows->p[i] != 0) continue;
        const bool is_filing = flow_library_at(o->scripts, i, &id)->purpose == FLOW_FILE;
        TRY(robot_task_count_backlog(o->db, bytes_str(id), now_ms, &d));
        const bool needs_more = d.waiting * (most.running + 1) > most.waiting * (d.running + 1);
        if (d.waiting == 0 || (is_filing == files ? !needs_more : files)) continue;
        files = is_filing;
        most = d;
        *flow_index = i;
    }
    return most.waiting == 0 ? GZ_MISSING : GZ_OK;
}

/* Assigns the most urgent waiting task to a robot. tried_flows has a flag for each robot script,
 * and the tasks of flagged scripts are skipped. */
static enum gz_err lease_most_urgent_task(const struct robot_task_context *o,
                                          struct buf *tried_flows, struct bytes robot,
                                          struct bytes browser, struct time now, json_t **answer)
{
    while (*answer == NULL) {
        size_t            at = 0;
        const char       *id;
        const enum gz_err e = find_most_urgent_robot_script(o, tried_flows, time_to_ms(now), &at);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        tried_flows->p[at] = true;
        const struct flow *f = flow_library_at(o->scripts, at, &id);
        TRY(lease_robot_task_for_script(o, id, f, robot, browser, now, answer));
    }
    return GZ_OK;
}

/* Leases the next task to a robot's browser, preferring tasks in the system where that browser is
 * already signed in. */
static enum gz_err lease_next_task(
    const struct robot_task_context                   *o,
    const struct search_for_login_reserved_by_browser *browser_account, struct bytes robot,
    struct time now, json_t **answer)
{
    DEFER(buf_fini) struct buf here = {0}, elsewhere = {0};
    for (size_t i = 0; i < flow_library_count(o->scripts); i++) {
        const char *id;
        const bool  is_own = bytes_eq(flow_library_at(o->scripts, i, &id)->system,
                                      bytes_str(browser_account->system));
        TRY(buf_add_byte(&here, !is_own));
        TRY(buf_add_byte(&elsewhere, is_own));
    }
    TRY(lease_most_urgent_task(o, &here, robot, browser_account->browser, now, answer));
    return lease_most_urgent_task(o, &elsewhere, robot, browser_account->browser, now, answer);
}

/* Puts off the script's next task if its filing is held. GZ_MISSING: no such task is next. A task
 * that may have submitted already must run, because only a robot can look at the website. */
static enum gz_err postpone_next_task_if_held(const struct robot_task_context          *o,
                                              const struct startable_robot_task_filter *wish,
                                              int64_t                                   now_ms)
{
    DEFER(robot_task_fini) struct robot_task t = {0}, same = {0};
    DEFER(json_unref) json_t                *text = NULL;
    DEFER(buf_fini) struct buf               why = {0};
    int64_t                                  again_ms = 0;
    TRY(robot_task_next_startable(o->db, wish, now_ms, &t));
    TRY(robot_task_decrypt(o, &t, &text));
    if (robot_task_may_have_submitted(text)) return GZ_MISSING;
    TRY(o->check_may_file(o, t.id, &again_ms, &why));
    DB_BEGIN(o->db);
    TRY(robot_task_get(o->db, t.id, &same));
    if (same.state != ROBOT_WAITING) return GZ_OK;
    if (again_ms == 0) return GZ_MISSING;
    TRY(postpone_robot_task(o, &same, text, &why, again_ms));
    return db_commit(o->db);
}

/* A robot uploads the papers long before its last click, so a held filing must not start. GZ_BUSY:
 * more tasks may be held than one call looks at. */
static enum gz_err postpone_held_filings(const struct robot_task_context *o, struct bytes browser,
                                         struct time now)
{
    for (size_t i = 0; o->check_may_file != NULL && i < flow_library_count(o->scripts); i++) {
        DEFER(buf_fini) struct buf why = {0};
        const char                *id;
        const struct flow         *f = flow_library_at(o->scripts, i, &id);
        bool                       may_start = false;
        if (f->purpose == FLOW_FILE) TRY(robot_may_start_script(o, f, now, &may_start, &why));
        if (!may_start) continue;
        const struct startable_robot_task_filter wish = {bytes_str(id), f->system, browser, false};
        enum gz_err                              e = GZ_OK;
        for (size_t k = 0; e == GZ_OK && k < HELD_TASKS_AT_ONCE; k++)
            e = postpone_next_task_if_held(o, &wish, time_to_ms(now));
        /* A task whose loan cannot be read blocks no other. Its last click is checked again. */
        if (e == GZ_OK || e == GZ_BUSY) return GZ_BUSY;
        if (e == GZ_MEMORY || e == GZ_IO) return e;
    }
    return GZ_OK;
}

/* Takes back the tasks that their robots have lost, and finds the browser's account. */
static enum gz_err take_back_lost_tasks(const struct robot_task_context *o, struct bytes robot,
                                        struct time                                  now,
                                        struct search_for_login_reserved_by_browser *own)
{
    DB_BEGIN(o->db);
    TRY(robot_account_list(o->db, copy_login_if_reserved_by_browser, own));
    /* A browser that asks for work is idle. If it still holds a task, the browser must have been
     * killed during that task. */
    for (size_t i = 0; own->name[0] != 0 && i < flow_library_count(o->scripts); i++) {
        const char        *id;
        const struct flow *f = flow_library_at(o->scripts, i, &id);
        if (bytes_eq(f->system, bytes_str(own->system)))
            TRY(robot_task_expire_leases(o->db, bytes_str(id), robot, bytes_str(own->name)));
    }
    TRY(reclaim_expired_tasks(o, time_to_ms(now)));
    return db_commit(o->db);
}

enum gz_err robot_worker_lease_task(const struct robot_task_context *o, struct bytes robot,
                                    struct bytes browser, struct time now, json_t **answer)
{
    struct search_for_login_reserved_by_browser own = {.browser = browser};
    *answer = NULL;
    TRY(take_back_lost_tasks(o, robot, now, &own));
    const enum gz_err cleared = postpone_held_filings(o, browser, now);
    if (cleared != GZ_BUSY) TRY(cleared);
    DB_BEGIN(o->db);
    if (cleared == GZ_OK) TRY(lease_next_task(o, &own, robot, now, answer));
    TRY(db_commit(o->db));
    if (*answer == NULL) *answer = json_object();
    return GZ_OK;
}

/* --- calls that a robot makes while it runs a task -------------------------------------------- */

/* Returns the task if this lease is still current. GZ_CONFLICT: it is not. */
static enum gz_err get_task_if_lease_current(const struct robot_task_context *o,
                                             const struct robot_lease *l, struct robot_task *out)
{
    TRY(robot_task_get(o->db, l->task, out));
    const bool is_own = (out->state == ROBOT_RUNNING || out->state == ROBOT_STOPPING) &&
                        out->begun_ms == l->lease && bytes_eq(bytes_str(out->robot), l->robot);
    return is_own ? GZ_OK : GZ_CONFLICT;
}

enum gz_err robot_worker_heartbeat(const struct robot_task_context *o, const struct robot_lease *l,
                                   const json_t *steps, struct time now, bool *should_continue)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    *should_continue = false;
    DB_BEGIN(o->db);
    const enum gz_err e = get_task_if_lease_current(o, l, &t);
    if (e != GZ_OK) return e == GZ_CONFLICT || e == GZ_MISSING ? GZ_OK : e;
    t.lease_until_ms = time_to_ms(now) + ROBOT_LEASE_MS;
    const struct flow *f = flow_library_find(o->scripts, t.script_name);
    if (f != NULL)
        TRY(robot_account_extend_reservation(o->db, f->system, bytes_str(t.external_login),
                                             t.lease_until_ms));
    TRY(robot_task_update(o->db, &t));
    TRY(robot_store_executed_steps(o, &t, steps));
    TRY(db_commit(o->db));
    *should_continue = t.state == ROBOT_RUNNING;
    return GZ_OK;
}

struct task_document_search {
    int64_t document_id;
    bool    is_found;
};

static enum gz_err set_found_if_document_id_matches(void *ctx, int64_t number)
{
    struct task_document_search *own = ctx;
    own->is_found |= number == own->document_id;
    return GZ_OK;
}

enum gz_err robot_worker_fetch_document(const struct robot_task_context *o,
                                        const struct robot_lease *l, int64_t number,
                                        struct buf *name, struct buf *content)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    struct task_document_search              own = {.document_id = number};
    TRY(get_task_if_lease_current(o, l, &t));
    TRY(robot_file_list_ids(o->db, t.id, ROBOT_UPLOAD, set_found_if_document_id_matches, &own));
    return own.is_found ? robot_file_decrypt(o, number, name, content) : GZ_MISSING;
}

/* Sets one field of the task's encrypted JSON, or removes it if `value` is NULL. */
static enum gz_err set_encrypted_task_field(const struct robot_task_context *o,
                                            struct robot_task *t, const char *name,
                                            const json_t *value)
{
    DEFER(json_unref) json_t *text = NULL;
    TRY(robot_task_decrypt(o, t, &text));
    if (value == NULL) json_object_del(text, name);
    else json_object_set(text, name, (json_t *)(uintptr_t)value);
    return robot_task_encrypt(o, text, t);
}

enum gz_err robot_worker_save_resume_point(const struct robot_task_context *o,
                                           const struct robot_lease *l, const json_t *resume_state,
                                           struct time now)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    DB_BEGIN(o->db);
    TRY(get_task_if_lease_current(o, l, &t));
    t.lease_until_ms = time_to_ms(now) + ROBOT_LEASE_MS;
    TRY(set_encrypted_task_field(o, &t, "saved", resume_state));
    TRY(robot_task_update(o->db, &t));
    return db_commit(o->db);
}

enum gz_err robot_worker_store_file(const struct robot_task_context *o, const struct robot_lease *l,
                                    enum robot_file_kind kind, struct bytes name,
                                    struct bytes content, struct time now, int64_t *number)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    DB_BEGIN(o->db);
    TRY(get_task_if_lease_current(o, l, &t));
    TRY(robot_file_store(o, &t, kind, name, content, now, number));
    return db_commit(o->db);
}

enum gz_err robot_worker_ask_person(const struct robot_task_context *o, const struct robot_lease *l,
                                    struct bytes text, struct bytes picture, struct time now,
                                    int64_t *number)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    struct robot_question_to_staff q = {.task_id = l->task, .text = text, .picture = picture};
    q.at_ms = time_to_ms(now);
    DB_BEGIN(o->db);
    TRY(get_task_if_lease_current(o, l, &t));
    TRY(robot_question_add(o->db, &q));
    TRY(db_commit(o->db));
    *number = q.id;
    return GZ_OK;
}

static enum gz_err copy_answer_if_given(void *ctx, const struct robot_question_to_staff *q)
{
    return q->is_answered ? buf_add(ctx, q->answer) : GZ_BUSY;
}

enum gz_err robot_worker_poll_human_answer(const struct robot_task_context *o, int64_t question_id,
                                           struct buf *answer)
{
    return robot_question_visit_by_id(o->db, question_id, copy_answer_if_given, answer);
}

/* --- handling the end of a robot's run of a task ---------------------------------------------- */

static bool is_script_line_in_login_steps(const struct flow *f, json_int_t line)
{
    if (f->login == NULL) return false;
    const json_int_t login = f->login->line, steps = f->steps->line;
    return line >= login && (line < steps || steps < login);
}

/* Suspends the account after a failed sign-in, because further attempts would make the other system
 * lock it. */
static enum gz_err suspend_account_after_failed_login(const struct robot_task_context *o,
                                                      const struct robot_task         *t,
                                                      json_int_t failed_line, int64_t now_ms)
{
    const struct flow *f = flow_library_find(o->scripts, t->script_name);
    if (f == NULL || t->state != ROBOT_STOPPED || !is_script_line_in_login_steps(f, failed_line))
        return GZ_OK;
    return robot_account_mark_login_refused(o->db, f->system, bytes_str(t->external_login), now_ms);
}

/* A task that collects data is retried once if an expected element was missing from a web page,
 * because the page may just have loaded slowly. */
static bool may_retry_data_collection(const struct robot_task_context *o,
                                      const struct robot_task *t, json_int_t failed_line)
{
    const struct flow *f = flow_library_find(o->scripts, t->script_name);
    return t->tries < 2 && f != NULL && f->purpose == FLOW_COLLECT &&
           !is_script_line_in_login_steps(f, failed_line);
}

/* Sets the task's next state from the outcome of its run. */
static void set_task_state_from_outcome(const struct robot_task_context *o, struct robot_task *t,
                                        const json_t *run_result, int64_t now_ms)
{
    const char      *outcome = json_string_value(json_object_get(run_result, "outcome"));
    const json_int_t line = json_member_int(run_result, "line");
    const int64_t    minutes = json_member_int(run_result, "minutes");
    if (outcome == NULL) outcome = "broken";
    const bool was_stopped = t->state == ROBOT_STOPPING;
    const bool is_final =
        strcmp(outcome, "stopped") == 0 || t->tries >= ROBOT_TRIES_MAX ||
        (strcmp(outcome, "missing") == 0 && !may_retry_data_collection(o, t, line));
    t->lease_until_ms = 0;
    t->ended_ms = now_ms;
    if (strcmp(outcome, "done") == 0) t->state = ROBOT_DONE;
    else if (was_stopped) t->state = ROBOT_CANCELLED;
    else if (is_final) t->state = ROBOT_STOPPED;
    else {
        const bool is_later = strcmp(outcome, "later") == 0;
        /* A run that was postponed, for example because the court's website is closed, does not
         * count as a failed attempt. */
        if (is_later) t->tries = 0;
        t->state = ROBOT_WAITING;
        t->ended_ms = 0; /* The task will run again, so the files that it must submit are kept. */
        t->not_before_ms = now_ms + (is_later ? minutes * MINUTE_MS : AGAIN_MS);
    }
}

enum gz_err robot_worker_finish_task_run(const struct robot_task_context *o,
                                         const struct robot_lease *l, const json_t *outcome,
                                         struct time now)
{
    static const char *const                 members[] = {"why", "line", "result", "saved"};
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *text = NULL;
    DB_BEGIN(o->db);
    TRY(get_task_if_lease_current(o, l, &t));
    TRY(robot_store_executed_steps(o, &t, json_object_get(outcome, "steps")));
    TRY(robot_task_decrypt(o, &t, &text));
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *value = json_object_get(outcome, members[i]);
        if (value != NULL) json_object_set(text, members[i], value);
    }
    TRY(robot_task_encrypt(o, text, &t));
    set_task_state_from_outcome(o, &t, outcome, time_to_ms(now));
    TRY(suspend_account_after_failed_login(o, &t, json_member_int(outcome, "line"),
                                           time_to_ms(now)));
    TRY(robot_task_update(o->db, &t));
    TRY(db_commit(o->db));
    if (o->on_task_ended != NULL && t.state != ROBOT_WAITING) o->on_task_ended(o->ctx);
    return GZ_OK;
}
