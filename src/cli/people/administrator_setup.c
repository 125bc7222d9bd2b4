/* guzheng people: creates the first three administrators, or resets one who is locked out. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/audit_entry.h"
#include "app/people/staff_account_form.h"
#include "app/people/staff_password.h"
#include "app/people/staff_sign_in.h"
#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/people/borrower_account_name.h"
#include "cli/read_password.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/directory_config.h"
#include "process/pair_config.h"
#include "process/pair_protections.h"
#include "process/process_people.h"
#include "process/process_store.h"

enum { PEOPLE_REFUSED = 1, QR_QUIET_ZONE = 4 };

static const char people_usage[] =
    "usage: guzheng people begin --config F --branch BRANCH\n"
    "       guzheng people rescue ACCOUNT --config F\n"
    "       guzheng court people begin|rescue [ACCOUNT] --config F\n"
    "  begin   启用实名管理。运维岗、安全管理员、审计管理员依次输入姓名、工号、登录名、密码，\n"
    "          扫描二维码后输入动态口令。三人完成后立即生效，对备机同样有效，且不能撤销。\n"
    "          中断后可再次执行，已完成的人员无须重复。--branch 为分行名称，如 云汀分行。\n"
    "  rescue  应急重置管理员或负责人的账号。另外两位管理员或负责人依次输入登录名、密码、\n"
    "          动态口令，取得激活码后交给本人。全体人员均会在页面上看到通知。\n"
    "  各项均从标准输入读取，每项一行。\n"
    "退出码：0 完成，1 被拒绝，2 参数错误\n";

struct admin_setup_context {
    const char               *config, *login_to_reset;
    struct staff_organisation organisation;
    struct db                *db;
    struct buf               *why;
};

/* --- Creating the first administrators -------------------------------------------------------- */

static unsigned qr_is_dark_at(const struct qr *qr, int x, int y)
{
    const int width = (int)qr->width;
    return x >= 0 && y >= 0 && x < width && y < width && qr->dark[y * width + x] != 0;
}

/* Draws the QR code in black on white, whatever the terminal's colours, with two rows per line. */
static void show_totp_enrolment_qr(const struct totp_enrolment *shown)
{
    static const char *const blocks[] = {" ", "▀", "▄", "█"};
    const int                end = (int)shown->qr.width + QR_QUIET_ZONE;
    for (int y = -QR_QUIET_ZONE; y < end; y += 2) {
        fputs("\033[30;107m", stdout);
        for (int x = -QR_QUIET_ZONE; x < end; x++)
            fputs(blocks[qr_is_dark_at(&shown->qr, x, y) + 2 * qr_is_dark_at(&shown->qr, x, y + 1)],
                  stdout);
        puts("\033[0m");
    }
    printf("请用手机上的动态口令应用扫码，或手动输入密钥：%s\n", shown->secret);
    (void)fflush(stdout);
}

static enum gz_err prompt_administrator_details(const struct admin_setup_context *o, enum role role,
                                                struct staff_form_answers *out)
{
    static const char *const questions[][2] = {
        {"person", "姓名"}, {"number", "工号"}, {"name", "登录名"}};
    DEFER(json_unref) json_t *body = json_pack("{ss}", "role", role_name(role));
    json_member_set(body, "unit", o->organisation.top_unit);
    for (size_t i = 0; i < COUNT_OF(questions); i++) {
        DEFER(buf_fini) struct buf line = {0};
        TRY(shown_input_read(questions[i][1], &line, o->why));
        json_member_set(body, questions[i][0], buf_bytes(&line));
    }
    return staff_form_read(&o->organisation, ACCOUNT_CREATE_FIRST, body, out, o->why);
}

static enum gz_err prompt_new_password_and_totp(const struct admin_setup_context *o,
                                                struct staff_member              *s,
                                                char hash[PASSWORD_HASH_SIZE])
{
    DEFER(password_input_fini) struct buf password = {0}, repeated = {0}, code = {0};
    struct totp_enrolment                 shown;
    TRY(secret_input_read("新密码", &password, o->why));
    TRY(secret_input_read("确认新密码", &repeated, o->why));
    if (!bytes_eq(buf_bytes(&password), buf_bytes(&repeated)))
        return refuse(o->why, GZ_MALFORMED, "两次输入的密码不一致");
    TRY(staff_password_check_and_hash(o->db, s, buf_bytes(&password), hash, o->why));
    TRY(staff_enrol_totp_secret(s, &shown));
    show_totp_enrolment_qr(&shown);
    TRY(shown_input_read("动态口令", &code, o->why));
    /* Clear the screen, so that the next person cannot see this secret. */
    if (isatty(STDOUT_FILENO) == 1) fputs("\033[H\033[2J\033[3J", stdout);
    if (staff_verify_totp_code(s, buf_bytes(&code), clock_now()) == TOTP_GOOD) return GZ_OK;
    return refuse(o->why, GZ_DENIED, "动态口令不符：请核对手机与服务器的时间，再次执行本命令");
}

static enum gz_err create_first_administrator(const struct admin_setup_context *o, enum role role)
{
    struct staff_form_answers answers;
    struct staff_member       s;
    char                      hash[PASSWORD_HASH_SIZE];
    printf("请%s本人输入，其他人员请回避。\n", role_label(role));
    TRY(prompt_administrator_details(o, role, &answers));
    TRY(staff_prepare_account_for_login_name(o->db, answers.name, answers.person, &s, o->why));
    TRY(prompt_new_password_and_totp(o, &s, hash));
    DEFER(staff_change_context_fini) struct staff_change_context office = {
        .db = o->db, .now = clock_now(), .roster.name = o->organisation.top_unit};
    DB_BEGIN(o->db);
    TRY(staff_change_load_accounts(&office));
    TRY(staff_apply_account_event(&office, &s, answers.event, o->why));
    TRY(staff_password_store(o->db, &s, hash, office.now));
    TRY(audit_command(o->db, answers.name, "account.begin", answers.name, NULL));
    return db_commit(o->db);
}

/* Turns on real-name staff accounts by setting `people: named` in the configuration file. The file
 * keeps its other lines, its mode and its owner, and stays unchanged if the result would be
 * invalid. */
static enum gz_err require_real_name_accounts_in_config(const struct config *config)
{
    const struct config_source        source = config_source(config);
    DEFER(config_free) struct config *checked = NULL;
    DEFER(buf_fini) struct buf        old = {0}, text = {0}, defects = {0};
    char                              path[PATH_MAX];
    struct stat                       was;
    if (realpath(source.path, path) == NULL || stat(path, &was) != 0) return GZ_IO;
    if (geteuid() != 0 && geteuid() != was.st_uid) return GZ_DENIED;
    TRY(file_read(path, CONFIG_FILE_MAX, &old));
    if (!bytes_ends(buf_bytes(&old), BYTES_LIT("\n"))) TRY(buf_add_byte(&old, '\n'));
    for (struct bytes rest = buf_bytes(&old), line; bytes_take_line(&rest, &line);) {
        if (bytes_starts(line, BYTES_LIT("people:"))) continue;
        TRY(buf_add(&text, line));
        TRY(buf_add_byte(&text, '\n'));
    }
    TRY(buf_add_str(&text, "people: named\n"));
    TRY(config_decode(buf_bytes(&text), path, ".", source.rows, source.rows_n, &checked, &defects));
    TRY(file_replace(path, buf_bytes(&text), was.st_mode & ACCESSPERMS));
    return chown(path, was.st_uid, was.st_gid) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err create_initial_administrators(const struct admin_setup_context *o,
                                                 const struct config              *config)
{
    static const enum role roles[] = {ROLE_OPERATOR, ROLE_SECURITY, ROLE_AUDITOR};
    DEFER(staff_change_context_fini) struct staff_change_context office = {.db = o->db};
    TRY(staff_change_load_accounts(&office));
    for (size_t i = 0; i < COUNT_OF(roles); i++) {
        if ((office.roster.roles_ever_used & STEP_BIT(roles[i])) == 0)
            TRY(create_first_administrator(o, roles[i]));
        printf("%s已有账号。\n", role_label(roles[i]));
    }
    TRY(store_that_real_names_are_required(o->db, clock_now()));
    puts("实名管理已启用，无须重启服务。请由安全管理员登录页面，登记各人的培训。");
    if (strcmp(config_text(config, "people"), "named") != 0 &&
        require_real_name_accounts_in_config(config) != GZ_OK)
        return refusef(o->why, GZ_IO, "实名管理已启用，但无法改写 %s：请手工加入 people: named",
                       o->config);
    puts("配置已设为 people: named。");
    if (pair_is_configured(config))
        puts("请执行 configure.yml，把配置复制给备机。不使用 Ansible 的，"
             "请在备机的配置末尾也加入这一行，再先备机后主机重启。");
    return GZ_OK;
}

/* --- Emergency reset of an administrator's account -------------------------------------------- */

static enum gz_err sign_in_approver_of_emergency_reset(const struct admin_setup_context *o,
                                                       struct account                   *approver)
{
    DEFER(password_input_fini) struct buf user = {0}, password = {0}, code = {0};
    TRY(shown_input_read("办理人的登录名", &user, o->why));
    TRY(password_input_read(&password, o->why));
    TRY(shown_input_read("动态口令", &code, o->why));
    const struct credentials c = {buf_bytes(&user), buf_bytes(&password), buf_bytes(&code),
                                  .may_be_expired = true};
    return staff_sign_in(o->db, &c, clock_now(), approver, o->why);
}

static enum gz_err emergency_reset_account(const struct admin_setup_context *o)
{
    DEFER(buf_fini) struct buf reason = {0};
    struct account             two[2];
    struct staff_member        s;
    const enum gz_err          e = staff_account_get(o->db, bytes_str(o->login_to_reset), &s);
    if (e == GZ_MISSING) TRY(buf_addf(o->why, "登录名 %s 不存在", o->login_to_reset));
    TRY(e);
    for (size_t i = 0; i < COUNT_OF(two); i++) TRY(sign_in_approver_of_emergency_reset(o, &two[i]));
    TRY(buf_add_all(&reason, two[0].person, "、", two[1].person, "应急重置了", s.account.person,
                    "的账号。"));
    const struct account_event event = {
        ACCOUNT_EMERGENCY_RESET, .approvers = {bytes_str(two[0].name), bytes_str(two[1].name)}};
    DEFER(staff_change_context_fini) struct staff_change_context office = {
        .db = o->db, .now = clock_now(), .reason = buf_bytes(&reason)};
    DB_BEGIN(o->db);
    TRY(staff_change_load_accounts(&office));
    TRY(staff_account_get(o->db, bytes_str(o->login_to_reset), &s));
    TRY(staff_apply_account_event(&office, &s, event, o->why));
    for (size_t i = 0; i < COUNT_OF(two); i++)
        TRY(audit_command(o->db, two[i].name, "account.rescue", o->login_to_reset, NULL));
    TRY(db_commit(o->db));
    const struct staff_invitation *given = (const void *)office.invitations.p;
    printf("请交给%s本人，7 日内在登录页面激活。激活码：%s\n", s.account.person, given->code);
    return GZ_OK;
}

/* --- The entry point of guzheng people -------------------------------------------------------- */

static enum gz_err create_or_reset_administrators(struct admin_setup_context o)
{
    DEFER(config_free) struct config                            *config = NULL;
    DEFER(db_close) struct db                                   *db = NULL;
    DEFER(encrypted_stores_close) struct opened_encrypted_stores vaults = {0};
    const bool                                                   is_court = o.organisation.is_court;
    TRY(config_read(o.config, is_court ? court_config : bank_config,
                    is_court ? court_config_n : bank_config_n, &config, o.why));
    if (is_court && process_lacks_database(config))
        return refuse(o.why, GZ_MISSING, "受理平台尚未生成主密钥：请先启动一次，再执行本命令");
    TRY(process_open_database(config, &db, o.why));
    bool is_named;
    TRY(process_people_are_named(config, db, &is_named));
    if (o.login_to_reset != NULL && !is_named)
        return refuse(o.why, GZ_DENIED, "尚未启用实名管理：请用 guzheng account password 重设密码");
    if (o.login_to_reset != NULL)
        TRY(pair_protections_adopt_in_command(config, &(struct pair_demands){0}, o.why));
    TRY(encrypted_stores_open(config, db, &vaults, o.why));
    TRY(process_set_totp_issuer(config));
    real_name_login_configure(true, vaults.list[SIDE_IDENTITY]);
    o.db = db;
    if (o.login_to_reset == NULL) return create_initial_administrators(&o, config);
    TRY(ldap_config_apply(config));
    return emergency_reset_account(&o);
}

static int run_admin_setup_command(struct staff_organisation organisation, int argc, char **argv)
{
    DEFER(buf_fini) struct buf  why = {0};
    struct admin_setup_context  o = {.organisation = organisation, .why = &why};
    bool                        is_help = false;
    const char                 *branch = NULL;
    const struct command_option options[] = {
        {"config", .text = &o.config},
        {"branch", .text = &branch, .is_refused = organisation.is_court},
        {"help", .flag = &is_help, .stops_parsing = true},
        {0}};
    const bool is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(people_usage, stdout) < 0;
    if (branch != NULL) o.organisation.top_unit = form_trim_whitespace(bytes_str(branch));
    const bool begins =
        optind + 1 == argc && strcmp(argv[optind], "begin") == 0 && o.organisation.top_unit.n > 0;
    if (optind + 2 == argc && strcmp(argv[optind], "rescue") == 0)
        o.login_to_reset = argv[optind + 1];
    if (!is_good || o.config == NULL || (!begins && o.login_to_reset == NULL))
        return print_usage_and_fail(people_usage);
    const enum gz_err e = create_or_reset_administrators(o);
    if (e == GZ_OK) return STATUS_OK;
    const struct bytes cause =
        why.n > 0 ? form_trim_whitespace(buf_bytes(&why)) : bytes_str(error_text(e));
    fprintf(stderr, "guzheng people: %.*s\n", (int)cause.n, (const char *)cause.p);
    return PEOPLE_REFUSED;
}

int command_people(int argc, char **argv)
{
    return run_admin_setup_command((struct staff_organisation){0}, argc, argv);
}

int command_court_people(int argc, char **argv)
{
    return run_admin_setup_command(
        (struct staff_organisation){.is_court = true, .top_unit = BYTES_LIT(COURT_HOUSE)}, argc,
        argv);
}
