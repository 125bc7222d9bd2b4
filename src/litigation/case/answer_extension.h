/* A judge's extension of one defendant's period for answering. The docket has it as a `notice` with
 * this result, his place and the new last day, so that court and bank show the same day. Pure. */
#pragma once
#include "litigation/docket.h"
#include "litigation/working_day.h"

#define ANSWER_EXTENDED "answer_extended"

/* The last day for the answer of the defendant in this place: the statutory one, or a later one
 * that a judge has set. */
struct working_day answer_last_day(const struct docket *d, int place, struct date served_on);
