#include "app/litigation/filing/payment_instructions.h"

#include <string.h>

#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/intake_closed.h"
#include "host/host.h"

enum { ACCOUNT_TAIL = 4 };

void payment_instructions_fini(struct payment_instructions *p)
{
    pool_fini(&p->pool);
    *p = (struct payment_instructions){0};
}

static bool represents_borrower(const struct person_role_in_loan *person)
{
    return person->role == PERSON_BORROWER || person->role == PERSON_OWNER;
}

static bool is_served_with_suit(const struct loan_as_seen_by_debtor *l, const char *suit)
{
    return suit != NULL && l->served->suit != NULL && strcmp(l->served->reference, suit) == 0;
}

struct party_keys_of_person history_party_keys_of_person(const struct loan_as_seen_by_debtor *l,
                                                         const char                          *suit)
{
    const struct person_viewing_suit        who = suit_viewer_from_loan_party(l->facts, l->person);
    const struct participant_list_as_filed *participant_list =
        suit_as_filed_participants_at(&l->served->on_file, NULL);
    const struct bytes          numbers[] = {who.credit_code, who.id_number};
    struct party_keys_of_person keys = {0};
    if (!is_served_with_suit(l, suit)) {
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
            if ((keys.keys[keys.n] = loan_history_find_party_key(l->history, numbers[i])) != NULL)
                keys.n++;
        return keys;
    }
    for (size_t i = 0;
         i < participant_list->n && i < PARTY_PLACE_MAX && keys.n < COUNT_OF(keys.keys); i++) {
        if ((l->served->participant_bits >> (i + 1) & 1) == 0) continue;
        const char *key =
            loan_history_find_party_key(l->history, bytes_str(participant_list->all[i].id_number));
        keys.keys[keys.n++] = key == NULL ? "" : key;
    }
    return keys;
}

static struct payer_liability liability_under_contract(const struct loan_as_seen_by_debtor *l)
{
    struct payer_liability            who = {LIABLE_DEBTOR, .today = l->history->day};
    const struct party_keys_of_person keys = history_party_keys_of_person(l, NULL);
    if (represents_borrower(l->person)) return who;
    who.liability = l->person->role == PERSON_GUARANTOR ? LIABLE_JOINT : LIABLE_COLLATERAL;
    for (size_t i = 0; i < keys.n; i++) {
        const struct party_in_history *party = loan_history_party_by_key(l->history, keys.keys[i]);
        if (!party->is_guarantor) continue;
        who.liability = party->mode == GUARANTEE_MODE_GENERAL ? LIABLE_GENERAL : LIABLE_JOINT;
        who.max_liability = party->max_guarantee_fen;
        break;
    }
    return who;
}

/* --- gathering the facts of a suit that determine the amount due ------------------------------ */

static enum gz_err calculate_party_share_of_debt(const struct loan_as_seen_by_debtor *l,
                                                 const char *suit, struct loan_debt *out)
{
    const struct party_keys_of_person keys = history_party_keys_of_person(l, suit);
    bool                              is_unnamed = false;
    *out = (struct loan_debt){0};
    for (size_t i = 0; i < keys.n; i++) {
        struct loan_debt one;
        TRY(loan_debt_on_day(l->history, (struct debt_suit_and_party_filter){suit, keys.keys[i]},
                             l->history->day, &one));
        is_unnamed |= one.liability == LIABLE_UNNAMED;
        if (one.liability > out->liability) *out = one;
    }
    /* A person may have several roles, such as guarantor and mortgagor. If the judgment releases
     * one role but does not mention another, the debt is unknown rather than zero. */
    if (is_unnamed && out->liability == LIABLE_NONE) *out = (struct loan_debt){0};
    return GZ_OK;
}

/* Returns true if staff's entries show that the decision was served on the person or is final. For
 * a suit filed on paper there is no other source. */
static bool did_staff_record_service_of_decision(const struct loan_as_seen_by_debtor *l,
                                                 const char                          *suit)
{
    const struct party_keys_of_person keys = history_party_keys_of_person(l, suit);
    const struct loan_event          *filed = suit_last_event_of_kinds(l->history, suit, ON(FILED));

    const enum loan_event_kind service =
        suit_summarise_decision(l->history, suit).is_decided_on_appeal ? EVENT_FINAL_SERVED
                                                                       : EVENT_DECISION_SERVED;
    for (size_t i = 0; filed != NULL && i < keys.n; i++) {
        if (!identifier_list_contains(filed->parties, bytes_str(keys.keys[i]))) continue;
        POOL_EACH(e, l->history->events)
            if (bytes_equal_c_string(e->suit, suit) &&
                (e->kind == EVENT_EFFECTIVE ||
                 ((e->kind == service || e->kind == EVENT_SETTLEMENT_SERVED) &&
                  bytes_equal_c_string(e->party, keys.keys[i]))))
                return true;
    }
    return false;
}

static bool is_suit_decided(const struct loan_history *h, const struct suit_in_history *suit)
{
    return suit->is_end_unknown || suit_has_known_decision(h, suit->reference);
}

/* Returns true if the court has sent a mediated settlement whose next instalment differs from that
 * of the agreed repayment plan. */
static bool is_plan_superseded(const struct agreed_repayment_plan *plan,
                               const struct suit_in_history       *suit)
{
    const struct court_operative_part *sent = court_operative_part_to_prefill(suit);
    const struct dated_sum             next = plan->standing.next_instalment;
    int64_t due = plan->paid_before_cut_off > 0 ? plan->paid_before_cut_off : 0;
    if (sent == NULL || sent->part.document_kind != DECIDED_BY_SETTLEMENT) return false;
    for (size_t i = 0; i < sent->terms.instalments_n; i++) {
        const struct dated_sum one = sent->terms.instalments[i];
        due += one.amount;
        if (one.day == next.day) return due != plan->standing.paid + next.amount;
    }
    return true;
}

/* Returns the status of the repayment plan to show to a debtor once the suit is decided. The debtor
 * keeps seeing a running plan until served with the mediated settlement (调解书). After that, the
 * plan is hidden if the settlement has other terms. No amount is then shown until staff have
 * entered those terms. */
static struct instalment_plan_status repayment_plan_status_after_judgment(
    const struct agreed_repayment_plan *plan, const struct suit_in_history *suit,
    const struct facts_for_payment_due *c)
{
    if (plan->status_if_not_replaced.state == INSTALMENT_PLAN_RUNNING && !c->is_decision_served &&
        !c->debt.is_in_force)
        return plan->status_if_not_replaced;
    const bool is_over = plan->standing.state == INSTALMENT_PLAN_RUNNING && c->is_decision_served &&
                         is_plan_superseded(plan, suit);
    return is_over ? (struct instalment_plan_status){0} : plan->standing;
}

static enum gz_err gather_facts_for_payment_due(const struct loan_as_seen_by_debtor *l,
                                                const char *suit, struct facts_for_payment_due *c)
{
    const struct loan_history          *h = l->history;
    const struct defendant_case_status *at = &l->served->party_status;
    const struct suit_in_history       *held =
        suit == NULL ? NULL : loan_history_suit_by_reference(h, suit);
    c->plan = h->plan.standing;
    c->is_decided = held != NULL && is_suit_decided(h, held);
    /* Until the last borrower is served, the complaint has made nothing due. Those who have it
     * then owe what the others owe. */
    const bool is_claim_undue = held != NULL && held->declaration.awaits_service && !c->is_decided;
    c->is_served = is_served_with_suit(l, suit) && at->stage != PARTY_DROPPED && !is_claim_undue;
    TRY(loan_debt_on_day(
        h, (struct debt_suit_and_party_filter){.suit = c->is_served || c->is_decided ? suit : NULL},
        h->day, &c->debt));
    if (held == NULL || !c->is_decided) return GZ_OK;
    c->is_decision_served = is_served_with_suit(l, suit)
                                ? at->may_see_decision
                                : did_staff_record_service_of_decision(l, suit);
    c->is_appealed = suit_appeal_is_pending(h, suit) && !c->debt.is_in_force;
    c->decided_on = suit_summarise_decision(h, suit).latest_on;
    c->plan = repayment_plan_status_after_judgment(&h->plan, held, c);
    if (!c->is_decision_served || held->part == NULL || held->part->is_stand_in ||
        suit_judgment_is_in_doubt(held))
        return GZ_OK;
    c->mediation_terms = judgment_instalment_status(h, &held->judged, NULL);
    POOL_EACH(e, h->events)
        c->has_no_assets |=
            e->choice == ENFORCEMENT_END_NO_ASSETS && bytes_equal_c_string(e->suit, suit);
    return calculate_party_share_of_debt(l, suit, &c->party_share);
}

static enum liability heaviest_liability(const struct operative_part *p,
                                         struct party_keys_of_person  keys)
{
    enum liability own = LIABLE_UNNAMED;
    for (size_t i = 0; i < keys.n; i++)
        POOL_EACH(one, p->liable)
            if (strcmp(one->key, keys.keys[i]) == 0 && one->liability > own) own = one->liability;
    return own;
}

/* A fee that goes to the court is no debt to the bank. Only the court's data have it, and neither
 * a stop nor the debt's payment ends it. */
static struct fee_order find_fee_order(const struct loan_as_seen_by_debtor *l, const char *suit,
                                       const struct facts_for_payment_due *c)
{
    if (!c->is_decision_served || c->is_appealed) return (struct fee_order){0};
    const struct suit_in_history *held = loan_history_suit_by_reference(l->history, suit);
    const struct operative_part  *sent = court_operative_part_if_ready(held);
    const bool                    is_direct = held->part != NULL && held->part->sums.fee > 0;
    const bool is_over = c->debt.sums.paid_on != OWED_NEVER || c->debt.is_enforced_with_shortfall ||
                         c->party_share.liability == LIABLE_NONE;
    if ((sent == NULL && !is_direct) || debt_stop_has_cause(held, STOP_PAPER_DIFFERS) ||
        (sent != NULL && held->built->court_part->differs_since.year != 0))
        return (struct fee_order){.payee = is_over ? FEE_PAYEE_NONE : FEE_PAYEE_UNKNOWN};
    struct operative_part part = is_direct ? *held->part : *sent;
    const int64_t to_court = sent == NULL ? 0 : held->built->court_part->fee_payable_to_court;
    if (to_court > 0) {
        const int64_t to_bank = is_over ? 0 : part.sums.fee;
        part = *sent;
        part.sums.fee = to_court + to_bank;
        operative_part_set_fee_to_plaintiff(&part, to_bank);
    }
    if (part.is_fee_paid_to_plaintiff && is_over) return (struct fee_order){0};
    return fee_order_of(&part, heaviest_liability(&part, history_party_keys_of_person(l, suit)),
                        c->debt.is_in_force ? c->debt.effective_on : (struct date){0});
}

/* --- calculating what is due on loan notes outside the suit or repayment plan ----------------- */

static bool is_loan_note_claimed_by_suit(const struct loan_history *h, const char *suit,
                                         struct bytes note)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit, ON(FILED));
    return filed == NULL || filed->notes.n == 0 || identifier_list_contains(filed->notes, note);
}

static bool is_judgment_on_loan_note_paid(const struct loan_history *h, const char *note_key)
{
    bool is_paid = false;
    POOL_EACH(suit, h->suits)
        if (is_suit_decided(h, suit) &&
            is_loan_note_claimed_by_suit(h, suit->reference, bytes_str(note_key)))
            is_paid = suit->paid_on.year != 0;
    return is_paid;
}

/* Returns true if the loan note is already accounted for by `due`, the amount due under the suit,
 * or by an earlier decision or repayment plan. */
static bool is_loan_note_covered_by_suit_or_plan(const struct loan_history         *h,
                                                 const struct payment_due          *due,
                                                 const struct loan_note_in_history *note,
                                                 bool                               is_for_one_suit)
{
    const struct bytes key = bytes_str(note->key);
    POOL_EACH(suit, h->suits)
        if (is_suit_decided(h, suit) && is_loan_note_claimed_by_suit(h, suit->reference, key))
            return true;
    if (agreed_plan_is_in_force(&h->plan) && identifier_list_contains(h->plan.notes, key))
        return true;
    if (due->ground == GROUND_SOLD) return true;
    if (due->ground == GROUND_CONTRACT || agreed_plan_is_in_force(&h->plan)) return false;
    return loan_sums_total(note->overdue) > 0 &&
           (!is_for_one_suit ||
            is_loan_note_claimed_by_suit(h, loan_newest_suit_reference(h), key));
}

/* Calculates what the person must pay on the loan notes that are not in the list `covered`. The
 * amount is unknown if the loan has more than one decided suit, or if an overdue note was sold. */
static enum gz_err amount_due_outside_suit_or_plan(const struct loan_as_seen_by_debtor *l,
                                                   const struct facts_for_payment_due  *c,
                                                   struct identifier_list               covered,
                                                   struct payment_due                  *out)
{
    const struct loan_history       *h = l->history;
    const struct payer_liability     who = liability_under_contract(l);
    const struct customer_loan_query ask = {
        l->facts, suit_settings_interest_rules(l->settings, l->facts), h->day, covered};
    struct loan_debt             all;
    struct customer_loan_summary loan;
    struct loan_sums             arrears = {0};
    size_t                       decided = 0;
    TRY(loan_debt_on_day(h, (struct debt_suit_and_party_filter){0}, h->day, &all));
    POOL_EACH(suit, h->suits) decided += is_suit_decided(h, suit);
    *out = (struct payment_due){
        .kind = decided > 1 && (all.stop != NULL || all.sums.total > c->debt.sums.total)
                    ? PAY_UNKNOWN
                    : PAY_NOTHING};
    if (out->kind == PAY_UNKNOWN || (covered.n > 0 && covered.n == h->notes.n)) return GZ_OK;
    TRY(customer_loan_summary_calculate(&ask, &loan));
    if (loan.overdue_since.year != 0 && !all.is_sold && !all.has_unreliable_records) {
        const enum gz_err e = customer_loan_calculate_arrears(&ask, &arrears);
        if (e != GZ_MISSING) TRY(e);
    }
    *out = payment_due_under_contract(&who, &loan, loan_sums_total(arrears));
    return GZ_OK;
}

/* Returns the instalments of the 执行和解 on paper that is the loan's plan, or NULL. */
static const struct judged_debt_inputs *schedule_of_agreement(const struct loan_history *h,
                                                              struct memory_pool        *pool)
{
    POOL_EACH(suit, h->suits) {
        const struct enforcement_agreement a = enforcement_agreement_of(h, suit);
        if (!enforcement_agreement_governs(h, &a)) continue;
        struct judged_debt_inputs *copy = pool_alloc(pool, sizeof *copy);
        if (copy != NULL) *copy = a.schedule;
        return copy;
    }
    return NULL;
}

/* A sum that leaves out delay interest is the least that is owed. Paying it frees only somebody who
 * has reached his cap, unless the court has completed enforcement. */
static void allow_for_omitted_delay(const struct loan_history *h, const char *suit,
                                    const struct facts_for_payment_due *c, struct payment_due *due)
{
    const struct loan_debt *own = &c->party_share;
    if (!c->is_decided || suit_enforcement_completed_event(h, suit) != NULL) return;
    if (!omitted_delay_exists(loan_history_suit_by_reference(h, suit), &c->debt)) return;
    if (own->liability_cap > 0 && own->liability_cap_left == 0) return;
    if (due->kind == PAY_JUDGED) due->is_estimate |= !due->is_capped;
    if (due->ground == GROUND_SETTLED)
        *due = (struct payment_due){PAY_UNKNOWN, .ground = c->is_decision_served ? GROUND_JUDGMENT
                                                                                 : GROUND_CONTRACT};
}

static enum gz_err calculate_payment_due(const struct loan_as_seen_by_debtor *l,
                                         struct payment_instructions         *out)
{
    const struct loan_history   *h = l->history;
    const char                  *suit = loan_newest_suit_reference(h);
    const struct payer_liability who = liability_under_contract(l);
    struct facts_for_payment_due c = {0};
    struct customer_loan_summary loan = {0};
    struct identifier_list       covered = {0};
    struct payment_due           other;
    TRY(gather_facts_for_payment_due(l, suit, &c));
    if (!c.is_decided && (c.is_served || c.plan.state != INSTALMENT_PLAN_NONE))
        TRY(customer_loan_summary_as_of_today(
            l->facts, suit_settings_interest_rules(l->settings, l->facts), h->day, &loan));
    c.are_records_complete = loan.is_up_to_date;
    out->due = payment_due_under_plan_or_suit(&who, &c);
    allow_for_omitted_delay(h, suit, &c, &out->due);
    out->due.is_stopped = c.debt.stop != NULL && c.is_decision_served;
    out->fee = find_fee_order(l, suit, &c);
    out->decision_deadline = payment_deadline_under_decision(&out->due, &c);
    if (out->due.ground == GROUND_MEDIATION_BROKEN ||
        (out->due.ground == GROUND_MEDIATION && c.mediation_terms.state != INSTALMENT_PLAN_NONE))
        out->mediated_settlement = &loan_history_suit_by_reference(h, suit)->judged;
    if (out->due.ground == GROUND_PLAN && c.debt.stop == NULL)
        out->mediated_settlement = schedule_of_agreement(h, &out->pool);
    POOL_EACH(note, h->notes) {
        const struct bytes key = bytes_str(note->key);
        if (is_loan_note_covered_by_suit_or_plan(h, &out->due, note, c.is_served || c.is_decided))
            POOL_APPEND(&out->pool, covered, &key);
        if (agreed_plan_has_settled_note(&h->plan, note->key, h->day) ||
            is_judgment_on_loan_note_paid(h, note->key))
            POOL_APPEND(&out->pool, out->settled_notes, &key);
    }
    if (out->due.ground != GROUND_CONTRACT) out->notes_without_schedule = covered;
    TRY(amount_due_outside_suit_or_plan(l, &c, covered, &other));
    const bool is_silent = out->due.kind == PAY_NOTHING &&
                           (out->due.ground == GROUND_CONTRACT || other.kind != PAY_NOTHING);
    if (is_silent) out->due = other;
    else out->due.has_other_notes_due = other.kind != PAY_NOTHING;
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- choosing the bank account that the debtor should pay into -------------------------------- */

/* The last digits of the recorded repayment account. Empty for anybody but the borrower. */
static struct bytes repayment_account_last_digits(const struct loan_facts          *f,
                                                  const struct person_role_in_loan *person)
{
    const struct bytes account = loan_field_value(f, loan_first_contract(f), "repay.account");
    if (!represents_borrower(person) || account.n < ACCOUNT_TAIL ||
        loan_has_conflicting_borrowers(f))
        return (struct bytes){0};
    return bytes_slice(account, account.n - ACCOUNT_TAIL, account.n);
}

/* Chooses the account to pay into. After a decision the bank's own account is preferred, because
 * the borrower's may be frozen. */
static struct payee_account choose_payment_account(const struct loan_as_seen_by_debtor *l,
                                                   const struct payment_due            *due)
{
    const struct branch_repayment_account bank =
        suit_settings_repayment_account(l->settings, l->facts);
    const struct bytes tail = repayment_account_last_digits(l->facts, l->person);
    const bool         is_judged = due->kind == PAY_JUDGED || due->ground == GROUND_JUDGMENT ||
                                   due->ground == GROUND_MEDIATION ||
                                   due->ground == GROUND_MEDIATION_BROKEN;
    if (due->ground == GROUND_SOLD) return (struct payee_account){.phone = bank.phone};
    if (bank.number.n == 0 || (tail.n > 0 && !is_judged))
        return (struct payee_account){.borrower_account_digits = tail, .phone = bank.phone};
    return (struct payee_account){
        .name = bank.name,
        .number = bank.number,
        .bank = bank.bank,
        .contract_no = loan_field_value(l->facts, loan_first_contract(l->facts), "contract_no"),
        .phone = bank.phone};
}

/* No repayment arrives after the service has ended, so neither a sum nor a breach is certain. */
static void withhold_sum_after_service(struct payment_instructions *pay)
{
    const enum payment_due_basis ground = pay->due.ground;
    pay->mediated_settlement = NULL;
    if (pay->due.kind == PAY_NOTHING) return;
    pay->due = (struct payment_due){PAY_UNKNOWN,
                                    .ground = ground == GROUND_PLAN_BROKEN        ? GROUND_CONTRACT
                                              : ground == GROUND_MEDIATION_BROKEN ? GROUND_MEDIATION
                                                                                  : ground};
}

enum gz_err payment_instructions_calculate(const struct loan_as_seen_by_debtor *loan,
                                           struct payment_instructions         *out)
{
    const bool may_be_anothers =
        loan->person->has_no_record || loan_has_conflicting_borrowers(loan->facts);
    const bool        is_blind = loan->history == NULL || may_be_anothers;
    const enum gz_err e = is_blind ? GZ_MISSING : calculate_payment_due(loan, out);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK) out->due = (struct payment_due){.kind = PAY_UNKNOWN};
    if (e != GZ_OK && e != GZ_MISSING)
        log_line(LOG_WARNING, "phone", "a sum cannot be told: %s", err_name(e));
    if (intake_is_closed()) withhold_sum_after_service(out);
    if (!may_be_anothers) out->account = choose_payment_account(loan, &out->due);
    return GZ_OK;
}
