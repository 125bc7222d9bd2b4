#include "app/litigation/judged/read_part.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/suit_progress.h"
#include "app/litigation/judged/judged_debt.h"
#include "app/litigation/judged/judged_orders.h"
#include "app/loan/loan_claim.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"

static enum gz_err check_part_days(const struct judged_suit *s, const json_t *entry,
                                   struct buf *why)
{
    const int32_t counted = judgment_day(entry, "counted_until");
    const int32_t deducted = judgment_day(entry, "deducted_until");
    const int32_t decided = judgment_day(s->debt, "decided_on");
    bool          is_lent = suit_progress_last(s->history, "", ON(LENT)) == NULL;
    POOL_EACH(e, s->history->events)
        is_lent |= e->kind == EVENT_LENT && loan_event_day(e) <= counted;
    if (!is_lent) return refuse(why, GZ_MALFORMED, "“计息截止日”早于放款日：请对照文书核对日期");
    /* A settlement may fix the interest up to its last instalment. */
    if (counted > decided && json_member_is(entry, "paper", JUDGMENT_PAPER))
        return refuse(why, GZ_MALFORMED,
                      "“计息截止日”晚于判决日：请对照文书核对日期；"
                      "利息计至此后某日的，请在“后续利息计至”中选择");
    if (deducted != 0 && ((deducted < counted && counted <= decided) || deducted > decided))
        return refuse(why, GZ_MALFORMED,
                      "“还款扣减截止日”须在计息截止日与文书作出日之间：不属于此情形的，请留空");
    return GZ_OK;
}

#define RATE_ADVICE "须为折合年利率不超过 24% 的利率，如 4.35%、月利率16.1‰、日万分之五、LPR的1.5倍"

/* A new text: the rate as typed, with the period that it leaves unsaid. */
static json_t *words_of_rate(const struct judged_rate *rate, const char *typed)
{
    char text[RATE_TEXT_SIZE];
    if (rate->term == LPR_NONE &&
        (strstr(typed, "年") != NULL || strcmp(rate->unsaid, "年利率") == 0))
        return json_sprintf("年利率%s%%", rate_encode(rate->fixed, text));
    return json_sprintf("%s%s", rate->unsaid, typed);
}

/* The entry gets the rates themselves, so that no later draft changes what is owed. */
static enum gz_err set_part_rates(const json_t *asked, json_t *entry, struct buf *why)
{
    const bool         is_named = json_member_is(entry, "runs", RUNS_AS_NAMED);
    const struct bytes typed = json_member_bytes(entry, "rate");
    struct judged_rate rate;
    char               text[RATE_TEXT_SIZE];
    json_object_set(entry, "day_base", json_object_get(asked, "day_base"));
    if (!is_named && typed.n > 0)
        return refuse(why, GZ_MALFORMED,
                      "“另定利率”不适用：请删除，或将后续利息选为按另定的年利率");
    if (json_member_is(entry, "runs", RUNS_AS_CONTRACT))
        json_object_set(entry, "compound_rate", json_object_get(asked, "compound_rate"));
    if (!is_named && !json_member_is(entry, "runs", RUNS_NOT))
        json_object_set(entry, "rate", json_object_get(asked, "rate"));
    if (!is_named) return GZ_OK;
    if (!judged_rate_decode(typed, judgment_day_base(entry), &rate))
        return refuse(why, GZ_MALFORMED, "“另定利率”" RATE_ADVICE);
    json_object_set_new(entry, "rate_text", words_of_rate(&rate, json_member_str(entry, "rate")));
    if (rate.term != LPR_NONE) json_object_del(entry, "rate");
    else json_object_set_new(entry, "rate", json_string(rate_encode(rate.fixed, text)));
    return GZ_OK;
}

static enum gz_err check_interest_end(json_t *entry, struct buf *why)
{
    const int32_t day = judgment_day(entry, "runs_until_day");
    if (json_member_is(entry, "runs_until", UNTIL_PAID)) json_object_del(entry, "runs_until");
    if (day != 0 && json_object_get(entry, "runs_until") == NULL)
        json_object_set_new(entry, "runs_until", json_string(UNTIL_A_DAY));
    if (json_member_is(entry, "runs", RUNS_NOT) && json_object_get(entry, "runs_until") != NULL)
        return refuse(why, GZ_MALFORMED,
                      "“后续利息计至”不适用：不再计息的，请选择实际清偿之日，并删除指定日期");
    if (json_member_is(entry, "runs_until", UNTIL_A_DAY) != (day != 0))
        return refuse(why, GZ_MALFORMED,
                      "“指定日期”与“后续利息计至”不一致：计至指定日期的须填写，其他情形请留空");
    if (day != 0 && day <= judgment_day(entry, "counted_until"))
        return refuse(why, GZ_MALFORMED, "“指定日期”须晚于计息截止日：请对照文书核对日期");
    return GZ_OK;
}

/* The paper's principal is what the repayments that it deducts have left. Before each of them the
 * principal was higher, though never above what was asked. Returns a new array. */
static json_t *bases_before_repayments(const struct judged_suit *s, const json_t *entry)
{
    const json_t *rows = json_object_get(s->debt, "came_in");
    const int64_t asked = judgment_fen(json_object_get(s->debt, "asked"), "principal");
    int64_t       base = judgment_fen(entry, "principal");
    json_t       *bases = json_array();
    for (size_t i = json_array_size(rows); i-- > 0 && base < asked;) {
        const json_t *row = json_array_get(rows, i);
        const int32_t eve = judgment_day(row, "on") - 1;
        if (eve >= judgment_day(entry, "deducted_until") ||
            eve <= judgment_day(entry, "counted_until") || judgment_fen(row, "principal") == 0)
            continue;
        base += judgment_fen(row, "principal");
        if (judgment_day(json_array_get(bases, 0), "on") == eve) json_array_remove(bases, 0);
        json_array_insert_new(bases, 0,
                              json_pack("{s:o, s:o}", "on", json_of_date(date_of_days(eve)),
                                        "amount",
                                        json_of_money(money_of_fen(base < asked ? base : asked))));
    }
    return bases;
}

static enum gz_err set_part_bases(const struct judged_suit *s, json_t *entry, struct buf *why)
{
    const bool    runs = !json_member_is(entry, "runs", RUNS_NOT);
    int32_t       before = judgment_day(entry, "counted_until");
    const json_t *row;
    size_t        i;
    if (runs && json_object_get(entry, "bases") == NULL)
        json_object_set_new(entry, "bases", bases_before_repayments(s, entry));
    if (json_array_size(json_object_get(entry, "bases")) == 0) json_object_del(entry, "bases");
    json_array_foreach(json_object_get(entry, "bases"), i, row) {
        if (!runs) return refuse(why, GZ_MALFORMED, "“分段计息”不适用：不再计息的，请删除");
        if (i == OWED_BASES_MAX)
            return refuse(why, GZ_MALFORMED, "“分段计息”段数过多：请对照文书填写");
        if (judgment_day(row, "on") <= before)
            return refuse(why, GZ_MALFORMED, "“分段计息”的日期须晚于计息截止日，并按先后填写");
        before = judgment_day(row, "on");
    }
    return GZ_OK;
}

/* LAW 调解规定#15: a settlement's own penalty excludes the doubled interest. */
static enum gz_err set_late_penalty(json_t *entry, struct buf *why)
{
    const char        *typed = json_member_str(entry, "late_rate");
    struct judged_rate rate;
    if ((typed[0] != 0 || judgment_fen(entry, "late_sum") > 0) &&
        !json_member_is(entry, "delay", DELAY_IS_REPLACED))
        return refuse(why, GZ_MALFORMED,
                      "“迟延履行加倍利息”不能与调解书的违约责任同时主张：请选择不计");
    if (typed[0] == 0 && json_object_get(entry, "late_from") != NULL)
        return refuse(why, GZ_MALFORMED, "“逾期利率”未填写：填写了逾期利息起算日的，请一并填写");
    if (typed[0] == 0) return GZ_OK;
    if (!judged_rate_decode(bytes_str(typed), judgment_day_base(entry), &rate))
        return refuse(why, GZ_MALFORMED, "“逾期利率”" RATE_ADVICE);
    json_object_set_new(entry, "late_rate", words_of_rate(&rate, typed));
    return GZ_OK;
}

static enum gz_err set_part_liable(const json_t *asked, json_t *entry, struct buf *why)
{
    const json_t *party;
    size_t        i;
    char          key[40];
    bool          has_any = false;
    if (json_object_set_new(entry, "liable", json_array()) != 0) return GZ_MEMORY;
    json_array_foreach(json_object_get(asked, "liable"), i, party) {
        (void)snprintf(key, sizeof key, "liable.%zu", i + 1);
        const char *part = judged_part_code(json_member_str(entry, key));
        const bool  is_free = strcmp(part, "none") == 0;
        (void)snprintf(key, sizeof key, "max.%zu", i + 1);
        const bool has_max = !is_free && judgment_fen(entry, key) > 0;
        json_t    *max = has_max ? json_object_get(entry, key) : NULL;
        (void)snprintf(key, sizeof key, "max_principal.%zu", i + 1);
        const bool has_principal = !is_free && judgment_fen(entry, key) > 0;
        if (has_max && has_principal)
            return refuse(why, GZ_MALFORMED,
                          "同一被告的最高额和本金最高额只能填写一项：请对照文书删除另一项");
        json_t *one = json_pack("{s:O, s:s, s:O*, s:O*}", "key", json_object_get(party, "key"),
                                "part", part, "max", max, "max_principal",
                                has_principal ? json_object_get(entry, key) : NULL);
        if (json_array_append_new(json_object_get(entry, "liable"), one) != 0) return GZ_MEMORY;
        has_any |= !is_free;
    }
    if (has_any || i == 0 || judged_total(entry) == 0) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "无任何被告承担责任：请求被全部驳回的，各项金额请填 0");
}

/* A record's text has one line. */
static enum gz_err join_other_orders(json_t *entry)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct bytes                     rest = json_member_bytes(entry, "other");
    for (struct bytes line; form_next_line(&rest, &line);) {
        const size_t       mark = strlen("。");
        const struct bytes end = bytes_slice(line, line.n < mark ? 0 : line.n - mark, line.n);
        if (bytes_eq(end, BYTES_LIT("。")) || bytes_eq(end, BYTES_LIT("；"))) line.n -= mark;
        if (text.n > 0) TRY(buf_add_str(&text, "；"));
        TRY(buf_add(&text, line));
    }
    json_object_del(entry, "other");
    json_member_set(entry, "other", buf_bytes(&text));
    return GZ_OK;
}

/* --- instalments ------------------------------------------------------------------------------ */

static enum gz_err check_part_plan(const json_t *entry, struct buf *why)
{
    const json_t *plan = json_object_get(entry, "instalments"), *row;
    const int64_t total = judged_total(entry);
    int64_t       sum = 0;
    size_t        i;
    if (plan == NULL) return GZ_OK;
    json_array_foreach(plan, i, row) {
        sum += judgment_fen(row, "amount");
        if (i == 0 || judgment_day(json_array_get(plan, i - 1), "on") < judgment_day(row, "on"))
            continue;
        return refusef(why, GZ_MALFORMED, "“分期”的第 %zu 期不晚于前一期：请按日期先后填写", i + 1);
    }
    if (sum != total && sum != total + judgment_fen(entry, "fee")) {
        TRY(judged_say_yuan("“分期”合计", sum, why));
        TRY(judged_say_yuan("，不等于上述各项的合计", total, why));
        return refuse(why, GZ_MALFORMED, "（可含诉讼费）：请对照调解书核对");
    }
    if (json_object_get(entry, "on_default") == NULL)
        return refuse(why, GZ_MALFORMED, "“任一期未付”未选择：分期履行的，请对照调解书选择");
    return GZ_OK;
}

enum gz_err read_judged_part(const struct judged_suit *s, const char *paper, const json_t *said,
                             json_t *entry, struct buf *why)
{
    judged_ask *ask =
        strcmp(paper, SETTLEMENT_PAPER) == 0 ? judged_ask_settlement : judged_ask_judgment;
    const json_t *asked = json_object_get(s->debt, "asked");
    json_object_set_new(entry, "paper", json_string(paper));
    TRY(judged_form_read(ask, s, said, entry, why));
    if (judgment_fen(entry, "principal") > judgment_fen(asked, "principal") &&
        json_object_get(entry, "grounds") == NULL)
        return refuse(why, GZ_MALFORMED,
                      "“本金”多于请求金额：请核对；文书确实如此的，请写明裁判理由");
    TRY(check_part_days(s, entry, why));
    TRY(set_part_rates(asked, entry, why));
    TRY(check_interest_end(entry, why));
    TRY(set_part_bases(s, entry, why));
    TRY(set_late_penalty(entry, why));
    TRY(set_part_liable(asked, entry, why));
    TRY(join_other_orders(entry));
    return check_part_plan(entry, why);
}
