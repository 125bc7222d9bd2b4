#include "app/litigation/judged/parse_operative_part_form.h"

#include "app/form/unstated_priority.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_progress.h"
#include "app/operative_part_fields.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"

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

/* Only a known complaint has a calculation by the contract. The bases in a court's file with a day
 * for its sums are those of the paper, so no repayment raises them. */
static struct contract_interest contract_of_claim(const struct judgment_debt_summary *d,
                                                  const struct operative_part        *p,
                                                  struct memory_pool                 *pool)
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
    if (court_operative_part_if_ready(d->suit) != NULL && p->counted_until != 0) return c;
    int32_t last = 0;
    POOL_EACH(paid, asked->repaid) {
        POOL_APPEND(pool, c.repaid, paid);
        last = paid->day;
    }
    POOL_EACH(m, d->received) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->principal};
        if (paid.amount > 0 && paid.day > last) POOL_APPEND(pool, c.repaid, &paid);
    }
    return c;
}

static enum gz_err complete_from_claim(const struct judgment_debt_summary *d,
                                       struct memory_pool *pool, struct operative_part *p,
                                       struct buf *why)
{
    const struct contract_interest contract = contract_of_claim(d, p, pool);
    const struct operative_part   *sent = court_operative_part_if_ready(d->suit);
    if (sent == NULL || sent->sums.interest == 0) contract_interest_split_lump(d->claim.sums, p);
    const char *missing = contract_interest_fill_days(&contract, p);
    if (missing == NULL && filed_claim_continue(&d->claim, p, pool) == NULL)
        missing = contract_interest_fill_rates(&contract, pool, p);
    TRY(pool_check_for_failed_allocation(pool));
    if (missing != NULL) return refuse(why, GZ_MALFORMED, missing);
    return p->periods.n <= INTEREST_PERIODS_MAX
               ? GZ_OK
               : refuse(why, GZ_MALFORMED, "“计息分段”段数过多：请对照文书填写");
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
    if (is_adopted) p.outcome.mark = sent->is_compared ? MARK_EQUAL : MARK_CHECKED;
    else TRY(paper_form_conclude(&f->beside.form, request, &f->pool, &p, why));
    /* The form has no field for the judge's 另有判项, so that an officer cannot drop it. */
    if (sent != NULL && sent->further_orders[0] != 0) p.further_orders = sent->further_orders;
    TRY(complete_from_claim(s->debt, &f->pool, &p, why));
    if (json_object_update(entry, form.values) != 0 ||
        operative_part_fields_encode(&p, OPERATIVE_AS_ANSWERS, json_incref(entry)) == NULL)
        return GZ_MEMORY;
    json_decref(entry);
    TRY(operative_part_record_encode(&p, entry));
    json_member_set(entry, "not_due_asked", BYTES_LIT("有"));
    json_member_set(entry, "papers_seen", buf_bytes(&f->papers_seen));
    if (p.outcome.mark == MARK_UNCOMPARED && paper_form_is_stated(&f->beside.form, request))
        json_member_set(entry, "statement", BYTES_LIT("有"));
    return GZ_OK;
}
