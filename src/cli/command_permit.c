#include "cli/command_permit.h"

#include <stdio.h>

#include "cli/bank_client.h"
#include "cli/kept_session.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "process/process_people.h"

static enum gz_err ask_server_for_permission_to_run_command(const char   *socket,
                                                            const json_t *request, json_t **answer)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    TRY(bank_client_open(socket, &client));
    return bank_client_call(client, "/control/permit", request, answer);
}

enum gz_err command_permit(const struct config *config, struct db *db, enum act act,
                           const char *reason, char user[ACCOUNT_NAME_MAX + 1])
{
    bool is_named;
    user[0] = 0;
    TRY(process_people_are_named(config, db, &is_named));
    if (!is_named) return GZ_OK;
    DEFER(json_unref) json_t *answer = NULL;
    DEFER(json_unref) json_t *request =
        json_pack("{ss ss*}", "act", permission_of(act)->name, "reason", reason);
    TRY(ask_server_for_permission_to_run_command(config_text(config, "socket"), request, &answer));
    (void)snprintf(user, ACCOUNT_NAME_MAX + 1, "%s", json_member_str(answer, "user"));
    return GZ_OK;
}

enum gz_err command_permit_order(const char *socket, struct bytes order, struct bytes reason)
{
    if (!saved_session_token_exists()) return GZ_OK;
    DEFER(json_unref) json_t *answer = NULL;
    DEFER(json_unref) json_t *request =
        json_pack("{ss ss% ss%}", "act", permission_of(ACT_LOAN_ORDER)->name, "order", order.p,
                  order.n, "reason", reason.p, reason.n);
    return ask_server_for_permission_to_run_command(socket, request, &answer);
}
