/* How soon a verified record was fixed (litigation/fixing.h), and that as pages and filers get it.
 */
#pragma once
#include <jansson.h>

#include "core/verify.h"
#include "litigation/fixing.h"

/* Is a record of this kind a paper made for the suit? */
bool          kind_is_made_for_suit(struct bytes kind);
/* Of one certificate by itself: the records beneath a paper made for the suit are not checked. */
struct fixing report_fixing(const struct verify_report *r);
/* {"happened","fixed","basis":{"since","records","at_once","days","checked"},"short","tone",
 * "is_late"}; what is not known is absent. A new reference. */
json_t       *fixing_json(const struct fixing *f);
/* The inverse. Of NULL nothing is known. */
struct fixing fixing_of_json(const json_t *json);
