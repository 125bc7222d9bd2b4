/* The suit of a loan as JSON (docs/litigation.md), without its evidence: what was recorded, the
 * branch's settings, what robots have brought where those are silent, and what staff have answered,
 * which goes before the others; a correction goes before all (corrected_suit.h). */
#pragma once
#include "app/loan/loan_claim.h"

/* settings: suit_settings.h; collected: what robots have brought, or NULL; answers: members of the
 * suit for this loan, or NULL; today: the date on the papers. GZ_MISSING: no settings for this
 * branch; GZ_MALFORMED: a record is of no use. */
enum gz_err suit_compose(const struct loan_facts *f, const struct loan_claim *claim,
                         const json_t *settings, const json_t *collected, const json_t *answers,
                         struct date today, json_t **out, struct buf *why);
