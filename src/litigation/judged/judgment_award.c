#include "litigation/judged/judgment_award.h"

#include <stdio.h>

#include "base/chinese_date.h"
#include "litigation/claim_interest_account.h"
#include "litigation/court_fee.h"

static bool finding_is_not_fully_proved(enum docket_entry_outcome finding)
{
    return finding == RESULT_PARTLY || finding == RESULT_NOT_PROVED;
}

bool award_party_is_liable_as_heir(const struct award_defendant *p)
{
    return p->found_liability == LIABLE_COLLATERAL && (p->is_heir || !p->has_collateral);
}

/* Compares the liability that the judge found for a defendant with the liability claimed. A
 * negative result means less than claimed. Liability as debtor and as joint guarantor count as
 * equal. */
static int compare_liability_with_claimed(const struct award_defendant *p)
{
    if (p->found_liability == LIABLE_UNNAMED) return 0;
    if (p->claimed_liability == LIABLE_UNNAMED) return p->found_liability == LIABLE_NONE ? -1 : 0;
    if (p->found_liability >= LIABLE_JOINT && p->claimed_liability >= LIABLE_JOINT) return 0;
    return (int)p->found_liability - (int)p->claimed_liability;
}

/* --- reasons why no amount can be awarded ----------------------------------------------------- */

/* A balance does not tell which instalments fall due after its day. Without the acceleration, the
 * principal that is due is known only on that day, and only if the balance states it. */
static bool is_due_principal_unknown(const struct recalculated_claim *claim)
{
    const struct claim_result *r = &claim->calculated;
    if (claim->facts.acceleration != ACCELERATION_REJECTED) return false;
    for (size_t i = 0; i < r->notes_n; i++) {
        const struct claim_loan_note *note = &r->input->notes[i];
        const bool is_stated = note->schedule_n > 0 && date_to_days(claim->counted_until) <
                                                           date_to_days(note->interest_from);
        if (note->from_books && !is_stated && r->notes[i].principal > r->notes[i].overdue_principal)
            return true;
    }
    return false;
}

static const char *explain_why_claim_cannot_be_calculated(const struct recalculated_claim *claim)
{
    if (is_due_principal_unknown(claim))
        return "原告按账面余额起诉，系统无法确定已到期的本金。请责令原告说明，或自行拟写判项。";
    if (claim->claimed.total <= 0 ||
        claim_payment_split_total(claim->claimed.parts) != claim->claimed.total)
        return "起诉状的标的总额不等于本金、利息和费用之和。请责令原告明确各项请求。";
    if (claim->obstacle == OBSTACLE_EXCEEDS_CLAIM)
        return "认定的还款或到期日在起诉状的计息截止日之后，而部分重算金额又超出诉讼请求，"
               "无法续算。请核对认定，或责令原告变更诉讼请求。";
    if (claim->obstacle == OBSTACLE_NO_LATER_INTEREST)
        return "认定的还款或到期日在起诉状的计息截止日之后，而原告未请求此后的利息，"
               "无法续算。请责令原告明确诉讼请求。";
    for (size_t i = 1; i < claim->calculated.notes_n; i++)
        if (claim->calculated.input->notes[i].day_base != claim->calculated.input->notes->day_base)
            return "各笔借据的计息年天数不同，无法合并表述。请参照利息计算表自行拟写判项。";
    return NULL;
}

#define NO_COMMON_BALANCE "各笔借据不是从同一日的账面余额起算，不能合并认定余额。请自行拟写判项。"

/* Nobody can recalculate the books, so a doubt about them needs a figure from the judge. */
static bool leaves_books_unchanged(const struct recalculated_claim *claim)
{
    const struct judge_findings_of_fact *f = &claim->facts;
    return claim->books_on.year != 0 && !recalculated_claim_is_reduced(claim) && !f->has_rate &&
           !f->has_penalty_rate && !f->refuses_compound &&
           f->acceleration == ACCELERATION_AS_CLAIMED;
}

/* Returns a Chinese explanation if the judge's findings prevent calculating an award, or NULL. This
 * applies, for example, if the judge rejected a figure of the plaintiff's without giving
 * another. */
static const char *explain_why_findings_prevent_award(const struct award_decision_input *c)
{
    const struct judge_findings_of_fact *facts = &c->claim->facts;
    if (finding_is_not_fully_proved(c->results.contract))
        return "合同签订未按原告主张认定，不能按合同计算金额。请自行拟写判项。";
    if (finding_is_not_fully_proved(c->results.drawdown))
        return "借款发放未按原告主张认定，不能按放款记录计算金额。请自行拟写判项。";
    if (c->results.term == RESULT_NOT_PROVED && !c->claim->has_open_term)
        return "借款期限未获认定，系统无法按其他期限重算。请自行拟写判项。";
    if (c->results.rate == RESULT_NOT_PROVED && !facts->has_rate && !facts->has_penalty_rate &&
        !facts->refuses_compound)
        return "借款利率未获认定。请在该项认定中填写适用的利率。";
    if (c->lacks_penalty_rate && !facts->has_penalty_rate)
        return "合同的记录未载明罚息利率，该合同的罚息利率由当事人约定。"
               "请对照合同，在借款利率的认定中填写罚息年利率。";
    if (c->results.repayment == RESULT_NOT_PROVED && facts->repayments_n == 0 &&
        !c->has_omitted_repayments)
        return "还款和逾期情况未获认定。请在该项认定中填写未计入的还款，或自行拟写判项。";
    if (finding_is_not_fully_proved(c->results.sum) && leaves_books_unchanged(c->claim) &&
        c->claim->books.on.year == 0)
        return "欠款金额未按原告主张认定，而" NO_COMMON_BALANCE;
    if (c->results.sum == RESULT_NOT_PROVED && !recalculated_claim_is_reduced(c->claim))
        return c->claim->books.on.year != 0
                   ? "欠款金额未获认定。请在该项认定中填写余额日实际尚欠的本息。"
                   : "欠款金额未获认定，重算结果却与请求相同。请就还款、利率或提前到期作出认定。";
    if (finding_is_not_fully_proved(c->results.sum) && leaves_books_unchanged(c->claim))
        return "欠款金额只获部分认定，却未调减。请在该项认定中填写余额日实际尚欠的本息。";
    for (size_t i = 0; i < c->parties_n; i++)
        if (compare_liability_with_claimed(&c->parties[i]) > 0)
            return "认定的责任重于原告对该被告的请求，判决不得超出诉讼请求。请核对责任承担。";
    return NULL;
}

static const char *explain_why_claim_was_not_recalculated(const struct award_decision_input *c)
{
    if (c->has_doubled_repayment)
        return "同一笔还款不能按更正前后的记录重复扣减。请对更正后的一笔不予采纳；"
               "该笔已计入重算的，请责令原告恢复原记录，或自行拟写判项。";
    if (c->has_omitted_repayments)
        return "计入起诉状未计入的还款后，按全部记录算不出逾期欠款。请责令原告说明，或自行拟写判项。";
    return "通过核验的记录不足，或本案涉及多份合同。请查阅利息计算表，或责令原告补充记录。";
}

static void explain_why_nothing_is_calculated(const struct recalculated_claim *claim,
                                              char out[AWARD_NO_SUM_SIZE])
{
    const char *before = "认定的还款早于欠息起算日（",
               *after = "），可能改变逾期日期。请责令原告计入该笔还款后重新提交利息计算表。";
    struct date day = claim->first_unpaid_day;
    if (claim->obstacle == OBSTACLE_BALANCE_OF_OTHER_DAY) {
        before = "认定余额的日期（";
        after = "）不是原告全部借据现在的账面余额日。请重新认定“欠款金额”。";
        day = claim->facts.balance.on;
    } else if (claim->obstacle == OBSTACLE_BALANCE_ABOVE_BOOKS) {
        before = "认定的本金或利息多于原告的账面余额（";
        after = "），判决不得超出诉讼请求。请核对“欠款金额”的认定。";
        day = claim->books_on;
    } else if (claim->found_balance.on.year != 0) {
        before = "认定的余额与账面相同，却另认定了余额日（";
        after = "）及此前的还款。账面已计入该款的，请从认定中删去；否则请调减余额。";
        day = claim->books_on;
    } else if (claim->books_on.year != 0) {
        before = "认定的还款不晚于账面余额日（";
        after = claim->books.on.year != 0
                    ? "），系统无法重算此前的利息。请在“欠款金额”的认定中填写该日实际尚欠的本息。"
                    : "），须认定余额；而" NO_COMMON_BALANCE;
        day = claim->books_on;
    }
    (void)snprintf(out, AWARD_NO_SUM_SIZE, "%s%s%s", before, date_in_chinese(day).text, after);
}

static bool explain_why_no_award_amount(const struct award_decision_input *c,
                                        char                               out[AWARD_NO_SUM_SIZE])
{
    if (c->claim != NULL && !recalculated_claim_has_amounts(c->claim)) {
        explain_why_nothing_is_calculated(c->claim, out);
        return true;
    }
    const char *why = c->claim == NULL ? explain_why_claim_was_not_recalculated(c)
                                       : explain_why_findings_prevent_award(c);
    if (why == NULL) why = explain_why_claim_cannot_be_calculated(c->claim);
    if (why != NULL) (void)snprintf(out, AWARD_NO_SUM_SIZE, "%s", why);
    return why != NULL;
}

/* --- calculating the interest that keeps accruing after the judgment -------------------------- */

static struct awarded_continuing_interest continuing_interest_of_note(
    const struct recalculated_claim *claim, size_t note, enum interest_base_kind base_kind)
{
    const struct loan_note_outstanding *n = &claim->calculated.notes[note];
    const int64_t                       claimed = claim->claimed.penalty_rate;
    struct awarded_continuing_interest  out = {base_kind, n->overdue_principal, n->penalty_rate};
    if (base_kind == ACCRUES_ON_INTEREST) {
        out.base = n->interest - claim_account_interest_not_due(&claim->calculated.accounts[note]);
        out.rate = n->compound_rate;
    }
    if (claimed > 0 && out.rate > claimed) out.rate = claimed;
    return out;
}

/* Adds an amount that keeps bearing interest to `rows`, which stay sorted by rate. Amounts with the
 * same rate share a row. Returns the new number of rows. */
static size_t merge_interest_bearing_amount_by_rate(struct awarded_continuing_interest *rows,
                                                    size_t                              n,
                                                    struct awarded_continuing_interest  row)
{
    size_t at = 0;
    while (at < n && rows[at].rate < row.rate) at++;
    if (at < n && rows[at].rate == row.rate) {
        rows[at].base += row.base;
        return n;
    }
    for (size_t i = n; i > at; i--) rows[i] = rows[i - 1];
    rows[at] = row;
    return n + 1;
}

/* Lists the awarded amounts that keep bearing interest after the judgment. If less is awarded than
 * was calculated, the amount with the highest rate is reduced first. */
static void add_amounts_bearing_post_judgment_interest(const struct recalculated_claim *claim,
                                                       enum interest_base_kind          base_kind,
                                                       struct judgment_award           *out)
{
    struct awarded_continuing_interest rows[CLAIM_NOTES_MAX];
    size_t                             n = 0;
    fen left = base_kind == ACCRUES_ON_PRINCIPAL ? out->amounts_by_component.principal
                                                 : out->amounts_by_component.interest;
    for (size_t i = 0; i < claim->calculated.notes_n; i++)
        n = merge_interest_bearing_amount_by_rate(rows, n,
                                                  continuing_interest_of_note(claim, i, base_kind));
    for (size_t i = 0; i < n; i++) {
        if (rows[i].base > left) rows[i].base = left;
        left -= rows[i].base;
        if (rows[i].base > 0 && rows[i].rate > 0) out->accruals[out->accruals_n++] = rows[i];
    }
}

static void add_all_continuing_interest_to_award(const struct recalculated_claim *claim,
                                                 struct judgment_award           *out)
{
    const struct claim_input *in = claim->calculated.input;
    const bool waives_compound = claim->excess.compound > 0 && claim->awarded.compound == 0;
    if (!claim->claimed.claims_interest_until_paid) return;
    add_amounts_bearing_post_judgment_interest(claim, ACCRUES_ON_PRINCIPAL, out);
    if (!waives_compound)
        add_amounts_bearing_post_judgment_interest(claim, ACCRUES_ON_INTEREST, out);
    for (size_t i = 0; i < in->notes_n && out->accruals_n > 0; i++)
        out->is_rate_frozen |=
            in->notes[i].rate_steps_n > 0 && in->notes[i].penalty_rate == CLAIM_RATE_NONE;
}

/* --- deciding the award ----------------------------------------------------------------------- */

static bool is_anybody_liable(const struct judgment_award *a)
{
    for (size_t i = 0; i < a->parties_n; i++)
        if (a->parties[i].found_liability != LIABLE_NONE) return true;
    return false;
}

bool award_orders_payment(const struct judgment_award *a)
{
    return a->total > 0 || (a->why_no_amount[0] != 0 && is_anybody_liable(a));
}

static bool refuses_party_security_or_costs(const struct award_decision_input *c)
{
    for (size_t i = 0; i < c->parties_n; i++)
        if (compare_liability_with_claimed(&c->parties[i]) < 0) return true;
    return finding_is_not_fully_proved(c->results.security) ||
           finding_is_not_fully_proved(c->results.costs);
}

/* Without amounts, only the findings show that the plaintiff gets less than he claims. */
static bool findings_lower_amounts(const struct award_decision_input *c)
{
    const enum docket_entry_outcome results[] = {c->results.contract,  c->results.drawdown,
                                                 c->results.term,      c->results.rate,
                                                 c->results.repayment, c->results.sum};
    for (size_t i = 0; i < COUNT_OF(results); i++)
        if (finding_is_not_fully_proved(results[i])) return true;
    return c->claim != NULL && c->claim->facts.repayments_n > 0;
}

static fen court_fee_of_case(const struct award_decision_input *c)
{
    const fen claimed = c->claim != NULL ? c->claim->claimed.total : c->claimed_total;
    if (claimed <= 0) return 0;
    const struct court_fee fee = court_fee_for_claim_amount(claimed);
    return c->procedure == RESULT_SIMPLE || c->procedure == RESULT_SMALL ? fee.halved_fee
                                                                         : fee.full_fee;
}

/* Decides the awarded amounts and the court fee. The law leaves the division of the fee to the
 * court, so the defendants' proportional share is only a proposal. LAW 诉讼费用交纳办法#16, 29 */
void award_compute_amounts_and_fee(const struct award_decision_input *c, struct judgment_award *out)
{
    const struct recalculated_claim *claim = c->claim;
    *out = (struct judgment_award){.parties = c->parties, .parties_n = c->parties_n};
    out->procedure = c->procedure;
    out->fee = court_fee_of_case(c);
    const bool lacks_amounts = explain_why_no_award_amount(c, out->why_no_amount);
    out->is_less_than_claimed =
        refuses_party_security_or_costs(c) ||
        (lacks_amounts ? findings_lower_amounts(c) : recalculated_claim_is_reduced(claim));
    if (lacks_amounts) return;
    out->counted_until = claim->counted_until;
    out->accrues_from = date_of_days(date_to_days(claim->counted_until) + 1);
    out->day_base = claim->calculated.input->notes->day_base;
    if (!is_anybody_liable(out)) return;
    out->amounts_by_component = claim->awarded;
    out->total = claim->total;
    out->principal_not_due = claim->not_due.principal;
    out->defendants_fee =
        divide_round_half_up(out->fee * claim->total_as_of_claim, claim->claimed.total);
    add_all_continuing_interest_to_award(claim, out);
    out->amounts_by_component = recalculated_claim_printed_parts(claim, claim->awarded);
}

/* --- converting the award into a judgment's orders -------------------------------------------- */

struct operative_part award_to_operative_part(const struct judgment_award         *a,
                                              struct judge_payment_and_fee_choices choices,
                                              struct memory_pool                  *pool)
{
    struct operative_part p = operative_part_make_empty(DECIDED_BY_JUDGMENT);

    const fen share =
        choices.court_fee > 0
            ? divide_round_half_up(a->fee * choices.defendants_fee_share, choices.court_fee)
            : a->defendants_fee;
    p.sums = (struct awarded_sums){.principal = (int64_t)a->amounts_by_component.principal,
                                   .interest = (int64_t)a->amounts_by_component.interest,
                                   .penalty = (int64_t)a->amounts_by_component.penalty,
                                   .compound = (int64_t)a->amounts_by_component.compound,
                                   .costs = (int64_t)a->amounts_by_component.costs,
                                   .fee = (int64_t)share};
    if (a->principal_not_due > 0) p.not_due = (int64_t)a->principal_not_due;
    p.fee_total = (int64_t)a->fee;
    p.is_fee_paid_to_plaintiff = choices.is_fee_paid_to_plaintiff;
    if (a->counted_until.year != 0) p.counted_until = (int32_t)date_to_days(a->counted_until);
    p.day_base = a->day_base;
    p.days_to_pay = choices.days_to_pay;
    for (const struct awarded_continuing_interest *one = a->accruals;
         one < a->accruals + a->accruals_n; one++) {
        struct interest_period row = interest_period_at_rate(one->base_kind, one->rate, pool);
        if (one->base != awarded_principal_or_interest(one->base_kind, p.sums))
            row.base = (int64_t)one->base;
        POOL_APPEND(pool, p.periods, &row);
    }
    for (const struct award_defendant *one = a->parties; one < a->parties + a->parties_n; one++) {
        const bool must_pay = one->found_liability != LIABLE_NONE && award_orders_payment(a);
        const bool is_limited = one->limit > 0 && must_pay;
        const struct liable_party party = {
            "", one->found_liability, is_limited ? (int64_t)one->limit : 0,
            is_limited && one->is_principal_limit, one->party_number};
        if (one->has_unread_limit && must_pay) continue;
        if (one->found_liability != LIABLE_UNNAMED) POOL_APPEND(pool, p.liable, &party);
    }
    return p;
}
