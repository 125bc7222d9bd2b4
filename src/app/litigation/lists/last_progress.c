#include "app/litigation/lists/last_progress.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"

/* In the order of a suit, which decides between the events of one day. */
// clang-format off
static const struct {
    enum loan_event_kind kind;
    const char          *name;
} steps[] = {
    {EVENT_FILED, "起诉"}, {EVENT_SUPPLEMENT_DUE, "要求补正"}, {EVENT_SUPPLEMENTED, "提交补正"},
    {EVENT_ACCEPTED, "立案"}, {EVENT_FEE_DUE, "缴费通知"}, {EVENT_FEE_PAID, "缴纳诉讼费"},
    {EVENT_JOINED, "追加被告"}, {EVENT_DROPPED, "撤回一名被告"}, {EVENT_SERVED, "送达"},
    {EVENT_ANSWERED, "答辩"}, {EVENT_JURISDICTION_OBJECTION, "管辖权异议"},
    {EVENT_JURISDICTION_RULED, "管辖裁定"}, {EVENT_PROOF_DUE, "指定举证期限"},
    {EVENT_HEARING, "排期开庭"}, {EVENT_RETURNED, "退回材料"}, {EVENT_REFUSED, "不予受理"},
    {EVENT_WITHDRAWN, "撤诉"}, {EVENT_DEEMED_WITHDRAWN, "按撤诉处理"},
    {EVENT_DISMISSED, "驳回起诉"}, {EVENT_DECIDED, "判决"}, {EVENT_DECISION_SERVED, "判决书送达"},
    {EVENT_SETTLEMENT_SERVED, "调解书送达"}, {EVENT_APPEALED, "上诉"},
    {EVENT_APPEAL_SERVED, "上诉状送达"}, {EVENT_APPEAL_ACCEPTED, "二审立案"},
    {EVENT_APPEAL_WITHDRAWN, "撤回上诉"}, {EVENT_APPEAL_DECIDED, "二审裁判"},
    {EVENT_FINAL_SERVED, "二审文书送达"}, {EVENT_EFFECTIVE, "裁判生效"},
    {EVENT_REFUNDED, "收到退费"}, {EVENT_RETRIAL_ASKED, "申请再审"},
    {EVENT_ENFORCEMENT, "申请执行"}, {EVENT_ENFORCEMENT_NUMBERED, "执行立案"},
    {EVENT_PRESERVED, "查封、冻结"}, {EVENT_RELEASED, "解除查封、冻结"},
    {EVENT_MEASURE, "执行措施"}, {EVENT_MEASURE_LIFTED, "解除执行措施"},
    {EVENT_DISTRIBUTION_SERVED, "收到分配方案"}, {EVENT_DISTRIBUTION_OBJECTED, "分配方案异议"},
    {EVENT_ENFORCEMENT_ENDED, "执行结束"}, {EVENT_PROMISED, "承诺还款"},
    {EVENT_BANKRUPTCY, "受理破产"}, {EVENT_CLAIMED, "申报债权"}};
// clang-format on
enum { MONEY_RANK = COUNT_OF(steps) };

struct candidate {
    const char *what;
    int32_t     day; /* An undated step has the day by which it is ordered. */
    size_t      rank;
    bool        is_undated;
};
struct search {
    const struct loan_history *history;
    const char                *suit;
    int32_t                    filed, today;
    struct candidate           newest;
    int32_t                    newest_known;
};

static void consider(struct search *s, struct candidate c)
{
    if (c.day > s->today) return;
    if (!c.is_undated && c.day > s->newest_known) s->newest_known = c.day;
    if (c.day > s->newest.day || (c.day == s->newest.day && c.rank >= s->newest.rank))
        s->newest = c;
}

static const char *name_of_step(const struct loan_event *e, const char *usual)
{
    if (e->kind == EVENT_MEASURE && enforcement_measure_label(e) != NULL)
        return enforcement_measure_label(e);
    if (loan_event_has_choice_value(e, ENFORCEMENT_END_NO_ASSETS)) return "终结本次执行";
    return loan_event_has_choice_value(e, ENFORCEMENT_END_PAID) ? "执行完毕" : usual;
}

static bool may_have_been_held(const struct search *s, const struct loan_event *hearing)
{
    return hearing->until.year != 0 && !hearing_order_is_needless(s->history, hearing) &&
           !hearing_order_is_moved(s->history, hearing, date_of_days(s->today));
}

static void consider_event(struct search *s, const struct loan_event *e)
{
    const int32_t day = loan_event_days_since_1970(e);
    const bool    is_undated = e->on.year == 0;
    size_t        rank = 0;
    if (e->suit.n == 0 ? day < s->filed : !bytes_equal_c_string(e->suit, s->suit)) return;
    while (rank < COUNT_OF(steps) && steps[rank].kind != e->kind) rank++;
    if (rank == COUNT_OF(steps)) return;
    if (e->kind == EVENT_HEARING && may_have_been_held(s, e))
        consider(s, (struct candidate){"开庭", days_since_1970_or_zero(e->until), .rank = rank});
    /* A freeze or a summons can come at any stage, so an undated one has no place in the order. */
    if (is_undated && loan_event_kind_is_in(e, ON(PRESERVED) | ON(HEARING))) return;
    consider(s, (struct candidate){name_of_step(e, steps[rank].name), day, rank, is_undated});
}

static void consider_money(struct search *s, const struct suit_in_history *suit)
{
    POOL_EACH(change, suit->judged.adjustments)
        if (change->principal < 0)
            consider(s, (struct candidate){"本金减少", change->day, .rank = MONEY_RANK});
    POOL_EACH(rise, suit->totals.ledger.rises)
        if (rise->amount > 0)
            consider(s, (struct candidate){"台账收回", rise->day, .rank = MONEY_RANK});
    POOL_EACH(receipt, suit->receipts) {
        const char *what = receipt->is_in_kind                           ? "以物抵债"
                           : strcmp(receipt->way, MONEY_FROM_COURT) == 0 ? "收到执行款"
                                                                         : "收到还款";
        consider(
            s, (struct candidate){what, days_since_1970_or_zero(receipt->on), .rank = MONEY_RANK});
    }
}

struct last_progress last_progress_of_suit(const struct loan_history    *h,
                                           const struct suit_in_history *suit, struct date today)
{
    const struct loan_event *filing = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    if (filing == NULL) return (struct last_progress){0};
    struct search s = {h, suit->reference, loan_event_days_since_1970(filing),
                       .today = days_since_1970_or_zero(today)};
    POOL_EACH(e, h->events) consider_event(&s, e);
    POOL_EACH(e, h->enforcement_steps) consider_event(&s, e);
    POOL_EACH(e, h->remarks)
        if (e->on.year == 0) consider_event(&s, e);
    consider_money(&s, suit);
    const struct date known = s.newest_known == 0 ? (struct date){0} : date_of_days(s.newest_known);
    return (struct last_progress){s.newest.what, s.newest.is_undated ? (struct date){0} : known,
                                  known};
}
