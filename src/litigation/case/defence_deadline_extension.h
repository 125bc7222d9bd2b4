/* A judge's extension of one defendant's answer period. The docket records it as a `notice` entry
 * with the result ANSWER_EXTENDED, the defendant's participant number and the new deadline, so that
 * court and bank show the same date. Pure. */
#pragma once
#include "litigation/case_docket.h"
#include "litigation/working_day_calendar.h"

#define ANSWER_EXTENDED "answer_extended"

/* Returns the answer deadline of the defendant with participant number `party_number`: the
 * statutory deadline, or a later one that a judge has set. */
struct working_day_date defence_deadline_of_party(const struct docket *d, int party_number,
                                                  struct date served_on);
