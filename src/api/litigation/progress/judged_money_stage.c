/* The stage 收回的钱: what came in, and what is left. */
#include "api/litigation/progress/judged_stages.h"
#include "app/litigation/history/judgment.h"
#include "host/json_ref.h"
#include "host/json_value.h"

static json_t *item_of_money(const json_t *row, json_t *says)
{
    return json_pack("{s:s, s:s, s:s, s:o, s:[]}", "key", json_member_str(row, "record"), "on",
                     json_member_str(row, "on"), "amount", json_member_str(row, "amount"), "says",
                     says, "acts");
}

static void add_booked_items(const struct judged_offer *o, const json_t *transfer, json_t *items)
{
    JSON_EACH(row, json_object_get(transfer, "booked")) {
        json_t *item = item_of_money(row, json_string("核心系统报送的还款，视为同一笔款项"));
        const struct page_act apart = {
            .key = "apart",
            .with = json_pack("{s:s}", "record", json_member_str(row, "record")),
            .name = "标记为不同款项",
            .says = "该笔还款为另行支付：两笔均从欠款中扣除。"};
        json_object_set_new(item, "is_counted_above", json_true());
        judged_offer_act(o, item, apart, NULL);
        json_array_append_new(items, item);
    }
}

/* The newest first. */
static void add_money_items(const struct judged_offer *o, json_t *items)
{
    const json_t *rows = json_object_get(o->suit.debt, "came_in");
    const json_t *part = judgment_part(o->suit.history, o->suit.reference);
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        const char   *by = json_member_str(row, "by");
        const bool    is_deducted = judgment_day(row, "on") <= judgment_deducted_until(part);
        DEFER(json_unref)
        json_t *seized = judged_day_words("，利息计至", json_member_str(row, "seized_on"), "");
        json_t *item = item_of_money(
            row, json_sprintf("%s%s%s%s%s", by, by[0] == 0 ? "" : "，", json_member_str(row, "way"),
                              seized == NULL ? "" : json_string_value(seized),
                              is_deducted ? "（文书已扣除）" : ""));
        json_object_set(item, "scan", json_object_get(row, "scan"));
        if (json_object_get(row, "booked") != NULL)
            judged_offer_undo(o, item, "撤销", json_member_str(row, "record"));
        if (json_object_get(row, "apart") != NULL)
            judged_offer_undo(o, item, "标记为同一笔执行款", json_member_str(row, "apart"));
        json_array_append_new(items, item);
        add_booked_items(o, row, items);
    }
}

static void add_owed_rows(const json_t *owed, json_t *stage)
{
    static const char *const lines[][2] = {
        {"principal", "本金"},     {"interest", "利息、罚息、复利"}, {"damages", "违约金"},
        {"costs", "费用和诉讼费"}, {"delay", "迟延履行加倍利息"},    {"total", "合计"},
        {"daily", "每日增加"}};
    json_t *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(lines); i++)
        if (judgment_fen(owed, lines[i][0]) > 0)
            json_array_append_new(rows, json_pack("{s:s, s:s, s:O}", "code", lines[i][0], "what",
                                                  lines[i][1], "owed",
                                                  json_object_get(owed, lines[i][0])));
    json_object_set_new(stage, "owed", rows);
}

static void add_money_notes(const json_t *debt, json_t *stage)
{
    static const char *const notes[][3] = {
        {"overpaid", "回款超出判决金额 ", "：请核对，多收部分应予退还。"},
        {"unaccounted", "法院告知执行完毕，按本系统计算仍有 ", "未到账：已到账的，请登记。"},
        {"remitted", "另有减免 ", "，不属于回款，未从欠款中扣除。确已免除的，请更正判项。"}};
    for (size_t i = 0; i < COUNT_OF(notes); i++)
        if (judgment_fen(debt, notes[i][0]) > 0)
            judged_stage_say(stage, judged_yuan_words(notes[i][1], judgment_fen(debt, notes[i][0]),
                                                      notes[i][2]));
}

static void add_party_notes(const json_t *debt, json_t *stage)
{
    if (json_object_get(debt, "stopped_on") != NULL)
        judged_stage_say(stage,
                         judged_day_words("借款人破产，利息自", json_member_str(debt, "stopped_on"),
                                          "起停止计算。"));
    JSON_EACH(one, json_object_get(debt, "liable")) {
        const char *name = json_member_str(one, "name");
        if (json_object_get(one, "bankrupt_on") != NULL)
            judged_stage_say(
                stage,
                json_sprintf(
                    "%s已进入破产程序：不能对其申请执行，请向管理人申报债权，利息计至受理前一日。",
                    name));
        if (json_object_get(one, "gone_on") != NULL && !json_member_is(one, "part", "none"))
            judged_stage_say(
                stage, json_sprintf(
                           "%s已死亡或注销：须向其遗产管理人、继承人或权利义务承受人主张。", name));
        if (json_member_is(one, "max_left", "0.00"))
            judged_stage_say(stage, json_sprintf("%s已付足最高额。", name));
    }
}

static void add_doubt_notes(const json_t *debt, json_t *stage)
{
    if (json_object_get(debt, "is_penalty_open") != NULL) {
        judged_stage_set(stage, "warn", "违约责任待登记", NULL);
        judged_stage_say(
            stage,
            json_string("对方曾逾期付款，调解书约定的违约责任尚未计入欠款。"
                        "请更正登记，填写逾期违约金或逾期利率；不再主张的，逾期违约金填 0。"));
    } else if (json_object_get(debt, "is_estimate") != NULL) {
        judged_stage_say(
            stage,
            json_string(
                "利息按系统所载最近一期 LPR 估算：请运维人员在诉讼设置中补充此后公布的 LPR。"));
    }
}

void judged_stage_of_money(const struct judged_offer *o, json_t *stage)
{
    static const struct page_act transfer = {
        .key = "transfer",
        .name = "登记执行款",
        .says = "法院划转的款项到账后在此登记。核心系统再报送为还款的，不会重复计算。"};
    const json_t             *debt = o->suit.debt;
    const int64_t             recovered = judgment_fen(debt, "recovered");
    DEFER(json_unref) json_t *sum = judged_yuan_words("已收回 ", recovered, "");
    if (recovered == 0 && judged_is_untouched(o)) return;
    if (json_member_flag(debt, "is_paid")) {
        judged_stage_set(stage, "ok", "已清偿", json_member_str(debt, "paid_on"));
        judged_stage_say(stage, judged_yuan_words("起诉后累计收回 ", recovered, "。"));
    } else {
        judged_stage_set(stage, recovered > 0 ? "info" : "wait",
                         recovered > 0 ? json_string_value(sum) : "暂无回款", NULL);
        judged_stage_say(
            stage,
            json_string("还款自动取自存证记录，依次抵充费用、利息、本金，最后抵充加倍利息。"));
        add_owed_rows(json_object_get(debt, "owed"), stage);
        add_party_notes(debt, stage);
        add_doubt_notes(debt, stage);
    }
    add_money_notes(debt, stage);
    add_money_items(o, json_object_get(stage, "items"));
    judged_offer_act(o, stage, transfer, judged_form_json(judged_ask_transfer, &o->suit));
}
