#include "app/litigation/history/doubts/property_tasks.h"

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/doubts/payment_tasks.h"
#include "app/litigation/history/gather/stored_things.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

static bool is_over(const struct loan_history *h, const struct suit_in_history *suit)
{
    return date_is_known(suit->paid_on) ||
           suit_enforcement_completed_event(h, suit->reference) != NULL;
}

/* A paid loan's measure may still bring money for the case's other loans. */
static bool is_watched(const struct loan_history *h, const struct property_measure *m)
{
    const struct suit_in_history *suit = case_property_suit_of(h, m);
    if (!case_property_is_own(h, m->loan)) return false;
    if (m->is_stored) return suit->is_judged && !is_over(h, suit);
    return !is_over(h, suit) || shared_case_of_suit(h, suit->reference) != NULL;
}

static enum gz_err add_task_of_measure(struct loan_history *h, const struct property_measure *m)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct property_task       task = property_measure_task(m);
    if (task.wants == TASK_NOTHING || task.wants == TASK_VALUE || !is_watched(h, m)) return GZ_OK;
    if (task.wants == TASK_MONEY && payment_tasks_await_source(h, property_measure_first_day(m)))
        return GZ_OK;
    if (date_is_before(h->day, task.since)) {
        h->look_again = date_earlier(h->look_again, task.since);
        return GZ_OK;
    }
    const bool  is_sale = m->result == MEASURE_IS_SOLD && !m->is_stored;
    const char *what =
        is_sale ? "成交" : enforcement_measure_label(&(struct loan_event){.choice = m->kind});
    TRY(buf_add_all(
        &text, date_in_chinese(is_sale ? m->ended_on : property_measure_first_day(m)).text, what,
        task.wants == TASK_MONEY    ? "的款项尚未登记。"
        : task.wants == TASK_RULING ? "的裁定尚未登记。"
                                    : "的结果尚未登记。"));
    discrepancy_add_to_history(
        h,
        (struct discrepancy_to_verify){
            task.wants == TASK_MONEY ? CHECK_MONEY_EXPECTED : CHECK_SALE_OPEN,
            case_property_suit_of(h, m)->reference, task.wants == TASK_MONEY ? "" : m->record,
            .since = task.since},
        buf_bytes(&text));
    return GZ_OK;
}

/* --- stored entries --------------------------------------------------------------------------- */

static void add_old_doubt(struct loan_history *h, struct discrepancy_to_verify check,
                          struct bytes text)
{
    if (!identifier_list_contains(h->built->verified_records, bytes_str(check.record)) &&
        !is_over(h, loan_history_suit_by_reference(h, check.suit)))
        discrepancy_add_to_history(h, check, text);
}

static enum gz_err doubt_freeze(struct loan_history *h, const struct property_doubt *doubt)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct property_entry     *e = doubt->entry;
    if (!case_property_is_own(h, e->loan)) return GZ_OK;
    TRY(buf_add_all(&text, date_in_chinese(e->on).text, "的查封、冻结",
                    doubt->kind == DOUBT_OVERLONG
                        ? "，到期日超过法定最长期限，可能提前失效：请对照文书更正。"
                        : "有两条记录，名称相同而到期日不同，现只提醒后登记的一条：是两项财产的，"
                          "请更正其中一条，选择“另一项财产”。"));
    add_old_doubt(
        h, (struct discrepancy_to_verify){CHECK_OLD_PROPERTY, e->suit, e->record, .since = e->on},
        buf_bytes(&text));
    return GZ_OK;
}

static enum gz_err doubt_payment(struct loan_history *h, const struct suit_in_history *suit,
                                 const struct received_payment *paid)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (!stored_things_may_be_guarantors(h, suit, paid)) return GZ_OK;
    TRY(buf_add_all(
        &text, date_in_chinese(paid->on).text,
        "的执行款可能来自保证人的财产，尚未计入其限额：请更正该笔回款，选择款项来源。"));
    add_old_doubt(h,
                  (struct discrepancy_to_verify){CHECK_OLD_PROPERTY, suit->reference, paid->record,
                                                 .since = paid->on},
                  buf_bytes(&text));
    return GZ_OK;
}

enum gz_err property_tasks_add(struct loan_history *h)
{
    const struct property_list *list = case_property_list(h);
    POOL_EACH(m, list->measures) TRY(add_task_of_measure(h, m));
    POOL_EACH(doubt, list->doubts) TRY(doubt_freeze(h, doubt));
    POOL_EACH(suit, h->suits)
        POOL_EACH(paid, suit->received_payments) TRY(doubt_payment(h, suit, paid));
    return GZ_OK;
}
