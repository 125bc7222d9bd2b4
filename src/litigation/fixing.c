#include "litigation/fixing.h"

#include <stdio.h>

static bool is_known_day(struct date d)
{
    return d.year != 0;
}

int64_t fixing_days(const struct fixing *f)
{
    if (!is_known_day(f->fixed)) return -1;
    if (f->is_made) return f->basis.is_checked && f->basis.records > 0 ? f->basis.days : -1;
    return is_known_day(f->happened) ? date_to_days(f->fixed) - date_to_days(f->happened) : -1;
}

void fixing_add_record(struct fixing *paper, const struct fixing *record)
{
    const int64_t days = fixing_days(record);
    paper->basis.records++;
    if (days < 0) {
        paper->basis.is_checked = false;
        return;
    }
    paper->basis.at_once += days == 0;
    if (days > paper->basis.days) paper->basis.days = days;
    if (!is_known_day(paper->basis.since) ||
        date_to_days(record->fixed) < date_to_days(paper->basis.since))
        paper->basis.since = record->fixed;
}

bool fixing_is_late(const struct fixing *f)
{
    return fixing_days(f) > FIXING_LATE_DAYS;
}

const char *fixing_tone(const struct fixing *f)
{
    const int64_t days = fixing_days(f);
    if (days == 0) return "ok";
    const bool lacks_day = days < 0 && is_known_day(f->fixed) && !f->is_made;
    return lacks_day || fixing_is_late(f) ? "warn" : "wait";
}

const char *fixing_short(const struct fixing *f, char out[FIXING_SHORT_SIZE])
{
    const int64_t days = fixing_days(f);
    if (!is_known_day(f->fixed)) return "没有固定";
    if (f->is_made && days < 0) return "依据没有核对";
    if (f->is_made) return days == 0 ? "依据当天固定" : "依据有晚的";
    if (!is_known_day(f->happened)) return "何时发生没有说明";
    if (days < 0) return "发生日期有疑问";
    if (days == 0) return "当天固定";
    (void)snprintf(out, FIXING_SHORT_SIZE, "%lld 天后才固定", (long long)days);
    return out;
}

enum gz_err fixing_add_day(struct date d, struct buf *out)
{
    return buf_addf(out, "%d年%d月%d日", d.year, d.month, d.day);
}

static enum gz_err add_basis_sentence(const struct fixing *f, struct buf *out)
{
    const int64_t            days = fixing_days(f);
    const unsigned long long all = f->basis.records, late = all - f->basis.at_once;
    TRY(buf_add_str(out, "为起诉制作，"));
    TRY(fixing_add_day(f->fixed, out));
    if (days < 0) return buf_add_str(out, "固定。它依据的记录没有核对。");
    if (days == 0) return buf_addf(out, "固定。它依据的 %llu 条记录，都在发生当天就固定了。", all);
    return buf_addf(out,
                    "固定。它依据的 %llu 条记录，有 %llu 条固定得晚，最多晚了 %lld 天；"
                    "在那以前有没有改过，不能证明。",
                    all, late, (long long)days);
}

enum gz_err fixing_add_sentence(const struct fixing *f, struct buf *out)
{
    static const char unproved[] = "；在这以前有没有改过，不能证明。";
    const int64_t     days = fixing_days(f);
    if (!is_known_day(f->fixed))
        return buf_add_str(out, "这份没有固定过。什么时候有的、有没有改过，要用别的办法证明。");
    if (f->is_made) return add_basis_sentence(f, out);
    if (days < 0) {
        TRY(buf_add_str(out, is_known_day(f->happened) ? "所记的发生日期在固定以后。"
                                                       : "何时发生没有说明。"));
        TRY(fixing_add_day(f->fixed, out));
        return buf_add_all(out, "固定", unproved);
    }
    TRY(fixing_add_day(f->happened, out));
    if (days == 0) return buf_add_str(out, "形成，当天固定。");
    TRY(buf_addf(out, "形成，过了 %lld 天，", (long long)days));
    if (f->fixed.year != f->happened.year) TRY(buf_addf(out, "%d年", f->fixed.year));
    return buf_addf(out, "%d月%d日才固定%s", f->fixed.month, f->fixed.day, unproved);
}
