#include "litigation/fixing.h"

#include "base/beijing.h"
#include "base/chinese_date.h"
#include "core/self_signed.h"

#include <stdio.h>

static bool date_is_present(struct date d)
{
    return d.year != 0;
}

bool fixing_has_checked_basis(const struct fixing *f)
{
    return f->basis.is_checked && f->basis.records > 0;
}

static int64_t longest_delay_of_sources(const struct fixing *f)
{
    const bool may_be_undated = f->is_imported && f->basis.days == 0;
    return fixing_has_checked_basis(f) && !may_be_undated ? f->basis.days : -1;
}

int64_t fixing_days(const struct fixing *f)
{
    if (!date_is_present(f->fixed)) return -1;
    if (f->is_made) return longest_delay_of_sources(f);
    return date_is_present(f->happened) ? date_to_days(f->fixed) - date_to_days(f->happened) : -1;
}

void add_source_record_to_delay_statistics(struct fixing *document, const struct fixing *record)
{
    const int64_t days = fixing_days(record);
    document->basis.records++;
    document->is_imported |= record->is_imported;
    if (days < 0) {
        document->basis.is_checked &= record->is_imported;
        return;
    }
    document->basis.at_once += days == 0;
    if (days > document->basis.days) document->basis.days = days;
    if (!date_is_present(document->basis.since) ||
        date_to_days(record->fixed) < date_to_days(document->basis.since))
        document->basis.since = record->fixed;
}

bool recording_delay_is_late(const struct fixing *dates)
{
    return fixing_days(dates) > RECORDING_LATE_DAYS;
}

const char *recording_delay_status_colour(const struct fixing *dates)
{
    const int64_t days = fixing_days(dates);
    if (dates->is_imported && date_is_present(dates->fixed)) return "warn";
    if (days == 0) return dates->is_self_signed ? "wait" : "ok";
    const bool lacks_day = days < 0 && date_is_present(dates->fixed) && !dates->is_made;
    return lacks_day || recording_delay_is_late(dates) ? "warn" : "wait";
}

const char *recording_delay_short_label(const struct fixing *dates, char out[DELAY_LABEL_SIZE])
{
    const int64_t days = fixing_days(dates);
    if (!date_is_present(dates->fixed)) return "未存证";
    if (dates->is_made && !fixing_has_checked_basis(dates)) return "原始记录未核对";
    if (dates->is_imported) return dates->is_made ? "含导入的记录" : "事后导入";
    if (dates->is_self_signed && days == 0) return "自行存证";
    if (dates->is_made) return days == 0 ? "原始记录当日存证" : "原始记录存在延迟存证";
    if (!date_is_present(dates->happened)) return "发生时间未载明";
    if (days < 0) return "发生日期存疑";
    if (days == 0) return "当日存证";
    (void)snprintf(out, DELAY_LABEL_SIZE, "延迟 %lld 天存证", (long long)days);
    return out;
}

static enum gz_err describe_recording_delay_of_sources(const struct fixing *dates, struct buf *out)
{
    const int64_t            days = fixing_days(dates);
    const unsigned long long all = dates->basis.records, late = all - dates->basis.at_once;
    TRY(buf_add_str(out, "为起诉制作，"));
    TRY(date_append_in_chinese(dates->fixed, out));
    if (!fixing_has_checked_basis(dates)) return buf_add_str(out, "存证。所依据的原始记录未核对。");
    if (dates->is_imported)
        return buf_addf(out, "存证。所依据的 %llu 条记录含事后导入的记录；无法证明存证前是否改动。",
                        all);
    if (days == 0) return buf_addf(out, "存证。所依据的 %llu 条原始记录均于发生当日存证。", all);
    return buf_addf(out,
                    "存证。所依据的 %llu 条原始记录中，%llu 条延迟存证，最长延迟 %lld 天；"
                    "无法证明存证前是否改动。",
                    all, late, (long long)days);
}

static enum gz_err describe_recording_delay(const struct fixing *f, struct buf *out)
{
    static const char unproved[] = "；无法证明存证前是否改动。";
    const int64_t     days = fixing_days(f);
    if (!date_is_present(f->fixed))
        return buf_add_str(out, "该材料未存证，其形成时间和是否改动需以其他方式证明。");
    if (f->is_made) return describe_recording_delay_of_sources(f, out);
    if (days < 0) {
        TRY(buf_add_str(out, date_is_present(f->happened) ? "所载发生日期晚于存证日期。"
                                                          : "发生时间未载明。"));
        TRY(date_append_in_chinese(f->fixed, out));
        return buf_add_all(out, "存证", unproved);
    }
    TRY(date_append_in_chinese(f->happened, out));
    if (days == 0) return buf_add_str(out, "形成，当日存证。");
    TRY(buf_addf(out, "形成，延迟 %lld 天，于", (long long)days));
    if (f->fixed.year != f->happened.year) TRY(buf_addf(out, "%d年", f->fixed.year));
    return buf_addf(out, "%d月%d日存证%s", f->fixed.month, f->fixed.day, unproved);
}

enum gz_err fixing_add_sentence(const struct fixing *f, struct buf *out)
{
    TRY(describe_recording_delay(f, out));
    return f->is_self_signed ? buf_add_str(out, SELF_SIGNED_LABEL "。") : GZ_OK;
}

struct time fixing_latest_time(struct date day)
{
    return beijing_midnight(date_of_days(date_to_days(day) + 1));
}
