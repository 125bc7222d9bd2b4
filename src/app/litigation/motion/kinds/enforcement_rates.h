/* The sentences of an application for enforcement that say how its sums are calculated. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

/* Appends the rates of the ordinary, the late and the delay interest, and the order of payment,
 * without a full stop. */
enum gz_err enforcement_rates_describe(const struct judgment_debt_summary *d, struct buf *out);
/* Appends whole sentences with each note's bases on the day after the sums, if the part follows the
 * contract. */
enum gz_err enforcement_rates_list_notes(const struct judgment_debt_summary *d, struct buf *out);
