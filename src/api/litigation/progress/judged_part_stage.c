/* The stage 判决: asked and given side by side, and the acts that enter the operative part. */
#include <string.h>

#include "api/litigation/progress/judged_stages.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/judged/enter_judged.h"
#include "app/litigation/judged/judged_orders.h"
#include "app/loan/loan_claim.h"
#include "base/beijing.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_value.h"

/* --- asked and given -------------------------------------------------------------------------- */

/* A new reference; NULL: there are no such sums. */
static json_t *sum_of_members(const json_t *sums, const char *const members[3])
{
    int64_t sum = 0;
    for (size_t i = 0; i < 3 && members[i] != NULL; i++) sum += judgment_fen(sums, members[i]);
    return sums == NULL ? NULL : json_of_money(money_of_fen(sum));
}

static json_t *compared_sums(const json_t *debt)
{
    static const struct {
        const char *what, *members[3];
    } lines[] = {{"本金", {"principal"}}, {"利息、罚息、复利", {"interest", "penalty", "compound"}},
                 {"违约金", {"damages"}}, {"律师费等费用", {"costs"}},
                 {"合计", {"total"}},     {"诉讼费", {"fee"}}};
    const json_t *claimed = json_object_get(debt, "asked"), *given = json_object_get(debt, "given");
    json_t       *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(lines); i++) {
        DEFER(json_unref)
        json_t       *row = json_pack("{s:s, s:o, s:o*}", "what", lines[i].what, "asked",
                                      sum_of_members(claimed, lines[i].members), "given",
                                      sum_of_members(given, lines[i].members));
        const int64_t asked = judgment_fen(row, "asked"), got = judgment_fen(row, "given");
        /* A fee that defendants do not pay is mostly given back by the court. */
        const bool    is_fee = strcmp(lines[i].members[0], "fee") == 0;
        json_object_set_new(row, "is_less", json_boolean(given != NULL && got < asked && !is_fee));
        if (asked + got > 0) json_array_append(rows, row);
    }
    return rows;
}

static void add_liable_facts(const json_t *debt, json_t *stage)
{
    JSON_EACH(one, json_object_get(debt, "liable")) {
        const int64_t principal = judgment_fen(one, "max_principal");
        const int64_t limit = principal + judgment_fen(one, "max");
        DEFER(json_unref)
        json_t *max = judged_yuan_words(principal > 0 ? "，本金最高 " : "，最高 ", limit, "");
        json_t *fact = json_pack("{s:s, s:s+, s:b}", "name", json_member_str(one, "name"), "says",
                                 judged_part_words(json_member_str(one, "part")),
                                 limit > 0 ? json_string_value(max) : "", "is_less",
                                 json_member_flag(one, "is_less"));
        json_array_append_new(json_object_get(stage, "facts"), fact);
    }
}

static enum gz_err say_later_interest(const json_t *part, struct buf *out)
{
    const bool is_named = json_member_is(part, "runs", RUNS_AS_NAMED);
    TRY(judged_say_day("计至", judgment_day(part, "counted_until"),
                       is_named ? "，此后按" : "，此后", out));
    TRY(is_named ? judged_say_rate(part, out) : buf_add(out, json_member_bytes(part, "runs")));
    if (json_object_get(part, "runs_until") == NULL) return GZ_OK;
    TRY(buf_add_str(out, "，计至"));
    return judged_say_interest_end(part, out);
}

static void add_interest_facts(const json_t *part, json_t *stage)
{
    DEFER(buf_fini) struct buf words = {0};
    if (say_later_interest(part, &words) == GZ_OK)
        judged_stage_fact(stage, "利息", json_stringn((const char *)words.p, words.n));
    JSON_EACH(row, json_object_get(part, "bases")) {
        DEFER(json_unref)
        json_t *sum = judged_yuan_words("，按本金 ", judgment_fen(row, "amount"), "计息");
        judged_stage_fact(
            stage, "分段计息",
            judged_day_words("至", json_member_str(row, "on"), json_string_value(sum)));
    }
}

static void add_part_facts(const struct judged_offer *o, const json_t *part, json_t *stage)
{
    static const char *const texts[][2] = {{"on_default", "任一期未付"},
                                           {"delay", "加倍利息"},
                                           {"late_rate", "逾期利率"},
                                           {"other", "其他判项"},
                                           {"grounds", "裁判理由"}};
    const json_t            *row;
    size_t                   i;
    add_interest_facts(part, stage);
    add_liable_facts(o->suit.debt, stage);
    json_array_foreach(json_object_get(part, "instalments"), i, row) {
        DEFER(json_unref) json_t *name = json_sprintf("第 %zu 期", i + 1);
        DEFER(json_unref)
        json_t *sum = judged_yuan_words("前支付 ", judgment_fen(row, "amount"), "");
        judged_stage_fact(stage, json_string_value(name),
                          judged_day_words("", json_member_str(row, "on"), json_string_value(sum)));
    }
    if (json_object_get(part, "late_sum") != NULL)
        judged_stage_fact(stage, "逾期违约金",
                          judged_yuan_words("", judgment_fen(part, "late_sum"), ""));
    judged_stage_fact(stage, "逾期利息起算日",
                      judged_day_words("", json_member_str(part, "late_from"), ""));
    for (i = 0; i < COUNT_OF(texts); i++)
        judged_stage_fact(stage, texts[i][1], json_incref(json_object_get(part, texts[i][0])));
}

static json_t *minute_of_entry(const json_t *entry)
{
    struct time at = {0};
    char        text[TIME_TEXT_SIZE];
    (void)(time_decode(json_member_bytes(entry, "at"), &at) == GZ_OK);
    return json_stringn(time_encode(at, BEIJING_MINUTES, text), strlen("2026-03-01T09:00"));
}

/* Who has entered, corrected and taken back what, the newest first. */
static void add_part_story(const struct judged_offer *o, json_t *stage)
{
    const json_t *judged = loan_history_suit(o->suit.history, o->suit.reference)->judged;
    json_t       *story = json_array(), *entry;
    size_t        i;
    json_array_foreach(json_object_get(judged, "entries"), i, entry) {
        const json_t *const steps[] = {entry, json_object_get(entry, "answer")};
        for (size_t k = 0; k < 2 && steps[k] != NULL && json_member_is(entry, "event", "part"); k++)
            json_array_insert_new(
                story, 0,
                json_pack("{s:o, s:s+, s:o, s:O*}", "at", minute_of_entry(steps[k]), "what",
                          json_member_str(entry, "instance"), json_member_str(steps[k], "title"),
                          "by", judged_person_words(o, json_member_str(steps[k], "by")), "says",
                          json_object_get(steps[k], "reason")));
    }
    json_object_set_new(stage, "story", story);
}

/* --- acts ------------------------------------------------------------------------------------- */

static void offer_part_form(const struct judged_offer *o, const char *paper, bool is_main,
                            json_t *stage)
{
    const json_t   *old = judgment_part(o->suit.history, o->suit.reference);
    const bool      is_agreed = strcmp(paper, SETTLEMENT_PAPER) == 0;
    struct page_act act = {.key = is_agreed ? "settlement" : "judgment",
                           .name = is_agreed ? "登记调解书" : "登记判项",
                           .says = "请对照文书主文逐项核对，不一致的请修改。欠款、"
                                   "执行申请书和对方所见金额均据此计算。",
                           .is_main = is_main};
    if (old != NULL) {
        act.name = "更正登记";
        act.with = json_pack("{s:s}", "replaces", json_member_str(old, "record"));
    }
    judged_ask *ask =
        strcmp(paper, SETTLEMENT_PAPER) == 0 ? judged_ask_settlement : judged_ask_judgment;
    judged_offer_act(o, stage, act, judged_form_json(ask, &o->suit));
}

static void offer_entering(const struct judged_offer *o, json_t *stage)
{
    static const struct page_act in_full = {
        .key = "in_full",
        .name = "全部支持",
        .says = "判决书主文与上述请求完全一致：包括各项金额、后续利息、各被告的责任，"
                "且诉讼费由被告向本行支付。"};
    static const struct page_act upheld = {
        .key = "upheld", .name = "维持原判", .says = "二审未改判：按一审登记的判项计算。"};
    const struct judgment j = judgment_of(o->suit.history, o->suit.reference);
    const bool            is_agreed = j.paper != NULL && strcmp(j.paper, SETTLEMENT_PAPER) == 0;
    if (!is_agreed) offer_part_form(o, JUDGMENT_PAPER, true, stage);
    if (judged_may_be_in_full(&o->suit)) judged_offer_act(o, stage, in_full, NULL);
    if (judged_may_be_upheld(&o->suit)) judged_offer_act(o, stage, upheld, NULL);
    if (is_agreed || j.paper == NULL || j.is_second)
        offer_part_form(o, SETTLEMENT_PAPER, is_agreed, stage);
}

static const char *state_of_part(const json_t *debt)
{
    if (json_member_is(debt, "paper", SETTLEMENT_PAPER)) return "调解结案";
    if (judgment_fen(json_object_get(debt, "given"), "total") == 0) return "未获支持";
    return json_member_flag(debt, "is_less") ? "部分支持" : "全部支持";
}

/* A refund is entered without its sum, so only a person can take it off what the defendants owe. */
static bool is_fee_claimed_twice(const struct judged_offer *o)
{
    const int64_t given = judgment_fen(json_object_get(o->suit.debt, "given"), "fee");
    return given > 0 && given >= judgment_fen(json_object_get(o->suit.debt, "asked"), "fee") &&
           suit_progress_last(o->suit.history, o->suit.reference, ON(REFUNDED)) != NULL;
}

void judged_stage_of_judgment(const struct judged_offer *o, json_t *stage)
{
    const json_t *debt = o->suit.debt, *part = judgment_part(o->suit.history, o->suit.reference);
    const char   *on = json_member_str(debt, "decided_on");
    const bool    is_agreed = json_member_is(debt, "paper", SETTLEMENT_PAPER);
    json_object_set_new(stage, "name",
                        json_sprintf("%s%s", json_member_flag(debt, "is_second") ? "二审" : "",
                                     is_agreed ? "调解书" : "判决"));
    json_object_set_new(stage, "sums", compared_sums(debt));
    add_part_story(o, stage);
    if (json_path_get(debt, "asked/is_unsure") != NULL)
        judged_stage_say(
            stage,
            json_string(
                "此后曾提交变更诉讼请求申请，系统未记录其金额：所列请求金额为变更前的金额。"));
    if (part == NULL) {
        judged_stage_set(stage, "warn", "判项待登记", on);
        judged_stage_say(
            stage, json_string("法院平台不推送判决金额。请对照文书登记，以计算对方当前欠款。"));
        offer_entering(o, stage);
        return;
    }
    const bool is_less = !is_agreed && json_member_flag(debt, "is_less");
    const bool is_twice = is_fee_claimed_twice(o);
    judged_stage_set(stage, is_less || is_twice ? "warn" : "ok", state_of_part(debt), on);
    if (is_twice)
        judged_stage_say(stage, json_string("法院已退还诉讼费，但判项仍登记为全部由被告向本行支付。"
                                            "已退还部分不能再向被告主张：请更正判项中的诉讼费。"));
    add_part_facts(o, part, stage);
    json_object_set(stage, "scan", json_object_get(part, "scan"));
    offer_part_form(o, json_member_str(part, "paper"), false, stage);
    judged_offer_undo(o, stage, "撤销登记", json_member_str(part, "record"));
}
