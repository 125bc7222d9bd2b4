#include "process/directory_config.h"

#include "host/host.h"

bool ldap_config_is_enabled(const struct config *c)
{
    return strcmp(config_text(c, "staff_passwords"), "directory") == 0;
}

enum gz_err ldap_config_read(const struct config *c, struct staff_ldap_config *out,
                             struct buf *defects)
{
    const size_t before = defects->n, n = config_count(c, "ldap_url");
    *out = (struct staff_ldap_config){
        .settings = {.root_certs_file = config_text(c, "ldap_roots"),
                     .bind_name_pattern = config_text(c, "ldap_bind_name"),
                     .search_base = config_text(c, "ldap_search_base"),
                     .search_filter = config_text(c, "ldap_search_filter"),
                     .search_user = config_text(c, "ldap_search_user"),
                     .search_password_file = config_text(c, "ldap_search_password_file"),
                     .timeout_ms = config_integer(c, "ldap_timeout")},
        .guesses = config_integer(c, "ldap_guesses"),
        .guess_window_ms = config_integer(c, "ldap_guess_window")};
    if (n == 0 || n > DIRECTORY_SERVERS_MAX)
        TRY(buf_addf(defects,
                     "ldap_url 须有 1 至 %d 个地址：请填写目录服务器，主备两台机器应相同\n",
                     DIRECTORY_SERVERS_MAX));
    for (size_t i = 0; i < n && i < DIRECTORY_SERVERS_MAX; i++)
        if (ldap_server_parse_url(config_text_at(c, "ldap_url", i), &out->servers[i]) != GZ_OK)
            TRY(buf_addf(defects,
                         "ldap_url 第 %zu 项格式错误：请写成 ldaps://主机:636 或 ldap://主机:389\n",
                         i + 1));
    TRY(ldap_settings_check(&out->settings, defects));
    if (defects->n > before) return GZ_MALFORMED;
    out->servers_n = n;
    return GZ_OK;
}

enum gz_err ldap_config_apply(const struct config *c)
{
    DEFER(buf_fini) struct buf defects = {0};
    struct staff_ldap_config   directory;
    if (!ldap_config_is_enabled(c)) return GZ_OK;
    const enum gz_err e = ldap_config_read(c, &directory, &defects);
    if (e != GZ_MALFORMED) TRY(e);
    for (struct bytes rest = buf_bytes(&defects), line; bytes_take_line(&rest, &line);)
        log_line(LOG_ERROR, "directory", "correct the settings and restart: %.*s", (int)line.n,
                 (const char *)line.p);
    staff_ldap_configure(&directory);
    return GZ_OK;
}
