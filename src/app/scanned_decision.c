#include "app/scanned_decision.h"

#include "base/wiped_buf.h"
#include "core/crypto/hash.h"
#include "document/recognition/read_scan_of_stamped_page.h"
#include "host/host.h"
#include "host/turn.h"

/* Somebody is waiting, so of a long scan only the heading and the last pages are read. */
enum { FIRST_PAGES = 2, LAST_PAGES = 10, TEXTS_KEPT = 4 };

static struct {
    pthread_mutex_t lock;
    const char     *folder;
    struct kept_text {
        struct hash file;
        struct buf  text;
    } kept[TEXTS_KEPT];
    size_t next;
} scans = {PTHREAD_MUTEX_INITIALIZER, .folder = ""};

void scanned_decision_set_models(const char *folder)
{
    scans.folder = folder;
}

static enum gz_err recognise_pages(struct bytes file, struct buf *text)
{
    DEFER(recognition_close) struct recognition_engine *engine = NULL;
    DEFER(buf_fini) struct buf                          why = {0};
    unsigned                                            n = 0;
    TRY(recognition_open(scans.folder, 1, &engine, &why));
    TRY(stamped_scan_count_pages(file, &n));
    for (unsigned i = 0; i < n; i++) {
        DEFER(stamped_page_scan_fini) struct stamped_page_scan page = {0};
        if (i < FIRST_PAGES || i + LAST_PAGES >= n)
            TRY(read_text_and_seal_from_scanned_page(engine, file, i, &page));
        TRY(buf_add(text, buf_bytes(&page.text)));
        TRY(buf_add_byte(text, '\f'));
    }
    return GZ_OK;
}

enum gz_err scanned_decision_read(struct bytes file, struct buf *text)
{
    DEFER(buf_fini) struct buf why = {0};
    if (recognition_check_installed(scans.folder, &why) != GZ_OK) return GZ_OK;
    const struct hash hash = hash_of(SUITE_GM, file);
    TURN_TAKE(scans.lock);
    for (const struct kept_text *k = scans.kept; k < scans.kept + TEXTS_KEPT; k++)
        if (bytes_eq(BYTES_OF(k->file.b), BYTES_OF(hash.b)))
            return buf_add(text, buf_bytes(&k->text));
    struct kept_text *kept = &scans.kept[scans.next++ % TEXTS_KEPT];
    wiped_buf_fini(&kept->text);
    *kept = (struct kept_text){0};
    const enum gz_err e = recognise_pages(file, &kept->text);
    if (e == GZ_BUSY || e == GZ_MEMORY) return e;
    if (e != GZ_OK) {
        log_line(LOG_WARNING, "recognition", "a scanned decision is not read: %s", err_name(e));
        return GZ_OK;
    }
    kept->file = hash;
    return buf_add(text, buf_bytes(&kept->text));
}
