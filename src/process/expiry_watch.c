#include "process/expiry_watch.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/beijing.h"
#include "document/signature/signature_roots.h"
#include "host/host.h"
#include "host/metric_registry.h"
#include "host/worker.h"
#include "process/gateway_folder.h"
#include "process/process_config.h"

enum { EXPIRY_WHAT_MAX = 60, EXPIRY_POLL_MS = 60 * 1000, ENDLESS_YEAR = 9000 };

const struct config_row expiry_fields[EXPIRY_FIELDS] = {
    {.name = "what",
     .type = CONFIG_STRING,
     .min = 1,
     .max = EXPIRY_WHAT_MAX,
     .sentence = "名称，如 安全评估；将出现在告警和消息中，请勿填写人名"},
    {.name = "until",
     .type = CONFIG_STRING,
     .max = DATE_TEXT_SIZE - 1,
     .preset = "",
     .sentence = "有效的最后一日，如 2027-02-22"},
    {.name = "certificate",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "或者：X.509 证书的文件，如网关或电子印章的；到期日从中读出"},
};

struct expiry_watch {
    const struct config       *config;
    bool                       is_at_court;
    struct admitted_filer_keys filers;
    struct worker             *worker;
};

static int64_t end_of_day_unix_time(struct date day)
{
    return beijing_midnight(day).s + INT64_C(24) * 3600;
}

/* Reads the earliest and latest expiry of the certificates at `path`. GZ_MISSING: there are
 * none. */
static enum gz_err read_certificate_expiry_times(const char *path, struct certificate_ends *out)
{
    DEFER(signature_roots_close) struct signature_roots *read = NULL;
    DEFER(buf_fini) struct buf                           why = {0};
    TRY(signature_roots_open(path, &read, &why));
    return signature_roots_ends(read, out);
}

/* Reads when one item of the setting `expires` ends. A certificate chain expires with its earliest
 * certificate. */
static enum gz_err read_setting_expiry(const struct config *item, int64_t *end_s)
{
    const char             *until = config_text(item, "until");
    const char             *path = config_text(item, "certificate");
    struct certificate_ends ends = {0};
    struct date             day;
    TRY(until[0] == 0 ? read_certificate_expiry_times(path, &ends)
                      : date_decode(bytes_str(until), &day));
    *end_s = until[0] == 0 ? ends.first_s : end_of_day_unix_time(day);
    return GZ_OK;
}

/* Whether an entry in the configured list of expiry dates has either a date or a certificate path,
 * but not both. The certificate is not opened, because a bank that is restored on another machine
 * must start without the gateway's certificate. */
static bool has_either_date_or_certificate(const struct config *expiry_setting)
{
    const struct bytes until = bytes_str(config_text(expiry_setting, "until"));
    struct date        day;
    if (config_text(expiry_setting, "certificate")[0] != 0) return until.n == 0;
    return date_decode(until, &day) == GZ_OK;
}

enum gz_err expiry_validate_configured_items(const struct config *config, struct buf *why)
{
    const size_t before = why->n;
    for (size_t i = 0; i < config_count(config, "expires"); i++) {
        const struct config *row = config_map_at(config, "expires", i);
        const char          *item_name = config_text(row, "what");
        if (!has_either_date_or_certificate(row))
            TRY(buf_addf(why,
                         "expires 第 %zu 项：须写 until（如 2027-02-22）或 certificate，"
                         "二者选一\n",
                         i + 1));
        for (size_t k = 0; k < i; k++)
            if (strcmp(config_text(config_map_at(config, "expires", k), "what"), item_name) == 0)
                TRY(buf_addf(why, "expires 中 %s 重复：每项须使用不同的名称\n", item_name));
    }
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

enum gz_err expiry_list_unreadable_certificates(const struct config *config, struct buf *why)
{
    for (size_t i = 0; i < config_count(config, "expires"); i++) {
        const char *path = config_text(config_map_at(config, "expires", i), "certificate");
        struct certificate_ends ends;
        if (path[0] != 0 && read_certificate_expiry_times(path, &ends) != GZ_OK)
            TRY(buf_addf(why, "expires 第 %zu 项的证书 %s 无法读取\n", i + 1, path));
    }
    return GZ_OK;
}

/* Sets the expiry metric for the root certificates in the setting `setting`. The latest expiry
 * counts, because an old root is kept beside its successor. */
static void set_root_certificate_expiry_metric(const struct config *config, const char *setting,
                                               int64_t now_s)
{
    struct certificate_ends ends;
    if (read_certificate_expiry_times(config_text(config, setting), &ends) == GZ_OK)
        metric_set(METRIC_EXPIRES, setting, ends.last_s - now_s);
}

static bool read_gateway_expiry(const char *folder, const char *url, struct certificate_ends *out)
{
    const char *host = url + strlen("https://");
    char        path[PATH_MAX];
    const int   n =
        snprintf(path, sizeof path, "%s/%.*s.crt", folder, (int)strcspn(host, ":/"), host);
    return n < (int)sizeof path && read_certificate_expiry_times(path, out) == GZ_OK;
}

/* A bank alone has no operator who would list its gateway's certificate in `expires`. */
static void set_gateway_expiry_metric(const struct config *config, int64_t now_s)
{
    const char             *url = config_text(config, "pages_url");
    char                    own_folder[PATH_MAX];
    struct certificate_ends ends;
    if (!process_is_set(config, "keeper_file_with_backups")) return;
    if (!bytes_starts(bytes_str(url), BYTES_LIT("https://"))) return;
    (void)snprintf(own_folder, sizeof own_folder, "%s/" GATEWAY_OWN_FOLDER,
                   config_text(config, "folder"));
    if (read_gateway_expiry(own_folder, url, &ends) ||
        read_gateway_expiry(GATEWAY_TLS_FOLDER, url, &ends))
        metric_set(METRIC_EXPIRES, "工作台的证书", ends.first_s - now_s);
}

/* Updates the time-to-expiry metrics for the dates and certificates listed in the setting
 * `expires`, and for the trusted root certificates. An unreadable entry in `expires` counts as
 * expired. */
static void set_configured_expiry_metrics(const struct config *config, int64_t now_s)
{
    for (size_t i = 0; i < config_count(config, "expires"); i++) {
        const struct config *row = config_map_at(config, "expires", i);
        int64_t              end_s = now_s;
        (void)!read_setting_expiry(row, &end_s);
        metric_set(METRIC_EXPIRES, config_text(row, "what"), end_s - now_s);
    }
    set_gateway_expiry_metric(config, now_s);
    set_root_certificate_expiry_metric(config, "tsa_roots", now_s);
    set_root_certificate_expiry_metric(config, "seal_roots", now_s);
}

/* Sets, for each organisation that files suits, the metric of the time until its last key expires.
 * An organisation whose keys have all expired has left, and is not reported. */
static void set_filer_key_expiry_metrics(struct admitted_filer_keys filers, int64_t now_s)
{
    for (const struct admitted_filer_key *a = filers.list; a < filers.list + filers.n; a++) {
        struct date last = a->key.valid_until;
        for (const struct admitted_filer_key *b = filers.list; b < filers.list + filers.n; b++)
            if (strcmp(a->key.key.name, b->key.key.name) == 0 &&
                date_to_days(b->key.valid_until) > date_to_days(last))
                last = b->key.valid_until;
        if (last.year < ENDLESS_YEAR && end_of_day_unix_time(last) > now_s)
            metric_set(METRIC_EXPIRES, a->key.key.name, end_of_day_unix_time(last) - now_s);
        else metric_unset(METRIC_EXPIRES, a->key.key.name);
    }
}

static int64_t update_all_expiry_metrics(void *ctx)
{
    const struct expiry_watch *w = ctx;
    if (w->is_at_court) set_filer_key_expiry_metrics(w->filers, clock_now().s);
    else set_configured_expiry_metrics(w->config, clock_now().s);
    set_root_certificate_expiry_metric(w->config, "message_roots", clock_now().s);
    return EXPIRY_POLL_MS;
}

static enum gz_err start_expiry_watch(struct expiry_watch initial, struct expiry_watch **out)
{
    DEFER(expiry_watch_close) struct expiry_watch *w = malloc(sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    *w = initial;
    TRY(worker_start(update_all_expiry_metrics, w, &w->worker));
    *out = w;
    w = NULL;
    return GZ_OK;
}

enum gz_err expiry_watch_open(const struct config *bank, struct expiry_watch **out)
{
    return start_expiry_watch((struct expiry_watch){.config = bank}, out);
}

enum gz_err expiry_watch_open_for_filer_keys(const struct config       *court,
                                             struct admitted_filer_keys filers,
                                             struct expiry_watch      **out)
{
    return start_expiry_watch(
        (struct expiry_watch){.config = court, .is_at_court = true, .filers = filers}, out);
}

void expiry_watch_close(struct expiry_watch **w)
{
    if (*w == NULL) return;
    worker_stop(&(*w)->worker);
    free(*w);
    *w = NULL;
}
