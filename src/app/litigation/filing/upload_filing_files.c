#include "app/litigation/filing/upload_filing_files.h"

#include <time.h>

#include "app/litigation/filing/filing_encryption.h"
#include "app/loan/verify_evidence.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/parallel_work.h"
#include "host/turn.h"
#include "litigation/court_api_capabilities.h"

enum { DAY_MS = 24 * 3600 * 1000, UPLOAD_GROUP = COURT_SMALL_FILES_MAX };

enum gz_err upload_file_in_chunks(struct court_client *c, struct hash digest, struct bytes content,
                                  size_t chunk_max, struct court_answer *answer, bool *is_complete)
{
    uint64_t offset = 0, received = 0;
    *is_complete = false;
    /* For a file of several chunks, first send an empty PUT request. The court answers with the
     * number of bytes that it has from an earlier attempt, and the upload resumes there. */
    if (content.n > chunk_max)
        TRY(court_upload_file_chunk(c, digest, content.n, 0, (struct bytes){0}, answer, &offset));
    while (offset < content.n) {
        const size_t       n = content.n - offset < chunk_max ? content.n - offset : chunk_max;
        const struct bytes piece = bytes_slice(content, offset, offset + n);
        TRY(court_upload_file_chunk(c, digest, content.n, offset, piece, answer, &received));
        if (answer->outcome != COURT_DONE || received <= offset || received > content.n)
            return GZ_OK;
        offset = received;
    }
    *is_complete = true;
    return GZ_OK;
}

static enum gz_err read_filing_file_content(const struct bank *bank, struct db *db,
                                            const struct filing *f, const struct filing_file *file,
                                            struct buf *out)
{
    if (file->evidence_number[0] == 0) return filing_file_decrypt(bank, db, f, file, out);
    TRY(evidence_read_first_file(bank, db, bytes_str(file->evidence_number), out));
    return hash_eq(hash_of(SUITE_GM, buf_bytes(out)), file->sm3) ? GZ_OK : GZ_CORRUPT;
}

/* Files that are read, uploaded and marked as uploaded together. */
struct file_upload_batch {
    const struct filing_uploader *uploader;
    pthread_mutex_t               pacer_lock;
    _Atomic bool is_stopped; /* a file was not accepted, so no further upload starts */
    size_t       n;
    struct file_upload {
        struct filing_file  file;
        struct buf          content;
        struct court_answer answer;
        enum gz_err         error;
        /* The number of consecutive unanswered requests for this file, continuing from the count of
         * the main court client. */
        unsigned            unanswered_count;
        bool                is_started, is_accepted;
    } uploads[UPLOAD_GROUP];
    struct court_client worker_clients[PARALLEL_THREADS_MAX];
};

static void file_upload_batch_fini(struct file_upload_batch *g)
{
    for (struct file_upload *u = g->uploads; u < g->uploads + UPLOAD_GROUP; u++) {
        filing_file_fini(&u->file);
        buf_fini(&u->content);
        court_answer_fini(&u->answer);
    }
    for (size_t i = 0; i < COUNT_OF(g->worker_clients); i++)
        court_client_close(&g->worker_clients[i]);
}

/* Reads the next files to upload. It stops once they reach UPLOAD_PIECE_MAX bytes, so memory holds
 * at most that much plus one file. */
static enum gz_err read_next_upload_batch(const struct filing *f, int64_t uploaded_since_ms,
                                          struct file_upload_batch *g)
{
    struct db *db = g->uploader->db;
    for (size_t size = 0; g->n < UPLOAD_GROUP && size < UPLOAD_PIECE_MAX; g->n++) {
        struct file_upload *u = &g->uploads[g->n];
        const int64_t       after_id = g->n == 0 ? 0 : g->uploads[g->n - 1].file.id;
        const enum gz_err   e =
            filing_file_next_to_upload(db, f->id, uploaded_since_ms, after_id, &u->file);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(read_filing_file_content(g->uploader->bank, db, f, &u->file, &u->content));
        size += u->content.n;
    }
    return GZ_OK;
}

static int64_t reserve_upload(struct file_upload_batch *g)
{
    TURN_TAKE(g->pacer_lock);
    return request_pacer_reserve(g->uploader->pacer, g->uploader->limits.uploads_per_second,
                                 clock_monotonic_ms());
}

/* Waits until the court's rate limit allows another upload. A refusal would cost more, because it
 * pauses the sender for at least a second and makes it gather its batch of filings again. */
static void wait_for_rate_limit(struct file_upload_batch *g)
{
    const int64_t ms = reserve_upload(g);
    if (ms > 0) (void)nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000}, NULL);
}

static bool is_small_upload(const struct file_upload *u)
{
    return u->content.n > 0 && u->content.n <= COURT_SMALL_FILE_BYTES;
}

/* Uploads the batch's small files, which are mostly certificates, in one request. If that fails,
 * for instance at a gateway that does not know the endpoint, they are uploaded one by one. */
static enum gz_err upload_small_files_together(struct file_upload_batch *g)
{
    DEFER(buf_fini) struct buf                   body = {0};
    DEFER(court_answer_fini) struct court_answer answer = {0};
    struct court_client                         *client = &g->worker_clients[0];
    for (const struct file_upload *u = g->uploads; u < g->uploads + g->n; u++) {
        if (!is_small_upload(u)) continue;
        TRY(buf_add_str(&body, body.n == 0 ? "{\"files\":[\"" : "\",\""));
        TRY(base64_add(BASE64_STD_PADDED, buf_bytes(&u->content), &body));
    }
    if (body.n == 0) return GZ_OK;
    TRY(buf_add_str(&body, "\"]}"));
    wait_for_rate_limit(g);
    client->parent = g->uploader->client;
    TRY(court_client_open(client->parent->court, client));
    TRY(court_api_send_request(client, "/v1/files", "application/json", buf_bytes(&body), &answer));
    if (answer.outcome != COURT_DONE) return GZ_OK;
    for (struct file_upload *u = g->uploads; u < g->uploads + g->n; u++)
        u->is_accepted = is_small_upload(u);
    return GZ_OK;
}

static void upload_one_file_of_batch(void *ctx, size_t worker, size_t index)
{
    struct file_upload_batch  *g = ctx;
    struct file_upload        *u = &g->uploads[index];
    const struct court_client *parent = g->uploader->client;
    struct court_client       *own = &g->worker_clients[worker];
    if (g->is_stopped || u->is_accepted) return;
    wait_for_rate_limit(g);
    if (g->is_stopped) return;
    own->parent = parent;
    own->unanswered_n = parent->unanswered_n;
    u->is_started = true;
    if (own->http == NULL) u->error = court_client_open(parent->court, own);
    if (u->error == GZ_OK)
        u->error = upload_file_in_chunks(own, u->file.sm3, buf_bytes(&u->content),
                                         g->uploader->limits.piece, &u->answer, &u->is_accepted);
    u->unanswered_count = own->unanswered_n;
    if (!u->is_accepted) g->is_stopped = true;
}

/* Uploads the batch's files in parallel. *answer is set as if they had been sent in order: to the
 * court's response to the first file that it did not accept, or else to the last file. */
static enum gz_err upload_file_batch_in_parallel(struct file_upload_batch *g,
                                                 struct court_answer      *answer)
{
    const size_t allowed = g->uploader->limits.uploads, workers = allowed < g->n ? allowed : g->n;
    parallel_work_run(&(struct parallel_work){g->n, g, upload_one_file_of_batch, NULL},
                      workers < PARALLEL_THREADS_MAX ? workers : PARALLEL_THREADS_MAX);
    for (struct file_upload *u = g->uploads; u < g->uploads + g->n; u++) {
        if (!u->is_started) continue;
        TRY(u->error);
        g->uploader->client->unanswered_n =
            u == g->uploads || u->unanswered_count == 0 ? u->unanswered_count : 1;
        court_answer_fini(answer);
        *answer = u->answer;
        u->answer = (struct court_answer){0};
        if (!u->is_accepted) break;
    }
    return GZ_OK;
}

static enum gz_err mark_files_uploaded(struct db *db, const struct file_upload_batch *g,
                                       int64_t now_ms)
{
    DB_BEGIN(db);
    for (const struct file_upload *u = g->uploads; u < g->uploads + g->n; u++)
        if (u->is_accepted) TRY(filing_file_set_uploaded(db, u->file.id, now_ms));
    return db_commit(db);
}

enum gz_err upload_filing_files(const struct filing_uploader *uploader, const struct filing *f,
                                struct court_answer *answer, bool *is_complete)
{
    const int64_t now_ms = clock_now().s * 1000;
    const int64_t since_ms = now_ms - (int64_t)UPLOAD_KEPT_DAYS * DAY_MS;
    *is_complete = true;
    while (*is_complete) {
        DEFER(file_upload_batch_fini) struct file_upload_batch g = {
            .uploader = uploader, .pacer_lock = PTHREAD_MUTEX_INITIALIZER};
        TRY(read_next_upload_batch(f, since_ms, &g));
        if (g.n == 0) return GZ_OK;
        TRY(upload_small_files_together(&g));
        TRY(upload_file_batch_in_parallel(&g, answer));
        TRY(mark_files_uploaded(uploader->db, &g, now_ms));
        *is_complete = !g.is_stopped;
    }
    return GZ_OK;
}
