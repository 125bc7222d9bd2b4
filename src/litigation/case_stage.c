#include "litigation/case_stage.h"

#include "base/err.h"

/* The court's states (data/api/court.openapi.json). */
static const struct {
    const char     *name;
    enum case_stage stage;
} court_states[] = {
    {"received", CASE_REVIEW},     {"supplement_due", CASE_SUPPLEMENT},  {"accepted", CASE_FILED},
    {"concluded", CASE_CONCLUDED}, {"returned", CASE_STOPPED},           {"refused", CASE_STOPPED},
    {"withdrawn", CASE_WITHDRAWN}, {"deemed_withdrawn", CASE_WITHDRAWN},
};

/* A state that is not known here leaves the case with the court: a task tells a person of it. */
static enum case_stage stage_at_court(const struct case_progress *p)
{
    for (size_t i = 0; i < COUNT_OF(court_states); i++) {
        if (!bytes_eq(p->court_state, bytes_str(court_states[i].name))) continue;
        if (court_states[i].stage == CASE_FILED && p->is_dismissed) return CASE_STOPPED;
        const bool owes = court_states[i].stage == CASE_FILED && p->is_fee_open;
        return owes ? CASE_FEE : court_states[i].stage;
    }
    return CASE_REVIEW;
}

enum case_stage case_stage_of(const struct case_progress *p)
{
    switch (p->filing) {
    case FILING_READY:
    case FILING_SENT: return CASE_SENDING;
    case FILING_UNKNOWN: return CASE_UNKNOWN;
    case FILING_HELD: return CASE_UNSENT;
    case FILING_DROPPED: return p->is_supplement ? stage_at_court(p) : CASE_WITHDRAWN;
    case FILING_FILED: return stage_at_court(p);
    }
    return CASE_UNSENT;
}

const char *case_stage_name(enum case_stage s)
{
    static const char *const names[] = {
#define CASE_STAGE_NAME(constant, name) name,
        CASE_STAGES(CASE_STAGE_NAME)
#undef CASE_STAGE_NAME
    };
    return names[s];
}
