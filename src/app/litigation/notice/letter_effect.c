#include "app/litigation/notice/letter_effect.h"

#include <string.h>

#include "app/litigation/deadline/deadline_rows.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/notice/letter_text.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/suit_fact.h"

/* A day that a row lacks is no end. */
static int64_t days_until(const json_t *row, const char *member, struct date today)
{
    const struct date day = json_member_date(row, member);
    return day.year == 0 ? INT32_MAX : date_to_days(day) - date_to_days(today);
}

static bool kind_for_row(const json_t *row, enum notice_kind *out)
{
    if (json_member_is(row, "code", "call")) *out = NOTICE_CALL;
    else if (json_member_is(row, "code", "limitation")) *out = NOTICE_DEMAND;
    else if (json_member_is(row, "code", "guarantee") ||
             json_member_is(row, "code", "guarantor_limitation"))
        *out = NOTICE_GUARANTOR;
    else return false;
    return true;
}

/* Is the row that of a guarantee with this mode? */
static bool has_guarantee_mode(const struct loan_history *history, const json_t *row,
                               enum event_choice mode)
{
    return json_member_is(row, "code", "guarantee") &&
           loan_history_party_at(history, json_member_str(row, "party"))->mode == mode;
}

bool letter_saves_row(const struct loan_history *history, const json_t *row, struct date today,
                      enum notice_kind *out)
{
    return kind_for_row(row, out) && days_until(row, "from", today) <= 0 &&
           days_until(row, "last", today) >= 0 && !has_guarantee_mode(history, row, MODE_GENERAL);
}

bool letter_is_about_row(const json_t *letter, const json_t *row)
{
    enum notice_kind kind;
    if (!kind_for_row(row, &kind) || kind != letter_kind(letter)) return false;
    if (kind == NOTICE_CALL) return json_member_flag(letter, "is_borrower");
    return kind == NOTICE_DEMAND ||
           json_member_is(row, "party", json_member_str(letter, "party")) ||
           json_member_is(row, "party_name", json_member_str(letter, "to"));
}

/* Rows come by their last day. Of several notes the first that can still be saved counts. */
static const json_t *row_of_letter(const json_t *rows, const json_t *letter, struct date today)
{
    const json_t *found = NULL;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (!letter_is_about_row(letter, row)) continue;
        if (days_until(row, "last", today) >= 0) return row;
        found = row;
    }
    return found;
}

static enum gz_err say_with_day(const char *before, const json_t *row, const char *member,
                                const char *after, struct buf *out)
{
    TRY(buf_add_str(out, before));
    TRY(fact_add_date(json_member_date(row, member), out));
    return buf_add_str(out, after);
}

/* --- before it arrives ------------------------------------------------------------------------ */

static enum gz_err say_call(const json_t *letter, struct buf *out)
{
    if (json_member_flag(letter, "is_borrower"))
        return buf_add_str(
            out, "全部本金于送达之日到期，次日即可起草诉讼。有保证人的，保证期间也自该日起算。");
    return buf_add_all(out, "提前到期自", json_member_str(letter, "borrower"),
                       "收到通知之日起算；本通知仅用于告知该收件人。");
}

/* now, then: the row without the letter, and if it arrived today. */
static enum gz_err say_limitation(const json_t *now, const json_t *then, struct date today,
                                  struct buf *out)
{
    if (days_until(now, "from", today) > 0)
        return say_with_day("诉讼时效自", now, "from",
                            "起算。本通知是催收的证据，不会使本金提前到期。", out);
    if (days_until(now, "last", today) < 0)
        return say_with_day(
            "诉讼时效可能已于", now, "last",
            "届满，仅凭送达未必能重新起算：请其书面同意继续履行，再在贷款详情页登记其承诺。", out);
    return say_with_day("诉讼时效自送达之日重新起算：如今日送达，则至", then, "last", "。", out);
}

static enum gz_err say_guarantee(const struct loan_history *history, const json_t *now,
                                 struct date today, struct buf *out)
{
    if (has_guarantee_mode(history, now, MODE_GENERAL))
        return say_with_day("收件人为一般保证人，本通知不能维持其保证责任：须在", now, "last",
                            "前起诉借款人。", out);
    if (days_until(now, "from", today) > 0)
        return say_with_day(
            "保证期间自", now, "from",
            "起算，此前送达的通知不能维持其保证责任：请先宣布提前到期，或届时再寄送。", out);
    if (days_until(now, "last", today) < 0)
        return say_with_day("保证期间可能已于", now, "last",
                            "届满：届满后送达的通知，即使保证人签收也不恢复保证责任。", out);
    if (has_guarantee_mode(history, now, MODE_JOINT))
        return say_with_day("", now, "last", "前送达，即属在保证期间内主张保证责任。", out);
    return say_with_day("保证方式无记录，请补填。属连带责任保证的，", now, "last",
                        "前送达即属在保证期间内主张；属一般保证的，须在该日前起诉借款人。", out);
}

static const json_t *find_enforcement_row(const json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++)
        if (json_member_is(json_array_get(rows, i), "code", "enforce"))
            return json_array_get(rows, i);
    return NULL;
}

/* After a judgment a demand interrupts the period for enforcement. LAW 民事诉讼法#250 */
static enum gz_err say_enforcement(const json_t *rows, const json_t *later, struct date today,
                                   struct buf *out)
{
    const json_t *then = find_enforcement_row(later);
    if (then == NULL ||
        days_until(then, "last", today) <= days_until(find_enforcement_row(rows), "last", today))
        return buf_add_str(out, "当前没有期限取决于本通知；本通知是催收的证据。");
    return say_with_day("申请执行期间自送达之日重新起算：如今日送达，则至", then, "last", "。",
                        out);
}

static enum gz_err rows_if_arrived(const struct loan_history *history, const json_t *letter,
                                   struct date today, json_t **out)
{
    const char             *key = loan_history_party(history, json_member_bytes(letter, "to"));
    const struct loan_event demand = {EVENT_DEMAND, today,
                                      .party = bytes_str(key == NULL ? "" : key), .is_sure = true};
    return deadline_rows_of(history, today, &demand, out);
}

enum gz_err letter_effect_to_come(const struct loan_history *history, const json_t *letter,
                                  struct date today, struct date *due, struct buf *out)
{
    DEFER(json_unref) json_t *rows = NULL, *later = NULL;
    enum notice_kind          kind;
    TRY(deadline_rows_of(history, today, NULL, &rows));
    TRY(rows_if_arrived(history, letter, today, &later));
    const json_t *now = row_of_letter(rows, letter, today);
    const json_t *then = row_of_letter(later, letter, today);
    *due = letter_saves_row(history, now, today, &kind) ? json_member_date(now, "last")
                                                        : (struct date){0};
    if (letter_kind(letter) == NOTICE_CALL) return say_call(letter, out);
    if (now == NULL) return say_enforcement(rows, later, today, out);
    if (!json_member_is(now, "code", "guarantee")) return say_limitation(now, then, today, out);
    return say_guarantee(history, now, today, out);
}

/* --- afterwards ------------------------------------------------------------------------------- */

enum gz_err letter_effect_reached(const struct loan_history *history, const json_t *letter,
                                  struct date today, struct buf *out)
{
    DEFER(json_unref) json_t *rows = NULL;
    if (letter_kind(letter) == NOTICE_CALL) return say_call(letter, out);
    TRY(deadline_rows_of(history, today, NULL, &rows));
    const json_t *row = row_of_letter(rows, letter, today);
    if (row == NULL) return buf_add_str(out, "通知和回执已存证。");
    if (json_member_is(row, "code", "guarantee"))
        TRY(buf_add_str(out, "仅凭本通知，尚不能确认其保证责任得以维持。"));
    if (json_member_is(row, "code", "guarantor_limitation"))
        TRY(buf_add_str(out, "已在保证期间内主张保证责任。"));
    return buf_add_all(out, json_member_str(row, "says"), "。");
}
