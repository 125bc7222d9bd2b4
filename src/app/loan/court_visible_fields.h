/* Decides which fields a certificate for a court discloses: the event time, the values that the
 * court's checks and recalculation need, the signer, and the facts that support the record's
 * reliability before it was recorded. All other fields stay hidden, above all account numbers,
 * devices and network addresses. */
#pragma once
#include "base/bytes.h"

/* Whether a certificate for a court discloses this field of this kind of record. Attached files are
 * decided elsewhere: an item of evidence discloses its one file, and a supporting record none. */
bool court_may_see_record_field(struct bytes record_kind, struct bytes field);
