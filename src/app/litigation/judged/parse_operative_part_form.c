#include "app/litigation/judged/parse_operative_part_form.h"

#include "app/form/unstated_priority.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/gather/named_in_orders.h"
#include "app/litigation/judged/deduction_question.h"
#include "app/operative_part_fields.h"
#include "app/placements_json.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/contract_interest.h"
#include "litigation/suit_draft_state.h"

static bool calls_priority_unstated(const struct filed_claim *claim, const json_t *request)
{
    for (int item = 1; (size_t)item <= claim->collateral.n; item++)
        if (json_member_is(request, operative_part_form_key("priority", item).key,
                           PRIORITY_UNSTATED))
            return true;
    return false;
}

/* The form proposes the complaint's claim to priority as another order, which an application for
 * enforcement would repeat. */
static enum gz_err check_worded_priority(const struct filed_claim    *claim,
                                         const struct operative_part *p, const json_t *request,
                                         struct buf *why)
{
    if (claim->collateral.n == 0 || strstr(p->other, claim->collateral_claim) == NULL) return GZ_OK;
    POOL_EACH(one, p->priorities)
        if (!one->is_granted)
            return refuse(why, GZ_MALFORMED, "“其他判项”仍列有未获支持的优先受偿权：请删除");
    return calls_priority_unstated(claim, request)
               ? refuse(why, GZ_MALFORMED, "“其他判项”仍列有调解书未写明的优先受偿权：请删除")
               : GZ_OK;
}

/* Refuses what only the loan and the suit show to be wrong. */
static enum gz_err check_award_against_claim(const struct decided_suit_context *s,
                                             const struct operative_part *p, const json_t *request,
                                             struct buf *why)
{
    const int32_t first =
        p->counted_until != 0 ? p->counted_until : interest_periods_first_day(p->periods, 0);
    bool is_lent = first == 0 || suit_last_event_of_kinds(s->history, "", ON(LENT)) == NULL;
    POOL_EACH(e, s->history->events)
        is_lent |= e->kind == EVENT_LENT && loan_event_days_since_1970(e) <= first;
    TRY(check_worded_priority(&s->debt->claim, p, request, why));
    if (is_lent) return GZ_OK;
    return refuse(why, GZ_MALFORMED,
                  p->counted_until != 0 ? "“计息截止日”早于放款日：请对照文书核对日期"
                                        : "“计息分段”的起算日早于放款日：请对照文书核对日期");
}

/* Only a known complaint has a calculation by the contract. */
static struct contract_interest contract_of_claim(const struct judgment_debt_summary *d,
                                                  const struct operative_part        *p)
{
    const struct filed_claim *asked = &d->claim;
    struct contract_interest  c = {
        .claimed.newest.sums = asked->sums, .rate = -1, .penalty_rate = -1};
    if (filed_claim_is_known(asked))
        c = (struct contract_interest){
            filed_claim_sums(asked), asked->overdue_from,
            asked->loan_rate,        asked->has_rates ? asked->penalty_rate : -1,
            asked->compound_rate,    .has_paid_interest = asked->has_paid_interest};
    /* The form names the ledger's rate beside this one choice, so no other takes it. */
    if (interest_periods_rule(p->periods) == CONTINUING_AT_PENALTY_RATE &&
        officer_form_ledger_rate(d) > 0)
        c.penalty_rate = officer_form_ledger_rate(d);
    return c;
}

/* Gives the part the sums and their day that it has once stored. Returns what is missing, or NULL.
 */
static const char *complete_sums(const struct judgment_debt_summary *d, struct operative_part *p)
{
    const struct contract_interest contract = contract_of_claim(d, p);
    const struct operative_part   *sent = court_operative_part_if_ready(d->suit);
    if (sent == NULL || sent->sums.interest == 0) contract_interest_split_lump(d->claim.sums, p);
    return contract_interest_fill_days(&contract, p);
}

/* The bases in a court's file with a day for its sums are those of the paper, so no repayment
 * raises them. */
static enum gz_err complete_periods(const struct decided_suit_context *s,
                                    const struct debt_start *said, struct memory_pool *pool,
                                    struct operative_part *p, struct buf *why)
{
    struct contract_interest contract = contract_of_claim(s->debt, p);
    const char              *missing = NULL;
    if (court_operative_part_if_ready(s->debt->suit) == NULL || p->counted_until == 0)
        contract.repaid = deduction_question_repaid_principal(s, p, said, pool);
    if (filed_claim_continue(&s->debt->claim, p, pool) == NULL)
        missing = contract_interest_fill_rates(&contract, pool, p);
    TRY(pool_check_for_failed_allocation(pool));
    if (missing != NULL) return refuse(why, GZ_MALFORMED, missing);
    return p->periods.n <= INTEREST_PERIODS_MAX
               ? GZ_OK
               : refuse(why, GZ_MALFORMED, "“计息分段”段数过多：请对照文书填写");
}

static enum gz_err complete_from_claim(struct officer_form *f, const json_t *request,
                                       struct operative_part *p, json_t *entry, struct buf *why)
{
    struct debt_start said = {0};
    const char       *missing = complete_sums(f->suit->debt, p);
    if (missing != NULL) return refuse(why, GZ_MALFORMED, missing);
    const struct deduction_question q = deduction_question_of_part(f->suit, p, &f->pool);
    TRY(deduction_question_read(&q, request, f->suit->today, &f->pool, &said, why));
    TRY(complete_periods(f->suit, &said, &f->pool, p, why));
    return json_put(entry, "placements", placements_encode(&said));
}

json_t *parse_operative_part_question(struct officer_form *f, const json_t *request)
{
    static const char *const     sums[] = {"principal", "interest", "penalty", "compound", "costs"};
    DEFER(form_fini) struct form form = {.body = request, .today = f->suit->today};
    struct operative_part        p = officer_form_read(f, &form);
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        if (json_object_get(form.values, sums[i]) == NULL) return NULL;
    (void)complete_sums(f->suit->debt, &p);
    const struct deduction_question q = deduction_question_of_part(f->suit, &p, &f->pool);
    if (deduction_question_is_empty(&q)) return NULL;
    return JSON_OBJECT_OF(PUT("says", deduction_question_says(&q)),
                          PUT("fields", deduction_question_fields(&q)),
                          PUT("with", deduction_question_with(&q)));
}

enum gz_err parse_operative_part_form(struct officer_form *f, const json_t *request, json_t *entry,
                                      struct buf *why)
{
    const struct decided_suit_context *s = f->suit;
    const struct operative_part       *sent = court_operative_part_if_ready(s->debt->suit);
    const bool                         is_adopted = officer_form_adopts_court_part(f, request);
    DEFER(form_fini) struct form       form = {.body = request, .today = s->today};
    struct operative_part              p = officer_form_read(f, &form);
    TRY(form_finish_and_report_errors(&form, why));
    TRY(check_award_against_claim(s, &p, request, why));
    TRY(paper_form_check_open_principal(&f->beside.form, &p, why));
    if (is_adopted) p.outcome.mark = sent->is_compared ? MARK_EQUAL : MARK_CHECKED;
    else TRY(paper_form_conclude(&f->beside.form, request, &f->pool, &p, why));
    /* The form has no field for the judge's 另有判项, so that an officer cannot drop it. */
    if (sent != NULL && sent->further_orders[0] != 0) p.further_orders = sent->further_orders;
    TRY(complete_from_claim(f, request, &p, entry, why));
    if (json_object_update(entry, form.values) != 0 ||
        operative_part_fields_encode(&p, OPERATIVE_AS_ANSWERS, json_incref(entry)) == NULL)
        return GZ_MEMORY;
    json_decref(entry);
    TRY(operative_part_record_encode(&p, entry));
    if (suit_reference_is_entered(s->reference))
        TRY(named_in_orders_store(s->reference, s->debt->claim.collateral, p.priorities, entry));
    json_member_set(entry, "not_due_asked", BYTES_LIT("有"));
    json_member_set(entry, "papers_seen", buf_bytes(&f->papers_seen));
    if (p.outcome.mark == MARK_UNCOMPARED && paper_form_is_stated(&f->beside.form, request))
        json_member_set(entry, "statement", BYTES_LIT("有"));
    return GZ_OK;
}
