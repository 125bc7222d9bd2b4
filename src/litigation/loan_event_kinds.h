/* The kinds of event in a loan's history, and their fields; see docs/dev/deadlines.md. Pure. */
#pragma once
#include <assert.h>
#include <stdint.h>

#include "litigation/enforcement_measure_kinds.h"

/* Columns: constant, name, required and optional JSON fields (besides `event` and `on`), and
 * whether the party may be the bank. Users define M(field) as a field's bit. */
#define LOAN_EVENTS(X)                                                                             \
    X(LENT, "lent", M(NOTE), M(UNTIL), false)                                                      \
    X(EXTENDED, "extended", M(NOTE) | M(UNTIL), M(AGREED), false)                                  \
    X(MISSED, "missed", M(NOTE), 0, false)                                                         \
    X(SETTLED, "settled", M(NOTE), 0, false)                                                       \
    X(CALLED, "called", 0, M(NOTE), false)                                                         \
    X(GUARANTEE, "guarantee", M(PARTY), M(MODE) | M(MONTHS) | M(EACH) | M(MAX), false)             \
    X(MORTGAGE, "mortgage", M(THING), 0, false)                                                    \
    X(DEMAND, "demand", M(SURE), M(PARTY) | M(NOTE), false)                                        \
    X(PAID, "paid", 0, M(PARTY) | M(NOTE), false)                                                  \
    X(PROMISED, "promised", 0, M(PARTY) | M(NOTE) | M(UNTIL), false)                               \
    X(APPLIED, "applied", 0, M(PARTY) | M(NOTE), false)                                            \
    X(BANKRUPTCY, "bankruptcy", 0, M(PARTY) | M(UNTIL), false)                                     \
    X(CLAIMED, "claimed", 0, M(PARTY) | M(NOTE), false)                                            \
    X(OBSTACLE, "obstacle", 0, M(UNTIL), false)                                                    \
    X(WAIVED, "waived", M(CODE), M(NOTE) | M(PARTY) | M(SUIT) | M(THING), true)                    \
    X(FILED, "filed", M(SUIT) | M(PARTIES), M(NOTES) | M(THINGS), false)                           \
    X(JOINED, "joined", M(SUIT) | M(PARTY), 0, false)                                              \
    X(DROPPED, "dropped", M(SUIT) | M(PARTY), 0, false)                                            \
    X(ABROAD, "abroad", M(SUIT) | M(PARTY), 0, false)                                              \
    X(MAINLAND, "mainland", M(SUIT) | M(PARTY), 0, false)                                          \
    X(SUPPLEMENT_DUE, "supplement_due", M(SUIT) | M(UNTIL), 0, false)                              \
    X(SUPPLEMENTED, "supplemented", M(SUIT), 0, false)                                             \
    X(RETURNED, "returned", M(SUIT), 0, false)                                                     \
    X(REFUSED, "refused", M(SUIT), 0, false)                                                       \
    X(WITHDRAWN, "withdrawn", M(SUIT), 0, false)                                                   \
    X(DEEMED_WITHDRAWN, "deemed_withdrawn", M(SUIT), 0, false)                                     \
    X(DISMISSED, "dismissed", M(SUIT), 0, false)                                                   \
    X(ACCEPTED, "accepted", M(SUIT), M(WAY), false)                                                \
    X(FEE_DUE, "fee_due", M(SUIT), M(UNTIL), false)                                                \
    X(FEE_PAID, "fee_paid", M(SUIT), 0, false)                                                     \
    X(SERVED, "served", M(SUIT) | M(PARTY), 0, false)                                              \
    X(ANSWERED, "answered", M(SUIT) | M(PARTY), 0, true)                                           \
    X(JURISDICTION_OBJECTION, "jurisdiction_objection", M(SUIT) | M(PARTY), 0, false)              \
    X(JURISDICTION_RULED, "jurisdiction_ruled", M(SUIT) | M(PARTY), 0, true)                       \
    X(PROOF_DUE, "proof_due", M(SUIT) | M(UNTIL), 0, false)                                        \
    X(HEARING, "hearing", M(SUIT) | M(UNTIL), M(TIME), false)                                      \
    X(DECIDED, "decided", M(SUIT), M(DAYS), false)                                                 \
    X(DECISION_SERVED, "decision_served", M(SUIT) | M(PARTY), 0, true)                             \
    X(SETTLEMENT_SERVED, "settlement_served", M(SUIT) | M(PARTY), 0, true)                         \
    X(APPEALED, "appealed", M(SUIT) | M(PARTY), 0, true)                                           \
    X(APPEAL_SERVED, "appeal_served", M(SUIT) | M(PARTY), 0, true)                                 \
    X(FINAL_SERVED, "final_served", M(SUIT) | M(PARTY), 0, true)                                   \
    X(APPEAL_ACCEPTED, "appeal_accepted", M(SUIT), 0, false)                                       \
    X(APPEAL_WITHDRAWN, "appeal_withdrawn", M(SUIT) | M(PARTY), 0, true)                           \
    X(APPEAL_DECIDED, "appeal_decided", M(SUIT), 0, false)                                         \
    X(EFFECTIVE, "effective", M(SUIT), M(UNTIL), false)                                            \
    X(ENFORCEMENT, "enforcement", M(SUIT), 0, false)                                               \
    X(ENFORCEMENT_ENDED, "enforcement_ended", M(SUIT) | M(HOW), 0, false)                          \
    X(ENFORCEMENT_AGREED, "enforcement_agreed", M(SUIT), M(UNTIL), false)                          \
    X(DISTRIBUTION_SERVED, "distribution_served", M(SUIT), 0, false)                               \
    X(DISTRIBUTION_OBJECTED, "distribution_objected", M(SUIT), 0, false)                           \
    X(PRESERVED, "preserved", M(THING) | M(KIND), M(SUIT) | M(UNTIL), false)                       \
    X(RELEASED, "released", M(THING), 0, false)                                                    \
    X(REFUNDED, "refunded", M(SUIT), 0, false)                                                     \
    X(RETRIAL_ASKED, "retrial_asked", M(SUIT), 0, false)

enum loan_event_kind {
#define LOAN_EVENT_ENUM(constant, name, required, optional, may_name_bank) EVENT_##constant,
    LOAN_EVENTS(LOAN_EVENT_ENUM)
#undef LOAN_EVENT_ENUM
        EVENT_KINDS, /* the number of event kinds above, which are the input for deadlines */
    EVENT_IN_FORCE = EVENT_KINDS, /* a judgment takes effect; derived from other events */
    EVENT_ASKED,                  /* Staff asked the court about a deadline, which changes none. */
    /* An enforcement got its case number. This and the next two events change no deadline. */
    EVENT_ENFORCEMENT_NUMBERED,
    EVENT_MEASURE,
    EVENT_MEASURE_LIFTED,
    EVENT_UNKNOWN,
};
/* A set of kinds, written ON(FILED) | ON(ACCEPTED). Sets are never stored or sent. */
__extension__ typedef unsigned __int128 loan_event_set __attribute__((aligned(8)));
static_assert(EVENT_UNKNOWN < 8 * sizeof(loan_event_set), "a set has a bit for each kind");
#define ON_KIND(kind) ((loan_event_set)1 << (kind))
#define ON(constant)  ON_KIND(EVENT_##constant)
#define ON_ANY        (~(loan_event_set)0)
/* The ways in which a suit ends without a decision on its merits. */
#define ON_SUIT_ENDS                                                                               \
    (ON(RETURNED) | ON(REFUSED) | ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN) | ON(DISMISSED))
#define ON_ENFORCEMENT_STEPS (ON(ENFORCEMENT_NUMBERED) | ON(MEASURE) | ON(MEASURE_LIFTED))

// clang-format off
enum loan_event_json_field {
    MEMBER_EVENT, MEMBER_ON, MEMBER_UNTIL, MEMBER_NOTE, MEMBER_PARTY, MEMBER_SUIT, MEMBER_THING,
    MEMBER_CODE, MEMBER_TIME, MEMBER_PARTIES, MEMBER_AGREED, MEMBER_NOTES, MEMBER_THINGS,
    MEMBER_MODE, MEMBER_WAY, MEMBER_HOW, MEMBER_KIND, MEMBER_MONTHS, MEMBER_DAYS, MEMBER_SURE,
    MEMBER_EACH, MEMBER_MAX, EVENT_MEMBERS
};
/* The values of a loan event's one multiple-choice field, such as the type of guarantee. */
enum loan_event_multiple_choice_value {
    CHOICE_NONE, GUARANTEE_MODE_JOINT, GUARANTEE_MODE_GENERAL, PROCEDURE_TYPE_ORDINARY,
    PROCEDURE_TYPE_SUMMARY, PROCEDURE_TYPE_SMALL_CLAIM, ENFORCEMENT_END_PAID,
    ENFORCEMENT_END_NO_ASSETS, ENFORCEMENT_END_WITHDRAWN, FROZEN_DEPOSIT,
    FROZEN_MOVABLE, FROZEN_OTHER,
#define MEASURE_ENUM(constant, code, words) MEASURE_##constant,
    ENFORCEMENT_MEASURES(MEASURE_ENUM)
#undef MEASURE_ENUM
    APPEAL_REMANDED, APPEAL_UPHELD, APPEAL_CHANGED, APPEAL_SETTLED, APPEAL_SUIT_DISMISSED,
    APPEAL_SUIT_WITHDRAWN, EVENT_CHOICES
};
// clang-format on
