/* guzheng court: with --config, runs the court platform. Otherwise sends a command of the court's
 * staff to the running platform. */
#include <stdio.h>
#include <string.h>

#include "api/upload_size_limits.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/kept_session.h"
#include "cli/read_password.h"
#include "cli/print_usage_error.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4, DAYS_MAX = 90, PAYING_DAYS_MAX = 1200 };

static const char usage[] =
    "usage: guzheng court --config FILE                    (the platform: --config FILE --help)\n"
    "       guzheng court list [STATE] --user NAME         (received, supplement_due, …;\n"
    "                                                       notice：待发受理案件通知书；"
    "\n"
    "                                                       told：有节点待补登；\n"
    "                                                       cases：在办案件)\n"
    "       guzheng court log find|export|check …          (操作日志，见 guzheng log --help)\n"
    "       guzheng court show REFERENCE --user NAME\n"
    "       guzheng court accept REFERENCE [--case 案号|new] --user NAME\n"
    "       guzheng court supplement REFERENCE --reason CODE… [--days N] --user NAME\n"
    "       guzheng court return REFERENCE --user NAME\n"
    "       guzheng court transfer REFERENCE --to COURT --user NAME\n"
    "       guzheng court notice REFERENCE --file FILE.pdf --user NAME     (受理案件通知书)\n"
    "       guzheng court refuse|withdraw|deem-withdrawn REFERENCE --ruling FILE.pdf --user NAME\n"
    "       guzheng court grant|refuse REQUEST --ruling FILE.pdf --user NAME\n"
    "                                                      (撤诉、变更、"
    "保全等须裁定的申请)\n"
    "       guzheng court register REQUEST --user NAME     (登记上诉、申请执行)\n"
    "       guzheng court case REFERENCE --user NAME       (案件进展：申请、送达、生效，"
    "可登记的节点)\n"
    "       guzheng court docket REFERENCE --code CODE [--on 日期] [--set 名称=值…] [--days N]\n"
    "                     [--file FILE.pdf] [--confirm] --user NAME\n"
    "                                                      (补录办案系统未同步的节点)\n"
    "       guzheng court docket REFERENCE --code struck --entry N --text 理由 --user NAME\n"
    "                                                      (撤销第 N 条流程记录)\n"
    "       guzheng court correct REFERENCE --text 理由 --set POINTER=VALUE… | --to COURT | --judge\n"
    "                     --user NAME                      (更正登记：更正信息、"
    "移送或提请法官审查)\n"
    "       guzheng court dismiss REFERENCE --ruling FILE.pdf --user NAME   (审查后驳回起诉)\n"
    "       guzheng court uphold REFERENCE --text 理由 --user NAME          (审查后继续审理)\n"
    "       guzheng court enter|reject REFERENCE [--entry N] --user NAME\n"
    "       guzheng court events …                         (--help: the case system's events)\n"
    "       guzheng court backup …                         (--help: back up while it runs)\n"
    "       guzheng court account …                        (--help: accounts of staff)\n"
    "       guzheng court people …                         (--help: first administrators)\n"
    "  受理平台与立案窗口。用户仅可见本院的申请和二审案件；密码从标准输入读取。"
    "案号仅由办案系统分配。\n"
    "  --reason   补正理由的代码（受理规则的 reasons），须一次列全\n"
    "  --set      待更正的项目：/cause、/amount，或 /participants/N/ 下的 name、"
    "id_number、address、\n"
    "             phone；N 是 show 所列 participants 的序号，从 0 起。首次提交的内容和回执不变\n"
    "             用于 docket 时为该节点的内容：party（当事人的序号，从 1 起）、until、"
    "result、time、\n"
    "             room、judge、thing；各节点所需项目见 case 所列的 forms\n"
    "             送达须写明 --on 和 way（direct、post、electronic）；公告送达写 way=publication\n"
    "             和 published_on。裁判之后另有裁定的，用 paper 指明所送达的文书\n"
    "             二审结果与文书不同的，用 result_reason 写明理由；"
    "代为或提前裁判的，用 reason 写明理由\n"
    "  --confirm  已核对分案或排期：法官在本院没有账号；在休息日、8 时前或 18 时后开庭；\n"
    "             被告尚未送达，或届时答辩期未满\n"
    "  --paper-reason  采用该文书的理由：扫描件识别有误，或文书的案号尚未登记时填写\n"
    "  --same-person  更正被告的证件号码时，确认仍为同一人，"
    "保留其送达记录、材料和代理人\n"
    "  --version  已查看的状态版本 (show 的 version)；此后如有变更则不予办理\n"
    "  enter      平台由旧备份恢复后，补登曾告知申请人但平台已丢失的节点；"
    "reject 为否认该节点。\n"
    "             --entry 为 show 所列 told 的 id，默认为第一个；"
    "list told 列出有此类节点的申请\n"
    "  --case     仅在平台由旧备份恢复后使用：本申请即办案系统中该案号的案件，"
    "不再另取案号；\n"
    "             new：与这些案件均非同一案件；也用于发送恢复后暂缓的起诉\n"
    "  --text     给申请人的说明；--socket PATH 为受理平台的套接字，"
    "默认 $GUZHENG_SOCKET，\n"
    "             否则 /run/guzheng/court.sock\n"
    "退出码：0 完成，1 被拒绝（未作改动），2 参数错误，4 受理平台无响应\n";

struct court_command_options {
    const char *subcommand, *name, *socket, *user, *text, *court, *paper, *case_number, *code,
        *date, *paper_reason;
    uint64_t days, entry, version;
    json_t  *reasons, *changes;
    bool     help, is_for_judge, is_same_person, is_confirmed;
};
static void court_command_options_fini(struct court_command_options *o)
{
    json_decref(o->reasons);
    json_decref(o->changes);
}

/* Parses the argument of a --set option, POINTER=VALUE, where POINTER is a JSON pointer. */
static bool parse_set_option(const struct command_option *option, const char *text)
{
    const char *sign = strchr(text, '=');
    return sign != NULL && json_object_setn_new(option->parse_target, text, (size_t)(sign - text),
                                                json_string(sign + 1)) == 0;
}

static bool parse_reason_option(const struct command_option *option, const char *text)
{
    return json_array_append_new(option->parse_target, json_string(text)) == 0;
}

static bool parse_court_command_options(int argc, char **argv, struct court_command_options *o)
{
    const struct command_option options[] = {
        {"socket", .text = &o->socket},
        {"user", .text = &o->user},
        {"text", .text = &o->text},
        {"to", .text = &o->court},
        {"ruling", .text = &o->paper},
        {"file", .text = &o->paper},
        {"paper-reason", .text = &o->paper_reason},
        {"case", .text = &o->case_number},
        {"code", .text = &o->code},
        {"on", .text = &o->date},
        {"reason", .parse_value = parse_reason_option, .parse_target = o->reasons},
        {"days", .number = &o->days, .max = PAYING_DAYS_MAX},
        {"entry", .number = &o->entry, .max = INT64_MAX},
        {"set", .parse_value = parse_set_option, .parse_target = o->changes},
        {"version", .number = &o->version, .max = INT64_MAX},
        {"judge", .flag = &o->is_for_judge},
        {"same-person", .flag = &o->is_same_person},
        {"confirm", .flag = &o->is_confirmed},
        {"help", .flag = &o->help},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->subcommand = optind < argc ? argv[optind] : "";
    o->name = optind + 1 < argc ? argv[optind + 1] : NULL;
    if (o->days > DAYS_MAX && strcmp(o->subcommand, "docket") != 0) return false;
    const bool is_list = strcmp(o->subcommand, "list") == 0;
    return o->help ||
           (optind + 2 >= argc && o->subcommand[0] != 0 &&
            (o->user != NULL || saved_session_token_exists()) && (is_list || o->name != NULL));
}

static enum gz_err attach_pdf_to_request(const char *path, json_t *request)
{
    DEFER(buf_fini) struct buf pdf = {0}, text = {0};
    const enum gz_err          e = file_read(path, COURT_PAPER_MAX, &pdf);
    if (e != GZ_OK)
        fprintf(stderr, "guzheng court: %s: %s\n", path,
                e == GZ_LIMIT ? COURT_PAPER_TOO_LARGE : error_text(e));
    TRY(e);
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&pdf), &text));
    return json_put(request, "paper", json_stringn((const char *)text.p, text.n));
}

static json_t *build_court_command_request(const struct court_command_options *o,
                                           struct bytes                        password)
{
    const char *member = strcmp(o->subcommand, "list") == 0 ? "state" : "reference";
    return JSON_OBJECT_OF(
        PUT("act", o->subcommand), PUT_IF_ANY("user", o->user), PUT("password", password),
        PUT_IF_ANY(member, o->name), PUT_IF_ANY("text", o->text), PUT_IF_ANY("court", o->court),
        PUT_IF_ANY("case", o->case_number), PUT("reasons", json_incref(o->reasons)),
        PUT("days", o->days), PUT("entry", o->entry), PUT("version", o->version),
        PUT("changes", json_incref(o->changes)), PUT("judge", o->is_for_judge),
        PUT("same_person", o->is_same_person), PUT_IF_ANY("paper_reason", o->paper_reason));
}

/* Adds the fields of a docket entry (a procedural step of a court case) to the request. They are
 * nested under the key "said", so that they cannot clash with the request's own keys. */
static enum gz_err add_docket_fields(const struct court_command_options *o, json_t *request)
{
    json_t *docket_fields = json_pack("{s:s*, s:s*, s:o*}", "code", o->code, "on", o->date, "days",
                                      o->days == 0 ? NULL : json_integer((json_int_t)o->days));
    if (o->paper_reason != NULL)
        (void)json_object_set_new(docket_fields, "paper_reason", json_string(o->paper_reason));
    if (o->is_confirmed) (void)json_object_set_new(docket_fields, "confirm", json_true());
    (void)json_object_update_missing(docket_fields, o->changes);
    (void)json_object_del(request, "days");
    return json_object_set_new(request, "said", docket_fields) == 0 ? GZ_OK : GZ_MALFORMED;
}

/* After a restore from backup, lists the cases in the court's case system for which the platform
 * has no filing. A suit that is filed again may duplicate one of them. */
static void print_court_cases_unknown_to_platform(const json_t *cases)
{
    if (json_array_size(cases) == 0) return;
    fprintf(stderr,
            "注意：平台由旧备份恢复后，办案系统中有 %zu 件本院案件无对应申请。"
            "申请人重新提交后该数量会减少；同意立案前请先核对：\n",
            json_array_size(cases));
    JSON_EACH(one, cases) {
        const char *day = json_string_value(json_object_get(one, "day"));
        fprintf(stderr, "  %s%s%s\n", json_string_value(json_object_get(one, "number")),
                day == NULL ? "" : "  立案 ", day == NULL ? "" : day);
    }
}

/* Prints warnings about the chain on standard error, because programs parse the list on standard
 * output. */
static void print_blockchain_warnings(const json_t *state)
{
    const long long lost = json_member_int(state, "lost");
    const char     *since = json_string_value(json_object_get(state, "lost_since"));
    if (json_member_bool(state, "wants_import"))
        fputs("注意：回执已暂停上链，收件不受影响：平台数据库由旧备份恢复，"
              "缺少链上以平台名义登记的记录。\n"
              "  如有更新的备份，请先恢复；"
              "否则请运行 guzheng import --socket 平台的套接字 --by 姓名，\n"
              "  或由高级法院工作人员在受理页面上接续上链。\n",
              stderr);
    else if (json_member_bool(state, "stopped"))
        fputs("注意：回执已暂停上链，收件不受影响：原因见平台日志 (publish)。\n", stderr);
    if (lost > 0)
        fprintf(stderr,
                "注意：%lld 条以平台名义登记的记录仅在链上留有哈希值，均在 %.16s 以后。"
                "申请人重新提交后该数量会减少。\n",
                lost, since == NULL ? "建库" : since);
    print_court_cases_unknown_to_platform(json_object_get(state, "cases"));
}

static void print_hold_warning(const json_t *state)
{
    if (!json_member_bool(state, "holds_suits")) return;
    fputs(
        "注意：平台由旧备份恢复后尚未读完办案系统的节点，同意立案的起诉暂不发送，读完后自动继续。\n"
        "  不能等待的，请在办案系统中核对当事人；确无案号的，"
        "运行 guzheng court accept 申请编号 --case new。\n",
        stderr);
}

static enum gz_err fetch_and_print_warnings(const struct court_command_options *o,
                                            struct bank_client *platform, json_t *request)
{
    DEFER(json_unref) json_t *state = NULL;
    const bool                is_list = strcmp(o->subcommand, "list") == 0;
    const bool may_be_held = strcmp(o->subcommand, "accept") == 0 && o->case_number == NULL;
    if (!is_list && !may_be_held) return GZ_OK;
    TRY(json_put(request, "act", json_string("chain")));
    const enum gz_err e = bank_client_call(platform, "/control/court", request, &state);
    if (e != GZ_OK) return is_list ? e : GZ_OK; /* The suit is accepted all the same. */
    if (is_list) print_blockchain_warnings(state);
    print_hold_warning(state);
    return GZ_OK;
}

static enum gz_err run_court_staff_command(const struct court_command_options *o)
{
    DEFER(bank_client_close) struct bank_client *platform = NULL;
    DEFER(password_input_fini) struct buf        password = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    DEFER(json_unref) json_t                    *answer = NULL;
    const enum gz_err e = o->user == NULL ? GZ_OK : password_input_read(&password, &why);
    TRY(buf_reserve(&password, 1)); /* With a saved session, an empty password is sent. */
    if (e != GZ_OK) fprintf(stderr, "guzheng court: %.*s", (int)why.n, (const char *)why.p);
    TRY(e);
    DEFER(json_unref) json_t *request = build_court_command_request(o, buf_bytes(&password));
    if (request == NULL) return GZ_MALFORMED;
    if (strcmp(o->subcommand, "docket") == 0) TRY(add_docket_fields(o, request));
    if (o->paper != NULL) TRY(attach_pdf_to_request(o->paper, request));
    TRY(bank_client_open_to(SERVICE_COURT, o->socket, &platform));
    TRY(bank_client_call(platform, "/control/court", request, &answer));
    TRY(fetch_and_print_warnings(o, platform, request));
    return json_dumpf(answer, stdout, JSON_INDENT(1)) == 0 && putchar('\n') != EOF ? GZ_OK : GZ_IO;
}

int command_court(int argc, char **argv)
{
    DEFER(court_command_options_fini) struct court_command_options o = {.reasons = json_array(),
                                                                        .changes = json_object()};
    if (argc > 1 && strcmp(argv[1], "--config") == 0) return command_court_process(argc, argv);
    if (argc > 1 && strcmp(argv[1], "log") == 0) return command_court_log(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "events") == 0) return command_court_events(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "backup") == 0) return command_court_backup(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "people") == 0) return command_court_people(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "account") == 0)
        return command_court_account(argc - 1, argv + 1);
    if (!parse_court_command_options(argc, argv, &o)) return print_usage_and_fail(usage);
    const enum gz_err e = o.help ? GZ_OK : run_court_staff_command(&o);
    if (o.help) return fputs(usage, stdout) < 0;
    if (e == GZ_IO) return STATUS_FAILED;
    return e == GZ_OK ? STATUS_OK : STATUS_REFUSED;
}
