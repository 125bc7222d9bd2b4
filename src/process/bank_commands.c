#include "process/bank_commands.h"

#include "api/litigation/case_import_routes.h"
#include "api/operation/alarm_control.h"
#include "api/operation/shutdown_evidence_export.h"
#include "api/people/staff_accounts_page.h"
#include "process/process.h"

enum {
    CONTROL_THREADS = 16, /* many, because commands that submit large files can block for minutes */
    CONTROL_BODY_MAX = 64 * 1024,
    /* A command may carry a motion to withdraw a suit, as a file in Base64. */
    CASES_BODY_MAX = 16 * 1024 * 1024,
    IMPORT_BODY_MAX = 96 * 1024 * 1024, /* a sheet in Base64 */
};

static struct bank_commands *cast_to_bank_commands(void *ctx)
{
    return ctx;
}

static enum gz_err handle_general_control_command(void *ctx, const struct http_request *r,
                                                  struct http_reply *reply)
{
    return control_handle(cast_to_bank_commands(ctx)->control, r, reply);
}

static enum gz_err handle_suit_command(void *ctx, const struct http_request *r,
                                       struct http_reply *reply)
{
    return suit_commands_handle_request(&cast_to_bank_commands(ctx)->litigation->site, r, reply);
}

static enum gz_err handle_case_import_command(void *ctx, const struct http_request *r,
                                              struct http_reply *reply)
{
    return case_import_routes_command(&cast_to_bank_commands(ctx)->litigation->imports, r, reply);
}

static enum gz_err handle_audit_log_command(void *ctx, const struct http_request *r,
                                            struct http_reply *reply)
{
    return audit_handle_control_request(&cast_to_bank_commands(ctx)->audit->page, AT_BANK_SOCKET, r,
                                        reply);
}

static enum gz_err handle_robot_command(void *ctx, const struct http_request *r,
                                        struct http_reply *reply)
{
    return robot_handle_bank_socket_request(&cast_to_bank_commands(ctx)->robots->site, r, reply);
}

static enum gz_err handle_backup_command(void *ctx, const struct http_request *r,
                                         struct http_reply *reply)
{
    return backup_handle_request(cast_to_bank_commands(ctx)->backup->desk, AT_BANK_SOCKET, r,
                                 reply);
}

static enum gz_err handle_accounts_import_command(void *ctx, const struct http_request *r,
                                                  struct http_reply *out)
{
    return accounts_handle_import_command(cast_to_bank_commands(ctx)->litigation->shelf, r, out);
}

static enum gz_err handle_compliance_procedure_command(void *ctx, const struct http_request *r,
                                                       struct http_reply *out)
{
    return procedure_handle_socket_command(&cast_to_bank_commands(ctx)->operation->procedures, r,
                                           out);
}

static enum gz_err handle_decommission_export_command(void *ctx, const struct http_request *r,
                                                      struct http_reply *reply)
{
    const struct bank_commands *c = ctx;
    struct process_to_back_up   sealing = backup_runner_get_backup_source(c->backup->desk);
    /* Encrypt the export to the key custodians' public keys. The ordinary backup key is not used,
     * because system operators have access to it. */
    sealing.readers = c->bank->keepers->readers;
    return shutdown_export_handle_request(&c->operation->procedures, &sealing, r, reply);
}

static enum gz_err handle_emergency_drill_command(void *ctx, const struct http_request *r,
                                                  struct http_reply *reply)
{
    return emergency_drill_handle_request(&cast_to_bank_commands(ctx)->drills, r, reply);
}

enum gz_err bank_commands_listen(struct bank_commands *c, const struct config *config,
                                 struct http_server **out)
{
    static const struct http_route control_routes[] = {
        {"POST", "/control/robots", handle_robot_command, ROBOT_BODY_MAX},
        {"POST", "/control/cases", handle_suit_command, CASES_BODY_MAX},
        {"POST", "/control/case-imports", handle_case_import_command, IMPORT_BODY_MAX},
        {"POST", "/control/log", handle_audit_log_command, CONTROL_BODY_MAX},
        {"GET", "/control/alarms", alarm_handle_control_request, 0},
        {"POST", "/control/alarms", alarm_handle_control_request, ALARM_REQUEST_MAX},
        {"POST", "/control/accounts", handle_accounts_import_command, ACCOUNTS_COMMAND_MAX},
        {"POST", "/control/backup", handle_backup_command, BACKUP_BODY_MAX},
        {"POST", "/control/backup/check", handle_backup_command, BACKUP_BODY_MAX},
        {"POST", "/control/export", handle_decommission_export_command, EXIT_EXPORT_REQUEST_MAX},
        {"GET", "/control/drills", handle_emergency_drill_command, 0},
        {"POST", "/control/drills", handle_emergency_drill_command, DRILL_REQUEST_MAX},
        {"POST", "/control/grievances", handle_compliance_procedure_command, PROCEDURE_REQUEST_MAX},
        {"POST", "/control/compensations", handle_compliance_procedure_command,
         PROCEDURE_REQUEST_MAX},
        {"POST", "/control/incidents", handle_compliance_procedure_command, PROCEDURE_REQUEST_MAX},
        {"POST", "/control/exit", handle_compliance_procedure_command, PROCEDURE_REQUEST_MAX},
        {"GET", "/control/", handle_general_control_command, 0},
        {"POST", "/control/", handle_general_control_command, CONTROL_BODY_MAX}};
    DEFER(buf_fini) struct buf none = {0};
    c->gate =
        (struct command_auth_middleware){.listener = AT_BANK_SOCKET,
                                         .pool = c->bank->pool,
                                         .organisation = {c->litigation, bank_litigation_house}};
    const struct http_options local = {.socket_path = config_text(config, "socket"),
                                       .threads = CONTROL_THREADS,
                                       .ctx = c,
                                       .routes = control_routes,
                                       .routes_n = COUNT_OF(control_routes)};
    return process_say("bank", "本机套接字不可用 (socket)",
                       command_auth_open_server(&c->gate, &local, out), &none);
}
