#include <string.h>
#include <unistd.h>

#include "app/evidence/take_inbox.h"
#include "app/litigation/settings/lacking_settings.h"
#include "app/litigation/settings/settings_file_errors.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/operation/declaration_to_regulator.h"
#include "cli/operation/check_remote_addresses.h"
#include "cli/operation/check_key_settings.h"
#include "cli/operation/check_paths_and_ports.h"
#include "cli/operation/config_checks_by_process.h"
#include "document/font.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/handwritten_json.h"
#include "host/sdf_key.h"
#include "process/bank_calls.h"
#include "process/bank_court.h"
#include "process/bank_litigation.h"
#include "process/bank_phone.h"
#include "process/expiry_watch.h"
#include "process/process_store.h"
#include "store/litigation/setting_change.h"
#include "vault/vault_look.h"

/* --- Checking the settings for recording evidence --------------------------------------------- */

static void check_bank_keys(const struct config_check_context *c, const struct genesis *g)
{
    DEFER(buf_fini) struct buf why = {0};
    struct key                 operators[DESTROY_OPERATORS_MAX];
    size_t                     n = 0;
    const bool                 is_on_chain = get_valid_setting_text(c, "node_url")[0] != 0;
    if (!is_on_chain)
        check_signing_key_setting(
            c, g, (struct key_setting_to_check){"log_key", KEY_LOG, KEY_MUST_BE_LISTED}, NULL);
    check_signing_key_setting(
        c, g,
        (struct key_setting_to_check){"submission_key", KEY_SUBMISSION,
                                      is_on_chain ? KEY_MAY_BE_NEWER : KEY_MUST_BE_LISTED},
        NULL);
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"receipt_key", KEY_RECEIPT, KEY_MUST_BE_LISTED}, NULL);
    check_report_add_if_error(c, "operators",
                              process_read_operators(c->config, operators, &n, &why), &why,
                              "请整行填入 keygen 的输出");
}

static void check_record_kinds_and_field_mappings(const struct config_check_context *c)
{
    DEFER(catalog_close) struct catalog *catalog = NULL;
    DEFER(buf_fini) struct buf           why = {0};
    const char                          *kinds = get_valid_setting_text(c, "kinds"),
               *mappings = get_valid_setting_text(c, "mappings");
    if (kinds[0] == 0 || mappings[0] == 0) return check_report_mark_as_skipped(c, "类别与映射");
    const bool has_kinds = access(kinds, R_OK | X_OK) == 0;
    check_report_add_if_error(
        c, has_kinds ? "mappings" : "kinds", catalog_open(kinds, mappings, &catalog, &why), &why,
        "请按 docs/api/batch-files.md（映射）和 docs/reference/kinds.md（类别）改正；"
        "第一份映射可由 guzheng init-mapping 写出");
    if (has_kinds) check_report_mark_as_checked(c, "类别与映射");
    else check_report_mark_as_skipped(c, "映射（须先有类别）");
}

static void check_root_certificates(const struct config_check_context *c, const char *setting,
                                    struct signature_roots **out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (get_valid_setting_text(c, setting)[0] == 0) return;
    check_report_add_if_error(c, setting,
                              signature_roots_open(get_valid_setting_text(c, setting), out, &why),
                              &why, "请放入根证书（*.pem, *.crt, *.cer），或改正路径");
    check_report_mark_as_checked(c, "根证书");
}

static void check_timestamp_settings(const struct config_check_context *c, const struct genesis *g)
{
    DEFER(signature_roots_close) struct signature_roots *roots = NULL;
    const struct bytes url = bytes_str(get_valid_setting_text(c, "tsa_url"));
    if (url.n == 0) return;
    check_root_certificates(c, "tsa_roots", &roots);
    if (get_valid_setting_text(c, "tsa_roots")[0] == 0)
        check_report_add_problemf(c, CHECK_ERROR, "tsa_url",
                                  "缺少 tsa_roots，不会接受任何时间戳：请填写该机构的根证书");
    if (!bytes_starts(url, BYTES_LIT("http://")))
        check_report_add_problemf(c, CHECK_ERROR, "tsa_url",
                                  "须以 http:// 开头：请填写本机网关的地址，由网关转发");
    else if (roots != NULL && g != NULL) check_timestamp_authority(c, g->suite, roots);
    else check_report_mark_as_skipped(c, "时间戳机构的响应（须先有根证书和创世文件）");
}

static void check_inbox_folder_settings(const struct config_check_context *c)
{
    const char *inbox = get_valid_setting_text(c, "inbox"),
               *done = get_valid_setting_text(c, "inbox_done");
    if (inbox[0] == 0) return;
    check_report_mark_as_checked(c, "收件目录");
    const enum gz_err e = inbox_check(inbox, done);
    if (e == GZ_MISSING && access(inbox, F_OK) != 0)
        check_report_add_problemf(
            c, CHECK_ERROR, "inbox",
            "目录 %s 不存在或无法进入：请建立该目录，并授予银行进程的用户写权限", inbox);
    if (done[0] == 0)
        check_report_add_problemf(c, CHECK_ERROR, "inbox",
                                  "缺少 inbox_done：请填写已受理文件的存放目录");
    else if (e == GZ_MISSING && access(done, F_OK) != 0)
        check_report_add_problemf(
            c, CHECK_ERROR, "inbox_done",
            "目录 %s 不存在或无法进入：请建立该目录，并授予银行进程的用户写权限", done);
    if (e == GZ_MALFORMED)
        check_report_add_problemf(c, CHECK_ERROR, "inbox_done",
                                  "该目录与 inbox 须是同一文件系统上的两个目录：请改正路径");
    if (e == GZ_OK && !inbox_can_move(inbox, done))
        check_report_add_problemf(c, CHECK_ERROR, "inbox",
                                  "文件无法从该目录移至 inbox_done，将不会受理任何文件：%s",
                                  INBOX_MOVE_HINT);
}

static void check_time_of_day_settings(const struct config_check_context *c)
{
    static const char *const rows[] = {"reconcile_at", "files_in_by", "robot_collect_at"};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct bytes text = bytes_str(get_valid_setting_text(c, rows[i]));
        int                minute = 0;
        if (text.n > 0 && time_minute_decode(text, &minute) != GZ_OK)
            check_report_add_problemf(c, CHECK_ERROR, rows[i],
                                      "不是有效的时刻：请写成 HH:MM，如 02:30");
    }
}

/* --- Checking the settings for suits ---------------------------------------------------------- */

/* Reads the changes made on the settings page, and alters nothing. The bank may be running. */
static enum gz_err read_settings_in_force(const struct config_check_context *c, json_t *file,
                                          json_t **out)
{
    DEFER(buf_fini) struct buf                         unheard = {0};
    DEFER(db_close) struct db                         *db = NULL;
    DEFER(vault_close) struct vault                   *vault = NULL;
    DEFER(settings_shelf_close) struct settings_shelf *shelf = NULL;
    DEFER(setting_change_fini) struct setting_change   first = {0};
    struct vault_options                               options[SIDES];
    struct vault_state                                 state;
    const char *database = get_valid_setting_text(c, "database");
    if (store_engine_configured(c->config) == STORE_POSTGRES)
        TRY(c->is_offline ? GZ_BUSY : process_open_store(c->config, DB_LOOK, &db, &unheard));
    else TRY(database[0] == 0 ? GZ_MISSING : db_look(database, DB_OF_BANK, &db, &unheard));
    TRY(setting_change_next(db, &first));
    process_vault_options(c->config, options);
    const struct vault_options *own = &options[SIDE_BUSINESS];
    const bool needs_network = own->master.device != NULL || sdf_key_is_file(own->master.path);
    if (c->is_offline && needs_network) return GZ_BUSY;
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    if (vault_look(own, &state, &vault, &unheard) != GZ_OK) return GZ_DENIED;
    const struct bank bank = {.vault = vault};
    TRY(settings_shelf_open(&bank, db, file, &shelf));
    return json_assign_or_fail_if_null(out, json_deep_copy(settings_shelf_now(shelf)));
}

static void check_settings_in_force(const struct config_check_context *c, const char *path,
                                    json_t *file)
{
    DEFER(json_unref) json_t  *changed = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = read_settings_in_force(c, file, &changed);
    const json_t              *settings = e == GZ_OK ? changed : file;
    if (e != GZ_OK && e != GZ_MISSING)
        check_report_mark_as_skipped(c, "网页上保存的设置（须先能读数据库和主密钥）");
    if (settings == NULL) return;
    check_report_mark_as_checked(c, "诉讼设置");
    *c->is_incomplete |=
        settings_report_missing_or_bad_values(path, settings, clock_now(), &why) != GZ_OK;
    *c->is_incomplete |=
        settings_report_missing_signing_place(path, settings, PLACE_BLANK, &why) != GZ_OK;
    check_report_add_error_lines(c, CHECK_WARNING, "suits", &why, "请补填");
    *c->is_incomplete |=
        settings_report_missing_signing_place(path, settings, PLACE_ABSENT, &why) != GZ_OK;
    check_report_add_error_lines(c, CHECK_HINT, "suits", &why, "请补填");
    *c->is_incomplete |= lacking_settings_describe(settings, &why) != GZ_OK;
    if (why.n > 0)
        check_report_add_problemf(c, CHECK_HINT, "suits",
                                  "尚未填写%.*s，无法起诉：请复核人在网页“设置”中填写", (int)why.n,
                                  (const char *)why.p);
}

static void check_litigation_settings(const struct config_check_context *c)
{
    DEFER(json_unref) json_t  *file = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const char                *path = get_valid_setting_text(c, "suits");
    if (path[0] == 0) return check_settings_in_force(c, path, NULL);
    check_report_mark_as_checked(c, "诉讼设置");
    const enum gz_err e = suit_settings_read(path, &file, &why);
    check_report_add_if_error(c, "suits", e, &why, "请按 docs/dev/litigation.md（Settings）改正");
    /* Invalid settings do not end the check as long as the file is valid JSON, so that all of its
     * errors are reported at once. */
    if (e != GZ_OK && handwritten_json_read_file(path, SUIT_SETTINGS_MAX, &file, &why) != GZ_OK)
        return;
    *c->is_incomplete |= settings_report_unknown_fields(path, file, &why) != GZ_OK;
    check_report_add_error_lines(c, CHECK_ERROR, "suits", &why, "请改正");
    check_settings_in_force(c, path, file);
}

static void check_phone_app_settings(const struct config_check_context *c, const struct genesis *g)
{
    const char *url = get_valid_setting_text(c, "app_url");
    if (url[0] == 0) return;
    if (!is_http_url_without_trailing_slash(url))
        check_report_add_problemf(c, CHECK_ERROR, "app_url", APP_URL_ADVICE);
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"app_key", KEY_HTTP, KEY_NEED_NOT_BE_LISTED}, NULL);
}

static void check_court_connection(const struct config_check_context *c, const struct genesis *g)
{
    DEFER(signer_free) struct signer *signer = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    struct court                      court = {.url = get_valid_setting_text(c, "court_url"),
                                               .base = get_valid_setting_text(c, "court_base")};
    if (court.url[0] == 0) return;
    if (court.base[0] == 0) court.base = court.url;
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"court_key", KEY_HTTP, KEY_NEED_NOT_BE_LISTED},
        &signer);
    court.signer = signer;
    if (g != NULL)
        check_report_add_if_error(c, "court_url",
                                  bank_read_court_public_keys(c->config, g, &court, &why), &why,
                                  "请按法院提供的内容填写");
    if (check_base_url(c, "court_url")) check_court_platform_access(c, &court);
}

static void check_official_seal_service_settings(const struct config_check_context *c)
{
    DEFER(bank_seal_service_close) struct official_seal_config sealing = {0};
    DEFER(buf_fini) struct buf                                 why = {0};
    check_report_add_if_error(c, "seal_url", bank_seal_service_open(c->config, &sealing, &why),
                              &why, "请按 docs/dev/litigation.md（Seals）改正");
    if (sealing.url != NULL) check_report_mark_as_checked(c, "电子签章的设置");
    check_peer_responds(c, "seal_url", PEER_ANY, NULL);
}

static void check_expiry_date_settings(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    check_report_add_if_error(c, "expires", expiry_validate_configured_items(c->config, &why), &why,
                              "请按 docs/ops/monitoring.md 改正");
    *c->is_incomplete |= expiry_list_unreadable_certificates(c->config, &why) != GZ_OK;
    check_report_add_error_lines(c, CHECK_WARNING, "expires", &why,
                                 "请改正路径，否则按已经到期告警");
}

static void check_signed_api_settings(const struct config_check_context *c)
{
    DEFER(bank_calls_close) struct bank_calls calls = {0};
    DEFER(buf_fini) struct buf                why = {0};
    check_report_add_if_error(c, "calls_port", bank_signed_api_configure(&calls, c->config, &why),
                              &why, "请按 docs/ops/callers.md 改正");
}

static void check_customer_website_settings(const struct config_check_context *c)
{
    const char *defect = customer_address_config_error(c->config);
    const char *setting =
        config_line(c->config, "customer_url") > 0 ? "customer_url" : "customer_port";
    if (defect != NULL) check_report_add_problemf(c, CHECK_ERROR, setting, "%s", defect);
    else check_url_is_https(c, "customer_url");
}

static void check_regulatory_declaration_setting(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *declaration = NULL;
    check_report_add_if_error(c, "declaration",
                              regulatory_declaration_read(c->config, &declaration, &why), &why,
                              "请按 docs/ops/compliance.md 改正");
}

static void check_fonts(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct fonts              *fonts = NULL;
    check_report_add_if_error(c, "suits", fonts_open(NULL, &fonts, &why), &why, "请重新安装软件包");
    if (fonts != NULL) fonts_close(&fonts);
    check_report_mark_as_checked(c, "字体");
}

/* --- Running all checks on a bank's configuration --------------------------------------------- */

void check_bank_config(const struct config_check_context *c)
{
    static const char *const                           sockets[] = {"socket", "robot_socket", NULL};
    DEFER(process_genesis_fini) struct process_genesis read = {0};
    DEFER(signature_roots_close) struct signature_roots *roots = NULL;
    const struct genesis *g = check_and_load_genesis_setting(c, &read);
    check_bank_keys(c, g);
    check_databases_and_vaults(c, DB_OF_BANK);
    check_record_kinds_and_field_mappings(c);
    check_root_certificates(c, "signature_roots", &roots);
    check_inbox_folder_settings(c);
    check_time_of_day_settings(c);
    check_litigation_settings(c);
    check_official_seal_service_settings(c);
    check_mail_and_chat_settings(c);
    check_expiry_date_settings(c);
    check_regulatory_declaration_setting(c);
    check_robot_script_files(c);
    check_ocr_settings(c);
    check_fonts(c);
    check_socket_path_setting(c, "socket");
    check_socket_path_setting(c, "robot_socket");
    check_paths_are_distinct(c, sockets);
    check_listen_address(c, "listen_address");
    if (config_integer(c->config, "api_port") != 0) check_listen_address(c, "api_address");
    check_ports_distinct_and_free(c, bank_config, bank_config_n, probe_process_run_state(c));
    check_signed_api_settings(c);
    check_web_ui_url_setting(c);
    check_staff_ldap_settings(c);
    check_reference_data(c);
    check_customer_website_settings(c);
    check_clock_is_synchronised(c);
    if (get_valid_setting_text(c, "node_url")[0] != 0) check_node_urls_respond(c, g);
    else if (g != NULL) check_witnesses_respond(c, "genesis", g->policy, g);
    else check_report_mark_as_skipped(c, "各法院的响应（须先有创世文件）");
    check_court_connection(c, g);
    check_phone_app_settings(c, g);
    check_timestamp_settings(c, g);
}
