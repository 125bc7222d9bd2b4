/* Whether a party has a domicile in the mainland, which decides how long he has to answer and to
 * appeal. The court enters it in the docket at any time, and it counts for the whole case. Pure. */
#pragma once
#include "litigation/deadline/deadline_code.h"
#include "litigation/docket.h"

enum domicile      domicile_of_party(const struct docket *d, int place);
/* The party's last day for a duty, such as answering, that a service on this day has begun. */
struct working_day domicile_last_day(const struct docket *d, int place, enum deadline_code duty,
                                     struct date served_on);

/* Whether an address seems to lie outside the mainland. This is only a reason to ask. */
bool domicile_address_is_outside(struct bytes address);
