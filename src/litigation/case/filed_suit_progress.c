#include "litigation/case/filed_suit_progress.h"

/* Maps the suit's state at the court to a stage. An unknown state gives STAGE_RECEIVED; staff are
 * warned of it elsewhere. */
static enum suit_stage suit_stage_from_court_state(const struct filed_suit_stage_input *f)
{
    switch (f->court_state) {
    case COURT_RECEIVED: break;
    case COURT_SUPPLEMENT_DUE: return STAGE_SUPPLEMENT;
    case COURT_ACCEPTED:
        if (f->is_dismissed) return STAGE_REJECTED;
        return f->is_fee_unpaid ? STAGE_FEE : STAGE_SERVICE;
    case COURT_CONCLUDED: return STAGE_UNRECORDED;
    case COURT_RETURNED:
    case COURT_REFUSED: return STAGE_REJECTED;
    case COURT_WITHDRAWN:
    case COURT_DEEMED_WITHDRAWN: return STAGE_WITHDRAWN;
    }
    return STAGE_RECEIVED;
}

struct filed_suit_progress filed_suit_progress_of(const struct filed_suit_stage_input *f)
{
    struct filed_suit_progress p = {.filing_state = f->filing, .stage = STAGE_READY};
    if (f->filing == FILING_FILED) p.stage = suit_stage_from_court_state(f);
    if (f->filing == FILING_DROPPED)
        p.stage = f->is_supplement ? suit_stage_from_court_state(f) : STAGE_WITHDRAWN;
    return p;
}

bool filed_suit_is_over(struct filed_suit_progress p)
{
    return p.stage == STAGE_UNRECORDED || p.stage == STAGE_WITHDRAWN || p.stage == STAGE_REJECTED;
}

bool filed_suit_is_being_sent(struct filed_suit_progress p)
{
    return p.filing_state == FILING_READY || p.filing_state == FILING_SENT;
}

bool filed_suit_needs_documents(struct filed_suit_progress p)
{
    return p.stage == STAGE_SUPPLEMENT || p.filing_state == FILING_HELD;
}

enum suit_stage_shown_in_api filed_suit_stage_as_shown_in_api(struct filed_suit_progress p)
{
    if (filed_suit_is_being_sent(p)) return p.is_on_hold ? CASE_ON_HOLD : CASE_SENDING;
    if (p.filing_state == FILING_UNKNOWN) return CASE_UNKNOWN;
    switch (p.stage) {
    case STAGE_RECEIVED: return CASE_REVIEW;
    case STAGE_SUPPLEMENT: return CASE_SUPPLEMENT;
    case STAGE_FEE: return CASE_FEE;
    case STAGE_SERVICE: return CASE_FILED;
    case STAGE_UNRECORDED: return CASE_CONCLUDED;
    case STAGE_REJECTED: return CASE_STOPPED;
    case STAGE_WITHDRAWN: return CASE_WITHDRAWN;
    default: return CASE_UNSENT;
    }
}

const char *name_of_suit_stage_shown_in_api(enum suit_stage_shown_in_api s)
{
    static const char *const names[] = {
#define CASE_STAGE_NAME(constant, name) name,
        CASE_STAGES(CASE_STAGE_NAME)
#undef CASE_STAGE_NAME
    };
    return names[s];
}
