/* Checks the settings for the directory service that verifies staff passwords, and probes each of
 * its servers. */
#include "cli/operation/config_checks_by_process.h"
#include "process/directory_config.h"

static void check_ldap_servers(const struct config_check_context *c,
                               const struct staff_ldap_config    *d)
{
    for (const struct ldap_server *s = d->servers; s < d->servers + d->servers_n; s++) {
        const char       *cause = NULL;
        const enum gz_err e = ldap_login_test_connection(&d->settings, s, &cause);
        if (e == GZ_MEMORY) *c->is_incomplete = true;
        if (cause != NULL)
            check_report_add_problemf(c, e == GZ_BUSY ? CHECK_UNREACHABLE : CHECK_ERROR, "ldap_url",
                                      "%s:%s %s", s->host, s->port, cause);
    }
    check_report_mark_as_checked(c, "目录服务器");
    check_report_mark_as_skipped(c, "人员能否凭统一身份密码登录");
}

void check_staff_ldap_settings(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct staff_ldap_config   directory;
    if (!ldap_config_is_enabled(c->config)) {
        if (config_count(c->config, "ldap_url") == 0) return;
        check_report_add_problemf(
            c, CHECK_WARNING, "ldap_url",
            "已填写目录服务器，但尚未使用：请在检查通过后加上 staff_passwords: directory");
    }
    const enum gz_err e = ldap_config_read(c->config, &directory, &why);
    check_report_add_if_error(c, "ldap_url", e, &why, "请按 docs/ops/people.md 改正");
    check_report_mark_as_checked(c, "统一身份认证的设置");
    if (e == GZ_OK && !c->is_offline && !config_is_refused(c->config, "ldap_timeout"))
        check_ldap_servers(c, &directory);
    else check_report_mark_as_skipped(c, "目录服务器");
}
