/* Matches uploaded scans of stamped documents to their suits. One upload is a scan batch. Each
 * sheet is read by OCR, matched to a printed page, compared with it and stored
 * (stamped_page_scans.h). A scan batch covers many loans, so no single loan's key could encrypt it.
 * It therefore stays in memory, and must be uploaded again after a restart. */
#pragma once
#include "app/litigation/filing/stamped_page_scans.h"
#include "app/litigation/litigation_context_pool.h"
#include "document/recognition/recognition.h"

enum {
    SCAN_BATCH_SUITS_MAX = 200,
    SCAN_BATCH_SHEETS_MAX = 3000,
    SCAN_BATCHES_BYTES_MAX = 600 * 1024 * 1024, /* total size of all waiting scan batches */
    SCAN_BATCH_SHOWN_MS = 12 * 3600 * 1000, /* how long a finished scan batch's result is shown */
};

struct scan_batch_queue;
enum gz_err scan_batch_queue_new(struct litigation_pool *pool, struct scan_batch_queue **out);
/* Frees the queue of scan batches. Use with DEFER, after the thread that reads them has stopped. */
void        scan_batch_queue_free(struct scan_batch_queue **p);
/* Registers `wake`, which is called whenever a scan batch arrives. Call this before adding any scan
 * batch. */
void        scan_batch_queue_set_wake_callback(struct scan_batch_queue *p, void (*wake)(void *ctx),
                                               void                    *ctx);

/* An upload of scans of stamped documents. scan_batch_queue_add_upload copies all of its fields. */
struct scan_batch_upload {
    const struct account *by;
    size_t                suits_n, files_n;
    /* IDs of the suits whose documents were scanned, in printing order */
    const int64_t        *suits;
    const struct bytes   *files;
    /* File name or title, if only one document was scanned; else empty. */
    struct bytes          document_name;
    const struct suit_seal_checklist
        *motion_documents; /* set if a motion's documents were scanned, else NULL */
    /* The scans replace sealed versions that are already stored */
    bool replaces_seals;
};
/* Queues an upload. GZ_MALFORMED or GZ_LIMIT: a file is not a scan, or is too long. GZ_BUSY: too
 * many scan batches are waiting. *why says what to do. Thread-safe. */
enum gz_err scan_batch_queue_add_upload(struct scan_batch_queue        *p,
                                        const struct scan_batch_upload *o, struct buf *why);
/* Returns true if an unfinished scan batch includes this suit. Thread-safe. */
bool        scan_batch_queue_has_suit(struct scan_batch_queue *p, int64_t suit_id);
/* Returns a new JSON array with the progress of each scan batch that the account uploaded for the
 * suit, or for any suit if suit_id is 0. data/api/pages/bank/seals.json describes the fields.
 * Thread-safe. */
json_t     *scan_batch_queue_progress_json(struct scan_batch_queue *p, int64_t account_id,
                                           int64_t suit_id);

/* scan_batch_queue_process_next_step does a few seconds of work on an unfinished batch, and
 * scan_batch_queue_has_work says whether there is one. Without an OCR engine, the sheets are
 * assumed to be in printing order and staff must check them. Call both only from the thread that
 * reads scans. */
bool scan_batch_queue_has_work(struct scan_batch_queue *p);
void scan_batch_queue_process_next_step(struct scan_batch_queue   *p,
                                        struct recognition_engine *ocr_engine);
