/* The bank's statistics that anybody may see (data/api/pages/bank/about.json). Each finished
 * month's figures are recorded on the chain, so a certificate can prove that they have not
 * changed. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "core/entry.h"

/* Sets *out to the public statistics as new JSON (schema PublicFigures): the current month so far,
 * and up to twelve earlier months. */
enum gz_err public_statistics_encode(const struct bank *bank, struct db *db, struct time now,
                                     json_t **out);
/* Records the oldest missing monthly report, once the daily report for that month's last day
 * exists. The caller then has the record put on the chain. GZ_MISSING: no report is due. */
enum gz_err monthly_report_store_next_as_evidence(const struct bank *bank, struct db *db,
                                                  struct time now);
/* Finds the evidence number of the report for a month such as "2026-03". GZ_MISSING: there is
 * none. */
enum gz_err monthly_report_find_evidence_number(struct db *db, struct bytes month,
                                                char uuid[ENTRY_ID_SIZE + 1]);
