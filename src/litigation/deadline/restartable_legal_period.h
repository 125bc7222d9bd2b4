/* Calculates a legal period that events can restart. The period has two ends: the safe end counts
 * only events that every court accepts, and the latest end also counts those that only some courts
 * accept. Private to this folder. Pure. */
#pragma once
#include "litigation/deadline/loan_timeline.h"

struct start_of_restartable_legal_period {
    /* Which period this is: a limitation period or the period for enforcement */
    enum deadline_code code;
    int32_t            safe_start, latest_start;
    /* The loan note and the guarantor that a limitation period concerns. If `guarantor` is 0, the
     * period concerns the claim against the borrowers. */
    uint32_t           note, guarantor;
    /* For an enforcement deadline, the suit whose judgment is to be enforced. */
    uint32_t           suit;
};
/* Returns the deadline of a right after all events that renew its period. If a suit or enforcement
 * is still pending after the last event, the deadline is marked as suspended by that suit, unless
 * an 执行和解 has halted the enforcement. */
struct unevaluated_deadline restartable_period_compute(
    const struct loan_timeline *c, struct start_of_restartable_legal_period start);
