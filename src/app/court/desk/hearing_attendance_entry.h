/* Lets a clerk or judge enter who attended a hearing (litigation/case/hearing_attendance.h). */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_status.h"

enum { ATTENDANCE_CASES_MAX = 50 };

/* Enters who attended the hearings of several cases, in one transaction. `cases` is a JSON array
 * with one element per case. Attendance that is already in the docket is skipped. Invalid input
 * gives GZ_MISSING, GZ_CONFLICT or GZ_MALFORMED, and *why names every wrong case and party. */
enum gz_err hearing_attendance_enter_for_cases(const struct court_staff_context *d,
                                               const json_t *cases, struct buf *why);

/* Validates a manual docket entry about attendance at a hearing, and completes its text and
 * `fields`. entry->extra_fields must point to `fields`. Does nothing for other kinds of entry.
 * GZ_CONFLICT: this attendance is already entered. GZ_MALFORMED: invalid input. Both come with a
 * message in *why. */
enum gz_err hearing_attendance_validate_and_fill(const struct court_case_progress *c,
                                                 struct docket_entry_draft *entry, json_t *fields,
                                                 struct buf *why);
