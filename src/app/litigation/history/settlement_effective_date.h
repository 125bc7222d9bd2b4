/* Handles a court settlement (调解书) that was served on paper. Staff enter who has signed for the
 * document, and when. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Derives a court settlement's effective date from the last of the signatures that staff have
 * entered. A date that is already known is kept. Call this after date_conflicts_resolve. */
void settlement_derive_effective_dates(struct loan_history *h);
