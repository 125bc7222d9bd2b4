#include "cli/operation/init_running_log.h"

#include "cli/init_address.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_roster.h"
#include "log/policies.h"

bool init_running_log_is_in(const char *folder)
{
    return init_path_exists(folder, POLICIES_FILE);
}

static bool has_own_history(const struct process_genesis *g)
{
    DEFER(policies_free) struct policies *policies = NULL;
    DEFER(buf_fini) struct buf            memory = {0};
    const size_t                          room = policy_arena_size(g->earlier.n);
    struct policy_history                 history;
    const char                           *why = NULL;
    if (g->earlier.n == 0 || policies_new(buf_bytes(&g->wire), &policies, &why) != GZ_OK ||
        policies_add_earlier(policies, buf_bytes(&g->earlier), &why) != GZ_OK ||
        buf_reserve(&memory, room) != GZ_OK)
        return false;
    struct arena arena = {.p = memory.p, .cap = room};
    return policy_history_decode(buf_bytes(&g->earlier), &arena, &history, &why) == GZ_OK &&
           history.n == g->genesis.continues.policy_version &&
           bytes_eq(history.versions[history.n - 1].text, g->genesis.policy_text);
}

static bool has_described_key(const struct genesis *g, const json_t *own, const char *field)
{
    struct key key;
    return key_decode(json_member_bytes(own, field), &key) == GZ_OK &&
           process_is_registered(g, &key);
}

static bool has_described_court(const struct genesis *g, const struct policy_roster *roster,
                                const json_t *own)
{
    const struct roster_seat *seat =
        policy_roster_find(roster, json_member_str(own, "organisation"));
    const bool has_platform = json_object_get(own, "platform") != NULL;
    return seat != NULL && bytes_eq(seat->url, json_member_bytes(own, "url")) &&
           has_described_key(g, own, "witness") && has_described_key(g, own, "submission") &&
           (!has_platform || has_described_key(g, own, "receipt"));
}

/* The address goes unescaped into the court's configuration. */
static bool set_bank_values(const struct genesis *g, struct bytes log_url, json_t *values)
{
    struct init_address at;
    json_member_set(values, "log_url", log_url);
    for (const struct genesis_row *row = g->rows; row < g->rows + g->rows_n; row++)
        if (bytes_eq(row->role, BYTES_LIT("bank")))
            json_member_set(values, "filer_name", row->name);
    return init_address_decode(json_member_str(values, "log_url"), &at) && at.way != INIT_TLS;
}

enum gz_err init_running_log_read(struct init_transaction *r, const char *folder, json_t *values,
                                  struct process_genesis *out)
{
    const json_t        *own = json_object_get(values, "member");
    const char          *why = NULL;
    char                 path[INIT_PATH_SIZE];
    struct policy_roster roster;
    TRY(path_join(folder, "genesis.json", path, sizeof path));
    if (process_load_genesis(path, out, &why) != GZ_OK || !has_own_history(out) ||
        policy_roster_decode(out->genesis.policy_text, ROSTER_WITNESSED, &roster) != GZ_OK ||
        !set_bank_values(&out->genesis, roster.log_url, values))
        return init_print_error(
            r, "%s 不是 init-chain --admit 写出的目录，或有文件被改动：请重新取得", folder);
    if (has_described_court(&out->genesis, &roster, own)) return GZ_OK;
    const char *name = json_member_str(own, "organisation");
    return init_print_error(
        r, "共同目录中没有本院 %s 的密钥和地址：请银行以 --admit %s.json 重新生成", name, name);
}

enum gz_err init_running_log_write(struct init_transaction *r, const struct process_genesis *g,
                                   const char *folder)
{
    TRY(init_write_file(r, folder, POLICIES_FILE, buf_bytes(&g->earlier)));
    return init_write_file(r, folder, "genesis.json", buf_bytes(&g->wire));
}
