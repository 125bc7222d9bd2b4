/* The history of a suit's corrections and of the corrections to its loan's records, as display
 * text. It is shown to the reviewer, on an outdated draft, and beside each corrected fact. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/time.h"

/* Lists the corrections made after since_ms, oldest first. Corrections of the same thing are merged
 * into one row, which is dropped if they cancel out. If f is NULL, corrections of evidence records
 * are left out. Each row has "name", "before", "after", "by", "at", "why", and:
 * - "slot": a key for what was corrected;
 * - "topic": address, phone, identity, party, guarantee, security, cost, evidence, own or record;
 * - "row": the affected row of the complaint form, or "";
 * - for a defendant's detail, "party" and "member" (the field). */
enum gz_err correction_history_list(struct db *db, const struct loan_facts *f,
                                    const json_t *corrections, int64_t since_ms, json_t **rows);
/* Adds to the correction history the free text in a draft: custom sentences from the settings, and
 * what the drafter typed in (`drafter_answers`; may be NULL). */
enum gz_err correction_history_add_drafters_texts(const json_t *suit, const json_t *drafter_answers,
                                                  const char *by, struct time now, json_t *rows);
