#include "api/litigation/report/recoveries_page.h"

#include "api/table_export.h"
#include "api/litigation/report/suit_report_json.h"
#include "api/litigation/report/report_url_parameters.h"
#include "api/litigation/suit_list_page.h"
#include "app/audit_note.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/report/debt_recovery_report.h"
#include "app/litigation/settings/suit_settings.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/db/db_pool.h"

static const char *const axis_names[RECOVERY_GROUPINGS_N] = {"month", "branch", "officer", "stage"};

struct recovery_report_data {
    struct report_period            period;
    struct date                     payments_since;
    struct suit_report_snapshot     suits;
    struct former_officers_of_suits officers;
};

static void recovery_report_data_fini(struct recovery_report_data *r)
{
    suit_report_snapshot_fini(&r->suits);
    former_officers_fini(&r->officers);
}

static bool accept_any_suit(const void *, const struct suit_figures *)
{
    return true;
}

static enum gz_err read_payments_since(const struct litigation_pages_context *p,
                                       struct page_call *call, struct date *out)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    *out = suit_settings_payments_since(l->settings);
    return GZ_OK;
}

/* Loads the data of the recovery report for the period in the query. A period that reaches into the
 * future is cut off at today. */
static enum gz_err read_recoveries(const struct litigation_pages_context *p, struct page_call *call,
                                   struct recovery_report_data *out)
{
    const struct date today = date_in_beijing(call->now);
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(report_query_parse_period(call, FROM_NEW_YEAR, &out->period));
    if (days_since_1970_or_zero(out->period.from) > days_since_1970_or_zero(today))
        return refuse(&call->why, GZ_MALFORMED, "起始日期晚于今日：请重新选择统计期间");
    if (days_since_1970_or_zero(out->period.to) > days_since_1970_or_zero(today))
        out->period.to = today;
    TRY(read_payments_since(p, call, &out->payments_since));
    TRY(suit_report_snapshot_read(&(struct suit_report_query){p->board, p->days, &call->permit,
                                                              today, accept_any_suit,
                                                              .with_payments = true},
                                  &out->suits));
    DB_SESSION(db, p->bank->pool);
    return former_officers_read(db, &out->officers);
}

static json_t *recovery_figures_json(const struct debt_recovery_report_figures *f)
{
    DEFER(json_unref) json_t *all = json_object();
    for (size_t i = 0; i < RECOVERY_FIGURES_N; i++) {
        const bool is_net = i == RECOVERY_NET_FEES || i == RECOVERY_BOOK_FALL;
        if (f->values[i] == 0 || (f->values[i] < 0 && !is_net)) continue;
        json_t *value = recovery_figure_definitions[i].unit == FIGURE_IN_FEN
                            ? json_string(format_fen_as_yuan(f->values[i]).text)
                            : json_integer(f->values[i]);
        if (json_object_set_new(all, recovery_figure_definitions[i].name, value) != 0) return NULL;
    }
    return json_incref(all);
}

static json_t *recovery_report_rows_json(struct recovery_report_lines lines)
{
    DEFER(json_unref) json_t *list = json_array();
    POOL_EACH(line, lines) {
        json_t *row = JSON_OBJECT_OF(PUT("key", line->group.key), PUT("name", line->group.name),
                                     PUT("figures", recovery_figures_json(&line->figures)));
        if (json_append(list, row) != GZ_OK) return NULL;
    }
    return json_incref(list);
}

/* Counts the suits that were filed by the period's end, or may have been, and are not in its rate.
 */
static size_t count_suits_outside_rate(const struct recovery_report_data *r)
{
    const int32_t end = days_since_1970_or_zero(r->period.to);
    size_t        n = 0;
    for (size_t i = 0; i < r->suits.n; i++) {
        const struct suit_report_entry *s = r->suits.all[i];
        if (s->reference[0] == 0 || s->is_further_loan) continue;
        if (days_since_1970_or_zero(s->figures.filed_on) > end) continue;
        n += !suit_figures_count_in_rate(&s->figures) ||
             days_since_1970_or_zero(s->figures.rated_from) > end;
    }
    return n;
}

static enum gz_err get_recoveries(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(recovery_report_data_fini) struct recovery_report_data r = {0};
    struct recovery_report                                       report;
    TRY(read_recoveries(p, call, &r));
    TRY(recovery_report_build((struct recovery_report_input){&r.suits, &r.officers}, r.period,
                              &report));
    DEFER(json_unref) json_t *json =
        JSON_OBJECT_OF(PUT("from", r.period.from), PUT("to", r.period.to),
                       PUT("left", suit_list_cache_unscreened_count(p->board)),
                       PUT("unrated", count_suits_outside_rate(&r)),
                       PUT_IF(r.suits.undated_n > 0, "undated", r.suits.undated_n),
                       PUT_IF(r.payments_since.year != 0, "payments_since", r.payments_since),
                       PUT("total", recovery_figures_json(&report.total)),
                       PUT("month_so_far", recovery_figures_json(&report.month_so_far)),
                       PUT("year_so_far", recovery_figures_json(&report.year_so_far)));
    for (enum recovery_report_grouping axis = 0; axis < RECOVERY_GROUPINGS_N; axis++)
        TRY(json_put(json, axis_names[axis], recovery_report_rows_json(report.lines[axis])));
    json_t *cash = json_array();
    TRY(json_put(json, "monthly_cash", cash));
    json_t *unknown = json_array();
    TRY(json_put(json, "is_month_unknown", unknown));
    for (int i = 0; i < 12 + r.period.to.month; i++) {
        TRY(json_append(cash, json_string(format_fen_as_yuan(report.monthly_cash[i]).text)));
        TRY(json_append(unknown, json_boolean(report.is_month_unknown[i])));
    }
    *answer = json_incref(json);
    return GZ_OK;
}

/* --- listing the events that make up one sum of the report ------------------------------------ */

static enum gz_err parse_selected_report_cell(struct page_call            *call,
                                              struct recovery_report_cell *sum)
{
    const char *by = report_query_parameter(call, "by"),
               *name = report_query_parameter(call, "figure");
    *sum = (struct recovery_report_cell){.group_key = report_query_parameter(call, "key")};
    while (sum->grouping < RECOVERY_GROUPINGS_N && strcmp(axis_names[sum->grouping], by) != 0)
        sum->grouping++;
    while (sum->figure < RECOVERY_FIGURES_N && name[0] != 0 &&
           strcmp(recovery_figure_definitions[sum->figure].name, name) != 0)
        sum->figure++;
    if (sum->figure == RECOVERY_FIGURES_N ||
        recovery_figure_definitions[sum->figure].span == SPAN_UNTIL ||
        (sum->grouping == RECOVERY_GROUPINGS_N && by[0] != 0))
        return refuse(&call->why, GZ_MALFORMED, "报表无此分组或指标：请返回报表，重新点击数字");
    return GZ_OK;
}

static json_t *recovered_payment_json(const struct suit_recovered_payment *r)
{
    return JSON_OBJECT_OF(PUT("way", r->way), PUT("payer", r->payer), PUT("number", r->number),
                          PUT("record", r->record), PUT("is_judged", r->is_judged));
}

static json_t *recovery_event_json(const struct debt_recovery_event *e)
{
    const struct suit_figures          *suit = &e->suit->figures;
    struct debt_recovery_report_figures own = report_figures_of_recovery_event(e);
    own.values[RECOVERY_RATE_CASH] = own.values[RECOVERY_RATE_BASE] = 0;
    return JSON_OBJECT_OF(
        PUT("suit", suit_report_row_json(e->suit)), PUT("officer", e->officer.name),
        PUT_IF(e->on.year != 0, "on", e->on),
        PUT_IF(e->suit->reference[0] != 0, "progress", suit_stage_json(suit->stage, suit->detail)),
        PUT("figures", recovery_figures_json(&own)),
        PUT_IF(e->kind == RECOVERY_OF_RECEIPT, "receipt", recovered_payment_json(e->receipt)));
}

static enum gz_err get_recovery_events(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(recovery_report_data_fini) struct recovery_report_data r = {0};
    DEFER(json_unref) json_t                                    *rows = json_array();
    const size_t                rows_max = list_row_limit(call, REPORT_ROWS_SHOWN);
    struct recovery_report_cell sum;
    struct recovery_event_list  list;
    TRY(parse_selected_report_cell(call, &sum));
    TRY(read_recoveries(ctx, call, &r));
    sum.period = r.period;
    TRY(recovery_list_events_in_cell((struct recovery_report_input){&r.suits, &r.officers}, sum,
                                     &list));
    for (size_t i = 0; i < list.n && i < rows_max; i++)
        TRY(json_append(rows, recovery_event_json(&list.all[i])));
    audit_note_set_number_of_items_listed(json_array_size(rows));
    *answer = JSON_OBJECT_OF(PUT("rows", json_incref(rows)), PUT("count", list.n),
                             PUT("total", recovery_figures_json(&list.total)));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route recoveries_page_routes[] = {
    {"GET /api/reports/recoveries", get_recoveries},
    {"GET /api/reports/recoveries/events", get_recovery_events},
};
const size_t recoveries_page_routes_n = COUNT_OF(recoveries_page_routes);
