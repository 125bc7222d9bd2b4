#include "app/litigation/history/settle/booked_payments.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_named_in_record.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"

struct booking_reader {
    const struct contract_sources *sources;
    struct loan_history           *history;
    const struct suit_in_history  *suit;
    struct suit_repayment_filter   notes; /* the suit's, on any day */
    struct bookings                all;
};

static struct booking_reader open_reader(const struct contract_sources *s, struct loan_history *h,
                                         const struct suit_in_history *suit)
{
    struct booking_reader x = {
        s, h, suit,
        .notes = suit_repayment_filter_build(s->facts, s->calculation, h, suit->reference)};
    x.notes.since_day = 0;
    return x;
}

/* --- the bookings ----------------------------------------------------------------------------- */

struct received_payment *booked_payments_find(const struct suit_in_history *suit,
                                              const char                   *record)
{
    POOL_EACH(m, suit->received_payments)
        if (strcmp(m->record, record) == 0) return m;
    return NULL;
}

static bool has_suit_received(const struct suit_in_history *suit, const char *record)
{
    POOL_EACH(m, suit->received_payments)
        POOL_EACH(share, m->matching_repayments)
            if (strcmp(share->record, record) == 0) return true;
    return booked_payments_find(suit, record) != NULL;
}

static struct booking booking_of_entry(const struct loan_facts *f, const struct loan_calc_result *a,
                                       const struct loan_entry *e, struct memory_pool *pool)
{
    const struct voucher_record *r = &f->rows.records[e->record_index];
    return (struct booking){pool_copy_string(pool, r->id),
                            e->day,
                            loan_sums_total(loan_sums_of_repayment(e)),
                            e->reversed_on,
                            whole_payment_key(f, a, e, pool),
                            .payer = record_party_display_name(f, r, pool)};
}

/* A case's money keeps its whole amount on the loan that recorded it, so that an answer holds
 * before and after the division. */
static struct booking booking_of_payment(const struct received_payment *m)
{
    const bool is_divided = m->divided_amount > 0 && m->other_contract == NULL;
    return (struct booking){m->record, received_payment_day_after(m, 0),
                            .fen = is_divided ? m->divided_amount : m->amount,
                            .payment = m->payment, .payer = m->payer};
}

static int compare_bookings(const void *a, const void *b)
{
    const struct booking *x = a, *y = b;
    return x->day != y->day ? x->day - y->day : strcmp(x->record, y->record);
}

static struct bookings list_bookings(const struct booking_reader *x, int32_t first_received_day)
{
    const struct loan_calc_result *a = x->sources->calculation;
    struct memory_pool            *pool = &x->history->pool;
    struct bookings                all = {0};
    POOL_EACH(m, x->suit->received_payments) {
        const struct booking b = booking_of_payment(m);
        if (m->amount > 0) POOL_APPEND(pool, all, &b);
    }
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const bool is_reversed = e->reversed_on != 0 &&
                                 is_entry_for_claimed_loan_note(&x->notes, e) &&
                                 !loan_entry_text_is(e, LOAN_CHANNEL, "减免");
        const bool is_earlier =
            e->day < first_received_day && fen_repaid_on_suit_notes(&x->notes, e) > 0;
        if (!is_reversed && !is_earlier) continue;
        const struct booking b = booking_of_entry(x->sources->facts, a, e, pool);
        bool                 is_taken = false;
        POOL_EACH(suit, x->history->suits)
            is_taken |= (suit == x->suit || suit->remainder.notes.n > 0) &&
                        has_suit_received(suit, b.record);
        if (!is_taken) POOL_APPEND(pool, all, &b);
    }
    if (all.n > 1) qsort(all.all, all.n, sizeof *all.all, compare_bookings);
    return all;
}

/* --- the books as they were ------------------------------------------------------------------- */

static struct bookings list_repayments(const struct booking_reader *x, const struct loan_facts *f,
                                       const struct loan_calc_result *a, uint64_t last_seq)
{
    struct bookings list = {0};
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (fen_repaid_on_suit_notes(&x->notes, e) == 0 ||
            f->rows.records[e->record_index].seq > last_seq)
            continue;
        const struct booking b = booking_of_entry(f, a, e, &x->history->pool);
        POOL_APPEND(&x->history->pool, list, &b);
    }
    return list;
}

static bool has_changed_repayment(const struct contract_sources *s)
{
    const struct loan_calc_result *a = s->calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = &s->facts->rows.records[e->record_index];
        const bool is_gone = e->use == LOAN_USE_DUPLICATE || e->use == LOAN_USE_REVERSED;
        if (e->kind == LOAN_KIND_REPAYMENT && (is_gone || r->corrected_by.n > 0 || r->twin != NULL))
            return true;
    }
    return false;
}

/* Lists the repayments that counted after the loan's record `seq`. Reading the records again is
 * slow, and needless if none has changed. */
static enum gz_err list_repayments_after_record(const struct booking_reader *x, uint64_t seq,
                                                struct bookings *out)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    DEFER(loan_claim_fini) struct loan_claim then = {0};
    const struct loan_sources               *loan = x->sources->loan;
    *out = list_repayments(x, x->sources->facts, x->sources->calculation, seq);
    if (seq == 0 || !has_changed_repayment(x->sources)) return GZ_OK;
    enum gz_err e = loan->read_records(loan, seq, &facts);
    if (e == GZ_OK)
        e = loan_claim_calculate(&facts, suit_settings_interest_rules(loan->settings, &facts),
                                 x->history->day, &then);
    if (e == GZ_OK) *out = list_repayments(x, &facts, &then.calculation, seq);
    return e == GZ_LIMIT ? GZ_OK : e;
}

/* --- what a claim or a balance has counted ---------------------------------------------------- */

struct counted_payments {
    enum line_source  source;
    int32_t           until;
    uint64_t          seq;      /* of the loan's newest record that it knew */
    const char       *record;   /* of a balance, which also knew the transfers before this record */
    struct bookings   in_books; /* what a claim has counted by the day of its balance alone */
    struct placements placements;
};

static void add_counted(const struct booking_reader *x, struct booking b,
                        struct counted_payments *c)
{
    const struct placement p = {b, ANSWER_DEDUCTED, .source = c->source};
    POOL_APPEND(&x->history->pool, c->placements, &p);
}

static bool lists_record(struct bookings list, const char *record)
{
    POOL_EACH(b, list)
        if (strcmp(b->record, record) == 0) return true;
    return false;
}

static bool was_counted(const struct booking_reader *x, const struct counted_payments *c,
                        struct bookings unchanged, const struct booking *b)
{
    const struct received_payment *m = booked_payments_find(x->suit, b->record);
    if (m == NULL || (!m->is_staff_entered_transfer && m->other_contract == NULL))
        return lists_record(unchanged, b->record);
    POOL_EACH(share, m->matching_repayments)
        if (lists_record(unchanged, share->record)) return true;
    return c->record != NULL && strcmp(m->record, c->record) < 0; /* They ascend with time. */
}

static size_t count_alike(struct bookings list, struct booking like)
{
    size_t n = 0;
    POOL_EACH(b, list) n += b->day == like.day && b->fen == like.fen;
    return n;
}

/* A repayment that the books have since changed is still a line, which has lost its booking. It has
 * none if a balance has the same money under a new record, as when an imported row is pushed. */
static enum gz_err add_known_records(const struct booking_reader *x, struct counted_payments *c)
{
    const struct bookings now =
        list_repayments(x, x->sources->facts, x->sources->calculation, UINT64_MAX);
    struct bookings then, unchanged = {0};
    TRY(list_repayments_after_record(x, c->seq, &then));
    POOL_EACH(old, then) {
        bool stands = false;
        POOL_EACH(b, now) stands |= bookings_are_same(*b, *old);
        if (stands) POOL_APPEND(&x->history->pool, unchanged, old);
        else if (old->day <= c->until && count_alike(c->in_books, *old) < count_alike(then, *old))
            add_counted(x, *old, c);
    }
    POOL_EACH(b, x->all)
        if (b->reversed_on == 0 && b->day <= c->until && was_counted(x, c, unchanged, b))
            add_counted(x, *b, c);
    return GZ_OK;
}

/* Nobody can say which payments a balance of the books contains, so its day decides. */
static bool is_in_books_of_day(const struct booking *b, int32_t day)
{
    return b->day <= day && (b->reversed_on == 0 || b->reversed_on > day);
}

static const struct voucher_record *record_of(const struct booking_reader *x, const char *record)
{
    return record == NULL ? NULL
                          : loan_record_by_evidence_number(x->sources->facts, bytes_str(record));
}

static uint64_t seq_or(const struct voucher_record *r, uint64_t least)
{
    return r != NULL && r->seq > least ? r->seq : least;
}

/* Returns the day of the balance from which the complaint starts on the booking's note, or 0. */
static int32_t day_of_claimed_books(const struct booking_reader *x, const struct voucher_record *r)
{
    const struct loan_note *note =
        r == NULL ? NULL
                  : x->sources->calculation->entries[r - x->sources->facts->rows.records].note;
    POOL_EACH(sued, x->sources->claim.notes)
        if (note != NULL && sued->terms.from_books && bytes_equal_c_string(note->no, sued->number))
            return days_since_1970_or_zero(sued->terms.interest_from) - 1;
    return 0;
}

/* No paper has deducted a repayment that was reversed before the claim was made. */
static enum gz_err read_claim(const struct booking_reader *x, uint64_t seq, struct date until,
                              struct placements *out)
{
    const bool              is_known = filed_claim_is_known(&x->sources->claim);
    struct counted_payments c = {
        LINE_OF_CLAIM, days_since_1970_or_zero(until),
        .seq = seq_or(record_of(x, deduction_answers_find_agreement(x->suit, NULL)), seq)};
    POOL_EACH(b, x->all) {
        const struct voucher_record *r = record_of(x, b->record);
        const struct placement       gone = {*b, .answer = ANSWER_NOT_DEDUCTED};
        if (is_in_books_of_day(b, is_known ? day_of_claimed_books(x, r) : c.until))
            POOL_APPEND(&x->history->pool, c.in_books, b);
        else if (b->reversed_on != 0 && b->day <= c.until && (!is_known || r->seq <= c.seq))
            POOL_APPEND(&x->history->pool, c.placements, &gone);
    }
    POOL_EACH(b, c.in_books) add_counted(x, *b, &c);
    if (is_known) TRY(add_known_records(x, &c));
    *out = c.placements;
    return GZ_OK;
}

enum gz_err booked_payments_read(const struct contract_sources *s, struct loan_history *h,
                                 const struct suit_in_history *suit, struct booked_payments *out)
{
    const struct filed_claim *claim = &s->claim;
    struct booking_reader     x = open_reader(s, h, suit);
    const int32_t             first_day =
        suit_repayment_filter_build(s->facts, s->calculation, h, suit->reference).since_day;
    const int32_t filed =
        loan_event_days_since_1970(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
    out->all = x.all = list_bookings(&x, first_day);
    if (!filed_claim_is_known(claim))
        return filed == 0 ? GZ_OK : read_claim(&x, 0, date_of_days(filed - 1), &out->of_complaint);
    TRY(read_claim(&x, claim->drafted_seq, filed_claim_day_of_complaint(claim),
                   &out->of_complaint));
    if (claim->amended_seq == 0) return GZ_OK;
    return read_claim(&x, claim->amended_seq, claim->interest_until, &out->of_amendment);
}

enum gz_err booked_payments_of_balance(const struct contract_sources *s, struct loan_history *h,
                                       const struct suit_in_history *suit, struct bookings all,
                                       struct placements *out)
{
    const struct judgment_entry *balance = suit->judged.balance->entry;
    const char                  *agreed = deduction_answers_find_agreement(suit, balance);
    struct booking_reader        x = open_reader(s, h, suit);
    struct counted_payments      c = {LINE_OF_BALANCE, days_since_1970_or_zero(balance->on),
                                      .record = agreed != NULL ? agreed : balance->record};
    x.all = all;
    if (confirmed_balance_is_from_sheet(balance)) {
        POOL_EACH(b, all) {
            const struct received_payment *m = booked_payments_find(suit, b->record);
            const int32_t                  first = suit->judged.terms.deducted_until;
            if (m != NULL ? received_payment_day_after(m, first) <= c.until
                          : is_in_books_of_day(b, c.until))
                add_counted(&x, *b, &c);
        }
        *out = c.placements;
        return GZ_OK;
    }
    c.seq = seq_or(record_of(&x, c.record), 0);
    TRY(add_known_records(&x, &c));
    POOL_EACH(e, suit->entries) {
        const struct booking revoked = {
            e->record, days_since_1970_or_zero(e->seized_on.year != 0 ? e->seized_on : e->on),
            .fen = e->amount};
        if (e->kind == ENTRY_IS_MONEY_RECEIVED && e->is_revoked && revoked.day <= c.until &&
            strcmp(e->record, c.record) < 0 && strcmp(e->revoked.record, c.record) > 0)
            add_counted(&x, revoked, &c);
    }
    *out = c.placements;
    return GZ_OK;
}

/* A booking from another loan of the case has only its evidence number, which ascends with time. */
static bool was_recorded_before(const struct loan_facts *f, const struct booking *b,
                                const char *record)
{
    const struct voucher_record *paid = loan_record_by_evidence_number(f, bytes_str(b->record));
    const struct voucher_record *said = loan_record_by_evidence_number(f, bytes_str(record));
    return paid != NULL && said != NULL ? paid->seq < said->seq : strcmp(b->record, record) < 0;
}

/* Each further payment of an answer stands for one booking. */
static bool take_further_payment(struct dated_sums further, const struct booking *b)
{
    POOL_EACH(paid, further) {
        if (paid->day != b->day || paid->amount != b->fen) continue;
        paid->amount = 0;
        return true;
    }
    return false;
}

/* The court may have listed the deducted payment, which must not become a second line. */
static void add_converted(struct booking b, bool is_deducted, struct memory_pool *pool,
                          struct debt_start *start)
{
    struct placement p = {b, .answer = is_deducted ? ANSWER_DEDUCTED : ANSWER_NOT_DEDUCTED};
    POOL_EACH(line, start->lines)
        if (!is_deducted || (line->fen == b.fen && line->day <= b.day) ||
            (line->day == b.day && line->fen > b.fen))
            POOL_APPEND(pool, p.lines, &line->key);
    if (is_deducted && p.lines.n > 0) p.answer = ANSWER_IS_LINE;
    POOL_APPEND(pool, start->placements, &p);
}

static bool is_counted_by_claim(const struct debt_start *start, struct booking b)
{
    POOL_EACH(p, start->placements)
        if (p->source == LINE_OF_CLAIM && bookings_are_same(p->booking, b)) return true;
    return false;
}

/* Such a day said nothing of the claim's time, unless a part named a day within it. */
bool deduction_answers_convert(const struct loan_facts *f, const struct judgment_entry *e,
                               struct bookings bookings, int32_t claim_day,
                               struct memory_pool *pool, struct debt_start *start)
{
    const struct operative_part *part = e->part;
    const int32_t     until = part != NULL ? part->deducted_until : days_since_1970_or_zero(e->on);
    const int32_t     entered_on = days_since_1970_or_zero(date_in_beijing(e->entered.at));
    struct dated_sums further = {0};
    bool              has_deducted = false;
    (void)dated_amounts_decode(json_object_get(e->stored, "deducted"), pool, &further);
    POOL_EACH(b, bookings) {
        const bool is_of_claim = b->day <= claim_day || is_counted_by_claim(start, *b);
        if (!was_recorded_before(f, b, e->record) ||
            (is_of_claim && (b->day <= until || part == NULL)))
            continue;
        const bool was_booked = b->reversed_on == 0 || b->reversed_on > entered_on;
        const bool is_deducted =
            was_booked && (b->day <= until || take_further_payment(further, b));
        add_converted(*b, is_deducted, pool, start);
        has_deducted |= is_deducted;
    }
    return part == NULL || has_deducted || claim_day == 0 || until <= claim_day ||
           until <= part->counted_until;
}

const char *deduction_answers_find_agreement(const struct suit_in_history *suit,
                                             const struct judgment_entry  *balance)
{
    const char *newest = NULL;
    char        stop[96] = "unclaimed_money:";
    if (balance != NULL) (void)snprintf(stop, sizeof stop, "earlier_money:%s", balance->record);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_NO_CHANGE) &&
            bytes_starts(bytes_str(e->answered_stops), bytes_str(stop)))
            newest = e->record;
    return newest;
}

void deduction_answers_convert_agreement(const struct loan_facts      *f,
                                         const struct suit_in_history *suit,
                                         struct bookings bookings, struct memory_pool *pool,
                                         struct debt_start *start)
{
    const char *agreed = deduction_answers_find_agreement(suit, NULL);
    if (agreed == NULL) return;
    POOL_EACH(b, bookings) {
        bool is_answered = false;
        POOL_EACH(p, start->placements) is_answered |= bookings_are_same(p->booking, *b);
        if (!is_answered && b->day > start->made_on && was_recorded_before(f, b, agreed))
            add_converted(*b, false, pool, start);
    }
}
