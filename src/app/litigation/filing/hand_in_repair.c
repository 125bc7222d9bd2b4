#include "app/litigation/filing/hand_in_repair.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/filing/waiting_filing.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "host/host.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/newest_loan_record.h"

struct doubtful_suits {
    struct db                 *db;
    const struct loan_history *history;
    struct memory_pool         pool;
    int64_t                   *all; /* their IDs */
    size_t                     n;
};
static void doubtful_suits_fini(struct doubtful_suits *d)
{
    pool_fini(&d->pool);
}

static enum gz_err collect_doubtful_suit(void *ctx, const struct suit *s)
{
    struct doubtful_suits           *d = ctx;
    DEFER(filing_fini) struct filing f = {0};
    if (s->state == SUIT_ENTERED || s->state == SUIT_DROPPED) return GZ_OK;
    const enum gz_err e = filing_get(d->db, bytes_str(s->reference), &f);
    if (e != GZ_MISSING) TRY(e);
    const bool is_entered = loan_history_suit_by_reference(d->history, s->reference)->is_at_counter;
    const bool is_in_line = hand_in_owns_filing(&f)
                                ? is_entered && hash_eq(f.approved, s->content_hash)
                                : !is_entered || f.context.state == FILING_FILED;
    if (!is_in_line) POOL_APPEND(&d->pool, *d, &s->id);
    return pool_check_for_failed_allocation(&d->pool);
}

struct suit_repair {
    const struct litigation_context *l;
    struct suit                      suit;
    struct loan_facts                facts;
    struct manual_entries            entries;
};
static void suit_repair_fini(struct suit_repair *r)
{
    manual_entries_fini(&r->entries);
    loan_facts_fini(&r->facts);
    suit_fini(&r->suit);
}

static bool tells_of_hand_in(const struct suit_repair *r, const struct manual_entry *e)
{
    return hand_in_is_told_by(e->kind) && e->state == ENTERED_IN_FORCE &&
           strcmp(e->suit, r->suit.reference) == 0;
}

static enum gz_err remove_rows_without_entry(const struct suit_repair *r)
{
    struct hand_in_row row = {0};
    enum gz_err        found;
    while ((found = hand_in_row_get_next(r->l->db, r->suit.id, row.id, &row)) == GZ_OK) {
        bool has_entry = false;
        POOL_EACH(e, r->entries)
            has_entry |= tells_of_hand_in(r, e) && strcmp(e->first_record, row.record) == 0;
        if (!has_entry) TRY(hand_in_take_back(r->l->db, r->suit.reference, row.record, "guzheng"));
    }
    return found == GZ_MISSING ? GZ_OK : found;
}

static enum gz_err has_row(const struct suit_repair *r, const struct manual_entry *e, bool *out)
{
    struct hand_in_row row = {0};
    enum gz_err        found = GZ_OK;
    *out = false;
    while (!*out && (found = hand_in_row_get_next(r->l->db, r->suit.id, row.id, &row)) == GZ_OK)
        *out = strcmp(e->first_record, row.record) == 0;
    return found == GZ_MISSING ? GZ_OK : found;
}

static enum gz_err abandon_unsent_filing(struct db *db, const struct suit *s)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(buf_fini) struct buf       why = {0};
    bool                             is_abandoned;
    const enum gz_err                e = filing_get(db, bytes_str(s->reference), &f);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return filing_is_unsent(&f) ? filing_abandon(db, &f, &is_abandoned, &why) : GZ_OK;
}

static enum gz_err add_row_if_missing(const struct suit_repair *r, const struct manual_entry *e)
{
    struct account by;
    bool           is_there;
    TRY(has_row(r, e, &is_there));
    if (is_there) return GZ_OK;
    const struct voucher_record *record =
        loan_record_by_evidence_number(&r->facts, bytes_str(e->first_record));
    /* After a restore, the account may be gone. The suit's drafter then stands in for it. */
    enum gz_err found = account_get(r->l->db, bytes_str(e->entered_by), &by);
    if (found == GZ_MISSING) found = account_get_by_id(r->l->db, r->suit.drafted_by, &by);
    TRY(found);
    if (e->kind == EVENT_FILED) TRY(abandon_unsent_filing(r->l->db, &r->suit));
    return hand_in_add(&(struct hand_in){.bank = r->l->bank,
                                         .db = r->l->db,
                                         .by = &by,
                                         .suit = r->suit.reference,
                                         .record = e->first_record,
                                         .is_supplement = e->kind == EVENT_SUPPLEMENTED,
                                         .on = e->on,
                                         .entered_ms = record->received_ms});
}

static enum gz_err read_newest_seq(struct db *db, int64_t loan_id, uint64_t *out)
{
    struct newest_loan_record newest;
    TRY(newest_loan_record_received_by_time(db, loan_id, INT64_MAX, &newest));
    *out = newest.seq;
    return GZ_OK;
}

static enum gz_err repair_suit(const struct litigation_context *l, int64_t suit_id)
{
    DEFER(suit_repair_fini) struct suit_repair r = {.l = l};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &r.suit);
    struct suit_at_court                       at_court;
    uint64_t                                   seq, seq_now;
    TRY(suit_get_by_id(l->db, suit_id, &r.suit));
    TRY(read_newest_seq(l->db, r.suit.matter_id, &seq));
    TRY(loan_history_read_records(l, r.suit.matter_id, &r.facts));
    TRY(manual_entries_read(l->db, &r.facts, &r.entries));
    TRY(suit_at_court_read(l, &loaded, &at_court));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DB_BEGIN(l->db);
    TRY(read_newest_seq(l->db, r.suit.matter_id, &seq_now));
    if (seq_now != seq) return GZ_OK; /* The new record starts another screening, which repairs. */
    TRY(remove_rows_without_entry(&r));
    POOL_EACH(e, r.entries)
        if (tells_of_hand_in(&r, e)) TRY(add_row_if_missing(&r, e));
    const enum gz_err e = suit_at_court_is_fixed(&at_court)
                              ? hand_in_restore_version(l->db, r.suit.reference)
                              : GZ_OK;
    if (e != GZ_MISSING) TRY(e);
    return db_commit(l->db);
}

enum gz_err hand_in_repair_loan(const struct litigation_context *l, int64_t loan_id,
                                const struct loan_history *h)
{
    DEFER(doubtful_suits_fini) struct doubtful_suits d = {.db = l->db, .history = h};
    bool                                             has_entries;
    TRY(loan_has_record_of_kind(l->db, loan_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    if (!has_entries) return GZ_OK;
    enum gz_err e = suit_list_of_loan(l->db, loan_id, collect_doubtful_suit, &d);
    for (size_t i = 0; e == GZ_OK && i < d.n; i++) e = repair_suit(l, d.all[i]);
    /* The pages report a damaged or destroyed loan. It must not stop the screening of others. */
    return e == GZ_CORRUPT || e == GZ_ERASED ? GZ_OK : e;
}

enum gz_err hand_in_repair_unread_loan(const struct litigation_context *l, int64_t loan_id)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    bool                                          has_entries;
    TRY(loan_has_record_of_kind(l->db, loan_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    if (!has_entries) return GZ_OK;
    TRY(loan_history_read(l, loan_id, date_in_beijing(clock_now()), &h));
    return hand_in_repair_loan(l, loan_id, h);
}
