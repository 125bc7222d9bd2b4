#include "litigation/motion_state.h"

static const struct {
    const char *name, *label;
} states[] = {
#define MOTION_STATE_ROW(number, constant, name, label) [number] = {name, label},
    MOTION_STATES(MOTION_STATE_ROW)
#undef MOTION_STATE_ROW
};

#define FROM(state) (1u << MOTION_##state)
#define TO_GO       (FROM(APPROVED) | FROM(UNTAKEN))
#define UNSENT      (FROM(DRAFT) | FROM(REVIEW) | FROM(RETURNED) | TO_GO)

/* For each action on a motion, the states that allow it. A motion that is being sent online may
 * still be filed in person, so that an outage of the court platform cannot make the bank miss a
 * deadline. Whether such a motion can be dropped depends on its filing. */
static const unsigned allowed_from[] = {
    [MOTION_ACTION_DRAFT] = UNSENT,
    [MOTION_ACTION_SUBMIT] = FROM(DRAFT),
    [MOTION_ACTION_APPROVE] = FROM(REVIEW),
    [MOTION_ACTION_RETURN] = FROM(REVIEW) | FROM(APPROVED),
    [MOTION_ACTION_SEAL] = TO_GO,
    [MOTION_ACTION_FILE] = TO_GO,
    [MOTION_ACTION_FILE_IN_PERSON] = TO_GO | FROM(SENDING),
    [MOTION_ACTION_DROP] = UNSENT | FROM(SENDING),
};

const char *motion_state_name(enum motion_state s)
{
    return states[s].name;
}

const char *motion_state_label(enum motion_state s)
{
    return states[s].label;
}

bool motion_state_allows_action(enum motion_state s, enum motion_action act)
{
    return (allowed_from[act] >> s & 1) != 0;
}

/* Derives a motion's state from the status of its filing at the court, if it has one. The stored
 * state may be outdated, because a database restored from backup may hold only the draft. */
enum motion_state motion_derive_current_state(enum motion_state stored, enum filing_state filing,
                                              struct bytes court_state_name)
{
    if (filing == FILING_HELD && stored == MOTION_SENDING) return MOTION_UNTAKEN;
    if (filing != FILING_FILED) return stored;
    if (bytes_eq(court_state_name, BYTES_LIT("refused")) ||
        bytes_eq(court_state_name, BYTES_LIT("returned")))
        return MOTION_REFUSED;
    if (bytes_eq(court_state_name, BYTES_LIT("withdrawn"))) return MOTION_REPLACED;
    return bytes_eq(court_state_name, BYTES_LIT("accepted")) ||
                   bytes_eq(court_state_name, BYTES_LIT("concluded"))
               ? MOTION_ACCEPTED
               : MOTION_RECEIVED;
}
