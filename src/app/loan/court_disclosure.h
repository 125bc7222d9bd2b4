/* What a certificate for a court discloses: when the thing happened, what the court's checks and
 * its recalculation read, who signed, and what speaks for the record before it was fixed. All else
 * stays closed, above all account numbers, devices and network addresses. */
#pragma once
#include "base/bytes.h"

/* Files are not chosen here: an item brings its one file, a record beneath a paper none. */
bool court_sees_field(struct bytes kind, struct bytes field);
