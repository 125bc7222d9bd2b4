/* What cannot be held against the claim is neither a full win nor a partial one. */
#pragma once
#include "app/litigation/history/debt/filed_claim.h"

/* The complaint claims the penalty rate from its service, whose day is unknown, and the part would
 * award less than that if the service was early. */
bool uncompared_award_lacks_service(const struct filed_claim    *claim,
                                    const struct operative_part *p);
/* The same, or a claimed security has no answer. */
bool uncompared_award_exists(const struct filed_claim *claim, const struct operative_part *p);
