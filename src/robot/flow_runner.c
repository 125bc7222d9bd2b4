#include "robot/flow_runner.h"

#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_runner_internal.h"
#include "robot/flow_page_value_extraction.h"
#include "robot/flow_search_term_tracking.h"
#include "robot/flow_variable_expansion.h"
#include "robot/website_url_origins.h"

enum {
    DIAGNOSE_AFTER_MS = 1500, /* After an element is missing this long, look for the cause. */
    CALM_MS = 4500,           /* A page that is unchanged this long has finished loading. */
    RESTARTS_MAX = 4, /* How often one run may restart from its last safe point (checkpoint). */
    /* The most logins that the robot tries without reading any data in between. Many websites lock
     * an account after three failed logins. */
    SIGN_INS_MAX = 2,
    DOWN_MINUTES = 10,
};

void flow_login_session_end(struct flow_login_session *s)
{
    json_decref(s->vars);
    *s = (struct flow_login_session){0};
}

void flow_result_fini(struct flow_result *r)
{
    json_decref(r->output_values);
    json_decref(r->read_provenance);
    json_decref(r->unparsed_values);
    json_decref(r->missing_labels);
    json_decref(r->resume_state);
    json_decref(r->finished_once_only_steps);
    *r = (struct flow_result){0};
}

unsigned flow_action_timeout_ms(const struct flow_action *a)
{
    const json_t *timeout_option = json_object_get(a->options, "最多");
    uint64_t      seconds = 0;
    if (!json_is_string(timeout_option)) return FLOW_WAIT_MS;
    const struct bytes text = json_string_bytes(timeout_option);
    return text_to_u64(text, FLOW_WAIT_S_MAX, &seconds) == GZ_OK ? (unsigned)seconds * 1000
                                                                 : FLOW_WAIT_MS;
}

json_t *flow_runner_describe_field(const struct flow_runner *p, const char *name,
                                   const json_t *value)
{
    DEFER(buf_fini) struct buf           text = {0};
    const struct label_dictionary_entry *word =
        label_dictionary_find_entry(p->execution->dictionary, bytes_str(name));
    if (flow_append_value_as_text(value, &text) != GZ_OK) return NULL;
    return json_pack("{s:s, s:o, s:s%, s:s}", "name", name, "words",
                     label_dictionary_list_synonyms(p->execution->dictionary, bytes_str(name)),
                     "value", text.n == 0 ? "" : (const char *)text.p, text.n, "type",
                     dictionary_value_type_name(word == NULL ? WORD_TEXT : word->type));
}

/* Appends the texts of new browser dialogs to the flow variable ${提示} (messages). They are
 * searched later for signs of an expired session. */
static void collect_browser_dialog_texts(struct flow_runner *p)
{
    DEFER(json_unref) json_t  *dialog_texts = browser_take_dialog_texts(p->execution->browser);
    DEFER(buf_fini) struct buf text = {0};
    if (json_array_size(dialog_texts) == 0) return;
    (void)!flow_append_value_as_text(json_object_get(p->vars, "提示"), &text);
    JSON_EACH(item, dialog_texts)
        (void)buf_addf(&text, "%s%s", text.n == 0 ? "" : "；", json_string_value(item));
    json_object_set_new(p->vars, "提示", json_stringn((const char *)text.p, text.n));
}

static json_t *yaml_list_to_json_array(const struct yaml_node *list)
{
    json_t *names = json_array();
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next)
        json_array_append_new(names, json_stringn((const char *)m->text.p, m->text.n));
    return names;
}

static bool dialog_text_contains_any(const struct flow_runner *p, const json_t *phrases)
{
    const char *dialog_text = json_string_value(json_object_get(p->vars, "提示"));
    for (size_t i = 0; dialog_text != NULL && i < json_array_size(phrases); i++)
        if (strstr(dialog_text, json_string_value(json_array_get(phrases, i))) != NULL) return true;
    return false;
}

static enum gz_err report_session_lost(struct buf *why)
{
    why->n = 0;
    return refuse(why, GZ_DENIED, "会话已失效");
}

/* Returns the phrases by which a website announces that it is closed for maintenance. */
static json_t *site_maintenance_phrases(void)
{
    return json_pack("[s,s,s]", "系统维护中", "正在维护", "正在升级维护");
}

/* Reports that the website has failed. Sets p->is_site_closed if the site is under maintenance,
 * since a retry would not help then. */
static enum gz_err report_site_failure(struct flow_runner *p, struct buf *why)
{
    DEFER(buf_fini) struct buf none = {0};
    DEFER(json_unref) json_t  *seen = NULL;
    DEFER(json_unref) json_t  *options = json_pack("{s:[o]}", "any", site_maintenance_phrases());
    TRY(browser_run_page_action(p->execution->browser, "see", options, 0, &seen, &none));
    p->is_site_closed = json_member_int(seen, "seen") >= 0;
    why->n = 0;
    return refuse(why, GZ_MALFORMED, p->is_site_closed ? "网站正在维护" : "网站出错或无响应");
}

/* Stores in p->password_refusal any message that rejects the typed password, whether on the page,
 * in a dialog or in a response to the page's scripts. */
static enum gz_err detect_password_refusal(struct flow_runner *p)
{
    DEFER(buf_fini) struct buf none = {0};
    DEFER(json_unref) json_t  *answer = NULL;
    if (p->password_hints == NULL || json_string_length(p->password_refusal) > 0) return GZ_OK;
    DEFER(json_unref) json_t *options = json_pack(
        "{s:O, s:[O?, O?], s:b}", "hints", p->password_hints, "said", p->previous_dialog_text,
        json_object_get(p->vars, "提示"), "isSigningIn", p->is_signing_in);
    const enum gz_err e =
        browser_run_page_action(p->execution->browser, "refusal", options, 0, &answer, &none);
    json_t *refusal = json_object_get(answer, "refusal");
    if (json_is_string(refusal)) {
        json_decref(p->password_refusal);
        p->password_refusal = json_incref(refusal);
    }
    /* GZ_MISSING is not an error here: it only means that the browser is loading another page. */
    return e == GZ_MISSING ? GZ_OK : e;
}

void flow_runner_watch_for_rejected_password(struct flow_runner *p, json_t *password_hints)
{
    if (!p->is_signing_in || password_hints == NULL) return;
    if (p->password_hints == NULL) p->password_hints = json_incref(password_hints);
    /* Forget the website's rejection of the previous login attempt, which may have been due to a
     * wrong captcha. */
    json_decref(p->password_refusal);
    p->password_refusal = NULL;
}

void flow_runner_mark_login_successful(struct flow_runner *p)
{
    json_decref(p->password_hints);
    json_decref(p->password_refusal);
    p->password_hints = p->password_refusal = NULL;
    p->sign_in_count = 0;
}

/* Finds out why an element is missing from the page. Returns GZ_DENIED if the session has expired,
 * GZ_MALFORMED if the website has failed, and GZ_MISSING if the page has not changed for too long.
 * GZ_OK means that the caller should keep waiting. */
static enum gz_err diagnose_missing_element(struct flow_runner *p, struct buf *why)
{
    static const char *const   failures[] = {"HTTP Status 500", "Internal Server Error",
                                             "502 Bad Gateway"};
    DEFER(buf_fini) struct buf none = {0};
    DEFER(json_unref) json_t  *lost =
        yaml_list_to_json_array(p->execution->flow->session_expiry_texts);
    DEFER(json_unref) json_t *found = NULL;
    DEFER(json_unref) json_t *broken = site_maintenance_phrases();
    DEFER(json_unref) json_t *options = json_pack("{s:O, s:O}", "lost", lost, "broken", broken);
    for (size_t i = 0; i < COUNT_OF(failures); i++)
        json_array_append_new(broken, json_string(failures[i]));
    TRY(detect_password_refusal(p));
    if (!p->is_signing_in && dialog_text_contains_any(p, lost)) return report_session_lost(why);
    TRY(browser_check_for_error_page(p->execution->browser, why));
    TRY(browser_run_page_action(p->execution->browser, "trouble", options, 0, &found, &none));
    if (!p->is_signing_in && json_member_bool(found, "lost")) return report_session_lost(why);
    if (json_member_bool(found, "broken")) return report_site_failure(p, why);
    return json_member_int(found, "calm") >= CALM_MS ? GZ_MISSING : GZ_OK;
}

json_t *flow_runner_build_script_options(const struct flow_runner *p, const json_t *options)
{
    json_t *all = options == NULL ? json_object() : json_copy((json_t *)(uintptr_t)options);
    json_object_set(all, "home", json_object_get(p->execution->account, "地址"));
    json_object_set_new(all, "others", website_origins_of_robot_account(p->execution->account));
    json_object_set_new(all, "noneCodes",
                        yaml_list_to_json_array(p->execution->flow->no_record_codes));
    json_object_set_new(all, "unrelated",
                        yaml_list_to_json_array(p->execution->flow->unrelated_requests));
    if (p->search_term != NULL)
        json_object_set(all, p->is_starting_search ? "seeks" : "sought", p->search_term);
    return all;
}

enum gz_err flow_runner_run_page_action(struct flow_runner *p, const char *action_name,
                                        const json_t *options, unsigned wait_ms, json_t **answer,
                                        struct buf *why)
{
    DEFER(json_unref) json_t *all = flow_runner_build_script_options(p, options);
    const int64_t             until = clock_monotonic_ms() + wait_ms;
    const size_t              why_length = why->n;
    for (;;) {
        const int64_t  left = until - clock_monotonic_ms();
        const unsigned slice =
            left < DIAGNOSE_AFTER_MS ? (unsigned)(left < 0 ? 0 : left) : DIAGNOSE_AFTER_MS;
        why->n = why_length;
        const enum gz_err e =
            browser_run_page_action(p->execution->browser, action_name, all, slice, answer, why);
        collect_browser_dialog_texts(p);
        if (e != GZ_MISSING) return e;
        const enum gz_err trouble = diagnose_missing_element(p, why);
        /* Keep waiting although the page has stopped changing, because the step set a longer
         * timeout than the default. */
        if (trouble == GZ_MISSING && wait_ms > FLOW_WAIT_MS && clock_monotonic_ms() < until)
            continue;
        TRY(trouble);
        if (clock_monotonic_ms() >= until) return e;
    }
}

enum gz_err flow_runner_take_screenshot(struct flow_runner *p, const char *caption, int64_t *number)
{
    DEFER(buf_fini) struct buf   png = {0};
    const struct flow_callbacks *host = p->execution->callbacks;
    *number = 0;
    if (host->store_screenshot == NULL) return GZ_OK;
    TRY(browser_masked_screenshot(p->execution->browser, p->texts_to_mask, &png));
    return host->store_screenshot(host->ctx, caption, buf_bytes(&png), number);
}

/* Reports a finished step to the program that started the flow, without variable values, which may
 * be personal data. */
static void report_flow_step(const struct flow_runner *p, const struct flow_action *a,
                             enum gz_err e, int64_t ms, const struct buf *why)
{
    DEFER(buf_fini) struct buf   argument = {0};
    const struct flow_callbacks *host = p->execution->callbacks;
    const char                  *name;
    json_t                      *value;
    if (host->report_step == NULL) return;
    if (a->verb == VERB_FILL || a->verb == VERB_IF) {
        json_object_foreach(a->argument, name, value)
            (void)buf_addf(&argument, "%s%s", argument.n == 0 ? "" : "、", name);
    } else (void)!buf_add(&argument, a->raw_argument);
    const struct flow_step_report note = {.line = a->line,
                                          .verb = flow_verb_definition(a->verb)->keyword,
                                          .argument = buf_bytes(&argument),
                                          .result = e,
                                          .why = e == GZ_OK ? (struct bytes){0} : buf_bytes(why),
                                          .duration_ms = ms};
    host->report_step(host->ctx, &note);
}

/* Saves the state of the running robot script through the caller's callback. If the next step is
 * irreversible, such as a submission, the caller is first asked for permission. */
static enum gz_err save_run_state(struct flow_runner *p, struct flow_interpreter *run,
                                  const struct flow_action *a, struct buf *why)
{
    const struct flow_callbacks *host = p->execution->callbacks;
    const enum gz_err            e = a->verb == VERB_ONCE && host->permit_once_only_step != NULL
                                         ? host->permit_once_only_step(host->ctx, why)
                                         : GZ_OK;
    if (e != GZ_OK) flow_mark_once_only_step_not_begun(run, a);
    TRY(e);
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(run);
    return host->save_state == NULL ? GZ_OK : host->save_state(host->ctx, saved);
}

/* Adds to *why what the failed step looked for, and any dialog text from this step or the previous
 * one. */
static void explain_missing_element(const struct flow_runner *p, const struct flow_action *a,
                                    enum gz_err e, struct buf *why)
{
    const json_t *dialog_text = json_object_get(p->vars, "提示");
    if (e != GZ_MISSING && e != GZ_DENIED) return;
    if (why->n == 0 && json_is_string(a->argument))
        (void)buf_addf(why, "页面上没有“%s”", json_string_value(a->argument));
    if (json_string_length(dialog_text) == 0) dialog_text = p->previous_dialog_text;
    if (json_string_length(dialog_text) > 0)
        (void)buf_addf(why, "（系统提示：%s）", json_string_value(dialog_text));
}

/* Clears the flow variable ${提示} (messages), which collects the texts of browser dialogs, so that
 * it holds only dialogs that appear from now on. */
static void reset_browser_dialog_texts(struct flow_runner *p)
{
    json_decref(p->previous_dialog_text);
    p->previous_dialog_text = json_incref(json_object_get(p->vars, "提示"));
    json_object_del(p->vars, "提示");
}

static enum gz_err run_and_report_action(struct flow_runner *p, struct flow_interpreter *run,
                                         const struct flow_action *a, json_t **answer,
                                         struct buf *why)
{
    const int64_t begun = clock_monotonic_ms();
    enum gz_err   e;
    int64_t       number;
    if (a->verb != VERB_FAULTS && a->verb != VERB_IF) reset_browser_dialog_texts(p);
    flow_track_search_term(p, a);
    if (a->verb == VERB_ONCE) {
        flow_runner_forget_last_click(p);
        p->has_begun_once_only_step = true;
        browser_disable_url_retries(p->execution->browser);
        (void)!flow_runner_take_screenshot(p, "提交之前", &number);
    }
    e = a->verb == VERB_SAFE || a->verb == VERB_ONCE ? save_run_state(p, run, a, why)
                                                     : flow_runner_do_action(p, a, answer, why);
    if (a->verb == VERB_NOTE_DRAFT && json_is_true(*answer)) e = save_run_state(p, run, a, why);
    explain_missing_element(p, a, e, why);
    if (json_object_get(p->vars, "提示") == NULL)
        json_object_set_new(p->vars, "提示", json_string(""));
    report_flow_step(p, a, e, clock_monotonic_ms() - begun, why);
    const json_t *optional = json_object_get(a->options, "可没有");
    if (e != GZ_MISSING || optional == NULL) return e;
    why->n = 0;
    return GZ_OK;
}

/* Runs the steps until the flow ends or a step fails. */
static enum gz_err run_flow_steps(struct flow_runner *p, struct flow_interpreter *run,
                                  struct buf *why)
{
    json_t *answer = NULL;
    for (;;) {
        DEFER(flow_action_fini) struct flow_action act = {0};
        json_t                                    *given = answer;
        answer = NULL;
        const enum gz_err e = flow_interpreter_next_action(run, given, &act, &p->out->status, why);
        if (act.line > 0) p->out->line = act.line;
        TRY(e);
        if (p->out->status == FLOW_POSTPONED)
            p->out->retry_delay_minutes = (unsigned)json_integer_value(act.argument);
        if (p->out->status != FLOW_ACTION_DUE) return GZ_OK;
        if (act.verb == VERB_ONCE && p->execution->callbacks->is_dry_run) {
            p->out->status = FLOW_FINISHED;
            return buf_add_str(why, "试运行到此结束，未提交");
        }
        TRY(run_and_report_action(p, run, &act, &answer, why));
    }
}

static enum gz_err sign_in_to_website(struct flow_runner *p, struct buf *why)
{
    struct flow_login_session                            *s = p->execution->session;
    DEFER(flow_interpreter_free) struct flow_interpreter *run = NULL;
    const struct flow                                    *f = p->execution->flow;
    DEFER(json_unref) json_t *vars = json_pack("{s:O}", "账号", p->execution->account);
    json_t *const             kept = p->vars;
    flow_login_session_end(s);
    json_decref(p->password_hints);
    p->password_hints = NULL;
    flow_forget_search_term(p);
    TRY(browser_reset(p->execution->browser));
    if (f->login != NULL) {
        TRY(flow_interpreter_new(f, f->login, vars, NULL, &run));
        p->vars = vars;
        p->is_signing_in = true;
        enum gz_err e = run_flow_steps(p, run, why);
        if (e == GZ_OK) e = detect_password_refusal(p);
        p->sign_in_count += p->password_hints != NULL && e != GZ_MALFORMED;
        p->is_signing_in = false;
        p->vars = kept;
        TRY(e);
    }
    if (p->out->status != FLOW_FINISHED && p->out->status != FLOW_ACTION_DUE) return GZ_OK;
    json_object_del(vars, "账号");
    s->vars = json_incref(vars);
    s->is_open = true;
    p->out->status = FLOW_ACTION_DUE;
    return json_object_set(p->vars, "会话", vars) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Returns true if the website has rejected the password, in which case retrying could lock the
 * account. The signs are a rejection message, or being sent back to the login page repeatedly. */
static bool is_password_rejected(const struct flow_runner *p, enum gz_err e)
{
    if (p->password_hints == NULL) return false;
    if (e == GZ_DENIED) return p->password_refusal != NULL || p->sign_in_count >= SIGN_INS_MAX;
    if (e == GZ_MALFORMED) return json_string_length(p->password_refusal) > 0;
    return e == GZ_MISSING && !p->execution->session->is_open && p->password_refusal != NULL;
}

/* Stops the robot script because the website rejected the password. The failure is attributed to
 * the script's login steps, which makes the server stop using this account. */
static enum gz_err stop_run_for_rejected_password(struct flow_runner *p, struct buf *why)
{
    int64_t number;
    (void)!flow_runner_take_screenshot(p, "中止时", &number);
    if (p->execution->session->is_open) p->out->line = p->execution->flow->login->line;
    flow_login_session_end(p->execution->session);
    if (p->password_refusal != NULL) why->n = 0;
    if (json_string_length(p->password_refusal) > 0)
        TRY(buf_add_all(why, "账号或密码错误（系统提示：", json_string_value(p->password_refusal),
                        "）"));
    else
        TRY(buf_add_all(why, p->password_refusal != NULL ? "系统返回了登录页" : "。两次登录均失败",
                        "：账号或密码错误，或该账号正被他人使用"));
    return refuse(why, GZ_CONFLICT, "。为避免账号被锁定，不再重试：请核对后重新登记账号");
}

static void remember_lack(struct flow_runner *p, const struct buf *why)
{
    p->failed_line = p->out->line;
    if (p->failed_line < p->furthest_line) return;
    p->furthest_line = p->failed_line;
    json_decref(p->furthest_lack);
    p->furthest_lack = json_of_bytes(buf_bytes(why));
}

/* A restart can fail earlier, on the page that the failure has left, as behind an open dialog. */
static enum gz_err put_furthest_lack_first(const struct flow_runner *p, struct buf *why)
{
    DEFER(buf_fini) struct buf both = {0};
    if (p->out->line >= p->furthest_line || json_string_length(p->furthest_lack) == 0) return GZ_OK;
    TRY(buf_addf(&both, "重试前，流程第 %u 行：%s。重试时，", p->furthest_line,
                 json_string_value(p->furthest_lack)));
    TRY(buf_add(&both, buf_bytes(why)));
    why->n = 0;
    return buf_add(why, buf_bytes(&both));
}

/* Decides what to do after a failed step. GZ_OK means that the run may restart from its last
 * checkpoint. The run gives up if an element or a table's rows are missing twice at the same step.
 */
static enum gz_err prepare_restart_or_give_up(struct flow_runner *p, enum gz_err e, int restarts,
                                              struct buf *why)
{
    const bool is_lacking = e == GZ_MISSING || p->is_table_spoilt;
    const bool may_help = e == GZ_MISSING || e == GZ_DENIED || e == GZ_MALFORMED;
    const bool is_again = is_lacking && p->failed_line == p->out->line &&
                          !browser_retry_unloaded_scripts_and_css(p->execution->browser);
    int64_t    number;
    p->is_table_spoilt = false;
    p->is_site_closed |= browser_rejected_certificate(p->execution->browser);
    if (is_password_rejected(p, e)) return stop_run_for_rejected_password(p, why);
    if (!may_help || is_again || p->is_site_closed || restarts >= RESTARTS_MAX) {
        if (e != GZ_BUSY && e != GZ_IO) (void)!flow_runner_take_screenshot(p, "中止时", &number);
        if (is_lacking) TRY(put_furthest_lack_first(p, why));
        if (e == GZ_DENIED)
            TRY(buf_add_str(why,
                            "。该情况反复出现，该账号可能正被他人使用：请为机器人单独开设账号"));
        return is_lacking || e == GZ_DENIED ? GZ_MISSING : e;
    }
    log_line(LOG_INFO, "robot", "again from the last safe point line=%u error=%s", p->out->line,
             err_name(e));
    if (is_lacking) remember_lack(p, why);
    /* Recover from a failed page or a lost session by signing in again. */
    if (e != GZ_MISSING) p->execution->session->is_open = false;
    why->n = 0;
    if (e == GZ_MALFORMED) TRY(flow_runner_sleep(p, 2 * (unsigned)restarts + 1));
    return browser_close_other_windows(p->execution->browser);
}

static json_t *initial_flow_variables(const struct flow_execution_inputs *execution)
{
    json_t *vars = execution->parameters == NULL
                       ? json_object()
                       : json_copy((json_t *)(uintptr_t)execution->parameters);
    json_object_set(vars, "账号", (json_t *)(uintptr_t)execution->account);
    if (execution->session->vars != NULL) json_object_set(vars, "会话", execution->session->vars);
    return vars;
}

/* Postpones the run by DOWN_MINUTES instead of failing it. Call this when the website is down. */
static enum gz_err postpone_run_while_site_is_down(struct flow_runner *p, struct buf *why)
{
    if (why->n == 0) TRY(buf_add_str(why, "网站无响应"));
    p->out->status = FLOW_POSTPONED;
    p->out->retry_delay_minutes = DOWN_MINUTES;
    return GZ_OK;
}

/* Skips the check for duplicate submissions if that check caused the failure, and returns true. The
 * script can then continue, because the filing was already submitted. */
static bool skip_duplicate_check_after_failure(struct flow_interpreter *run, enum gz_err e,
                                               struct buf *why)
{
    if (e == GZ_OK || e == GZ_BUSY || e == GZ_IO || e == GZ_MEMORY) return false;
    if (!flow_interpreter_skip_duplicate_check(run, buf_bytes(why))) return false;
    why->n = 0;
    return true;
}

static enum gz_err run_flow_with_retries(struct flow_runner *p, struct flow_interpreter *run,
                                         struct buf *why)
{
    /* True if the filing is submitted and the final check for duplicate submissions has failed. The
     * robot then runs the remaining steps without logging in first, because they may not need a
     * login. */
    bool is_past_submission = false;
    for (int restarts = 0;; restarts++) {
        enum gz_err e = GZ_OK;
        p->out->status = FLOW_ACTION_DUE;
        if (!p->execution->session->is_open && !is_past_submission) e = sign_in_to_website(p, why);
        /* The login steps have already stopped or postponed the run, so the flow's main steps are
         * skipped. */
        if (e == GZ_OK && p->out->status != FLOW_ACTION_DUE) return GZ_OK;
        if (e == GZ_OK) e = run_flow_steps(p, run, why);
        if (e == GZ_OK) return GZ_OK;
        e = prepare_restart_or_give_up(p, e, restarts, why);
        is_past_submission = skip_duplicate_check_after_failure(run, e, why);
        if (is_past_submission) continue;
        if (e == GZ_MALFORMED) return postpone_run_while_site_is_down(p, why);
        TRY(e);
        flow_rewind_to_checkpoint(run);
    }
}

enum gz_err flow_execute(const struct flow_execution_inputs *execution, struct flow_result *out,
                         struct buf *why)
{
    DEFER(json_unref) json_t                             *vars = initial_flow_variables(execution);
    DEFER(json_unref) json_t                             *names = json_array();
    DEFER(flow_interpreter_free) struct flow_interpreter *run = NULL;
    *out = (struct flow_result){.read_provenance = json_array(),
                                .unparsed_values = json_array(),
                                .missing_labels = json_array(),
                                .output_values = json_object()};
    struct flow_runner p = {
        .execution = execution, .out = out, .vars = vars, .texts_to_mask = names};
    DEFER(json_unref) json_t *origins = website_origins_of_robot_account(execution->account);
    browser_begin_flow_run(execution->browser, origins);
    collect_personal_data_to_mask(&p, BYTES_LIT(""), execution->parameters);
    TRY(flow_interpreter_new(execution->flow, execution->flow->steps, vars, execution->resume_state,
                             &run));
    p.draft = flow_interpreter_get_web_form_draft(run);
    enum gz_err e = run_flow_with_retries(&p, run, why);
    if (e != GZ_OK && browser_has_exited_or_hung(execution->browser)) {
        e = GZ_IO;
        why->n = 0;
        (void)buf_add_str(why, "浏览器中途退出或无响应");
    }
    flow_runner_forget_last_click(&p);
    flow_runner_mark_login_successful(&p);
    json_decref(p.furthest_lack);
    flow_forget_search_term(&p);
    json_decref(p.previous_dialog_text);
    json_decref(out->output_values);
    out->output_values = flow_interpreter_output_values(run);
    out->resume_state = flow_interpreter_resume_state(run);
    out->finished_once_only_steps = flow_interpreter_list_submissions(run);
    return e;
}
