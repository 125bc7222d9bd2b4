#include "app/litigation/filing/stamped_scan_upload_queue.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "document/recognition/read_scan_of_stamped_page.h"
#include "document/scan_text_comparison.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"

enum {
    /* A penalty used when choosing the printed page for a scanned sheet. It is added to the
     * distance of a page that belongs to another suit than the neighbouring sheet, so that pages of
     * the same suit always win. */
    OTHER_SUIT = 1000000,
    UNPLACED_MAX = 32,
};

struct page_expected_in_scans {
    /* The page's suit, document and page number, and the state of its best scan so far. */
    struct stamped_document_or_page       stored_scan;
    bool                                  bears_seal;
    struct normalised_text_for_comparison text;
};
struct scan_batch_sheet {
    unsigned                              number; /* position in the scan batch, from 1 */
    struct stamped_page_scan              ocr_result;
    struct normalised_text_for_comparison text;
    /* The sheet's similarity to the printed pages that match it best. */
    unsigned                              best_similarity;
};
/* A scanned sheet that matches exactly one printed page. It serves as a reference point for placing
 * nearby sheets that match several pages. */
struct scanned_sheet_with_known_page {
    unsigned sheet_number; /* the sheet's position in the scan batch; 0: no such sheet */
    size_t   page_index;
};
struct scan_batch_file {
    struct buf content;
    unsigned   sheet_count;
};

struct scan_batch {
    struct scan_batch *next;
    struct account     by;
    char               document_name[PAPER_TITLE_SIZE];
    bool               replaces_seals;
    size_t             suits_n, files_n, size;
    int64_t            suits[SCAN_BATCH_SUITS_MAX];
    struct suit_seal_checklist
                           *motion_documents; /* an owned copy of a motion's documents, or NULL */
    struct scan_batch_file *files;
    unsigned                sheet_count;

    /* The fields from here to `ambiguous_sheets` are used only by the thread that reads the
     * scans. */
    /* prepared_suit_count is the number of suits whose printed pages were added to `pages` so far,
     * and pages_n the number of those pages. */
    size_t                               prepared_suit_count, pages_n;
    struct page_expected_in_scans       *pages;
    struct scanned_sheet_with_known_page anchor;
    /* Scanned sheets that match several pages equally wait here until a later sheet matches exactly
     * one page. */
    size_t                               ambiguous_sheets_n;
    struct scan_batch_sheet              ambiguous_sheets[UNPLACED_MAX];

    /* The remaining fields hold the batch's progress, and are guarded by the lock of the scan batch
     * queue. */
    unsigned   read_sheet_count;
    int64_t    done_ms; /* when reading ended; 0: not finished */
    json_t    *unmatched_sheet_numbers;
    struct buf why;
};

struct scan_batch_queue {
    struct litigation_pool *pool;
    void (*wake)(void *ctx);
    void              *ctx;
    pthread_mutex_t    lock;
    struct scan_batch *first;
};

/* What the background thread needs to match a batch of uploaded scans to printed pages. */
struct scan_matching_thread_context {
    struct scan_batch_queue         *queue;
    struct scan_batch               *batch;
    const struct litigation_context *l;
    struct recognition_engine       *ocr_engine;
};

static void scan_batch_sheet_fini(struct scan_batch_sheet *s)
{
    stamped_page_scan_fini(&s->ocr_result);
    comparable_text_fini(&s->text);
}

/* Wipes and frees everything in the scan batch that holds personal data. The result counters
 * remain. */
static void scan_batch_wipe(struct scan_batch *p)
{
    while (p->files_n > 0) wiped_buf_fini(&p->files[--p->files_n].content);
    while (p->pages_n > 0) comparable_text_fini(&p->pages[--p->pages_n].text);
    while (p->ambiguous_sheets_n > 0)
        scan_batch_sheet_fini(&p->ambiguous_sheets[--p->ambiguous_sheets_n]);
    if (p->motion_documents != NULL) suit_seal_checklist_fini(p->motion_documents);
    free(p->motion_documents);
    free(p->files);
    p->motion_documents = NULL;
    free(p->pages);
    p->files = NULL;
    p->pages = NULL;
}

static void scan_batch_free(struct scan_batch **p)
{
    if (*p == NULL) return;
    scan_batch_wipe(*p);
    json_decref((*p)->unmatched_sheet_numbers);
    buf_fini(&(*p)->why);
    free(*p);
    *p = NULL;
}

/* --- listing the printed pages to which scans are matched ------------------------------------- */

static enum gz_err add_page_expected_in_scans(struct scan_batch              *batch,
                                              struct stamped_document_or_page stored_scan,
                                              struct bytes                    text)
{
    struct page_expected_in_scans *more =
        reallocarray(batch->pages, batch->pages_n + 1, sizeof *more);
    if (more == NULL) return GZ_MEMORY;
    batch->pages = more;
    more[batch->pages_n] = (struct page_expected_in_scans){.stored_scan = stored_scan};
    return normalise_text_for_comparison(text, &more[batch->pages_n++].text);
}

static enum gz_err extract_printed_text(const struct scan_matching_thread_context *w,
                                        const struct document_seal_status *p, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    TRY(document_render_for_sealing(w->l->fonts, p, &pdf));
    return pdf_tool_extract_drawn_text(buf_bytes(&pdf), out);
}

/* Marks where each printed page differs from the document's previous version. The document's pages
 * run from index `first_page` to the end of the batch's list. */
static enum gz_err mark_page_changes_since_last_version(
    const struct scan_matching_thread_context *w, const struct document_seal_status *former,
    size_t first_page)
{
    DEFER(wiped_buf_fini) struct buf                                  lines = {0};
    DEFER(comparable_text_fini) struct normalised_text_for_comparison text = {0};
    TRY(extract_printed_text(w, former, &lines));
    TRY(normalise_text_for_comparison(buf_bytes(&lines), &text));
    for (; first_page < w->batch->pages_n; first_page++)
        TRY(mark_text_changed_since_previous_draft(&w->batch->pages[first_page].text, &text));
    return GZ_OK;
}

/* Adds a document's printed pages to those that the scans are matched against. Pages that already
 * have a good scan are added too. Otherwise a second scan of such a page would be mistaken for a
 * page of another suit. */
static enum gz_err add_expected_pages_of_document(const struct scan_matching_thread_context *w,
                                                  int64_t                            suit_id,
                                                  const struct document_seal_status *p)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct stamped_document_or_page  part = {.suit_id = suit_id, .text_hash = p->text_hash};
    struct document_scan_status      had;
    const bool is_sealed = p->sealed_version.state != SEAL_NONE && !w->batch->replaces_seals;
    if (is_sealed && w->ocr_engine == NULL) return GZ_OK;
    part.belongs_to_motion = w->batch->motion_documents != NULL;
    TRY(document_scan_status_read(w->l->db, suit_id, p->text_hash, &had));
    TRY(extract_printed_text(w, p, &text));
    for (size_t i = 0; i < text.n; i++) part.page_count += text.p[i] == '\f';
    if (part.page_count > PAPER_SHEETS_MAX) return GZ_LIMIT;
    if (part.page_count == 0) return GZ_IO;
    struct bytes rest = buf_bytes(&text);
    unsigned     sealed_page =
        part.page_count; /* the seal is on the last page, unless annexes follow */
    for (part.page = 1; part.page <= part.page_count; part.page++) {
        const size_t n = bytes_find(rest, '\f');
        part.state = is_sealed || had.page_states[part.page] == SHEET_GOOD ? SHEET_GOOD : SEAL_NONE;
        TRY(add_page_expected_in_scans(w->batch, part, bytes_slice(rest, 0, n)));
        if (memmem(rest.p, n, SHEET_SEAL_WORD, strlen(SHEET_SEAL_WORD)) != NULL)
            sealed_page = part.page;
        rest = bytes_slice(rest, n + 1, rest.n);
    }
    w->batch->pages[w->batch->pages_n - part.page_count + sealed_page - 1].bears_seal = true;
    return GZ_OK;
}

static enum gz_err add_expected_pages_of_motion(const struct scan_matching_thread_context *w)
{
    struct scan_batch                 *pile = w->batch;
    const struct suit_seal_checklist  *s = pile->motion_documents;
    const struct document_seal_status *only =
        suit_seal_checklist_find_document(s, bytes_str(pile->document_name));
    pile->prepared_suit_count++;
    for (const struct document_seal_status *p = s->documents; p < s->documents + s->n; p++)
        if (pile->document_name[0] == 0 ? p->needs_seal : p == only)
            TRY(add_expected_pages_of_document(w, pile->suits[0], p));
    return GZ_OK;
}

static enum gz_err add_expected_pages_of_next_suit(const struct scan_matching_thread_context *w)
{
    DEFER(suit_fini) struct suit                               s = {0}, former = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0}, before = {0};
    struct scan_batch                                         *pile = w->batch;
    if (pile->motion_documents != NULL) return add_expected_pages_of_motion(w);
    TRY(suit_get_by_id(w->l->db, pile->suits[pile->prepared_suit_count++], &s));
    /* Skip a suit that lost its approval after the upload. */
    if (s.state != SUIT_APPROVED) return GZ_OK;
    TRY(suit_seal_checklist_read(w->l, &s, &seals));
    const struct document_seal_status *only =
        suit_seal_checklist_find_document(&seals, bytes_str(pile->document_name));
    enum gz_err e =
        w->ocr_engine == NULL ? GZ_MISSING : suit_get_last_reviewed_draft(w->l->db, &s, &former);
    if (e == GZ_OK) e = suit_seal_checklist_read(w->l, &former, &before);
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_MALFORMED) return e;
    for (const struct document_seal_status *p = seals.documents; p < seals.documents + seals.n;
         p++) {
        if (pile->document_name[0] == 0 ? !p->needs_seal : p != only) continue;
        const struct document_seal_status *old =
            suit_seal_checklist_find_document(&before, bytes_str(p->name));
        const size_t first = pile->pages_n;
        TRY(add_expected_pages_of_document(w, s.id, p));
        if (old != NULL && !hash_eq(old->text_hash, p->text_hash))
            TRY(mark_page_changes_since_last_version(w, old, first));
    }
    return GZ_OK;
}

/* --- matching and storing a scanned sheet ----------------------------------------------------- */

static enum gz_err mark_sheet_unmatched(const struct scan_matching_thread_context *w,
                                        unsigned                                   sheet_number)
{
    TURN_TAKE(w->queue->lock);
    return json_append(w->batch->unmatched_sheet_numbers, json_integer(sheet_number));
}

/* Compares a scanned sheet's text with that of the printed page. A mismatch is more often an OCR
 * error than a wrong scan, so the sheet is then read again with the more accurate OCR. */
static enum gz_err compare_scan_with_printed_page(const struct scan_matching_thread_context *w,
                                                  const struct page_expected_in_scans       *page,
                                                  struct scan_batch_sheet                   *s,
                                                  struct buf *difference)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison closely = {0};
    const enum gz_err e = scan_compare_with_printed_text(&page->text, &s->text, 1, difference);
    if (e != GZ_MISMATCH) return e;
    difference->n = 0;
    TRY(reread_stamped_page_with_accurate_ocr(w->ocr_engine, &s->ocr_result));
    TRY(normalise_text_for_comparison(buf_bytes(&s->ocr_result.text), &closely));
    const struct normalised_text_for_comparison both[] = {s->text, closely};
    return scan_compare_with_printed_text(&page->text, both, COUNT_OF(both), difference);
}

/* Compares a scanned sheet with the printed page that it matches, and stores the scan, unless that
 * page already has a scan that is at least as good. */
static enum gz_err compare_and_store_scanned_sheet(const struct scan_matching_thread_context *w,
                                                   struct page_expected_in_scans             *page,
                                                   struct scan_batch_sheet                   *s)
{
    DEFER(wiped_buf_fini) struct buf difference = {0};
    const enum gz_err                e =
        w->ocr_engine == NULL ? GZ_OK : compare_scan_with_printed_page(w, page, s, &difference);
    if (e != GZ_OK && e != GZ_MISMATCH) return e;
    const enum official_seal_check_state state = w->ocr_engine == NULL ? SHEET_UNCHECKED
                                                 : e == GZ_MISMATCH    ? SHEET_DIFFERS
                                                 : page->bears_seal && !s->ocr_result.has_seal
                                                     ? SHEET_NO_SEAL
                                                     : SHEET_GOOD;
    if (w->ocr_engine != NULL && page->stored_scan.state != SEAL_NONE &&
        page->stored_scan.state <= state)
        return state == SHEET_DIFFERS ? mark_sheet_unmatched(w, s->number) : GZ_OK;
    page->stored_scan.state = state;
    page->stored_scan.position_in_scan = s->number;
    const struct scanned_sheet kept = {page->stored_scan, buf_bytes(&difference),
                                       buf_bytes(&s->ocr_result.jpeg)};
    return scanned_sheet_store(w->l, &w->batch->by, &kept);
}

/* Returns how many pages lie between `page_index` and the page that the scanned sheet should show
 * if the scans are in printing order. The expected page is counted from `anchor`, a sheet whose
 * page is certain. */
static int64_t distance_from_expected_page(const struct scan_batch             *p,
                                           struct scanned_sheet_with_known_page anchor,
                                           size_t page_index, unsigned sheet_number)
{
    if (anchor.sheet_number == 0) return 2 * (int64_t)OTHER_SUIT;
    const int64_t off = ((int64_t)page_index - (int64_t)anchor.page_index) -
                        ((int64_t)sheet_number - anchor.sheet_number);
    return llabs(off) + (p->pages[page_index].stored_scan.suit_id ==
                                 p->pages[anchor.page_index].stored_scan.suit_id
                             ? 0
                             : OTHER_SUIT);
}

/* Chooses among the printed pages that match a scanned sheet equally. Prefers a page that has no
 * scan yet, then the one closest to the pages of the neighbouring sheets that matched
 * unambiguously. */
static size_t choose_page_for_ambiguous_scan(const struct scan_batch             *p,
                                             const struct scan_batch_sheet       *s,
                                             struct scanned_sheet_with_known_page next)
{
    size_t  best = 0;
    int64_t least = INT64_MAX;
    for (size_t i = 0; i < p->pages_n; i++) {
        if (comparable_text_similarity(&p->pages[i].text, &s->text) != s->best_similarity) continue;
        const int64_t before = distance_from_expected_page(p, p->anchor, i, s->number);
        const int64_t after = distance_from_expected_page(p, next, i, s->number);
        const int64_t distance = (before < after ? before : after) +
                                 (p->pages[i].stored_scan.state == SEAL_NONE ? 0 : 3 * OTHER_SUIT);
        if (distance < least) best = i;
        if (distance < least) least = distance;
    }
    return best;
}

static enum gz_err assign_pages_to_ambiguous_scans(const struct scan_matching_thread_context *w,
                                                   struct scanned_sheet_with_known_page       next)
{
    struct scan_batch *p = w->batch;
    for (size_t i = 0; i < p->ambiguous_sheets_n; i++)
        TRY(compare_and_store_scanned_sheet(
            w, &p->pages[choose_page_for_ambiguous_scan(p, &p->ambiguous_sheets[i], next)],
            &p->ambiguous_sheets[i]));
    while (p->ambiguous_sheets_n > 0)
        scan_batch_sheet_fini(&p->ambiguous_sheets[--p->ambiguous_sheets_n]);
    return GZ_OK;
}

/* Matches a scanned sheet to a printed page by its text, which includes the title, the page number
 * and the suit's names and sums. An ambiguous sheet waits until a later sheet matches exactly one
 * page. */
static enum gz_err match_sheet_to_printed_page(const struct scan_matching_thread_context *w,
                                               struct scan_batch_sheet                   *s)
{
    struct scan_batch                   *p = w->batch;
    struct scanned_sheet_with_known_page found = {.sheet_number = s->number};
    size_t                               alike_n = 0;
    TRY(normalise_text_for_comparison(buf_bytes(&s->ocr_result.text), &s->text));
    if (comparable_text_is_blank(&s->text)) return GZ_OK; /* the blank back of a sheet */
    for (size_t i = 0; i < p->pages_n; i++) {
        const unsigned likeness = comparable_text_similarity(&p->pages[i].text, &s->text);
        if (likeness < s->best_similarity) continue;
        alike_n = likeness == s->best_similarity ? alike_n + 1 : 1;
        s->best_similarity = likeness;
        found.page_index = i;
    }
    if (s->best_similarity < SHEET_ALIKE) return mark_sheet_unmatched(w, s->number);
    if (alike_n > 1) {
        p->ambiguous_sheets[p->ambiguous_sheets_n++] = *s;
        *s = (struct scan_batch_sheet){0};
        return p->ambiguous_sheets_n < UNPLACED_MAX
                   ? GZ_OK
                   : assign_pages_to_ambiguous_scans(w, (struct scanned_sheet_with_known_page){0});
    }
    TRY(assign_pages_to_ambiguous_scans(w, found));
    p->anchor = found;
    return compare_and_store_scanned_sheet(w, &p->pages[found.page_index], s);
}

static enum gz_err ocr_and_match_next_sheet(const struct scan_matching_thread_context *w,
                                            struct buf                                *why)
{
    struct scan_batch                                   *p = w->batch;
    DEFER(scan_batch_sheet_fini) struct scan_batch_sheet s = {.number = p->read_sheet_count + 1};
    const struct scan_batch_file                        *file = p->files;
    unsigned                                             page = p->read_sheet_count;
    if (w->ocr_engine == NULL && p->sheet_count != p->pages_n)
        return refusef(why, GZ_CONFLICT,
                       "需盖章的文书共 %zu 页，扫描件为 %u 页。本机未启用图像识别，"
                       "只能按打印顺序对应：请按顺序单面重新扫描，或逐份上传",
                       p->pages_n, p->sheet_count);
    for (; page >= file->sheet_count; file++) page -= file->sheet_count;
    const enum gz_err e = read_text_and_seal_from_scanned_page(
        w->ocr_engine, buf_bytes(&file->content), page, &s.ocr_result);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return mark_sheet_unmatched(w, s.number);
    TRY(e);
    return w->ocr_engine == NULL
               ? compare_and_store_scanned_sheet(w, &p->pages[p->read_sheet_count], &s)
               : match_sheet_to_printed_page(w, &s);
}

/* --- processing queued scan batches in the background thread ---------------------------------- */

static struct scan_batch *next_unfinished_scan_batch(struct scan_batch_queue *queue)
{
    TURN_TAKE(queue->lock);
    struct scan_batch *p = queue->first;
    while (p != NULL && p->done_ms != 0) p = p->next;
    return p;
}

bool scan_batch_queue_has_work(struct scan_batch_queue *p)
{
    return next_unfinished_scan_batch(p) != NULL;
}

void scan_batch_queue_process_next_step(struct scan_batch_queue   *p,
                                        struct recognition_engine *ocr_engine)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    struct scan_batch *pile = next_unfinished_scan_batch(p);
    if (pile == NULL) return;
    const bool  is_listed = pile->prepared_suit_count == pile->suits_n;
    const bool  is_last = is_listed && pile->read_sheet_count + 1 == pile->sheet_count;
    enum gz_err e = litigation_context_acquire(p->pool, &l, &why);
    const struct scan_matching_thread_context w = {p, pile, l, ocr_engine};
    if (e == GZ_OK)
        e = is_listed ? ocr_and_match_next_sheet(&w, &why) : add_expected_pages_of_next_suit(&w);
    if (e == GZ_OK && is_last)
        e = assign_pages_to_ambiguous_scans(&w, (struct scanned_sheet_with_known_page){0});
    if (e != GZ_OK && why.n == 0) {
        log_line(LOG_ERROR, "seal", "a scanned pile is not read to its end error=%s", err_name(e));
        (void)buf_addf(&why, "扫描件未读取完毕（%s）：请重新上传", error_text(e));
    }
    TURN_TAKE(p->lock);
    pile->read_sheet_count += is_listed && e == GZ_OK;
    if (e == GZ_OK && !is_last) return;
    scan_batch_wipe(pile);
    (void)buf_add(&pile->why, buf_bytes(&why));
    pile->done_ms = clock_monotonic_ms();
}

/* --- adding scan batches to the queue and reporting their progress ---------------------------- */

enum gz_err scan_batch_queue_new(struct litigation_pool *pool, struct scan_batch_queue **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (*out)->pool = pool;
    (void)pthread_mutex_init(&(*out)->lock, NULL);
    return GZ_OK;
}

void scan_batch_queue_free(struct scan_batch_queue **p)
{
    if (*p == NULL) return;
    for (struct scan_batch *one; (one = (*p)->first) != NULL; scan_batch_free(&one))
        (*p)->first = one->next;
    (void)pthread_mutex_destroy(&(*p)->lock);
    free(*p);
    *p = NULL;
}

void scan_batch_queue_set_wake_callback(struct scan_batch_queue *p, void (*wake)(void *ctx),
                                        void                    *ctx)
{
    p->wake = wake;
    p->ctx = ctx;
}

static enum gz_err copy_motion_documents(const struct suit_seal_checklist *from,
                                         struct scan_batch                *p)
{
    p->motion_documents = calloc(1, sizeof *p->motion_documents);
    if (p->motion_documents == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < from->n; i++) {
        struct document_seal_status *to = &p->motion_documents->documents[p->motion_documents->n++];
        *to = from->documents[i];
        to->pdf = (struct buf){0};
        TRY(buf_add(&to->pdf, buf_bytes(&from->documents[i].pdf)));
    }
    return GZ_OK;
}

static enum gz_err copy_scan_upload(const struct scan_batch_upload *o, struct scan_batch *p,
                                    struct buf *why)
{
    assert(o->suits_n > 0 && o->suits_n <= SCAN_BATCH_SUITS_MAX && o->files_n > 0);
    p->by = *o->by;
    p->replaces_seals = o->replaces_seals;
    p->suits_n = o->suits_n;
    memcpy(p->suits, o->suits, o->suits_n * sizeof *o->suits);
    if (o->document_name.n > 0)
        (void)snprintf(p->document_name, sizeof p->document_name, "%.*s", (int)o->document_name.n,
                       o->document_name.p);
    if (o->motion_documents != NULL) TRY(copy_motion_documents(o->motion_documents, p));
    p->unmatched_sheet_numbers = json_array();
    p->files = calloc(o->files_n, sizeof *p->files);
    if (p->files == NULL || p->unmatched_sheet_numbers == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < o->files_n; i++) {
        struct scan_batch_file *f = &p->files[p->files_n++];
        TRY(scan_file_count_pages(o->files[i], &f->sheet_count, why));
        if (f->sheet_count > SCAN_BATCH_SHEETS_MAX - p->sheet_count)
            return refusef(why, GZ_LIMIT, "每次最多上传 %d 页：请分次上传", SCAN_BATCH_SHEETS_MAX);
        TRY(buf_add(&f->content, o->files[i]));
        p->sheet_count += f->sheet_count;
        p->size += f->content.n;
    }
    return GZ_OK;
}

/* Queues the scan batch. It also discards finished scan batches that have expired or belong to the
 * same user, who no longer needs their results. */
static enum gz_err queue_scan_batch(struct scan_batch_queue *queue, struct scan_batch **batch)
{
    TURN_TAKE(queue->lock);
    struct scan_batch **at = &queue->first;
    size_t              size = (*batch)->size;
    while (*at != NULL) {
        struct scan_batch *one = *at;
        const bool         is_old = one->by.id == (*batch)->by.id ||
                                    clock_monotonic_ms() - one->done_ms > SCAN_BATCH_SHOWN_MS;
        size += one->done_ms == 0 ? one->size : 0;
        if (one->done_ms == 0 || !is_old) {
            at = &one->next;
            continue;
        }
        *at = one->next;
        scan_batch_free(&one);
    }
    if (size > SCAN_BATCHES_BYTES_MAX) return GZ_BUSY;
    *at = *batch;
    *batch = NULL;
    return GZ_OK;
}

enum gz_err scan_batch_queue_add_upload(struct scan_batch_queue        *p,
                                        const struct scan_batch_upload *o, struct buf *why)
{
    DEFER(scan_batch_free) struct scan_batch *pile = calloc(1, sizeof *pile);
    if (pile == NULL) return GZ_MEMORY;
    TRY(copy_scan_upload(o, pile, why));
    const enum gz_err e = queue_scan_batch(p, &pile);
    if (e == GZ_BUSY) (void)buf_add_str(why, "待识别的扫描件过多：请几分钟后再上传");
    if (e == GZ_OK) p->wake(p->ctx);
    return e;
}

static bool scan_batch_includes_suit(const struct scan_batch *p, int64_t suit_id)
{
    for (size_t i = 0; i < p->suits_n; i++)
        if (p->suits[i] == suit_id) return true;
    return suit_id == 0;
}

bool scan_batch_queue_has_suit(struct scan_batch_queue *p, int64_t suit_id)
{
    TURN_TAKE(p->lock);
    for (const struct scan_batch *one = p->first; one != NULL; one = one->next)
        if (one->done_ms == 0 && scan_batch_includes_suit(one, suit_id)) return true;
    return false;
}

json_t *scan_batch_queue_progress_json(struct scan_batch_queue *p, int64_t account_id,
                                       int64_t suit_id)
{
    json_t *list = json_array();
    TURN_TAKE(p->lock);
    for (const struct scan_batch *one = p->first; one != NULL; one = one->next) {
        if (one->by.id != account_id || !scan_batch_includes_suit(one, suit_id)) continue;
        if (one->done_ms != 0 && clock_monotonic_ms() - one->done_ms > SCAN_BATCH_SHOWN_MS)
            continue;
        json_array_append_new(
            list, json_pack("{s:i, s:i, s:b, s:o, s:s%}", "sheets", (int)one->sheet_count, "read",
                            (int)one->read_sheet_count, "is_done", one->done_ms != 0, "strangers",
                            json_deep_copy(one->unmatched_sheet_numbers), "why",
                            one->why.n == 0 ? "" : (const char *)one->why.p, one->why.n));
    }
    return list;
}
