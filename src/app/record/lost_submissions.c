#include "app/record/lost_submissions.h"

#include "core/self_signed.h"
#include "core/submission.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/evidence/lag.h"
#include "store/evidence/outbox.h"

/* The sender's submissions from first_seq on, which the log no longer has. */
struct lost_tail {
    uint64_t first_seq;
    uint64_t first_index;   /* that the log gave to first_seq */
    uint64_t rebuild_seq;   /* from this one on, the stored bytes cannot be used; 0: all can */
    bool     drops_carried; /* rebuilding would drop fingerprints that are stored nowhere else */
};

static void report_resending(uint64_t first_seq)
{
    alarm_raise(ALARM_TAKEN_OVER, "log", "publish",
                "the log has lost submissions that it had answered; they are sent again seq=%llu",
                (unsigned long long)first_seq);
}

/* The consortium chain answers only after a block is final, so it cannot lose an answer. */
static bool is_witnessed_log(const struct bank *bank)
{
    return policy_count_logs(log_service_policy(bank->log)) == 1;
}

/* Certificates may have been issued for published entries, so their loss needs a person. */
static enum gz_err has_all_published(const struct bank *bank, struct db *db, bool *out)
{
    uint64_t published_size = 0;
    TRY(lag_published_size(db, &published_size));
    *out = chain_size(log_service_chain(bank->log)) >= published_size;
    return GZ_OK;
}

/* Other bytes under one of our numbers come from another copy of this sender. */
static enum gz_err has_foreign_submission(const struct bank *bank, struct db *db, uint64_t seq,
                                          bool *out)
{
    DEFER(outbox_submission_fini) struct outbox_submission ours = {0};
    DEFER(buf_fini) struct buf                             logged = {0};
    uint64_t                                               index = 0;
    enum gz_err                                            e = outbox_get(db, seq, &ours);
    if (e == GZ_OK)
        e = chain_submission(log_service_chain(bank->log), bank->organisation, seq, &index,
                             &logged);
    *out = e == GZ_OK && !bytes_eq(buf_bytes(&ours.wire), buf_bytes(&logged));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* A correction names its target by index, and a lost target may get another index this time. */
static enum gz_err corrects_lost_entry(struct db *db, uint64_t seq, uint64_t first_index, bool *out)
{
    DEFER(outbox_submission_fini) struct outbox_submission stored = {0};
    DEFER(buf_fini) struct buf                             memory = {0};
    struct submission                                      s;
    TRY(outbox_get(db, seq, &stored));
    TRY(buf_reserve(&memory, SUBMISSION_MEMORY));
    struct arena arena = {.p = memory.p, .cap = SUBMISSION_MEMORY};
    TRY(submission_decode(buf_bytes(&stored.wire), &arena, &s));
    *out = false;
    for (uint32_t i = 0; i < s.items_n; i++)
        *out |= s.items[i].has_supersedes && s.items[i].supersedes_index >= first_index;
    return GZ_OK;
}

/* An imported submission must be rebuilt too, because it has no list of its records. */
static enum gz_err find_submissions_to_rebuild(struct db *db, struct lost_tail *tail)
{
    uint64_t last = 0;
    TRY(outbox_last_seq(db, &last));
    for (uint64_t seq = tail->first_seq; seq <= last; seq++) {
        bool is_stale = false, is_imported = false, is_carried = false;
        TRY(corrects_lost_entry(db, seq, tail->first_index, &is_stale));
        TRY(outbox_is_imported(db, seq, &is_imported));
        TRY(outbox_is_carried(db, seq, &is_carried));
        if (tail->rebuild_seq == 0 && (is_stale || is_imported)) tail->rebuild_seq = seq;
        tail->drops_carried |= tail->rebuild_seq != 0 && is_carried;
    }
    return GZ_OK;
}

/* Rebuilding signs a second body for a number. That is safe only for the keeper of the log,
 * because a remote log may still hold the first body. */
static bool may_rebuild(const struct bank *bank, const struct lost_tail *tail)
{
    return !log_service_is_mirror(bank->log) && !tail->drops_carried;
}

static enum gz_err forget_lost_answers(struct db *db, const struct lost_tail *tail)
{
    uint64_t records = 0;
    DB_BEGIN(db);
    TRY(outbox_forget_answers(db, tail->first_seq, &records));
    if (tail->rebuild_seq != 0) TRY(outbox_rewind(db, tail->rebuild_seq, &records));
    return db_commit(db);
}

static enum gz_err requeue_lost_tail(const struct bank *bank, struct db *db, struct lost_tail *tail,
                                     bool *is_requeued)
{
    bool has_published = false, has_foreign = false;
    TRY(has_all_published(bank, db, &has_published));
    TRY(has_foreign_submission(bank, db, tail->first_seq - 1, &has_foreign));
    if (!is_witnessed_log(bank) || !has_published || has_foreign) return GZ_OK;
    TRY(find_submissions_to_rebuild(db, tail));
    if (tail->rebuild_seq != 0 && !may_rebuild(bank, tail)) return GZ_OK;
    TRY(forget_lost_answers(db, tail));
    report_resending(tail->first_seq);
    *is_requeued = true;
    return GZ_OK;
}

/* GZ_MISSING: it has no answer, or the log would give it another index than before. */
static enum gz_err replay_submission(const struct bank *bank, struct db *db, uint64_t seq)
{
    DEFER(outbox_submission_fini) struct outbox_submission stored = {0};
    struct log_answer                                      answer;
    uint64_t                                               index = 0;
    TRY(outbox_get_index(db, seq, &index));
    if (index != chain_size(log_service_chain(bank->log))) return GZ_MISSING;
    TRY(outbox_get(db, seq, &stored));
    TRY(log_service_submit(bank->log, buf_bytes(&stored.wire), &answer));
    progress_note();
    return answer.result == LEDGER_EXECUTED ? GZ_OK : GZ_CORRUPT;
}

/* No court has a copy of a self-signed log, so a restore loses all of it since the backup. The bank
 * is its only sender: the stored bytes give the same tree again, and issued certificates fit it. */
static enum gz_err replay_self_signed_log(const struct bank *bank, struct db *db,
                                          uint64_t first_seq)
{
    enum gz_err e;
    uint64_t    seq = first_seq;
    bool        has_foreign = false;
    TRY(has_foreign_submission(bank, db, first_seq - 1, &has_foreign));
    if (has_foreign) return GZ_OK;
    while ((e = replay_submission(bank, db, seq)) == GZ_OK) seq++;
    if (seq > first_seq) report_resending(first_seq);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Our own log has every submission that it answered, once it runs. A mirror follows with a delay,
 * so it shows a loss only when it has grown past the index. */
static bool shows_loss(const struct bank *bank, uint64_t log_size, uint64_t index)
{
    struct log_status log;
    if (log_service_is_mirror(bank->log)) return index < log_size;
    log_service_status(bank->log, &log);
    return log.state == LOG_RUNNING;
}

enum gz_err lost_submissions_recover(const struct bank *bank, struct db *db)
{
    /* The size is read first. In the other order, a submission that reaches the mirror between the
     * two reads would look lost. */
    const struct chain_files *chain = log_service_chain(bank->log);
    const uint64_t            log_size = chain_size(chain);
    struct lost_tail          tail = {.first_seq = chain_next_seq(chain, bank->organisation)};
    bool                      is_requeued = false;
    const enum gz_err         e = outbox_get_index(db, tail.first_seq, &tail.first_index);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (!shows_loss(bank, log_size, tail.first_index)) return GZ_OK;
    if (policy_is_self_signed(log_service_policy(bank->log)))
        return replay_self_signed_log(bank, db, tail.first_seq);
    return requeue_lost_tail(bank, db, &tail, &is_requeued);
}

enum gz_err lost_submissions_requeue_from(const struct bank *bank, struct db *db,
                                          uint64_t expected_seq, bool *is_requeued)
{
    struct lost_tail tail = {.first_seq = expected_seq};
    /* What the mirror has, a court has cosigned: a log that denies it has forked. */
    const bool       is_cosigned =
        expected_seq < chain_next_seq(log_service_chain(bank->log), bank->organisation);
    *is_requeued = false;
    if (!log_service_is_mirror(bank->log) || is_cosigned) return GZ_OK;
    const enum gz_err e = outbox_get_index(db, expected_seq, &tail.first_index);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    uint64_t published_size = 0;
    TRY(lag_published_size(db, &published_size));
    const bool is_unpublished = tail.first_index >= published_size;
    const bool is_refilling = chain_size(log_service_chain(bank->log)) < published_size;
    if (is_witnessed_log(bank) && is_unpublished && is_refilling) return GZ_BUSY;
    return requeue_lost_tail(bank, db, &tail, is_requeued);
}
