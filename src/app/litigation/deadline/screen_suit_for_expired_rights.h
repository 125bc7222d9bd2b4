/* Checks whether the rights that a suit claims have expired, using the deadlines calculated from
 * the loan's whole history. The check is repeated at drafting, approval and filing. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/screening_results.h"
#include "store/litigation/suit_table.h"

/* Whether `rule` checks a limitation or guarantee period from the suit's documents alone. Such
 * rules are skipped, because screen_expired_rights checks the same from the loan's whole
 * history. */
bool rule_is_superseded_by_deadline_check(enum screening_finding_code rule);

/* Adds screening results on expired or expiring rights, for the loan notes that the suit claims and
 * the guarantors whom it sues. A result about a guarantor has his name in `guarantor`. */
enum gz_err screen_expired_rights(const struct loan_history *history, const json_t *suit,
                                  struct date day, struct screening_results *f);

/* Returns the screening results stored with a drafted suit, with those on time limits recalculated
 * for today. An officer's override is kept if the result's text is unchanged. Nothing is
 * recalculated for a suit that was sent or dropped. Call outside a transaction. */
enum gz_err rescreen_draft_for_expired_rights(const struct litigation_context *l,
                                              struct loaded_suit *s, struct date today,
                                              struct screening_results *out);
/* Whether screen_expired_rights gives results with this code. */
bool        screening_code_is_of_time_limit(enum screening_finding_code id);
