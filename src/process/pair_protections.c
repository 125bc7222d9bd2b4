#include "process/pair_protections.h"

#include "base/date.h"
#include "host/config_edit.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "process/pair_config.h"
#include "process/process_store.h"

#define LONG_AGO "2000-01-01"

/* The security settings that must not become weaker when the standby machine takes over. Each row
 * gives a setting's name and the value that disables its protection. */
static const struct {
    const char *name, *off;
} protecting_switches[] = {{"people", "open"},           {"staff_passwords", "local"},
                           {"sandbox", "true"},          {"seal_required", "false"},
                           {"calls_gateway_header", ""}, {"gateway_header", ""}};
/* The settings that list trusted public keys, each with an expiry date. */
static const char *const dated_key_lists[] = {"filers", "identity_keys"};

static bool has_config_setting(const struct config *c, const char *name)
{
    return config_row_named(c, name) != NULL;
}

/* --- Storing this machine's security settings for its peer --------------------------- */

static json_t *key_expiry_dates_to_json(const struct config *c, const char *setting)
{
    json_t *days = json_object();
    for (size_t i = 0; i < config_count(c, setting); i++) {
        const struct config *entry = config_map_at(c, setting, i);
        const char *key = config_text(entry, "key"), *last = config_text(entry, "last_day");
        if (strcmp(last, json_member_str(days, key)) > 0)
            json_member_set(days, key, bytes_str(last));
    }
    return days;
}

static json_t *operator_keys_to_json(const struct config *c)
{
    json_t *keys = json_object();
    for (size_t i = 0; i < config_count(c, "operators"); i++)
        json_object_set_new(keys, config_text_at(c, "operators", i), json_true());
    return keys;
}

enum gz_err pair_protections_publish(struct pg_lease *lease, const struct config *c)
{
    DEFER(json_unref) json_t  *own = json_object();
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < COUNT_OF(protecting_switches); i++) {
        const char *name = protecting_switches[i].name;
        if (has_config_setting(c, name) &&
            strcmp(config_text(c, name), protecting_switches[i].off) != 0)
            json_member_set(own, name, bytes_str(config_text(c, name)));
    }
    if (has_config_setting(c, "seal_url") && config_text(c, "seal_url")[0] != 0)
        json_member_set(own, "seal_required", BYTES_LIT("true"));
    if (has_config_setting(c, "api_port") && config_integer(c, "api_port") == 0)
        json_object_set_new(own, "api_port", json_integer(0));
    if (has_config_setting(c, "operators"))
        json_object_set_new(own, "operators", operator_keys_to_json(c));
    for (size_t i = 0; i < COUNT_OF(dated_key_lists); i++)
        if (has_config_setting(c, dated_key_lists[i]))
            json_object_set_new(own, dated_key_lists[i],
                                key_expiry_dates_to_json(c, dated_key_lists[i]));
    TRY(json_add_text(own, &text));
    TRY(buf_add_byte(&text, 0));
    return pg_lease_publish_security_settings(lease, (const char *)text.p);
}

/* --- Adopting the peer's stricter security settings ---------------------------------- */

struct peer_security_settings_merge_state {
    struct config       *config;
    const json_t        *peer_settings;
    struct pair_demands *peer_demands;
};

static void log_setting_adopted_from_peer(struct peer_security_settings_merge_state *t,
                                          const char                                *name)
{
    log_line(LOG_WARNING, "pair", "the other machine's stricter setting applies setting=%s", name);
    t->peer_demands->is_tightened = true;
}

static enum gz_err enable_security_setting_if_peer_requires(
    struct peer_security_settings_merge_state *t, const char *name, const char *off_value)
{
    const char *demanded = json_string_value(json_object_get(t->peer_settings, name));
    if (demanded == NULL || !has_config_setting(t->config, name) ||
        strcmp(config_text(t->config, name), off_value) != 0)
        return GZ_OK;
    if (strcmp(name, "seal_required") == 0 && config_text(t->config, "seal_url")[0] != 0)
        return GZ_OK;
    log_setting_adopted_from_peer(t, name);
    return config_set_text(t->config, name, demanded);
}

static void disable_api_port_if_disabled_on_peer(struct peer_security_settings_merge_state *t)
{
    if (json_object_get(t->peer_settings, "api_port") == NULL ||
        !has_config_setting(t->config, "api_port") || config_integer(t->config, "api_port") == 0)
        return;
    log_setting_adopted_from_peer(t, "api_port");
    config_set_integer(t->config, "api_port", 0);
}

static void remove_operator_keys_unknown_to_peer(struct peer_security_settings_merge_state *t)
{
    const json_t *keys = json_object_get(t->peer_settings, "operators");
    if (keys == NULL || !has_config_setting(t->config, "operators")) return;
    if (json_object_size(keys) > 0) t->peer_demands->has_operators = true;
    for (size_t i = config_count(t->config, "operators"); i-- > 0;) {
        if (json_object_get(keys, config_text_at(t->config, "operators", i)) != NULL) continue;
        log_setting_adopted_from_peer(t, "operators");
        config_remove_text_at(t->config, "operators", i);
    }
}

/* Merges the public keys configured on the active and standby machines: each key gets the earlier
 * of its two expiry dates. A key that the other machine lacks is marked as expired, because
 * removing it could make the configuration invalid. */
static enum gz_err adopt_earlier_peer_key_expiry_dates(struct peer_security_settings_merge_state *t,
                                                       const char *setting)
{
    const json_t *days = json_object_get(t->peer_settings, setting);
    if (days == NULL || !has_config_setting(t->config, setting)) return GZ_OK;
    for (size_t i = 0; i < config_count(t->config, setting); i++) {
        struct config *entry = config_edit_map_at(t->config, setting, i);
        const char    *last = json_member_str(days, config_text(entry, "key"));
        if (date_decode(bytes_str(last), &(struct date){0}) != GZ_OK) last = LONG_AGO;
        if (strcmp(last, config_text(entry, "last_day")) >= 0) continue;
        log_setting_adopted_from_peer(t, setting);
        TRY(config_set_text(entry, "last_day", last));
    }
    return GZ_OK;
}

enum gz_err pair_protections_adopt(struct pg_lease *lease, struct config *c,
                                   struct pair_demands *out)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(pg_lease_read_peer_security_settings(lease, &text));
    DEFER(json_unref) json_t *others = json_parse(buf_bytes(&text));
    if (others == NULL) return GZ_CORRUPT;
    JSON_EACH(other, others) {
        struct peer_security_settings_merge_state t = {c, other, out};
        for (size_t i = 0; i < COUNT_OF(protecting_switches); i++)
            TRY(enable_security_setting_if_peer_requires(&t, protecting_switches[i].name,
                                                         protecting_switches[i].off));
        for (size_t i = 0; i < COUNT_OF(dated_key_lists); i++)
            TRY(adopt_earlier_peer_key_expiry_dates(&t, dated_key_lists[i]));
        disable_api_port_if_disabled_on_peer(&t);
        remove_operator_keys_unknown_to_peer(&t);
    }
    return GZ_OK;
}

static enum gz_err open_pair_lease_client(const struct config *c, struct pg_lease **out,
                                          struct buf *why)
{
    const struct db_server server = process_database_server(c), own = process_home_server(c);
    struct pair_node       self = {0};
    memcpy(self.installation_id, own.home, sizeof self.installation_id);
    return pg_lease_open(&server, &self, config_integer(c, "lease_time"), out, why);
}

enum gz_err pair_protections_forget_peer(const struct config *c, struct buf *why)
{
    DEFER(pg_lease_close) struct pg_lease *lease = NULL;
    TRY(open_pair_lease_client(c, &lease, why));
    return pg_lease_delete_peer_security_settings(lease);
}

enum gz_err pair_protections_adopt_in_command(struct config *c, struct pair_demands *out,
                                              struct buf *why)
{
    DEFER(pg_lease_close) struct pg_lease *lease = NULL;
    if (!pair_is_configured(c)) return GZ_OK;
    TRY(open_pair_lease_client(c, &lease, why));
    const enum gz_err e = pair_protections_adopt(lease, c, out);
    /* GZ_MISSING only means that no machine has stored its security settings in the database
     * yet. */
    if (e == GZ_OK || e == GZ_MISSING) return GZ_OK;
    TRY(buf_add_all(why, "数据库不可用：", pg_lease_last_error(lease), "\n"));
    return e;
}
