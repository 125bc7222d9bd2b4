/* The phone API with which a borrower makes and answers settlement offers. Guarantors cannot see or
 * answer them. */
#include "api/people/customer_app_handlers.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/settlement/settlement_offer_actions.h"
#include "app/litigation/settlement/settlement_repayment_plan.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "app/people/customer_sign_in.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

bool customer_may_negotiate_settlement(const struct loan_facts          *f,
                                       const struct person_role_in_loan *customer)
{
    return (customer->role == PERSON_BORROWER || customer->role == PERSON_OWNER) &&
           customer->id_number.n > 0 && !customer->has_no_record &&
           !loan_has_conflicting_borrowers(f);
}

enum gz_err customer_app_add_settlement_summary(const struct customer_app_request *v,
                                                const struct loan_facts *f, bool is_overdue,
                                                json_t *loan)
{
    DEFER(repayment_settlement_fini) struct repayment_settlement s = {0};
    TRY(repayment_settlement_read(v->bank, v->db, f->matter_id, &s));
    if (s.state_machine.state == SETTLEMENT_NONE && !is_overdue) return GZ_OK;
    json_t *brief = json_pack(
        "{s:s, s:s, s:b}", "id", f->matter, "state", settlement_state_code(&s), "is_my_turn",
        settlement_has_open_offer(&s) && !s.state_machine.newest_offer.has_customer_agreed);
    return json_put(loan, "settlement", brief);
}

struct borrower_settlement_context {
    struct litigation_context     *litigation;
    struct customer_loan_with_suit loan;
};

static void borrower_loan_fini(struct borrower_settlement_context *o)
{
    customer_loan_with_suit_fini(&o->loan);
    litigation_context_release(&o->litigation);
}

static enum gz_err read_borrower_loan(const struct page_call             *call,
                                      struct borrower_settlement_context *o)
{
    const struct customer_app_request        view = {o->litigation->bank, o->litigation->db,
                                                     o->litigation->settings};
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    uint8_t                                  person[PERSON_HASH_SIZE];
    int64_t                                  loan_id;
    const char                              *why;
    TRY(customer_identity_hash_of_account(&call->who, person));
    TRY(search_matter(o->litigation->db, call->path_values[0], &loan_id));
    TRY(person_loan_check(o->litigation->db, person, loan_id));
    TRY(loan_facts_read(o->litigation->bank, o->litigation->db, false, call->path_values[0], &facts,
                        &why));
    TRY(customer_loan_with_suit_load(&view, call->now, &facts, person, &o->loan));
    return customer_may_negotiate_settlement(&o->loan.facts, &o->loan.customer) ? GZ_OK
                                                                                : GZ_MISSING;
}

/* Opens the borrower's loan. Another person's loan gets the same response as one that does not
 * exist. */
static enum gz_err open_borrower_loan(const struct customer_app_context  *site,
                                      struct page_call                   *call,
                                      struct borrower_settlement_context *out)
{
    DEFER(buf_fini) struct buf for_staff = {0};
    enum gz_err e = litigation_context_acquire(site->litigations, &out->litigation, &for_staff);
    if (e == GZ_OK) e = read_borrower_loan(call, out);
    if (e == GZ_MISSING)
        TRY(buf_add_str(&call->why, "没有找到可以在这里商量还款的贷款。请联系贷款的支行。"));
    return e;
}

/* If the settlement's latest event is the refusal or expiry of an offer, returns that event as
 * JSON. Otherwise returns NULL. */
static json_t *refused_or_expired_offer_json(const struct repayment_settlement *s)
{
    if (s->events.n == 0) return NULL;
    const struct settlement_history_event *m = &s->events.all[s->events.n - 1];
    if (m->kind != SETTLEMENT_REFUSE && m->kind != SETTLEMENT_LAPSE) return NULL;
    const char *side = m->is_by_customer ? "customer" : "bank";
    return json_pack("{s:s, s:s}", "by", m->kind == SETTLEMENT_LAPSE ? "time" : side, "reason",
                     m->text);
}

/* Returns why the borrower cannot propose a settlement in the mobile app, or NULL. One reason is
 * that the debt shown in the form would reveal a judgment that has not yet been served on the
 * borrower. */
static const char *why_cannot_propose_settlement(const struct customer_loan_with_suit  *p,
                                                 const struct settlement_being_updated *c)
{
    const bool may_know = c->debt.basis == DEBT_CONTRACT ||
                          p->payment_due.due.ground == GROUND_PLAN_KEPT ||
                          p->served.party_status.may_see_decision;
    return may_know ? settlement_why_no_offer_is_possible(c, true) : SETTLEMENT_ASK_BRANCH;
}

/* Adds the repayments that this borrower claims to have made in their defence to the suit.
 * Repayments claimed by other defendants are left out. */
static enum gz_err add_repayments_alleged_by_borrower(const struct borrower_settlement_context *o,
                                                      const struct settlement_being_updated    *c,
                                                      json_t *answer)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(alleged_payments_text_for_customer(c->alleged_payments, o->loan.served.participant_bits,
                                           &text));
    return text.n == 0 ? GZ_OK : json_put(answer, "claims", json_of_bytes(buf_bytes(&text)));
}

/* A plan covers all principal of an overdue note. The borrower must know how much of it he would
 * not have to pay yet without the plan. Nothing of a judged debt is such principal. */
static enum gz_err add_principal_not_due(const struct borrower_settlement_context *o,
                                         const struct settlement_being_updated *c, json_t *answer)
{
    const struct customer_loan_query query = {
        &o->loan.facts, suit_settings_interest_rules(o->litigation->settings, &o->loan.facts),
        .day = c->today};
    const int64_t unjudged = c->debt.contract_debt.principal;
    int64_t       not_due;
    if (unjudged == 0 || c->debt.basis == DEBT_UNKNOWN) return GZ_OK;
    TRY(customer_loan_calculate_principal_not_due(&query, &not_due));
    if (not_due > unjudged) not_due = unjudged;
    return not_due == 0
               ? GZ_OK
               : json_put(answer, "principal_not_due", json_of_money(money_of_fen(not_due)));
}

enum gz_err customer_app_get_settlement(void *site, struct page_call *call, json_t **answer)
{
    DEFER(borrower_loan_fini) struct borrower_settlement_context         o = {0};
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    TRY(open_borrower_loan(site, call, &o));
    TRY(settlement_load_and_update(o.litigation, o.loan.facts.matter_id, &c));
    const char *obstacle = why_cannot_propose_settlement(&o.loan, &c);
    *answer =
        json_pack("{s:o, s:o*, s:s*, s:o*}", "terms", settlement_encode_for_web_ui(&c.settlement),
                  "owed", obstacle != NULL ? NULL : json_of_money(money_of_fen(c.debt.sums.total)),
                  "obstacle", obstacle, "ended", refused_or_expired_offer_json(&c.settlement));
    TRY(*answer == NULL ? GZ_MEMORY : customer_app_add_amount_due(&o.loan, *answer));
    TRY(add_principal_not_due(&o, &c, *answer));
    return add_repayments_alleged_by_borrower(&o, &c, *answer);
}

static enum gz_err check_may_propose_settlement(struct borrower_settlement_context *o,
                                                struct buf                         *why)
{
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    TRY(settlement_load_and_update(o->litigation, o->loan.facts.matter_id, &c));
    const char *obstacle = why_cannot_propose_settlement(&o->loan, &c);
    if (obstacle == NULL) return GZ_OK;
    return refuse(why, GZ_CONFLICT, obstacle);
}

/* Requires a recent identity check before a borrower proposes or accepts a settlement, because both
 * are binding. */
static enum gz_err require_id_check_for_binding_offer(struct db *db, struct page_call *call)
{
    uint8_t person[PERSON_HASH_SIZE];
    if (!json_member_is(call->body, "act", "agree") &&
        !json_member_is(call->body, "act", "propose"))
        return GZ_OK;
    TRY(customer_identity_hash_of_account(&call->who, person));
    return customer_require_recent_id_check(db, person, call->now, &call->why);
}

enum gz_err customer_app_post_settlement_action(void *site, struct page_call *call, json_t **answer)
{
    DEFER(borrower_loan_fini) struct borrower_settlement_context o = {0};
    TRY(open_borrower_loan(site, call, &o));
    TRY(require_id_check_for_binding_offer(o.litigation->db, call));
    if (call->permit.act == ACT_SETTLEMENT_PROPOSE)
        TRY(check_may_propose_settlement(&o, &call->why));
    /* A borrower belongs to no sub-branch, so this permission covers all of them. That is safe,
     * because the customer was already verified as a party to this loan. */
    const struct permission_request permit =
        account_build_permission_request(&call->who, ACT_PHONE_READ);
    struct settlement_request r = {
        o.loan.facts.matter_id, &call->who, &permit,
        loan_field_value(&o.loan.facts, o.loan.customer.party, "person.name"), call->body};
    if (r.customer.n == 0)
        r.customer = loan_field_value(&o.loan.facts, o.loan.customer.party, "name");
    if (r.customer.n == 0) r.customer = BYTES_LIT("借款人");
    return settlement_perform_action(o.litigation, &r, answer, &call->why);
}
