#include "app/litigation/history/acts/hand_in.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/suit/filing_encryption.h"
#include "base/beijing.h"
#include "host/host.h"
#include "litigation/memory_pool.h"
#include "store/evidence/audit.h"
#include "store/evidence/hold.h"
#include "store/evidence/matter.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/website_filing.h"

bool hand_in_is_told_by(enum loan_event_kind kind)
{
    return kind == EVENT_FILED || kind == EVENT_SUPPLEMENTED;
}

static int64_t end_of_day_ms(struct date day)
{
    return time_to_ms(beijing_midnight(date_of_days(date_to_days(day) + 1))) - 1;
}

bool hand_in_may_name(const struct suit_version *v, struct date on)
{
    return v->downloaded_ms != 0 && v->suit.drafted_ms <= end_of_day_ms(on);
}

/* --- inferring the version of an entry that names none ---------------------------------------- */

/* Reads from the audit trail who drafted and approved one version, and when. */
struct version_trail {
    struct db   *db;
    struct suit *version;
    uint64_t     drafts_n;
    int64_t      next_drafted_ms;
};

static enum gz_err follow_version_trail(void *ctx, int64_t, const struct audit *a)
{
    struct version_trail *t = ctx;
    struct suit          *v = t->version;
    struct account        by;
    const bool            is_draft = bytes_eq(a->action, BYTES_LIT("suit_drafted"));
    const bool            is_approval = bytes_eq(a->action, BYTES_LIT("suit_approved"));
    if (!(is_draft || is_approval) || !bytes_eq(a->detail, bytes_str(v->reference))) return GZ_OK;
    t->drafts_n += is_draft;
    if (is_draft && t->drafts_n == v->version + 1) t->next_drafted_ms = a->at_ms;
    if (t->drafts_n != v->version) return GZ_OK;
    TRY(account_get(t->db, a->who, &by));
    *(is_draft ? &v->drafted_by : &v->approved_by) = by.id;
    *(is_draft ? &v->drafted_ms : &v->approved_ms) = a->at_ms;
    return GZ_OK;
}

/* Earlier releases noted no downloads, but kept the last reviewed version before the current one.
 * If that was approved by `by_ms`, staff may name it. *out is set if no later draft existed then.
 */
static enum gz_err infer_from_last_reviewed(struct db *db, const struct suit *s, int64_t by_ms,
                                            uint64_t *out)
{
    DEFER(suit_fini) struct suit former = {0};
    struct version_trail         trail = {.db = db, .version = &former};
    struct matter                m;
    TRY(matter_get_id(db, s->matter_id, &m));
    enum gz_err e = suit_get_last_reviewed_draft(db, s, &former);
    if (e == GZ_OK) e = audit_list_matter(db, bytes_str(m.handle), follow_version_trail, &trail);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const bool is_trail_whole = trail.drafts_n == s->version && former.approved_by != 0;
    if (!is_trail_whole || former.state != SUIT_APPROVED || former.approved_ms > by_ms)
        return GZ_OK;
    if (trail.next_drafted_ms > by_ms) *out = former.version;
    return suit_version_put(db, &former, former.approved_ms);
}

/* `at_court` is the version that the court had before a supplement, or 0. The only new version that
 * was downloaded counts. If none was, it is the one that was current when the court got it, unless
 * that one still awaited review: staff may then have taken the one before it. */
static enum gz_err infer_version(const struct hand_in *h, const struct suit *s, uint64_t at_court,
                                 uint64_t *out)
{
    DEFER(suit_versions_fini) struct suit_versions kept = {0};
    const int64_t entered_ms = h->entered_ms, day_ms = end_of_day_ms(h->on);
    const int64_t by_ms = entered_ms < day_ms ? entered_ms : day_ms;
    size_t        downloaded_n = 0;
    *out = HAND_IN_UNKNOWN_VERSION;
    TRY(suit_version_list(h->db, s, &kept));
    POOL_EACH(one, kept) {
        if (one->suit.version <= at_court || !hand_in_may_name(one, h->on) ||
            one->downloaded_ms > entered_ms)
            continue;
        *out = ++downloaded_n == 1 ? one->suit.version : HAND_IN_UNKNOWN_VERSION;
    }
    if (downloaded_n > 0) return GZ_OK;
    const bool was_approved = s->state == SUIT_APPROVED && s->approved_ms <= by_ms;
    const bool was_ready = at_court == 0 ? was_approved : s->drafted_ms <= by_ms;
    if (!was_ready && s->version > 1) return infer_from_last_reviewed(h->db, s, by_ms, out);
    /* A supplement without an approved new version consists of further papers alone. */
    *out = at_court != 0 && s->state != SUIT_APPROVED ? at_court : s->version;
    return GZ_OK;
}

/* --- the suit's current version --------------------------------------------------------------- */

/* Reads a version that is kept, after keeping the current one. GZ_MISSING: there is no such one. */
static enum gz_err keep_current_and_find(struct db *db, const struct suit *s, uint64_t number,
                                         struct suit *out)
{
    DEFER(suit_versions_fini) struct suit_versions kept = {0};
    TRY(suit_version_put(db, s, 0));
    TRY(suit_version_list(db, s, &kept));
    POOL_EACH(one, kept) {
        if (one->suit.version != number) continue;
        *out = one->suit;
        one->suit.encrypted_draft = (struct buf){0};
        return GZ_OK;
    }
    return GZ_MISSING;
}

static enum gz_err make_version_current(struct db *db, const struct suit *s, uint64_t number)
{
    DEFER(suit_fini) struct suit version = {0};
    if (s->state == SUIT_DROPPED) return GZ_OK;
    TRY(keep_current_and_find(db, s, number, &version));
    const bool is_current = number == s->version && version.state == s->state;
    return is_current ? GZ_OK : suit_update(db, &version);
}

enum gz_err hand_in_restore_version(struct db *db, const char *suit)
{
    DEFER(suit_fini) struct suit s = {0};
    struct hand_in_row           last;
    TRY(suit_get(db, bytes_str(suit), &s));
    TRY(hand_in_row_get_newest(db, s.id, &last));
    if (last.version == HAND_IN_UNKNOWN_VERSION || last.version == s.version) return GZ_OK;
    return make_version_current(db, &s, last.version);
}

/* --- the suit's filing and the loan's legal hold ---------------------------------------------- */

static enum gz_err find_hold_with_reason(void *ctx, const struct hold *h)
{
    struct hold *wanted = ctx;
    if (strcmp(h->reason, wanted->reason) == 0) wanted->id = h->id;
    return GZ_OK;
}

/* Fills *out with the hold that a filing puts on its loan. Its ID is 0 unless it is on. */
static enum gz_err read_hold_of_suit(struct db *db, const struct suit *s, struct hold *out)
{
    *out = (struct hold){.matter_id = s->matter_id};
    (void)snprintf(out->reason, sizeof out->reason, HOLD_REASON_OF_SUIT, s->reference);
    return hold_list(db, s->matter_id, find_hold_with_reason, out);
}

static enum gz_err audit_suit(struct db *db, const struct suit *s, const char *who,
                              const char *action)
{
    struct matter m;
    TRY(matter_get_id(db, s->matter_id, &m));
    return audit_add(db, &(struct audit){.at_ms = time_to_ms(clock_now()),
                                         .action = bytes_str(action),
                                         .matter = bytes_str(m.handle),
                                         .who = bytes_str(who),
                                         .detail = bytes_str(s->reference)});
}

static enum gz_err place_hold(const struct hand_in *h, const struct suit *s)
{
    struct hold hold;
    TRY(read_hold_of_suit(h->db, s, &hold));
    if (hold.id != 0) return GZ_OK;
    hold.added_ms = time_to_ms(clock_now());
    (void)snprintf(hold.by, sizeof hold.by, "%s", h->by->name);
    TRY(hold_add(h->db, &hold));
    return audit_suit(h->db, s, h->by->name, "hold_added");
}

static enum gz_err lift_hold(struct db *db, const struct suit *s, const char *who)
{
    struct hold hold;
    TRY(read_hold_of_suit(db, s, &hold));
    if (hold.id == 0) return GZ_OK;
    TRY(hold_remove(db, hold.id, time_to_ms(clock_now())));
    return audit_suit(db, s, who, "hold_removed");
}

/* An online filing gives way only if it cannot arrive. A robot's task must be cancelled first. */
static enum gz_err gives_way_to_hand_in(struct db *db, const struct filing *f, bool *out)
{
    struct website_filing_row by_robot;
    *out = f->id == 0;
    if (*out || !filing_is_unsent(f)) return GZ_OK;
    const enum gz_err e = website_filing_get(db, f->id, &by_robot);
    *out = e == GZ_MISSING || f->context.state == FILING_DROPPED;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err store_filing(const struct hand_in *h, const struct suit *s, struct filing *f)
{
    f->matter_id = s->matter_id;
    f->suit_id = s->id;
    f->filed_by = h->by->id;
    (void)snprintf(f->reference, sizeof f->reference, "%s", s->reference);
    (void)snprintf(f->kind, sizeof f->kind, "first_instance");
    f->sealed.n = 0;
    /* Its readers find no claim or party in it, and take those from the version that it names. */
    TRY(filing_encrypt_data(h->bank, h->db, f, BYTES_LIT("{}")));
    TRY(hand_in_put_filing(h->db, f));
    return place_hold(h, s);
}

/* Changes of the loan count from the named version on, so the task about them is raised anew. */
static enum gz_err point_filing_to_version(struct db *db, const struct suit *s, uint64_t number)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(suit_fini) struct suit     version = {0};
    TRY(filing_get(db, bytes_str(s->reference), &f));
    if (number != HAND_IN_UNKNOWN_VERSION) TRY(keep_current_and_find(db, s, number, &version));
    f.approved = version.content_hash;
    f.context.version++; /* makes the cached list entry stale */
    TRY(filing_update(db, &f));
    const enum gz_err e = filing_todo_mark_done(db, f.id, FILING_TASK_CHANGED);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- adding and taking back ------------------------------------------------------------------- */

static enum gz_err fix_version(const struct hand_in *h, const struct suit *s, uint64_t number)
{
    TRY(point_filing_to_version(h->db, s, number));
    if (number != HAND_IN_UNKNOWN_VERSION) TRY(make_version_current(h->db, s, number));
    return audit_suit(h->db, s, h->by->name, HAND_IN_AUDIT_ACTION);
}

enum gz_err hand_in_add(const struct hand_in *h)
{
    DEFER(suit_fini) struct suit     s = {0};
    DEFER(filing_fini) struct filing f = {0};
    struct hand_in_row               before = {0};
    bool                             is_by_hand = false;
    if (suit_reference_is_entered(h->suit)) return GZ_OK;
    enum gz_err e = suit_get(h->db, bytes_str(h->suit), &s);
    if (e == GZ_MISSING || s.state == SUIT_DROPPED || s.state == SUIT_DRAFTING) return GZ_OK;
    if (e == GZ_OK) e = filing_get(h->db, bytes_str(h->suit), &f);
    if (e != GZ_MISSING) TRY(e);
    if (!h->is_supplement && hand_in_owns_filing(&f)) return GZ_CONFLICT;
    if (h->is_supplement) is_by_hand = hand_in_owns_filing(&f);
    else TRY(gives_way_to_hand_in(h->db, &f, &is_by_hand));
    if (!is_by_hand) return GZ_OK;
    TRY(h->is_supplement ? hand_in_row_get_newest(h->db, s.id, &before) : store_filing(h, &s, &f));
    struct hand_in_row row = {
        .suit_id = s.id, .version = h->version, .stored_ms = time_to_ms(clock_now())};
    (void)snprintf(row.record, sizeof row.record, "%s", h->record);
    if (h->version == 0) TRY(infer_version(h, &s, before.version, &row.version));
    TRY(hand_in_row_add(h->db, &row));
    return fix_version(h, &s, row.version);
}

enum gz_err hand_in_name_version(const struct hand_in *h)
{
    DEFER(suit_fini) struct suit s = {0};
    struct hand_in_row           last;
    TRY(suit_get(h->db, bytes_str(h->suit), &s));
    TRY(hand_in_row_get_newest(h->db, s.id, &last));
    if (last.version != HAND_IN_UNKNOWN_VERSION) return GZ_CONFLICT;
    TRY(hand_in_row_set_version(h->db, last.id, h->version));
    return fix_version(h, &s, h->version);
}

static enum gz_err take_suit_off_court(struct db *db, const struct suit *s, const char *who)
{
    DEFER(filing_fini) struct filing f = {0};
    TRY(filing_get(db, bytes_str(s->reference), &f));
    TRY(hand_in_remove_filing(db, f.id));
    return lift_hold(db, s, who);
}

enum gz_err hand_in_take_back(struct db *db, const char *suit, const char *record, const char *who)
{
    DEFER(suit_fini) struct suit s = {0};
    struct hand_in_row           last;
    uint64_t                     next;
    enum gz_err                  e = suit_get(db, bytes_str(suit), &s);
    if (e == GZ_OK) e = hand_in_row_remove(db, s.id, record);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = hand_in_row_get_newest(db, s.id, &last);
    if (e != GZ_MISSING) TRY(e);
    TRY(e == GZ_OK ? point_filing_to_version(db, &s, last.version)
                   : take_suit_off_court(db, &s, who));
    TRY(suit_version_next_number(db, &s, &next));
    const uint64_t newest = next - 1;
    return newest == s.version ? GZ_OK : make_version_current(db, &s, newest);
}
