/* Lists the cases that a judge or clerk works on, grouped by their next step (case_next_steps.h). A
 * judge sees the cases whose latest `assigned` docket entry names that judge, and all unassigned
 * cases. */
#pragma once
#include "app/court/court_staff_context.h"

/* The most cases shown in each group of the case list. Those with the nearest dates are kept. */
enum { CASE_LIST_GROUP_MAX = 300 };
enum { CASE_LIST_STAGE_MAX = 2000, APPLICATIONS_LISTED_MAX = 200 };

/* Lists the user's cases by their next step (schema Cases in data/api/pages/court/). The groups
 * "decide", "hearing" and "others" are each {"total", "rows"}, and "today" is the number of today's
 * hearings. */
enum gz_err case_list_by_next_step(const struct court_staff_context *d, size_t group_max,
                                   json_t **out);
/* Lists the user's cases with a step that is due before their hearing (schema PretrialCases). */
enum gz_err case_list_before_hearing(const struct court_staff_context *d, json_t **out);
/* Lists the user's cases with an application for enforcement that a clerk may register (schema
 * AppliedCases). An application whose time is in doubt is the judge's, and is left out. */
enum gz_err case_list_with_applications(const struct court_staff_context *d, json_t **out);
/* Lists the user's cases by their stage in a joint hearing of many similar cases (schema Judgments
 * in data/api/pages/court/sitting.json). */
enum gz_err case_list_by_hearing_stage(const struct court_staff_context *d, json_t **out);
