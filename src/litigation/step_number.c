#include "litigation/step_number.h"

bool step_number_has_type(enum loan_event_kind step, enum case_type type)
{
    switch (type) {
    case CASE_TYPE_TRIAL: return step == EVENT_ACCEPTED;
    case CASE_TYPE_APPEAL: return step == EVENT_APPEAL_DECIDED;
    case CASE_TYPE_ENFORCEMENT:
    case CASE_TYPE_RESUMPTION: return step == EVENT_ENFORCEMENT_NUMBERED;
    case CASE_TYPE_FREEZE:
    case CASE_TYPE_OTHER: break;
    }
    return false;
}

bool step_number_fits(enum loan_event_kind step, struct bytes text)
{
    const struct case_number number = case_number_read(text);
    return !number.is_several && step_number_has_type(step, number.type);
}

/* Some courts begin the next year's numbers in December. */
static bool is_of_coming_year(const struct case_number *number, struct date today)
{
    return number->year > today.year + (today.month == 12);
}

enum gz_err step_number_add_doubt(enum loan_event_kind step, struct bytes text, struct date today,
                                  struct buf *doubts)
{
    static const char *const types[] = {
        [CASE_TYPE_OTHER] = "其他程序的", [CASE_TYPE_TRIAL] = "一审",
        [CASE_TYPE_APPEAL] = "二审",      [CASE_TYPE_ENFORCEMENT] = "执行",
        [CASE_TYPE_RESUMPTION] = "执行",  [CASE_TYPE_FREEZE] = "保全"};
    const struct case_number number = case_number_read(text);
    if (!number.is_known)
        return buf_add_str(doubts, "所填案号不完整，应有年份、法院代字、案件类型和序号；");
    if (number.is_several) return buf_add_str(doubts, "所填的是多个案号，每案只有一个；");
    if (!step_number_has_type(step, number.type))
        return buf_add_all(doubts, "所填的是", types[number.type], "案号；");
    return is_of_coming_year(&number, today)
               ? buf_addf(doubts, "所填案号的年份是 %d 年，尚未到来；", number.year)
               : GZ_OK;
}
