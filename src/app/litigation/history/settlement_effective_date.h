/* Handles a court settlement (调解书) that was served on paper. Staff enter who has signed for the
 * document, and when. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Derives a court settlement's dates from the parties' signatures that staff have entered. The
 * first signature gives the day of mediation, and the last party's signature the effective date.
 * Dates that are already known are kept. Call this after date_conflicts_resolve. */
void settlement_derive_effective_dates(struct loan_history *h);
