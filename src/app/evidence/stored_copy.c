#include "app/evidence/stored_copy.h"

#include "app/evidence/check_store.h"
#include "app/record/issue_certificate.h"
#include "app/record/lookup_hash.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "intake/batch_file.h"
#include "intake/control_total.h"
#include "intake/skipped_data.h"
#include "store/evidence/search.h"
#include "vault/blob_stream.h"

/* --- Records ---------------------------------------------------------------------------------- */

/* The repair may be a restore, after which any of the plain files can be needed again. */
static bool is_store_damaged(void)
{
    return alarm_cause_of(ALARM_STORE_DAMAGED) != ALARM_NONE ||
           alarm_cause_of(ALARM_EVIDENCE_DIFFERS) != ALARM_NONE;
}

static void alarm_if_damage(void *, const struct found_in_store *f)
{
    if (!store_finding_is_damage(f->what)) return;
    alarm_raise(ALARM_STORE_DAMAGED, "record", "inbox", "finding=%s record=%s; run fsck",
                store_finding_word(f->what), f->head == NULL ? "" : f->head->uuid);
}

/* A destroyed loan is in no backup, and its plain copies must go too. */
static enum gz_err judge_record(const struct copy_search *s, int64_t id, int64_t committed_by_ms,
                                enum copy_verdict *out)
{
    struct store_check found = {0};
    struct record      head;
    *out = COPY_DAMAGED;
    if (is_store_damaged()) return GZ_OK;
    TRY(check_stored_record(s->bank, s->db, id, &(struct store_listener){.found = alarm_if_damage},
                            &found));
    if (found.damaged > 0) return GZ_OK;
    TRY(record_get_head(s->db, id, &head));
    /* A record is committed after it is received, but before its batch file is moved. */
    const bool is_backed_up =
        head.received_ms < s->backed_up_ms && committed_by_ms < s->backed_up_ms;
    *out = is_backed_up || found.erased > 0 ? COPY_SOUND : COPY_NOT_BACKED_UP;
    return GZ_OK;
}

/* --- Batch files ------------------------------------------------------------------------------ */

static enum gz_err judge_row(const struct copy_search *s, const struct plain_file *f,
                             const struct intake_item *row, enum copy_verdict *out)
{
    const struct event event = {.source = row->source, .number = row->event_number};
    enum event_answer  known = EVENT_IS_NEW;
    int64_t            id = 0;
    if (*s->is_stopping) return GZ_BUSY;
    if (event.number.n > 0) TRY(event_find(s->db, &event, &known, &id));
    *out = COPY_NOT_FOUND;
    return known == EVENT_IS_NEW ? GZ_OK : judge_record(s, id, f->arrived_ms, out);
}

/* The import has compared the rows' content with these records, so only their event numbers are
 * needed, and no originals. Returns GZ_MALFORMED if the
 * mapping no longer reads the file. */
static enum gz_err judge_rows(const struct copy_search *s, const struct plain_file *f,
                              struct batch_text *text, uint64_t rows, enum copy_verdict *out)
{
    DEFER(batch_file_close) struct batch_file *file = NULL;
    struct batch_refusal                       unheard;
    struct control_defect                      totals;
    struct intake_item                         row;
    if (text->mapping.control.from == CONTROL_TRAILER)
        TRY(control_total_check(&text->mapping, (struct bytes){0}, &text->rows, &totals));
    TRY(batch_file_open(&text->mapping, text->rows, NULL, clock_now(), &file, &unheard));
    *out = COPY_SOUND;
    for (uint64_t read = 0; *out == COPY_SOUND; read++) {
        const enum gz_err e = batch_file_next(file, &row);
        if (e == GZ_MISSING) return read == rows ? GZ_OK : GZ_MALFORMED;
        TRY(e);
        TRY(judge_row(s, f, &row, out));
    }
    return GZ_OK;
}

static enum gz_err describe_skipped_data(const struct batch_text *text, struct bytes content,
                                         struct buf *out)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    char                                         sentence[SKIPPED_TEXT_SIZE];
    TRY(skipped_data_find(&(struct skipped_search){text, .content = content}, &skipped));
    for (size_t i = 0; i < skipped.n; i++)
        TRY(buf_add_all(out, i > 0 ? "。" : "", skipped_data_describe(&skipped.all[i], sentence)));
    return GZ_OK;
}

static enum gz_err find_batch(const struct copy_search *s, struct bytes content, struct batch *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    uint8_t                                digest[HASH_SIZE];
    vault_keyed_hash(s->bank->identity, "batch", content, digest);
    return batch_find(s->db, digest, out);
}

static bool is_wholly_accepted(const struct batch *b)
{
    return b->finished && b->accepted + b->repeated == b->rows;
}

static enum gz_err read_batch_again(const struct copy_search *s, const struct plain_file *f,
                                    enum copy_verdict *out, struct buf *detail)
{
    DEFER(wiped_buf_fini) struct buf         content = {0};
    DEFER(batch_text_fini) struct batch_text text = {0};
    struct batch_refusal                     unheard;
    struct batch                             batch;
    TRY(buf_reserve(&content, f->size));
    content.n = f->size;
    TRY(file_read_all(f->fd, content.p, content.n, 0));
    TRY(find_batch(s, buf_bytes(&content), &batch));
    if (!is_wholly_accepted(&batch)) return GZ_MISSING;
    const struct mapping *m = catalog_mapping(s->bank->catalog, batch.name);
    if (m == NULL) return GZ_MALFORMED;
    TRY(batch_text_open(m, buf_bytes(&content), &text, &unheard));
    TRY(describe_skipped_data(&text, buf_bytes(&content), detail));
    *out = COPY_SKIPPED_DATA;
    return detail->n > 0 ? GZ_OK : judge_rows(s, f, &text, batch.rows, out);
}

enum gz_err stored_copy_judge_batch(const struct copy_search *s, const struct plain_file *f,
                                    enum copy_verdict *out, struct buf *detail)
{
    const bool        may_be_batch = f->size > 0 && f->size <= BATCH_FILE_MAX;
    const enum gz_err e = may_be_batch ? read_batch_again(s, f, out, detail) : GZ_MISSING;
    if (e == GZ_MISSING) *out = COPY_NONE;
    else if (e == GZ_CORRUPT) *out = COPY_DAMAGED;
    else if (e == GZ_MALFORMED || e == GZ_LIMIT) *out = COPY_NOT_FOUND;
    else return e;
    return GZ_OK;
}

/* --- Originals -------------------------------------------------------------------------------- */

static enum gz_err hash_plain_file(const struct copy_search *s, const struct plain_file *f,
                                   struct hash *out)
{
    uint8_t       piece[BLOB_SEGMENT_SIZE];
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    for (uint64_t at = 0; at < f->size; at += sizeof piece) {
        const size_t n = f->size - at < sizeof piece ? (size_t)(f->size - at) : sizeof piece;
        if (*s->is_stopping) return GZ_BUSY;
        TRY(file_read_all(f->fd, piece, n, at));
        hasher_add(&h, (struct bytes){piece, n});
    }
    *out = hasher_end(&h);
    return GZ_OK;
}

static enum gz_err hash_stored_original(const struct copy_search *s, const struct record *record,
                                        unsigned n, struct hash *out)
{
    struct blob_reader *reader = NULL;
    struct hasher       h;
    struct bytes        piece;
    uint64_t            size;
    enum gz_err         e;
    TRY(issue_original(s->bank, s->db, bytes_str(record->uuid), n, &reader, &size));
    hasher_init(&h, SUITE_GM);
    while ((e = blob_reader_next(reader, &piece)) == GZ_OK && !*s->is_stopping)
        hasher_add(&h, piece);
    blob_reader_close(&reader);
    key_gate_return(s->bank->gate);
    *out = hasher_end(&h);
    return e == GZ_MISSING ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err keep_record_head(void *ctx, const struct record *head)
{
    *(struct record *)ctx = *head;
    return GZ_OK;
}

/* Leaves the id at 0 if no record has that original. */
static enum gz_err find_newest_record_with(const struct copy_search *s, struct hash sm3,
                                           struct record *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    uint8_t                                digest[HASH_SIZE];
    int64_t                                after;
    lookup_hash_file(s->bank, sm3, digest);
    do {
        after = out->id;
        TRY(search_by_file(s->db, digest, after, keep_record_head, out));
    } while (out->id != after);
    return GZ_OK;
}

/* No sum covers the index that led to the record, so the record must show that it has the file. */
static enum gz_err check_record_has_original(const struct copy_search *s,
                                             const struct record *record, struct hash plain)
{
    for (unsigned n = 1;; n++) {
        struct hash       stored;
        const enum gz_err e = hash_stored_original(s, record, n, &stored);
        if (e == GZ_ERASED || (e == GZ_OK && hash_eq(plain, stored))) return GZ_OK;
        TRY(e);
    }
}

enum gz_err stored_copy_judge_original(const struct copy_search *s, const struct plain_file *f,
                                       int64_t in_use_since_ms, enum copy_verdict *out)
{
    struct record record = {0};
    struct hash   plain;
    TRY(hash_plain_file(s, f, &plain));
    TRY(find_newest_record_with(s, plain, &record));
    *out = COPY_NONE;
    if (record.id == 0 || record.received_ms >= in_use_since_ms) return GZ_OK;
    TRY(judge_record(s, record.id, record.received_ms, out));
    return *out == COPY_SOUND ? check_record_has_original(s, &record, plain) : GZ_OK;
}
