/* The bank's local socket, which routes each command to the part of the process that serves it. */
#pragma once
#include "api/command_socket_auth.h"
#include "api/evidence/control_routes.h"
#include "api/operation/emergency_drill_route.h"
#include "process/bank_operation.h"
#include "process/bank_robots.h"
#include "process/process_audit.h"
#include "process/process_backup.h"

/* The parts of the bank process that serve command-line requests. The caller sets every field
 * except the authentication middleware. The parts must outlive the server. */
struct bank_commands {
    const struct bank                   *bank;
    struct control_site                 *control;
    struct bank_litigation              *litigation;
    struct process_audit                *audit;
    struct bank_robots                  *robots;
    struct process_backup               *backup;
    struct bank_operation               *operation;
    struct emergency_drill_route_context drills;
    struct command_auth_middleware       gate;
};
/* Opens the bank's local command socket. Explains errors on standard error. */
enum gz_err bank_commands_listen(struct bank_commands *c, const struct config *config,
                                 struct http_server **out);
