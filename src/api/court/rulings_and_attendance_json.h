/* Builds the JSON about a court case's rulings and about attendance at its hearing
 * (data/api/pages/court/trial.json). */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Builds a new JSON object (API schema CaseRulings) with the pending objections to jurisdiction,
 * and each ruling with its service on every party. */
enum gz_err rulings_page_build_json(const struct case_with_defendants *c, json_t **out);
/* Builds a new JSON object (API schema CaseAttendance) that shows who attended the last hearing,
 * and the procedural obstacles that still prevent a judgment. */
enum gz_err attendance_page_build_json(const struct case_with_defendants *c, json_t **out);
