#include "api/litigation/report/suit_statistics_page.h"

#include <stdlib.h>

#include "api/table_export.h"
#include "api/litigation/report/suit_report_json.h"
#include "api/litigation/report/report_url_parameters.h"
#include "api/litigation/suit_list_page.h"
#include "app/audit_note.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/report/suit_report_totals.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const char *const axis_names[REPORT_GROUPINGS_N] = {"month", "branch", "officer", "court"};

static bool is_suit_filed_in_period(const void *ctx, const struct suit_figures *f)
{
    const struct report_period *period = ctx;
    const int32_t               filed = days_since_1970_or_zero(f->filed_on);
    return filed != 0 && days_since_1970_or_zero(period->from) <= filed &&
           filed <= days_since_1970_or_zero(period->to);
}

/* Reads the period from the query and loads the suits filed in it. The default is this month and
 * the eleven before it. */
static enum gz_err read_suits_filed_in_period(const struct litigation_pages_context *p,
                                              struct page_call *call, struct report_period *period,
                                              struct suit_report_snapshot *out)
{
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(report_query_parse_period(call, FROM_TWELVE_MONTHS, period));
    return suit_report_snapshot_read(
        &(struct suit_report_query){p->board, p->days, &call->permit, date_in_beijing(call->now),
                                    is_suit_filed_in_period, .ctx = period},
        out);
}

static json_t *report_figures_json(const int64_t *values)
{
    DEFER(json_unref) json_t *all = json_object();
    for (size_t i = 0; i < SUIT_FIGURES_N; i++) {
        if (values[i] == FIGURE_ABSENT) continue;
        json_t *value = figure_shapes[i].unit == FIGURE_IN_FEN
                            ? json_string(format_fen_as_yuan(values[i]).text)
                            : json_integer(values[i]);
        if (json_object_set_new(all, figure_shapes[i].name, value) != 0) return NULL;
    }
    return json_incref(all);
}

static enum gz_err add_grouped_report_rows(struct suit_report_snapshot *suits,
                                           enum report_grouping grouping, json_t *to)
{
    DEFER(json_unref) json_t       *list = json_array();
    struct report_group_totals_list lines = {0};
    TRY(report_sum_suit_figures_by_group(suits, grouping, &lines));
    POOL_EACH(line, lines) {
        json_t *row = json_pack("{s:s, s:s, s:o}", "key", line->group.key, "name", line->group.name,
                                "figures", report_figures_json(line->values));
        TRY(json_append(list, row));
    }
    return json_object_set(to, axis_names[grouping], list) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err get_suit_statistics(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(suit_report_snapshot_fini) struct suit_report_snapshot suits = {0};
    struct report_period                                         period;
    struct report_group_totals                                   total;
    TRY(read_suits_filed_in_period(p, call, &period, &suits));
    TRY(report_sum_figures_of_all_suits(&suits, &total));
    DEFER(json_unref) json_t *report =
        json_pack("{s:o, s:o, s:o, s:I}", "from", json_of_date(period.from), "to",
                  json_of_date(period.to), "total", report_figures_json(total.values), "left",
                  (json_int_t)suit_list_cache_unscreened_count(p->board));
    for (enum report_grouping axis = 0; axis < REPORT_GROUPINGS_N; axis++)
        TRY(add_grouped_report_rows(&suits, axis, report));
    if (suits.undated_n > 0)
        TRY(json_put(report, "undated", json_integer((json_int_t)suits.undated_n)));
    *answer = json_incref(report);
    return GZ_OK;
}

/* --- listing the suits that one figure of the report counts ----------------------------------- */

/* Sorts by the chosen figure, largest first, and then newest suit first. */
static int compare_suits_by_figure(const void *a, const void *b, void *ctx)
{
    const struct suit_report_entry *x = *(struct suit_report_entry *const *)a;
    const struct suit_report_entry *y = *(struct suit_report_entry *const *)b;
    const size_t                    figure = *(const size_t *)ctx;
    const int64_t own = x->figures.values[figure], other = y->figures.values[figure];
    return own != other ? (own > other ? -1 : 1) : strcmp(y->reference, x->reference);
}

static enum gz_err keep_suits_counted_in_report_cell(struct page_call            *call,
                                                     struct suit_report_snapshot *suits)
{
    const char *by = report_query_parameter(call, "by"), *key = report_query_parameter(call, "key");
    const char *name = report_query_parameter(call, "figure");
    size_t      axis = 0, figure = 0, kept = 0;
    while (axis < REPORT_GROUPINGS_N && strcmp(axis_names[axis], by) != 0) axis++;
    while (figure < SUIT_FIGURES_N && name[0] != 0 && strcmp(figure_shapes[figure].name, name) != 0)
        figure++;
    if (figure == SUIT_FIGURES_N || (axis == REPORT_GROUPINGS_N && by[0] != 0))
        return refuse(&call->why, GZ_MALFORMED, "报表无此分组或指标：请返回报表，重新点击数字");
    for (size_t i = 0; i < suits->n; i++) {
        struct suit_report_entry *s = suits->all[i];
        if (s->figures.values[figure] != FIGURE_ABSENT &&
            (axis == REPORT_GROUPINGS_N || strcmp(s->groups[axis].key, key) == 0))
            suits->all[kept++] = s;
    }
    suits->n = kept;
    if (kept > 0)
        qsort_r((void *)suits->all, kept, sizeof(void *), compare_suits_by_figure, &figure);
    return GZ_OK;
}

static enum gz_err get_suits_behind_report_figure(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    DEFER(suit_report_snapshot_fini) struct suit_report_snapshot suits = {0};
    DEFER(json_unref) json_t                                    *rows = json_array();
    const size_t               rows_max = list_row_limit(call, REPORT_ROWS_SHOWN);
    struct report_period       period;
    struct report_group_totals total;
    TRY(read_suits_filed_in_period(ctx, call, &period, &suits));
    TRY(keep_suits_counted_in_report_cell(call, &suits));
    TRY(report_sum_figures_of_all_suits(&suits, &total));
    for (size_t i = 0; i < suits.n && i < rows_max; i++) {
        const struct suit_report_entry *s = suits.all[i];

        json_t *row =
            json_pack("{s:o, s:s, s:o, s:o, s:o}", "suit", suit_report_row_json(s), "officer",
                      s->groups[REPORT_OFFICER].name, "filed_on", json_of_date(s->figures.filed_on),
                      "progress", suit_stage_json(s->figures.stage, s->figures.detail), "figures",
                      report_figures_json(s->figures.values));
        TRY(json_append(rows, row));
        if (s->figures.unknown_days & UNKNOWN_FILING)
            TRY(json_put(row, "is_by_acceptance", json_true()));
    }
    audit_note_set_number_of_items_listed(json_array_size(rows));
    *answer = json_pack("{s:O, s:o}", "rows", rows, "total", report_figures_json(total.values));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route reports_page_routes[] = {
    {"GET /api/reports", get_suit_statistics},
    {"GET /api/reports/suits", get_suits_behind_report_figure},
};
const size_t reports_page_routes_n = COUNT_OF(reports_page_routes);
