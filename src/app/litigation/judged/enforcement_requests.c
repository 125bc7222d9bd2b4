#include "app/litigation/judged/enforcement_requests.h"

#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

enum gz_err append_prefixed_yuan(const char *prefix, int64_t amount_fen, struct buf *out)
{
    TRY(buf_add_str(out, prefix));
    TRY(money_add_grouped(money_of_fen(amount_fen), out));
    return buf_add_str(out, "元");
}

enum gz_err append_prefixed_date(const char *prefix, int32_t day, const char *suffix,
                                 struct buf *out)
{
    const struct date d = date_of_days(day);
    return buf_addf(out, "%s%s%s", prefix, date_in_chinese(d).text, suffix);
}

static enum gz_err append_base_and_rate(const struct outstanding_run *run, int32_t day,
                                        struct buf *out)
{
    static const char *const unpaid[] = {"未还本金", "欠付的期内利息"};
    static const char *const awarded[] = {"本金", "期内利息"};
    char                     rate[RATE_TEXT_SIZE];
    const bool               is_whole = run->base == INTEREST_BASE_UNPAID;
    TRY(buf_add_all(out, "以", (is_whole || day != 0 ? unpaid : awarded)[run->base_kind]));
    if (!is_whole) TRY(append_prefixed_yuan(day != 0 ? "中的" : "中", run->base, out));
    TRY(buf_add_all(out, is_whole || day != 0 ? "" : "的未还部分", "为基数，按", run->rate_text));
    if (run->filled_rate == 0) return GZ_OK;
    return buf_add_all(out, "（年利率", rate_format_as_percent(run->filled_rate, rate), "%）");
}

enum gz_err describe_interest_runs(struct outstanding_runs runs, int32_t day, struct buf *out)
{
    int32_t first = 0, last = 0;
    POOL_EACH(run, runs) {
        const int32_t own_first = run->first > day ? run->first : 0;
        if (run > runs.all && own_first == first && run->last == last)
            TRY(buf_add_str(out, "，并"));
        else {
            first = own_first;
            last = run->last;
            TRY(buf_add_str(out, run > runs.all ? "计算；" : ""));
            if (first != 0) TRY(append_prefixed_date("自", first, last == 0 ? "起，" : "起", out));
            if (last != 0) TRY(append_prefixed_date("至", last, "止，", out));
        }
        TRY(append_base_and_rate(run, day, out));
    }
    return GZ_OK;
}

enum gz_err describe_interest_of_contract(const struct continued_claim *claim, struct buf *out)
{
    char ceiling[RATE_TEXT_SIZE];
    TRY(buf_add_str(out,
                    claim->has_compound ? "按合同约定（含罚息、复利" : "按合同约定（不计复利"));
    if (claim->ceiling != 0)
        TRY(buf_add_all(out, "，以年利率", rate_format_as_percent(claim->ceiling, ceiling),
                        "%为限"));
    return buf_add_str(out, "）");
}

enum gz_err describe_interest_end_date(const struct operative_part *part, struct buf *out)
{
    if (part->interest_end == UNTIL_NAMED_DAY)
        return append_prefixed_date("", part->interest_until, "", out);
    return buf_add_all(out, part->interest_end == UNTIL_JUDGMENT_IN_FORCE ? "文书" : "",
                       interest_end_labels[part->interest_end]);
}

static int32_t day_of_sums(const struct judgment_debt_summary *d)
{
    return days_since_1970_or_zero(stopped_debt_day(&d->calculated, d->day));
}

/* Appends the names of the principal debtors who are respondents. A guarantor who is sued alone is
 * ordered to pay like a principal debtor. */
static enum gz_err append_debtor_names(const struct judgment_debt_summary *d, struct buf *out)
{
    POOL_EACH(one, d->left->debtors)
        if (one->is_respondent && one->named->judged.liability == LIABLE_DEBTOR)
            TRY(buf_add_all(out, out->n == 0 ? "" : "、", one->named->name));
    return GZ_OK;
}

/* --- each function below appends one enforcement request, if it applies, without a full stop
 * --- */

static enum gz_err write_principal_request(const struct judgment_debt_summary *d, struct buf *out)
{
    if (d->owed.principal == 0) return GZ_OK;
    TRY(append_debtor_names(d, out));
    return append_prefixed_yuan("偿还借款本金", d->owed.principal, out);
}

enum gz_err describe_bankruptcy_interest_stop(const struct judgment_debt_summary *d,
                                              struct buf                         *out)
{
    return append_prefixed_date("（借款人破产，自", days_since_1970_or_zero(d->interest_stopped_on),
                                "起停止计算）", out);
}

static bool uses_loan_prime_rate(const struct operative_part *part)
{
    POOL_EACH(row, part->periods)
        if (row->rate.term != LPR_NONE) return true;
    return false;
}

/* The application must not seem to ask for compound interest that the court has refused. */
static const char *words_of_interest_request(const struct judgment_debt_summary *d)
{
    const struct continued_claim *contract = d->suit->judged.terms.contract;
    const bool                    is_refused =
        contract != NULL && !contract->has_compound && d->operative_part->sums.compound == 0;
    return is_refused ? "支付利息（含罚息）" : "支付利息（含罚息、复利）";
}

static enum gz_err append_later_interest(const struct judgment_debt_summary *d, int32_t day,
                                         struct buf *out)
{
    const struct outstanding_runs   runs = d->left->runs;
    const struct confirmed_balance *balance = d->suit->judged.balance;
    TRY(d->left->contract != NULL ? describe_interest_of_contract(d->left->contract, out)
                                  : describe_interest_runs(runs, day, out));
    if (runs.n > 0 && runs.all[runs.n - 1].last != 0) return buf_add_str(out, "计算");
    TRY(buf_add_str(out, "计算至"));
    if (balance != NULL && balance->restart.interest == RESTART_AT_NAMED_RATE)
        return buf_add_str(out, interest_end_labels[UNTIL_PAID]);
    return describe_interest_end_date(d->operative_part, out);
}

static enum gz_err write_interest_request(const struct judgment_debt_summary *d, struct buf *out)
{
    const int64_t sum = d->owed.interest;
    const int32_t counted = d->suit->judged.terms.counted_until;
    const int32_t until = counted < day_of_sums(d) ? day_of_sums(d) - 1 : counted;
    const bool    runs = d->left->contract != NULL || d->left->runs.n > 0;
    const bool    is_stopped = d->interest_stopped_on.year != 0;
    const bool    has_ended =
        d->calculated.interest_until != 0 && d->calculated.interest_until < day_of_sums(d);
    const bool is_estimate = d->is_estimate && uses_loan_prime_rate(d->operative_part);
    if (sum == 0 && (!runs || is_stopped || has_ended)) return GZ_OK;
    TRY(append_debtor_names(d, out));
    if (sum == 0) TRY(append_prefixed_date("支付自", until + 1, "起的利息，", out));
    else TRY(append_prefixed_yuan(words_of_interest_request(d), sum, out));
    if (!runs) return GZ_OK;
    if (is_stopped) return describe_bankruptcy_interest_stop(d, out);
    if (has_ended)
        return append_prefixed_date(is_estimate ? "（估算，计至" : "（计至",
                                    d->calculated.interest_until, "）", out);
    if (sum > 0)
        TRY(append_prefixed_date(is_estimate ? "（估算，暂计至" : "（暂计至", until, "），此后",
                                 out));
    return append_later_interest(d, until + 1, out);
}

static enum gz_err write_damages_request(const struct judgment_debt_summary *d, struct buf *out)
{
    if (d->calculated.sums.balances[OWED_DAMAGES] == 0) return GZ_OK;
    TRY(append_debtor_names(d, out));
    return append_prefixed_yuan("支付违约金", d->calculated.sums.balances[OWED_DAMAGES], out);
}

/* Appends the request to pay the penalty that a court settlement sets for late payment.
 * LAW 调解规定#15 */
static enum gz_err write_late_penalty_request(const struct judgment_debt_summary *d,
                                              struct buf                         *out)
{
    const int64_t sum = d->calculated.sums.balances[OWED_LATE_PENALTY];
    const bool    is_on_all = d->operative_part->late_from != 0;
    const bool    runs = d->left->bears_late_interest;
    const int32_t until = is_on_all ? day_of_sums(d) - 1 : day_of_sums(d);
    if (sum == 0 && (!runs || d->interest_stopped_on.year != 0)) return GZ_OK;
    TRY(append_debtor_names(d, out));
    if (sum > 0) TRY(append_prefixed_yuan("支付调解书约定的逾期违约金（含逾期利息）", sum, out));
    if (!runs) return GZ_OK;
    if (d->interest_stopped_on.year != 0) return describe_bankruptcy_interest_stop(d, out);
    const int32_t first =
        d->operative_part->late_from > until ? d->operative_part->late_from : until + 1;
    TRY(sum > 0 ? append_prefixed_date("（暂计至", until, "），此后", out)
                : append_prefixed_date("支付调解书约定的自", first, "起的逾期利息，", out));
    return buf_add_all(out, "以", is_on_all ? "未还" : "逾期", "本金为基数，按",
                       d->operative_part->late_rate, "计算至实际清偿之日");
}

static enum gz_err write_costs_request(const struct judgment_debt_summary *d, struct buf *out)
{
    const int64_t costs = d->calculated.sums.balances[OWED_COSTS],
                  fee = d->calculated.sums.balances[OWED_COURT_FEE];
    if (costs + fee == 0) return GZ_OK;
    TRY(append_debtor_names(d, out));
    if (costs > 0) TRY(append_prefixed_yuan("支付实现债权的费用", costs, out));
    return fee == 0 ? GZ_OK
                    : append_prefixed_yuan(costs > 0 ? "，负担诉讼费" : "负担诉讼费", fee, out);
}

/* No paper has awarded these, so they are asked for apart. LAW 确定财产处置参考价规定#33 */
static enum gz_err write_outlays_request(const struct judgment_debt_summary *d, struct buf *out)
{
    const int64_t  outlays = d->calculated.sums.balances[OWED_OUTLAYS];
    const unsigned kinds = d->suit->fees.account.advanced_kinds;
    const char    *lead = "";
    if (outlays == 0) return GZ_OK;
    TRY(append_debtor_names(d, out));
    TRY(buf_add_str(out, "负担申请人在执行中垫付的"));
    for (enum fee_kind kind = 0; kind < FEE_KINDS_N; kind++) {
        if ((kinds >> kind & 1) == 0 || kind == FEE_KIND_OTHER) continue;
        TRY(buf_add_all(out, lead, fee_kind_label(kind)));
        lead = "、";
    }
    const bool has_other = (kinds >> FEE_KIND_OTHER & 1) != 0;
    TRY(append_prefixed_yuan(lead[0] == 0 ? "费用" : has_other ? "等费用" : "", outlays, out));
    return buf_add_str(out, "（不计利息）");
}

/* Appends the request to pay the additional statutory interest for late performance.
 * LAW 民事诉讼法#264 */
static enum gz_err write_delay_interest_request(const struct judgment_debt_summary *d,
                                                struct buf                         *out)
{
    const int64_t sum = d->owed.delay_interest;
    const bool    runs = d->left->bears_delay_interest;
    const int32_t until = day_of_sums(d);
    if (sum == 0 &&
        (!runs || d->interest_stopped_on.year != 0 || until < d->calculated.sums.pay_by))
        return GZ_OK;
    TRY(append_debtor_names(d, out));
    if (sum > 0) TRY(append_prefixed_yuan("支付迟延履行期间的加倍部分债务利息", sum, out));
    if (!runs) return GZ_OK;
    if (d->interest_stopped_on.year != 0) return describe_bankruptcy_interest_stop(d, out);
    TRY(sum > 0 ? append_prefixed_date("（暂计至", until, "），此后", out)
                : append_prefixed_date("支付自", until + 1, "起的加倍部分债务利息，", out));
    return buf_add_str(out, "按日万分之一点七五计算至履行完毕之日");
}

static enum gz_err write_instalments_due_sentence(const struct judgment_debt_summary *d,
                                                  struct buf                         *out)
{
    if (d->operative_part->instalments.n == 0 || d->owed.overdue == d->owed.total) return GZ_OK;
    return append_prefixed_yuan("上述款项分期履行，其中已经到期未付的为", d->owed.overdue, out);
}

static enum gz_err append_limit(const struct judgment_debt_summary *d,
                                const struct judgment_debtor *party, struct buf *out)
{
    const bool  is_principal = party->judged.is_principal_limit;
    const char *end = "";
    TRY(buf_add_str(out, "在"));
    POOL_EACH(other, d->liable) {
        if (!judgment_debt_summary_shares_limit(d, party, other)) continue;
        TRY(buf_add_all(out, end[0] == 0 ? "与" : "、", other->name));
        end = "共用的";
    }
    TRY(buf_add_str(out, end));
    TRY(append_prefixed_yuan(is_principal ? "本金最高额" : "最高额", party->judged.limit, out));
    return buf_add_str(out, is_principal ? "及相应的利息、费用范围内" : "内");
}

/* Appends what is left of a limit, and a surety's sum if the sums above do not give it. */
static enum gz_err append_own_debt(const struct judgment_debt_summary *d,
                                   const struct judgment_debtor *one, struct buf *out)
{
    const struct liable_party *as = &one->judged;
    const int64_t              principal = one->sums.balances[OWED_PRINCIPAL];
    const char                *lead =
        d->operative_part->is_limit_shared ? "，扣除已经支付的，" : "，扣除其已经支付的，";
    if (one->has_used_part_of_cap) {
        TRY(buf_add_str(out, lead));
        TRY(append_prefixed_yuan("尚余", one->limit_left, out));
    }
    if (as->is_principal_limit && principal < as->limit && principal < d->owed.principal) {
        TRY(buf_add_str(out, lead));
        TRY(append_prefixed_yuan("本金尚余", principal, out));
    }
    /* LAW 企业破产法#46 */
    if (date_is_known(one->bankrupt_on) &&
        (!date_is_known(d->interest_stopped_on) ||
         date_is_before(one->bankrupt_on, d->interest_stopped_on)))
        TRY(append_prefixed_date("（其已破产，自", days_since_1970_or_zero(one->bankrupt_on),
                                 "起对其停止计息）", out));
    const int64_t fee =
        d->operative_part->is_fee_on_debtors_only ? d->calculated.sums.balances[OWED_COURT_FEE] : 0;
    const int64_t own = one->sums.overdue;
    if (as->is_principal_limit || own == 0 || own >= d->owed.overdue - fee ||
        (as->limit > 0 && own >= one->limit_left))
        return GZ_OK;
    return append_prefixed_yuan("，其应付部分暂计为", own, out);
}

static enum gz_err append_securities_of(const struct judgment_debt_summary *d,
                                        const struct outstanding_debtor *debtor, struct buf *out)
{
    const size_t start = out->n;
    POOL_EACH(s, d->left->securities)
        if (outstanding_security_is_left(s) && outstanding_security_is_from(s, debtor))
            TRY(buf_add_all(out, out->n == start ? "仅以" : "、", s->name));
    return buf_add_all(out, out->n == start ? "仅以其提供的担保物" : "",
                       "折价或者拍卖、变卖所得的价款承担责任");
}

static enum gz_err append_personal_liability(const struct judgment_debt_summary *d,
                                             const struct judgment_debtor *one, struct buf *out)
{
    const bool is_general = one->judged.liability == LIABLE_GENERAL && !one->is_mode_unknown;
    if (one->is_behind_collateral)
        TRY(buf_add_all(out, "中以借款人提供的担保物清偿后仍不足的部分", is_general ? "，" : ""));
    if (is_general) TRY(buf_add_str(out, "就债务人的财产依法强制执行仍不能履行的部分"));
    if (one->judged.limit > 0) TRY(append_limit(d, one, out));
    TRY(buf_add_str(out, is_general                              ? "承担保证责任"
                         : one->judged.liability == LIABLE_JOINT ? "承担连带清偿责任"
                                                                 : "承担文书确定的责任"));
    return append_own_debt(d, one, out);
}

/* A guarantor who has paid up his limit may still answer with his securities, outside it. */
static enum gz_err append_liability_of_owner(const struct judgment_debt_summary *d,
                                             const struct outstanding_debtor    *debtor,
                                             struct buf                         *out)
{
    const struct judgment_debtor *one = debtor->named;
    if (one->judged.liability != LIABLE_COLLATERAL) return append_securities_of(d, debtor, out);
    if (one->judged.limit > 0) TRY(append_limit(d, one, out));
    TRY(buf_add_str(out, one->judged.limit > 0 ? "，" : ""));
    TRY(append_securities_of(d, debtor, out));
    return append_own_debt(d, one, out);
}

static enum gz_err write_surety_requests(const struct judgment_debt_summary *d, struct buf *out)
{
    POOL_EACH(debtor, d->left->debtors) {
        if (!debtor->is_respondent) continue;
        const struct judgment_debtor *one = debtor->named;
        const enum liability          liability = one->judged.liability;
        if ((liability == LIABLE_DEBTOR || liability == LIABLE_UNNAMED) && one->judged.limit == 0)
            continue;
        TRY(buf_add_all(out, out->n == 0 ? "" : "；", one->name, "对上述债务"));
        if (liability != LIABLE_DEBTOR && d->operative_part->is_fee_on_debtors_only &&
            d->calculated.sums.balances[OWED_COURT_FEE] > 0)
            TRY(buf_add_str(out, "（诉讼费除外）"));
        TRY(debtor->standing == DEBTOR_OWES ? append_personal_liability(d, one, out)
                                            : append_liability_of_owner(d, debtor, out));
    }
    return GZ_OK;
}

/* The form once proposed the claim to priority as another order, and the platform sums up each
 * provider there. Where the items have their own verdicts, such a sentence only repeats them. */
static bool repeats_verdicts(const struct judgment_debt_summary *d, struct bytes sentence)
{
    const char *proposed = d->claim.collateral_claim;
    if (d->operative_part->priorities.n == 0) return false;
    if (bytes_ends(sentence, BYTES_LIT("。"))) sentence.n -= strlen("。");
    if (proposed != NULL && bytes_eq(sentence, bytes_str(proposed))) return true;
    POOL_EACH(one, d->liable) {
        DEFER(wiped_buf_fini) struct buf summary = {0};
        if (buf_add_all(&summary, "原告就", one->name, "提供的担保物优先受偿") == GZ_OK &&
            bytes_eq(sentence, buf_bytes(&summary)))
            return true;
    }
    return false;
}

static bool text_has_words(struct bytes text, const char *words)
{
    return memmem(text.p, text.n, words, strlen(words)) != NULL;
}

/* A sentence on priority is about the items that it names. If it names none, it is about all,
 * unless they have their own verdicts. */
static bool concerns_only_spent_securities(const struct judgment_debt_summary *d,
                                           struct bytes                        sentence)
{
    size_t named_n = 0, named_left_n = 0, left_n = 0;
    if (!text_has_words(sentence, "优先受偿")) return false;
    POOL_EACH(s, d->left->securities) {
        if (s->item == 0) continue;
        named_n += text_has_words(sentence, s->name);
        named_left_n += text_has_words(sentence, s->name) && outstanding_security_is_left(s);
        left_n += outstanding_security_is_left(s);
    }
    if (named_n > 0) return named_left_n == 0;
    return d->operative_part->priorities.n == 0 && d->claim.collateral.n > 0 && left_n == 0;
}

static enum gz_err write_other_relief_request(const struct judgment_debt_summary *d,
                                              struct buf                         *out)
{
    for (const char *rest = d->operative_part->other; rest[0] != 0;) {
        const char        *end = strstr(rest, "；");
        const struct bytes sentence = {(const uint8_t *)rest,
                                       end == NULL ? strlen(rest) : (size_t)(end - rest)};
        rest = end == NULL ? "" : end + strlen("；");
        if (sentence.n == 0 || repeats_verdicts(d, sentence) ||
            concerns_only_spent_securities(d, sentence))
            continue;
        TRY(buf_add_str(out, out->n == 0 ? "" : "；"));
        TRY(buf_add(out, sentence));
    }
    return GZ_OK;
}

static bool other_orders_speak_of_priority(const struct judgment_debt_summary *d)
{
    DEFER(wiped_buf_fini) struct buf other = {0};
    return write_other_relief_request(d, &other) == GZ_OK && buf_add_byte(&other, 0) == GZ_OK &&
           strstr((const char *)other.p, "优先受偿") != NULL;
}

/* The share of a co-owner who owes nothing is beyond the bank's reach. */
static enum gz_err append_security(const struct outstanding_security *s, struct buf *out)
{
    const size_t start = out->n + strlen(s->name);
    bool         is_whole = true;
    TRY(buf_add_str(out, s->name));
    POOL_EACH(giver, s->givers) is_whole &= outstanding_debtor_owes(*giver);
    POOL_EACH(giver, s->givers)
        if (!is_whole && outstanding_debtor_owes(*giver))
            TRY(buf_add_all(out, out->n == start ? "中" : "和", (*giver)->named->name));
    return buf_add_all(out, out->n > start ? "享有的份额" : "",
                       s->standing == SECURITY_IS_PROCEEDS ? "（已处置，就尚未发放的价款）" : "");
}

static enum gz_err append_granted_collateral(const struct judgment_debt_summary *d,
                                             const char *lead, struct buf *out)
{
    POOL_EACH(s, d->left->securities) {
        if (!outstanding_security_is_left(s) ||
            !operative_part_grants_priority(d->operative_part, s->item))
            continue;
        TRY(buf_add_str(out, lead));
        TRY(append_security(s, out));
        lead = "、";
    }
    return GZ_OK;
}

/* *out has the paper's words on priority. Those that name no item are about all. */
static enum gz_err append_fate_of_named_items(const struct judgment_debt_summary *d,
                                              struct buf                         *out)
{
    const size_t words_n = out->n;
    bool         names_any = false;
    POOL_EACH(s, d->left->securities) names_any |= text_has_words(buf_bytes(out), s->name);
    POOL_EACH(s, d->left->securities) {
        if (s->item == 0 || s->standing == SECURITY_STANDS ||
            (names_any && !text_has_words(bytes_slice(buf_bytes(out), 0, words_n), s->name)))
            continue;
        if (!outstanding_security_is_left(s))
            TRY(buf_add_all(out, "；", s->name, "不在本项请求之内"));
        else if (!operative_part_grants_priority(d->operative_part, s->item))
            TRY(buf_add_all(out, "；", s->name, "已处置，仅就尚未发放的价款受偿"));
    }
    return GZ_OK;
}

/* Priority is requested once. If the paper's own words in `other` ask for it, the items are added
 * to them, and so is what has become of any. */
static enum gz_err write_other_relief_with_items(const struct judgment_debt_summary *d,
                                                 struct buf                         *out)
{
    TRY(write_other_relief_request(d, out));
    if (!other_orders_speak_of_priority(d)) return GZ_OK;
    TRY(append_granted_collateral(d, "；准予受偿的担保物为", out));
    return append_fate_of_named_items(d, out);
}

static enum gz_err write_priority_request(const struct judgment_debt_summary *d, struct buf *out)
{
    if (other_orders_speak_of_priority(d)) return GZ_OK;
    return append_granted_collateral(d, "申请人在文书确定的范围内优先受偿的担保物为", out);
}

static enum gz_err write_overdue_instalments_request(const struct judgment_debt_summary *d,
                                                     struct buf                         *out)
{
    const int64_t overdue = d->owed.overdue - d->calculated.sums.balances[OWED_OUTLAYS];
    if (overdue <= 0) return GZ_OK;
    TRY(append_debtor_names(d, out));
    TRY(append_prefixed_yuan("支付已经到期未付的分期款项", overdue, out));
    const int64_t added = d->calculated.sums.balances[OWED_LATE_PENALTY] + d->owed.delay_interest;
    if (added == 0 || added > overdue) return GZ_OK;
    TRY(append_prefixed_yuan("（含迟延履行的利息、违约金", added, out));
    return buf_add_str(out, "，此后继续计算至履行完毕之日）");
}

/* --- assembling the list of enforcement requests ---------------------------------------------- */

typedef enum gz_err (*order_writer)(const struct judgment_debt_summary *d, struct buf *out);

/* Calls each function in the NULL-terminated list `writers`, and collects the sentences that they
 * write in the new JSON array *out. The caller must release *out even on failure. */
static enum gz_err write_request_sentences(const struct judgment_debt_summary *d,
                                           const order_writer *writers, json_t **out)
{
    *out = json_array();
    for (; d->owed.total > 0 && *writers != NULL; writers++) {
        DEFER(wiped_buf_fini) struct buf sentence = {0};
        TRY((*writers)(d, &sentence));
        if (sentence.n == 0) continue;
        TRY(buf_add_str(&sentence, "。"));
        TRY(json_append(*out, json_of_bytes(buf_bytes(&sentence))));
    }
    if (d->calculated.stop != NULL)
        TRY(json_append(
            *out,
            json_string(
                "被申请人履行文书确定的其余义务，并依法承担迟延履行的责任，数额以人民法院核定为准。")));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err enforcement_requests_write_sentences(struct judgment_debt_summary *d)
{
    static const order_writer sentences[] = {
        write_principal_request, write_interest_request,
        write_damages_request,   write_late_penalty_request,
        write_costs_request,     write_delay_interest_request,
        write_outlays_request,   write_instalments_due_sentence,
        write_surety_requests,   write_other_relief_with_items,
        write_priority_request,  NULL};
    return write_request_sentences(d, sentences, &d->orders);
}

enum gz_err enforcement_requests_for_overdue_instalments(const struct judgment_debt_summary *d,
                                                         json_t                            **out)
{
    static const order_writer sentences[] = {
        write_overdue_instalments_request, write_outlays_request,  write_surety_requests,
        write_other_relief_with_items,     write_priority_request, NULL};
    return write_request_sentences(d, sentences, out);
}

/* A part does not say whether the paper splits the interest as it does, since it stores a lump as
 * penalty or in the claim's parts. Only their sum is sure to be the paper's. */
struct labelled_awarded_sums label_awarded_sums(struct awarded_sums s)
{
    const char *interest = s.penalty + s.compound == 0 ? "利息" : "各项利息";
    return (struct labelled_awarded_sums){{{"本金", s.principal},
                                           {interest, awarded_sums_interest(s)},
                                           {"违约金", s.damages},
                                           {"实现债权的费用", s.costs},
                                           {"诉讼费", s.fee}},
                                          awarded_sums_total(s) + s.fee};
}
