/* guzheng account: manages login accounts and their roles, at the bank or the court platform. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/audit_entry.h"
#include "app/people/staff_list_import.h"
#include "base/refusal.h"
#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/people/borrower_account_name.h"
#include "cli/read_password.h"
#include "cli/shown_text.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/directory_config.h"
#include "process/process_people.h"
#include "process/process_store.h"
#include "store/evidence/audit.h"
#include "store/people/user_account.h"
#include "store/people/sign_in_session.h"
#include "store/people/staff_account_lifecycle.h"

enum { STATUS_REFUSED = 1 };

static const char usage[] =
    "usage: guzheng account add --config F --name LOGIN --person NAME --branch SUB-BRANCH\n"
    "                       --role officer|reviewer|operator|chief|… --by NAME\n"
    "                       (password on standard input)\n"
    "       guzheng account password --config F --name LOGIN --by NAME    (likewise)\n"
    "       guzheng account disable|enable --config F --name LOGIN --by NAME\n"
    "       guzheng account list --config F [--json]\n"
    "       guzheng account invite --file STAFF.xlsx|STAFF.csv [--socket PATH]\n"
    "       guzheng account add|password|disable|enable --config F --role borrower --by NAME\n"
    "                 (identity number on standard input, then the password, a line each)\n"
    "  行员账号。经办 (officer) 起草诉讼，复核 (reviewer) 批准他人起草的案件。"
    "密码至少 12 个字符，从标准输入读取。\n"
    "  运维岗 (operator) 处理告警，不可查看贷款；负责人 (chief) 可查看全部诉讼与告警。"
    "两者的 --branch 填写分行。\n"
    "  消保岗 (protection)、财务岗 (treasurer)、安全管理员 (security)、审计管理员 (auditor) "
    "同样属于分行。\n"
    "  启用实名管理后，行员账号改在页面办理；本命令只能列出账号、停用尚未转为实名的账号，\n"
    "  以及由安全管理员登录 (guzheng sign-in) 后按名单申请开立 (invite)，再由审批人在页面批准。\n"
    "  使用统一身份认证 (staff_passwords: directory) 时，只为管理员和借款人设置密码。\n"
    "  借款人、保证人 (borrower) 在手机页面以身份证号码登录；号码不保存，"
    "只存带密钥的哈希值。\n"
    "  每次改动都记入只增不减的操作日志；账号不删除，只停用。\n"
    "退出码：0 完成，1 被拒绝（未作改动），2 参数错误\n";

static const char court_usage[] =
    "usage: guzheng court account add --config F --name LOGIN --person NAME --branch COURT\n"
    "                       --role clerk|judge|… --by NAME         (password on standard input)\n"
    "       guzheng court account password|disable|enable --config F --name LOGIN --by NAME\n"
    "       guzheng court account list --config F [--json]\n"
    "       guzheng court account invite --file STAFF.xlsx|STAFF.csv [--socket PATH]\n"
    "  法院人员账号。--branch 为所在法院的代字，如 鲁9902：用户仅可见本院的申请和二审案件。\n"
    "  另有审判管理 (supervisor)，以及 operator、security、auditor（--branch 法院受理）。\n"
    "退出码：0 完成，1 被拒绝（未作改动），2 参数错误\n";

/* The differences between managing the bank's accounts and the court platform's. */
struct account_command_variant {
    const char              *usage;
    const struct config_row *rows;
    const size_t            *rows_n;
    bool                     has_borrowers;
};
static const struct account_command_variant at_bank = {usage, bank_config, &bank_config_n, true};
static const struct account_command_variant at_court = {court_usage, court_config, &court_config_n,
                                                        false};

struct account_options {
    const struct account_command_variant *bank_or_court;
    const char *subcommand, *config, *name, *person, *branch, *role, *operator_name, *file, *socket;
    bool        json, help;
    /* Holds a borrower's account name, which is derived from the identity number. */
    char        borrower[ACCOUNT_NAME_MAX + 1];
};

static bool targets_borrower_account(const struct account_options *o)
{
    return o->role != NULL && strcmp(o->role, role_name(ROLE_BORROWER)) == 0;
}

/* Checks the options of an account command that targets a borrower. A borrower is identified by
 * identity number, so --name, --person and --branch are not allowed. */
static bool is_valid_borrower_command(const struct account_options *o)
{
    static const char *const verbs[] = {"add", "password", "disable", "enable"};
    if (!o->bank_or_court->has_borrowers || o->config == NULL || o->operator_name == NULL ||
        !text_says_something(bytes_str(o->operator_name)) || o->name != NULL || o->person != NULL ||
        o->branch != NULL)
        return false;
    for (size_t i = 0; i < COUNT_OF(verbs); i++)
        if (strcmp(o->subcommand, verbs[i]) == 0) return true;
    return false;
}

static bool is_valid_account_command(const struct account_options *o)
{
    static const char *const changes[] = {"password", "disable", "enable"};
    if (strcmp(o->subcommand, "invite") == 0) return o->file != NULL && o->config == NULL;
    if (o->file != NULL || o->socket != NULL) return false;
    if (targets_borrower_account(o)) return is_valid_borrower_command(o);
    if (o->config == NULL) return false;
    if (strcmp(o->subcommand, "list") == 0) return o->name == NULL;
    if (o->name == NULL || o->operator_name == NULL ||
        !text_says_something(bytes_str(o->operator_name)))
        return false;
    if (strcmp(o->subcommand, "add") == 0)
        return o->person != NULL && o->branch != NULL && o->role != NULL;
    for (size_t i = 0; i < COUNT_OF(changes); i++)
        if (strcmp(o->subcommand, changes[i]) == 0) return true;
    return false;
}

static bool parse_account_options(int argc, char **argv, struct account_options *o)
{
    const struct command_option options[] = {{"config", .text = &o->config},
                                             {"name", .text = &o->name},
                                             {"person", .text = &o->person},
                                             {"branch", .text = &o->branch},
                                             {"role", .text = &o->role},
                                             {"by", .text = &o->operator_name},
                                             {"file", .text = &o->file},
                                             {"socket", .text = &o->socket},
                                             {"json", .flag = &o->json},
                                             {"help", .flag = &o->help},
                                             {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->subcommand = optind < argc ? argv[optind] : "";
    return o->help || (optind + 1 == argc && is_valid_account_command(o));
}

/* --- Adding, changing and listing login accounts ---------------------------------------------- */

static enum gz_err audit_account_change(struct db *db, const struct account_options *o)
{
    const struct time          now = clock_now();
    DEFER(buf_fini) struct buf action = {0}, detail = {0};
    TRY(buf_add_all(&action, "account_", o->subcommand));
    TRY(buf_add_all(&detail, o->name, o->role == NULL ? "" : " ", o->role == NULL ? "" : o->role));
    const struct audit a = {.at_ms = now.s * 1000 + now.ns / 1000000,
                            .action = buf_bytes(&action),
                            .who = bytes_str(o->operator_name),
                            .detail = buf_bytes(&detail)};
    TRY(audit_command(db, o->operator_name, "account.change",
                      o->name == o->borrower ? NULL : o->name, o->subcommand));
    return audit_add(db, &a);
}

static enum gz_err set_new_password(struct account *a, struct buf *why)
{
    DEFER(password_input_fini) struct buf password = {0};
    TRY(password_input_read(&password, why));
    if (password_check_policy(buf_bytes(&password)) != GZ_OK)
        return refuse(why, GZ_MALFORMED, "密码须有 12 至 128 个可以输入的字符\n");
    return password_hash(buf_bytes(&password), a->password);
}

static enum gz_err fill_new_account_from_options(const struct account_options *o, struct account *a,
                                                 struct buf *why)
{
    if (strlen(o->name) > ACCOUNT_NAME_MAX || strlen(o->person) > ACCOUNT_PERSON_MAX ||
        strlen(o->branch) > ACCOUNT_BRANCH_MAX || !text_says_something(bytes_str(o->person)) ||
        !text_says_something(bytes_str(o->branch)))
        return refuse(why, GZ_MALFORMED,
                      "登录名至多 32 个字符；姓名与支行须填写，各至多 32 个汉字\n");
    if (!is_terminal_safe_text(o->person) || !is_terminal_safe_text(o->branch) ||
        !is_terminal_safe_text(o->operator_name))
        return refuse(why, GZ_MALFORMED,
                      "--person、--branch 与 --by 须是 UTF-8，不能含有换行等不可见字符\n");
    if (role_parse_account_role(o->role, &a->role) != GZ_OK)
        return refuse(why, GZ_MALFORMED, "--role 须为 --help 所列的角色\n");
    (void)snprintf(a->name, sizeof a->name, "%s", o->name);
    (void)snprintf(a->person, sizeof a->person, "%s", o->person);
    (void)snprintf(a->branch, sizeof a->branch, "%s", o->branch);
    if (!staff_ldap_holds_passwords_for_role(a)) return set_new_password(a, why);
    fputs("该账号使用统一身份密码，不在本系统设置密码。\n", stderr);
    memcpy(a->password, DIRECTORY_PASSWORD_MARK, sizeof DIRECTORY_PASSWORD_MARK);
    return GZ_OK;
}

static enum gz_err describe_account_error(enum gz_err e, const struct account_options *o,
                                          struct buf *why)
{
    if (targets_borrower_account(o) && e != GZ_OK) {
        if (e == GZ_CONFLICT) (void)buf_add_str(why, "该身份证号码已有账号\n");
        if (e == GZ_MISSING) (void)buf_add_str(why, "该身份证号码无对应账号\n");
        return e;
    }
    if (e == GZ_CONFLICT) (void)buf_addf(why, "登录名 %s 已被使用\n", o->name);
    if (e == GZ_MISSING) (void)buf_addf(why, "登录名 %s 不存在\n", o->name);
    if (e == GZ_MALFORMED && why->n == 0)
        (void)buf_add_str(why, "登录名只能使用小写字母、数字、点和连字符\n");
    return e;
}

static enum gz_err apply_subcommand_to_account(struct db *, const struct account_options *o,
                                               struct account *a, struct buf *why)
{
    if (strcmp(o->subcommand, "password") == 0) {
        if (staff_ldap_holds_passwords_for_role(a))
            return refuse(why, GZ_DENIED,
                          "该账号使用统一身份密码：请在本单位的统一身份认证系统中修改\n");
        a->failures = 0;
        return set_new_password(a, why);
    }
    a->is_disabled = strcmp(o->subcommand, "disable") == 0;
    if (!a->is_disabled) a->failures = 0;
    return GZ_OK;
}

/* Saves an account change. Any password is read and hashed before the transaction begins. */
static enum gz_err add_or_update_account(struct db *db, const struct account_options *o,
                                         struct buf *why)
{
    struct account a = {0};
    const bool     is_new = strcmp(o->subcommand, "add") == 0;
    if (is_new) TRY(fill_new_account_from_options(o, &a, why));
    else {
        TRY(describe_account_error(account_get(db, bytes_str(o->name), &a), o, why));
        TRY(apply_subcommand_to_account(db, o, &a, why));
    }
    DB_BEGIN(db);
    TRY(describe_account_error(is_new ? account_add(db, &a) : account_update(db, &a), o, why));
    if (strcmp(o->subcommand, "enable") != 0) TRY(session_end_all_of_user(db, a.id));
    TRY(audit_account_change(db, o));
    TRY(db_commit(db));
    printf("%s：%s，%s，%s%s\n", a.name, a.person, a.branch, role_label(a.role),
           a.is_disabled ? "，已停用" : "");
    return GZ_OK;
}

static enum gz_err print_account_or_add_to_json(void *ctx, const struct account *a)
{
    json_t *list = ctx;
    if (list == NULL) {
        printf("%-20s  %s  ", a->name, role_label(a->role));
        print_terminal_safe_text(a->person);
        printf("  ");
        print_terminal_safe_text(a->branch);
        puts(a->is_disabled ? "  已停用" : "");
        return GZ_OK;
    }
    json_t *o =
        json_pack("{s:s, s:s, s:s, s:s, s:b}", "name", a->name, "person", a->person, "branch",
                  a->branch, "role", role_name(a->role), "disabled", a->is_disabled);
    return json_append(list, o);
}

static enum gz_err list_accounts(struct db *db, const struct account_options *o)
{
    DEFER(json_unref) json_t *list = o->json ? json_array() : NULL;
    TRY(account_list_staff_and_customers(db, print_account_or_add_to_json, list));
    if (list == NULL) return GZ_OK;
    const int failed = json_dumpf(list, stdout, JSON_INDENT(1));
    return failed || putchar('\n') == EOF ? GZ_IO : GZ_OK;
}

/* Refuses command-line changes to staff accounts when accounts need two-person approval (setting
 * `people: named`). Otherwise one person with shell access could bypass the second approver. The
 * one exception is disabling an account that has not been approved yet. */
static enum gz_err deny_change_needing_second_approver(struct db                    *db,
                                                       const struct account_options *o,
                                                       struct buf                   *why)
{
    struct staff_member s;
    if (targets_borrower_account(o) || strcmp(o->subcommand, "list") == 0) return GZ_OK;
    if (strcmp(o->subcommand, "disable") == 0) {
        TRY(describe_account_error(staff_account_get(db, bytes_str(o->name), &s), o, why));
        if (s.lifecycle.state <= ACCOUNT_REQUESTED) return GZ_OK;
    }
    return refuse(why, GZ_DENIED, "已启用实名管理 (people: named)：请在“人员与权限”页面办理\n");
}

static enum gz_err run_account_subcommand(struct account_options *o, struct buf *why)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(db_close) struct db        *db = NULL;
    TRY(config_read(o->config, o->bank_or_court->rows, *o->bank_or_court->rows_n, &config, why));
    TRY(process_open_database(config, &db, why));
    bool is_named;
    TRY(process_people_are_named(config, db, &is_named));
    if (is_named) TRY(deny_change_needing_second_approver(db, o, why));
    TRY(ldap_config_apply(config));
    if (targets_borrower_account(o)) {
        TRY(borrower_account_name_from_stdin(config, db, o->borrower, why));
        o->name = o->borrower;
        /* Store a placeholder name (本人, "the account holder"), because the borrower's real name
         * is kept only in the loan records. */
        o->person = "本人";
        o->branch = "手机页面";
    }
    return strcmp(o->subcommand, "list") == 0 ? list_accounts(db, o)
                                              : add_or_update_account(db, o, why);
}

/* Requests an account for each staff member listed in a file, and prints any errors. */
static enum gz_err invite_staff_from_file(const struct account_options *o)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    DEFER(buf_fini) struct buf                   file = {0}, encoded = {0};
    DEFER(json_unref) json_t                    *request = json_object(), *answer = NULL;
    const enum gz_err                            e = file_read(o->file, STAFF_FILE_MAX, &file);
    if (e != GZ_OK) fprintf(stderr, "guzheng account: 名单 %s：%s\n", o->file, error_text(e));
    TRY(e);
    TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&file), &encoded));
    json_member_set(request, "file", buf_bytes(&encoded));
    TRY(bank_client_open_to(o->bank_or_court == &at_court ? SERVICE_COURT : SERVICE_BANK, o->socket,
                            &client));
    bank_client_word_refusals(client, "未能申请");
    TRY(bank_client_call(client, "/control/accounts", request, &answer));
    puts(json_member_str(answer, "says"));
    return GZ_OK;
}

static int run_account_command(const struct account_command_variant *site_kind, int argc,
                               char **argv)
{
    DEFER(buf_fini) struct buf why = {0};
    struct account_options     o = {.bank_or_court = site_kind};
    if (!parse_account_options(argc, argv, &o)) {
        fputs(site_kind->usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(site_kind->usage, stdout) < 0;
    if (o.file != NULL) return invite_staff_from_file(&o) == GZ_OK ? STATUS_OK : STATUS_REFUSED;
    const enum gz_err e = run_account_subcommand(&o, &why);
    if (e == GZ_OK) return STATUS_OK;
    fprintf(stderr, "%.*sguzheng account: %s\n", (int)why.n, why.n == 0 ? "" : (const char *)why.p,
            error_text(e));
    return STATUS_REFUSED;
}

int command_account(int argc, char **argv)
{
    return run_account_command(&at_bank, argc, argv);
}

int command_court_account(int argc, char **argv)
{
    return run_account_command(&at_court, argc, argv);
}
