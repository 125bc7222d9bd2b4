#include "litigation/court_filing_state.h"

#include "base/bytes.h"

static const struct {
    enum court_filing_state number;
    const char             *name, *label;
} states[] = {
#define COURT_STATE_ROW(number, constant, name, label) {COURT_##constant, name, label},
    COURT_STATES(COURT_STATE_ROW)
#undef COURT_STATE_ROW
};

/* The allowed changes of a filing's state at the court, and who may make them.
 * LAW 最高人民法院关于人民法院登记立案若干问题的规定#7: when the period for supplying missing
 * material is over, a clerk returns the suit; that never happens automatically. #8: a suit that
 * cannot be reviewed in time is registered first. */
static const struct {
    enum court_filing_state from;
    enum court_step_actor   by;
    enum court_filing_state to;
} moves[] = {
    {COURT_RECEIVED, BY_CLERK, COURT_SUPPLEMENT_DUE},
    {COURT_SUPPLEMENT_DUE, BY_PLATFORM, COURT_RECEIVED}, /* the missing material has arrived */
    {COURT_RECEIVED, BY_CASE_SYSTEM, COURT_ACCEPTED},    /* the case number was assigned */
    {COURT_SUPPLEMENT_DUE, BY_CASE_SYSTEM, COURT_ACCEPTED},
    {COURT_SUPPLEMENT_DUE, BY_CLERK, COURT_RETURNED},
    {COURT_RECEIVED, BY_JUDGE, COURT_REFUSED}, /* a judge refuses the suit by a ruling */
    {COURT_SUPPLEMENT_DUE, BY_JUDGE, COURT_REFUSED},
    {COURT_RETURNED, BY_JUDGE, COURT_REFUSED},
    {COURT_RECEIVED, BY_PLATFORM, COURT_WITHDRAWN}, /* the filer has withdrawn the suit */
    {COURT_SUPPLEMENT_DUE, BY_PLATFORM, COURT_WITHDRAWN},
    {COURT_ACCEPTED, BY_JUDGE, COURT_WITHDRAWN},
    {COURT_ACCEPTED, BY_JUDGE, COURT_DEEMED_WITHDRAWN},
    {COURT_ACCEPTED, BY_CASE_SYSTEM, COURT_CONCLUDED},
    /* A judge closes the case by hand if the court's case management system does not report its
     * end. */
    {COURT_ACCEPTED, BY_JUDGE, COURT_CONCLUDED},
};

const char *court_filing_state_name(enum court_filing_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].name;
    return "";
}

enum gz_err court_filing_state_from_name(const char *name, enum court_filing_state *out)
{
    for (size_t i = 0; i < COUNT_OF(states); i++) {
        if (!bytes_eq(bytes_str(states[i].name), bytes_str(name))) continue;
        *out = states[i].number;
        return GZ_OK;
    }
    return GZ_MISSING;
}

const char *court_filing_state_label(enum court_filing_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].label;
    return "";
}

const char *court_filing_state_label_by_name(const char *state_name)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (bytes_eq(bytes_str(states[i].name), bytes_str(state_name))) return states[i].label;
    return "";
}

const char *court_actor_name(enum court_step_actor a)
{
    static const char *const names[COURT_ACTORS] = {"platform", "clerk", "judge", "case_system",
                                                    "filer"};
    return a < COURT_ACTORS ? names[a] : "";
}

enum gz_err court_filing_state_transition(enum court_filing_state *s, enum court_step_actor actor,
                                          enum court_filing_state to)
{
    enum gz_err e = GZ_CONFLICT;
    for (size_t i = 0; i < COUNT_OF(moves); i++) {
        if (moves[i].from != *s || moves[i].to != to) continue;
        if (moves[i].by == actor) {
            *s = to;
            return GZ_OK;
        }
        e = GZ_DENIED;
    }
    return e;
}

bool court_filing_state_bars_new_suit(enum court_filing_state s)
{
    return s == COURT_RECEIVED || s == COURT_SUPPLEMENT_DUE || s == COURT_ACCEPTED ||
           s == COURT_CONCLUDED;
}
