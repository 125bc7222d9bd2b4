/* Names the imported scans of a mortgagor or a pledgor after what they hold. */
#pragma once
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/suit/stated_security.h"

/* Sets the item that each scan of the defendant with the label `owner` becomes. Its title lives in
 * `pool`. Returns false if the suit claims no collateral of his. */
bool security_exhibit_describe(const json_t *suit, struct bytes owner, struct security_scans scans,
                               struct memory_pool *pool, struct suit_evidence_item *out);
