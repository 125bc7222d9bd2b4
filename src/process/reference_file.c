#include "process/reference_file.h"

#include <limits.h>
#include <stdlib.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "process/pair_config.h"

enum { FILE_MODE = 0644 }; /* The service must be able to read what root has stored. */

enum gz_err reference_file_read(const struct config *c, struct buf *text,
                                struct reference_data *out, struct buf *why)
{
    /* The dates were checked when the text was stored, and a clock may be set back. */
    const struct date any_day = {REFERENCE_YEAR_FIRST + REFERENCE_YEARS, 1, 1};
    char              path[PATH_MAX];
    TRY(path_join(pair_state_folder(c), REFERENCE_DATA_FILE, path, sizeof path));
    const enum gz_err e = file_read(path, REFERENCE_FILE_MAX, text);
    if (e != GZ_OK && e != GZ_MISSING) return refusef(why, e, "%s 无法读取，请检查权限", path);
    return reference_data_decode(buf_bytes(text), any_day, out, why);
}

static enum gz_err check_nothing_is_lost(const struct config *c, const struct reference_data *next,
                                         struct buf *why)
{
    static const char remedy[] = "请在 guzheng reference show 输出的内容之后添加，再整份导入";
    DEFER(buf_fini) struct buf text = {0}, damage = {0};
    struct reference_data      stored;
    if (reference_file_read(c, &text, &stored, &damage) != GZ_OK) return GZ_OK;
    for (int i = 0; i < REFERENCE_YEARS; i++)
        if (stored.has_year[i] && !next->has_year[i])
            return refusef(why, GZ_CONFLICT, "缺少已导入的 %d 年节假日安排：%s",
                           REFERENCE_YEAR_FIRST + i, remedy);
    if (next->quotes_n >= stored.quotes_n) return GZ_OK;
    return refusef(why, GZ_CONFLICT, "缺少已导入的 LPR：%s", remedy);
}

enum gz_err reference_file_replace(const struct config *c, struct bytes text, struct buf *why)
{
    struct reference_data next;
    char                  path[PATH_MAX];
    if (text.n == 0) return refuse(why, GZ_MALFORMED, "文件是空的，请核对文件名");
    TRY(reference_data_decode(text, date_in_beijing(clock_now()), &next, why));
    TRY(check_nothing_is_lost(c, &next, why));
    TRY(path_join(pair_state_folder(c), REFERENCE_DATA_FILE, path, sizeof path));
    const enum gz_err e = file_replace(path, text, FILE_MODE);
    return e == GZ_OK ? e : refusef(why, e, "%s 无法写入：请先启动一次服务，并检查权限", path);
}

/* Earlier versions stay allocated and linked, because readers take no lock. */
static enum gz_err install_stored_data(const struct config *c)
{
    static struct reference_version {
        struct reference_data     data;
        struct reference_version *earlier;
    } * newest;
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    struct reference_data      data;
    TRY(reference_file_read(c, &text, &data, &why));
    if (data.version == reference_data_now()->version) return GZ_OK;
    if (text.n == 0) return GZ_MISSING;
    struct reference_version *added = malloc(sizeof *added);
    if (added == NULL) return GZ_MEMORY;
    *added = (struct reference_version){data, newest};
    newest = added;
    reference_data_install(&added->data);
    char day[DATE_TEXT_SIZE];
    log_line(LOG_INFO, "reference", "data in force holidays_until=%d lpr_until=%s",
             reference_data_last_year(&data), date_encode(reference_data_last_lpr_day(&data), day));
    return GZ_OK;
}

static int64_t watch_reference_file(void *config)
{
    const struct date today = date_in_beijing(clock_now());
    alarm_set_if(ALARM_REFERENCE_DATA, "file", install_stored_data(config) != GZ_OK);
    alarm_set_if(ALARM_REFERENCE_DATA, "holidays",
                 reference_data_missing_year(reference_data_now(), today) != 0);
    return ALARM_PROBE_MS;
}

enum gz_err reference_file_watch(struct config *c, struct worker **out)
{
    (void)watch_reference_file(c);
    return worker_start(watch_reference_file, c, out);
}
