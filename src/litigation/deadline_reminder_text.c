#include "litigation/deadline_reminder_text.h"

#include <stdlib.h>

#include "base/chinese_date.h"

enum { CLOSING_LINE_MAX = 64 }; /* bytes reserved for the reminder's last line, without its URL */

static int compare_lines_by_due_date(const void *left, const void *right)
{
    const struct reminder_message_deadline *a = left, *b = right;
    const int64_t days = date_to_days(a->due_on) - date_to_days(b->due_on);
    if (days != 0) return days < 0 ? -1 : 1;
    const int loans = strcmp(a->loan_id, b->loan_id);
    return loans != 0 ? loans : strcmp(a->code, b->code);
}

static int64_t days_until_deadline(const struct deadline_reminder_message *d,
                                   const struct reminder_message_deadline *l)
{
    return date_to_days(l->due_on) - date_to_days(d->today);
}

static enum gz_err append_deadline_line(const struct deadline_reminder_message *d,
                                        const struct reminder_message_deadline *l, struct buf *out)
{
    const int64_t left = days_until_deadline(d, l);
    const bool    is_suit = l->suit_reference[0] != 0;
    if (l->is_uncalculated)
        return buf_add_all(out, "\n贷款 ", l->loan_id[0] != 0 ? l->loan_id : "编号不详", "：",
                           l->label, "（请于今日人工核对，见“全部期限”）\n");
    TRY(buf_addf(out, "\n%s %s：%s，%s", is_suit ? "诉讼" : "贷款",
                 is_suit ? l->suit_reference : l->loan_id, l->label,
                 date_in_chinese(l->due_on).text));
    if (left < 0) TRY(buf_add_str(out, "（已过期，请决定处理方式）"));
    else if (left == 0) TRY(buf_add_str(out, "（今日到期）"));
    else if (l->reason == REMINDER_UNSEEN) TRY(buf_addf(out, "（还有 %d 天）", (int)left));
    else TRY(buf_add_str(out, "（明日起为休息日，请今日办理）"));
    if (l->advice != NULL) TRY(buf_add_all(out, "。", l->advice));
    if (is_suit) return buf_add_all(out, "\n", d->web_ui_url, "/suits/", l->suit_reference, "\n");
    return buf_add_all(out, "\n", d->web_ui_url, "/loans/", l->loan_id, "?right=", l->code, "\n");
}

static enum gz_err write_reminder_subject(const struct deadline_reminder_message *d,
                                          struct buf                             *out)
{
    size_t urgent = 0;
    for (size_t i = 0; i < d->lines_n; i++)
        urgent +=
            d->lines[i].reason != REMINDER_UNSEEN || days_until_deadline(d, &d->lines[i]) == 0;
    TRY(buf_addf(out, "固证：%zu 项期限待办", d->lines_n));
    return urgent == 0 ? GZ_OK : buf_addf(out, "，%zu 项须今日办理", urgent);
}

enum gz_err reminder_message_write(const struct deadline_reminder_message *d, struct buf *subject,
                                   struct buf *text)
{
    assert(d->lines_n > 0);
    const size_t closing = strlen(d->web_ui_url) + CLOSING_LINE_MAX;
    size_t       past = 0, written = 0;
    qsort(d->lines, d->lines_n, sizeof *d->lines, compare_lines_by_due_date);
    while (past < d->lines_n && days_until_deadline(d, &d->lines[past]) < 0) past++;
    TRY(write_reminder_subject(d, subject));
    TRY(buf_add(text, buf_bytes(subject)));
    TRY(buf_add_byte(text, '\n'));
    for (; written < d->lines_n; written++) {
        const size_t before = text->n;
        TRY(append_deadline_line(d, &d->lines[(past + written) % d->lines_n], text));
        if (text->n + closing <= d->size_max) continue;
        text->n = before;
        break;
    }
    TRY(buf_add_byte(text, '\n'));
    if (written < d->lines_n) TRY(buf_addf(text, "另有 %zu 项。", d->lines_n - written));
    return buf_add_all(text, "全部期限：", d->web_ui_url, "/today\n");
}
