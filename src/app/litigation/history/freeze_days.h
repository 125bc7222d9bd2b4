/* Ledgers put the days of a freeze (执保, 财保) into the columns of enforcement. Earlier releases
 * imported such a day as an application for enforcement, and presumed a final judgment from it. */
#pragma once
#include "app/litigation/history/manual_loan_events.h"

/* Removes each such application and its presumption, so that they give no state and no period. */
void freeze_days_drop_entries(const struct loan_facts *f, struct manual_entries *entries);
