/* Checks the configuration of a witness (a court's server that cosigns the bank's log) or of a
 * consortium chain node. */
#include <string.h>

#include "cli/operation/check_remote_addresses.h"
#include "cli/operation/check_key_settings.h"
#include "cli/operation/check_paths_and_ports.h"
#include "cli/operation/config_checks_by_process.h"
#include "process/outside_list.h"
#include "process/process_config.h"

static void check_folder_ports_and_clock(const struct config_check_context *c,
                                         enum check_peer_kind               peer_kind,
                                         const struct config_row *rows, size_t n)
{
    check_folder_is_creatable(c, "folder");
    check_listen_address(c, "listen_address");
    check_ports_distinct_and_free(c, rows, n,
                                  is_process_already_listening(c, peer_kind) ? RUN_STATE_RUNNING
                                                                             : RUN_STATE_STOPPED);
    check_clock_is_synchronised(c);
}

/* --- Checking a witness's configuration ------------------------------------------------------- */

struct witnessed_log_genesis_list {
    struct process_genesis list[1 + PROCESS_LOGS_MAX];
};

static void witnessed_log_genesis_list_fini(struct witnessed_log_genesis_list *l)
{
    for (size_t i = 0; i < COUNT_OF(l->list); i++) process_genesis_fini(&l->list[i]);
}

static void check_extra_log_entry_of_witness(const struct config_check_context *item,
                                             struct witnessed_log_genesis_list *logs, size_t i)
{
    const struct genesis *g = check_and_load_genesis_setting(item, &logs->list[i]);
    for (size_t k = 0; k < i && g != NULL; k++)
        if (strcmp(logs->list[k].origin, logs->list[i].origin) == 0)
            check_report_add_problemf(item, CHECK_ERROR, "genesis", "日志 %s 重复配置：请删去一项",
                                      logs->list[i].origin);
    check_peer_responds(item, "url", PEER_LOG, g);
}

void check_witness_config(const struct config_check_context *c)
{
    DEFER(witnessed_log_genesis_list_fini) struct witnessed_log_genesis_list logs = {0};
    const struct genesis *g = check_and_load_genesis_setting(c, &logs.list[0]);
    const bool            is_outside =
        g != NULL && process_is_outside(g, get_valid_setting_text(c, "organisation"));
    check_signing_key_setting(
        c, g,
        (struct key_setting_to_check){"witness_key", KEY_WITNESS,
                                      is_outside ? KEY_NEED_NOT_BE_LISTED : KEY_MUST_BE_LISTED},
        NULL);
    check_folder_ports_and_clock(c, PEER_WITNESS, witness_config, witness_config_n);
    check_peer_responds(c, "log_url", PEER_LOG, g);
    for (size_t i = 0; i < config_count(c->config, "logs"); i++) {
        const struct config_check_context item = check_context_for_list_item(c, "logs", i);
        check_extra_log_entry_of_witness(&item, &logs, i + 1);
    }
}

/* --- Checking a chain node's configuration ---------------------------------------------------- */

static void check_external_witnesses(const struct config_check_context *c, const struct genesis *g)
{
    DEFER(outside_list_fini) struct outside_list list = {0};
    const char                                  *why = "";
    if (outside_list_read(c->config, policy_log(g->policy, 0), &list, &why) != GZ_OK)
        check_report_add_problemf(
            c, CHECK_ERROR, "outside_witnesses",
            "不可用 %s：请每项写成“名称 共签公钥 http://地址:端口”，不以 / 结尾", why);
    else if (list.policy != NULL) check_witnesses_respond(c, "outside_witnesses", list.policy, g);
}

void check_node_config(const struct config_check_context *c)
{
    DEFER(process_genesis_fini) struct process_genesis read = {0};
    const struct genesis                              *g = check_and_load_genesis_setting(c, &read);
    const int64_t keep = config_integer(c->config, "keep_blocks");
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"log_key", KEY_LOG, KEY_MAY_BE_NEWER}, NULL);
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"witness_key", KEY_WITNESS, KEY_MAY_BE_NEWER}, NULL);
    if (keep != 0 && keep < PROCESS_KEEP_BLOCKS_MIN)
        check_report_add_problemf(c, CHECK_ERROR, "keep_blocks",
                                  "数值过小：请填写 0（全部保留），或至少 %d",
                                  PROCESS_KEEP_BLOCKS_MIN);
    check_socket_path_setting(c, "engine_socket");
    check_folder_ports_and_clock(c, PEER_NODE, node_config, node_config_n);
    check_peer_responds(c, "engine_url", PEER_ENGINE, g);
    check_report_mark_as_skipped(c, "共识引擎自身的配置");
    if (g == NULL) return;
    check_external_witnesses(c, g);
    check_member_nodes_respond(c, g);
}
