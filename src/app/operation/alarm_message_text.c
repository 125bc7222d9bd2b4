#include "app/operation/alarm_message_text.h"

#include "compliance/user_roles.h"

enum { LAST_LINE_MAX = 64 /* bytes for a message's last line, without its URL */ };

#define COURT_COMMANDS                                                                             \
    "在受理平台的主机上用 guzheng alarm list 查看，用 guzheng alarm note 登记处理情况"

/* Appends the Chinese names of the staff roles in the bit mask, such as "运维岗、负责人" (operator,
 * manager). */
static enum gz_err append_role_labels(unsigned role_mask, struct buf *out)
{
    const char *joint = "";
    for (enum role r = ROLE_NOBODY; r < ROLES; r++) {
        if ((role_mask & 1U << r) == 0) continue;
        TRY(buf_add_all(out, joint, role_label(r)));
        joint = "、";
    }
    return GZ_OK;
}

static enum gz_err write_alarm_digest_entry(const struct alarm_digest_entry *line,
                                            const char *pages_url, struct buf *out)
{
    const struct alarm     *a = line->alarm;
    const struct alarm_row *row = alarm_row_of(a->code);
    TRY(buf_addf(out, "\n【%s】%s（%s%s%s）\n%s请", alarm_level_label(a->level), row->sentence,
                 row->code, a->subject[0] == 0 ? "" : " ", a->subject,
                 line->is_unacknowledged ? "尚无人处理。" : ""));
    TRY(append_role_labels(line->roles, out));
    TRY(buf_add_all(out, "办理：", row->remedy, "\n"));
    return pages_url == NULL ? GZ_OK
                             : buf_add_all(out, pages_url, "/alarms?code=", row->code, "\n");
}

static enum gz_err write_alarm_digest_footer(const char *pages_url, size_t omitted_alarms_n,
                                             struct buf *text)
{
    if (omitted_alarms_n > 0) TRY(buf_addf(text, "\n另有 %zu 项：", omitted_alarms_n));
    if (pages_url == NULL)
        return buf_add_all(text, omitted_alarms_n > 0 ? "" : "\n", COURT_COMMANDS "\n");
    return omitted_alarms_n > 0 ? buf_add_all(text, pages_url, "/alarms\n") : GZ_OK;
}

enum gz_err alarm_digest_write(const struct alarm_digest *d, struct buf *subject, struct buf *text)
{
    const struct alarm *first = d->lines[0].alarm;
    const bool          is_at_court = d->pages_url == NULL;
    const char         *title = is_at_court ? "固证告警（受理平台）" : "固证告警";
    const size_t        room =
        d->text_max - LAST_LINE_MAX - strlen(is_at_court ? COURT_COMMANDS : d->pages_url);
    TRY(buf_add_all(subject, title, "【", alarm_level_label(first->level), "】",
                    alarm_row_of(first->code)->sentence));
    if (d->lines_n > 1) TRY(buf_addf(subject, "，等 %zu 项", d->lines_n));
    TRY(buf_addf(text, "%s %zu 项\n", title, d->lines_n));
    for (size_t i = 0; i < d->lines_n; i++) {
        const size_t before = text->n;
        TRY(write_alarm_digest_entry(&d->lines[i], d->pages_url, text));
        if (text->n <= room) continue;
        text->n = before;
        return write_alarm_digest_footer(d->pages_url, d->lines_n - i, text);
    }
    return write_alarm_digest_footer(d->pages_url, 0, text);
}
