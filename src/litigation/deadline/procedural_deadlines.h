/* Calculates the statutory end of a court's asset freeze. Pure. */
#pragma once
#include "litigation/loan_event_kinds.h"

/* Returns the last day of an asset freeze for which the court has set no end. Days count from
 * 1970. */
int32_t asset_freeze_statutory_end_day(int32_t                               frozen_on,
                                       enum loan_event_multiple_choice_value asset_type);
