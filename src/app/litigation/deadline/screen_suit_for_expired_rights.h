/* Screens whether the rights that a suit claims have expired. The results come from the loan's
 * deadlines (calculate_loan_deadlines.h) and are recalculated at drafting, approval and filing.
 * They replace the three time-limit checks on the court documents, which see only the suit's JSON
 * and not the loan's history. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/screening_results.h"
#include "store/litigation/suit_table.h"

/* Returns true if `rule` is one of three checks of limitation and guarantee periods that see only
 * the suit's documents. screen_expired_rights replaces them with checks of the loan's deadlines. */
bool rule_is_superseded_by_deadline_check(enum screening_finding_code rule);

/* Adds screening results on expired or expiring rights, for the loan notes that the suit claims and
 * the guarantors whom it sues. A result about a guarantor has his name in `guarantor`. */
enum gz_err screen_expired_rights(const struct loan_history *history, const json_t *suit,
                                  struct date day, struct screening_results *f);

/* Adds the screening results stored with a draft (lazy_loaded_suit.h), recalculating those about
 * time limits for today. An officer's override stays valid while its result's text is unchanged. A
 * draft that was sent to a court or dropped keeps its stored results. Call it outside a
 * transaction. */
enum gz_err rescreen_draft_for_expired_rights(const struct litigation_context *l,
                                              struct loaded_suit *s, struct date today,
                                              struct screening_results *out);
/* Returns GZ_CONFLICT if a right has expired and nobody has overridden that result. *why then names
 * the right and the remedy. */
enum gz_err refuse_if_rights_expired(const struct screening_results *f, struct buf *why);
