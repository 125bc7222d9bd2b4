#include "app/court/desk/adopted_repayments.h"

#include <stdlib.h>

#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/proposed_operative_part.h"
#include "base/chinese_date.h"
#include "litigation/judged/award_shortfall.h"
#include "litigation/loan_event.h"

enum { LITTLE_FEN = 100 };

/* The findings are those of the first instance. */
static bool rests_on_findings(const struct decoded_suit *c, const struct operative_part *p,
                              struct paper_claim *claim)
{
    return p->document_kind == DECIDED_BY_JUDGMENT &&
           c->status.progress.appeal_result != RESULT_CHANGED && awarded_sums_total(p->sums) > 0 &&
           operative_part_claimed(c, claim) && claim->until != 0;
}

enum gz_err adopted_repayments_find(const struct decoded_suit *c, const struct operative_part *p,
                                    struct date decided_on, struct adopted_repayments *out)
{
    DEFER(dispute_fini) struct case_dispute dispute = {0};
    struct judge_findings_of_fact           facts;
    struct paper_claim                      claim;
    *out = (struct adopted_repayments){0};
    if (p->deducted_until != 0 || !rests_on_findings(c, p, &claim)) return GZ_OK;
    const int64_t rate = claim.penalty_rate > 0 ? claim.penalty_rate : 0;
    const int64_t shortfall =
        award_shortfall(p, (struct dated_claim){claim.sums, claim.until, rate, rate});
    if (shortfall == 0) return GZ_OK;
    TRY(dispute_load(&dispute, c->desk, c->suit->id));
    TRY(findings_read_facts_of_judgment(&dispute, &facts));
    struct adopted_repayments paid = {.after = p->counted_until > claim.until ? p->counted_until
                                                                              : claim.until};
    for (size_t i = 0; i < facts.repayments_n; i++) {
        const int32_t day = days_since_1970_or_zero(facts.repayments[i].date);
        if (day <= paid.after || day > days_since_1970_or_zero(decided_on)) continue;
        paid.total += money_fen(facts.repayments[i].amount);
        if (day > paid.last_day) paid.last_day = day;
    }
    paid.fit_shortfall = llabs(shortfall - paid.total) <= LITTLE_FEN;
    if (paid.total > LITTLE_FEN) *out = paid;
    return GZ_OK;
}

static int64_t adopted_on_day(const struct judge_findings_of_fact *facts, int32_t day)
{
    int64_t total = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (days_since_1970_or_zero(facts->repayments[i].date) == day)
            total += money_fen(facts->repayments[i].amount);
    return total;
}

static int32_t first_adopted_day(const struct judge_findings_of_fact *facts)
{
    int32_t first = INT32_MAX;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (days_since_1970_or_zero(facts->repayments[i].date) < first)
            first = days_since_1970_or_zero(facts->repayments[i].date);
    return first;
}

static int64_t recorded_on_day(const struct recorded_repayments *recorded, int32_t day)
{
    int64_t total = 0;
    POOL_EACH(r, *recorded)
        if (r->relation != REPAYMENT_UNCOUNTED && days_since_1970_or_zero(r->paid.date) == day)
            total += money_fen(r->paid.amount);
    return total;
}

/* Only the judge's own day can skip a repayment: sums as of a day are what is owed on that day. */
static enum gz_err find_skipped_repayment(const struct decoded_suit           *c,
                                          const struct judge_findings_of_fact *facts,
                                          int32_t claimed_until, struct operative_part *p)
{
    DEFER(suit_comparison_fini) struct suit_evidence_comparison_result compared = {0};
    const int32_t after = p->counted_until > claimed_until ? p->counted_until : claimed_until;
    if (p->deducted_until <= after) return GZ_OK;
    TRY(suit_comparison_compute(c, &compared));
    const struct recorded_repayments *recorded = &compared.outcome.repayment_review.repayments;
    for (int32_t day = after + 1; day <= p->deducted_until; day++)
        p->skips_repayment |=
            recorded_on_day(recorded, day) > adopted_on_day(facts, day) + LITTLE_FEN;
    return GZ_OK;
}

/* A list that the file cannot hold is left out, so the bank's officer is asked. */
enum gz_err adopted_repayments_add_to_part(const struct decoded_suit *c, struct memory_pool *pool,
                                           struct operative_part *p)
{
    DEFER(dispute_fini) struct case_dispute dispute = {0};
    struct judge_findings_of_fact           facts;
    struct paper_claim                      claim;
    if (!rests_on_findings(c, p, &claim)) return GZ_OK;
    const int32_t stated = p->deducted_until != 0 ? p->deducted_until : p->counted_until;
    const int32_t last = stated != 0 ? stated : claim.until;
    TRY(dispute_load(&dispute, c->desk, c->suit->id));
    TRY(findings_read_facts_of_judgment(&dispute, &facts));
    for (int32_t day = first_adopted_day(&facts); day <= last; day++) {
        const struct dated_sum paid = {day, adopted_on_day(&facts, day)};
        if (paid.amount > 0) POOL_APPEND(pool, p->repayments, &paid);
    }
    if (p->repayments.n > OWED_INSTALMENTS_MAX) p->repayments = (struct dated_sums){0};
    return find_skipped_repayment(c, &facts, claim.until, p);
}

enum gz_err adopted_repayments_add_question(struct adopted_repayments paid, struct buf *out)
{
    const struct chinese_date last = date_in_chinese(date_of_days(paid.last_day));
    TRY(buf_add_all(out, "已采纳截至", last.text, "的还款 "));
    TRY(money_add_grouped(money_of_fen(paid.total), out));
    return buf_add_all(out, " 元。判项的金额已扣除该款的，“还款扣减截止日”为", last.text,
                       "；未扣除的，请填", date_in_chinese(date_of_days(paid.after)).text);
}
