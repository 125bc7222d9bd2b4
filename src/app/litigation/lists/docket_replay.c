#include "app/litigation/lists/docket_replay.h"

#include "app/docket_decoding.h"
#include "app/litigation/history/docket_to_history_events.h"
#include "app/litigation/history/loan_history_json.h"
#include "app/litigation/history/manual_loan_events.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/litigation/replay_basis.h"
#include "store/litigation/loan_history_cache.h"

#define ROUTINE_ENTRIES                                                                            \
    (DOCKET_BIT(ASSIGNED) | DOCKET_BIT(SERVED) | DOCKET_BIT(SERVICE_FAILED) |                      \
     DOCKET_BIT(DEFENCE) | DOCKET_BIT(OBJECTION) | DOCKET_BIT(PARTY_EVIDENCE) |                    \
     DOCKET_BIT(PROOF_DUE) | DOCKET_BIT(HEARING))
#define ROUTINE_EVENTS (ON(SERVED) | ON(ANSWERED) | ON(PROOF_DUE) | ON(HEARING))
/* Staff's entries of these kinds need no review, and are never weighed against routine events. */
#define INDEPENDENT_ENTRIES (ON(FEE_DUE) | ON(FEE_PAID) | ON(DEMAND) | ON(PRESERVED) | ON(RELEASED))

struct replay_inputs {
    struct date              today;
    struct replay_basis      basis;
    struct cached_list_entry stored, wanted; /* the suit's summary, and its next versions */
    struct suit_filings      filings;
    struct hash              digest;
};

static void replay_inputs_fini(struct replay_inputs *in)
{
    buf_fini(&in->basis.encrypted_history);
    cached_list_entry_fini(&in->stored);
    suit_filings_fini(&in->filings);
}

static enum gz_err add_status_without_routine(const struct court_status *status, struct buf *out)
{
    const struct docket      *d = &status->progress.docket;
    DEFER(json_unref) json_t *rest = json_copy(status->stored), *entries = json_array();
    for (size_t i = 0; i < d->stored_entries_n; i++)
        if (!docket_entry_has_code(&d->stored_entries[i], ROUTINE_ENTRIES))
            TRY(json_append(entries, json_incref(docket_entry_stored_json(status->stored,
                                                                          &d->stored_entries[i]))));
    TRY(json_put(rest, "docket", json_incref(entries)));
    (void)json_object_del(rest, "version");
    return json_add_text(rest, out);
}

static enum gz_err note_wanted_versions(void *wanted, const struct cached_list_entry *stale)
{
    *(struct cached_list_entry *)wanted = *stale;
    return GZ_OK;
}

/* GZ_MISSING: the loan has no suit on trial whose docket could be replayed. */
static enum gz_err read_replay_inputs(struct db *db, int64_t loan_id, struct replay_inputs *in)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(replay_basis_get(db, loan_id, &in->basis));
    const enum gz_err e = list_cache_get(db, loan_id, in->basis.suit_id, &in->stored);
    if (e != GZ_MISSING) TRY(e);
    in->wanted.source_version = in->stored.source_version;
    in->wanted.filing_version = in->stored.filing_version;
    TRY(list_cache_visit_stale_suits_of_loan(db, loan_id, note_wanted_versions, &in->wanted));
    TRY(suit_filings_load_without_statuses(db, in->basis.suit_id, &in->filings));
    TRY(suit_filings_decode_statuses(&in->filings, 1u << FILING_OF_SUIT));
    if (in->filings.first_instance->status.progress.state != COURT_ACCEPTED) return GZ_MISSING;
    TRY(buf_add(&text, BYTES_OF(in->basis.digest.b)));
    TRY(buf_add_str(&text, iso_date_text_of(in->today).text));
    POOL_EACH(f, in->filings) {
        TRY(buf_addf(&text, " %lld %d ", (long long)f->row.id, (int)f->row.context.state));
        TRY(f == in->filings.first_instance ? add_status_without_routine(&f->status, &text)
                                            : buf_add(&text, buf_bytes(&f->row.status)));
    }
    in->digest = hash_of(SUITE_INTL, buf_bytes(&text));
    return GZ_OK;
}

/* The summary's versions count the loan's records and edits. They also show that the summary and
 * the history stem from the same screening. */
static int64_t replay_key_of(const struct replay_inputs     *in,
                             const struct cached_list_entry *summary)
{
    const uint64_t    parts[] = {read_be64(in->digest.b), summary->source_version,
                                 summary->filing_version};
    const struct hash h = hash_of(SUITE_INTL, (struct bytes){(const uint8_t *)parts, sizeof parts});
    return (int64_t)(read_be64(h.b) >> 12) + 1;
}

static enum gz_err decrypt_cached_history(const struct litigation_context *l, int64_t loan_id,
                                          struct bytes encrypted, struct loan_history **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(loan_text_decrypt(l->bank, l->db, loan_id, CACHED_HISTORY_ABOUT, encrypted, &text));
    DEFER(json_unref) json_t *json = json_parse(buf_bytes(&text));
    return loan_history_decode(json, out);
}

/* Converts the whole docket again, because a late entry can change what earlier ones mean. */
static enum gz_err convert_docket(const struct court_status *status, const struct loan_event *filed,
                                  struct identifier_list participants, struct loan_history *out)
{
    struct participant_list_as_filed list = {.at_ms = INT64_MIN};
    POOL_EACH(key, participants)
        POOL_APPEND(&out->pool, list,
                    &(struct party_as_filed){.key = loan_event_text_as_c_string(*key)});
    const struct suit_as_filed suit = {.reference = loan_event_text_as_c_string(filed->suit),
                                       .received_on = filed->on,
                                       .status = *status,
                                       .participant_lists = {&list, 1},
                                       .loan_note_numbers = filed->notes,
                                       .collateral = filed->assets};
    TRY(docket_events_add_for_suit(&suit, VIEWPOINT_OF_BANK, out));
    mark_closed_suits_with_unknown_outcome(out);
    return GZ_OK;
}

/* Replaces the history's routine events. GZ_MISMATCH: other events have changed with them. */
static enum gz_err replace_routine_events(const struct court_status *status, struct loan_history *h)
{
    DEFER(loan_history_free) struct loan_history *fresh = loan_history_new();
    struct docket_summary                        *course = &h->suits.all[0].course;
    size_t                                        kept = 0, at = 0;
    if (fresh == NULL) return GZ_MEMORY;
    POOL_EACH(e, h->events)
        if (!loan_event_kind_is_in(e, ROUTINE_EVENTS)) h->events.all[kept++] = *e;
    h->events.n = kept;
    while (at < kept && h->events.all[at].kind != EVENT_FILED) at++;
    if (at == kept) return GZ_MISMATCH;
    TRY(convert_docket(status, &h->events.all[at], h->participants, fresh));
    POOL_EACH(e, fresh->events) {
        if (loan_event_kind_is_in(e, ROUTINE_EVENTS)) loan_event_list_insert(&h->events, at, *e);
        if (at == h->events.n || !loan_events_are_equal(e, &h->events.all[at++]))
            return GZ_MISMATCH;
    }
    const struct docket_summary *now = &fresh->suits.all[0].course;
    course->room = pool_copy_string(&h->pool, bytes_str(now->room));
    course->judge = pool_copy_string(&h->pool, bytes_str(now->judge));
    course->unserved_on = now->unserved_on;
    return now->unread == course->unread ? loan_history_check_out_of_memory(h) : GZ_MISMATCH;
}

/* The summary stays as it is, unless a hearing's day has come. Whether the court must be told of a
 * payment then depends on the hearings, and building the summary decides that. */
static enum gz_err renew_suit_summary(const struct litigation_context *l, struct replay_inputs *in,
                                      struct unstored_list_summaries *out)
{
    DEFER(last_loaded_suit_fini) struct last_loaded_suit suit = {0};
    DOCKET_EACH(e, &in->filings.first_instance->status.progress.docket)
        if (e->code == DOCKET_HEARING &&
            days_since_1970_or_zero(e->occurs_on) <= date_to_days(in->today))
            return list_summaries_build_for_loan(l, in->stored.matter_id, &suit, out);
    in->stored.filing_version = in->wanted.filing_version;
    TRY(buf_add(&out->entries, (struct bytes){(const uint8_t *)&in->stored, sizeof in->stored}));
    in->stored.encrypted_entry = (struct buf){0};
    return GZ_OK;
}

static enum gz_err replay_docket(const struct litigation_context *l, int64_t loan_id,
                                 struct unstored_list_summaries *summaries,
                                 struct docket_replay           *out)
{
    DEFER(replay_inputs_fini) struct replay_inputs in = {.today = date_in_beijing(clock_now())};
    DEFER(loan_history_free) struct loan_history  *h = NULL;
    TRY(read_replay_inputs(l->db, loan_id, &in));
    out->key = replay_key_of(&in, &in.wanted);
    /* Without a new status, the loan is due for another reason. */
    if (in.wanted.filing_version == in.stored.filing_version ||
        in.wanted.source_version != in.stored.source_version || in.stored.encrypted_entry.n == 0)
        return GZ_MISMATCH;
    TRY(decrypt_cached_history(l, loan_id, buf_bytes(&in.basis.encrypted_history), &h));
    if (h->replay_key != replay_key_of(&in, &in.stored)) return GZ_MISMATCH;
    TRY(replace_routine_events(&in.filings.first_instance->status, h));
    TRY(renew_suit_summary(l, &in, summaries));
    h->open_day = earliest_due_day_not_overdue(l->bank, h->day);
    h->replay_key = out->key;
    out->history = h;
    h = NULL;
    return GZ_OK;
}

enum gz_err docket_replay_try(const struct litigation_context *l, int64_t loan_id,
                              struct unstored_list_summaries *summaries, struct docket_replay *out)
{
    const enum gz_err e = replay_docket(l, loan_id, summaries, out);
    /* The full screening reports damaged or destroyed data. */
    return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
}

enum gz_err docket_replay_allow(struct db *db, const struct loan_facts *f, int64_t key,
                                struct loan_history *h)
{
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    if (key == 0 || h->suits.n != 1 || h->participants.n == 0 ||
        h->suits.all->judgment_json != NULL || h->suits.all->course.appeal_decided_on.year != 0)
        return GZ_OK;
    TRY(manual_entries_read(db, f, &entries));
    POOL_EACH(e, entries)
        if ((INDEPENDENT_ENTRIES >> e->kind & 1) == 0 || e->loan_status != NULL) return GZ_OK;
    h->replay_key = key;
    return GZ_OK;
}
