#include "process/pair_synced_files.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "app/operation/backup_file_plan.h"
#include "base/refusal.h"
#include "host/file.h"
#include "log/policies.h"
#include "process/court_config.h"
#include "process/pair_config.h"

struct synced_file_list {
    struct buf *lines;
    /* The active/standby pair's shared folder; "" on a single machine. */
    char        shared_folder[PATH_MAX];
};

/* Makes a path absolute and removes its empty, "." and ".." components. Links are kept, because the
 * other machine needs each file under the name that the configuration uses. */
static enum gz_err normalise_path(const char *path, char out[PATH_MAX])
{
    out[0] = 0;
    if (path[0] != '/' && getcwd(out, PATH_MAX) == NULL) return GZ_IO;
    size_t n = strcmp(out, "/") == 0 ? 0 : strlen(out);
    for (const char *at = path; *at != 0; at += *at == '/') {
        const size_t part = strcspn(at, "/");
        const bool   is_dots = part <= 2 && strspn(at, ".") == part;
        if (n + 1 + part >= PATH_MAX) return GZ_LIMIT;
        if (is_dots && part == 2 && n > 0) n = (size_t)(strrchr(out, '/') - out);
        if (!is_dots) n += (size_t)snprintf(out + n, PATH_MAX - n, "/%.*s", (int)part, at);
        out[n] = 0;
        at += part;
    }
    return GZ_OK;
}

static bool is_path_on_sync_list(const struct synced_file_list *list, const char *path)
{
    struct bytes rest = buf_bytes(list->lines);
    for (struct bytes line; bytes_take_line(&rest, &line);)
        if (bytes_eq(line, bytes_str(path))) return true;
    return false;
}

static enum gz_err add_file_to_sync_list(struct synced_file_list *list, const char *configured_path)
{
    const size_t n = strlen(list->shared_folder);
    char         path[PATH_MAX];
    TRY(normalise_path(configured_path, path));
    if (n > 0 && strncmp(path, list->shared_folder, n) == 0 && (path[n] == '/' || path[n] == 0))
        return GZ_OK;
    if (access(path, F_OK) != 0 || is_path_on_sync_list(list, path)) return GZ_OK;
    return buf_add_all(list->lines, path, "\n");
}

static enum gz_err add_file_in_same_folder_to_sync_list(struct synced_file_list *list,
                                                        const char *file, const char *name)
{
    char folder[PATH_MAX], path[PATH_MAX];
    TRY(path_join(file, "..", folder, sizeof folder));
    TRY(path_join(folder, name, path, sizeof path));
    return add_file_to_sync_list(list, path);
}

/* Parses the configuration file both as a bank's and as a court platform's, and keeps the result
 * with fewer errors. Only errors in path settings make the call fail. */
static enum gz_err read_bank_or_court_config(const char *path, struct config **out, struct buf *why)
{
    DEFER(buf_fini) struct buf as_bank = {0}, as_court = {0};
    const struct buf          *defects = &as_bank;
    enum gz_err e = config_read_partly(path, bank_config, bank_config_n, out, &as_bank);
    DEFER(config_free) struct config *other = NULL;
    if (e == GZ_OK) e = config_read_partly(path, court_config, court_config_n, &other, &as_court);
    if (e == GZ_OK && as_court.n < as_bank.n) {
        config_free(out);
        *out = other;
        other = NULL;
        defects = &as_court;
    }
    for (size_t i = 0; e == GZ_OK && i < config_source(*out).rows_n; i++) {
        const struct config_row *r = &config_source(*out).rows[i];
        if (r->type == CONFIG_PATH && config_is_refused(*out, r->name)) e = GZ_MALFORMED;
    }
    if (e == GZ_OK) return GZ_OK;
    TRY(buf_add(why, buf_bytes(defects)));
    return refuse(why, e, "--config 须是银行或法院受理平台的配置，且其中的路径有效\n");
}

enum gz_err pair_synced_files_list(const char *config_path, struct buf *out, struct buf *why)
{
    DEFER(config_free) struct config *c = NULL;
    struct synced_file_list           list = {.lines = out};
    TRY(read_bank_or_court_config(config_path, &c, why));
    const struct config_source        source = config_source(c);
    const enum backed_up_process_type role =
        source.rows == court_config ? BACKUP_COURT : BACKUP_BANK;
    if (pair_is_configured(c)) TRY(normalise_path(pair_state_folder(c), list.shared_folder));
    TRY(add_file_to_sync_list(&list, config_path));
    for (const struct config_row *r = source.rows; r < source.rows + source.rows_n; r++)
        if (pair_setting_is_synced_file_path(c, r))
            TRY(add_file_to_sync_list(&list, config_text(c, r->name)));
    for (size_t i = 0; backup_plan_nth_extra_config_file_name(role, i) != NULL; i++)
        TRY(add_file_in_same_folder_to_sync_list(&list, config_path,
                                                 backup_plan_nth_extra_config_file_name(role, i)));
    return add_file_in_same_folder_to_sync_list(&list, config_text(c, "genesis"), POLICIES_FILE);
}
