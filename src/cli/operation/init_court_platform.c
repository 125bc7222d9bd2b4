#include "cli/operation/init_court_platform.h"

#include "app/court/court_filing_rules.h"
#include "base/wiped_buf.h"
#include "cli/init_template.h"
#include "cli/operation/init_master_keys.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "process/court_config.h"

/* The court platform listens on two local ports, at these offsets from the port in --url. If --url
 * is not given, the offsets count from PORT_WITHOUT_URL. */
enum { PLATFORM_AFTER = 1, PAGES_AFTER = 2, PORT_WITHOUT_URL = 18500 };

enum gz_err init_court_platform_add_template_values(struct init_transaction   *r,
                                                    const struct init_options *o, json_t *values)
{
    static const char *const  names[] = {"url", "platform", "pages"};
    struct init_address       own = {.port = PORT_WITHOUT_URL};
    DEFER(json_unref) json_t *more =
        json_pack("{s:s, s:s, s:O*}", "folder", o->folder, "clock-check", "kernel", "packaged",
                  o->uses_package_folders ? json_true() : NULL);
    if (json_object_update_missing(values, more) != 0) return GZ_MEMORY;
    (void)init_address_decode(json_member_str(values, "url"), &own);
    TRY(init_add_url_template_values(values, "url", 0));
    TRY(init_add_url_template_values(values, "platform", own.port + PLATFORM_AFTER));
    TRY(init_add_url_template_values(values, "pages", own.port + PAGES_AFTER));
    return init_check_port_collisions(r, values, names, COUNT_OF(names));
}

/* --- Writing the court's rules for accepting filings ------------------------------------------ */

static const char *court_level_from_name(const char *name)
{
    if (strstr(name, "高级人民法院") != NULL) return "high";
    return strstr(name, "中级") != NULL ? "intermediate" : "basic";
}

/* Adds a court, given as "code=name", to the rules for accepting filings. Its allowed file formats
 * and size limits are copied from the existing court entry `model`. */
static enum gz_err add_court_to_filing_rules(struct init_transaction *r, const char *given,
                                             json_t *model, json_t *rows)
{
    const size_t code = strcspn(given, "=");
    const char  *name = given + code + 1;
    json_t *row = json_pack("{s:s%, s:s, s:s, s:s, s:s}", "code", given, code, "name", name, "tier",
                            court_level_from_name(name), "address", "", "phone", "");
    if (json_array_append_new(rows, row) != 0 || json_object_update_missing(row, model) != 0)
        return GZ_MEMORY;
    JSON_EACH(other, rows)
        if (other != row && (json_member_is(other, "name", name) ||
                             json_member_is(other, "code", json_member_str(row, "code"))))
            return init_print_error(r, "--court %s：代字或名称与前面的重复", given);
    return GZ_OK;
}

/* Writes the platform's built-in rules for accepting filings, with the real courts in place of the
 * fictional ones. */
static enum gz_err write_filing_rules_file(struct init_transaction *r, const json_t *courts,
                                           const char *folder)
{
    const struct bytes        text = court_policies[court_policies_n - 1].content;
    DEFER(json_unref) json_t *rules = json_parse(text);
    DEFER(json_unref) json_t *rows = json_array();
    json_t                   *model = json_array_get(json_object_get(rules, "courts"), 0);
    JSON_EACH(court, courts)
        TRY(add_court_to_filing_rules(r, json_string_value(court), model, rows));
    if (json_object_set(rules, "courts", rows) != 0) return GZ_MEMORY;
    return init_write_json(r, folder, "policies/policy-1.json", rules);
}

/* --- Writing the court platform's folder ------------------------------------------------------ */

static enum gz_err write_case_management_system_files(struct init_transaction *r,
                                                      const char *key_file, const char *folder)
{
    DEFER(buf_fini) struct buf       mapping = {0};
    DEFER(wiped_buf_fini) struct buf key = {0};
    TRY(init_template_fill("case-system-2020.json", NULL, &mapping));
    TRY(init_write_file(r, folder, "case-system.json", buf_bytes(&mapping)));
    if (key_file[0] == 0) return GZ_OK;
    TRY(init_read_file(r, NULL, key_file, &key));
    if (key.n == 0) return init_print_error(r, "%s 为空：其中须为与办案系统约定的密钥", key_file);
    return init_write_secret(r, folder, "case-system.key", buf_bytes(&key));
}

enum gz_err init_court_platform_create_files(struct init_transaction   *r,
                                             const struct init_options *o, const char *folder,
                                             json_t *description)
{
    if (json_object_set(description, "platform", json_object_get(o->values, "platform")) != 0)
        return GZ_MEMORY;
    TRY(init_create_signing_key_file(r, folder, KEY_RECEIPT, description));
    TRY(init_create_signing_key_file(r, folder, KEY_HTTP, description));
    /* The key for the court's electronic seal is always SM2. Banks learn the public key from the
     * platform's published rules. */
    DEFER(json_unref) json_t *seal = json_copy(description);
    json_member_set(seal, "suite", bytes_str(suite_name(SUITE_GM)));
    TRY(init_create_signing_key_file(r, folder, KEY_SEAL, seal));
    TRY(init_write_file(r, folder, "seal.vkey", json_member_bytes(seal, "seal")));
    TRY(write_filing_rules_file(r, json_object_get(o->values, "court"), folder));
    return write_case_management_system_files(r, json_member_str(o->values, "case-system-key"),
                                              folder);
}

enum gz_err init_court_platform_write_config(struct init_transaction *r, const char *folder,
                                             const json_t *filer_keys, json_t *values)
{
    DEFER(buf_fini) struct buf rows = {0}, config = {0};
    JSON_EACH(key, filer_keys) TRY(buf_addf(&rows, "\n  - key: %s", json_string_value(key)));
    TRY(json_put(values, "filers", json_stringn((const char *)rows.p, rows.n)));
    /* The key for the court's electronic seal is optional, because older releases did not create
     * it. */
    if (init_path_exists(folder, "seal.pem")) json_object_set_new(values, "seal", json_true());
    const struct master_key_setup masters = {"court", folder, init_path_exists(folder, "data")};
    TRY(init_master_keys_create(r, &masters, values));
    TRY(render_config_template("court.yaml", values, court_config, court_config_n, &config));
    return init_write_file(r, folder, "config.yaml", buf_bytes(&config));
}
