#include "app/court/comparison/uncounted_repayments.h"

#include <stdio.h>

#include "base/folded_number.h"
#include "litigation/lenient_text_compare.h"

/* The fields that decide whether and how a repayment counts. The amounts come first. */
enum { PRINCIPAL, INTEREST, DAY = 5, NOTE, NUMBER, REVERSES, FIELDS };
static const enum loan_field fields[FIELDS] = {
    LOAN_PRINCIPAL,   LOAN_INTEREST, LOAN_PENALTY,        LOAN_COMPOUND, LOAN_UNSPLIT,
    LOAN_OCCURRED_AT, LOAN_NOTE_NO,  LOAN_TRANSACTION_NO, LOAN_REVERSES};

/* What the records said of a repayment from the day `since` on. Days are counted since 1970. */
struct version {
    struct bytes texts[FIELDS];
    int64_t      since, day;
    int64_t      up_to[DAY]; /* the sum of the amounts up to and including each */
    int64_t      total;      /* in fen; 0 for a reversal, and on a note outside the suit */
    bool         is_on_sued_note;
};
struct history {
    const struct voucher_record *first, *last; /* `last` has replaced `first`, or is the same */
    struct version              *all;          /* the original, and one for each day of changes */
    size_t                       n;
    const struct loan_entry     *entry;       /* NULL: it is not among the suit's records */
    int64_t                      used_total;  /* how much of it the recalculation counts */
    const char                  *transaction; /* folded; of a reversal, the reversed one */
};
struct search {
    const struct uncounted_repayments_input *in;
    struct memory_pool                      *pool;
    struct repayment_review                 *out;
    /* For each record of in->all: its entry in in->held and in in->used, and whether it belongs to
     * the history of an earlier one. */
    struct place {
        const struct loan_entry *held, *used;
        bool                     is_followed;
    } *places;
    struct {
        struct history *all;
        size_t          n;
    } histories;
    struct {
        struct other_note {
            struct bytes number;
            int64_t      since;
        }     *all;
        size_t n;
    } other_notes;
    struct {
        struct listed_loss {
            const struct history *of;
            int64_t               amount;
        }     *all;
        size_t n;
    } doubts; /* the money that is listed as lost and needs a ruling */
};

/* --- following a repayment through its changes ------------------------------------------------ */

/* An act without a proven day counts as late. */
static int64_t proven_day(const struct search *s, const struct voucher_record *r)
{
    const struct date day = proved_record_find_evidence_source(s->in->all, r)->proven_on;
    return day.year == 0 ? LOAN_NEVER : date_to_days(day);
}

/* The records mostly come in the same order, so the search goes on from *at. */
static const struct loan_entry *find_entry(const struct loan_claim *c, struct bytes id, size_t *at)
{
    for (size_t i = 0, n = c->calculation.entries_n; i < n; i++, *at = (*at + 1) % n)
        if (bytes_eq(c->rows[*at].id, id)) return &c->calculation.entries[*at];
    return NULL;
}

static void place_records(struct search *s)
{
    const struct voucher *rows = &s->in->all->rows;
    for (size_t i = 0, held_at = 0, used_at = 0; i < rows->records_n; i++) {
        const struct voucher_record *r = &rows->records[i];
        s->places[i].held = find_entry(s->in->held, r->id, &held_at);
        s->places[i].used = find_entry(s->in->used, r->id, &used_at);
        if (s->places[i].held != NULL || !bytes_eq(r->kind, BYTES_LIT("loan.drawdown"))) continue;
        const struct voucher_text number = voucher_value(rows, r, "note_no");
        const struct other_note   note = {number.text, proven_day(s, number.by ? number.by : r)};
        POOL_APPEND(s->pool, s->other_notes, &note);
    }
}

static bool is_sued_note(const struct search *s, struct bytes number)
{
    DEFER(buf_fini) struct buf     loose = {0};
    const struct loan_calc_result *held = &s->in->held->calculation;
    s->pool->has_failed |= append_number_for_fuzzy_match(number, &loose) == GZ_MEMORY;
    for (size_t i = 0; i < held->notes_n; i++)
        if (bytes_eq(held->notes[i].loose_no, buf_bytes(&loose))) return true;
    return false;
}

/* A note that was recorded only afterwards does not take a repayment out of the suit. */
static void decode_version(const struct search *s, struct version *v)
{
    int64_t number = 0;
    v->is_on_sued_note = is_sued_note(s, v->texts[NOTE]);
    v->total = 0;
    for (size_t i = PRINCIPAL; i < DAY; i++) {
        if (loan_field_decode(fields[i], v->texts[i], &number)) v->total += number;
        v->up_to[i] = v->total;
    }
    if (loan_field_decode(fields[DAY], v->texts[DAY], &number)) v->day = number;
    if (v->texts[REVERSES].n > 0 || v->day == LOAN_NEVER) v->total = 0;
    POOL_EACH(note, s->other_notes)
        if (note->since <= v->since + REPAYMENT_PROMPT_DAYS &&
            id_numbers_match(note->number, v->texts[NOTE]))
            v->total = 0;
}

static void apply_record(struct search *s, const struct voucher_record *r, struct history *h)
{
    const bool     is_whole = bytes_eq(r->kind, h->first->kind);
    struct version v = h->n > 0 ? h->all[h->n - 1] : (struct version){.day = proven_day(s, r)};
    bool           is_changed = h->n == 0;
    for (size_t i = 0; i < FIELDS; i++) {
        const struct bytes name = bytes_str(loan_field_name(fields[i]));
        if (!is_whole && !voucher_is_same_field(r->corrected_name, name)) continue;
        const struct bytes text = voucher_recorded(r, is_whole ? name : BYTES_LIT("value"));
        is_changed |= !bytes_eq(text, v.texts[i]);
        v.texts[i] = text;
    }
    if (!is_changed) return;
    v.since = proven_day(s, r);
    decode_version(s, &v);
    if (h->n > 1 && h->all[h->n - 1].since == v.since) h->all[h->n - 1] = v;
    else POOL_APPEND(s->pool, *h, &v);
}

static int64_t counted_total(const struct loan_entry *e)
{
    return e != NULL && e->use == LOAN_USE_COUNTS ? loan_sums_total(loan_sums_of_repayment(e)) : 0;
}

static enum gz_err follow_repayment(struct search *s, size_t at)
{
    DEFER(buf_fini) struct buf folded = {0};
    const struct voucher      *rows = &s->in->all->rows;
    struct history             h = {.first = &rows->records[at]};
    for (size_t i = at; i < rows->records_n && (i == at || h.last->corrected_by.n > 0); i++) {
        const struct voucher_record *r = &rows->records[i];
        struct place                *place = &s->places[i];
        if (i > at && !bytes_eq(r->corrects, h.last->id)) continue;
        if (bytes_eq(r->kind, h.first->kind)) {
            /* A replacement on a note outside the suit does not reach the recalculation. */
            if (h.entry != NULL && h.entry->kind == LOAN_KIND_REPAYMENT) continue;
            h.last = r;
            h.entry = place->held;
            h.used_total += counted_total(place->used);
            place->is_followed = true;
        }
        apply_record(s, r, &h);
    }
    TRY(pool_check_for_failed_allocation(s->pool));
    assert(h.n > 0);
    const struct bytes *texts = h.all[h.n - 1].texts;
    TRY(folded_number_add(texts[texts[REVERSES].n > 0 ? REVERSES : NUMBER], &folded));
    h.transaction = pool_copy_string(s->pool, buf_bytes(&folded));
    POOL_APPEND(s->pool, s->histories, &h);
    return GZ_OK;
}

/* --- listing what the changes have taken away ------------------------------------------------- */

struct loss {
    enum repayment_cause cause;
    int64_t              day, amount, act_day; /* act_day is LOAN_NEVER if there was no act */
    bool                 is_counted_otherwise;
};

/* The days run from the earliest that was ever given for the payment, or from its recording. */
static bool is_late(const struct history *h, int64_t act_day)
{
    int64_t paid = h->all[0].since;
    POOL_EACH(v, *h)
        if (v->day < paid) paid = v->day;
    return act_day - paid > REPAYMENT_PROMPT_DAYS;
}

unsigned uncounted_repayments_count_twins(const struct repayment_review   *review,
                                          const struct recorded_repayment *r)
{
    if (r->relation != REPAYMENT_UNCOUNTED) return 0;
    const int64_t first = date_to_days(r->paid.date), amount = money_fen(r->paid.amount),
                  last = r->changed_on.year != 0 ? date_to_days(r->changed_on) : first;
    int64_t       before = first, of_day = 0;
    unsigned      n = r->is_counted_otherwise;
    POOL_EACH(other, review->repayments) {
        const int64_t day = date_to_days(other->paid.date), paid = money_fen(other->paid.amount);
        if (other->relation == REPAYMENT_UNCOUNTED || day < first || day > last) continue;
        of_day = paid + (day == before ? of_day : 0);
        before = day;
        n += paid == amount || of_day == amount;
    }
    return n;
}

/* Whether the same payment was recorded twice, and the other record has brought up this doubt. */
static bool is_listed(const struct search *s, const struct history *h, int64_t amount)
{
    POOL_EACH(doubt, s->doubts) {
        const struct version *a = h->all, *b = doubt->of->all;
        if (doubt->of != h && doubt->amount == amount && a->day == b->day &&
            memcmp(a->up_to, b->up_to, sizeof a->up_to) == 0 && a->texts[NUMBER].n > 0 &&
            bytes_eq(a->texts[NUMBER], b->texts[NUMBER]) &&
            bytes_eq(a->texts[NOTE], b->texts[NOTE]))
            return true;
    }
    return false;
}

static void add_loss(struct search *s, const struct history *h, struct loss loss)
{
    if (is_late(h, loss.act_day) && !loss.is_counted_otherwise) {
        const struct listed_loss doubt = {h, loss.amount};
        if (is_listed(s, h, loss.amount)) return;
        POOL_APPEND(s->pool, s->doubts, &doubt);
    }
    const struct claim_payment paid = {date_of_days(loss.day), money_of_fen(loss.amount)};
    struct recorded_repayment one = repayment_review_read(s->out, &s->in->all->rows, h->last, paid);
    one.relation = REPAYMENT_UNCOUNTED;
    one.cause = loss.cause;
    one.needs_ruling = is_late(h, loss.act_day);
    one.ruling = one.needs_ruling ? REPAYMENT_UNDECIDED : REPAYMENT_CANCELLED;
    one.is_counted_otherwise = loss.is_counted_otherwise;
    if (loss.act_day != LOAN_NEVER) one.changed_on = date_of_days(loss.act_day);
    /* A new twin changes the key and so voids an adoption, which would now deduct it twice. */
    const unsigned twins_n = uncounted_repayments_count_twins(s->out, &one);
    const size_t   n = strlen(one.key);
    (void)snprintf(one.key + n, sizeof one.key - n, twins_n > 0 ? "/%d.%d.%u" : "/%d.%d",
                   (int)loss.cause, (int)loss.act_day, twins_n);
    struct recorded_repayments *list = &s->out->repayments;
    POOL_APPEND(&s->out->pool, *list, &one);
    for (size_t i = list->n; i > 1 && date_to_days(list->all[i - 2].paid.date) > loss.day; i--) {
        list->all[i - 1] = list->all[i - 2];
        list->all[i - 2] = one;
    }
}

/* Returns the day of the last act on any record of this transaction, or 0. A correction can aim an
 * old reversal at a repayment, or make one repayment the duplicate of another. */
static int64_t last_act_on_transaction(const struct search *s, const struct history *h)
{
    int64_t last = 0;
    POOL_EACH(other, s->histories) {
        const int64_t since = other->all[other->n - 1].since;
        const bool    reverses = h->entry->use == LOAN_USE_REVERSED && other->entry != NULL &&
                                 other->entry->use == LOAN_USE_REVERSAL;
        if ((other->n > 1 || reverses) && since > last &&
            strcmp(other->transaction, h->transaction) == 0)
            last = since;
    }
    return last;
}

/* Says why a repayment does not count even as it now stands. A mere duplicate has the act_day 0. */
static struct loss explain_last_version(const struct search *s, const struct history *h)
{
    switch (h->entry == NULL ? LOAN_USE_UNMATCHED : h->entry->use) {
    case LOAN_USE_REVERSED:
        return (struct loss){REPAYMENT_REVERSED, .act_day = last_act_on_transaction(s, h)};
    case LOAN_USE_DUPLICATE:
        return (struct loss){REPAYMENT_CORRECTED, .act_day = last_act_on_transaction(s, h)};
    case LOAN_USE_UNMATCHED: return (struct loss){REPAYMENT_UNKNOWN_NOTE, .act_day = LOAN_NEVER};
    default: return (struct loss){REPAYMENT_UNREADABLE, .act_day = LOAN_NEVER};
    }
}

/* How `to` books the same money differently, which can raise the debt as well. */
static enum repayment_cause compare_booking(const struct version *from, const struct version *to)
{
    if (from->is_on_sued_note && !id_numbers_match(from->texts[NOTE], to->texts[NOTE]))
        return REPAYMENT_MOVED;
    if (from->day != to->day) return REPAYMENT_REDATED;
    for (size_t i = PRINCIPAL; i <= INTEREST; i++)
        if (to->up_to[i] < from->up_to[i] &&
            to->total - to->up_to[i] > from->total - from->up_to[i])
            return REPAYMENT_SPLIT;
    return REPAYMENT_AS_RECORDED;
}

/* Finds the version whose booking the first late change has undone, or else a prompt one. */
static struct loss find_rebooking(const struct history *h)
{
    const struct version *last = &h->all[h->n - 1];
    struct loss           found = {0};
    for (const struct version *v = h->all; v < last && !is_late(h, found.act_day); v++)
        if (v->total > 0 && compare_booking(v, v + 1) != REPAYMENT_AS_RECORDED &&
            compare_booking(v, last) != REPAYMENT_AS_RECORDED)
            found =
                (struct loss){compare_booking(v, last), v->day,
                              v->total < last->total ? v->total : last->total, v[1].since, true};
    return found;
}

/* Goes back from what counts today, so that no yuan is listed twice. */
static void list_losses(struct search *s, const struct history *h)
{
    const struct version *last = &h->all[h->n - 1];
    const struct loss     rebooked = find_rebooking(h);
    const bool            is_rebooked_late = is_late(h, rebooked.act_day);
    int64_t               shown = counted_total(h->entry);
    if (shown > 0 && rebooked.amount > 0) add_loss(s, h, rebooked);
    if (shown < h->used_total) shown = h->used_total;
    for (size_t i = h->n; i-- > 0;) {
        const struct version *v = &h->all[i];
        if (v->total <= shown) continue;
        struct loss loss = v == last ? explain_last_version(s, h)
                                     : (struct loss){REPAYMENT_CORRECTED, .act_day = v[1].since};
        if (v < last && !id_numbers_match(v->texts[NOTE], v[1].texts[NOTE]))
            loss.cause = REPAYMENT_MOVED;
        if (loss.cause == REPAYMENT_UNKNOWN_NOTE && rebooked.cause == REPAYMENT_MOVED &&
            is_rebooked_late)
            loss = (struct loss){REPAYMENT_MOVED, .act_day = rebooked.act_day};
        loss.day = is_rebooked_late ? rebooked.day : v->day;
        loss.amount = v->total - shown;
        shown = v->total;
        if (loss.act_day != 0) add_loss(s, h, loss);
    }
}

enum gz_err uncounted_repayments_find(const struct uncounted_repayments_input *in,
                                      struct repayment_review                 *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct voucher               *rows = &in->all->rows;
    struct search                       s = {in, &pool, .out = out};
    if (in->held->calculation.entries_n == 0) return GZ_OK;
    s.places = pool_alloc(&pool, rows->records_n * sizeof *s.places);
    if (s.places == NULL) return GZ_MEMORY;
    place_records(&s);
    for (size_t i = 0; i < rows->records_n; i++)
        if (bytes_eq(rows->records[i].kind, BYTES_LIT("loan.repayment")) &&
            !s.places[i].is_followed && !rows->records[i].is_outranked)
            TRY(follow_repayment(&s, i));
    POOL_EACH(h, s.histories) list_losses(&s, h);
    return pool_check_for_failed_allocation(&pool);
}
