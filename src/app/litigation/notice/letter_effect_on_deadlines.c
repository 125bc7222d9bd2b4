#include "app/litigation/notice/letter_effect_on_deadlines.h"

#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/notice/debtor_letter_delivery_state.h"
#include "base/chinese_date.h"
#include "host/json_type_conversions.h"
#include "litigation/reference_data.h"
#include "litigation/suit_field_schema.h"

/* An absent date counts as infinitely far in the future. */
static int64_t days_until(struct date day, struct date today)
{
    return day.year == 0 ? INT32_MAX : date_to_days(day) - date_to_days(today);
}

static bool letter_kind_that_affects_deadline(const struct deadline   *deadline,
                                              enum debtor_letter_kind *out)
{
    if (deadline->code == LAST_DAY_CALL) *out = NOTICE_ACCELERATION;
    else if (deadline->code == LAST_DAY_LIMITATION) *out = NOTICE_DEMAND;
    else if (deadline->code == LAST_DAY_GUARANTEE ||
             deadline->code == LAST_DAY_GUARANTOR_LIMITATION)
        *out = NOTICE_GUARANTOR;
    else return false;
    return true;
}

/* Whether the deadline `deadline` ends the guarantee period of a guarantor whose guarantee is of
 * the type `mode` (general or joint). */
static bool is_deadline_for_guarantee_of_type(const struct loan_history            *history,
                                              const struct deadline                *deadline,
                                              enum loan_event_multiple_choice_value mode)
{
    return deadline->code == LAST_DAY_GUARANTEE &&
           loan_history_party_by_key(history, deadline->party)->mode == mode;
}

bool find_letter_kind_to_meet_deadline(const struct loan_history *history,
                                       const struct deadline *deadline, struct date today,
                                       enum debtor_letter_kind *out)
{
    return letter_kind_that_affects_deadline(deadline, out) &&
           days_until(deadline->from, today) <= 0 && days_until(deadline->last, today) >= 0 &&
           !is_deadline_for_guarantee_of_type(history, deadline, GUARANTEE_MODE_GENERAL);
}

bool letter_affects_deadline(const json_t *letter, const struct deadline *deadline)
{
    enum debtor_letter_kind kind;
    if (!letter_kind_that_affects_deadline(deadline, &kind) ||
        kind != debtor_letter_kind_of_json(letter))
        return false;
    if (kind == NOTICE_ACCELERATION) return json_member_bool(letter, "is_borrower");
    return kind == NOTICE_DEMAND || json_member_is(letter, "party", deadline->party) ||
           json_member_is(letter, "to", deadline->party_label);
}

/* Returns the deadline that the letter affects, or &deadline_blank. The deadlines are sorted by
 * date; if several loan notes have one, the first that has not expired is chosen. */
static const struct deadline *find_deadline_affected_by_letter(const struct deadline_rows *rows,
                                                               const json_t               *letter,
                                                               struct date                 today)
{
    const struct deadline *found = &deadline_blank;
    POOL_EACH(row, *rows) {
        if (!letter_affects_deadline(letter, row)) continue;
        if (days_until(row->last, today) >= 0) return row;
        found = row;
    }
    return found;
}

static enum gz_err append_date_between_texts(const char *prefix, struct date day,
                                             const char *suffix, struct buf *out)
{
    TRY(buf_add_str(out, prefix));
    TRY(date_append_in_chinese(day, out));
    return buf_add_all(out, reference_data_holiday_note(day), suffix);
}

/* --- the effect that a letter would have if delivered ----------------------------------------- */

static enum gz_err describe_effect_of_acceleration_notice(const json_t *letter, struct buf *out)
{
    if (json_member_bool(letter, "is_borrower"))
        return buf_add_str(
            out, "全部本金于送达之日到期，次日即可起草诉讼。有保证人的，保证期间也自该日起算。");
    return buf_add_all(out, "提前到期自", json_member_str(letter, "borrower"),
                       "收到通知之日起算；本通知仅用于告知该收件人。");
}

/* Appends a sentence on how delivering the letter affects the limitation period. `current` is that
 * deadline without the letter, and `if_delivered` the deadline if the letter arrived today. */
static enum gz_err describe_effect_on_limitation_period(const struct deadline *current,
                                                        const struct deadline *if_delivered,
                                                        struct date today, struct buf *out)
{
    if (days_until(current->from, today) > 0)
        return append_date_between_texts("诉讼时效自", current->from,
                                         "起算。本通知是催收的证据，不会使本金提前到期。", out);
    if (days_until(current->last, today) < 0)
        return append_date_between_texts(
            "诉讼时效可能已于", current->last,
            "届满，仅凭送达未必能重新起算：请其书面同意继续履行，再在贷款详情页登记其承诺。", out);
    return append_date_between_texts("诉讼时效自送达之日重新起算：如今日送达，则至",
                                     if_delivered->last, "。", out);
}

static enum gz_err describe_effect_on_guarantee_period(const struct loan_history *history,
                                                       const struct deadline     *now,
                                                       struct date today, struct buf *out)
{
    if (is_deadline_for_guarantee_of_type(history, now, GUARANTEE_MODE_GENERAL))
        return append_date_between_texts("收件人为一般保证人，本通知不能维持其保证责任：须在",
                                         now->last, "前起诉借款人。", out);
    if (days_until(now->from, today) > 0)
        return append_date_between_texts(
            "保证期间自", now->from,
            "起算，此前送达的通知不能维持其保证责任：请先宣布提前到期，或届时再寄送。", out);
    if (days_until(now->last, today) < 0)
        return append_date_between_texts("保证期间可能已于", now->last,
                                         "届满：届满后送达的通知，即使保证人签收也不恢复保证责任。",
                                         out);
    if (is_deadline_for_guarantee_of_type(history, now, GUARANTEE_MODE_JOINT))
        return append_date_between_texts("", now->last, "前送达，即属在保证期间内主张保证责任。",
                                         out);
    return append_date_between_texts(
        "保证方式无记录，请补填。属连带责任保证的，", now->last,
        "前送达即属在保证期间内主张；属一般保证的，须在该日前起诉借款人。", out);
}

/* After a judgment, a demand for payment restarts the period for enforcement. LAW 民事诉讼法#250 */
static enum gz_err describe_effect_on_enforcement_deadline(const struct deadline_rows *rows,
                                                           const struct deadline_rows *later,
                                                           struct date today, struct buf *out)
{
    const struct deadline *now = deadline_rows_find(rows, LAST_DAY_ENFORCE, NULL);
    const struct deadline *then = deadline_rows_find(later, LAST_DAY_ENFORCE, NULL);
    if (now == NULL || then == NULL ||
        days_until(then->last, today) <= days_until(now->last, today))
        return buf_add_str(out, "当前没有期限取决于本通知；本通知是催收的证据。");
    return append_date_between_texts("申请执行期间自送达之日重新起算：如今日送达，则至", then->last,
                                     "。", out);
}

enum gz_err describe_effect_if_letter_delivered(const struct loan_history *history,
                                                const json_t *letter, struct date today,
                                                struct date *due, struct buf *out)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0}, later = {0};

    const char             *key = letter_addressee_key(history, letter);
    const struct loan_event demand = {
        EVENT_DEMAND, today, .party = bytes_str(key == NULL ? "" : key), .is_delivered = true};
    enum debtor_letter_kind kind;
    TRY(deadline_rows_calculate(history, today, NULL, &rows));
    TRY(deadline_rows_calculate(history, today, &demand, &later));
    const struct deadline *now = find_deadline_affected_by_letter(&rows, letter, today);
    const struct deadline *then = find_deadline_affected_by_letter(&later, letter, today);
    *due = find_letter_kind_to_meet_deadline(history, now, today, &kind) ? now->last
                                                                         : (struct date){0};
    if (debtor_letter_kind_of_json(letter) == NOTICE_ACCELERATION)
        return describe_effect_of_acceleration_notice(letter, out);
    if (now == &deadline_blank)
        return describe_effect_on_enforcement_deadline(&rows, &later, today, out);
    if (now->code != LAST_DAY_GUARANTEE)
        return describe_effect_on_limitation_period(now, then, today, out);
    return describe_effect_on_guarantee_period(history, now, today, out);
}

/* --- the effect of a letter that was delivered ------------------------------------------------ */

enum gz_err describe_effect_of_delivered_letter(const struct loan_history *history,
                                                const json_t *letter, struct date today,
                                                struct buf *out)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    if (debtor_letter_kind_of_json(letter) == NOTICE_ACCELERATION)
        return describe_effect_of_acceleration_notice(letter, out);
    TRY(deadline_rows_calculate(history, today, NULL, &rows));
    const struct deadline *row = find_deadline_affected_by_letter(&rows, letter, today);
    if (row == &deadline_blank) return buf_add_str(out, "通知和回执已存证。");
    /* Each loan note has its own guarantee period. One that the letter has not met comes first. */
    POOL_EACH(other, rows)
        if (row->code != LAST_DAY_GUARANTEE && other->code == LAST_DAY_GUARANTEE &&
            letter_affects_deadline(letter, other))
            row = other;
    if (row->code == LAST_DAY_GUARANTEE)
        TRY(buf_add_str(out, "仅凭本通知，尚不能确认其保证责任得以维持。"));
    if (row->code == LAST_DAY_GUARANTOR_LIMITATION)
        TRY(buf_add_str(out, "已在保证期间内主张保证责任。"));
    TRY(deadline_describe(row, out));
    return buf_add_str(out, "。");
}
