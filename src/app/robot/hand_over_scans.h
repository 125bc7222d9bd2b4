/* Scanned papers among what robots have downloaded go to whoever reads them (app/loan/scan.h). */
#pragma once
#include "app/robot/gather_round.h"

/* Those that no record of the loan has. In the caller's transaction, before the downloads go. */
enum gz_err scans_hand_over(const struct gathering *g, int64_t matter_id, struct bytes contract_no,
                            const json_t *collected, struct time now);
