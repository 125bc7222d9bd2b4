#include "app/litigation/motion/kinds/enforcement_rates.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "litigation/loan_claim_calculation.h"

static enum gz_err add_annual_rate(const char *prefix, int64_t rate, struct buf *out)
{
    char text[RATE_TEXT_SIZE];
    return buf_add_all(out, prefix, "年利率", rate_format_as_percent(rate, text), "%");
}

/* --- ordinary interest ------------------------------------------------------------------------ */

/* Lists the periods from the sums' day on, with the bases that the paper names. */
static struct outstanding_runs list_judged_runs(const struct judgment_debt_summary *d,
                                                struct memory_pool                 *pool)
{
    const struct judgment_debt_terms *t = &d->suit->judged.terms;
    struct outstanding_runs           runs = {0};
    POOL_EACH(period, d->operative_part->periods) {
        const bool    is_compound = period->base_kind == ACCRUES_ON_INTEREST;
        const int64_t whole = t->awarded[is_compound ? OWED_INTEREST : OWED_PRINCIPAL];
        const struct outstanding_run run = outstanding_run_of_period(
            d, period, period->base == whole ? INTEREST_BASE_UNPAID : period->base);
        if (outstanding_period_has_rate(period) && (whole > 0 || t->contract != NULL))
            POOL_APPEND(pool, runs, &run);
    }
    return runs;
}

static enum gz_err describe_ordinary_interest(const struct judgment_debt_summary *d,
                                              struct buf                         *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct judgment_debt_terms   *t = &d->suit->judged.terms;
    const struct outstanding_runs       runs = list_judged_runs(d, &pool);
    const bool is_left_to_contract = t->contract != NULL && !t->contract->is_rate_fixed;
    TRY(pool_check_for_failed_allocation(&pool));
    if (!is_left_to_contract && runs.n == 0) return GZ_OK;
    TRY(buf_add_str(out, "一般债务利息"));
    if (is_left_to_contract) {
        TRY(describe_interest_of_contract(t->contract, out));
        TRY(append_prefixed_date("，自", t->counted_until + 1, "起", out));
    } else TRY(describe_interest_runs(runs, 0, out));
    TRY(buf_add_str(out, "计算至"));
    TRY(describe_interest_end_date(d->operative_part, out));
    return buf_addf(out, "，一年按%d日计", t->day_base);
}

/* --- the whole sentence ----------------------------------------------------------------------- */

/* The debt runs from the stated sums as the account of fees has changed them. */
static enum gz_err describe_balance(const struct judged_debt_inputs *judged, const char *join,
                                    struct buf *out)
{
    const struct confirmed_balance *b = judged->balance;
    const int64_t                  *stated = b->restart.balances;
    const int64_t *counted = judged->terms.restarts.all[judged->terms.restarts.n - 1].balances;
    const int64_t  refunded = stated[OWED_COURT_FEE] - counted[OWED_COURT_FEE];
    const int64_t  outlays = counted[OWED_OUTLAYS] - stated[OWED_OUTLAYS];
    TRY(append_prefixed_date(join, b->restart.day, "的余额经申请人核定", out));
    TRY(append_prefixed_yuan("为", b->total, out));
    if (refunded > 0) TRY(append_prefixed_yuan("，扣除其中已退还的诉讼费", refunded, out));
    if (outlays > 0) TRY(append_prefixed_yuan("，另加执行中垫付的费用", outlays, out));
    TRY(buf_add_str(out, "，此后从该余额起算，一般债务利息"));
    TRY(confirmed_balance_describe_interest(b, out));
    if (b->restart.interest == RESTART_AT_NAMED_RATE)
        TRY(buf_addf(out, "，一年按%d日计", judged->terms.day_base));
    return buf_add_all(out, "，加倍部分", confirmed_balance_delay_label(b));
}

/* LAW 民法典#561
 * LAW 法释〔2014〕8号#4 */
static const char *const orders_of_payment[] = {
    [ALLOCATION_561] = "付款依次抵充费用、利息、本金，最后抵充加倍部分",
    [ALLOCATION_PRINCIPAL_FIRST] = "付款按合同约定依次抵充本金、费用、利息，最后抵充加倍部分",
    [ALLOCATION_PRINCIPAL_FIRST_90] =
        "付款按合同约定，逾期超过90天的依次抵充费用、本金、利息，最后抵充加倍部分"};

static enum gz_err describe_order_of_payment(const struct operative_part      *part,
                                             const struct judgment_debt_terms *t, struct buf *out)
{
    if (!t->is_allocation_stated) TRY(buf_add_str(out, orders_of_payment[t->allocation]));
    else
        TRY(buf_add_all(out, "付款按文书依次抵充", payment_order_labels[part->payment_order],
                        "，最后抵充加倍部分"));
    if (part->late_rate[0] != 0) TRY(buf_add_str(out, "；逾期利息随利息抵充"));
    /* LAW 民法典#560 */
    if (t->contract != NULL)
        return t->contract->notes.n < 2
                   ? GZ_OK
                   : buf_add_str(out, "；未指定借据的，各借据的到期本息按罚息利率从高到低逐笔抵充");
    POOL_EACH(stage, t->on_principal)
        if (stage->base >= 0 && stage->base < t->awarded[OWED_PRINCIPAL])
            return buf_add_str(out, "；分别计息的各笔本息按利率从高到低逐笔抵充，不计息的本金在后");
    return GZ_OK;
}

static bool has_damages(const struct judged_debt_inputs *judged)
{
    return judged->terms.awarded[OWED_DAMAGES] > 0 ||
           (judged->balance != NULL && judged->balance->restart.balances[OWED_DAMAGES] > 0);
}

/* LAW 法释〔2014〕8号#1 */
enum gz_err enforcement_rates_describe(const struct judgment_debt_summary *d, struct buf *out)
{
    const struct operative_part     *part = d->operative_part;
    const struct judged_debt_inputs *judged = &d->suit->judged;
    const size_t                     start = out->n;
    TRY(describe_ordinary_interest(d, out));
    if (part->late_rate[0] != 0)
        TRY(buf_add_all(out, out->n == start ? "" : "；", "逾期利息按", part->late_rate, "计算"));
    if (part->is_stand_in ? judged->balance->restart.has_delay : judged->terms.has_delay)
        TRY(buf_add_all(out, out->n == start ? "" : "；", "加倍部分债务利息以逾期未付的本金",
                        has_damages(judged) ? "、违约金" : "",
                        "和实现债权的费用为基数，"
                        "自履行期限届满的次日起按日万分之一点七五计算"));
    if (judged->balance != NULL) TRY(describe_balance(judged, out->n == start ? "" : "；", out));
    if (out->n > start && d->interest_stopped_on.year != 0)
        TRY(describe_bankruptcy_interest_stop(d, out));
    TRY(buf_add_str(out, out->n == start ? "" : "；"));
    return describe_order_of_payment(part, &judged->terms, out);
}

/* --- the notes -------------------------------------------------------------------------------- */

static enum gz_err describe_opening(const struct sued_note *note, const struct note_opening *a,
                                    struct buf *out)
{
    TRY(buf_add_all(out, "借据", note->number));
    TRY(append_prefixed_yuan("：本金", a->principal, out));
    if (a->not_due > 0) {
        TRY(append_prefixed_yuan("，其中", a->not_due, out));
        TRY(add_annual_rate("尚未到期，借款", a->contract_rate, out));
        TRY(append_prefixed_date("，至", sued_note_due_day(note), "全部到期", out));
    }
    TRY(add_annual_rate(a->not_due > 0 ? "；罚息" : "，罚息", a->penalty_rate, out));
    if (a->compound_rate == 0 || a->compounding == 0) return GZ_OK;
    TRY(append_prefixed_yuan("；计收复利的期内利息", a->compounding, out));
    if (a->compounds_from == 0) return GZ_OK;
    return append_prefixed_date("，因可能含有当时尚未到期的利息，自", a->compounds_from, "起计收",
                                out);
}

static enum gz_err describe_rate_changes(const struct claim_loan_note *q, int32_t after,
                                         int32_t before, struct buf *out)
{
    for (size_t i = 0; i < q->rate_steps_n; i++) {
        const int32_t day = days_since_1970_or_zero(q->rate_steps[i].from);
        if (day <= after || day >= before) continue;
        TRY(append_prefixed_date("；自", day, "起", out));
        TRY(add_annual_rate("调整为借款", q->rate_steps[i].annual_rate, out));
        TRY(add_annual_rate("、罚息", claim_penalty_rate(q, q->rate_steps[i].annual_rate), out));
    }
    return GZ_OK;
}

/* Such a payment may pass over the order of payment that the application names. */
static bool has_payment_on_one_note(const struct judged_debt_inputs *judged)
{
    POOL_EACH(target, judged->targets)
        if (target->note != NULL && target->note[0] != 0) return true;
    return false;
}

enum gz_err enforcement_rates_list_notes(const struct judgment_debt_summary *d, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct continued_claim       *claim = d->suit->judged.terms.contract;
    if (claim == NULL) return GZ_OK;
    const struct note_opening *openings = continued_claim_list_openings(claim, &pool);
    if (openings == NULL) return GZ_MEMORY;
    TRY(append_prefixed_date("各借据在", claim->sums_day + 1, "的计息基数和利率：\n", out));
    for (size_t i = 0; i < claim->notes.n; i++) {
        const struct sued_note *note = &claim->notes.all[i];
        if (openings[i].principal == 0 && openings[i].compounding == 0) continue;
        TRY(describe_opening(note, &openings[i], out));
        if (!claim->is_rate_fixed)
            TRY(describe_rate_changes(&note->terms, claim->sums_day + 1,
                                      days_since_1970_or_zero(d->day), out));
        TRY(buf_add_str(out, "。\n"));
    }
    POOL_EACH(still, claim->still_bearing) {
        TRY(append_prefixed_yuan("判项已扣除的本金", still->amount, out));
        TRY(append_prefixed_date("于", still->day, "归还，此前仍计利息。\n", out));
    }
    if (!has_payment_on_one_note(&d->suit->judged)) return GZ_OK;
    return buf_add_str(out, claim->notes.all->terms.from_books
                                ? "还款先抵还款记录所载的借据；记录已区分本息的，按记录抵充。\n"
                                : "还款先抵还款记录所载的借据。\n");
}
