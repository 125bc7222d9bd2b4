/* A case is open while it is pending or unpaid. That is calculated, and never stored. */
#pragma once
#include "app/bank.h"
#include "litigation/case/suit_stage_wording.h"

bool        open_case_has_stage(enum suit_stage stage);
/* Sets *is_open if one of the loan's cases is open. Call it outside transactions and the key lock.
 */
enum gz_err open_case_find_in_loan(const struct bank *bank, struct db *db, int64_t loan_id,
                                   struct time now, bool *is_open);
