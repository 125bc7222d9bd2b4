#include "app/litigation/history/settle/agreed_repayment_plan.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/instalment_recoveries.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/settle/money_doubts.h"

struct loan_under_repayment_plan {
    const struct loan_facts       *facts;
    const struct loan_calc_result *calculation;
    const struct loan_history     *history;
    struct identifier_list         notes;
    struct memory_pool            *pool;
};

/* --- summing the payments made on a plan's loan notes ----------------------------------------- */

/* Adds a payment to a list that is sorted by day and has one sum for each day. */
static void add_to_daily_sums(struct dated_sums *list, struct dated_sum sum,
                              struct memory_pool *pool)
{
    POOL_EACH(same, *list) {
        if (same->day != sum.day) continue;
        same->amount += sum.amount;
        return;
    }
    POOL_APPEND(pool, *list, &sum);
    if (pool->has_failed) return;
    size_t at = list->n - 1;
    for (; at > 0 && list->all[at - 1].day > sum.day; at--) list->all[at] = list->all[at - 1];
    list->all[at] = sum;
}

/* Adds a payment that staff have entered. If the core banking system has booked it too, it counts
 * once, on the earlier day. */
static void add_staff_entered_payment(const struct received_payment *m, struct dated_sums *paid,
                                      struct memory_pool *pool)
{
    const int32_t day = days_since_1970_or_zero(m->on);
    add_to_daily_sums(paid, (struct dated_sum){day, m->amount}, pool);
    POOL_EACH(share, m->matching_repayments) {
        const int32_t later =
            days_since_1970_or_zero(share->on) > day ? days_since_1970_or_zero(share->on) : day;
        add_to_daily_sums(paid, (struct dated_sum){later, -share->amount}, pool);
    }
}

/* Returns all that was paid on the repayment plan's loan notes up to the day for which the history
 * was built. A waiver (减免) is no payment. */
static struct dated_sums collect_plan_payments(const struct loan_under_repayment_plan *x)
{
    const struct suit_repayment_filter loan = {x->facts, x->calculation, x->notes, .since_day = 0};
    struct dated_sums                  paid = {0};
    for (size_t i = 0; i < x->calculation->entries_n; i++) {
        const struct loan_entry *e = &x->calculation->entries[i];
        const int64_t            amount = fen_repaid_on_suit_notes(&loan, e);
        if (amount > 0) add_to_daily_sums(&paid, (struct dated_sum){e->day, amount}, x->pool);
    }
    bool omits_remainder = false;
    POOL_EACH(suit, x->history->suits) {
        /* A plan about a note's judged part alone is paid by what the judgment receives. */
        const struct remainder_state *r = &suit->remainder;
        const bool is_judged_part = r->judged_notes.n > 0 &&
                                    identifier_list_contains(x->notes, r->judged_notes.all[0]) &&
                                    !identifier_list_contains(x->notes, r->notes.all[0]);
        omits_remainder |= is_judged_part;
        POOL_EACH(m, suit->received_payments)
            if (is_judged_part)
                add_to_daily_sums(
                    &paid, (struct dated_sum){days_since_1970_or_zero(m->on), m->amount}, x->pool);
            else if (m->is_staff_entered_transfer && !omits_remainder)
                add_staff_entered_payment(m, &paid, x->pool);
    }
    while (paid.n > 0 && paid.all[paid.n - 1].day > days_since_1970_or_zero(x->history->day))
        paid.n--;
    return paid;
}

/* Takes off each day's sum what has returned the enforcement's outlays. */
static void leave_out_returned_outlays(const struct loan_under_repayment_plan *x, int32_t after,
                                       struct dated_sums paid)
{
    POOL_EACH(suit, x->history->suits) {
        const struct dated_sums left = instalment_recoveries_list(&suit->judged, x->pool);
        for (size_t i = 0; i < left.n; i++) {
            const int64_t returned = suit->judged.recoveries.all[i].amount - left.all[i].amount;
            POOL_EACH(one, paid)
                if (one->day > after && one->day == left.all[i].day)
                    one->amount -= returned < one->amount ? returned : one->amount;
        }
    }
}

static int64_t sum_paid_through_day(struct dated_sums payments, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, payments) sum += one->day <= day ? one->amount : 0;
    return sum;
}

/* Returns the amount in fen that was paid by the day of a settlement offer but not deducted from
 * the debt that the offer was based on. The result is negative if a deducted payment was reversed
 * later. */
static int64_t fen_paid_but_not_deducted_in_offer(struct dated_sums                  payments,
                                                  const struct repayment_settlement *s)
{
    const int32_t made_on = days_since_1970_or_zero(s->agreed.made_on);
    const struct notes_and_payments_behind_offer *basis = &s->agreed_basis;
    if (basis->is_total_paid_known)
        return sum_paid_through_day(payments, made_on) - basis->paid_fen;
    const int64_t that_day =
        sum_paid_through_day(payments, made_on) - sum_paid_through_day(payments, made_on - 1);
    return that_day > basis->paid_on_offer_day ? that_day - basis->paid_on_offer_day : 0;
}

static bool has_debt_waiver_since(const struct loan_under_repayment_plan *x, struct date day)
{
    const struct suit_repayment_filter loan = {x->facts, x->calculation, x->notes,
                                               .since_day = days_since_1970_or_zero(day)};
    for (size_t i = 0; i < x->calculation->entries_n; i++)
        if (fen_waived_on_suit_notes(&loan, &x->calculation->entries[i]) > 0) return true;
    return false;
}

static int64_t overdue_principal_on_day(const struct loan_under_repayment_plan *x, int32_t day)
{
    const struct suit_repayment_filter later = {x->facts, x->calculation, x->notes,
                                                .since_day = day + 1};
    int64_t                            principal = 0;
    POOL_EACH(note, x->history->notes)
        if (identifier_list_contains(x->notes, bytes_str(note->key)))
            principal += note->overdue.principal;
    for (size_t i = 0; i < x->calculation->entries_n; i++)
        if (fen_repaid_on_suit_notes(&later, &x->calculation->entries[i]) > 0)
            principal += loan_entry_numeric_value(&x->calculation->entries[i], LOAN_PRINCIPAL);
    return principal;
}

/* --- finding the loan notes that a repayment plan covers -------------------------------------- */

static struct identifier_list loan_notes_having_event_by_date(const struct loan_history *h,
                                                              enum loan_event_kind       kind,
                                                              struct date                until,
                                                              struct memory_pool        *pool)
{
    struct identifier_list notes = {0};
    POOL_EACH(e, h->events)
        if (e->kind == kind && loan_event_days_since_1970(e) <= days_since_1970_or_zero(until) &&
            e->note.n > 0)
            POOL_APPEND(pool, notes, &e->note);
    return notes;
}

/* Returns the loan notes that the repayment plan covers. An offer stored by an older release does
 * not list its notes. It covers the notes that were in default on the day of the offer or, if there
 * were none, all notes drawn by that day. */
static struct identifier_list loan_notes_of_plan(const struct loan_history         *h,
                                                 const struct repayment_settlement *s,
                                                 struct memory_pool                *pool)
{
    struct identifier_list named = s->agreed_basis.notes, notes = {0};
    if (named.n == 0)
        named = loan_notes_having_event_by_date(h, EVENT_MISSED, s->agreed.made_on, pool);
    if (named.n == 0)
        named = loan_notes_having_event_by_date(h, EVENT_LENT, s->agreed.made_on, pool);
    POOL_EACH(note, h->notes) {
        const struct bytes key = bytes_str(note->key);
        if (identifier_list_contains(named, key)) POOL_APPEND(pool, notes, &key);
    }
    /* An offer from before a note was divided is about both of its parts. */
    POOL_EACH(suit, h->suits)
        POOL_EACH(key, suit->remainder.judged_notes)
            if (identifier_list_contains(named, suit->remainder.notes.all[0]) &&
                !identifier_list_contains(named, *key))
                POOL_APPEND(pool, notes, key);
    return notes;
}

struct notes_and_payments_behind_offer notes_and_payments_for_new_offer(
    const struct loan_facts *f, const struct loan_calc_result *a, const struct loan_history *h,
    struct memory_pool *pool)
{
    struct loan_under_repayment_plan x = {f, a, h, .pool = pool};
    POOL_EACH(note, h->notes) {
        const struct bytes key = bytes_str(pool_copy_string(pool, bytes_str(note->key)));
        /* An offer also covers loan notes under a judgment, which may be unpaid although the bank's
         * books show no arrears. */
        if (loan_sums_total(note->overdue) > 0 || loan_note_has_court_decision(h, note->key))
            POOL_APPEND(pool, x.notes, &key);
    }
    const struct dated_sums paid = collect_plan_payments(&x);
    const int64_t           all = sum_paid_through_day(paid, OWED_NEVER);
    return (struct notes_and_payments_behind_offer){
        x.notes, all, all - sum_paid_through_day(paid, days_since_1970_or_zero(h->day) - 1),
        .is_total_paid_known = true};
}

/* Returns the first day on which the loan note was settled, or 0 if it is not settled. */
static int32_t day_loan_note_was_settled(const struct loan_history *h, struct bytes note)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLED && bytes_eq(e->note, note))
            return loan_event_days_since_1970(e);
    return 0;
}

/* Returns the day on which the last of the repayment plan's loan notes was settled, or 0 while any
 * is unsettled. */
static int32_t day_plan_notes_were_settled(const struct loan_history *h)
{
    int32_t last = 0;
    POOL_EACH(note, h->plan.notes) {
        const int32_t day = day_loan_note_was_settled(h, *note);
        if (day == 0 || day > days_since_1970_or_zero(h->day)) return 0;
        if (day > last) last = day;
    }
    return last;
}

/* --- evaluating whether a plan is running, fulfilled or breached ------------------------------ */

/* Determines from the payments whether the repayment plan is running, fulfilled or breached.
 * Payments that were unknown when the plan was offered count towards the plan. Earlier payments
 * that were later reversed are added to the last instalment. Paying off the whole debt always
 * fulfils the plan. */
static void evaluate_repayment_plan(const struct loan_facts *f, const struct loan_calc_result *a,
                                    struct repayment_settlement *s, bool is_debt_paid_off,
                                    struct loan_history *h)
{
    h->plan.offer_number = s->agreed.number;
    h->plan.agreed_day = days_since_1970_or_zero(s->agreed_on);
    h->plan.notes = loan_notes_of_plan(h, s, &h->pool);
    const struct loan_under_repayment_plan x = {f, a, h, h->plan.notes, &s->pool};
    const struct dated_sums                all = collect_plan_payments(&x);
    const int32_t                          made_on = days_since_1970_or_zero(s->agreed.made_on);
    const int64_t                          early = fen_paid_but_not_deducted_in_offer(all, s);
    struct settlement_instalment           room[OWED_INSTALMENTS_MAX];
    const struct settlement_offer          due =
        settlement_offer_raise_last_instalment(&s->agreed, -early, room);
    struct dated_sum                 days[OWED_INSTALMENTS_MAX];
    const struct judgment_debt_terms terms = settlement_offer_to_debt_terms(&due, days);
    struct dated_sums                paid = {0};
    if (early > 0) add_to_daily_sums(&paid, (struct dated_sum){made_on, early}, x.pool);
    POOL_EACH(one, all)
        if (one->day > made_on) POOL_APPEND(x.pool, paid, one);
    /* The offer's own total of earlier payments includes such money. */
    leave_out_returned_outlays(&x, made_on, paid);
    const int64_t cash = sum_paid_through_day(paid, OWED_NEVER);
    const int32_t paid_off_on = is_debt_paid_off ? day_plan_notes_were_settled(h) : 0;
    if (paid_off_on != 0)
        add_to_daily_sums(&paid, (struct dated_sum){paid_off_on, money_fen(due.sum)}, x.pool);
    h->plan.standing = instalment_plan_status_on_day(&terms, paid.all, paid.n, h->open_day, NULL);
    h->plan.standing.paid = cash;
    h->plan.has_waiver = has_debt_waiver_since(&x, s->agreed.made_on);
    /* A payment made on the day of the offer counts towards the repayment plan, unless the offer
     * has already deducted it. */
    const int32_t counted = h->plan.cut_off_day =
        made_on - (s->agreed_basis.paid_on_offer_day == 0);
    h->plan.paid_before_cut_off =
        early - (sum_paid_through_day(all, made_on) - sum_paid_through_day(all, counted));
    h->plan.overdue_principal = overdue_principal_on_day(&x, counted);
}

/* Chooses and evaluates the loan's repayment plan. The newest plan applies, unless the previous
 * plan was already fulfilled when the newest was agreed. */
static void evaluate_applicable_repayment_plan(const struct loan_facts       *f,
                                               const struct loan_calc_result *a,
                                               struct repayment_settlement   *s,
                                               bool is_debt_paid_off, struct loan_history *h)
{
    if (s->previous.offer.number != 0) {
        if (s->previous.offer.number < s->agreed.number) swap_agreed_plan_with_previous_plan(s);
        evaluate_repayment_plan(f, a, s, is_debt_paid_off, h);
        if (h->plan.standing.state == INSTALMENT_PLAN_FULFILLED &&
            h->plan.standing.since <= days_since_1970_or_zero(s->previous.agreed_on))
            return;
        swap_agreed_plan_with_previous_plan(s);
    }
    evaluate_repayment_plan(f, a, s, is_debt_paid_off, h);
}

/* Returns true if a mediated settlement (调解书) in any of the loan's suits has replaced the
 * repayment plan. `basis` says what the whole loan's debt is calculated from. It does not suffice
 * alone, because it also depends on loan notes outside the plan. */
static bool is_plan_replaced_by_mediation(const struct loan_history         *h,
                                          const struct repayment_settlement *s,
                                          enum debt_basis                    basis)
{
    const int32_t from = days_since_1970_or_zero(s->agreed_on) + s->was_mediated;
    POOL_EACH(suit, h->suits)
        if (suit->part != NULL && suit->part->document_kind == DECIDED_BY_SETTLEMENT &&
            days_since_1970_or_zero(suit_summarise_decision(h, suit->reference).latest_on) >= from)
            return true;
    return basis == DEBT_SETTLEMENT && !s->was_mediated;
}

static int64_t calculate_debt_to_waive_after_plan(const struct loan_history *h)
{
    int64_t remainder = 0;
    POOL_EACH(note, h->notes)
        if (identifier_list_contains(h->plan.notes, bytes_str(note->key)))
            remainder += loan_sums_total(note->overdue);
    POOL_EACH(suit, h->suits)
        POOL_EACH(m, suit->received_payments)
            remainder -= m->amount - fen_of_payment_in_bank_books(m);
    return remainder < 0 ? 0 : remainder;
}

static void mark_notes_settled_by_fulfilled_plan(struct loan_history *h)
{
    const struct date on = date_of_days(h->plan.standing.since);
    if (h->plan.standing.since > days_since_1970_or_zero(h->day)) return;
    /* Deadlines run on while a sum is stopped, or a later balance is unpaid. */
    POOL_EACH(suit, h->suits) {
        if (suit->paid_on.year == 0 && confirmed_balance_outlasts_plan(h, suit, h->day)) return;
        if (!debt_stop_all_spare_paid_debt(suit)) return;
    }
    h->plan.remainder_to_waive = calculate_debt_to_waive_after_plan(h);
    POOL_EACH(note, h->plan.notes)
        if (day_loan_note_was_settled(h, *note) == 0)
            loan_event_list_add(&h->events, (struct loan_event){EVENT_SETTLED, on, .note = *note});
}

/* Marks the repayment plan as replaced by a mediated settlement (调解书). If that settlement is
 * paid, also calculates the debt to waive: the bank's books ignore the settlement, and still show
 * the rest as owed. */
static void mark_plan_replaced_by_mediation(struct loan_history *h)
{
    const int32_t paid_on = day_plan_notes_were_settled(h);
    h->plan.status_if_not_replaced = h->plan.standing;
    h->plan.standing =
        (struct instalment_plan_status){.since = paid_on, .paid = h->plan.standing.paid};
    if (paid_on != 0) h->plan.remainder_to_waive = calculate_debt_to_waive_after_plan(h);
}

static void pause_enforcement_during_repayment_plan(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        const struct debt_suit_and_party_filter scope = {.suit = suit->reference};
        struct loan_debt                        debt;
        if (!suit_has_known_decision(h, suit->reference) || suit->paid_on.year != 0 ||
            loan_debt_on_day(h, scope, h->day, &debt) != GZ_OK)
            continue;
        if (debt.is_plan_fulfilled) suit->paid_on = date_of_days(h->plan.standing.since);
        if (debt.is_plan_fulfilled || h->plan.standing.state == INSTALMENT_PLAN_RUNNING)
            suit->enforce_from = (struct date){0};
    }
}

static enum gz_err evaluate_plan_from_offers(const struct loan_sources *sources,
                                             struct loan_history       *h)
{
    struct repayment_settlement s = sources->settlement; /* Its two plans may be swapped. */
    struct loan_debt            debt = {0};
    if (s.agreed.number == 0) return GZ_OK;
    const enum gz_err e =
        stopped_debt_provisional(h, (struct debt_suit_and_party_filter){0}, h->day, &debt);
    if (e != GZ_CORRUPT) TRY(e);
    evaluate_applicable_repayment_plan(
        sources->facts, sources->calculation, &s,
        debt.basis != DEBT_UNKNOWN && debt.stop == NULL && debt.sums.total == 0, h);
    h->plan.is_mediated = is_plan_replaced_by_mediation(h, &s, debt.basis);
    if (h->plan.is_mediated) mark_plan_replaced_by_mediation(h);
    return GZ_OK;
}

enum gz_err agreed_plan_add_to_history(const struct loan_sources *sources, struct loan_history *h)
{
    TRY(evaluate_plan_from_offers(sources, h));
    enforcement_agreement_adopt(h);
    if (h->plan.standing.state == INSTALMENT_PLAN_FULFILLED) {
        POOL_EACH(suit, h->suits) TRY(money_doubts_spare_ended_debt(h, suit));
        mark_notes_settled_by_fulfilled_plan(h);
    }
    if (agreed_plan_is_in_force(&h->plan)) pause_enforcement_during_repayment_plan(h);
    return GZ_OK;
}

enum { PAPER_NUMBERS_FROM = 1 << 20 /* beyond the numbers of a loan's offers */ };

static struct identifier_list agreed_plan_notes_of_suit(struct loan_history          *h,
                                                        const struct suit_in_history *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    struct identifier_list   all = {0};
    if (filed != NULL && filed->notes.n > 0) return filed->notes;
    POOL_EACH(note, h->notes) {
        const struct bytes key = bytes_str(note->key);
        POOL_APPEND(&h->pool, all, &key);
    }
    /* A loan without recorded notes counts as one note, as it does for a paid judgment. */
    const struct bytes whole = BYTES_LIT("全部借款");
    if (all.n == 0 && h->suits.n == 1) POOL_APPEND(&h->pool, all, &whole);
    return all;
}

/* A loan has one plan, so a running or kept one is not replaced. */
void enforcement_agreement_adopt(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        const struct enforcement_agreement a = enforcement_agreement_of(h, suit);
        if (a.entry == NULL || a.is_lifted || agreed_plan_is_in_force(&h->plan) ||
            h->plan.agreed_day >= date_to_days(a.entry->on))
            continue;
        const bool is_paid_up = a.standing.next_number == 0;
        if (is_paid_up ? strcmp(a.entry->after_instalments, AGREEMENT_ENDS_DEBT) != 0
                       : suit->paid_on.year != 0)
            continue;
        struct agreed_repayment_plan *offered = pool_alloc(&h->pool, sizeof *offered);
        if (offered == NULL) return;
        *offered = *agreed_plan_from_offers(&h->plan);
        h->plan = (struct agreed_repayment_plan){a.standing,
                                                 PAPER_NUMBERS_FROM + (a.entry - suit->entries.all),
                                                 .notes = agreed_plan_notes_of_suit(h, suit),
                                                 .agreed_day = days_since_1970_or_zero(a.entry->on),
                                                 .paper_record = bytes_str(a.entry->record),
                                                 .offered = offered};
    }
}
