#include "process/bank_litigation.h"

#include <string.h>

#include "app/litigation/suit/suit_settings.h"
#include "process/pages.h"
#include "process/process_store.h"
#include "robot/flow_shelf.h"

static enum gz_err open_for_page(void *ctx, struct db **out, struct buf *why)
{
    const struct bank_litigation *x = ctx;
    TRY(process_open_database(x->config, out, why));
    db_write_by(*out, x->writer);
    return GZ_OK;
}

/* Pages work beside the local socket, and beside one another. */
static enum gz_err open_pool(struct bank_litigation *x)
{
    struct litigation_pool_options o = {
        .common = x->site.l, .n = PAGES_THREADS, .open_ctx = x, .open = open_for_page};
    o.common.db = NULL;
    o.common.fonts = NULL;
    return litigation_pool_new(&o, &x->site.pages);
}

/* What the page of suits lists, kept ready beside those who draft. */
static enum gz_err open_list(struct bank_litigation *x, struct buf *why)
{
    struct litigation l = x->site.l;
    if (config_integer(x->config, "pages_port") == 0) return GZ_OK;
    TRY(process_open_database(x->config, &x->listing, why));
    TRY(process_open_database(x->config, &x->screening, why));
    db_write_by(x->screening, x->writer);
    l.db = x->screening;
    TRY(suit_board_new(l.bank, x->listing, &x->page.board));
    return screening_job_open(&l, x->page.board, &x->job);
}

/* Scanned papers are read beside all others. */
static enum gz_err open_reader(struct bank_litigation *x, struct buf *why)
{
    const struct recognition_options o = {config_text(x->config, "recognition"),
                                          config_text(x->config, "recognition_rules")};
    struct litigation                l = x->site.l;
    if (x->job == NULL) return GZ_OK;
    TRY(process_open_database(x->config, &x->scans, why));
    db_write_by(x->scans, x->writer);
    l.db = x->scans;
    return recognition_job_open(&l, &o, &x->page.halt, &x->reader);
}

enum gz_err bank_litigation_open(const struct config *config, const struct bank *bank,
                                 struct db *writer, void *ctx, void (*recorded)(void *ctx),
                                 struct bank_litigation *out, struct buf *why)
{
    const char *path = config_text(config, "suits");
    (void)pthread_mutex_init(&out->site.lock, NULL);
    out->page.site = &out->site;
    scan_halt_init(&out->page.halt);
    if (path[0] == 0) return GZ_OK;
    TRY(suit_settings_read(path, &out->settings, why));
    TRY(fonts_open(NULL, &out->fonts, why));
    TRY(process_open_database(config, &out->db, why));
    db_write_by(out->db, writer);
    TRY(suit_settings_tell(out->settings, bank, out->db));
    DEFER(buf_fini) struct buf defects = {0};
    (void)!flow_shelf_open(config_text(config, "flows"), &out->flows, &defects);
    out->site.l =
        (struct litigation){.bank = bank,
                            .db = out->db,
                            .fonts = out->fonts,
                            .settings = out->settings,
                            .terms = out->flows == NULL ? NULL : flow_shelf_terms(out->flows),
                            .has_court = config_text(config, "court_url")[0] != 0,
                            .ctx = ctx,
                            .recorded = recorded};
    out->config = config;
    out->writer = writer;
    TRY(open_list(out, why));
    TRY(open_reader(out, why));
    return open_pool(out);
}

struct bytes bank_litigation_house(void *l, const struct account *who)
{
    const struct bank_litigation *x = l;
    const json_t *branches = json_object_get(x->settings, "branches"), *row, *found = NULL;
    size_t        i;
    json_array_foreach(branches, i, row) {
        const char *own = json_string_value(json_object_get(row, "sub_branch"));
        if (found == NULL || (own != NULL && strcmp(own, who->branch) == 0)) found = row;
    }
    const char *name = json_string_value(json_object_get(found, "lender"));
    return bytes_str(name == NULL ? "银行工作台" : name);
}

void bank_litigation_close(struct bank_litigation *l)
{
    litigation_pool_free(&l->site.pages);
    recognition_job_close(&l->reader);
    db_close(&l->scans);
    screening_job_close(&l->job);
    suit_board_free(&l->page.board);
    db_close(&l->screening);
    db_close(&l->listing);
    db_close(&l->db);
    if (l->fonts != NULL) fonts_close(&l->fonts);
    flow_shelf_close(&l->flows);
    json_decref(l->settings);
    scan_halt_fini(&l->page.halt);
    *l = (struct bank_litigation){0};
}
