#include "app/litigation/history/settle/judgment_remainder.h"

#include <stdio.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/gather/record_events.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/loan/customer_loan_summary.h"
#include "base/wiped_buf.h"
#include "litigation/loan/loan_events_from_records.h"
#include "litigation/loan/loan_remainder.h"

static void stop_suit(struct loan_history *h, struct suit_in_history *suit,
                      enum debt_stop_cause cause, const char *detail)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    debt_stop_add(h, suit, (struct debt_stop){cause, entry->on, entry->record, detail});
}

/* --- dividing the payments (LAW 民法典#560) --------------------------------------------------- */

static void drop_empty_payments(struct received_payment_list *list)
{
    size_t kept = 0;
    POOL_EACH(m, *list)
        if (m->amount > 0) list->all[kept++] = *m;
    list->n = kept;
}

static int64_t share_of_repayment(const struct suit_in_history *suit, const char *record)
{
    int64_t sum = 0;
    POOL_EACH(m, suit->received_payments) {
        if (strcmp(m->record, record) == 0) sum += m->amount;
        POOL_EACH(share, m->matching_repayments)
            if (strcmp(share->record, record) == 0) sum += share->amount;
    }
    return sum;
}

/* Returns how much of the payment is named for the remainder, or was entered as a court's money for
 * a later suit. */
static int64_t amount_meant_for_remainder(const struct loan_history     *h,
                                          const struct suit_in_history  *suit,
                                          const struct received_payment *m)
{
    int64_t sum = 0;
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_FOR_REMAINDER) &&
            whole_payment_is_named_by(e, m))
            return m->amount;
    for (const struct suit_in_history *later = suit + 1; later < h->suits.all + h->suits.n; later++)
        POOL_EACH(transfer, later->received_payments)
            POOL_EACH(share, transfer->matching_repayments)
                if (strcmp(share->record, m->record) == 0) sum += share->amount;
    return sum;
}

/* Nobody knows how much of a repayment is left after a judgment whose sum is stopped, or may be
 * lowered by an 执行和解. */
static void follow_earlier_stops(struct loan_history *h, struct suit_in_history *suit,
                                 struct date repaid_on)
{
    for (const struct suit_in_history *earlier = h->suits.all; earlier < suit; earlier++) {
        const struct debt_stop *stop = debt_stop_first(earlier, h->day);
        if (!judgment_remainder_exists(earlier)) continue;
        const struct enforcement_agreement agreement = enforcement_agreement_of(h, earlier);
        if (agreement.measure != NULL && !agreement.is_lifted)
            debt_stop_add(h, suit,
                          (struct debt_stop){STOP_REMAINDER_UNCLEAR, repaid_on,
                                             agreement.measure->record,
                                             .detail = "前案有执行和解：请核对还款的归属。"});
        if (stop != NULL)
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_REMAINDER_UNCLEAR, repaid_on, debt_stop_key_of(stop).text,
                                   "前案欠款待核定，无法确定还款的归属：请先在前案中处理。"});
    }
}

void judgment_remainder_exclude_payments(struct loan_history *h, struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    const struct operative_part *part = entry == NULL ? NULL : entry->part;
    bool                         may_count_twice = false;
    struct date                  repaid_on = {0};
    if ((part == NULL || part->not_due <= 0) && judgment_remainder_newest_suit(h) == NULL) return;
    POOL_EACH(m, suit->received_payments) {
        const int64_t whole = m->amount;
        const int32_t day = days_since_1970_or_zero(m->on);
        for (const struct suit_in_history *earlier = h->suits.all; earlier < suit; earlier++)
            if (judgment_remainder_exists(earlier))
                m->amount -= share_of_repayment(earlier, m->record);
        if (part == NULL) continue;
        may_count_twice |= m->amount < whole && day <= days_since_1970_or_zero(entry->on);
        if (part->not_due > 0) m->amount -= amount_meant_for_remainder(h, suit, m);
        if (!m->is_staff_entered_transfer && repaid_on.year == 0) repaid_on = m->on;
    }
    drop_empty_payments(&suit->received_payments);
    if (repaid_on.year != 0) follow_earlier_stops(h, suit, repaid_on);
    if (may_count_twice)
        stop_suit(h, suit, STOP_REMAINDER_UNCLEAR,
                  "本案审理期间有还款抵充了前案判决：请核对本案文书是否再次扣除了该款。");
}

/* The judged debt fell due first, so repayments go to it until it is paid. A court's money stays
 * with the judgment even beyond that. This covers the days after `from` up to `to`. */
static enum gz_err release_surplus_between(const struct loan_history *h,
                                           struct suit_in_history *suit, int32_t from, int32_t to)
{
    struct loan_debt  debt;
    const enum gz_err e = stopped_debt_ignoring_stops(
        h, suit->reference, to < date_to_days(h->day) ? date_of_days(to) : h->day, &debt);
    if (e != GZ_OK || debt.sums.paid_on == OWED_NEVER) return e == GZ_CORRUPT ? GZ_OK : e;
    const int32_t paid_on = debt.sums.paid_on;
    TRY(stopped_debt_ignoring_stops(h, suit->reference, date_of_days(paid_on), &debt));
    for (size_t i = suit->received_payments.n; i-- > 0;) {
        struct received_payment *m = &suit->received_payments.all[i];
        const int32_t            day = days_since_1970_or_zero(m->on);
        if (m->is_staff_entered_transfer || day < paid_on || day <= from || day > to) continue;
        if (day > paid_on) m->amount = 0;
        const int64_t surplus = m->amount < debt.sums.overpaid ? m->amount : debt.sums.overpaid;
        m->amount -= surplus;
        debt.sums.overpaid -= surplus;
    }
    drop_empty_payments(&suit->received_payments);
    return GZ_OK;
}

/* A judgment that was paid before an upgrade keeps just the money that it had. */
static void release_beyond_marked_share(struct suit_in_history *suit)
{
    int64_t surplus = -upgrade_mark_share(&suit->upgrade, NULL);
    POOL_EACH(m, suit->received_payments) surplus += m->amount;
    for (size_t i = suit->received_payments.n; surplus > 0 && i-- > 0;) {
        struct received_payment *m = &suit->received_payments.all[i];
        if (m->is_staff_entered_transfer) continue;
        const int64_t released = m->amount < surplus ? m->amount : surplus;
        m->amount -= released;
        surplus -= released;
    }
    drop_empty_payments(&suit->received_payments);
}

/* A confirmed balance takes back no money that the remainder had received by its day. */
static enum gz_err release_surplus(const struct loan_history *h, struct suit_in_history *suit)
{
    struct debt_restarts *r = &suit->judged.terms.restarts;
    const size_t          n = r->n;
    int32_t               from = 0;
    for (r->n = 0; r->n < n; from = r->all[r->n++].day)
        TRY(release_surplus_between(h, suit, from, r->all[r->n].day));
    return release_surplus_between(h, suit, from, OWED_NEVER);
}

static void stop_for_later_doubts(struct loan_history *h, struct suit_in_history *suit)
{
    struct received_payment_list parts = {0};
    for (const struct suit_in_history *later = suit + 1; later < h->suits.all + h->suits.n; later++)
        POOL_EACH(transfer, later->received_payments)
            POOL_EACH(m, transfer->doubtful_repayments)
                if (share_of_repayment(suit, m->record) > 0) POOL_APPEND(&h->pool, parts, m);
    const struct received_payment_list payments = whole_payments_join(parts, &h->pool);
    POOL_EACH(m, payments)
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_SAME_MONEY, m->on, m->record,
                               .detail = "还款可能是后案的执行款，请在后案的“案件动态”中选择。"});
}

static bool add_judged_payment(struct loan_remainder *r, const struct received_payment *m)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    if (m->is_staff_entered_transfer || day <= r->deducted_until) return true;
    if (r->judged_n == REMAINDER_PAYMENTS_MAX) return false;
    r->judged[r->judged_n++] = (struct remainder_payment){day, m->amount};
    return true;
}

/* --- dividing the note ------------------------------------------------------------------------ */

static const struct suit_in_history *earlier_remainder_suit(const struct loan_history    *h,
                                                            const struct suit_in_history *suit)
{
    while (suit > h->suits.all)
        if (judgment_remainder_exists(--suit)) return suit;
    return NULL;
}

/* Fills in the terms, or returns why the remainder cannot be calculated. */
static const char *derive_terms(const struct loan_history *h, const struct suit_in_history *suit,
                                const struct loan_note *n, struct loan_remainder *r)
{
    const struct suit_in_history *earlier = earlier_remainder_suit(h, suit);
    const struct loan_event      *first = suit_last_event_of_kinds(h, suit->reference, ON(DECIDED));
    if (earlier != NULL && earlier->remainder.terms != NULL) *r = *earlier->remainder.terms;
    if (n == NULL || suit->remainder.notes.n > 1 || n->no.n >= sizeof r->note ||
        (earlier != NULL && !bytes_equal_c_string(n->no, r->note)))
        return "未到期本金不能对应到一笔借据，无法计算：请人工核算，并自行起草诉状。";
    memcpy(r->note, n->no.p, n->no.n);
    r->principal = suit->part->not_due;
    r->awarded += suit->part->sums.principal;
    r->deducted_until = payment_places_last_day(suit);
    r->decided_on = days_since_1970_or_zero(
        first != NULL ? first->on : suit_summarise_decision(h, suit->reference).latest_on);
    if (!loan_remainder_fit_to_plan(r, n, suit->judged.terms.counted_until,
                                    suit->judged.terms.awarded[OWED_INTEREST]))
        return "判项的未到期本金或利息与还款计划不符：请对照文书核对判项和还款计划。";
    bool fits = true;
    POOL_EACH(m, suit->received_payments) {
        fits &= add_judged_payment(r, m);
        POOL_EACH(share, m->matching_repayments) fits &= add_judged_payment(r, share);
    }
    return fits ? NULL : "履行判决的还款超过 120 笔，无法计算未到期部分：请人工核算。";
}

/* Adds a note for the judged part of the note at `index`, with copies of that note's events. */
static struct bytes add_judged_note(struct loan_history *h, size_t index, const char *suit)
{
    struct loan_note_in_history note = h->notes.all[index];
    const char                 *whole = note.key;
    char                        name[2 * HISTORY_KEY_SIZE];
    (void)snprintf(name, sizeof name, "%s（%s 已判决部分）", whole, suit);
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(bytes_str(name));
    note.key = pool_copy_string(&h->pool, bytes_str(key.text));
    note.overdue = (struct loan_sums){0};
    note.balances = (struct balance_series){0};
    POOL_APPEND(&h->pool, h->notes, &note);
    for (size_t i = 0, n = h->events.n; i < n; i++) {
        struct loan_event e = h->events.all[i];
        if (!bytes_equal_c_string(e.note, whole)) continue;
        e.note = bytes_str(note.key);
        e.record = NULL;
        loan_event_list_add(&h->events, e);
    }
    return bytes_str(note.key);
}

static void divide_notes(struct loan_history *h, struct suit_in_history *suit, size_t notes_n)
{
    struct identifier_list all = {0};
    for (size_t i = 0; i < notes_n; i++) {
        struct bytes key = bytes_str(h->notes.all[i].key);
        POOL_APPEND(&h->pool, all, &key);
        if (!identifier_list_contains(suit->remainder.notes, key)) continue;
        key = add_judged_note(h, i, suit->reference);
        POOL_APPEND(&h->pool, suit->remainder.judged_notes, &key);
    }
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_FILED) continue;
        if (bytes_equal_c_string(e->suit, suit->reference)) e->notes = suit->remainder.judged_notes;
        if (e->notes.n == 0) e->notes = all;
    }
}

/* A judgment that was paid before an upgrade is not stopped, so it gets a question while the books
 * show unpaid principal. */
static void ask_for_remainder(struct loan_history *h, struct suit_in_history *suit, int64_t unpaid)
{
    struct loan_debt debt;
    stop_suit(h, suit, STOP_REMAINDER_UNSTATED, REMAINDER_ADVICE);
    if (!upgrade_mark_is_paid(&suit->upgrade) || suit->part->is_not_due_asked ||
        unpaid <= LOAN_LITTLE_FEN ||
        stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK || debt.is_all_sold)
        return;
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){
                                   CHECK_REMAINDER, suit->reference, "",
                                   .since = suit_summarise_decision(h, suit->reference).latest_on},
                               BYTES_LIT("判决的本金少于未还本金，账上仍有本金未还。"));
}

enum gz_err judgment_remainder_split(const struct loan_calc_result *a, struct loan_history *h,
                                     struct suit_in_history *suit)
{
    const struct operative_part  *part = suit->part;
    const struct loan_event      *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    const struct suit_in_history *earlier = earlier_remainder_suit(h, suit);
    const struct loan_note       *n = NULL;
    int64_t                       open = 0, planned = 0, unpaid = 0;
    if (filed == NULL || part->document_kind != DECIDED_BY_JUDGMENT) return GZ_OK;
    for (size_t i = 0; i < a->notes_n; i++) {
        const struct bytes key = bytes_str(h->notes.all[i].key);
        if (filed->notes.n > 0 && !identifier_list_contains(filed->notes, key)) continue;
        n = &a->notes[i];
        if (part->not_due > 0) POOL_APPEND(&h->pool, suit->remainder.notes, &key);
        open += n->drawn - value_timeline_value_on_day(&n->repaid, payment_places_last_day(suit));
        unpaid += n->drawn - value_timeline_value_on_day(&n->repaid, LOAN_NEVER);
        planned += loan_remainder_planned_after(n, suit->judged.terms.counted_until + 1);
    }
    if (earlier != NULL && earlier->part->not_due < open) open = earlier->part->not_due;
    if (part->not_due < 0 && planned > 0 && part->sums.principal < open - LOAN_LITTLE_FEN)
        ask_for_remainder(h, suit, unpaid);
    if (part->not_due <= 0) return GZ_OK;
    if (upgrade_mark_is_paid(&suit->upgrade)) release_beyond_marked_share(suit);
    else TRY(release_surplus(h, suit));
    stop_for_later_doubts(h, suit);
    struct loan_remainder *terms = pool_alloc(&h->pool, sizeof *terms);
    if (terms == NULL) return GZ_MEMORY;
    const char *obstacle = derive_terms(h, suit, n, terms);
    if (obstacle == NULL) suit->remainder.terms = terms;
    else stop_suit(h, suit, STOP_REMAINDER_UNCLEAR, obstacle);
    divide_notes(h, suit, a->notes_n);
    return loan_history_check_out_of_memory(h);
}

/* --- what is left ----------------------------------------------------------------------------- */

bool judgment_remainder_release_after_plan(struct loan_history *h)
{
    struct loan_remainder *r = judgment_remainder_terms(h);
    if (r == NULL || h->plan.standing.state != INSTALMENT_PLAN_FULFILLED) return false;
    struct suit_in_history *suit = &h->suits.all[judgment_remainder_newest_suit(h) - h->suits.all];
    struct loan_debt        debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        !debt.is_plan_fulfilled)
        return true;
    POOL_EACH(m, suit->received_payments) {
        const int32_t day = days_since_1970_or_zero(m->on);
        if (m->is_staff_entered_transfer || day <= debt.sums.paid_on) continue;
        for (size_t i = 0; i < r->judged_n; i++)
            if (r->judged[i].day == day && r->judged[i].amount == m->amount)
                r->judged[i].amount = m->amount = 0;
    }
    drop_empty_payments(&suit->received_payments);
    return true;
}

static bool is_remainder_sued(const struct loan_history *h, const struct suit_in_history *suit)
{
    for (const struct suit_in_history *later = suit + 1; later < h->suits.all + h->suits.n;
         later++) {
        const struct loan_event *filed = suit_last_event_of_kinds(h, later->reference, ON(FILED));
        if (filed != NULL && identifier_list_contains(filed->notes, suit->remainder.notes.all[0]) &&
            suit_event_ending_without_judgment(h, later->reference) == NULL)
            return true;
    }
    return false;
}

void judgment_remainder_summarise(const struct loan_calc_result *a, struct loan_history *h)
{
    struct suit_in_history *suit = &h->suits.all[judgment_remainder_newest_suit(h) - h->suits.all];
    struct remainder_state *s = &suit->remainder;
    if (a == NULL) {
        POOL_EACH(note, h->notes) h->is_counted &= loan_sums_total(note->overdue) == 0;
        if (!h->is_counted) h->doubt = "判决未处理的本金无法计算";
        return;
    }
    *s = (struct remainder_state){
        .notes = s->notes, .judged_notes = s->judged_notes, .terms = s->terms};
    s->repaid = pool_alloc(&h->pool, (a->entries_n + 1) * sizeof *s->repaid);
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->remainder == NULL || s->repaid == NULL) continue;
        for (size_t i = 0; i < n->payments_n; i++)
            s->repaid[n->payments[i]->record_index] = loan_sums_of_repayment(n->payments[i]);
        if (n->is_sold || is_remainder_sued(h, suit) ||
            agreed_plan_has_settled_note(&h->plan, h->notes.all[n - a->notes].key, h->day))
            return;
        s->principal = n->is_sued ? n->claimed.principal
                                  : n->drawn - value_timeline_value_on_day(&n->repaid, LOAN_NEVER);
        if (n->is_sued && n->overdue_since < h->open_day)
            s->overdue_since = date_of_days(n->overdue_since);
        for (size_t i = 0; i < n->rows_n && s->next_due.year == 0; i++) {
            const struct upcoming_instalment next =
                customer_loan_unpaid_part_of_instalment(a, n, &n->rows[i], h->day);
            s->next_due = next.on;
            s->next_amount = loan_sums_total(next.sums);
        }
    }
}

enum gz_err recalculate_remainder(const struct loan_facts *f, struct loan_calc_input q,
                                  struct loan_history *h)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const struct suit_in_history    *suit = judgment_remainder_newest_suit(h);
    struct loan_calc_result          a;
    struct derived_loan_events       derived;
    const char                      *why;
    size_t                           kept = 0;
    q.remainder = judgment_remainder_terms(h);
    if (q.remainder == NULL) {
        if (suit != NULL) judgment_remainder_summarise(NULL, h);
        return GZ_OK;
    }
    TRY(loan_calculate_claim(&q, &memory, &a, &why));
    h->doubt = "";
    TRY(add_notes_and_arrears_to_history(&q, &a, h));
    TRY(loan_derive_events_from_records(&q, bytes_str(h->contract_no), &memory, &derived));
    POOL_EACH(e, h->events)
        if (!loan_event_kind_is_in(e, ON(MISSED) | ON(CALLED) | ON(PAID)) ||
            !identifier_list_contains(suit->remainder.notes, e->note))
            h->events.all[kept++] = *e;
    h->events.n = kept;
    for (const struct derived_loan_event *t = derived.events; t < derived.events + derived.n; t++)
        if (((ON(MISSED) | ON(CALLED) | ON(PAID) | ON(SETTLED)) >> t->kind & 1) != 0 &&
            bytes_equal_c_string(t->note, q.remainder->note))
            add_event_derived_from_records(f, t, h);
    h->look_again = q.day = date_of_days(date_to_days(q.day) + 1);
    TRY(loan_calculate_claim(&q, &memory, &a, &why));
    judgment_remainder_summarise(&a, h);
    return GZ_OK;
}
