#include "api/court/staff_case_list.h"

#include "app/court/desk/clerk_file_import_reminder.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/desk/defendant_related_tasks.h"
#include "app/court/desk/top_n_rows.h"
#include "app/court/desk/cases_heard_together.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The groups of the court staff's case lists. The first five sort cases by their next step. They
 * are followed by the cases before their hearing, by those with an application for enforcement to
 * register, and by one group for each stage of a joint hearing of many similar cases. */
enum case_list_group {
    CASES_TO_DECIDE,
    CASES_HEARING,
    CASES_OTHERS,
    CASES_DIFFERING,
    CASES_EARLY_SERVICE,
    CASES_PRETRIAL,
    CASES_APPLICATIONS,
    CASES_JOINT_HEARING_FIRST,
    CASE_GROUPS = CASES_JOINT_HEARING_FIRST + HEARING_STAGE_DONE
};

static const char *case_group_name(enum case_list_group group)
{
    static const char *const names[] = {"decide",        "hearing",  "others",      "differing",
                                        "early_service", "pretrial", "applications"};
    return group < CASES_JOINT_HEARING_FIRST
               ? names[group]
               : hearing_stage_name(group - CASES_JOINT_HEARING_FIRST);
}

struct case_list_builder {
    struct suit_list_context lister;
    bool                     is_judge;
    char                     today[DATE_TEXT_SIZE];
    json_int_t               hearings_today, import_tasks_n;
    struct top_n_rows        rows[CASE_GROUPS];
};
static void case_list_builder_fini(struct case_list_builder *g)
{
    suit_list_context_fini(&g->lister);
    for (size_t i = 0; i < CASE_GROUPS; i++) top_n_rows_fini(&g->rows[i]);
}

static enum case_list_group case_group_of_next_step(const struct cached_case_task *step)
{
    for (enum case_list_group group = 0; group < CASE_GROUPS; group++)
        if (strcmp(case_group_name(group), step->group) == 0) return group;
    return CASES_OTHERS;
}

static enum gz_err add_case_step_to_group(struct case_list_builder *g, enum case_list_group group,
                                          const struct cached_case_task *step)
{
    if (g->is_judge && step->judge[0] != 0 && strcmp(step->judge, g->lister.desk.user.person) != 0)
        return GZ_OK;
    g->hearings_today +=
        group == CASES_HEARING && bytes_starts(bytes_str(step->sort_key), bytes_str(g->today));
    return top_n_rows_add(&g->rows[group], bytes_str(step->sort_key), bytes_str(step->json));
}

/* Adds one case's hearings, and its next steps for the user's role (judge or clerk), to the list. A
 * case that has only steps for the other role is listed once, in the group "others". */
static enum gz_err add_case_to_groups(void *ctx, const struct filing_list_row *r)
{
    struct case_list_builder *g = ctx;
    struct cached_case_task   step, waiting = {0};
    struct bytes              steps;
    bool                      is_shown = false;
    if (r->is_follow_up || !suit_belongs_in_active_case_list(r)) return GZ_OK;
    TRY(listed_suit_read_next_steps(&g->lister, r, &steps));
    while (cached_case_task_read_next(&steps, &step)) {
        const enum case_list_group group = case_group_of_next_step(&step);
        if (group >= CASES_PRETRIAL) {
            TRY(add_case_step_to_group(g, group, &step));
        } else if (group == CASES_HEARING ||
                   strcmp(step.assignee_role, g->is_judge ? "judge" : "clerk") == 0) {
            TRY(add_case_step_to_group(g, group, &step));
            is_shown = true;
        } else if (waiting.json == NULL) {
            waiting = step;
        }
    }
    return is_shown || waiting.json == NULL ? GZ_OK
                                            : add_case_step_to_group(g, CASES_OTHERS, &waiting);
}

static enum gz_err add_case_file_import_tasks(struct case_list_builder *g)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct cached_case_task          step;
    TRY(case_file_import_tasks_write_rows(&g->lister.desk, &text));
    for (struct bytes steps = buf_bytes(&text); cached_case_task_read_next(&steps, &step);
         g->import_tasks_n++)
        TRY(add_case_step_to_group(g, CASES_TO_DECIDE, &step));
    return GZ_OK;
}

static enum gz_err add_defendant_requests_awaiting_ruling(struct case_list_builder *g)
{
    DEFER(json_unref) json_t        *work = NULL;
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct cached_case_task          step;
    TRY(defendant_tasks_list(&g->lister.desk, TASK_LIST_RULINGS, SIZE_MAX, &work));
    JSON_EACH(row, json_object_get(work, "rows"))
        TRY(case_task_serialise_for_cache(row, row, &text));
    for (struct bytes steps = buf_bytes(&text); cached_case_task_read_next(&steps, &step);)
        TRY(add_case_step_to_group(g, CASES_TO_DECIDE, &step));
    return GZ_OK;
}

static enum gz_err sort_cases_into_groups(struct case_list_builder *g, size_t step_rows_max,
                                          size_t hearing_stage_rows_max)
{
    const struct court_staff_context *d = &g->lister.desk;
    const struct bytes                court = permission_requester_unit(&d->permit);
    const struct filing_state_range   all = {COURT_RECEIVED, COURT_DEEMED_WITHDRAWN};
    for (size_t i = 0; i < CASE_GROUPS; i++)
        g->rows[i].max = i < CASES_PRETRIAL ? step_rows_max : hearing_stage_rows_max;
    g->is_judge = account_role_allows(&d->user, ACT_DESK_RULE);
    (void)date_encode(date_in_beijing(d->now), g->today);
    TRY(suit_list_context_begin(&g->lister, court));
    return filing_list_index_each(d->court->index, d->db, court, all, add_case_to_groups, g);
}

enum gz_err case_list_by_next_step(const struct court_staff_context *d, size_t group_max,
                                   json_t **out)
{
    DEFER(case_list_builder_fini) struct case_list_builder g = {.lister.desk = *d};
    TRY(sort_cases_into_groups(&g, group_max, 1));
    TRY(g.is_judge ? add_defendant_requests_awaiting_ruling(&g) : add_case_file_import_tasks(&g));
    DEFER(json_unref) json_t *answer =
        json_pack("{s:I, s:I}", "today", g.hearings_today, "to_judge",
                  (json_int_t)g.rows[CASES_JOINT_HEARING_FIRST + HEARING_STAGE_HEARD].total);
    TRY(json_put(answer, "to_import", json_integer(g.import_tasks_n)));
    TRY(json_put(answer, "to_prepare", json_integer((json_int_t)g.rows[CASES_PRETRIAL].total)));
    TRY(json_put(answer, "to_register",
                 json_integer((json_int_t)g.rows[CASES_APPLICATIONS].total)));
    for (enum case_list_group group = 0; group < CASES_PRETRIAL; group++)
        TRY(json_put(answer, case_group_name(group), top_n_rows_json(&g.rows[group])));
    *out = json_incref(answer);
    return GZ_OK;
}

enum gz_err case_list_before_hearing(const struct court_staff_context *d, json_t **out)
{
    DEFER(case_list_builder_fini) struct case_list_builder g = {.lister.desk = *d};
    TRY(sort_cases_into_groups(&g, 1, CASE_LIST_STAGE_MAX));
    return json_assign_or_fail_if_null(out, top_n_rows_json(&g.rows[CASES_PRETRIAL]));
}

enum gz_err case_list_with_applications(const struct court_staff_context *d, json_t **out)
{
    DEFER(case_list_builder_fini) struct case_list_builder g = {.lister.desk = *d};
    TRY(sort_cases_into_groups(&g, 1, APPLICATIONS_LISTED_MAX));
    return json_assign_or_fail_if_null(out, top_n_rows_json(&g.rows[CASES_APPLICATIONS]));
}

enum gz_err case_list_by_hearing_stage(const struct court_staff_context *d, json_t **out)
{
    DEFER(case_list_builder_fini) struct case_list_builder g = {.lister.desk = *d};
    DEFER(json_unref) json_t                              *answer = json_object();
    TRY(sort_cases_into_groups(&g, 1, CASE_LIST_STAGE_MAX));
    for (enum case_list_group group = CASES_JOINT_HEARING_FIRST; group < CASE_GROUPS; group++)
        TRY(json_put(answer, case_group_name(group), top_n_rows_json(&g.rows[group])));
    *out = json_incref(answer);
    return GZ_OK;
}
