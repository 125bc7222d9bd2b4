#include "compliance/sensitive_action_prerequisites.h"

#include "base/beijing.h"
#include "base/text.h"

/* Returns true if the user's role requires staff training and that training is missing or expired.
 * The security administrator needs none, because that role records everybody's training. */
static bool lacks_required_training(enum role role, const struct sensitive_action_facts *f)
{
    if (!role_is_bank_staff(role) && role != ROLE_AUDITOR) return false;
    return f->trained_until.year == 0 ||
           date_to_days(f->trained_until) < date_to_days(date_in_beijing(f->now));
}

enum permission_verdict action_check_prerequisites(const struct permission_request     *p,
                                                   const struct sensitive_action_facts *f)
{
    const struct permission *row = permission_of(p->act);
    const bool needs_code = row->code != CODE_NOT_NEEDED && !role_is_customer_or_party(p->role) &&
                            !role_is_automated_client(p->role);
    if (needs_code && lacks_required_training(p->role, f)) return VERDICT_TRAINING;
    if (row->needs_reason && !text_says_something(f->reason)) return VERDICT_REASON;
    if (!needs_code || f->has_one_time_code) return VERDICT_ALLOWED;
    const bool is_recent =
        f->one_time_code_at.s != 0 && f->now.s - f->one_time_code_at.s <= CODE_RECENT_S;
    return row->code == CODE_RECENT && is_recent ? VERDICT_ALLOWED : VERDICT_CODE;
}

bool action_exceeds_rate_limit(enum act act, struct time now, const struct time *earlier_times,
                               size_t n)
{
    const struct time midnight = beijing_midnight(date_in_beijing(now));
    size_t            in_window = 0, today = 0;
    for (size_t i = 0; i < n; i++) {
        in_window += now.s - earlier_times[i].s <= REVEAL_WINDOW_S;
        today += earlier_times[i].s >= midnight.s;
    }
    return act == ACT_REVEAL && (in_window >= REVEALS_PER_WINDOW || today >= REVEALS_PER_DAY);
}

const char *permission_verdict_name(enum permission_verdict verdict)
{
    static const char *const names[] = {
        [VERDICT_ALLOWED] = "allowed",   [VERDICT_ROLE] = "role",
        [VERDICT_SCOPE] = "reach",       [VERDICT_SAME_PERSON] = "same_person",
        [VERDICT_TRAINING] = "training", [VERDICT_REASON] = "reason",
        [VERDICT_CODE] = "code",         [VERDICT_LIMIT] = "limit"};
    return names[verdict];
}
