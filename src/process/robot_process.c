/* guzheng robot --config: the robot process. It leases tasks from the bank process and runs several
 * at a time, each in its own browser. It keeps no state, so if it is killed, another robot resumes
 * its tasks. */
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "process/commands.h"
#include "process/process.h"
#include "process/process_config.h"
#include "process/robot_flow_callbacks.h"
#include "robot/duplicate_submission_report.h"
#include "robot/flow_library.h"
#include "robot/site_ca_certificates.h"

enum {
    IDLE_S = 2,
    RESPONSE_IDLE_S = 300, /* An idle browser is closed after this time, to free memory. */
    BROKEN_S = 10,
    UNANSWERED_MINUTES = 1,
    PUT_OFF_MINUTES = 1,
    NAME_SIZE = 96,
    FILE_MODE = 0600,
    FOLDER_MODE = 0700,
    DOWNLOADED_MAX = 60 * 1024 * 1024,
};

static const char usage[] =
    "usage: guzheng robot --config FILE\n"
    "  机器人进程：从银行进程领取任务，按流程在浏览器中执行；前台运行，SIGTERM 正常结束。"
    "\n"
    "配置文件 FILE (YAML) 的各项：\n";

struct robot_process {
    struct config       *config;
    struct flow_library *flows;
    _Atomic bool         is_ending;
};
/* One browser and the thread that drives it. */
struct browser_worker {
    struct robot_process              *robot;
    pthread_t                          thread;
    char                               name[NAME_SIZE], folder[PATH_MAX], files_folder[PATH_MAX];
    struct robot_bank_connection      *bank;
    struct robot_flow_callback_context flow_host;
    struct browser                    *browser; /* NULL if none is open. */
    /* True if the open browser was started so that it never resends a request. */
    bool                               never_resends;
    struct flow_login_session          session;
    json_t                            *account; /* The account that is signed in. */
};

/* --- Running one task ------------------------------------------------------------------------- */

/* Opens the browser for a robot script (flow), or reuses the open browser. If any script for the
 * website has a step that must run only once, the browser is set never to resend a request. This
 * affects all scripts for that website, because they share one signed-in browser. */
static enum gz_err open_worker_browser(struct browser_worker *l, const struct flow *f,
                                       struct buf *why)
{
    const bool           sends_once = flow_library_has_once_only_step(l->robot->flows, f->system);
    const struct config *c = l->robot->config;
    const struct browser_options o = {.driver = config_text(c, "driver"),
                                      .program = config_text(c, "browser"),
                                      .folder = l->folder,
                                      .ca_certificates = config_text(c, "site_roots"),
                                      .is_visible = process_is_set(c, "visible"),
                                      .never_resends = sends_once,
                                      .should_continue = robot_flow_should_continue,
                                      .ctx = &l->flow_host};
    if (l->browser != NULL && l->never_resends == sends_once) return GZ_OK;
    browser_close(&l->browser);
    l->never_resends = sends_once;
    flow_login_session_end(&l->session);
    const enum gz_err e = browser_open(&o, &l->browser, why);
    if (e != GZ_OK)
        log_line(LOG_ERROR, "robot", "no browser name=%s: %.*s", l->name, (int)why->n,
                 (const char *)why->p);
    return e;
}

/* Fetches from the bank one document that the robot must file with the court. `path` receives the
 * local path at which to store the document. */
static enum gz_err fetch_filing_document(struct browser_worker *l, const json_t *document_number,
                                         char path[PATH_MAX], struct buf *content)
{
    DEFER(json_unref) json_t *paper = NULL;
    /* Renews the task's lease first, because fetching large files can take longer than the lease
     * lasts. */
    if (!robot_flow_should_continue(&l->flow_host)) return GZ_BUSY;
    TRY(robot_bank_call(
        l->bank, "paper",
        json_pack("{s:I, s:O}", "task", (json_int_t)l->flow_host.task, "number", document_number),
        &paper));
    const char *name = json_string_value(json_object_get(paper, "name"));
    const char *text = json_string_value(json_object_get(paper, "content"));
    if (name == NULL || text == NULL || strchr(name, '/') != NULL) return GZ_MALFORMED;
    TRY(buf_reserve(content, base64_decoded_max(strlen(text))));
    TRY(base64_decode(BASE64_STD_PADDED, bytes_str(text), content->p, content->cap, &content->n));
    return path_join(l->files_folder, name, path, PATH_MAX);
}

static enum gz_err save_filing_document(struct browser_worker *l, const json_t *document_number,
                                        struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf content = {0};
    char                             path[PATH_MAX];
    const enum gz_err                e = fetch_filing_document(l, document_number, path, &content);
    if (e != GZ_OK) (void)buf_add_str(why, "未能从银行进程获取待提交的材料");
    TRY(e);
    return file_create(path, buf_bytes(&content), FILE_MODE);
}

/* Writes the documents to local files, and replaces their names in the parameters with paths. For
 * example, {"起诉状": ["起诉状.pdf"]} becomes {"起诉状": ["/…/起诉状.pdf"]}. */
static enum gz_err save_filing_documents(struct browser_worker *l, const json_t *documents,
                                         json_t *parameters, struct buf *why)
{
    json_t     *materials = json_object_get(json_object_get(parameters, "申请"), "材料"), *list;
    const char *slot;
    TRY(folder_remove(l->files_folder));
    TRY(folder_make(l->files_folder, FOLDER_MODE));
    JSON_EACH(paper, documents) TRY(save_filing_document(l, paper, why));
    json_object_foreach(materials, slot, list) {
        for (size_t i = 0; i < json_array_size(list); i++) {
            char path[PATH_MAX];
            TRY(path_join(l->files_folder, json_string_value(json_array_get(list, i)), path,
                          sizeof path));
            json_array_set_new(list, i, json_string(path));
        }
    }
    return GZ_OK;
}

/* Sends each downloaded file in `value` to the bank, and replaces its local path (路径) with the
 * bank's number for it (编号). */
static enum gz_err send_downloaded_files_to_bank(struct browser_worker *l, json_t *value)
{
    json_t     *member;
    const char *key;
    size_t      i;
    const char *path = json_string_value(json_object_get(value, "路径"));
    if (json_is_array(value))
        json_array_foreach(value, i, member) TRY(send_downloaded_files_to_bank(l, member));
    if (json_is_object(value) && path == NULL)
        json_object_foreach(value, key, member) TRY(send_downloaded_files_to_bank(l, member));
    if (path == NULL) return GZ_OK;
    DEFER(buf_fini) struct buf content = {0}, text = {0};
    DEFER(json_unref) json_t  *answer = NULL;
    TRY(file_read(path, DOWNLOADED_MAX, &content));
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&content), &text));
    TRY(robot_bank_call(l->bank, "file",
                        json_pack("{s:I, s:s, s:O, s:s%}", "task", (json_int_t)l->flow_host.task,
                                  "kind", "download", "name", json_object_get(value, "名称"),
                                  "content", text.n == 0 ? "" : (const char *)text.p, text.n),
                        &answer));
    json_object_set(value, "编号", json_object_get(answer, "number"));
    return json_object_del(value, "路径") == 0 ? GZ_OK : GZ_MEMORY;
}

static const char *task_outcome_name(enum gz_err e, const struct flow_result *r)
{
    if (e == GZ_OK && r->status == FLOW_FINISHED) return "done";
    if (e == GZ_OK && r->status == FLOW_POSTPONED) return "later";
    if (e == GZ_MISSING) return "missing";
    return e == GZ_IO || e == GZ_BUSY || e == GZ_MEMORY ? "broken" : "stopped";
}

static enum gz_err report_task_end(struct browser_worker *l, enum gz_err e,
                                   const struct flow_result *r, const struct buf *why)
{
    json_t *result =
        json_pack("{s:O, s:O, s:O, s:O*, s:O?, s:s}", "values", r->output_values, "readings",
                  r->read_provenance, "unknown", r->unparsed_values, "lacking", r->missing_labels,
                  "once", r->finished_once_only_steps, "browser", browser_name(l->browser));
    json_t *end = JSON_OBJECT_OF(
        PUT("task", l->flow_host.task), PUT("outcome", task_outcome_name(e, r)),
        PUT("why", json_of_bytes(buf_bytes(why))), PUT("line", json_integer((int)r->line)),
        PUT("minutes", json_integer((int)r->retry_delay_minutes)),
        PUT_OR_NULL("saved", json_incref(r->resume_state)),
        PUT("steps", json_incref(l->flow_host.steps)), PUT("result", result));
    return end == NULL ? GZ_MALFORMED : robot_bank_call(l->bank, "end", end, NULL);
}

static enum gz_err postpone_worker_task(struct browser_worker *l, const struct buf *why)
{
    json_t *end =
        json_pack("{s:I, s:s, s:i, s:s%, s:O}", "task", (json_int_t)l->flow_host.task, "outcome",
                  "later", "minutes", PUT_OFF_MINUTES, "why",
                  why->n == 0 ? "" : (const char *)why->p, why->n, "steps", l->flow_host.steps);
    l->flow_host.task = 0;
    return end == NULL ? GZ_MALFORMED : robot_bank_call(l->bank, "end", end, NULL);
}

/* Opens the browser and fetches the documents. A failure in either step is this machine's fault, so
 * the task is only postponed for a later attempt by any robot. */
static enum gz_err prepare_browser_and_documents(struct browser_worker *l, const struct flow *f,
                                                 const json_t *lease, json_t *parameters)
{
    DEFER(buf_fini) struct buf why = {0};
    enum gz_err                e = open_worker_browser(l, f, &why);
    if (e == GZ_OK)
        e = save_filing_documents(l, json_object_get(lease, "papers"), parameters, &why);
    if (e == GZ_OK) return GZ_OK;
    (void)!folder_remove(l->files_folder);
    if (why.n == 0) TRY(buf_add_str(&why, "机器人的目录无法写入，请检查磁盘是否已满"));
    TRY(postpone_worker_task(l, &why));
    return e;
}

static enum gz_err run_leased_task(struct browser_worker *l, const json_t *lease)
{
    DEFER(flow_result_fini) struct flow_result result = {0};
    DEFER(buf_fini) struct buf                 why = {0};
    const json_t                              *task = json_object_get(lease, "task");
    json_t                                    *parameters = json_object_get(task, "parameters");
    const char        *id = json_string_value(json_object_get(task, "flow"));
    const struct flow *flow = id == NULL ? NULL : flow_library_find(l->robot->flows, id);
    json_t            *account = json_object_get(lease, "account");
    if (flow == NULL) return GZ_MISSING;
    robot_bank_set_task_lease(l->bank, json_member_int(task, "lease"));
    robot_flow_callbacks_begin_task(&l->flow_host, json_member_int(task, "id"));
    TRY(prepare_browser_and_documents(l, flow, lease, parameters));
    if (!json_equal(l->account, account)) flow_login_session_end(&l->session);
    json_decref(l->account);
    l->account = json_incref(account);
    const struct flow_execution_inputs play = {.flow = flow,
                                               .dictionary =
                                                   flow_library_dictionary(l->robot->flows),
                                               .browser = l->browser,
                                               .session = &l->session,
                                               .callbacks = &l->flow_host.flow,
                                               .account = account,
                                               .parameters = parameters,
                                               .resume_state = json_object_get(task, "saved")};
    enum gz_err                        e = flow_execute(&play, &result, &why);
    enum duplicate_submission_outcome  once;
    if (e == GZ_OK && result.status == FLOW_FINISHED) {
        why.n = 0;
        e = flow_report_duplicate_submissions(result.finished_once_only_steps, &once, &why);
    }
    if (e == GZ_OK) e = send_downloaded_files_to_bank(l, result.output_values);
    if (l->flow_host.has_no_answer) {
        /* An unanswered question to staff is not a failure: the task is postponed and will ask
         * again with a new screenshot. */
        e = GZ_OK;
        result.status = FLOW_POSTPONED;
        result.retry_delay_minutes = UNANSWERED_MINUTES;
    }
    const enum gz_err report_error = report_task_end(l, e, &result, &why);
    l->flow_host.task = 0;
    /* The local files can go, because the bank keeps encrypted copies. */
    (void)!folder_remove(l->files_folder);
    if (e == GZ_MISSING)
        flow_login_session_end(&l->session); /* Make the next task sign in again. */
    if (e == GZ_IO || browser_has_exited_or_hung(l->browser)) {
        browser_close(&l->browser);
        flow_login_session_end(&l->session);
    }
    return report_error;
}

/* --- Browser threads -------------------------------------------------------------------------- */

static void sleep_unless_stopping(const struct browser_worker *l, int seconds)
{
    for (int tenth = 0; tenth < 10 * seconds && !l->robot->is_ending; tenth++) {
        const struct timespec pause = {0, 100 * 1000 * 1000};
        (void)nanosleep(&pause, NULL);
    }
}

static void *run_browser_worker(void *ctx)
{
    struct browser_worker *l = ctx;
    for (int idle_s = 0; !l->robot->is_ending;) {
        DEFER(json_unref) json_t *lease = NULL;
        json_t     *asked = json_pack("{s:s, s:s}", "browser", l->name, "version",
                                      l->browser == NULL ? "" : browser_name(l->browser));
        enum gz_err e = robot_bank_call(l->bank, "lease", asked, &lease);
        if (e == GZ_OK && json_object_get(lease, "task") == NULL) {
            idle_s += IDLE_S;
            if (idle_s >= RESPONSE_IDLE_S) browser_close(&l->browser);
            sleep_unless_stopping(l, IDLE_S);
            continue;
        }
        idle_s = 0;
        if (e == GZ_OK) e = run_leased_task(l, lease);
        if (e == GZ_OK) continue;
        log_line(LOG_WARNING, "robot", "goes on after an error name=%s error=%s", l->name,
                 err_name(e));
        sleep_unless_stopping(l, BROKEN_S);
    }
    browser_close(&l->browser);
    return NULL;
}

static enum gz_err start_browser_worker(struct robot_process *r, int number,
                                        struct browser_worker *l)
{
    const char *name = config_text(r->config, "name");
    l->robot = r;
    (void)snprintf(l->name, sizeof l->name, "%s/%d", name, number);
    if (snprintf(l->folder, sizeof l->folder, "%s/%d", config_text(r->config, "folder"), number) >=
        (int)sizeof l->folder)
        return GZ_LIMIT;
    TRY(path_join(l->folder, "files", l->files_folder, sizeof l->files_folder));
    TRY(folder_remove(l->files_folder)); /* Remove files that a killed process left. */
    TRY(robot_bank_connect(config_text(r->config, "socket"), name, &r->is_ending, &l->bank));
    robot_flow_callbacks_init(&l->flow_host, l->bank, &r->is_ending, l->files_folder);
    return pthread_create(&l->thread, NULL, run_browser_worker, l) == 0 ? GZ_OK : GZ_MEMORY;
}

static void stop_browser_worker(struct browser_worker *l)
{
    if (l->thread != 0) (void)pthread_join(l->thread, NULL);
    flow_login_session_end(&l->session);
    json_decref(l->account);
    robot_flow_callbacks_fini(&l->flow_host);
    robot_bank_disconnect(&l->bank);
}

static enum gz_err load_robot_flows_and_ca_certs(struct robot_process *r)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(process_say("robot", "根证书不可用 (site_roots)",
                    site_ca_certificates_check(config_text(r->config, "site_roots"), &why), &why));
    return process_say("robot", "流程不可用 (flows)",
                       flow_library_open(config_text(r->config, "flows"), &r->flows, &why), &why);
}

static void robot_fini(struct robot_process *r)
{
    flow_library_close(&r->flows);
    config_free(&r->config);
}

int command_robot_process(int argc, char **argv)
{
    struct process_command                 command = {"robot", usage, robot_config, robot_config_n};
    DEFER(robot_fini) struct robot_process r = {0};
    struct browser_worker                  lanes[PROCESS_BROWSERS_MAX] = {0};
    const int status = process_configure(&command, argc, argv, &r.config);
    if (status != PROCESS_GO_ON) return status;
    process_begin();
    if (load_robot_flows_and_ca_certs(&r) != GZ_OK) return PROCESS_FAILED;
    const int   n = (int)config_integer(r.config, "browsers");
    enum gz_err e = GZ_OK;
    for (int i = 0; i < n && e == GZ_OK; i++) e = start_browser_worker(&r, i + 1, &lanes[i]);
    if (e == GZ_OK) {
        log_line(LOG_INFO, "robot", "running name=%s browsers=%d", config_text(r.config, "name"),
                 n);
        log_line(LOG_INFO, "robot", "ending signal=%d", process_wait());
    }
    r.is_ending = true;
    for (int i = 0; i < n; i++) stop_browser_worker(&lanes[i]);
    return e == GZ_OK ? STATUS_OK : PROCESS_FAILED;
}
