#include "api/robot/scraped_loan_data_page.h"

#include <string.h>

#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "app/litigation/suit/apply_record_corrections.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/robot_collected_data.h"
#include "app/record/find_records.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/suit_table.h"

/* Finds a loan by its public ID, or by the reference number of its suit. */
static enum gz_err find_loan_by_id_or_suit_reference(struct db *db, struct bytes id,
                                                     int64_t *loan_row_id)
{
    DEFER(suit_fini) struct suit s = {0};
    const enum gz_err            e = search_matter(db, id, loan_row_id);
    if (e != GZ_MISSING) return e;
    TRY(suit_get(db, id, &s));
    *loan_row_id = s.matter_id;
    return GZ_OK;
}

/* --- listing the source systems that the robots have read ------------------------------------- */

struct source_system_list_builder {
    struct robot_task_context task_context;
    json_t                   *list;
};

static enum gz_err add_source_system_row(void *ctx, const struct robot_task *t)
{
    struct source_system_list_builder *x = ctx;
    const struct flow        *f = flow_library_find(x->task_context.scripts, t->script_name);
    DEFER(json_unref) json_t *text = NULL;
    const struct bytes        name = f == NULL ? bytes_str(t->script_name) : f->name,
                              system = f == NULL ? BYTES_LIT("") : f->system;
    TRY(robot_task_decrypt(&x->task_context, t, &text));
    const char *why =
        t->state == ROBOT_DONE ? NULL : json_string_value(json_object_get(text, "why"));
    json_t *row =
        json_pack("{s:I, s:s%, s:s%, s:s, s:s, s:s}", "task", (json_int_t)t->id, "name", name.p,
                  name.n, "system", system.p, system.n, "state", robot_task_state_name(t->state),
                  "label", robot_task_state_label(t->state), "why", why == NULL ? "" : why);
    return json_append(x->list, row);
}

static enum gz_err add_source_systems_to_json(const struct collected_page *p, struct db *db,
                                              int64_t task_group_id, json_t *answer)
{
    struct source_system_list_builder x = {*p->office, json_object_get(answer, "systems")};
    bool                              is_open = false;
    x.task_context.db = db;
    TRY(robot_task_group_is_unfinished(db, task_group_id, &is_open));
    json_object_set_new(answer, "state", json_string(is_open ? "running" : "done"));
    return robot_task_list_of_group(db, task_group_id, add_source_system_row, &x);
}

static void add_data_conflicts_to_json(const struct screening_results *findings, json_t *answer)
{
    json_t *conflicts = json_object_get(answer, "conflicts");
    for (enum screening_severity level = SCREENING_STOP; level <= SCREENING_NOTICE; level++)
        POOL_EACH(one, *findings)
            if (screening_finding_definition_of(one->id)->source == SCREENING_FROM_CONFLICT &&
                one->level == level)
                json_array_append_new(conflicts, screening_result_json(one));
}

/* Returns whether a robot read a value with this label from the source system. If the label has a
 * page or document number as a suffix, the stored value must also equal `value`. Otherwise a value
 * from the file's first document would count for a later one. */
static bool was_label_read_from_source(const json_t *source_values, const char *label,
                                       const json_t *value)
{
    const char *place = strstr(label, "（第");
    if (place == NULL) return collected_item_get_value(source_values, label)[0] != 0;
    return json_equal(
        json_object_getn(json_object_get(source_values, "values"), label, (size_t)(place - label)),
        value);
}

/* Returns whether a person has since confirmed this unrecognised value from a scan. */
static bool is_scanned_value_confirmed(const json_t *sources, const json_t *unrecognised_value)
{
    const char *label = json_string_value(json_object_get(unrecognised_value, "label"));
    JSON_EACH(card, sources) {
        if (json_object_get(card, "record") != NULL &&
            was_label_read_from_source(card, label, json_object_get(unrecognised_value, "value")) &&
            json_equal(json_object_get(card, "system"),
                       json_object_get(unrecognised_value, "system")))
            return true;
    }
    return false;
}

/* Lists the values that robots read but could not interpret, unless a person has confirmed them
 * since. `values_by_source` holds the values read from each source system or scan. */
static enum gz_err add_unrecognised_values_to_json(const json_t *collected,
                                                   const json_t *values_by_source, json_t *answer)
{
    static const char *const members[] = {"label", "value", "remedy"};
    JSON_EACH(u, json_object_get(collected, "unknown")) {
        if (is_scanned_value_confirmed(values_by_source, u)) continue;
        json_t *row = json_pack("{s:o}", "source", origin_of_robot_or_scan_values_json(u));
        for (size_t k = 0; k < COUNT_OF(members); k++)
            json_object_set(row, members[k], json_object_get(u, members[k]));
        TRY(json_append(json_object_get(answer, "unknown"), row));
    }
    return GZ_OK;
}

/* For each collected fact that was corrected after the robots read it, adds the field "corrected"
 * with the current value. */
static enum gz_err add_corrected_values_to_scraped_data(const struct screened_loan *s,
                                                        const json_t               *collected,
                                                        const json_t               *facts)
{
    DEFER(json_unref) json_t *sources = json_object();
    TRY(suit_add_provenance_of_corrected_values(&s->facts, collected, s->suit, sources));
    JSON_EACH(fact, facts) {
        const json_t *by = json_object_get(sources, json_string_value(json_object_get(fact, "at")));
        if (by != NULL) json_object_set(fact, "corrected", json_object_get(by, "value"));
    }
    return GZ_OK;
}

/* Adds the record's event number to the JSON object `ctx`. A correction uses this number to refer
 * to the record. */
static enum gz_err add_source_event_number_to_json(void *ctx, const struct found_record *f)
{
    return json_put(ctx, "event", json_string(f->origin.number));
}

static enum gz_err add_scraped_loan_data_to_json(const struct litigation_context *l,
                                                 struct bytes loan_id, struct time now,
                                                 const json_t *collected, json_t *answer,
                                                 struct buf *why)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(json_unref) json_t                      *all = NULL;
    const struct date                              today = date_in_beijing(now);
    TRY(loan_screen_for_suit(l, &(struct loan_screening_request){.loan = loan_id, .today = today},
                             &s, why));
    json_object_set(answer, "at", json_object_get(collected, "at"));
    json_object_set(answer, "record", json_object_get(collected, "record"));
    TRY(loan_collected_data_read(l, &s.facts, &all));
    TRY(list_robot_and_scan_values_for_suit(all, s.suit, json_object_get(answer, "facts")));
    TRY(add_corrected_values_to_scraped_data(&s, all, json_object_get(answer, "facts")));
    const char *record = json_string_value(json_object_get(collected, "record"));
    if (record != NULL) {
        struct find_query q = {.by = FIND_ID, .value = bytes_str(record)};
        TRY(find_records(l->bank, l->db, &q, add_source_event_number_to_json, answer, &q.after));
    }
    add_data_conflicts_to_json(&s.findings, answer);
    for (size_t i = 0; i < s.findings.compared_n; i++)
        TRY(json_append(json_object_get(answer, "compared"), json_string(s.findings.compared[i])));
    return add_unrecognised_values_to_json(collected, json_object_get(all, "cards"), answer);
}

static enum gz_err get_scraped_loan_data(void *ctx, struct page_call *call, json_t **out)
{
    const struct collected_page                                                   *p = ctx;
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots c = {0};
    DEFER(json_unref) json_t                                                      *collected = NULL;
    DEFER(json_unref) json_t                                                      *answer =
        json_pack("{s:s, s:s, s:s, s:[], s:[], s:[], s:[], s:[]}", "state", "none", "at", "",
                  "record", "", "systems", "facts", "conflicts", "unknown", "compared");
    struct matter                                                m;
    int64_t                                                      matter_id = 0;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->pool, &l, &call->why));
    enum gz_err e = find_loan_by_id_or_suit_reference(l->db, call->path_values[0], &matter_id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &call->permit, matter_id);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "贷款不存在，或属于其他支行");
    TRY(e);
    e = loan_data_collected_by_robots_get(l->db, matter_id, &c);
    if (e == GZ_OK) e = add_source_systems_to_json(p, l->db, c.task_group_id, answer);
    if (e == GZ_OK) e = collected_data_decrypt(l->bank, l->db, &c, &collected);
    if (e == GZ_OK && collected != NULL) {
        TRY(matter_get_id(l->db, matter_id, &m));
        e = add_scraped_loan_data_to_json(l, bytes_str(m.handle), call->now, collected, answer,
                                          &call->why);
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *out = json_incref(answer);
    return GZ_OK;
}

const struct page_route collected_page_routes[] = {
    {"GET /api/loans/{id}/collected", get_scraped_loan_data},
};
const size_t collected_page_routes_n = COUNT_OF(collected_page_routes);
