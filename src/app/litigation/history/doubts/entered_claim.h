/* An imported or entered suit that is still pending has no complaint here to compare with. An
 * imported case's first balance stands for the claim, until a reviewer confirms that the court
 * knows of a later one. Of a suit without balances, only the payoff is noticed. */
#pragma once
#include "app/litigation/history/state/history.h"

/* Adds a check for each such case whose debt has since been paid or has fallen. */
enum gz_err entered_claim_check_all(struct loan_history *h);
