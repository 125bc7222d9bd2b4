#include "app/litigation/history/acts/loan_sources.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/court_name.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/record/intake_closed.h"
#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_draft_state.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_history_cache.h"
#include "store/litigation/motion_row.h"

#include <stdlib.h>
#include <string.h>

/* Owns what the sources of one suit point to. */
struct open_suit {
    struct open_suit    *older;
    struct suit          row;
    struct loaded_suit   own, *loaded; /* `loaded` is `own`, or the caller's */
    struct suit_as_filed on_file;
    struct filed_version handed_in;
    struct claim_papers  claim;
    bool                 has_claim;
};

struct source_store {
    const struct litigation_context *l;
    struct loaded_suit              *already_loaded;
    struct open_suit                *newest, **end;
    struct memory_pool               pool;
};

void loan_sources_fini(struct loan_sources *s)
{
    loan_obligations_fini(&s->obligations);
    manual_entries_fini(&s->entries);
    repayment_settlement_fini(&s->settlement);
    wiped_buf_fini(&s->earlier_history);
    if (s->store == NULL) return;
    for (struct open_suit *o = s->store->newest; o != NULL; o = o->older) {
        claim_papers_fini(&o->claim);
        filed_version_fini(&o->handed_in);
        suit_as_filed_fini(&o->on_file);
        loaded_suit_fini(&o->own);
        suit_fini(&o->row);
    }
    pool_fini(&s->store->pool);
    free(s->store);
    s->store = NULL;
}

static enum gz_err overlook_damage(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
}

enum gz_err loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_facts *out)
{
    struct matter m;
    TRY(matter_get_id(l->db, loan_id, &m));
    return loan_facts_read_without_size_limit(l->bank, l->db, bytes_str(m.handle), out);
}

/* --- the obligations -------------------------------------------------------------------------- */

/* Sets *out to a new reference to the suit's JSON, if that can be read. */
static enum gz_err read_draft(struct loaded_suit *s, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    json_t                                *suit = NULL;
    TRY(overlook_damage(loaded_suit_get_json(s, &suit)));
    *out = json_incref(suit);
    return GZ_OK;
}

static enum gz_err read_newest_draft(const struct litigation_context *l, int64_t loan_id,
                                     struct loaded_suit *already_loaded, json_t **out)
{
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit other = loaded_suit_init(l->bank, l->db, &s);
    const enum gz_err                          e = suit_get_newest_of_loan(l->db, loan_id, &s);
    if (e != GZ_OK) return overlook_damage(e);
    return read_draft(loaded_suit_is_same_version(already_loaded, &s) ? already_loaded : &other,
                      out);
}

static enum gz_err compose_obligations(const struct litigation_context *l,
                                       const struct loan_facts *f, json_t *draft,
                                       struct loan_obligations *out)
{
    DEFER(json_unref) json_t *edits = NULL, *collected = NULL;
    TRY(suit_manual_edits_read(l->bank, l->db, f->matter_id, &edits));
    TRY(loan_collected_data_read(l, f, &collected));
    return suit_compose_obligations(f, l->settings, collected,
                                    (struct suit_staff_input){.edits = edits, .draft = draft}, out);
}

enum gz_err liable_parties_read(const struct litigation_context *l, const struct loan_facts *f,
                                struct loaded_suit *already_loaded, struct loan_obligations *out)
{
    DEFER(json_unref) json_t *draft = NULL;
    TRY(read_newest_draft(l, f->matter_id, already_loaded, &draft));
    return compose_obligations(l, f, draft, out);
}

static bool is_standing_draft(const struct suit *s)
{
    return s->state != SUIT_ENTERED && s->state != SUIT_DROPPED;
}

/* The suits are open already, so the database need only choose among several drafts. */
static enum gz_err read_obligations(struct loan_sources *s)
{
    DEFER(json_unref) json_t *draft = NULL;
    struct loaded_suit       *only = NULL;
    for (struct open_suit *o = s->store->newest; o != NULL; o = o->older) {
        if (!is_standing_draft(&o->row)) continue;
        if (only != NULL) return liable_parties_read(s->store->l, s->facts, only, &s->obligations);
        only = o->loaded;
    }
    if (only != NULL) TRY(read_draft(only, &draft));
    return compose_obligations(s->store->l, s->facts, draft, &s->obligations);
}

/* --- the things that the bank has asked to freeze --------------------------------------------- */

static void add_request(struct bytes name, int64_t number, struct memory_pool *pool,
                        struct suit_sources *out)
{
    const struct requested_thing thing = {bytes_str(pool_copy_string(pool, name)), number};
    POOL_APPEND(pool, out->requests, &thing);
}

static enum gz_err read_leads_of_complaint(struct loaded_suit *suit, const json_t **out)
{
    json_t *text;
    TRY(loaded_suit_get_json(suit, &text));
    *out = json_path_get(text, "preserve/property");
    return GZ_OK;
}

static enum gz_err add_leads_of_complaint(struct loaded_suit *suit, struct memory_pool *pool,
                                          struct suit_sources *out)
{
    DEFER(key_gate_leave) struct key_gate         *gate = key_gate_enter(suit->bank->gate);
    DEFER(filed_version_fini) struct filed_version filed = {0};
    const json_t                                  *leads;
    int64_t                                        number = 0;
    TRY(read_leads_of_complaint(suit, &leads));
    if (json_array_size(leads) == 0) return GZ_OK;
    TRY(suit_versions_open_filed(suit, &filed));
    TRY(read_leads_of_complaint(filed.suit, &leads));
    JSON_EACH(lead, leads)
        add_request(json_string_bytes(lead), filed.is_unknown ? 0 : ++number, pool, out);
    return GZ_OK;
}

/* Another motion may still take the numbers of one that has not left the bank. */
static enum gz_err add_things_of_motion(const struct loaded_suit *suit, const char *reference,
                                        struct memory_pool *pool, struct suit_sources *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(suit->bank->gate);
    DEFER(json_unref) json_t              *motion = NULL;
    bool                                   is_sent;
    TRY(stored_motion_read(suit, reference, &is_sent, &motion));
    JSON_EACH(thing, json_path_get(motion, "text/line/things"))
        add_request(json_member_bytes(thing, "name"),
                    is_sent ? json_member_int(thing, "number") : 0, pool, out);
    return GZ_OK;
}

/* A text that cannot be read adds nothing, so that it costs the loan no deadline. */
static enum gz_err read_requests(struct open_suit *o, struct memory_pool *pool,
                                 struct suit_sources *out)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    struct loaded_suit        *suit = o->loaded;
    if (is_standing_draft(&o->row)) TRY(overlook_damage(add_leads_of_complaint(suit, pool, out)));
    TRY(overlook_damage(motion_heads_of_suit(suit->db, o->row.id, &list)));
    for (size_t i = 0, n = motion_summaries_as_array(&list, &heads); i < n; i++)
        if (heads[i].state != MOTION_DROPPED && strcmp(heads[i].kind, "preservation") == 0)
            TRY(overlook_damage(add_things_of_motion(suit, heads[i].reference, pool, out)));
    return GZ_OK;
}

/* --- the suits -------------------------------------------------------------------------------- */

/* A suit as filed lacks the struck entries. The few statuses that have any are decoded again. */
static enum gz_err read_whole_docket(struct open_suit *o, const struct docket **out)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(o->loaded, 0, &filings));
    const struct bytes status = buf_bytes(&filings->first_instance->row.status),
                       code = BYTES_LIT("struck");
    *out = &o->on_file.status.progress.docket;
    if (status.n == 0 || memmem(status.p, status.n, code.p, code.n) == NULL) return GZ_OK;
    TRY(loaded_suit_get_filings_of_kinds(o->loaded, 1u << FILING_OF_SUIT, &filings));
    *out = &filings->first_instance->status.progress.docket;
    return GZ_OK;
}

static enum gz_err read_court_file(struct open_suit *o, struct suit_sources *out)
{
    const enum gz_err e = suit_as_filed_read(o->loaded, &o->on_file);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->on_file = &o->on_file;
    TRY(read_whole_docket(o, &out->whole_docket));
    return suit_as_filed_read_operative_part(o->loaded, &o->on_file);
}

static bool is_handed_in(const struct manual_entries *entries, const char *suit)
{
    POOL_EACH(e, *entries)
        if (e->kind == EVENT_FILED && e->state == ENTERED_IN_FORCE && strcmp(e->suit, suit) == 0)
            return !suit_reference_is_entered(suit);
    return false;
}

static enum gz_err read_handed_in_version(struct open_suit *o, struct suit_sources *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(o->loaded->bank->gate);
    json_t                                *suit;
    TRY(suit_versions_open_filed(o->loaded, &o->handed_in));
    TRY(loaded_suit_get_json(o->handed_in.suit, &suit));
    out->handed_in = suit;
    out->is_version_unknown = o->handed_in.is_unknown;
    return GZ_OK;
}

static enum gz_err read_suit(void *sources, const struct suit *row)
{
    struct loan_sources *s = sources;
    struct source_store *store = s->store;
    struct open_suit    *o = pool_alloc(&store->pool, sizeof *o);
    if (o == NULL) return GZ_MEMORY;
    *o = (struct open_suit){.row = *row};
    o->row.encrypted_draft = (struct buf){0};
    o->own = loaded_suit_init(store->l->bank, store->l->db, &o->row);
    o->loaded =
        loaded_suit_is_same_version(store->already_loaded, row) ? store->already_loaded : &o->own;
    *store->end = o;
    store->end = &o->older;
    if (o->loaded == &o->own)
        TRY(buf_add(&o->row.encrypted_draft, buf_bytes(&row->encrypted_draft)));

    struct suit_sources suit = {.reference = o->row.reference};
    TRY(read_requests(o, &store->pool, &suit));
    TRY(read_court_file(o, &suit));
    if (is_handed_in(&s->entries, suit.reference)) TRY(read_handed_in_version(o, &suit));
    POOL_APPEND(&store->pool, s->suits, &suit);
    return pool_check_for_failed_allocation(&store->pool);
}

static enum gz_err name_courts(struct loan_sources *s)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    bool                                                 has_feed = false;
    POOL_EACH(suit, s->suits) {
        char name[COURT_NAME_MAX + 1];
        if (suit->on_file == NULL) continue;
        if (!has_feed) TRY(court_sync_state_get(s->store->l->db, &feed));
        has_feed = true;
        court_name_from_code(&feed, bytes_str(suit->on_file->court), name);
        suit->court_name = pool_copy_string(&s->store->pool, bytes_str(name));
    }
    return pool_check_for_failed_allocation(&s->store->pool);
}

/* --- the previous release's history ----------------------------------------------------------- */

void loan_sources_log_unreadable_history(const struct loan_sources *s)
{
    log_line(LOG_WARNING, "screening", "unreadable history from before the upgrade: matter=%lld",
             (long long)s->facts->matter_id);
}

static enum gz_err read_earlier_history(const struct litigation_context *l, struct loan_sources *s)
{
    DEFER(buf_fini) struct buf sealed = {0};
    const int64_t              loan_id = s->facts->matter_id;
    if (loan_newest_record_of_kind(s->facts, JUDGMENT_KIND, 0) == NULL) return GZ_OK;
    enum gz_err e = cached_history_get_before_upgrade(l->db, loan_id, &s->earlier_seq, &sealed);
    if (e == GZ_OK) {
        DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
        e = loan_text_decrypt(l->bank, l->db, loan_id, CACHED_HISTORY_ABOUT, buf_bytes(&sealed),
                              &s->earlier_history);
    }
    if (e == GZ_CORRUPT) loan_sources_log_unreadable_history(s);
    if (e != GZ_OK) wiped_buf_fini(&s->earlier_history);
    return overlook_damage(e);
}

/* --- all sources ------------------------------------------------------------------------------ */

static enum gz_err read_claim(const struct loan_sources *s, const char *suit,
                              const struct claim_papers **out)
{
    struct open_suit *o = s->store->newest;
    while (o != NULL && strcmp(o->row.reference, suit) != 0) o = o->older;
    if (o == NULL) return GZ_MISSING;
    if (!o->has_claim) {
        claim_papers_fini(&o->claim); /* An earlier attempt may have failed halfway. */
        TRY(claim_papers_read(o->loaded, &o->claim));
    }
    o->has_claim = true;
    *out = &o->claim;
    return GZ_OK;
}

static enum gz_err read_records(const struct loan_sources *s, uint64_t last_seq,
                                struct loan_facts *out)
{
    const struct litigation_context *l = s->store->l;
    return loan_facts_read_up_to_record(l->bank, l->db, bytes_str(s->facts->matter), last_seq, out);
}

static enum gz_err read_earlier_obligations(const struct loan_sources *s, uint64_t seq,
                                            struct loan_obligations *out)
{
    DEFER(loan_facts_fini) struct loan_facts then = {0};
    DEFER(json_unref) json_t                *edits = NULL, *collected = NULL;
    const struct litigation_context         *l = s->store->l;
    TRY(read_records(s, seq, &then));
    TRY(suit_manual_edits_read(l->bank, l->db, then.matter_id, &edits));
    suit_manual_edits_keep_before(edits, seq);
    TRY(loan_collected_data_read(l, &then, &collected));
    return suit_compose_obligations(&then, l->settings, collected,
                                    (struct suit_staff_input){.edits = edits}, out);
}

enum gz_err loan_sources_read(const struct litigation_context *l,
                              struct loaded_suit *already_loaded, struct loan_sources *s)
{
    s->store = malloc(sizeof *s->store);
    if (s->store == NULL) return GZ_MEMORY;
    *s->store = (struct source_store){l, already_loaded, .end = &s->store->newest};
    s->papers = paper_reader_of_store(l->bank, l->db);
    s->read_claim = read_claim;
    s->read_records = read_records;
    s->read_obligations = read_earlier_obligations;
    s->open_day = earliest_due_day_not_overdue(l->bank, s->input->day);
    s->is_intake_closed = intake_is_closed();
    if (s->is_intake_closed) s->intake_closed_on = intake_closed_on();
    TRY(manual_entries_read(l->db, s->facts, &s->entries));
    TRY(suit_list_of_loan(l->db, s->facts->matter_id, read_suit, s));
    TRY(name_courts(s));
    TRY(read_obligations(s));
    TRY(repayment_settlement_read(l->bank, l->db, s->facts->matter_id, &s->settlement));
    return read_earlier_history(l, s);
}
