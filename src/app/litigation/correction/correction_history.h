/* The history of a suit's corrections and of the corrections to its loan's records, as display
 * text. It is shown to the reviewer, on an outdated draft, and beside each corrected fact. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/time.h"

/* Returns the corrections received after since_ms, oldest first, as a new array of
 * {"topic","slot","row","name","before","after","by","at","why"}.
 * - slot identifies the subject. Corrections of one subject share a row; if it was changed back,
 * there is none.
 * - topic is one of: address phone identity party guarantee security cost evidence own record.
 * - row is the row of the complaint form, or "".
 * A row about a defendant's fact also has "party" and "member" (suit_manual_edits.h). If f is NULL,
 * corrections of evidence records are left out. */
enum gz_err correction_history_list(struct db *db, const struct loan_facts *f,
                                    const json_t *corrections, int64_t since_ms, json_t **rows);
/* Adds rows to the correction history for text that entered the draft without a correction: custom
 * sentences from the settings, and what the drafter typed in (`drafter_answers`; may be NULL). */
enum gz_err correction_history_add_draft_time_entries(const json_t *suit,
                                                      const json_t *drafter_answers, const char *by,
                                                      struct time now, json_t *rows);
