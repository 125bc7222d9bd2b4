#include "process/bank_litigation.h"

#include <string.h>

#include "app/litigation/import/import_desk.h"
#include "app/litigation/settings/settings_file_errors.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/settings_rows.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/self_signed.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/parallel_work.h"
#include "jobs/case_import_job.h"
#include "process/process_config.h"
#include "process/reminder_ways.h"
#include "robot/flow_library.h"

static enum gz_err read_seal_service_token(const char *path, struct buf *out, struct buf *why)
{
    if (path[0] == 0) return GZ_OK;
    const enum gz_err e = file_read(path, SEAL_TOKEN_MAX, out);
    while (out->n > 0 && out->p[out->n - 1] <= ' ') out->n--;
    if (e == GZ_OK && out->n > 0 && text_is_plain(buf_bytes(out))) return GZ_OK;
    return buf_add_str(why, "seal_token_file 无法读取：文件内容须为签章服务提供的令牌，且仅一行\n");
}

enum gz_err bank_seal_service_open(const struct config *config, struct official_seal_config *s,
                                   struct buf *why)
{
    DEFER(buf_fini) struct buf of_roots = {0};
    const char  *url = config_text(config, "seal_url"), *roots = config_text(config, "seal_roots");
    const size_t before = why->n;
    s->is_required = url[0] != 0 || process_is_set(config, "seal_required");
    if (url[0] == 0) return GZ_OK;
    if (roots[0] == 0 || !bytes_starts(bytes_str(url), BYTES_LIT("http://")))
        TRY(buf_add_str(why, "seal_url 须以 http:// 开头（经本机网关），"
                             "并在 seal_roots 写明印章证书的根证书\n"));
    s->url = url;
    s->timeout_ms = (unsigned)config_integer(config, "seal_within");
    TRY(read_seal_service_token(config_text(config, "seal_token_file"), &s->token, why));
    if (signature_roots_open(roots, &s->roots, &of_roots) != GZ_OK) {
        TRY(buf_add_str(why, "seal_roots 须是印章证书的根证书（文件或目录）："));
        TRY(buf_add(why, buf_bytes(&of_roots)));
    }
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

void bank_seal_service_close(struct official_seal_config *s)
{
    signature_roots_close(&s->roots);
    wiped_buf_fini(&s->token);
}

static void fill_one_list_cache(void *ctx, size_t, size_t which)
{
    enum { COUNT_MS = 5000 };
    const struct litigation_pages_context *page = ctx;
    const struct date                      today = date_in_beijing(clock_now());
    if (which == 0) (void)!deadline_cache_refresh(page->days, today, COUNT_MS, &(bool){false});
    else (void)!suit_list_cache_refresh(page->board);
}

/* Warms the caches of the deadline list and the suit list side by side, within a time limit. Errors
 * are ignored so that the server still starts; a background job finishes the work and reports
 * errors. */
static void fill_deadline_and_suit_list_caches(struct litigation_pages_context *page)
{
    const struct parallel_work work = {2, page, .parallel_step = fill_one_list_cache};
    if (page->board != NULL) parallel_work_run(&work, work.piece_count);
}

static void wake_import_draft_jobs(void *ctx)
{
    const struct bank_litigation *x = ctx;
    job_wake(x->small_drafts);
    job_wake(x->large_drafts);
}

/* Screening and deadline calculation always run. The in-memory suit list, the search index and OCR
 * are needed only with a web UI. */
static enum gz_err start_litigation_jobs(const struct config             *config,
                                         const struct litigation_context *l,
                                         struct bank_litigation          *x)
{
    TRY(scan_batch_queue_new(x->site.pool, &x->seals.scan_batches));
    x->sealing.scan_batches = x->seals.scan_batches;
    const bool has_pages = config_integer(config, "pages_port") != 0;
    if (has_pages) TRY(suit_list_cache_new(l->bank, &x->page.board));
    if (has_pages) TRY(review_queue_new(x->page.board, &x->page.review_queue));
    TRY(deadline_cache_new(l->bank, &x->page.days));
    fill_deadline_and_suit_list_caches(&x->page);
    struct litigation_context with_pool = *l;
    with_pool.pool = x->site.pool;
    TRY(JOB_OPEN(screening_job, l->bank, &x->job, .litigation = with_pool,
                 .suit_list = x->page.board, .days = x->page.days));
    TRY(import_desk_new(&x->imports.desk));
    TRY(JOB_OPEN(case_import_job, l->bank, &x->case_imports, x->site.pool, x->imports.desk));
    if (!has_pages) return GZ_OK;
    TRY(JOB_OPEN(import_draft_job, l->bank, &x->small_drafts, x->site.pool, x->imports.desk,
                 LANE_OF_SMALL));
    TRY(JOB_OPEN(import_draft_job, l->bank, &x->large_drafts, x->site.pool, x->imports.desk,
                 LANE_OF_LARGE));
    TRY(job_open(&loan_index_job, l->bank, NULL, &x->index));
    return JOB_OPEN(recognition_job, l->bank, &x->reader, .litigation = *l,
                    .engine = config_text(config, "recognition"),
                    .rules = config_text(config, "recognition_rules"),
                    .piles = x->seals.scan_batches, .halt = &x->page.ocr_stall);
}

/* Logs unknown fields in the settings file. They are only warnings, so that existing files keep
 * working. */
static enum gz_err warn_of_unknown_fields(const char *path, const json_t *file)
{
    DEFER(buf_fini) struct buf lines = {0};
    TRY(settings_report_unknown_fields(path, file, &lines));
    for (struct bytes rest = buf_bytes(&lines), line; bytes_take_line(&rest, &line);)
        log_line(LOG_WARNING, "suits", "%.*s", (int)line.n, (const char *)line.p);
    return GZ_OK;
}

static enum gz_err load_suit_settings(const char *path, const struct bank *bank,
                                      struct settings_shelf **out, struct buf *why)
{
    DEFER(json_unref) json_t *file = NULL;
    if (path[0] != 0) TRY(suit_settings_read(path, &file, why));
    if (path[0] != 0) TRY(warn_of_unknown_fields(path, file));
    DB_SESSION(db, bank->pool);
    TRY(suit_settings_warn_of_unknown_contract_nos(file, bank, db));
    const enum gz_err e = settings_shelf_open(bank, db, file, out);
    if (e == GZ_CORRUPT) (void)buf_add_str(why, "网页上保存的设置无法打开：请从备份恢复数据库\n");
    return e;
}

enum gz_err bank_litigation_open(const struct config *config, const struct bank *bank, void *ctx,
                                 void (*recorded)(void *ctx), struct bank_litigation *out,
                                 struct buf *why)
{
    const char *path = config_text(config, "suits");
    (void)pthread_mutex_init(&out->site.lock, NULL);
    out->page.bank = bank;
    out->page.site = &out->site;
    out->settings_page.needs_timestamps =
        policy_is_self_signed(bank->policy) && config_text(config, "tsa_url")[0] == 0;
    out->imports =
        (struct import_site){&out->page, .ctx = out, .on_new_draft = wake_import_draft_jobs};
    record_counts_cache_init(&out->page.record_counts);
    response_cache_init(&out->page.answers);
    ocr_stall_reason_init(&out->page.ocr_stall);
    stamping_page_init(&out->seals, &out->page);
    TRY(load_suit_settings(path, bank, &out->shelf, why));
    const bool has_settings =
        path[0] != 0 || settings_version_number(settings_shelf_now(out->shelf)) > 0;
    if (!has_settings && config_integer(config, "pages_port") == 0) return GZ_OK;
    TRY(bank_seal_service_open(config, &out->sealing, why));
    DEFER(buf_fini) struct buf defects = {0};
    (void)!flow_library_open(config_text(config, "flows"), &out->flows, &defects);
    const struct litigation_context l = {
        .bank = bank,
        .settings_store = out->shelf,
        .terms = out->flows == NULL ? NULL : flow_library_suit_term_translations(out->flows),
        .sealing = &out->sealing,
        .has_court = config_text(config, "court_url")[0] != 0,
        .delivers_records = process_is_set(config, "deliver_records"),
        .ctx = ctx,
        .on_new_records = recorded};
    const enum gz_err e = litigation_pool_new(&l, &out->site.pool, why);
    if (e == GZ_OK) return start_litigation_jobs(config, &l, out);
    if (has_settings || e != GZ_MISSING) return e;
    /* Missing fonts only disable suits, because a bank that only records evidence needs none. */
    log_line(LOG_WARNING, "suits", "no suits on the pages: %.*s", (int)why->n, (char *)why->p);
    return GZ_OK;
}

enum gz_err bank_litigation_remind(const struct config *config, struct bank_litigation *l,
                                   struct buf *why)
{
    TRY(reminder_channels_read_config(config, &l->channels, why));
    if (!reminder_channels_are_configured(&l->channels)) return GZ_OK;
    if (l->page.days == NULL)
        return refuse(why, GZ_MISSING, "本机无法办理诉讼，因此无期限可提醒：原因见上一行日志");
    l->page.has_reminders = true;
    const struct staff_reminder_context r = {l->page.bank, l->page.days, &l->channels, l,
                                             .bank_name_of_unit = bank_litigation_house};
    return JOB_OPEN(reminder_job, l->page.bank, &l->reminders, .reminding = r);
}

struct bytes bank_litigation_house(void *l, struct bytes unit)
{
    const json_t      *settings = settings_shelf_now(((const struct bank_litigation *)l)->shelf);
    const struct bytes found = settings_lender_of_unit(settings, unit);
    return found.n == 0 ? BYTES_LIT("银行工作台") : found;
}

void bank_litigation_close(struct bank_litigation *l)
{
    job_close(&l->small_drafts);
    job_close(&l->large_drafts);
    job_close(&l->case_imports);
    import_desk_free(&l->imports.desk);
    job_close(&l->reminders);
    reminder_channels_fini(&l->channels);
    job_close(&l->index);
    job_close(&l->reader);
    job_close(&l->job);
    stamping_page_fini(&l->seals);
    litigation_pool_free(&l->site.pool);
    bank_seal_service_close(&l->sealing);
    review_queue_free(&l->page.review_queue);
    suit_list_cache_free(&l->page.board);
    deadline_cache_free(&l->page.days);
    flow_library_close(&l->flows);
    settings_shelf_close(&l->shelf);
    record_counts_cache_fini(&l->page.record_counts);
    response_cache_fini(&l->page.answers);
    ocr_stall_reason_fini(&l->page.ocr_stall);
    *l = (struct bank_litigation){0};
}
