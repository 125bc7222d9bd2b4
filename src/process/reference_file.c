#include "process/reference_file.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "core/crypto/hash.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "process/pair_config.h"
#include "process/reference_load.h"

enum { FILE_MODE = 0644 }; /* The service must be able to read what root has stored. */

struct reference_version reference_file_version(struct bytes text)
{
    const struct hash        h = hash_of(SUITE_INTL, text);
    struct reference_version version = {0};
    text_to_hex((struct bytes){h.b, REFERENCE_VERSION_DIGITS / 2}, version.text);
    return version;
}

enum gz_err reference_file_read(const struct config *c, struct buf *text,
                                struct reference_data *out, struct buf *why)
{
    char path[PATH_MAX];
    TRY(path_join(pair_state_folder(c), REFERENCE_DATA_FILE, path, sizeof path));
    const enum gz_err e = file_read(path, REFERENCE_FILE_MAX, text);
    if (e != GZ_OK && e != GZ_MISSING) return refusef(why, e, "%s 无法读取，请检查权限", path);
    return reference_data_decode_stored(buf_bytes(text), out, why);
}

enum gz_err reference_file_write(const struct config *c, struct bytes text, struct buf *why)
{
    char path[PATH_MAX];
    TRY(path_join(pair_state_folder(c), REFERENCE_DATA_FILE, path, sizeof path));
    const bool is_done =
        text.n == 0 ? unlink(path) == 0 : file_replace(path, text, FILE_MODE) == GZ_OK;
    return is_done ? GZ_OK : refusef(why, GZ_IO, "%s 无法写入，请检查权限和磁盘", path);
}

/* --- putting the data in force ---------------------------------------------------------------- */

/* Earlier data stay allocated and linked, because readers take no lock. */
static struct installed_reference_data {
    struct reference_data            data;
    struct hash                      text_hash;
    struct installed_reference_data *earlier;
    bool                             is_audited;
}                     *newest;
static struct db_pool *audit_pool;

static enum gz_err install_reference_data(struct bytes text, const struct reference_data *data)
{
    struct installed_reference_data *added = malloc(sizeof *added);
    char                             day[DATE_TEXT_SIZE];
    if (added == NULL) return GZ_MEMORY;
    *added = (struct installed_reference_data){*data, hash_of(SUITE_INTL, text), newest, false};
    newest = added;
    reference_data_install(&added->data);
    if (text.n > 0)
        log_line(LOG_INFO, "reference", "data in force version=%s holidays_until=%d lpr_until=%s",
                 reference_file_version(text).text, reference_data_last_year(data),
                 date_encode(added->data.last_lpr_day, day));
    return GZ_OK;
}

static enum gz_err install_stored_data(const struct config *c)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    struct reference_data      data;
    TRY(reference_file_read(c, &text, &data, &why));
    const struct hash text_hash = hash_of(SUITE_INTL, buf_bytes(&text));
    if (bytes_eq(BYTES_OF(text_hash.b), BYTES_OF(newest->text_hash.b))) return GZ_OK;
    return text.n == 0 ? GZ_MISSING : install_reference_data(buf_bytes(&text), &data);
}

static enum gz_err audit_data_in_force(const struct config *c)
{
    DB_SESSION(db, audit_pool);
    return reference_load_audit_file_without_load(c, db);
}

static int64_t watch_reference_file(void *config)
{
    const struct date today = date_in_beijing(clock_now());
    alarm_set_if(ALARM_REFERENCE_DATA, "file", install_stored_data(config) != GZ_OK);
    alarm_set_if(ALARM_REFERENCE_DATA, "holidays",
                 reference_data_missing_year(reference_data_now(), today) != 0);
    if (!newest->is_audited) newest->is_audited = audit_data_in_force(config) == GZ_OK;
    return ALARM_PROBE_MS;
}

enum gz_err reference_file_watch(struct config *c, struct db_pool *pool, struct worker **out)
{
    audit_pool = pool;
    TRY(install_reference_data(BYTES_LIT(""), reference_data_built_in()));
    (void)watch_reference_file(c);
    return worker_start(watch_reference_file, c, out);
}
