/* The features that the courts' filing API has gained since its first release. The platform lists
 * them as `capabilities` in GET /v1/policy, and the bank files only while it lists them all. They
 * depend on the platform's software, so they are not part of a court's filing rules. Pure.
 *
 * docs/api/filing.md describes each name. A released name never changes. */
#pragma once

static const char *const court_capabilities[] = {
    "day_fields",  "responses",      "settlement_plans",
    "small_files", "award_elements", "due_by_complaint",
    "books",       "scans"};

/* The limits of POST /v1/files: the most files in one request, and the most bytes in each. */
enum { COURT_SMALL_FILES_MAX = 128, COURT_SMALL_FILE_BYTES = 16 * 1024 };
