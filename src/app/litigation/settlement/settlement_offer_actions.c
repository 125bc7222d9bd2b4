#include "app/litigation/settlement/settlement_offer_actions.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/settlement/settlement_repayment_plan.h"
#include "app/loan/join_matters.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "litigation/case/requested_settlement_plan.h"

const struct form_field settlement_reason_field = {"reason",
                                                   "理由",
                                                   TYPED_LONG,
                                                   .max = 200,
                                                   .is_optional = true,
                                                   .hint = "借款人在手机上可以看到。"};

struct settlement_action_context {
    const struct settlement_request *request;
    struct settlement_being_updated *refreshed;
    bool                             is_customer;
    struct account                   approver;
    struct buf                      *why;
};

static enum gz_err explain_refused_settlement_action(const struct settlement_action_context *x,
                                                     enum event_refusal refusal)
{
    const char *sentence = "和解方案已有变化：请刷新页面，查看最新情况";
    if (refusal == STEP_ACCEPTED) return GZ_OK;
    if (refusal == STEP_ROLE) return refuse(x->why, GZ_DENIED, PERMISSION_REFUSAL);
    if (refusal == STEP_CHIEF) return refuse(x->why, GZ_DENIED, "还款总额少于欠款：须由负责人审批");
    if (refusal == STEP_TWICE) sentence = "已同意该方案，无需重复提交";
    if (refusal == STEP_TIME) sentence = "系统时间早于上一次操作：请稍后重试";
    if (refusal == STEP_IN_FLIGHT)
        sentence = x->is_customer ? "银行正在处理这笔贷款，请 15 分钟以后再试"
                                  : "起诉材料正在提交法院：请在结果明确后重试，一般不超过 15 分钟";
    return refuse(x->why, GZ_CONFLICT, sentence);
}

const char *settlement_why_no_offer_is_possible(const struct settlement_being_updated *c,
                                                bool                                   is_customer)
{
    const struct loan_debt *d = &c->debt;
    if (settlement_allows_no_more_offers(c)) return "和解方案已履行完毕";
    if (loan_debt_awaits_enforcement_proceeds(d)) return "本案已执行完毕，无需再约定还款";
    if (is_customer && (d->basis == DEBT_UNKNOWN || d->has_unreliable_records || d->is_sold))
        return SETTLEMENT_ASK_BRANCH;
    if (d->is_sold) return "债权已转让，本行不能和解";
    if (d->stop != NULL && d->stop->cause == STOP_AGREEMENT)
        return "已登记执行和解：请在“登记进展”中登记和解条款";
    if (d->stop != NULL) return "欠款待核定：请先核定余额";
    if (d->basis == DEBT_UNKNOWN) return "当前欠款无法计算：请先补齐记录或登记判项";
    return d->sums.total == 0 ? "这笔贷款没有逾期欠款" : NULL;
}

static enum gz_err apply_settlement_event(struct settlement_action_context *x,
                                          struct settlement_event e, struct bytes description)
{
    const struct settlement_request      *r = x->request;
    struct settlement_being_updated      *c = x->refreshed;
    const struct settlement_history_event move = {
        .is_by_customer = x->is_customer,
        .by = pool_copy_string(&c->settlement.pool,
                               x->is_customer ? r->customer : bytes_str(r->who->person)),
        .text = pool_copy_string(&c->settlement.pool, description)};
    e.by = make_settlement_event_actor(r->who, c->now);
    e.offer_number = c->settlement.state_machine.newest_offer.number;
    e.suit = c->suit_stage;
    if (x->is_customer) c->settlement.consenting_customer = move.by;
    return explain_refused_settlement_action(x, settlement_apply_event(c, &e, move));
}

/* Returns the name under which the action is audited. A borrower is logged as "customer", because
 * his account's name is a hash of his identity number, which the audit log must not keep. */
static const char *actor_name_for_audit(const struct settlement_action_context *x)
{
    return x->is_customer ? "customer" : x->request->who->name;
}

/* --- making and refusing settlement offers ---------------------------------------------------- */

static enum gz_err read_offered_repayment_plan_from_request(
    const struct settlement_action_context *x, struct settlement_offer *out)
{
    struct settlement_being_updated *c = x->refreshed;
    const char *obstacle = settlement_why_no_offer_is_possible(c, x->is_customer);
    if (obstacle != NULL) return refuse(x->why, GZ_CONFLICT, obstacle);
    return settlement_plan_read_form(x->request->body, c->today, money_of_fen(c->debt.sums.total),
                                     &c->settlement.pool, out, x->why);
}

/* Whether the customer proposes the same plan that he has already agreed to and that still awaits
 * the bank's answer. */
static bool is_same_as_pending_offer(const struct settlement_action_context *x,
                                     const struct settlement_offer          *o)
{
    const struct loan_settlement  *s = &x->refreshed->settlement.state_machine;
    const struct settlement_offer *last = &s->newest_offer;
    if (!x->is_customer || (s->state != SETTLEMENT_OFFERED && s->state != SETTLEMENT_CHANGING) ||
        !last->has_customer_agreed || last->plan_n != o->plan_n ||
        money_cmp(last->owed, o->owed) != 0)
        return false;
    for (size_t i = 0; i < o->plan_n; i++)
        if (date_to_days(last->plan[i].on) != date_to_days(o->plan[i].on) ||
            money_cmp(last->plan[i].amount, o->plan[i].amount) != 0)
            return false;
    return true;
}

static enum gz_err propose_settlement(struct settlement_action_context *x)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    struct settlement_being_updated *c = x->refreshed;
    struct settlement_offer          o;
    TRY(read_offered_repayment_plan_from_request(x, &o));
    if (is_same_as_pending_offer(x, &o)) return GZ_OK;
    TRY(settlement_plan_describe(&o, &description));
    const struct settlement_event e = {SETTLEMENT_PROPOSE, .plan = o.plan, .plan_n = o.plan_n,
                                       .owed = o.owed};
    /* Reset the state, because the state machine would refuse an offer after a fulfilled repayment
     * plan, even an offer about other loan notes. */
    if (c->settlement.state_machine.state == SETTLEMENT_KEPT)
        c->settlement.state_machine.state = SETTLEMENT_REFUSED;
    TRY(apply_settlement_event(x, e, buf_bytes(&description)));
    c->settlement.newest_basis = c->basis;
    if (!x->is_customer) c->settlement.officer = x->request->who->id;
    return settlement_store(c, actor_name_for_audit(x));
}

static enum gz_err reject_settlement_offer(struct settlement_action_context *x)
{
    DEFER(form_fini) struct form form = {.body = x->request->body};
    form_read_field(&form, &settlement_reason_field);
    TRY(form_finish_and_report_errors(&form, x->why));
    TRY(apply_settlement_event(x, (struct settlement_event){.kind = SETTLEMENT_REFUSE},
                               bytes_str(json_member_str(form.values, "reason"))));
    return settlement_store(x->refreshed, actor_name_for_audit(x));
}

static enum gz_err mark_settlement_outcome_as_seen(struct settlement_action_context *x)
{
    if (x->is_customer) return explain_refused_settlement_action(x, STEP_ROLE);
    struct repayment_settlement *s = &x->refreshed->settlement;
    if (!s->has_unacknowledged_outcome && !s->misjudged.was_acted_on) return GZ_OK;
    s->has_unacknowledged_outcome = false;
    if (s->misjudged.was_acted_on)
        s->misjudged = (struct period_with_wrong_repayment_plan_state){0};
    return settlement_store(x->refreshed, actor_name_for_audit(x));
}

/* --- agreeing to a settlement offer ----------------------------------------------------------- */

static enum gz_err store_settlement_agreement(void *ctx, const char *)
{
    struct settlement_action_context *x = ctx;
    struct settlement_being_updated  *c = x->refreshed;
    if (c->must_drop_suit) {
        const enum gz_err e =
            suit_drop_if_not_at_court(c->l, &x->approver, c->settlement.suit, "双方已达成和解");
        TRY(e == GZ_CONFLICT ? explain_refused_settlement_action(x, STEP_IN_FLIGHT) : e);
    }
    return settlement_store_in_transaction(c, actor_name_for_audit(x));
}

static json_t *settlement_agreement_fields(const struct repayment_settlement *s)
{
    DEFER(wiped_buf_fini) struct buf plan = {0};
    const struct settlement_offer   *o = &s->agreed;
    struct dated_sum                 days[OWED_INSTALMENTS_MAX];
    if (settlement_instalments_append_text(settlement_offer_instalments(o, days), &plan) != GZ_OK)
        return NULL;
    return json_pack("{s:o, s:o, s:o, s:s%, s:s}", "offer_no",
                     json_sprintf("%lld", (long long)o->number), "owed", json_of_money(o->owed),
                     "amount", json_of_money(o->sum), "plan", plan.p, plan.n, "party.name",
                     s->consenting_customer);
}

/* Records the settlement agreement, and a loan event "promised", in the approver's name. The event
 * is the borrower's promise to pay, which restarts the limitation period. */
static enum gz_err record_agreement_as_evidence(struct settlement_action_context *x)
{
    const struct settlement_being_updated *c = x->refreshed;
    const struct litigation_context       *l = c->l;
    char                                   id[ENTRY_ID_SIZE + 1];
    DEFER(json_unref) json_t              *terms = settlement_agreement_fields(&c->settlement);
    DEFER(json_unref) json_t              *promise =
        json_pack("{s:s, s:s, s:s, s:o}", "event", "promised", "title", "债务人承诺还款", "reason",
                  "双方达成和解", "until",
                  json_of_date(c->settlement.agreed.plan[c->settlement.agreed.plan_n - 1].on));
    if (terms == NULL || promise == NULL) return GZ_MEMORY;
    TRY(account_get_by_id(l->db, c->settlement.approver, &x->approver));
    const struct manual_record_context by = {l->bank, l->db, &x->approver, x->request->permit,
                                             c->now};
    const struct manual_loan_record    event = {c->settlement.loan_id, ENTERED_KIND,
                                                .fields = promise};

    const struct manual_loan_record record = {c->settlement.loan_id,
                                              "loan.settlement",
                                              terms,
                                              .on_record = store_settlement_agreement,
                                              .ctx = x,
                                              .next = &event};
    TRY(enter_loan_record_by_hand(&by, &record, id, x->why));
    x->why->n = 0;
    l->on_new_records(l->ctx);
    /* Errors are ignored, because the agreement is already stored and a background job repeats the
     * refresh. */
    (void)!settlement_refresh(l, c->settlement.loan_id);
    return GZ_OK;
}

static enum gz_err accept_settlement_offer(struct settlement_action_context *x)
{
    struct settlement_being_updated *c = x->refreshed;
    TRY(apply_settlement_event(x, (struct settlement_event){.kind = SETTLEMENT_AGREE},
                               BYTES_LIT("")));
    if (c->debt.is_sold)
        return refuse(x->why, GZ_CONFLICT, settlement_why_no_offer_is_possible(c, x->is_customer));
    if (!x->is_customer) c->settlement.approver = x->request->who->id;
    return c->must_record_agreement ? record_agreement_as_evidence(x)
                                    : settlement_store(c, actor_name_for_audit(x));
}

/* Runs the requested action. The request must name the offer that the user saw, so that nobody acts
 * on or replaces an offer that he has not read. */
static enum gz_err run_settlement_action(struct settlement_action_context *x)
{
    static const struct {
        const char *name;
        enum gz_err (*run)(struct settlement_action_context *x);
    } acts[] = {{"propose", propose_settlement},
                {"agree", accept_settlement_offer},
                {"refuse", reject_settlement_offer},
                {"note", mark_settlement_outcome_as_seen}};
    const json_t *number = json_object_get(x->request->body, "number");
    for (size_t i = 0; i < COUNT_OF(acts) && json_is_integer(number); i++) {
        if (!json_member_is(x->request->body, "act", acts[i].name)) continue;
        if (json_integer_value(number) !=
            x->refreshed->settlement.state_machine.newest_offer.number)
            return explain_refused_settlement_action(x, STEP_CHANGED);
        return acts[i].run(x);
    }
    return refuse(x->why, GZ_MALFORMED,
                  "请写明 act（preview、propose、agree、refuse 或 note）和方案序号 number");
}

enum gz_err settlement_perform_action(const struct litigation_context *l,
                                      const struct settlement_request *r, json_t **answer,
                                      struct buf *why)
{
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    struct settlement_action_context x = {r, &c, .is_customer = r->customer.n > 0, .why = why};
    if (json_member_is(r->body, "act", "preview")) {
        struct settlement_offer o;
        TRY(settlement_load_and_update(l, r->loan_id, &c));
        TRY(read_offered_repayment_plan_from_request(&x, &o));
        *answer = json_pack("{s:o}", "plan", settlement_plan_json(&o, 0));
    } else {
        TRY(join_matters_all(l->bank, l->db));
        TURN_TAKE(settlement_lock);
        TRY(settlement_load_and_update(l, r->loan_id, &c));
        TRY(run_settlement_action(&x));
        *answer = json_object();
    }
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}
