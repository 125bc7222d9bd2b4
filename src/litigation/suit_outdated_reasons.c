#include "litigation/suit_outdated_reasons.h"

#include "litigation/working_day_calendar.h"

/* For each way in which a filed suit can become outdated: its stored name, the working days that
 * staff have to react, and the remedy. LAW 民事诉讼法#148: a suit can be withdrawn before judgment,
 * subject to the court's approval. */
static const struct outdated_reason_definition {
    const char *name;
    int         working_days_to_act;
    const char *remedy;
} rows[CHANGE_REASONS_N] = {
    {"cured", 1,
     "已无逾期，尚有未到期本金：请撤回起诉；继续诉讼的，请登记起诉状送达日，再变更诉讼请求"},
    {"settled", 1, "已无逾期未还款项：请撤回起诉"},
    /* After a sale of the claim, the buyer may apply to replace the plaintiff. LAW 民诉解释#249 */
    {"sold", 1, "债权已转让：请告知法院，并由受让人申请变更当事人"},
    {"gone", 1, "有被告已死亡或注销：请查明债务承担人，申请变更被告"},
    {"bankrupt", 1, "有被告已进入破产程序：请告知法院，向管理人申报债权"},
    {"stopped", 1,
     "根据新记录，该笔贷款不能按原内容起诉：请核对记录；涉及展期的，"
     "请律师决定处理方式"},
    {"party", 2, "当事人的名称或号码有变更：请向法院申请变更"},
    {"recount", 3, "按当前记录计算的欠款有变化：请按新的计算结果申请变更诉讼请求"},
    {"paid", 3, "起诉后有还款：请申请变更诉讼请求，扣除已还款项"},
    {"papers", 3, "文书内容已更正：请告知法院，必要时申请变更"},
};

const char *suit_outdated_reason_name(size_t bit_index)
{
    assert(bit_index < CHANGE_REASONS_N);
    return rows[bit_index].name;
}

static const struct outdated_reason_definition *most_serious_outdated_reason(unsigned reason_mask)
{
    size_t place = 0;
    while (place + 1 < CHANGE_REASONS_N && (reason_mask & 1U << place) == 0) place++;
    return &rows[place];
}

const char *remedy_text_for_outdated_suit(unsigned reason_mask)
{
    return most_serious_outdated_reason(reason_mask)->remedy;
}

struct date deadline_to_act_on_outdated_suit(unsigned reason_mask, struct date notified_on,
                                             struct date hearing_on)
{
    struct date last = notified_on;
    for (int i = 0; i < most_serious_outdated_reason(reason_mask)->working_days_to_act; i++)
        last = period_end_moved_to_working_day(last, 1).date;
    const bool is_sooner = hearing_on.year != 0 &&
                           date_to_days(hearing_on) >= date_to_days(notified_on) &&
                           date_to_days(hearing_on) < date_to_days(last);
    return is_sooner ? hearing_on : last;
}
