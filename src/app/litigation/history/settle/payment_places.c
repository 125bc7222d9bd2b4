#include "app/litigation/history/settle/payment_places.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/settle/booked_payments.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/placements_json.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

enum { NAMED_IN_STOP_MAX = 3 };

/* --- what the claim and the court say of a paper ---------------------------------------------- */

static bool repeats_claim(struct judged_sums paper, struct judged_sums claim)
{
    return claim.day != 0 && paper.day == claim.day && !paper.is_day_assumed &&
           paper.sums.principal == claim.sums.principal && paper.sums.costs == claim.sums.costs &&
           (paper.has_interest_of_claim ||
            awarded_sums_interest(paper.sums) == awarded_sums_interest(claim.sums));
}

/* Sums of an earlier day that exceed the claim may be from before a payment that it has counted. */
static bool may_precede_counted_payment(struct judged_sums paper, struct judged_sums claim)
{
    return paper.day != 0 &&
           (claim.day == 0 || paper.sums.principal > claim.sums.principal ||
            awarded_sums_interest(paper.sums) > awarded_sums_interest(claim.sums));
}

static bool is_from_amendment(const struct filed_claim *claim, struct judged_sums paper)
{
    return claim->amended_seq != 0 && repeats_claim(paper, filed_claim_sums(claim).newest);
}

static void add_claim(const struct booked_payments *books, const struct filed_claim *filed,
                      const struct operative_part *part, struct memory_pool *pool,
                      struct placed_start *out)
{
    const struct pleaded_sums claimed = filed_claim_sums(filed);
    const struct judged_sums  paper = judged_sums_find(part, &claimed);
    const bool                is_amended = is_from_amendment(filed, paper);
    const struct judged_sums  claim =
        is_amended || claimed.first.day == 0 ? claimed.newest : claimed.first;
    /* Staff may draft a suit here after its judgment, which has none of the later payments. */
    const int32_t made_on =
        out->start.made_on != 0 && !repeats_claim(paper, claim) ? out->start.made_on : OWED_NEVER;
    const int32_t last =
        may_precede_counted_payment(paper, claim) && paper.day < made_on ? paper.day : made_on;
    POOL_EACH(p, is_amended ? books->of_amendment : books->of_complaint)
        if (p->booking.day <= last || p->answer == ANSWER_NOT_DEDUCTED)
            POOL_APPEND(pool, out->start.placements, p);
    out->start.is_complete = repeats_claim(paper, claim);
    out->reviewed_until = claim.day < last ? claim.day : last;
    /* A court's list has only what its claim lacks, and it may have passed over an amendment. */
    out->start.claimed_until = out->start.is_complete ? claim.day : claimed.newest.day;
    if (out->start.claimed_until > made_on) out->start.claimed_until = made_on;
}

static bool is_declined(const struct debt_start *start, struct booking b)
{
    POOL_EACH(p, start->placements)
        if (p->is_declined && bookings_are_same(p->booking, b)) return true;
    return false;
}

/* Returns the parts of the payment with this day and amount. An older file has a day's total, which
 * any of that day's bookings may be in. */
static struct bookings find_declined_parts(struct dated_sum declined, struct bookings all,
                                           const struct debt_start *start, struct memory_pool *pool)
{
    struct bookings of_day = {0}, parts = {0};
    bool            shares_day = false;
    POOL_EACH(b, all)
        if (b->day == declined.day && b->reversed_on == 0 && !is_declined(start, *b))
            POOL_APPEND(pool, of_day, b);
    const struct bookings payments = bookings_join(of_day, pool);
    POOL_EACH(whole, payments) {
        if (whole->fen != declined.amount) continue;
        POOL_EACH(b, of_day)
            if (bookings_are_one_payment(*b, *whole)) POOL_APPEND(pool, parts, b);
        return parts;
    }
    POOL_EACH(line, start->lines) shares_day |= line->day == declined.day;
    POOL_EACH(b, of_day)
        if (!shares_day || b->fen == declined.amount) POOL_APPEND(pool, parts, b);
    return parts;
}

/* The court names a declined payment by its day and amount, and the books may have it in parts. */
static void add_declined(struct dated_sum declined, struct bookings all, struct memory_pool *pool,
                         struct debt_start *start)
{
    struct placement      p = {.answer = ANSWER_NOT_DEDUCTED, .is_declined = true};
    const struct bookings parts = find_declined_parts(declined, all, start, pool);
    POOL_EACH(line, start->lines) POOL_APPEND(pool, p.lines, &line->key);
    POOL_EACH(b, parts) {
        if (b->fen > declined.amount) continue;
        p.booking = *b;
        declined.amount -= b->fen;
        POOL_APPEND(pool, start->placements, &p);
    }
}

/* An older file that names a day and lists repayments has deducted no others. */
static void add_court(const struct operative_part *court, struct bookings all,
                      struct memory_pool *pool, struct debt_start *start)
{
    POOL_EACH(paid, court->repayments) {
        char   name[32] = "court";
        size_t equal_n = 0;
        for (const struct dated_sum *other = court->repayments.all; other < paid; other++)
            equal_n += other->day == paid->day && other->amount == paid->amount;
        if (equal_n > 0) (void)snprintf(name, sizeof name, "court%zu", equal_n + 1);
        const struct booking       listed = {name, paid->day, .fen = paid->amount};
        const struct deducted_line line = {bookings_key(listed, pool), paid->day,
                                           .fen = paid->amount};
        POOL_APPEND(pool, start->lines, &line);
    }
    POOL_EACH(paid, court->declined) add_declined(*paid, all, pool, start);
    start->is_complete |=
        court->has_all_repayments || (court->repayments.n > 0 && court->deducted_until != 0);
}

/* An instalment is part of a settlement's sums, so these have not deducted the money that meets it
 * on its day. Only an instalment up to the paper's own day raises that question. */
static void add_paid_instalments(const struct operative_part *part, struct bookings all,
                                 struct memory_pool *pool, struct debt_start *start)
{
    if (part->instalments.n == 0) return;
    const struct bookings payments = bookings_join(all, pool);
    POOL_EACH(due, part->instalments)
        POOL_EACH(paid, payments) {
            if (paid->day != due->day || paid->fen != due->amount || paid->day > start->made_on)
                continue;
            POOL_EACH(b, all)
                if (bookings_are_one_payment(*b, *paid))
                    POOL_APPEND(pool, start->placements,
                                (&(struct placement){*b, .answer = ANSWER_NOT_DEDUCTED}));
            break;
        }
}

static struct placed_start start_of_paper(const struct suit_in_history *suit,
                                          const struct filed_claim     *claim,
                                          const struct operative_part *part, int32_t made_on,
                                          struct memory_pool *pool)
{
    const struct operative_part *court = court_operative_part_with_sums_of(suit, part);
    struct placed_start          placed = {.start.made_on = made_on};
    add_paid_instalments(part, suit->built->places->books.all, pool, &placed.start);
    add_claim(&suit->built->places->books, claim, part, pool, &placed);
    if (court != NULL) add_court(court, suit->built->places->books.all, pool, &placed.start);
    return placed;
}

struct placed_start payment_places_try_part(const struct suit_in_history *suit,
                                            const struct filed_claim     *claim,
                                            const struct operative_part *part, int32_t made_on,
                                            const struct debt_start *said, struct memory_pool *pool)
{
    struct placed_start placed = start_of_paper(suit, claim, part, made_on, pool);
    if (said != NULL) {
        POOL_EACH(line, said->lines) POOL_APPEND(pool, placed.start.lines, line);
        POOL_EACH(p, said->placements) POOL_APPEND(pool, placed.start.placements, p);
    }
    placed.places = bookings_place(&placed.start, suit->built->places->books.all, pool);
    return placed;
}

/* --- what staff have said --------------------------------------------------------------------- */

static const struct judgment_entry *find_entry(const struct suit_in_history *suit,
                                               const char                   *record)
{
    POOL_EACH(e, suit->entries)
        if (strcmp(e->record, record) == 0) return e;
    return NULL;
}

/* The entry of 维持原判 repeats the first judgment's sums, so what was said of those holds. */
static const struct judgment_entry *find_first_entry(const struct suit_in_history *suit,
                                                     const struct judgment_entry  *part)
{
    const struct judgment_entry *first = NULL;
    if (part->ground != GROUND_UPHELD) return part;
    POOL_EACH(e, suit->entries)
        if (e < part && e->kind == ENTRY_IS_OPERATIVE_PART && e->ground != GROUND_UPHELD &&
            !e->is_revoked)
            first = e;
    return first != NULL ? first : part;
}

static struct placed_start place_under_part(const struct contract_sources *s,
                                            struct loan_history           *h,
                                            const struct suit_in_history  *suit,
                                            const struct judgment_entry   *part)
{
    const struct judgment_entry *first = find_first_entry(suit, part);
    const struct bookings        all = suit->built->places->books.all;
    const int32_t                made_on = judgment_day_of_orders(h, suit->reference, part);
    struct placed_start placed = start_of_paper(suit, &s->claim, part->part, made_on, &h->pool);
    if (first->placements != NULL)
        placements_decode(first->placements, LINE_OF_PAPER, &h->pool, &placed.start);
    else if (first->part->deducted_until != 0 && placed.start.lines.n == 0)
        placed.lacks_lines = !deduction_answers_convert(s->facts, first, all, placed.reviewed_until,
                                                        &h->pool, &placed.start) &&
                             !placed.start.is_complete;
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_DEDUCTION) ||
            (strcmp(e->related_record, part->record) != 0 &&
             strcmp(e->related_record, first->record) != 0))
            continue;
        if (e->placements != NULL)
            placements_decode(e->placements, LINE_OF_PAPER, &h->pool, &placed.start);
        else
            (void)deduction_answers_convert(s->facts, e, all, placed.reviewed_until, &h->pool,
                                            &placed.start);
        placed.lacks_lines = false;
    }
    deduction_answers_convert_agreement(s->facts, suit, all, &h->pool, &placed.start);
    placed.places = bookings_place(&placed.start, all, &h->pool);
    return placed;
}

/* --- a balance -------------------------------------------------------------------------------- */

static bool is_in_sums(const struct booking_places *places, struct booking b)
{
    POOL_EACH(one, *places)
        if (one->place == BOOKING_IN_SUMS && bookings_are_same(one->booking, b)) return true;
    POOL_EACH(line, places->lines)
        if (bookings_is_own_line(b, line)) return true;
    return false;
}

static void add_answers_about_balances(const struct suit_in_history *suit,
                                       const struct judgment_entry  *from,
                                       const struct judgment_entry *to, struct memory_pool *pool,
                                       struct debt_start *start)
{
    POOL_EACH(e, suit->entries) {
        if (e < from || e >= to || !judgment_entry_is_in_force(e, ENTRY_IS_DEDUCTION)) continue;
        const struct judgment_entry *about = find_entry(suit, e->related_record);
        if (about != NULL && about->kind == ENTRY_IS_BALANCE)
            placements_decode(e->placements, LINE_OF_BALANCE, pool, start);
    }
}

/* A balance has the paper's lines and its own. It replaces the answers about what it has counted.
 * Nobody is asked whether a sheet's balance has a payment, because its day decides. */
static enum gz_err place_under_balance(const struct contract_sources *s, struct loan_history *h,
                                       const struct suit_in_history *suit,
                                       struct placed_start          *placed)
{
    const struct judgment_entry *balance = suit->judged.balance->entry;
    const struct judgment_entry *entries = suit->entries.all;
    const struct bookings        all = suit->built->places->books.all;
    struct debt_start           *start = &placed->start;
    struct placements            counted;
    TRY(booked_payments_of_balance(s, h, suit, all, &counted));
    add_answers_about_balances(suit, entries, balance, &h->pool, start);
    POOL_EACH(p, counted)
        if (!is_in_sums(&placed->places, p->booking)) POOL_APPEND(&h->pool, start->placements, p);
    add_answers_about_balances(suit, balance, entries + suit->entries.n, &h->pool, start);
    placed->reviewed_until = start->made_on = start->claimed_until =
        confirmed_balance_is_from_sheet(balance) ? 0 : days_since_1970_or_zero(balance->on);
    start->is_complete = placed->is_balance = true;
    placed->lacks_lines = false;
    placed->places = bookings_place(start, all, &h->pool);
    return GZ_OK;
}

/* --- the words -------------------------------------------------------------------------------- */

static enum gz_err name_money(int32_t day, int64_t amount, struct buf *out)
{
    TRY(buf_add_all(out, date_in_chinese(date_of_days(day)).text, " "));
    TRY(money_add_grouped(money_of_fen(amount), out));
    return buf_add_str(out, " 元");
}

enum gz_err payment_places_name_line(const struct deducted_line *line, struct buf *out)
{
    return name_money(line->day, line->fen, out);
}

static enum gz_err name_payment(const struct booking *b, struct buf *out)
{
    const bool has_payer = b->payer != NULL && b->payer[0] != 0;
    TRY(name_money(b->day, b->fen, out));
    if (has_payer) TRY(buf_add_all(out, "（", b->payer, "支付"));
    if (b->further_parts_n > 0)
        TRY(buf_addf(out, "%s按借据分 %zu 笔入账", has_payer ? "，" : "（",
                     b->further_parts_n + 1));
    return buf_add_all(out, has_payer || b->further_parts_n > 0 ? "）" : "",
                       b->reversed_on != 0 ? "（已冲正）" : "");
}

enum gz_err payment_places_name_bookings(struct bookings list, size_t max, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct bookings               payments = bookings_join(list, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    for (size_t i = 0; i < payments.n && i < max; i++) {
        TRY(buf_add_str(out, i == 0 ? "" : "、"));
        TRY(name_payment(&payments.all[i], out));
    }
    return payments.n > max ? buf_addf(out, "等 %zu 笔", payments.n) : GZ_OK;
}

enum gz_err payment_places_name_deducted(const struct suit_in_history *suit, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct deducted_lines         lines =
        bookings_join_lines(suit->built->places->beyond_complaint, &pool);
    POOL_EACH(line, lines) {
        TRY(buf_add_str(out, line == lines.all ? "" : "、"));
        TRY(payment_places_name_line(line, out));
    }
    return pool_check_for_failed_allocation(&pool);
}

const char *payment_places_label(const struct suit_in_history  *suit,
                                 const struct received_payment *m)
{
    const bool has_balance = suit->judged.balance != NULL;
    switch (m->place) {
    case PAYMENT_IN_CLAIM: return "起诉时已计入";
    case PAYMENT_IN_PAPER: return "判项已扣除";
    case PAYMENT_IN_BALANCE: return "已计入余额";
    case PAYMENT_ASKED: return "是否已扣除待确认";
    case PAYMENT_DECLINED:
    case PAYMENT_AFTER_SUMS: return has_balance ? "从余额中扣除" : "从判项金额中扣除";
    case PAYMENT_UNPLACED: break;
    }
    return "";
}

/* --- the stops -------------------------------------------------------------------------------- */

struct bookings payment_places_asked(const struct placed_start *placed, struct memory_pool *pool)
{
    struct bookings asked = {0};
    POOL_EACH(b, placed->places)
        if (b->place == BOOKING_ASKED) POOL_APPEND(pool, asked, &b->booking);
    return asked;
}

struct debt_stop_key payment_places_digest(const struct placed_start *placed, const char *record)
{
    struct debt_stop_key key;
    uint64_t             digest = 0;
    POOL_EACH(b, placed->places)
        if (b->place == BOOKING_ASKED)
            digest =
                (digest * 1000003 + (uint64_t)b->booking.day) * 1000003 + (uint64_t)b->booking.fen;
    POOL_EACH(line, placed->places.lines)
        if (bookings_may_take_line(line))
            digest = (digest * 1000033 + (uint64_t)line->day) * 1000033 + (uint64_t)line->open;
    (void)snprintf(key.text, sizeof key.text, "%s/%" PRIx64, record, digest);
    return key;
}

static void add_stop(struct loan_history *h, struct suit_in_history *suit, int32_t day,
                     const char *source, const struct buf *detail)
{
    const int32_t made_on = suit->built->places->newest.start.made_on;
    debt_stop_add(h, suit,
                  (struct debt_stop){STOP_DEDUCTION_UNSTATED,
                                     date_of_days(day > made_on ? day : made_on), source,
                                     .detail = pool_copy_string(&h->pool, buf_bytes(detail))});
}

static enum gz_err stop_for_question(struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct placed_start       *placed = &suit->built->places->newest;
    const struct bookings            asked = payment_places_asked(placed, &h->pool);
    if (asked.n == 0 && !placed->lacks_lines) return GZ_OK;
    TRY(payment_places_name_bookings(asked, NAMED_IN_STOP_MAX, &detail));
    TRY(buf_add_all(&detail,
                    asked.n == 0 ? "判项所扣除的还款不在账上，请对照文书确认。" : "，暂未扣除。",
                    asked.n == 0         ? ""
                    : placed->is_balance ? "请确认余额是否已扣除。"
                                         : "请对照文书，确认判项是否已扣除。"));
    add_stop(h, suit, asked.n == 0 ? placed->start.made_on : asked.all->day,
             payment_places_digest(placed, suit->built->places->entry->record).text, &detail);
    return GZ_OK;
}

/* The sum stops on the day of the reversal. A correction has no day of its own. */
static enum gz_err stop_for_lost_booking(struct loan_history *h, struct suit_in_history *suit,
                                         const struct deducted_line *line)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    int32_t                          day = line->day;
    POOL_EACH(b, suit->built->places->books.all)
        if (b->day == line->day && b->reversed_on > day) day = b->reversed_on;
    TRY(buf_add_str(&detail, "已扣除的"));
    TRY(payment_places_name_line(line, &detail));
    TRY(buf_add_str(&detail, "已被冲正、更正或撤销。重新入账的，请在入账后确认；"
                             "不再入账的，请确认后按需要核定余额。"));
    add_stop(h, suit, day, line->key, &detail);
    return GZ_OK;
}

/* --- the suit's payments ---------------------------------------------------------------------- */

static enum payment_place place_of_payment(const struct placed_booking *b)
{
    static const enum payment_place by_source[] = {[LINE_OF_PAPER] = PAYMENT_IN_PAPER,
                                                   [LINE_OF_CLAIM] = PAYMENT_IN_CLAIM,
                                                   [LINE_OF_BALANCE] = PAYMENT_IN_BALANCE};
    if (b->place == BOOKING_IN_SUMS) return by_source[b->source];
    return b->place == BOOKING_ASKED ? PAYMENT_ASKED
           : b->is_declined          ? PAYMENT_DECLINED
                                     : PAYMENT_AFTER_SUMS;
}

/* A repayment from before the filing joins the suit's payments only if its claim lacks it. */
static void set_place(const struct contract_sources *s, struct loan_history *h,
                      struct suit_in_history *suit, const struct placed_booking *b)
{
    const enum payment_place place = place_of_payment(b);
    struct received_payment *known = booked_payments_find(suit, b->booking.record);
    /* Nobody is asked about a case that was paid before the upgrade. */
    if (place == PAYMENT_ASKED && upgrade_mark_is_paid(&suit->upgrade)) return;
    if (known != NULL) known->place = place;
    if (known != NULL || place == PAYMENT_IN_CLAIM || place == PAYMENT_IN_BALANCE) return;
    for (size_t i = 0; i < s->calculation->entries_n; i++) {
        if (!bytes_equal_c_string(s->facts->rows.records[i].id, b->booking.record)) continue;
        const struct suit_repayment_filter scope =
            suit_repayment_filter_build(s->facts, s->calculation, h, suit->reference);
        struct received_payment m =
            received_payment_from_repayment(&scope, &s->calculation->entries[i], suit, &h->pool);
        m.place = place;
        received_payment_list_insert(&suit->received_payments, m, &h->pool);
    }
}

/* A paper may name a day before payments that its claim has counted. They are listed, so that a
 * reviewer can have them deducted again, but the suit has not recovered them. */
static int32_t find_last_day_before_suit(const struct loan_history    *h,
                                         const struct suit_in_history *suit)
{
    const int32_t filed =
        loan_event_days_since_1970(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
    int32_t last = 0;
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        if (m->place == PAYMENT_IN_CLAIM && day < filed) last = day;
    }
    return last;
}

int32_t payment_places_last_day(const struct suit_in_history *suit)
{
    const int32_t of_sums = suit->judged.terms.deducted_until;
    int32_t       last =
        suit->built->places->claim_day > of_sums ? suit->built->places->claim_day : of_sums;
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        if (day <= last) continue;
        if (m->place != PAYMENT_IN_CLAIM && m->place != PAYMENT_IN_PAPER) break;
        last = day;
    }
    return last;
}

static int compare_lines(const void *a, const void *b)
{
    const struct deducted_line *x = a, *y = b;
    return x->day != y->day ? x->day - y->day : strcmp(x->key, y->key);
}

static void list_lines_beyond_complaint(struct payment_places *out, struct memory_pool *pool)
{
    POOL_EACH(line, out->newest.places.lines) {
        bool is_of_complaint = false;
        POOL_EACH(p, out->books.of_complaint)
            is_of_complaint |=
                p->answer == ANSWER_DEDUCTED && bookings_is_own_line(p->booking, line);
        if (!is_of_complaint) POOL_APPEND(pool, out->beyond_complaint, line);
    }
    if (out->beyond_complaint.n > 1)
        qsort(out->beyond_complaint.all, out->beyond_complaint.n, sizeof(struct deducted_line),
              compare_lines);
}

enum gz_err payment_places_derive(const struct contract_sources *s, struct loan_history *h,
                                  struct suit_in_history *suit)
{
    struct payment_places *out = suit->built->places = pool_alloc(&h->pool, sizeof *out);
    if (out == NULL) return GZ_MEMORY;
    TRY(booked_payments_read(s, h, suit, &out->books));
    if (suit->part == NULL) return GZ_OK;
    out->entry = judgment_current_operative_part(h, suit->reference);
    if (out->entry != NULL) out->newest = place_under_part(s, h, suit, out->entry);
    out->claim_day = out->newest.reviewed_until;
    list_lines_beyond_complaint(out, &h->pool);
    if (suit->judged.balance != NULL) {
        out->entry = suit->judged.balance->entry;
        TRY(place_under_balance(s, h, suit, &out->newest));
    }
    POOL_EACH(b, out->newest.places)
        if (b->booking.reversed_on == 0) set_place(s, h, suit, b);
    out->last_before_suit = find_last_day_before_suit(h, suit);
    if (out->entry == NULL) return GZ_OK;
    struct deducted_lines left = {0};
    POOL_EACH(line, out->newest.places.lines)
        if (bookings_have_left_line(line)) POOL_APPEND(&h->pool, left, line);
    left = bookings_join_lines(left, &h->pool);
    POOL_EACH(line, left) TRY(stop_for_lost_booking(h, suit, line));
    return stop_for_question(h, suit);
}
