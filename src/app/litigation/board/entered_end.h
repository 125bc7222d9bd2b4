/* What staff have entered about a suit and the lists must know: how it has ended by a ruling or a
 * judgment that came on paper, and what has been paid of its fee. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation.h"
#include "store/evidence/matter.h"
#include "store/litigation/suit.h"

/* Sets "entered_end" to that event, if staff have entered it and no court has taken the suit up
 * again, and "entered_case_number" if they have typed one. Sets "fee_covered" and "fee_sent" from
 * the suit's struct sent_fee. m: the suit's loan. Outside of a transaction and of the key gate. */
enum gz_err entered_end_set(const struct litigation *l, const struct suit *s,
                            const struct matter *m, json_t *to);
