/* The last days of one defendant: his own rows of the list (deadline_rows.h) and `perform`, counted
 * from the court's word alone. Nothing of the bank's days, or of another defendant's, is among
 * them. */
#pragma once
#include "app/docket.h"
#include "app/litigation/suit/held_suit.h"

/* The defendants in `held` get keys. his: as of struct party_places. *out: a new list
 * [{"code", "last", "is_provisional"}], the earliest first and each code once. */
enum gz_err party_days_of(struct held_suit *held, uint64_t his, enum party_stage stage,
                          struct date today, json_t **out);
