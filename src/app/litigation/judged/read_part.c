#include "app/litigation/judged/read_part.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/history/suit_progress.h"
#include "app/litigation/judged/judged_orders.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"

static enum gz_err check_part_days(const struct judged_suit *s, const struct operative_part *p,
                                   struct buf *why)
{
    const int32_t counted = p->terms.counted_until;
    const int32_t deducted = p->named_deducted_until;
    const int32_t decided = day_number(s->debt->decided_on);
    bool          is_lent = suit_progress_last(s->history, "", ON(LENT)) == NULL;
    POOL_EACH(e, s->history->events)
        is_lent |= e->kind == EVENT_LENT && loan_event_day(e) <= counted;
    if (!is_lent) return refuse(why, GZ_MALFORMED, "“计息截止日”早于放款日：请对照文书核对日期");
    /* A settlement may fix the interest up to its last instalment. */
    if (counted > decided && p->paper == DECIDED_BY_JUDGMENT)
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
static enum gz_err set_part_rates(const struct asked_claim *asked, const struct operative_part *p,
                                  json_t *entry, struct buf *why)
{
    const bool         is_named = p->runs == RUNS_AS_NAMED;
    const struct bytes typed = bytes_str(p->rate);
    struct judged_rate rate;
    char               text[RATE_TEXT_SIZE];
    json_object_set_new(entry, "day_base", json_sprintf("%d", asked->day_base));
    if (!is_named && typed.n > 0)
        return refuse(why, GZ_MALFORMED,
                      "“另定利率”不适用：请删除，或将后续利息选为按另定的年利率");
    if (p->runs == RUNS_AS_CONTRACT)
        json_member_set(entry, "compound_rate", bytes_str(asked->compound_rate));
    if (!is_named && p->runs != RUNS_NOT) json_member_set(entry, "rate", bytes_str(asked->rate));
    if (!is_named) return GZ_OK;
    if (!judged_rate_decode(typed, asked->day_base, &rate))
        return refuse(why, GZ_MALFORMED, "“另定利率”" RATE_ADVICE);
    json_object_set_new(entry, "rate_text", words_of_rate(&rate, p->rate));
    if (rate.term != LPR_NONE) json_object_del(entry, "rate");
    else json_object_set_new(entry, "rate", json_string(rate_encode(rate.fixed, text)));
    return GZ_OK;
}

static enum gz_err set_interest_end(const struct operative_part *p, json_t *entry, struct buf *why)
{
    const int32_t           day = p->terms.interest_until;
    const enum interest_end end =
        p->interest_end == UNTIL_PAID && day != 0 ? UNTIL_A_DAY : p->interest_end;
    if (end == UNTIL_PAID) json_object_del(entry, "runs_until");
    else json_object_set_new(entry, "runs_until", json_string(interest_end_words[end]));
    if (p->runs == RUNS_NOT && end != UNTIL_PAID)
        return refuse(why, GZ_MALFORMED,
                      "“后续利息计至”不适用：不再计息的，请选择实际清偿之日，并删除指定日期");
    if ((end == UNTIL_A_DAY) != (day != 0))
        return refuse(why, GZ_MALFORMED,
                      "“指定日期”与“后续利息计至”不一致：计至指定日期的须填写，其他情形请留空");
    if (day != 0 && day <= p->terms.counted_until)
        return refuse(why, GZ_MALFORMED, "“指定日期”须晚于计息截止日：请对照文书核对日期");
    return GZ_OK;
}

/* The paper's principal is what the repayments that it deducts have left. Before each of them the
 * principal was higher, though never above what was asked. Returns a new array. */
static json_t *bases_before_repayments(const struct judged_debt *d, const struct operative_part *p)
{
    const int64_t asked = d->asked.sums.principal;
    int64_t       base = p->sums.principal;
    int32_t       earliest = 0;
    json_t       *bases = json_array();
    for (size_t i = d->came_in.n; i-- > 0 && base < asked;) {
        const struct received_money *m = &d->came_in.all[i];
        const int32_t                eve = day_number(m->on) - 1;
        if (eve >= p->named_deducted_until || eve <= p->terms.counted_until || m->principal == 0)
            continue;
        base += m->principal;
        if (eve == earliest) json_array_remove(bases, 0);
        earliest = eve;
        json_array_insert_new(bases, 0,
                              json_pack("{s:o, s:o}", "on", json_of_date(date_of_days(eve)),
                                        "amount",
                                        json_of_money(money_of_fen(base < asked ? base : asked))));
    }
    return bases;
}

static enum gz_err set_part_bases(const struct judged_debt *d, const struct operative_part *p,
                                  json_t *entry, struct buf *why)
{
    int32_t before = p->terms.counted_until;
    if (p->runs != RUNS_NOT && json_object_get(entry, "bases") == NULL)
        json_object_set_new(entry, "bases", bases_before_repayments(d, p));
    const size_t n = json_array_size(json_object_get(entry, "bases"));
    if (n == 0) json_object_del(entry, "bases");
    else if (p->runs == RUNS_NOT)
        return refuse(why, GZ_MALFORMED, "“分段计息”不适用：不再计息的，请删除");
    if (n > OWED_BASES_MAX) return refuse(why, GZ_MALFORMED, "“分段计息”段数过多：请对照文书填写");
    for (size_t i = 0; i < p->terms.bases_n; i++) {
        if (p->terms.bases[i].day <= before)
            return refuse(why, GZ_MALFORMED, "“分段计息”的日期须晚于计息截止日，并按先后填写");
        before = p->terms.bases[i].day;
    }
    return GZ_OK;
}

/* LAW 调解规定#15: a settlement's own penalty excludes the doubled interest. */
static enum gz_err set_late_penalty(const struct asked_claim *asked, const struct operative_part *p,
                                    json_t *entry, struct buf *why)
{
    const char        *typed = p->late_rate;
    struct judged_rate rate;
    if ((typed[0] != 0 || p->terms.late.sum > 0) && p->terms.has_delay)
        return refuse(why, GZ_MALFORMED,
                      "“迟延履行加倍利息”不能与调解书的违约责任同时主张：请选择不计");
    if (typed[0] == 0 && p->terms.late.from != 0)
        return refuse(why, GZ_MALFORMED, "“逾期利率”未填写：填写了逾期利息起算日的，请一并填写");
    if (typed[0] == 0) return GZ_OK;
    if (!judged_rate_decode(bytes_str(typed), asked->day_base, &rate))
        return refuse(why, GZ_MALFORMED, "“逾期利率”" RATE_ADVICE);
    json_object_set_new(entry, "late_rate", words_of_rate(&rate, typed));
    return GZ_OK;
}

static enum gz_err set_part_liable(const struct asked_claim *asked, const struct operative_part *p,
                                   json_t *entry, struct buf *why)
{
    json_t *liable = json_array();
    char    key[40];
    bool    has_any = false;
    TRY(json_put(entry, "liable", liable));
    for (size_t i = 0; i < asked->liable.n; i++) {
        (void)snprintf(key, sizeof key, "liable.%zu", i + 1);
        const enum liability liability = liability_of_words(json_member_str(entry, key));
        (void)snprintf(key, sizeof key, "max.%zu", i + 1);
        const struct money max = json_member_money(entry, key);
        (void)snprintf(key, sizeof key, "max_principal.%zu", i + 1);
        const struct money principal = json_member_money(entry, key);
        const bool         is_liable = liability != LIABLE_NONE;
        const bool         has_max = is_liable && money_fen(max) > 0,
                   has_principal = is_liable && money_fen(principal) > 0;
        if (has_max && has_principal)
            return refuse(why, GZ_MALFORMED,
                          "同一被告的最高额和本金最高额只能填写一项：请对照文书删除另一项");
        json_t *one = JSON_OBJECT_OF(
            PUT("key", asked->liable.all[i].key), PUT("part", liability_codes[liability]),
            PUT_IF(has_max, "max", max), PUT_IF(has_principal, "max_principal", principal));
        TRY(json_append(liable, one));
        has_any |= is_liable;
    }
    if (has_any || asked->liable.n == 0 || judged_total(p->sums) == 0) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "无任何被告承担责任：请求被全部驳回的，各项金额请填 0");
}

/* A record's text has one line. */
static enum gz_err join_other_orders(const struct operative_part *p, json_t *entry)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct bytes                     rest = bytes_str(p->other);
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

static enum gz_err check_part_plan(const struct operative_part *p, struct buf *why)
{
    const struct dated_sums plan = p->instalments;
    const int64_t           total = judged_total(p->sums);
    int64_t                 sum = 0;
    if (plan.n == 0) return GZ_OK;
    for (size_t i = 0; i < plan.n; i++) {
        sum += plan.all[i].amount;
        if (i == 0 || plan.all[i - 1].day < plan.all[i].day) continue;
        return refusef(why, GZ_MALFORMED, "“分期”的第 %zu 期不晚于前一期：请按日期先后填写", i + 1);
    }
    if (sum != total && sum != total + p->sums.fee) {
        TRY(judged_say_yuan("“分期”合计", sum, why));
        TRY(judged_say_yuan("，不等于上述各项的合计", total, why));
        return refuse(why, GZ_MALFORMED, "（可含诉讼费）：请对照调解书核对");
    }
    if (p->on_default[0] == 0)
        return refuse(why, GZ_MALFORMED, "“任一期未付”未选择：分期履行的，请对照调解书选择");
    return GZ_OK;
}

enum gz_err read_judged_part(const struct judged_suit *s, enum decided_by paper, const json_t *said,
                             json_t *entry, struct buf *why)
{
    judged_ask *ask = paper == DECIDED_BY_SETTLEMENT ? judged_ask_settlement : judged_ask_judgment;
    const struct asked_claim    *asked = &s->debt->asked;
    DEFER(pool_fini) struct pool pool = {0};
    DEFER(json_unref) json_t    *answers = json_pack("{s:s}", "paper", decided_by_words[paper]);
    TRY(judged_form_read(ask, s, said, answers, why));
    const struct operative_part p = operative_part_decode(answers, &pool);
    TRY(json_object_update(entry, answers) == 0 ? pool_check(&pool) : GZ_MEMORY);
    if (p.sums.principal > asked->sums.principal && p.grounds[0] == 0)
        return refuse(why, GZ_MALFORMED,
                      "“本金”多于请求金额：请核对；文书确实如此的，请写明裁判理由");
    TRY(check_part_days(s, &p, why));
    TRY(set_part_rates(asked, &p, entry, why));
    TRY(set_interest_end(&p, entry, why));
    TRY(set_part_bases(s->debt, &p, entry, why));
    TRY(set_late_penalty(asked, &p, entry, why));
    TRY(set_part_liable(asked, &p, entry, why));
    TRY(join_other_orders(&p, entry));
    return check_part_plan(&p, why);
}
