/* Calculates the delay between an event and its recording as evidence, from a verified certificate.
 * Also converts that delay to and from JSON. */
#pragma once
#include <jansson.h>

#include "core/verify.h"
#include "litigation/fixing.h"

/* Returns whether records of this kind hold documents that were produced for a lawsuit. */
bool          is_record_kind_suit_exhibit(struct bytes kind);
/* Calculates how long after an event its evidence was recorded, using only one certificate's
 * verification report. For a document made for the suit, the records behind it are not checked. */
struct fixing report_fixing(const struct verify_report *r);
/* Encodes the delay between an event and its recording as evidence in a new JSON object. It has the
 * day of the event ("happened"), the day of recording ("fixed"), a label ("short") with its colour
 * ("tone"), "is_late", and details of the calculation ("basis"). Unknown values are omitted. */
json_t       *recording_delay_to_json(const struct fixing *f);
/* Decodes the recording delay that recording_delay_to_json encoded. If `json` is NULL, all values
 * are unknown. */
struct fixing recording_delay_from_json(const json_t *json);
