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

static bool is_before(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

bool fixing_kind_is_closing_balance(struct bytes kind)
{
    return bytes_eq(kind, BYTES_LIT("loan.balance"));
}

int64_t fixing_days(const struct fixing *f)
{
    if (!date_is_present(f->fixed)) return -1;
    if (f->is_made) return longest_delay_of_sources(f);
    if (!date_is_present(f->happened)) return -1;
    const int64_t days = date_to_days(f->fixed) - date_to_days(f->happened);
    return f->is_closing_balance && days == 1 ? 0 : days;
}

static bool is_on_time_next_day(const struct fixing *f)
{
    return !f->is_made && fixing_days(f) == 0 && is_before(f->happened, f->fixed);
}

/* A record of unknown delay leaves the exhibit unchecked, unless it is imported: a sheet need not
 * say when a plan was made. */
static void add_source_record(struct fixing *exhibit, const struct fixing *record)
{
    const int64_t days = fixing_days(record);
    exhibit->basis.records++;
    exhibit->is_imported |= record->is_imported;
    exhibit->is_self_signed |= record->is_self_signed;
    if (days < 0) {
        exhibit->basis.is_checked &= record->is_imported;
        return;
    }
    exhibit->basis.at_once += days == 0;
    exhibit->basis.next_day += is_on_time_next_day(record);
    if (days > exhibit->basis.days) exhibit->basis.days = days;
    if (!date_is_present(exhibit->basis.since) || is_before(record->fixed, exhibit->basis.since))
        exhibit->basis.since = record->fixed;
}

/* A paper is as old as its first scan, and is recorded with its last. */
static void date_by_scan(struct fixing *binding, const struct fixing *scan)
{
    if (date_is_present(scan->happened) &&
        (!date_is_present(binding->happened) || is_before(scan->happened, binding->happened)))
        binding->happened = scan->happened;
    if (date_is_present(scan->fixed) &&
        (!date_is_present(binding->scans_fixed) || is_before(binding->scans_fixed, scan->fixed)))
        binding->scans_fixed = scan->fixed;
}

struct fixing fixing_of_exhibit(const struct fixing *own, const struct exhibit_basis *basis)
{
    struct fixing f = {.fixed = own->fixed,
                       .is_made = true,
                       .is_self_signed = own->is_self_signed,
                       .basis.is_checked = basis->is_whole};
    for (size_t i = 0; i < basis->records_n; i++) add_source_record(&f, &basis->records[i]);
    if (basis->form == EXHIBIT_PRINTED || !basis->is_whole || basis->records_n == 0) return f;
    for (size_t i = 0; i < basis->records_n; i++) date_by_scan(&f, &basis->records[i]);
    /* A binding proves only its own day, unless its reader can compare it with dated scans. */
    struct fixing paper = {
        .fixed = f.fixed, .is_self_signed = f.is_self_signed, .is_imported = f.is_imported};
    if (f.is_imported || f.basis.is_checked) paper.happened = f.happened;
    if (f.is_imported || !f.basis.is_checked) return paper;
    paper.scans_fixed = f.scans_fixed;
    f.is_bound = true;
    return basis->form == EXHIBIT_BOUND ? f : paper;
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
    if (dates->is_made && days != 0) return "原始记录存在延迟存证";
    if (dates->is_made) return dates->basis.next_day > 0 ? "原始记录按时存证" : "原始记录当日存证";
    if (!date_is_present(dates->happened)) return "发生时间未载明";
    if (days < 0) return "发生日期存疑";
    if (days == 0) return is_on_time_next_day(dates) ? "次日存证" : "当日存证";
    if (date_is_present(dates->scans_fixed)) return "合订本未附扫描件";
    (void)snprintf(out, DELAY_LABEL_SIZE, "延迟 %lld 天存证", (long long)days);
    return out;
}

static enum gz_err describe_recording_delay_of_sources(const struct fixing *dates, struct buf *out)
{
    const int64_t            days = fixing_days(dates);
    const unsigned long long all = dates->basis.records, late = all - dates->basis.at_once;
    if (dates->is_bound) TRY(date_append_in_chinese(dates->happened, out));
    TRY(buf_add_str(out, dates->is_bound ? "形成，" : "为起诉制作，"));
    TRY(date_append_in_chinese(dates->fixed, out));
    if (dates->is_bound) TRY(buf_add_str(out, "合订并"));
    if (!fixing_has_checked_basis(dates)) return buf_add_str(out, "存证。所依据的原始记录未核对。");
    if (dates->is_imported)
        return buf_addf(out, "存证。所依据的 %llu 条记录含事后导入的记录；无法证明存证前是否改动。",
                        all);
    if (days == 0 && dates->basis.next_day > 0)
        return buf_addf(
            out, "存证。所依据的 %llu 条原始记录均按时存证，其中 %llu 条日终余额于次日存证。", all,
            (unsigned long long)dates->basis.next_day);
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
    if (is_on_time_next_day(f)) return buf_add_str(out, "的日终余额，于次日按时存证。");
    if (days == 0) return buf_add_str(out, "形成，当日存证。");
    if (date_is_present(f->scans_fixed))
        return buf_add_all(out, "形成，扫描件于", date_in_chinese(f->scans_fixed).text,
                           "存证，合订本于", date_in_chinese(f->fixed).text,
                           "存证；未附扫描件，无法证明合订前是否改动。");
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
