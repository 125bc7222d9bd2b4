#include "cli/operation/check_database_settings.h"

#include "process/process_store.h"
#include "store/db/db_settings_check.h"

static bool report_database_error_if_any(const struct config_check_context *c, enum gz_err e,
                                         struct buf *why)
{
    if (e == GZ_BUSY)
        check_report_add_error_lines(c, CHECK_UNREACHABLE, "database_url", why,
                                     "请核对地址，并检查主库是否在运行");
    else check_report_add_if_error(c, "database_url", e, why, "请按 docs/ops/postgres.md 改正");
    return e == GZ_OK;
}

bool check_data_is_in_configured_database(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    enum store_engine          engine;
    if (config_is_refused(c->config, "database_url")) return false;
    if (get_valid_setting_text(c, "database_url")[0] == 0 &&
        get_valid_setting_text(c, "database_password_file")[0] != 0)
        check_report_add_problemf(c, CHECK_WARNING, "database_password_file",
                                  "缺少 database_url，该行不生效：请补填地址，或删除该行");
    return report_database_error_if_any(c, store_engine_check(c->config, &engine, &why), &why);
}

bool check_database_server(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0}, defects = {0}, warnings = {0};
    const struct db_server     server = process_database_server(c->config);
    enum gz_err                e = db_validate_login_settings(&server, &why);
    if (e == GZ_OK && !c->is_offline) e = db_settings_check(&server, &defects, &warnings, &why);
    check_report_add_error_lines(c, CHECK_ERROR, "database_url", &defects, "");
    check_report_add_error_lines(c, CHECK_WARNING, "database_url", &warnings, "");
    const bool answers = report_database_error_if_any(c, e, &why) && !c->is_offline;
    (answers ? check_report_mark_as_checked : check_report_mark_as_skipped)(c, "PostgreSQL 的设置");
    return answers;
}

bool read_master_key_states_from_postgres(const struct config_check_context *c,
                                          struct vault_state                 out[SIDES])
{
    DEFER(db_close) struct db *db = NULL;
    DEFER(buf_fini) struct buf why = {0};
    enum gz_err                e = process_open_store(c->config, DB_LOOK, &db, &why);
    if (e == GZ_OK) check_report_mark_as_checked(c, "数据库能否打开");
    for (size_t i = 0; e == GZ_OK && i < SIDES; i++)
        e = vault_state_get(db, (enum vault_side)i, &out[i]);
    return e == GZ_MISSING || report_database_error_if_any(c, e, &why);
}
