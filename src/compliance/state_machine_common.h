/* Types shared by the state machines in this folder: who causes an event, and why an event is
 * refused. A refused event changes nothing. Pure. */
#pragma once
#include "base/beijing.h"
#include "compliance/user_roles.h"
#include "compliance/state_machine_side_effects.h"

/* The reasons for which a state machine refuses an event. Every machine checks the first four, in
 * this order. The other reasons apply to particular events, and each machine's header describes
 * them. */
#define STEP_REFUSALS(X)                                                                           \
    X(FORM, "form")   /* The submitted event has a missing, unknown or malformed field. */         \
    X(TIME, "time")   /* The event is older than the last accepted one. */                         \
    X(STATE, "state") /* The event is not possible in this state. */                               \
    X(ROLE, "role")   /* This role may not cause the event. */                                     \
    X(ALREADY, "already")                                                                          \
    X(BEGUN, "begun")                                                                              \
    X(CHANGED, "changed")                                                                          \
    X(CHIEF, "chief")                                                                              \
    X(CONTRACT, "contract")                                                                        \
    X(CUSTOMERS, "customers")                                                                      \
    X(DATE, "date")                                                                                \
    X(EARLY, "early")                                                                              \
    X(GROUND, "ground")                                                                            \
    X(HANDLER, "handler")                                                                          \
    X(HOUSE, "house")                                                                              \
    X(INTERESTED, "interested")                                                                    \
    X(IN_FLIGHT, "in_flight")                                                                      \
    X(ITEMS, "items")                                                                              \
    X(LAST, "last")                                                                                \
    X(LATE, "late")                                                                                \
    X(LIMIT, "limit")                                                                              \
    X(LOCKED, "locked")                                                                            \
    X(NEEDLESS, "needless")                                                                        \
    X(NOT_SHOWN, "not_shown")                                                                      \
    X(NO_CONSENT, "no_consent")                                                                    \
    X(NO_MORE, "no_more")                                                                          \
    X(NOT_DUE, "not_due")                                                                          \
    X(NOT_PARTY, "not_party")                                                                      \
    X(NOT_SENT, "not_sent")                                                                        \
    X(NOTHING, "nothing")                                                                          \
    X(OPEN_CASES, "open_cases")                                                                    \
    X(OTHER, "other")                                                                              \
    X(PAST, "past")                                                                                \
    X(PERSON_TWICE, "person_twice")                                                                \
    X(PLAN, "plan")                                                                                \
    X(POINTS, "points")                                                                            \
    X(REPORTS, "reports")                                                                          \
    X(SAME_PERSON, "same_person")                                                                  \
    X(SELF, "self")                                                                                \
    X(SENT, "sent")                                                                                \
    X(STALE, "stale")                                                                              \
    X(STOPPED, "stopped")                                                                          \
    X(TEXT, "text")                                                                                \
    X(TOO_MUCH, "too_much")                                                                        \
    X(TOO_SOON, "too_soon")                                                                        \
    X(TWICE, "twice")                                                                              \
    X(TWO, "two")                                                                                  \
    X(UNDECIDED, "undecided")                                                                      \
    X(UNDONE, "undone")                                                                            \
    X(UNKNOWN, "unknown")

enum event_refusal {
    STEP_ACCEPTED,
#define AS_REFUSAL(name, code) STEP_##name,
    STEP_REFUSALS(AS_REFUSAL)
#undef AS_REFUSAL
};
const char *event_refusal_code(enum event_refusal refusal);

/* Who causes an event, and when. `account` points to memory that the caller owns. */
struct event_actor {
    struct time  at;
    struct bytes account;
    enum role    role;
};
/* Returns the event's date in Beijing time, as a day number (date_to_days). */
int64_t event_beijing_day_number(const struct event_actor *by);

/* Converts the number of a state or role to its bit in a mask of allowed states or roles. A state
 * machine's table of the rules below must end with {0}. */
#define STEP_BIT(number) (1U << (number))
struct state_machine_event_rule {
    const char *name;
    uint32_t    allowed_states,
        allowed_roles; /* Bit masks of the states and of the roles that allow the event. */
};
/* Checks that an event is not older than the last accepted one, then that `rule` allows it in this
 * state, and then that `rule` allows it for the actor's role. */
enum event_refusal event_check_time_state_and_role(const struct state_machine_event_rule *rule,
                                                   unsigned state, struct time last_event_at,
                                                   const struct event_actor *by);
