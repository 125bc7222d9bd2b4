#include "app/evidence/switch_to_new_evidence_log.h"

#include <string.h>

#include "store/evidence/audit.h"
#include "store/evidence/outbox.h"

struct evidence_log_switch_context {
    const struct evidence_log_switch_request *request;
    struct db                                *db;
    /* Holds the data of the most recently decoded submission. */
    struct buf                                decode_buffer;
};
static void evidence_log_switch_context_fini(struct evidence_log_switch_context *w)
{
    buf_fini(&w->decode_buffer);
}

static enum gz_err decode_stored_submission(struct evidence_log_switch_context *w,
                                            const struct buf *wire, struct submission *out)
{
    TRY(buf_reserve(&w->decode_buffer, SUBMISSION_MEMORY));
    struct arena arena = {.p = w->decode_buffer.p, .cap = SUBMISSION_MEMORY};
    return submission_decode(buf_bytes(wire), &arena, out);
}

/* Checks that the new log holds the bank's submission with the sequence number `seq`. GZ_MISMATCH:
 * the log does not hold it at the index stored in the database. */
static enum gz_err check_submission_is_in_new_log(const struct evidence_log_switch_context *w,
                                                  uint64_t                                  seq)
{
    DEFER(outbox_submission_fini) struct outbox_submission stored = {0};
    DEFER(buf_fini) struct buf                             logged = {0};
    uint64_t                                               our_index = 0, index = 0;
    enum gz_err                                            e = outbox_get(w->db, seq, &stored);
    /* The bank's submissions to the log need not be numbered from 1, so it is no error if the
     * database has no submission with this number. */
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = outbox_get_index(w->db, seq, &our_index);
    if (e == GZ_OK)
        e = chain_submission(w->request->chain, w->request->organisation, seq, &index, &logged);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_MISMATCH : e;
    const bool is_same =
        index == our_index && bytes_eq(buf_bytes(&stored.wire), buf_bytes(&logged));
    return is_same ? GZ_OK : GZ_MISMATCH;
}

/* Finds the sequence number of the first submission on which the bank's database and the new
 * evidence log disagree. */
static enum gz_err find_first_diverging_submission(const struct evidence_log_switch_context *w,
                                                   uint64_t                                 *seq)
{
    uint64_t last = 0;
    TRY(outbox_last_seq(w->db, &last));
    for (*seq = 1; *seq <= last; ++*seq) {
        const enum gz_err e = check_submission_is_in_new_log(w, *seq);
        if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_OK : e;
    }
    return GZ_OK;
}

/* Sets *out if the bank's submission number `seq` to the evidence log is still unanswered, and was
 * signed with the key that stays in use. It must then be resent unchanged, because one key must
 * never sign two different submissions with the same number. */
static enum gz_err must_resend_unanswered_submission(struct evidence_log_switch_context *w,
                                                     uint64_t seq, bool *out)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    struct submission                                      read;
    const enum gz_err                                      e = outbox_unanswered(w->db, &s);
    *out = false;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(decode_stored_submission(w, &s.wire, &read));
    *out = s.seq == seq && seq == chain_next_seq(w->request->chain, w->request->organisation) &&
           memcmp(read.key_id, w->request->key->id, KEY_ID_SIZE) == 0;
    return GZ_OK;
}

/* Reads this bank's submissions from the new evidence log, starting with number `seq`, and stores
 * each record's position in that log. Log entries that have no record in the database are counted
 * in *unknown_entries. */
static enum gz_err import_submissions_from_new_log(struct evidence_log_switch_context *w,
                                                   uint64_t seq, uint64_t *unknown_entries)
{
    DEFER(outbox_waiting_free) struct outbox_waiting *waiting = NULL;
    TRY(outbox_waiting_load(w->db, &waiting));
    for (; seq < chain_next_seq(w->request->chain, w->request->organisation); seq++) {
        DEFER(outbox_submission_fini) struct outbox_submission s = {.seq = seq};
        struct submission                                      read;
        uint64_t                                               index = 0, lost = 0;
        TRY(chain_submission(w->request->chain, w->request->organisation, seq, &index, &s.wire));
        TRY(decode_stored_submission(w, &s.wire, &read));
        s.count = read.items_n;
        TRY(outbox_import(w->db, &s, read.items, index, w->request->now_ms, waiting, &lost));
        *unknown_entries += lost;
    }
    return GZ_OK;
}

static enum gz_err audit_evidence_log_switch(const struct evidence_log_switch_context *w,
                                             uint64_t                                  requeued_n,
                                             const struct evidence_log_switch_result  *result)
{
    DEFER(buf_fini) struct buf detail = {0};
    TRY(buf_addf(&detail, "size=%llu taken_back=%llu waiting=%llu foreign=%llu",
                 (unsigned long long)chain_size(w->request->chain), (unsigned long long)requeued_n,
                 (unsigned long long)result->unsent_records,
                 (unsigned long long)result->unknown_entries));
    const struct audit a = {.at_ms = w->request->now_ms,
                            .action = BYTES_LIT("ledger_continued"),
                            .matter = BYTES_LIT(""),
                            .who = w->request->operator_name,
                            .detail = buf_bytes(&detail)};
    return audit_add(w->db, &a);
}

enum gz_err switch_to_new_evidence_log(const struct evidence_log_switch_request *c, struct db *db,
                                       struct evidence_log_switch_result *out)
{
    DEFER(evidence_log_switch_context_fini) struct evidence_log_switch_context w = {.request = c,
                                                                                    .db = db};
    uint64_t seq = 0, taken_back = 0;
    int64_t  oldest_ms = 0;
    bool     stays = false;
    *out = (struct evidence_log_switch_result){0};
    DB_BEGIN(db);
    TRY(find_first_diverging_submission(&w, &seq));
    TRY(must_resend_unanswered_submission(&w, seq, &stays));
    if (!stays) TRY(outbox_rewind(db, seq, &taken_back));
    TRY(import_submissions_from_new_log(&w, seq, &out->unknown_entries));
    if (out->unknown_entries > 0 && !c->accepts_unknown_entries) return GZ_CONFLICT;
    TRY(outbox_count(db, &out->unsent_records, &oldest_ms));
    TRY(audit_evidence_log_switch(&w, taken_back, out));
    return db_commit(db);
}
