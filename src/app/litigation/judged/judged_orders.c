#include "app/litigation/judged/judged_orders.h"

#include <string.h>

#include "base/wiped_buf.h"
#include "host/json_value.h"

struct ordering {
    const json_t           *part, *debt;
    const struct owed_debt *owed;
    int32_t                 day, interest_until;
};

enum gz_err judged_say_yuan(const char *before, int64_t amount_fen, struct buf *out)
{
    TRY(buf_add_str(out, before));
    TRY(money_add_grouped(money_of_fen(amount_fen), out));
    return buf_add_str(out, "元");
}

enum gz_err judged_say_day(const char *before, int32_t day, const char *after, struct buf *out)
{
    const struct date d = date_of_days(day);
    return buf_addf(out, "%s%d年%d月%d日%s", before, d.year, d.month, d.day, after);
}

enum gz_err judged_say_rate(const json_t *part, struct buf *out)
{
    const char *words = json_member_str(part, "rate_text");
    if (words[0] != 0) return buf_add_str(out, words);
    return buf_add_all(out, "年利率", json_member_str(part, "rate"), "%");
}

enum gz_err judged_say_interest_end(const json_t *part, struct buf *out)
{
    const char *end = json_member_str(part, "runs_until");
    if (strcmp(end, UNTIL_A_DAY) == 0)
        return judged_say_day("", judgment_day(part, "runs_until_day"), "", out);
    return buf_add_all(out, strcmp(end, UNTIL_EFFECT) == 0 ? "文书" : "",
                       end[0] == 0 ? UNTIL_PAID : end);
}

/* A guarantor who is sued alone is the one who is ordered to pay. */
static enum gz_err say_debtors(const struct ordering *x, struct buf *out)
{
    JSON_EACH(one, json_object_get(x->debt, "liable"))
        if (json_member_is(one, "part", "debtor"))
            TRY(buf_add_all(out, out->n == 0 ? "" : "、", json_member_str(one, "name")));
    return GZ_OK;
}

/* --- each appends one sentence without its end, or nothing ------------------------------------ */

static enum gz_err order_principal(const struct ordering *x, struct buf *out)
{
    if (x->owed->left[OWED_PRINCIPAL] == 0) return GZ_OK;
    TRY(say_debtors(x, out));
    return judged_say_yuan("偿还借款本金", x->owed->left[OWED_PRINCIPAL], out);
}

static enum gz_err say_stopped(const struct ordering *x, struct buf *out)
{
    return judged_say_day("（借款人破产，自", judgment_day(x->debt, "stopped_on"), "起停止计算）",
                          out);
}

static enum gz_err order_interest(const struct ordering *x, struct buf *out)
{
    const int64_t sum = x->owed->left[OWED_INTEREST] + x->owed->left[OWED_PENALTY];
    const int32_t counted = judgment_day(x->part, "counted_until");
    const int32_t until = counted < x->day ? x->day - 1 : counted;
    const bool    runs =
        x->owed->left[OWED_PRINCIPAL] > 0 && !json_member_is(x->part, "runs", RUNS_NOT);
    const bool is_stopped = json_object_get(x->debt, "stopped_on") != NULL;
    const bool has_ended = x->interest_until != 0 && x->interest_until < x->day;
    const bool is_estimate =
        json_object_get(x->debt, "is_estimate") != NULL && json_object_get(x->part, "rate") == NULL;
    if (sum == 0 && (!runs || is_stopped || has_ended)) return GZ_OK;
    TRY(say_debtors(x, out));
    if (sum == 0) TRY(judged_say_day("支付自", until + 1, "起的利息，", out));
    else TRY(judged_say_yuan("支付利息（含罚息、复利）", sum, out));
    if (!runs) return GZ_OK;
    if (is_stopped) return say_stopped(x, out);
    if (has_ended)
        return judged_say_day(is_estimate ? "（估算，计至" : "（计至", x->interest_until, "）",
                              out);
    if (sum > 0)
        TRY(judged_say_day(is_estimate ? "（估算，暂计至" : "（暂计至", until, "），此后", out));
    if (json_member_is(x->part, "runs", RUNS_AS_NAMED)) {
        TRY(buf_add_str(out, "以未还本金为基数，按"));
        TRY(judged_say_rate(x->part, out));
    } else if (json_member_is(x->part, "runs", RUNS_AS_PENALTY))
        TRY(buf_add_str(out, "以未还本金为基数，按合同约定的罚息利率"));
    else TRY(buf_add_str(out, sum > 0 ? "的罚息、复利按合同约定" : "按合同约定"));
    TRY(buf_add_str(out, "计算至"));
    return judged_say_interest_end(x->part, out);
}

static enum gz_err order_damages(const struct ordering *x, struct buf *out)
{
    if (x->owed->left[OWED_DAMAGES] == 0) return GZ_OK;
    TRY(say_debtors(x, out));
    return judged_say_yuan("支付违约金", x->owed->left[OWED_DAMAGES], out);
}

/* LAW 调解规定#15 */
static enum gz_err order_late_penalty(const struct ordering *x, struct buf *out)
{
    const char *rate = json_member_str(x->part, "late_rate");
    if (x->owed->left[OWED_LATE] == 0) return GZ_OK;
    TRY(say_debtors(x, out));
    TRY(judged_say_yuan("支付调解书约定的逾期违约金（含逾期利息）", x->owed->left[OWED_LATE], out));
    if (rate[0] == 0 || x->owed->left[OWED_PRINCIPAL] == 0) return GZ_OK;
    if (json_object_get(x->debt, "stopped_on") != NULL) return say_stopped(x, out);
    const bool is_on_all = json_object_get(x->part, "late_from") != NULL;
    TRY(judged_say_day("（暂计至", is_on_all ? x->day - 1 : x->day, "），此后以", out));
    return buf_add_all(out, is_on_all ? "未还" : "逾期", "本金为基数，按", rate,
                       "计算至" UNTIL_PAID);
}

static enum gz_err order_costs(const struct ordering *x, struct buf *out)
{
    const int64_t costs = x->owed->left[OWED_COSTS], fee = x->owed->left[OWED_FEE];
    if (costs + fee == 0) return GZ_OK;
    TRY(say_debtors(x, out));
    if (costs > 0) TRY(judged_say_yuan("支付实现债权的费用", costs, out));
    return fee == 0 ? GZ_OK : judged_say_yuan(costs > 0 ? "，负担诉讼费" : "负担诉讼费", fee, out);
}

/* LAW 民事诉讼法#264 */
static enum gz_err order_delay(const struct ordering *x, struct buf *out)
{
    if (x->owed->left[OWED_DELAY] == 0) return GZ_OK;
    TRY(say_debtors(x, out));
    TRY(judged_say_yuan("支付迟延履行期间的加倍部分债务利息", x->owed->left[OWED_DELAY], out));
    if (x->owed->left[OWED_PRINCIPAL] == 0) return GZ_OK;
    if (json_object_get(x->debt, "stopped_on") != NULL) return say_stopped(x, out);
    return judged_say_day("（暂计至", x->day, "），此后按日万分之一点七五计算至履行完毕之日", out);
}

static enum gz_err order_instalments(const struct ordering *x, struct buf *out)
{
    if (json_object_get(x->part, "instalments") == NULL || x->owed->due == x->owed->total)
        return GZ_OK;
    return judged_say_yuan("上述款项分期履行，其中已经到期未付的为", x->owed->due, out);
}

static enum gz_err order_guarantors(const struct ordering *x, struct buf *out)
{
    JSON_EACH(one, json_object_get(x->debt, "liable")) {
        const bool is_general = json_member_is(one, "part", "general");
        if (!is_general && !json_member_is(one, "part", "joint")) continue;
        if (json_member_is(one, "max_left", "0.00") || json_object_get(one, "gone_on") != NULL)
            continue;
        TRY(buf_add_all(out, out->n == 0 ? "" : "；", json_member_str(one, "name"), "对上述债务"));
        if (is_general) TRY(buf_add_str(out, "就债务人的财产依法强制执行仍不能履行的部分"));
        if (judgment_fen(one, "max") > 0) {
            TRY(judged_say_yuan("在最高额", judgment_fen(one, "max"), out));
            TRY(buf_add_str(out, "内"));
        }
        if (judgment_fen(one, "max_principal") > 0) {
            TRY(judged_say_yuan("在本金最高额", judgment_fen(one, "max_principal"), out));
            TRY(buf_add_str(out, "及相应的利息、费用范围内"));
        }
        TRY(buf_add_str(out, is_general ? "承担保证责任" : "承担连带清偿责任"));
        if (json_object_get(one, "max_left") != NULL)
            TRY(judged_say_yuan("，扣除其已经支付的，尚余", judgment_fen(one, "max_left"), out));
    }
    return GZ_OK;
}

static enum gz_err order_others(const struct ordering *x, struct buf *out)
{
    return buf_add(out, json_member_bytes(x->part, "other"));
}

enum gz_err judged_orders_set(const json_t *part, const struct loan_debt *counted, struct date day,
                              json_t *debt)
{
    static enum gz_err (*const sentences[])(const struct ordering *, struct buf *) = {
        order_principal, order_interest,    order_damages,    order_late_penalty, order_costs,
        order_delay,     order_instalments, order_guarantors, order_others};
    const struct ordering x = {part, debt, &counted->sums, (int32_t)date_to_days(day),
                               counted->interest_until};
    if (json_object_set_new(debt, "orders", json_array()) != 0) return GZ_MEMORY;
    for (size_t i = 0; x.owed->total > 0 && i < COUNT_OF(sentences); i++) {
        DEFER(wiped_buf_fini) struct buf words = {0};
        TRY(sentences[i](&x, &words));
        if (words.n == 0) continue;
        TRY(buf_add_str(&words, "。"));
        json_t *order = json_stringn((const char *)words.p, words.n);
        if (json_array_append_new(json_object_get(debt, "orders"), order) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}
