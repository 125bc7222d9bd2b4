/* The deadlines that one defendant is shown: the defendant's own procedural deadlines
 * (calculate_loan_deadlines.h), the deadline for evidence, and the one for complying with the
 * decision. The bank's and other defendants' deadlines are never included. */
#pragma once
#include "app/decoded_filing_status.h"
#include "litigation/deadline/deadline_types.h"

struct suit_as_filed;

/* A defendant's deadlines, indexed by kind. A date with the year 0 means that the period is not
 * running. */
struct defendant_deadlines {
    struct working_day_date by_deadline_code[LAST_DAY_CODES];
};
/* Calculates one defendant's deadlines from the suit's docket. Also sets the defendants'
 * identifiers in `suit`. Bit n of `defendant_bits` is set if this defendant is participant number
 * n. */
enum gz_err defendant_deadlines_calculate(struct suit_as_filed *suit, uint64_t defendant_bits,
                                          const struct defendant_case_status *status,
                                          struct date today, struct defendant_deadlines *out);
/* Calculates one defendant's deadlines on the court's server, from a filing's status and its
 * participant list. `defendant_position` is the defendant's position in that list. */
enum gz_err defendant_deadlines_from_court_status(const struct court_status *status,
                                                  json_t *participant_list, int defendant_position,
                                                  const struct defendant_case_status *party_status,
                                                  struct date                         today,
                                                  struct defendant_deadlines         *out);
/* Returns the defendant's deadlines as a new JSON array, the earliest first. Each item has the
 * deadline's "code", its last day in "last", and "is_provisional". */
json_t     *defendant_deadlines_to_json(const struct defendant_deadlines *deadlines);
