#include "app/litigation/import/import_desk.h"

#include <stdlib.h>

#include "app/litigation/litigation_context_pool.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/turn.h"

enum {
    DESK_BYTES_MAX = 600 * 1024 * 1024,
    BYTES_PER_ITEM = 4096, /* of a preview, roughly */
    TURN_TAKERS_MAX = 4,   /* Each occupies one of the socket's threads. */
    /* A small draft takes a few seconds at most. */
    SMALL_SHEET_BYTES_MAX = 64 * 1024,
    SMALL_SCANS_MAX = 50,
    SMALL_REVIEW_ITEMS_MAX = 500,
};
#define NO_MEMORY "服务器内存不足，未能完成：请把文件拆分后分批导入，或请运维人员增加内存"
#define BUSY      "其他人的导入正在处理：请过一两分钟再试"

/* The drafts of one upload share its files. Only a job changes them, once, by unpacking. It
 * takes the desk's lock for that. */
struct draft_files {
    struct import_bundle bundle;
    bool                 is_unpacked;
    _Atomic size_t       size;
    unsigned             holders;
};
struct import_desk {
    pthread_mutex_t       lock, turns[DRAFT_LANES];
    _Atomic unsigned      turn_takers;
    _Atomic bool          is_closing;
    struct import_draft  *oldest;
    struct routine_shelf *shelf;
    int64_t               last_number;
};

/* --- holding drafts: the functions up to import_desk_new require the lock --------------------- */

static void release_files(struct draft_files *files)
{
    if (--files->holders > 0) return;
    import_bundle_fini(&files->bundle);
    free(files);
}

static void release_draft(struct import_draft *d)
{
    if (--d->holders > 0) return;
    release_files(d->files);
    json_decref(d->order.choices);
    json_decref(d->survey);
    import_preview_fini(&d->preview);
    buf_fini(&d->why);
    free(d);
}

static void unlink_draft(struct import_draft **link)
{
    struct import_draft *d = *link;
    *link = d->newer;
    d->progress.is_cancelled = true;
    release_draft(d);
}

static struct import_draft **find_link_of_account(struct import_desk *desk, int64_t account_id)
{
    struct import_draft **link = &desk->oldest;
    while (*link != NULL && (*link)->order.account_id != account_id) link = &(*link)->newer;
    return link;
}

static bool has_room_for(const struct import_desk *desk, size_t size)
{
    for (const struct import_draft *d = desk->oldest; d != NULL; d = d->newer)
        size += d->files->size + d->preview_bytes;
    return size <= DESK_BYTES_MAX;
}

/* The oldest finished drafts give way. */
static bool make_room_for(struct import_desk *desk, size_t size)
{
    for (struct import_draft **link = &desk->oldest; !has_room_for(desk, size);) {
        if (*link == NULL) return false;
        if ((*link)->stage >= DRAFT_READY) unlink_draft(link);
        else link = &(*link)->newer;
    }
    return true;
}

static struct draft_files *take_over_files(struct import_bundle *bundle)
{
    struct draft_files *files = calloc(1, sizeof *files);
    if (files == NULL) return NULL;
    *files = (struct draft_files){*bundle, .size = bundle->size, .holders = 1};
    *bundle = (struct import_bundle){0};
    return files;
}

/* A ZIP may hold any number of scans. Unpacking moves no files from the small lane to the large
 * one, so two jobs never unpack the same files. */
static enum draft_lane choose_lane(const struct draft_order *order, const struct import_bundle *b)
{
    size_t sheet_bytes = 0;
    if (order->reviewed.id != 0)
        return order->reviewed.total <= SMALL_REVIEW_ITEMS_MAX ? LANE_OF_SMALL : LANE_OF_LARGE;
    POOL_EACH(file, b->files) {
        if (file->role != BUNDLED_SCAN) sheet_bytes += file->content.n;
        else if (bytes_starts(file->content, BYTES_LIT("PK"))) return LANE_OF_LARGE;
    }
    const bool is_small = sheet_bytes <= SMALL_SHEET_BYTES_MAX &&
                          import_bundle_count(b, BUNDLED_SCAN) <= SMALL_SCANS_MAX;
    return is_small ? LANE_OF_SMALL : LANE_OF_LARGE;
}

static enum gz_err make_draft(struct import_desk *desk, const struct draft_order *order,
                              struct draft_files *files, struct import_draft **out)
{
    struct import_draft *d = calloc(1, sizeof *d);
    if (d == NULL) return GZ_MEMORY;
    /* A number from before a restart must not name a new draft. */
    const int64_t now_ms = time_to_ms(clock_now());
    desk->last_number = now_ms > desk->last_number ? now_ms : desk->last_number + 1;
    *d = (struct import_draft){
        desk->last_number, *order,       .bundle = &files->bundle,       .desk = desk,
        .files = files,    .holders = 1, .used_ms = clock_monotonic_ms()};
    d->lane = choose_lane(order, &files->bundle);
    json_incref(order->choices);
    files->holders++;
    *out = d;
    return GZ_OK;
}

static enum gz_err queue_draft(struct import_desk *desk, const struct draft_order *order,
                               struct draft_files *files, struct buf *why)
{
    struct import_draft **link = find_link_of_account(desk, order->account_id);
    if (*link != NULL) unlink_draft(link);
    if (!make_room_for(desk, files->size)) return refuse(why, GZ_BUSY, BUSY);
    return make_draft(desk, order, files, find_link_of_account(desk, order->account_id));
}

enum gz_err import_desk_new(struct import_desk **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    pthread_mutex_init(&(*out)->lock, NULL);
    for (size_t i = 0; i < DRAFT_LANES; i++) pthread_mutex_init(&(*out)->turns[i], NULL);
    return routine_shelf_new(&(*out)->shelf);
}

struct routine_shelf *import_desk_shelf(struct import_desk *desk)
{
    return desk->shelf;
}

void import_desk_free(struct import_desk **desk)
{
    if (*desk == NULL) return;
    while ((*desk)->oldest != NULL) unlink_draft(&(*desk)->oldest);
    routine_shelf_free(&(*desk)->shelf);
    pthread_mutex_destroy(&(*desk)->lock);
    for (size_t i = 0; i < DRAFT_LANES; i++) pthread_mutex_destroy(&(*desk)->turns[i]);
    free(*desk);
    *desk = NULL;
}

enum gz_err import_desk_add(struct import_desk *desk, const struct draft_order *order,
                            struct import_bundle *bundle, struct buf *why)
{
    struct draft_files *files = take_over_files(bundle);
    if (files == NULL) return GZ_MEMORY;
    TURN_TAKE(desk->lock);
    const enum gz_err e = queue_draft(desk, order, files, why);
    release_files(files);
    return e;
}

enum gz_err import_desk_hold_own(struct import_desk *desk, const struct draft_order *order,
                                 struct import_bundle *bundle, struct import_draft **out)
{
    struct draft_files *files = take_over_files(bundle);
    if (files == NULL) return GZ_MEMORY;
    TURN_TAKE(desk->lock);
    const enum gz_err e = make_draft(desk, order, files, out);
    release_files(files);
    return e;
}

enum gz_err import_desk_revise(struct import_draft *earlier, const struct draft_order *order,
                               struct buf *why)
{
    TURN_TAKE(earlier->desk->lock);
    return queue_draft(earlier->desk, order, earlier->files, why);
}

json_t *import_desk_list_uploads(const struct import_draft *draft)
{
    json_t     *paths = json_array();
    const char *last = NULL;
    TURN_TAKE(draft->desk->lock);
    POOL_EACH(file, draft->files->bundle.files) {
        if (last == NULL || strcmp(file->upload, last) != 0)
            (void)json_array_append_new(paths, json_string(file->upload));
        last = file->upload;
    }
    return paths;
}

enum gz_err import_desk_copy_files(const struct import_draft *draft, const char *removed,
                                   const struct import_bundle *added, struct import_bundle *out,
                                   struct buf *why)
{
    TURN_TAKE(draft->desk->lock);
    POOL_EACH(file, draft->files->bundle.files) {
        const bool is_removed = removed[0] != 0 && strcmp(file->upload, removed) == 0;
        if (!is_removed && !import_bundle_has_upload(added, file->upload))
            TRY(import_bundle_add(out, *file, why));
    }
    return GZ_OK;
}

struct import_draft *import_desk_hold(struct import_desk *desk, int64_t account_id)
{
    TURN_TAKE(desk->lock);
    struct import_draft *d = *find_link_of_account(desk, account_id);
    if (d == NULL) return NULL;
    d->holders++;
    d->used_ms = clock_monotonic_ms();
    return d;
}

void import_desk_release(struct import_draft **draft)
{
    if (*draft == NULL) return;
    TURN_TAKE((*draft)->desk->lock);
    release_draft(*draft);
    *draft = NULL;
}

void import_desk_drop(struct import_draft *draft)
{
    TURN_TAKE(draft->desk->lock);
    struct import_draft **link = find_link_of_account(draft->desk, draft->order.account_id);
    if (*link == draft) unlink_draft(link);
}

struct import_draft *import_desk_hold_next(struct import_desk *desk, enum draft_lane lane)
{
    TURN_TAKE(desk->lock);
    const int64_t expired_ms = clock_monotonic_ms() - IMPORT_DRAFT_KEPT_MS;
    for (struct import_draft **link = &desk->oldest; *link != NULL && !desk->is_closing;) {
        struct import_draft *d = *link;
        if (d->used_ms < expired_ms) {
            unlink_draft(link);
        } else if (d->stage == DRAFT_QUEUED && d->lane == lane) {
            d->holders++;
            return d;
        } else {
            link = &d->newer;
        }
    }
    return NULL;
}

void import_desk_cancel_all(struct import_desk *desk)
{
    TURN_TAKE(desk->lock);
    desk->is_closing = true;
    for (struct import_draft *d = desk->oldest; d != NULL; d = d->newer)
        d->progress.is_cancelled = true;
}

/* --- working on one --------------------------------------------------------------------------- */

static enum gz_err unpack_files_of_draft(struct import_draft *d)
{
    DEFER(import_bundle_fini) struct import_bundle other = {0};
    struct draft_files                            *files = d->files;
    if (files->is_unpacked) return GZ_OK;
    d->stage = DRAFT_UNPACKING;
    TRY(import_bundle_unpack(&files->bundle, &d->progress, &other, &d->why));
    const struct import_bundle unpacked = other;
    TURN_TAKE(d->desk->lock);
    other = files->bundle;
    files->bundle = unpacked;
    files->size = unpacked.size;
    files->is_unpacked = true;
    return GZ_OK;
}

static enum gz_err survey_and_preview(struct import_draft *d, struct import_reading *r)
{
    d->progress.total = 0;
    d->stage = DRAFT_READING;
    TRY(import_reading_begin(r, &d->why));
    TRY(import_reading_survey(r, &d->survey));
    const bool has_nothing_to_choose = r->file.sheets.n == 0;
    if (!d->order.wants_preview && !has_nothing_to_choose) return GZ_OK;
    d->stage = DRAFT_CHECKING;
    TRY(import_preview_make(r, d->desk->shelf, &d->progress, &d->preview, &d->why));
    d->preview_bytes = d->preview.items_n * BYTES_PER_ITEM + d->preview.rest.n;
    return GZ_OK;
}

static enum gz_err work_on_upload(struct import_draft *d, const struct litigation_context *l)
{
    DEFER(sheet_choices_fini) struct sheet_choices remembered = {0};
    const struct permission_request                permit =
        account_build_permission_request(&d->order.scope_of, ACT_SUIT_ENTER);
    const struct bytes sub_branch = permission_requester_unit(&permit);
    TRY(unpack_files_of_draft(d));
    TRY(import_storage_recall(l, sub_branch, &remembered));
    DEFER(import_reading_fini) struct import_reading r = {
        l, &d->order.scope_of, d->bundle, d->order.choices, .remembered = &remembered};
    TRY(survey_and_preview(d, &r));
    /* They are remembered before the submission, because a corrected file often comes first. */
    const bool has_chosen = d->order.wants_preview && d->survey != NULL;
    return has_chosen ? import_storage_remember(l, sub_branch, &r.file.choices) : GZ_OK;
}

static enum gz_err work_on_review(struct import_draft *d, const struct litigation_context *l)
{
    DEFER(stored_import_fini) struct stored_import stored = {0};
    const enum gz_err e = import_storage_open(l, &d->order.reviewed, &stored);
    if (e == GZ_MISSING) return refuse(&d->why, e, "该批已批准、退回或失效：请查看导入记录");
    TRY(e);
    import_bundle_fini(&d->files->bundle);
    d->files->bundle = stored.bundle; /* The reviewer may look at its scans. */
    d->files->size = stored.bundle.size;
    stored.bundle = (struct import_bundle){0};
    DEFER(import_reading_fini) struct import_reading r = {l, &d->order.scope_of, d->bundle,
                                                          .choices = stored.choices};
    return survey_and_preview(d, &r);
}

static enum gz_err work_on_draft(struct import_draft *d, const struct litigation_context *l)
{
    TURN_TAKE(d->desk->turns[d->lane]);
    const enum gz_err e = d->order.reviewed.id == 0 ? work_on_upload(d, l) : work_on_review(d, l);
    if (e != GZ_OK) import_preview_fini(&d->preview);
    if (e == GZ_OK || d->why.n > 0 || d->progress.is_cancelled) return e;
    log_line(LOG_WARNING, "suits", "an import's preview failed: %s", err_name(e));
    return refuse(&d->why, e, e == GZ_MEMORY ? NO_MEMORY : error_text(e));
}

enum gz_err import_desk_work_now(struct import_draft *draft, const struct litigation_context *l,
                                 struct buf *why)
{
    const enum gz_err e = ++draft->desk->turn_takers > TURN_TAKERS_MAX
                              ? refuse(&draft->why, GZ_BUSY, BUSY)
                              : work_on_draft(draft, l);
    draft->desk->turn_takers--;
    draft->stage = e == GZ_OK ? DRAFT_READY : DRAFT_FAILED;
    TRY(buf_add(why, buf_bytes(&draft->why)));
    return e;
}

void import_desk_work_on(struct import_draft *draft, struct litigation_pool *pool)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    enum gz_err e = litigation_context_acquire(pool, &l, &draft->why);
    if (e == GZ_OK) e = work_on_draft(draft, l);
    draft->stage = e == GZ_OK ? DRAFT_READY : DRAFT_FAILED;
}
