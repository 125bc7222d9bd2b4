/* An imported case gets a balance from its ledger each month. One that brings no news outdates no
 * motion (docs/dev/balances.md), so a draft is checked without it. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/motion/motion_kind_dispatch.h"

/* Whether the entry approves a ledger's balance, and was recorded after m->drafted_ms. */
bool routine_balances_is_later_approval(const struct motion_suit_context *m,
                                        const struct judgment_entry      *entry);
/* Whether the suit has such an entry. */
bool routine_balances_may_exist(const struct motion_suit_context *m);
/* Takes the routine balances since m->drafted_ms out of the suit's debt. `h` is m->history, and is
 * afterwards fit only for checking that draft. */
void routine_balances_overlook(const struct motion_suit_context *m, struct loan_history *h);
