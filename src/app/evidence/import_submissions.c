#include "app/evidence/import_submissions.h"

#include "core/submission.h"
#include "host/alarm.h"
#include "host/host.h"
#include "log/sent_journal.h"
#include "store/evidence/audit.h"
#include "store/evidence/outbox.h"

struct import {
    const struct bank *bank;
    struct db         *db;
    bool               notes; /* somebody says that what `submitted` lacks is ours all the same */
    int64_t            now_ms;
    struct outbox_waiting     *waiting;
    struct sent_journal_search noted;
    struct buf                 memory;
    struct import_result       result;
};
static void import_fini(struct import *i)
{
    outbox_waiting_free(&i->waiting);
    sent_journal_search_fini(&i->noted);
    buf_fini(&i->memory);
}

static enum gz_err take(struct import *i, uint64_t index, struct outbox_submission *s)
{
    struct arena      arena = {.p = i->memory.p, .cap = SUBMISSION_MEMORY};
    struct submission read;
    bool              is_noted = false;
    uint64_t          lost;
    TRY(submission_decode(buf_bytes(&s->wire), &arena, &read));
    const struct hash body = hash_of(i->bank->suite, read.body);
    TRY(sent_journal_has(&i->noted, &body, &is_noted));
    if (!is_noted && i->notes) TRY(sent_journal_note(i->bank->submitted_path, &body));
    s->count = read.items_n;
    TRY(outbox_import(i->db, s, read.items, index, i->now_ms, i->waiting, &lost));
    i->result.submissions++;
    i->result.unnoted += !is_noted;
    i->result.records += s->count - lost;
    i->result.lost += lost;
    progress_note();
    return GZ_OK;
}

/* From the first number on that has no answer here. */
static enum gz_err take_all(struct import *i)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    uint64_t                                               index;
    TRY(buf_reserve(&i->memory, SUBMISSION_MEMORY));
    TRY(outbox_waiting_load(i->db, &i->waiting));
    const enum gz_err e = outbox_unanswered(i->db, &s);
    if (e == GZ_MISSING) TRY(outbox_last_seq(i->db, &s.seq));
    else TRY(e);
    for (s.seq += e == GZ_MISSING;; s.seq++) {
        s.wire.n = 0;
        const enum gz_err c = chain_submission(log_service_chain(i->bank->log),
                                               i->bank->organisation, s.seq, &index, &s.wire);
        if (c == GZ_MISSING) return GZ_OK;
        TRY(c);
        TRY(take(i, index, &s));
    }
}

static enum gz_err note(const struct import *i, struct bytes by)
{
    DEFER(buf_fini) struct buf detail = {0};
    TRY(buf_addf(&detail, "submissions=%llu records=%llu lost=%llu unnoted=%llu",
                 (unsigned long long)i->result.submissions, (unsigned long long)i->result.records,
                 (unsigned long long)i->result.lost, (unsigned long long)i->result.unnoted));
    alarm_raise(ALARM_TAKEN_OVER, "database", "import", "taken over from the log: %.*s",
                (int)detail.n, (const char *)detail.p);
    const struct audit a = {.at_ms = i->now_ms,
                            .action = BYTES_LIT("imported"),
                            .matter = BYTES_LIT(""),
                            .who = by,
                            .detail = buf_bytes(&detail)};
    return audit_add(i->db, &a);
}

enum gz_err import_submissions(const struct bank *bank, struct db *db, const struct import_order *o,
                               struct import_result *out)
{
    DEFER(db_rollback) struct db *open = NULL;
    const struct time             now = clock_now();
    DEFER(import_fini)
    struct import i = {.bank = bank,
                       .db = db,
                       .notes = o->by.n > 0 && o->unnoted,
                       .now_ms = now.s * 1000 + now.ns / 1000000,
                       .noted.path = bank->submitted_path};
    TRY(db_begin(db));
    open = db;
    TRY(outbox_last_answer(db, &i.result.since_ms));
    TRY(take_all(&i));
    const bool is_wanted = o->by.n > 0 && (i.result.unnoted == 0 || o->unnoted);
    *out = i.result;
    if (!is_wanted || i.result.submissions == 0) return GZ_OK; /* and it is rolled back */
    TRY(note(&i, o->by));
    open = NULL;
    TRY(db_commit(db));
    out->is_done = true;
    return GZ_OK;
}
