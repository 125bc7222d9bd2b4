#include "cli/operation/init_settings_from_chain_node.h"

#include <limits.h>
#include <stdlib.h>

#include "cli/init_template.h"
#include "host/file.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "process/process.h"
#include "process/process_config.h"
#include "witness/node_choice.h"

static enum gz_err list_chain_node_urls(const struct config *node, const struct policy *policy,
                                        json_t *urls)
{
    int failed = json_array_append_new(
        urls, json_sprintf("http://127.0.0.1:%d", (int)config_integer(node, "listen_port")));
    for (size_t i = 0; i < policy_count_witnesses(policy) && json_array_size(urls) < NODES_MAX;
         i++) {
        struct bytes      url;
        const struct key *member = policy_witness(policy, i, &url);
        if (url.n > 0 && strcmp(member->name, config_text(node, "organisation")) != 0)
            failed |= json_array_append_new(urls, json_stringn((const char *)url.p, url.n));
    }
    return failed ? GZ_MEMORY : GZ_OK;
}

enum gz_err init_add_template_values_from_node(struct init_transaction *r, json_t *values)
{
    DEFER(config_free) struct config                  *node = NULL;
    DEFER(process_genesis_fini) struct process_genesis g = {0};
    DEFER(buf_fini) struct buf                         why = {0};
    DEFER(json_unref) json_t                          *urls = json_array();
    const char                                        *given = json_member_str(values, "node");
    char                                               at[PATH_MAX], path[INIT_PATH_SIZE];
    if (realpath(given, at) == NULL || !init_path_exists(at, "node.yaml"))
        return init_print_error(r, "没有 %s/node.yaml：请先执行 guzheng init-node --join", given);
    TRY(path_join(at, "node.yaml", path, sizeof path));
    if (config_read(path, node_config, node_config_n, &node, &why) != GZ_OK)
        return init_print_error(r, "%.*s", (int)why.n, why.n == 0 ? "" : (const char *)why.p);
    if (config_text(node, "submitted")[0] == 0)
        return init_print_error(r, "%s 须填写 submitted：本进程以该机构的名义发送交易", path);
    TRY(process_read_genesis(config_text(node, "genesis"), &g));
    TRY(list_chain_node_urls(node, g.genesis.policy, urls));
    json_t *more = json_pack(
        "{s:s, s:s, s:o, s:o, s:o, s:o, s:o}", "name", config_text(node, "organisation"), "suite",
        suite_name(g.genesis.suite), "node_urls", quote_value_for_yaml(json_incref(urls)),
        "node_genesis", quote_value_for_yaml(json_string(config_text(node, "genesis"))), "node_key",
        quote_value_for_yaml(json_sprintf("%s/submission.pem", at)), "node_receipt_key",
        quote_value_for_yaml(json_sprintf("%s/receipt.pem", at)), "node_submitted",
        quote_value_for_yaml(json_string(config_text(node, "submitted"))));
    return json_object_update_new(values, more) == 0 ? GZ_OK : GZ_MEMORY;
}
