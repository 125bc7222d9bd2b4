#include "litigation/loan_chain.h"

#include <inttypes.h>

#include "base/chinese_date.h"
#include "base/text.h"

/* --- writing and parsing the bank's list of a loan's newest records --------------------------- */

enum gz_err tally_line_append(const struct tally_line *m, struct buf *lines)
{
    char fingerprint[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(m->fingerprint.b), fingerprint);
    return buf_addf(lines, "%s%s %" PRIu64 " %s", lines->n > 0 ? "\n" : "", m->group_id, m->seq,
                    fingerprint);
}

static struct bytes pop_text_until_separator(struct bytes *rest, uint8_t separator)
{
    const size_t       end = bytes_find(*rest, separator);
    const struct bytes head = bytes_slice(*rest, 0, end);
    *rest = bytes_slice(*rest, end + (end < rest->n), rest->n);
    return head;
}

enum gz_err tally_line_take(struct bytes *lines, struct tally_line *out)
{
    if (lines->n == 0) return GZ_MISSING;
    struct bytes       line = pop_text_until_separator(lines, '\n');
    const struct bytes handle = pop_text_until_separator(&line, ' '),
                       seq = pop_text_until_separator(&line, ' ');
    struct tally_line  m = {0};
    if (handle.n != ENTRY_MATTER_SIZE || !text_is_plain(handle)) return GZ_MALFORMED;
    memcpy(m.group_id, handle.p, handle.n);
    TRY(text_to_u64(seq, INT64_MAX, &m.seq));
    TRY(text_from_hex(line, m.fingerprint.b, HASH_SIZE));
    *out = m;
    return GZ_OK;
}

/* --- naming and describing the verdict on whether a loan's records are complete --------------- */

static const char *const result_names[CHAIN_RESULTS] = {
    [CHAIN_NONE] = "none",   [CHAIN_CONTRADICTED] = "contradicted",
    [CHAIN_GAP] = "gap",     [CHAIN_WITHHELD] = "withheld",
    [CHAIN_STALE] = "stale", [CHAIN_COMPLETE] = "whole",
};

const char *completeness_verdict_name(enum loan_records_completeness_verdict r)
{
    return result_names[r];
}

enum gz_err completeness_verdict_decode(struct bytes                            name,
                                        enum loan_records_completeness_verdict *out)
{
    for (enum loan_records_completeness_verdict r = CHAIN_NONE; r < CHAIN_RESULTS; r++)
        if (bytes_eq(name, bytes_str(result_names[r]))) {
            *out = r;
            return GZ_OK;
        }
    return GZ_MALFORMED;
}

bool verdict_says_loan_records_are_faulty(enum loan_records_completeness_verdict verdict)
{
    return verdict == CHAIN_CONTRADICTED || verdict == CHAIN_GAP || verdict == CHAIN_WITHHELD;
}

bool verdict_says_loan_records_have_no_gap(enum loan_records_completeness_verdict r)
{
    return r == CHAIN_STALE || r == CHAIN_COMPLETE;
}

void extend_unverified_period_to_default_date(struct loan_records_completeness *s,
                                              struct date                       default_on)
{
    if (s->default_on.year == 0) return;
    struct date to =
        date_to_days(s->as_of) < date_to_days(s->default_on) ? s->as_of : s->default_on;
    if (date_to_days(to) - date_to_days(default_on) <= CHAIN_QUIET_DAYS_MAX) return;
    const bool adjoins =
        s->periods_n > 0 && date_to_days(s->periods_without_records[0].from) == date_to_days(to);
    if (adjoins || s->periods_n == CHAIN_PERIODS_MAX) to = s->periods_without_records[0].to;
    else
        memmove(s->periods_without_records + 1, s->periods_without_records,
                s->periods_n++ * sizeof *s->periods_without_records);
    s->periods_without_records[0] = (struct period_without_records){
        default_on, to, (int)(date_to_days(to) - date_to_days(default_on))};
    s->default_on = default_on;
}

void loan_chain_uncover_until(struct loan_records_completeness *s, struct date last)
{
    struct date from = s->as_of;
    if (from.year == 0 || date_to_days(last) <= date_to_days(from)) return;
    for (; s->periods_n > 0; s->periods_n--) {
        const struct period_without_records *p = &s->periods_without_records[s->periods_n - 1];
        if (s->periods_n < CHAIN_PERIODS_MAX && date_to_days(p->to) <= date_to_days(from)) break;
        if (date_to_days(p->from) < date_to_days(from)) from = p->from;
        if (date_to_days(p->to) > date_to_days(last)) last = p->to;
    }
    s->periods_without_records[s->periods_n++] =
        (struct period_without_records){from, last, (int)(date_to_days(last) - date_to_days(from))};
}

bool loan_records_are_proved_complete(const struct loan_records_completeness *completeness)
{
    return completeness->verdict == CHAIN_COMPLETE && completeness->periods_n == 0;
}

/* Appends the ranges of missing or undisclosed record numbers as Chinese text, such as
 * 第3、7至9条记录 (records 3 and 7 to 9). */
static enum gz_err append_record_number_ranges(const struct loan_records_completeness *s,
                                               struct buf                             *out)
{
    uint64_t listed = 0;
    for (size_t i = 0; i < s->ranges_n; i++) {
        const struct record_number_range *span = &s->affected_ranges[i];
        const bool is_first = i == 0 || span[-1].group_number != span->group_number;
        if (i > 0) TRY(buf_add_str(out, is_first ? "条、" : "、"));
        if (is_first && span->group_number > 0)
            TRY(buf_addf(out, "并入的第%zu组", span->group_number));
        TRY(buf_addf(out, "%s%" PRIu64, is_first ? "第" : "", span->from));
        if (span->to > span->from) TRY(buf_addf(out, "至%" PRIu64, span->to));
        listed += span->to - span->from + 1;
    }
    if (listed < s->records_in_ranges_n)
        return buf_addf(out, "条等%" PRIu64 "条记录", s->records_in_ranges_n);
    return buf_add_str(out, "条记录");
}

enum gz_err loan_records_completeness_append_text(const struct loan_records_completeness *s,
                                                  struct buf                             *out)
{
    const struct chinese_date as_of = date_in_chinese(s->as_of);
    switch (s->verdict) {
    case CHAIN_CONTRADICTED: return buf_add_str(out, "记录相互矛盾");
    case CHAIN_GAP:
        if (s->ranges_n == 0) return buf_add_str(out, "缺少清点记录");
        TRY(buf_add_str(out, "缺少"));
        return append_record_number_ranges(s, out);
    case CHAIN_WITHHELD:
        TRY(append_record_number_ranges(s, out));
        return buf_add_str(out, "未披露内容");
    case CHAIN_STALE: return buf_addf(out, "记录截至%s，此后未更新", as_of.text);
    case CHAIN_COMPLETE: return buf_addf(out, "截至%s记录连续，共%zu条", as_of.text, s->entries_n);
    default: return buf_add_str(out, "原告未提交全部记录");
    }
}
