/* Extra checks on a sensitive action: the user's training, a stated reason, a one-time code, and a
 * rate limit. No I/O. */
#pragma once
#include "base/date.h"
#include "base/time.h"
#include "compliance/permission_table.h"

enum { CODE_RECENT_S = 600, REVEAL_WINDOW_S = 600, REVEALS_PER_WINDOW = 5, REVEALS_PER_DAY = 30 };

struct sensitive_action_facts {
    struct time  now;
    struct date  trained_until; /* the day until which the user's training is valid; year 0: none */
    struct time  one_time_code_at;  /* when the session last gave a valid one-time code; 0: never */
    bool         has_one_time_code; /* a valid one-time code came with this request */
    struct bytes reason;
};
/* Checks that the user has the training, reason and one-time code that the action needs. Returns
 * the first refusal that applies: VERDICT_TRAINING, VERDICT_REASON or VERDICT_CODE. */
enum permission_verdict action_check_prerequisites(const struct permission_request     *p,
                                                   const struct sensitive_action_facts *f);
/* Returns true if the person has exceeded the rate limit on revealing masked data (ACT_REVEAL);
 * other actions have no limit. `earlier_times` holds the n times at which the person did this
 * action. */
bool action_exceeds_rate_limit(enum act act, struct time now, const struct time *earlier_times,
                               size_t n);
/* Returns the text code of a permission check's result, such as "same_person". */
const char *permission_verdict_name(enum permission_verdict verdict);
