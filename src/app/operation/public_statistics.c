#include "app/operation/public_statistics.h"

#include <stdio.h>

#include "app/loan/verify_evidence.h"
#include "app/operation/record_operations_report.h"
#include "app/procedure/complaint_and_incident_statistics.h"
#include "base/beijing.h"
#include "compliance/hide_small_statistics_groups.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"
#include "store/operation/public_statistics.h"
#include "store/operation/metric_queries.h"

#define MONTH_NUMBER "month-"

enum { MONTHS_SHOWN = 12, MONTH_NAME_LENGTH = 7, MONTH_NUMBER_SIZE = 32 };

struct reporting_month {
    char        name[DATE_TEXT_SIZE];
    struct time from, to;
    bool        is_finished;
};

static struct date first_of_month(int months_since_year_0)
{
    return (struct date){months_since_year_0 / 12, months_since_year_0 % 12 + 1, 1};
}

static struct reporting_month reporting_month_n_months_ago(struct time now, int months_back)
{
    const struct date      today = date_in_beijing(now);
    const int              months = today.year * 12 + today.month - 1 - months_back;
    struct reporting_month m = {
        .from = beijing_midnight(first_of_month(months)),
        .to = months_back == 0 ? time_add_s(now, 1) : beijing_midnight(first_of_month(months + 1)),
        .is_finished = months_back > 0};
    (void)date_encode(first_of_month(months), m.name);
    m.name[MONTH_NAME_LENGTH] = 0;
    return m;
}

/* Returns the value, or NULL if it concerns fewer than five persons, whom it could identify. */
static json_t *json_number_unless_too_few_persons(int64_t person_count, int64_t value)
{
    bool is_hidden = false;
    (void)statistics_hide_small_groups(&person_count, 1, &is_hidden);
    return is_hidden ? NULL : json_integer(value);
}

static enum gz_err calculate_monthly_statistics(const struct bank *bank, struct db *db,
                                                const struct reporting_month *m, json_t **out)
{
    struct cosigned_record_counts        fixed;
    struct complaint_and_incident_totals f;
    TRY(compliance_statistics_compute(bank, db, m->from, m->to, &f));
    TRY(stats_count_cosigned_records(db, m->from, m->to, &fixed));
    /* The compensation paid to customers is shown only for a finished month, because a running
     * total would reveal each new payment. */
    json_t *paid =
        m->is_finished ? json_number_unless_too_few_persons(f.persons_paid, f.paid_fen) : NULL;
    *out = json_pack(
        "{ss sI sI so* so* so* so* sI sI}", "month", m->name, "records", (json_int_t)fixed.records,
        "within_minute", (json_int_t)fixed.within_minute, "grievances",
        json_number_unless_too_few_persons(f.complainants, f.grievances), "answered",
        json_number_unless_too_few_persons(f.persons_answered, f.answered), "answered_in_time",
        json_number_unless_too_few_persons(f.persons_answered, f.answered_in_time), "paid_fen",
        paid, "stopped_s", (json_int_t)f.business_stopped_s, "incidents", (json_int_t)f.incidents);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err copy_uuid_if_operations_report(void *uuid, const struct record *r)
{
    if (strcmp(r->kind, "operation.report") == 0) memcpy(uuid, r->uuid, sizeof r->uuid);
    return GZ_OK;
}

enum gz_err monthly_report_find_evidence_number(struct db *db, struct bytes month,
                                                char uuid[ENTRY_ID_SIZE + 1])
{
    char        number[MONTH_NUMBER_SIZE];
    struct date first;
    if (month.n != MONTH_NAME_LENGTH) return GZ_MISSING;
    (void)snprintf(number, sizeof number, "%.7s-01", (const char *)month.p);
    if (date_decode(bytes_str(number), &first) != GZ_OK) return GZ_MISSING;
    (void)snprintf(number, sizeof number, MONTH_NUMBER "%.7s", (const char *)month.p);
    uuid[0] = 0;
    TRY(search_by_event(db, BYTES_LIT("guzheng"), bytes_str(number), copy_uuid_if_operations_report,
                        uuid));
    return uuid[0] == 0 ? GZ_MISSING : GZ_OK;
}

static enum gz_err record_monthly_report_if_due(const struct bank *bank, struct db *db,
                                                const struct reporting_month *m, struct time now)
{
    DEFER(json_unref) json_t  *figures = NULL;
    DEFER(buf_fini) struct buf text = {0};
    char                       uuid[ENTRY_ID_SIZE + 1], number[MONTH_NUMBER_SIZE];
    const struct date          last_day = date_in_beijing(time_add_s(m->to, -1));
    struct date                reported;
    TRY(last_daily_report_date(db, last_day, &reported));
    if (date_to_days(reported) != date_to_days(last_day)) return GZ_MISSING;
    const enum gz_err e = monthly_report_find_evidence_number(db, bytes_str(m->name), uuid);
    if (e != GZ_MISSING) return e == GZ_OK ? GZ_MISSING : e;
    TRY(calculate_monthly_statistics(bank, db, m, &figures));
    TRY(json_add_text(figures, &text));
    (void)snprintf(number, sizeof number, MONTH_NUMBER "%s", m->name);
    const struct operation_report r = {number, "月报", "见报告", m->name, now, buf_bytes(&text)};
    return operation_report_record_on_chain(bank, db, &r);
}

enum gz_err monthly_report_store_next_as_evidence(const struct bank *bank, struct db *db,
                                                  struct time now)
{
    enum gz_err e = GZ_MISSING;
    for (int back = MONTHS_SHOWN; back > 0 && e == GZ_MISSING; back--) {
        const struct reporting_month m = reporting_month_n_months_ago(now, back);
        e = record_monthly_report_if_due(bank, db, &m, now);
    }
    return e;
}

/* Returns a month's statistics. A finished month is read from its recorded report, so that the web
 * page agrees with that report's certificate. */
static enum gz_err read_monthly_statistics(const struct bank *bank, struct db *db,
                                           const struct reporting_month *m, json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       uuid[ENTRY_ID_SIZE + 1];
    if (!m->is_finished) return calculate_monthly_statistics(bank, db, m, out);
    TRY(monthly_report_find_evidence_number(db, bytes_str(m->name), uuid));
    TRY(evidence_read_first_file(bank, db, bytes_str(uuid), &text));
    *out = json_parse(buf_bytes(&text));
    return json_object_set_new(*out, "record", json_string(uuid)) == 0 ? GZ_OK : GZ_CORRUPT;
}

enum gz_err public_statistics_encode(const struct bank *bank, struct db *db, struct time now,
                                     json_t **out)
{
    DEFER(json_unref) json_t      *months = json_array();
    struct account_and_suit_counts counts;
    struct report_time_and_verdict drill;
    char                           at[TIME_TEXT_SIZE], drilled[TIME_TEXT_SIZE];
    for (int back = 0; back <= MONTHS_SHOWN; back++) {
        DEFER(json_unref) json_t    *figures = NULL;
        const struct reporting_month m = reporting_month_n_months_ago(now, back);
        const enum gz_err            e = read_monthly_statistics(bank, db, &m, &figures);
        if (e != GZ_MISSING) TRY(e);
        if (e == GZ_OK && json_array_append(months, figures) != 0) return GZ_MEMORY;
    }
    TRY(metrics_count_accounts_and_suits(
        db, beijing_midnight((struct date){date_in_beijing(now).year, 1, 1}).s, &counts));
    TRY(operation_report_read_newest(bank, db, "drill:", &drill));
    const int64_t users = (int64_t)counts.accounts, suits = (int64_t)counts.suits;
    *out = json_pack("{ss so* so* ss* sO}", "at", time_encode(now, BEIJING_MINUTES, at), "users",
                     json_number_unless_too_few_persons(users, users), "suits_this_year",
                     json_number_unless_too_few_persons(suits, suits), "drilled_at",
                     drill.at.s == 0 ? NULL : time_encode(drill.at, BEIJING_MINUTES, drilled),
                     "months", months);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
