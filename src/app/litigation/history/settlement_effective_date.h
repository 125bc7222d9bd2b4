/* Handles a court settlement (调解书) that was served on paper. Staff enter who has signed for the
 * document, and when. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Derives the dates of each court settlement for which staff have entered a party's signature. The
 * suit counts as mediated from the first signature, unless the court has reported the day. The
 * settlement takes effect (EVENT_EFFECTIVE) on the day of the last party's signature, unless the
 * court or staff have given an effective date. Call this after date_conflicts_resolve. */
void settlement_derive_effective_dates(struct loan_history *h);
