/* guzheng case: drafts, approves and files the bank's suits about overdue loans. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "api/upload_size_limits.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/kept_session.h"
#include "cli/litigation/write_suit_files.h"
#include "cli/litigation/print_suit_responses.h"
#include "cli/read_password.h"
#include "cli/print_usage_error.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "host/parallel_work.h"
#include "host/handwritten_json.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4, CASE_ANSWERS_MAX = 4 * 1024 * 1024 };

static const char usage[] =
    "usage: guzheng case list --user NAME\n"
    "       guzheng case show REFERENCE --user NAME [--files FOLDER]\n"
    "       guzheng case show REFERENCE… --user NAME --into FOLDER\n"
    "       guzheng case draft CONTRACT…|--all --user NAME [--answers F] [--decide CODE=REASON]\n"
    "                    [--reply TEXT]\n"
    "       guzheng case approve REFERENCE --user NAME [--version N] [--confirm]\n"
    "       guzheng case return|drop REFERENCE --user NAME --reason TEXT\n"
    "       guzheng case check REFERENCE… --user NAME\n"
    "       guzheng case seal REFERENCE… --user NAME [--again] [--files FOLDER]\n"
    "       guzheng case seal REFERENCE --user NAME --paper NAME --scan FILE\n"
    "       guzheng case file REFERENCE… --user NAME [--batch NAME] [--site]\n"
    "       guzheng case handed-in REFERENCE… --user NAME --on DAY [--version N] [--way WAY]\n"
    "       guzheng case status [REFERENCE] --user NAME [--files FOLDER]\n"
    "       guzheng case withdraw|amend REFERENCE --user NAME --request PDF\n"
    "       guzheng case done REFERENCE --user NAME --task CODE [--reason TEXT]\n"
    "       guzheng case take REFERENCE --user NAME --contract NO\n"
    "  逾期贷款的诉讼：经办起草，另一人复核，再向法院提交。密码从标准输入读取。\n"
    "  check      立案预检：一次列出全部缺陷，不提交任何内容\n"
    "  seal       为已复核的案件加盖电子印章，列出各文书的盖章情况；--again 重新加盖\n"
    "  --scan     一份文书（--paper 起诉状）盖章后的扫描件，10 MB 以内；系统仅核对页数，"
    "印章和文字需人工确认\n"
    "  file       提交已复核的诉讼；法院要求补正时，提交重新复核后新增、改动的部分\n"
    "  --site     法院只有网站：由机器人在网站上提交；法院有接口的仍走接口\n"
    "  --batch    批次名称：法院据此成批审查\n"
    "  handed-in  登记已提交：--on 为法院收件日；下载过多个版本的，用 --version 指明\n"
    "  --way      提交方式：立案窗口、人民法院在线服务或邮寄\n"
    "  status     法院收件、立案、缴费的情况，以及待办事项；done 办结一项\n"
    "  withdraw   撤诉：附签章的撤诉申请书（PDF，10 MB 以内）\n"
    "  amend      变更诉讼请求或当事人：附签章的申请书，同上\n"
    "  --reason   记录有变（changed）而按原内容继续：经办写明理由，复核人再用 done 确认\n"
    "  take       法院清单中有而本行无记录的案件：指明所诉贷款，由本行接管\n"
    "  --answers  本案须由经办填写的事实 (JSON，见 docs/dev/litigation.md)\n"
    "  --decide   筛查结果为暂不能起诉但仍须起草的理由，如 balance=已与核心系统对账\n"
    "             not_due=理由 表示以起诉状宣布提前到期，可与多个合同或 --all 同用\n"
    "  --reply    复核退回或法院要求补正后，不作修改的理由；用于尚未答复的各项\n"
    "  --confirm  已查看需要确认的提醒\n"
    "  --files    文书 (PDF) 与案件数据写入该目录\n"
    "  --into     同 --files，用于多件案件：每件写入该目录下以其编号命名的子目录\n"
    "  --json     按 JSON 输出；--socket PATH 为银行进程的套接字，默认 $GUZHENG_SOCKET\n"
    "  --json 的字段（金额是以元为单位的字符串）：\n"
    "    list    suits[]：reference 案件编号，contract_no 合同编号，total 请求的欠款合计，\n"
    "            state（drafting、drafted、returned、approved、dropped；手工登记或导入的为 entered）\n"
    "    show    suit.result：principal 本金，interest 利息，penalty 罚息，compound 复利，total 合计\n"
    "            suit.defendants[]：name，以及 id_number（个人）或 credit_code（单位）\n"
    "    draft   drafts[]：waits 为 true 表示记录尚未固证，请稍后重试\n"
    "    status  suits[]：reference，以及历次提交 filings[]，各有 reference、state 和 status。\n"
    "            state 为 filed 表示法院已收件。status 是法院的答复，尚无答复的为 null；\n"
    "            其 state、case_number、docket 和 evidence 见 docs/api/filing.md。登记已提交的案件，\n"
    "            status.is_entered_by_hand 为 true，docket 和 evidence 为空\n"
    "退出码：0 完成，1 被拒绝或须先处理，2 参数错误，4 银行进程无响应\n";

struct suit_command_options {
    const char *subcommand, *socket, *user, *answers, *reason, *reply, *files, *request, *task,
        *batch, *contract;
    const char *scanned_document_name, *scan, *output_folder, *on, *way;
    json_t     *decisions;
    uint64_t    version;
    bool        all, confirm, json, help, via_website, seal_again;
    int         names_n;
    char      **names; /* The contract numbers or suit reference numbers given as arguments. */
};

static bool parse_decision_option(const struct command_option *option, const char *text)
{
    struct suit_command_options *o = option->parse_target;
    const char                  *equals = strchr(text, '=');
    char                         code[64];
    if (equals == NULL || equals == text || equals[1] == 0 || equals - text >= (long)sizeof code)
        return false;
    (void)snprintf(code, sizeof code, "%.*s", (int)(equals - text), text);
    if (o->decisions == NULL) o->decisions = json_object();
    return json_object_set_new(o->decisions, code, json_string(equals + 1)) == 0;
}

/* For each subcommand: how many suit references or contract numbers the subcommand takes, and which
 * option it needs. */
static const struct suit_subcommand {
    const char *name;
    int         min_arguments, max_arguments;
    enum { NOTHING, REASON, REQUEST, TASK, CONTRACT } required_option;
} verbs[] = {
    {"list", 0, 0, NOTHING},
    {"show", 1, 1, NOTHING},
    {"draft", 1, INT_MAX, NOTHING},
    {"approve", 1, 1, NOTHING},
    {"return", 1, 1, REASON},
    {"drop", 1, 1, REASON},
    {"check", 1, INT_MAX, NOTHING},
    {"file", 1, INT_MAX, NOTHING},
    {"status", 0, 1, NOTHING},
    {"withdraw", 1, 1, REQUEST},
    {"done", 1, 1, TASK},
    {"take", 1, 1, CONTRACT},
    {"amend", 1, 1, REQUEST},
    {"seal", 1, INT_MAX, NOTHING},
    {"handed-in", 1, INT_MAX, NOTHING},
};

/* Whether each option that only one subcommand takes is given to that one. */
static bool do_options_fit_subcommand(const struct suit_command_options *o)
{
    if (o->via_website && strcmp(o->subcommand, "file") != 0) return false;
    if ((o->on != NULL || o->way != NULL) && strcmp(o->subcommand, "handed-in") != 0) return false;
    if ((o->seal_again || o->scan != NULL) && strcmp(o->subcommand, "seal") != 0) return false;
    if ((o->scanned_document_name == NULL) != (o->scan == NULL) ||
        (o->scan != NULL && o->names_n != 1))
        return false;
    return o->output_folder == NULL || (strcmp(o->subcommand, "show") == 0 && o->files == NULL);
}

static bool is_valid_suit_command(const struct suit_command_options *o)
{
    if (o->user == NULL && !saved_session_token_exists()) return false;
    if (!do_options_fit_subcommand(o)) return false;
    for (size_t i = 0; i < COUNT_OF(verbs); i++) {
        const struct suit_subcommand *v = &verbs[i];
        if (strcmp(o->subcommand, v->name) != 0) continue;
        if ((v->required_option != TASK && (o->reason != NULL) != (v->required_option == REASON)) ||
            (o->request != NULL) != (v->required_option == REQUEST) ||
            (o->task != NULL) != (v->required_option == TASK) ||
            (o->contract != NULL) != (v->required_option == CONTRACT))
            return false;
        if (o->all) return strcmp(o->subcommand, "draft") == 0 && o->names_n == 0;
        return o->names_n >= v->min_arguments &&
               (o->names_n <= v->max_arguments || o->output_folder != NULL);
    }
    return false;
}

static bool parse_suit_command_options(int argc, char **argv, struct suit_command_options *o)
{
    const struct command_option options[] = {
        {"socket", .text = &o->socket},
        {"user", .text = &o->user},
        {"answers", .text = &o->answers},
        {"decide", .parse_value = parse_decision_option, .parse_target = o},
        {"reason", .text = &o->reason},
        {"reply", .text = &o->reply},
        {"files", .text = &o->files},
        {"into", .text = &o->output_folder},
        {"request", .text = &o->request},
        {"task", .text = &o->task},
        {"batch", .text = &o->batch},
        {"on", .text = &o->on},
        {"way", .text = &o->way},
        {"version", .number = &o->version, .max = INT64_MAX},
        {"all", .flag = &o->all},
        {"confirm", .flag = &o->confirm},
        {"json", .flag = &o->json},
        {"site", .flag = &o->via_website},
        {"help", .flag = &o->help},
        {"contract", .text = &o->contract},
        {"paper", .text = &o->scanned_document_name},
        {"scan", .text = &o->scan},
        {"again", .flag = &o->seal_again},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->subcommand = optind < argc ? argv[optind] : "";
    o->names = argv + optind + 1;
    o->names_n = argc - optind - 1;
    return o->help || is_valid_suit_command(o);
}

/* --- Sending requests to the bank's process --------------------------------------------------- */

static enum gz_err read_json_file_of_suit_form_answers(const char *path, json_t **out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (path == NULL) return GZ_OK;
    const enum gz_err e = handwritten_json_read_file(path, CASE_ANSWERS_MAX, out, &why);
    if (e == GZ_OK && json_is_object(*out)) return GZ_OK;
    if (e == GZ_OK)
        (void)buf_addf(&why, "%s: 须是一个 JSON 对象 { … } (an object is wanted)\n", path);
    fprintf(stderr, "guzheng case: %.*s", (int)why.n, (const char *)why.p);
    return GZ_MALFORMED;
}

/* Reads a PDF to attach to the request, and encodes it in Base64. */
static enum gz_err read_pdf_as_base64(const char *path, json_t **out)
{
    DEFER(buf_fini) struct buf pdf = {0}, text = {0};
    if (path == NULL) return GZ_OK;
    const enum gz_err e = file_read(path, WITHDRAWAL_PAPER_MAX, &pdf);
    if (e != GZ_OK)
        fprintf(stderr, "guzheng case: %s: %s\n", path,
                e == GZ_LIMIT ? WITHDRAWAL_PAPER_TOO_LARGE : error_text(e));
    TRY(e);
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&pdf), &text));
    return json_assign_or_fail_if_null(out, json_stringn((const char *)text.p, text.n));
}

static json_t *build_suit_request(const struct suit_command_options *o, struct bytes password,
                                  const json_t *answers)
{
    json_t *r = json_pack("{s:s, s:s*, s:s%}", "act", o->subcommand, "user", o->user, "password",
                          password.p, password.n);
    if (r == NULL) return NULL;
    if (answers != NULL) json_object_set(r, "answers", (json_t *)(uintptr_t)answers);
    if (o->decisions != NULL) json_object_set(r, "decisions", o->decisions);
    if (o->version != 0) json_object_set_new(r, "version", json_integer((json_int_t)o->version));
    if (o->reason != NULL) json_object_set_new(r, "reason", json_string(o->reason));
    if (o->reply != NULL) json_object_set_new(r, "reply", json_string(o->reply));
    if (o->batch != NULL) json_object_set_new(r, "batch", json_string(o->batch));
    if (o->on != NULL) json_object_set_new(r, "on", json_string(o->on));
    if (o->way != NULL) json_object_set_new(r, "way", json_string(o->way));
    if (o->task != NULL) json_object_set_new(r, "task", json_string(o->task));
    if (o->contract != NULL) json_object_set_new(r, "contract_no", json_string(o->contract));
    if (o->scanned_document_name != NULL)
        json_object_set_new(r, "paper", json_string(o->scanned_document_name));
    if (o->seal_again) json_object_set_new(r, "again", json_true());
    json_object_set_new(r, "confirm", json_boolean(o->confirm));
    json_object_set_new(r, "papers", json_boolean(o->files != NULL || o->output_folder != NULL));
    return r;
}

static enum gz_err print_suit_response(const struct suit_command_options *o, json_t *answer,
                                       bool *needs_user_action)
{
    if (o->files != NULL) TRY(suit_write_files(answer, o->files));
    if (!o->json) return suit_print_response_as_text(o->subcommand, answer, needs_user_action);
    *needs_user_action = suit_response_needs_user_action(answer);
    return json_dumpf(answer, stdout, JSON_INDENT(1)) == 0 && putchar('\n') != EOF ? GZ_OK : GZ_IO;
}

/* Sends one request for each contract number or suit reference number on the command line, all with
 * the same password. */
static enum gz_err send_request_for_each_suit(const struct suit_command_options *o,
                                              struct bank_client *bank, struct bytes password,
                                              const json_t *answers, bool *needs_user_action)
{
    DEFER(json_unref) json_t *paper = NULL;
    const char *member = strcmp(o->subcommand, "draft") == 0 ? "contract_no" : "reference";
    TRY(read_pdf_as_base64(o->scan == NULL ? o->request : o->scan, &paper));
    for (int i = 0; i < o->names_n || (i == 0 && o->names_n == 0); i++) {
        DEFER(json_unref) json_t *request = build_suit_request(o, password, answers);
        DEFER(json_unref) json_t *answer = NULL;
        bool                      one_stopped = false;
        if (request == NULL) return GZ_MALFORMED;
        if (o->names_n > 0) json_object_set_new(request, member, json_string(o->names[i]));
        if (paper != NULL) json_object_set(request, "request", paper);
        if (o->via_website) { /* Ask for a robot to file the suit, then show the suit's status as
                                 usual. */
            DEFER(json_unref) json_t *robot_response = NULL;
            TRY(bank_client_call(bank, "/control/robots", request, &robot_response));
            json_object_set_new(request, "act", json_string("status"));
        }
        TRY(bank_client_call(bank, "/control/cases", request, &answer));
        TRY(print_suit_response(o, answer, &one_stopped));
        *needs_user_action = *needs_user_action || one_stopped;
    }
    return GZ_OK;
}

/* The state of `guzheng case show --into`, which downloads suits in batches. Batching lets the bank
 * check the password less often and render PDFs in parallel. One batch is written to disk while the
 * next is being fetched. */
struct suit_download_pipeline {
    const struct suit_command_options *o;
    struct bank_client                *bank;
    struct bytes                       password;
    struct suit_download_batch {
        /* The position of the batch's first suit among the suits named on the command line, and the
         * number of suits in the batch. */
        size_t             first_index, n;
        struct http_answer answer;
        enum gz_err        error;
    } fetching, writing;
};

static void suit_download_pipeline_fini(struct suit_download_pipeline *x)
{
    http_answer_fini(&x->fetching.answer);
    http_answer_fini(&x->writing.answer);
}

static enum gz_err fetch_suit_batch(const struct suit_download_pipeline *x,
                                    struct suit_download_batch          *g)
{
    DEFER(json_unref) json_t *request = build_suit_request(x->o, x->password, NULL);
    DEFER(json_unref) json_t *references = json_array();
    for (size_t i = g->first_index; i < g->first_index + g->n; i++)
        (void)json_array_append_new(references, json_string(x->o->names[i]));
    /* A suit reference that is not valid UTF-8 cannot go into JSON. In that case, pass NULL as the
     * request, so that bank_client_post reports the error. */
    const bool is_text = json_array_size(references) == g->n &&
                         json_object_set(request, "references", references) == 0;
    return bank_client_post(x->bank, "/control/cases", is_text ? request : NULL, &g->answer);
}

static enum gz_err write_suit_batch_files(const struct suit_download_pipeline *x,
                                          const struct suit_download_batch    *g)
{
    DEFER(json_unref) json_t *answer = NULL;
    bool                      stopped = false;
    TRY(bank_client_read(x->bank, &g->answer, &answer));
    const json_t *suits = json_object_get(answer, "suits");
    if (json_array_size(suits) != g->n) return GZ_MALFORMED;
    TRY(suits_write_files_in_parallel(suits, x->o->output_folder));
    for (size_t i = 0; i < g->n; i++)
        TRY(print_suit_response(x->o, json_array_get(suits, i), &stopped));
    return GZ_OK;
}

static void run_fetch_or_write_job(void *ctx, size_t, size_t job_index)
{
    struct suit_download_pipeline *x = ctx;
    if (job_index == 0 && x->fetching.n > 0) x->fetching.error = fetch_suit_batch(x, &x->fetching);
    if (job_index == 1 && x->writing.n > 0)
        x->writing.error = write_suit_batch_files(x, &x->writing);
}

static enum gz_err download_suits_to_folders(const struct suit_command_options *o,
                                             struct bank_client *bank, struct bytes password)
{
    DEFER(suit_download_pipeline_fini) struct suit_download_pipeline x = {
        .o = o, .bank = bank, .password = password};
    do {
        const size_t from = x.fetching.first_index + x.fetching.n, left = (size_t)o->names_n - from;
        http_answer_fini(&x.writing.answer);
        x.writing = x.fetching;
        x.fetching = (struct suit_download_batch){
            .first_index = from, .n = left < SHOWN_TOGETHER_MAX ? left : SHOWN_TOGETHER_MAX};
        parallel_work_run(&(struct parallel_work){2, &x, run_fetch_or_write_job, NULL}, 2);
        TRY(x.writing.error);
        TRY(x.fetching.error);
    } while (x.fetching.n > 0);
    return GZ_OK;
}

static enum gz_err run_suit_command(const struct suit_command_options *o, bool *needs_user_action)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(password_input_fini) struct buf        password = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    DEFER(json_unref) json_t                    *answers = NULL;
    TRY(read_json_file_of_suit_form_answers(o->answers, &answers));
    const enum gz_err e = o->user == NULL ? GZ_OK : password_input_read(&password, &why);
    TRY(buf_reserve(&password, 1)); /* With a saved session, an empty password is sent. */
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %.*s", (int)why.n, (const char *)why.p);
    TRY(e);
    TRY(bank_client_open(o->socket, &bank));
    if (o->output_folder != NULL) return download_suits_to_folders(o, bank, buf_bytes(&password));
    return send_request_for_each_suit(o, bank, buf_bytes(&password), answers, needs_user_action);
}

int command_case(int argc, char **argv)
{
    struct suit_command_options o = {0};
    bool                        stopped = false;
    if (!parse_suit_command_options(argc, argv, &o)) {
        json_decref(o.decisions);
        return print_usage_and_fail(usage);
    }
    if (o.help) return fputs(usage, stdout) < 0;
    const enum gz_err e = run_suit_command(&o, &stopped);
    json_decref(o.decisions);
    if (e == GZ_IO) return STATUS_FAILED;
    return e != GZ_OK || stopped ? STATUS_REFUSED : STATUS_OK;
}
