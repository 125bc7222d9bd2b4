#include "app/litigation/settlement/refresh_settlement_status.h"

#include <stdio.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/settle/agreed_repayment_plan.h"
#include "app/litigation/settlement/documents_sent_on_misjudged_plan.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/turn.h"
#include "store/evidence/audit.h"
#include "store/litigation/loan_settlement_row.h"
#include "store/litigation/motion_row.h"

pthread_mutex_t settlement_lock = PTHREAD_MUTEX_INITIALIZER;

void settlement_being_updated_fini(struct settlement_being_updated *c)
{
    repayment_settlement_fini(&c->settlement);
}

static int64_t earliest_due_day_not_yet_overdue(const struct litigation_context *l, struct time now)
{
    return date_to_days(earliest_due_date_not_overdue(l->bank, now));
}

/* --- finding how far the loan's suit has got -------------------------------------------------- */

static enum gz_err flag_if_settlement_motion_needed(struct settlement_being_updated *c,
                                                    const struct suit               *suit)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    int64_t                    agreed_s = 0;
    POOL_EACH(m, c->settlement.events)
        if (m->kind == SETTLEMENT_AGREE && m->offer_number == c->settlement.agreed.number)
            agreed_s = m->at.s;
    if (c->settlement.total_changed_s > agreed_s) agreed_s = c->settlement.total_changed_s;
    TRY(motion_heads_of_suit(c->l->db, suit->id, &list));
    c->settlement.needs_confirmation_motion = true;
    for (size_t i = motion_summaries_as_array(&list, &heads); i-- > 0;)
        if (heads[i].state != MOTION_DROPPED && heads[i].changed_ms / 1000 >= agreed_s &&
            (strcmp(heads[i].kind, "settlement") == 0 || strcmp(heads[i].kind, "withdrawal") == 0))
            c->settlement.needs_confirmation_motion = false;
    return GZ_OK;
}

/* Loads the loan's newest suit into *suit, which stays empty if there is none, and sets
 * c->suit_stage: draft, being sent or filed. */
static enum gz_err load_suit_and_its_stage(struct settlement_being_updated *c,
                                           const struct loan_history *h, struct suit *suit)
{
    DEFER(filing_fini) struct filing filing = {0};
    enum gz_err e = suit_get_newest_of_loan(c->l->db, c->settlement.loan_id, suit);
    if (e == GZ_MISSING) e = suit_get_shown_for_loan(c->l->db, c->settlement.loan_id, suit);
    const char *reference = suit->reference;
    c->settlement.suit = pool_copy_string(&c->settlement.pool, bytes_str(reference));
    c->settlement.needs_confirmation_motion = false;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (suit_event_ending_without_judgment(h, reference) != NULL ||
        suit_has_known_decision(h, reference) ||
        loan_history_suit_by_reference(h, reference)->is_end_unknown)
        return GZ_OK;
    if (suit_last_event_of_kinds(h, reference, ON(FILED)) != NULL) {
        const bool is_registered = suit_last_event_of_kinds(h, reference, ON(ACCEPTED)) != NULL;
        c->suit_stage = SETTLED_FILED;
        return is_registered && settlement_plan_is_running(&c->settlement)
                   ? flag_if_settlement_motion_needed(c, suit)
                   : GZ_OK;
    }
    e = filing_get(c->l->db, bytes_str(reference), &filing);
    c->suit_stage = e == GZ_OK && !filing_is_unsent(&filing) ? SETTLED_BEING_SENT : SETTLED_DRAFT;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- deriving the settlement's state ---------------------------------------------------------- */

bool settlement_allows_no_more_offers(const struct settlement_being_updated *c)
{
    return c->settlement.progress.state == INSTALMENT_PLAN_FULFILLED &&
           (c->settlement.remainder_to_waive > 0 || c->debt.basis != DEBT_CONTRACT ||
            c->debt.sums.total == 0);
}

static bool is_offer_unanswered(const struct repayment_settlement *s)
{
    const int64_t number = s->state_machine.newest_offer.number;
    POOL_EACH(m, s->events)
        if (m->offer_number == number &&
            (m->kind == SETTLEMENT_REFUSE || m->kind == SETTLEMENT_LAPSE))
            return false;
    return number != s->agreed.number && number != s->previous.offer.number;
}

/* Derives the settlement's state from its events and the payments made. Only the payments show
 * whether a repayment plan is fulfilled or breached. */
static void derive_settlement_state(struct settlement_being_updated *c)
{
    struct repayment_settlement *s = &c->settlement;
    const bool                   holds = settlement_plan_is_running(s) || s->is_mediated;
    enum settlement_state       *state = &s->state_machine.state;
    s->state_machine.plan_in_force = holds ? s->agreed : (struct settlement_offer){0};
    if (is_offer_unanswered(s) && !settlement_allows_no_more_offers(c))
        *state = holds ? SETTLEMENT_CHANGING : SETTLEMENT_OFFERED;
    else if (holds) *state = SETTLEMENT_AGREED;
    else if (s->progress.state == INSTALMENT_PLAN_FULFILLED) *state = SETTLEMENT_KEPT;
    else if (s->progress.state == INSTALMENT_PLAN_BREACHED) *state = SETTLEMENT_BROKEN;
    else *state = s->state_machine.newest_offer.number == 0 ? SETTLEMENT_NONE : SETTLEMENT_REFUSED;
}

static void note_change_of_repayment_plan_status(struct repayment_settlement *s,
                                                 enum instalment_plan_state   new_state,
                                                 int64_t                      today)
{
    const enum instalment_plan_state before = s->progress.state;
    if (new_state == INSTALMENT_PLAN_NONE || new_state == s->misjudged.assumed_state)
        s->misjudged = (struct period_with_wrong_repayment_plan_state){0};
    else if (before == INSTALMENT_PLAN_FULFILLED || before == INSTALMENT_PLAN_BREACHED)
        s->misjudged = (struct period_with_wrong_repayment_plan_state){before, s->state_changed_day,
                                                                       today, false};
    if (before == INSTALMENT_PLAN_BREACHED || new_state == INSTALMENT_PLAN_BREACHED)
        s->has_unacknowledged_outcome = new_state == INSTALMENT_PLAN_BREACHED;
    s->state_change_count++;
    s->state_changed_day = today;
}

static void copy_repayment_plan_status_to_settlement(struct settlement_being_updated    *c,
                                                     const struct agreed_repayment_plan *plan)
{
    struct repayment_settlement     *s = &c->settlement;
    const enum instalment_plan_state state = plan->standing.state;
    if (plan->offer_number != 0 && plan->offer_number == s->previous.offer.number)
        swap_agreed_plan_with_previous_plan(s);
    if (state == INSTALMENT_PLAN_RUNNING && s->progress.total != 0 &&
        s->progress.total != plan->standing.total)
        s->total_changed_s = c->now.s;
    if (state != s->progress.state)
        note_change_of_repayment_plan_status(s, state, date_to_days(c->today));
    s->progress = plan->standing;
    s->remainder_to_waive = plan->remainder_to_waive;
    s->is_mediated = plan->is_mediated;
    const bool is_debt_gone = c->debt.basis != DEBT_UNKNOWN && c->debt.sums.total == 0;
    if (settlement_allows_no_more_offers(c) || (state == INSTALMENT_PLAN_BREACHED && is_debt_gone))
        s->has_unacknowledged_outcome = false;
    derive_settlement_state(c);
}

/* --- applying events to a settlement ---------------------------------------------------------- */

static void start_agreed_repayment_plan(struct settlement_being_updated *c)
{
    struct repayment_settlement *s = &c->settlement;
    s->previous = (struct replaced_repayment_plan){0};
    if (s->progress.state == INSTALMENT_PLAN_RUNNING ||
        s->progress.state == INSTALMENT_PLAN_BREACHED)
        swap_agreed_plan_with_previous_plan(s);
    s->agreed = s->state_machine.plan_in_force;
    s->agreed_on = c->today;
    s->agreed_basis = s->newest_basis;
    s->progress = settlement_offer_payment_status(&s->agreed, 0, NULL);
    s->was_mediated = c->is_debt_mediated;
    s->is_mediated = s->has_unacknowledged_outcome = false;
    s->state_change_count = s->state_changed_day = 0;
    s->misjudged = (struct period_with_wrong_repayment_plan_state){0};
    c->must_record_agreement = true;
}

/* Carries out one side effect that the settlement's state machine requests. The flag
 * has_unacknowledged_outcome gives the officer a to-do item until he acknowledges it or makes a new
 * offer. */
static void perform_settlement_side_effect(struct settlement_being_updated *c,
                                           enum settlement_side_effect      effect)
{
    switch (effect) {
    case DO_RECORD_SETTLEMENT: start_agreed_repayment_plan(c); break;
    case DO_DROP_SUIT: c->must_drop_suit = true; break;
    case DO_TELL_OFFICER_REFUSED:
    case DO_TELL_OFFICER_LAPSED: c->settlement.has_unacknowledged_outcome = true; break;
    /* The borrower is not notified here: remind_customers.c sends the messages about new, refused
     * and lapsed offers. */
    case DO_TELL_CUSTOMER_OFFER: c->settlement.has_unacknowledged_outcome = false; break;
    case DO_TELL_CUSTOMER_REFUSED:
    case DO_TELL_CUSTOMER_LAPSED:
    /* Nothing to do for these two effects: the to-do list already shows offers that await review
     * and motions that must be filed (settlement_todos.c). */
    case DO_TELL_REVIEWER_OFFER:
    case DO_ASK_COURT:
    /* This effect means "do not sue on the loan". Nothing needs doing here, because drafting and
     * filing already refuse a suit while a repayment plan runs. */
    case DO_CLOSE_LOAN:
    /* These effects occur only when the settlement state machine runs in the command-line test
     * tool, never in the server. */
    case DO_TELL_CUSTOMER_KEPT:
    case DO_TELL_OFFICER_BROKEN:
    case DO_OPEN_LOAN: break;
    }
}

enum event_refusal settlement_apply_event(struct settlement_being_updated *c,
                                          const struct settlement_event   *e,
                                          struct settlement_history_event  history_entry)
{
    struct repayment_settlement   *s = &c->settlement;
    struct settlement_side_effects effects = {0};
    const enum event_refusal refusal = settlement_handle_event(&s->state_machine, e, &effects);
    if (refusal != STEP_ACCEPTED) return refusal;
    history_entry.kind = e->kind;
    history_entry.at = e->by.at;
    history_entry.offer_number = s->state_machine.newest_offer.number;
    POOL_APPEND(&s->pool, s->events, &history_entry);
    for (size_t i = 0; i < effects.n; i++) perform_settlement_side_effect(c, effects.of[i]);
    derive_settlement_state(c);
    return STEP_ACCEPTED;
}

/* Marks the newest settlement offer as lapsed if it has expired. The state machine itself checks
 * the expiry. */
static void expire_offer_if_overdue(struct settlement_being_updated *c)
{
    const struct settlement_offer *o = &c->settlement.state_machine.newest_offer;
    struct settlement_event e = {SETTLEMENT_LAPSE, .by = make_settlement_event_actor(NULL, c->now)};
    e.is_first_instalment_past =
        o->plan_n > 0 && date_to_days(o->plan[0].on) < date_to_days(c->today);
    (void)settlement_apply_event(c, &e, (struct settlement_history_event){.by = "", .text = ""});
}

/* --- bringing a settlement up to date --------------------------------------------------------- */

static enum gz_err load_stored_settlement(const struct litigation_context *l, int64_t loan_id,
                                          struct settlement_being_updated *out)
{
    out->l = l;
    out->now = clock_now();
    out->today = date_in_beijing(out->now);
    TRY(repayment_settlement_read(l->bank, l->db, loan_id, &out->settlement));
    out->stored_events_n = out->settlement.events.n;
    return GZ_OK;
}

static enum gz_err update_settlement_from_loan_history(struct settlement_being_updated *c,
                                                       const struct loan_history       *history,
                                                       struct suit                     *suit)
{
    struct repayment_settlement *s = &c->settlement;
    TRY(loan_debt_on_day(history, (struct debt_suit_and_party_filter){0}, c->today, &c->debt));
    struct loan_debt last = c->debt;
    if (last.stop != NULL)
        TRY(stopped_debt_provisional(history, (struct debt_suit_and_party_filter){0}, c->today,
                                     &last));
    c->is_debt_mediated = last.basis == DEBT_SETTLEMENT;
    s->handle = pool_copy_string(&s->pool, bytes_str(history->id));
    s->borrower = pool_copy_string(&s->pool, bytes_str(history->borrower));
    s->contract_no = pool_copy_string(&s->pool, bytes_str(history->contract_no));
    copy_repayment_plan_status_to_settlement(c, agreed_plan_from_offers(&history->plan));
    expire_offer_if_overdue(c);
    TRY(load_suit_and_its_stage(c, history, suit));
    if (s->misjudged.assumed_state == INSTALMENT_PLAN_NONE || s->misjudged.was_acted_on)
        return GZ_OK;
    TRY(was_document_sent_while_plan_state_wrong(c->l->db, s, history, suit->id,
                                                 &s->misjudged.was_acted_on));
    s->misjudged.was_acted_on |= s->misjudged.assumed_state == INSTALMENT_PLAN_BREACHED &&
                                 c->suit_stage == SETTLED_BEING_SENT;
    return GZ_OK;
}

/* Calculates the loan notes and payments on which a settlement offer is based. If a suit is filed,
 * also reads the payments that defendants claim to have made. */
static enum gz_err calculate_debt_details_for_offer(struct settlement_being_updated *c,
                                                    const struct loan_facts         *f,
                                                    const struct loan_history       *history,
                                                    const struct suit               *suit)
{
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(wiped_buf_fini) struct buf         claims_text = {0};
    c->settlement.claimed_payments_text = "";
    if (c->debt.sums.total == 0) return GZ_OK;
    TRY(loan_claim_classify_records_by_loan_note(f, &claim));
    c->basis =
        notes_and_payments_for_new_offer(f, &claim.calculation, history, &c->settlement.pool);
    if (c->suit_stage != SETTLED_FILED) return GZ_OK;
    TRY(alleged_payments_read(c->l, suit, &claim.calculation, &c->settlement.pool,
                              &c->alleged_payments));
    TRY(alleged_payments_text_for_staff(c->alleged_payments, &claims_text));
    c->settlement.claimed_payments_text =
        pool_copy_string(&c->settlement.pool, buf_bytes(&claims_text));
    return GZ_OK;
}

enum gz_err settlement_load_and_update(const struct litigation_context *l, int64_t loan_id,
                                       struct settlement_being_updated *out)
{
    DEFER(loan_facts_fini) struct loan_facts      facts = {0};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    DEFER(suit_fini) struct suit                  suit = {0};
    TRY(settlement_get_loan_change_counter(l->db, loan_id, &out->loan_version));
    TRY(load_stored_settlement(l, loan_id, out));
    TRY(loan_history_read_records(l, loan_id, &facts));
    /* Fails if the loan's records have meanwhile been merged into another loan. */
    if (facts.matter_id != loan_id) return GZ_MISSING;
    TRY(loan_history_build_from_records(l, &facts, out->today, &history));
    TRY(update_settlement_from_loan_history(out, history, &suit));
    TRY(calculate_debt_details_for_offer(out, &facts, history, &suit));
    return pool_check_for_failed_allocation(&out->settlement.pool);
}

/* --- storing and auditing a settlement -------------------------------------------------------- */

static enum gz_err audit_settlement_event(const struct settlement_being_updated *c,
                                          const struct settlement_history_event *m,
                                          const char                            *account)
{
    char action[32], number[24];
    (void)snprintf(action, sizeof action, "settlement_%s", settlement_rows[m->kind].name);
    (void)snprintf(number, sizeof number, "%lld", (long long)m->offer_number);
    const struct audit a = {.at_ms = time_to_ms(m->at),
                            .action = bytes_str(action),
                            .matter = bytes_str(c->settlement.handle),
                            .who = bytes_str(m->by[0] == 0 ? "timer" : account),
                            .detail = bytes_str(number)};
    return audit_add(c->l->db, &a);
}

enum gz_err settlement_store_in_transaction(const struct settlement_being_updated *c,
                                            const char                            *account)
{
    const struct litigation_context *l = c->l;
    for (size_t i = c->stored_events_n; i < c->settlement.events.n; i++)
        TRY(audit_settlement_event(c, &c->settlement.events.all[i], account));
    return repayment_settlement_write(l->bank, l->db, &c->settlement,
                                      earliest_due_day_not_yet_overdue(l, c->now), c->loan_version);
}

enum gz_err settlement_store(const struct settlement_being_updated *c, const char *account)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(c->l->bank->gate);
    DB_BEGIN(c->l->db);
    TRY(settlement_store_in_transaction(c, account));
    return db_commit(c->l->db);
}

/* If the loan cannot be read, its settlement is refreshed again tomorrow, so that it does not hold
 * up the other settlements. */
enum gz_err settlement_refresh(const struct litigation_context *l, int64_t loan_id)
{
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    const enum gz_err e = settlement_load_and_update(l, loan_id, &c);
    if (e == GZ_OK) return settlement_store(&c, "");
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_ERASED)
        log_line(LOG_ERROR, "settlements", "a settlement cannot be checked: %s matter=%lld",
                 err_name(e), (long long)loan_id);
    DB_BEGIN(l->db);
    TRY(e == GZ_ERASED ? settlement_row_remove(l->db, loan_id)
                       : settlement_row_set_last_checked(
                             l->db, loan_id, earliest_due_day_not_yet_overdue(l, clock_now()),
                             c.loan_version));
    return db_commit(l->db);
}

static bool settlements_have_same_status_and_progress(const struct repayment_settlement *a,
                                                      const struct repayment_settlement *b)
{
    return a->state_machine.state == b->state_machine.state &&
           a->progress.state == b->progress.state && a->progress.since == b->progress.since &&
           a->progress.paid == b->progress.paid && a->progress.total == b->progress.total &&
           a->remainder_to_waive == b->remainder_to_waive && a->is_mediated == b->is_mediated &&
           a->needs_confirmation_motion == b->needs_confirmation_motion &&
           a->has_unacknowledged_outcome == b->has_unacknowledged_outcome &&
           a->misjudged.was_acted_on == b->misjudged.was_acted_on && a->officer == b->officer &&
           strcmp(a->suit, b->suit) == 0 && strcmp(a->borrower, b->borrower) == 0 &&
           strcmp(a->contract_no, b->contract_no) == 0;
}

static bool is_stored_settlement_current(const struct litigation_context *l, int64_t loan_id,
                                         const struct loan_history *history)
{
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    DEFER(suit_fini) struct suit                                         suit = {0};
    if (load_stored_settlement(l, loan_id, &c) != GZ_OK) return false;
    const struct repayment_settlement stored = c.settlement;
    return update_settlement_from_loan_history(&c, history, &suit) == GZ_OK &&
           settlements_have_same_status_and_progress(&stored, &c.settlement);
}

/* Refreshes the loan's stored settlement if it disagrees with `history`. The refresh reads the loan
 * again, because `history` may itself be out of date. */
enum gz_err settlement_refresh_if_stale(const struct litigation_context *l, int64_t loan_id,
                                        const struct loan_history *history)
{
    enum settlement_state state;
    if (history != NULL && history->plan.offer_number == 0) return GZ_OK;
    TRY(settlement_row_get_state(l->db, loan_id, &state));
    if (state == SETTLEMENT_NONE ||
        (history != NULL && is_stored_settlement_current(l, loan_id, history)))
        return GZ_OK;
    TURN_TAKE(settlement_lock);
    return settlement_refresh(l, loan_id);
}

enum gz_err settlement_refresh_open_offers(const struct litigation_context *l)
{
    DEFER(buf_fini) struct buf list = {0};
    TRY(settlement_list_offers_to_recheck(l->db, earliest_due_day_not_yet_overdue(l, clock_now()),
                                          &list));
    const int64_t *ids = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *ids; i++) {
        TURN_TAKE(settlement_lock);
        TRY(settlement_refresh(l, ids[i]));
    }
    return GZ_OK;
}
