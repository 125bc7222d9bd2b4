#include "app/court/desk/adopted_repayments.h"

#include <stdlib.h>

#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/proposed_operative_part.h"
#include "base/chinese_date.h"
#include "litigation/judged/award_shortfall.h"
#include "litigation/loan_event.h"

enum { LITTLE_FEN = 100 };

enum gz_err adopted_repayments_find(const struct decoded_suit *c, const struct operative_part *p,
                                    struct date decided_on, struct adopted_repayments *out)
{
    DEFER(dispute_fini) struct case_dispute dispute = {0};
    struct judge_findings_of_fact           facts;
    struct paper_claim                      claim;
    *out = (struct adopted_repayments){0};
    /* The findings are those of the first instance. */
    if (p->document_kind != DECIDED_BY_JUDGMENT || p->deducted_until != 0 ||
        c->status.progress.appeal_result == RESULT_CHANGED || awarded_sums_total(p->sums) == 0 ||
        !operative_part_claimed(c, &claim) || claim.until == 0)
        return GZ_OK;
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

enum gz_err adopted_repayments_add_question(struct adopted_repayments paid, struct buf *out)
{
    const struct chinese_date last = date_in_chinese(date_of_days(paid.last_day));
    TRY(buf_add_all(out, "已采纳截至", last.text, "的还款 "));
    TRY(money_add_grouped(money_of_fen(paid.total), out));
    return buf_add_all(out, " 元。判项的金额已扣除该款的，“还款扣减截止日”为", last.text,
                       "；未扣除的，请填", date_in_chinese(date_of_days(paid.after)).text);
}
