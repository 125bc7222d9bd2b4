/* The state machine for settling an overdue loan with a repayment plan: the offer, its acceptance
 * by bank and customer, and the plan's fulfilment or breach. A plan stays in force until both sides
 * agree to another. No I/O. */
#pragma once
#include "base/money.h"
#include "compliance/state_machine_common.h"

enum { SETTLEMENT_OFFER_DAYS = 15 };

/* Settlement states and event kinds are stored by number, so add new ones only at the end. */
enum settlement_state {
    SETTLEMENT_NONE,
    SETTLEMENT_OFFERED,
    SETTLEMENT_REFUSED,
    SETTLEMENT_AGREED,
    SETTLEMENT_CHANGING, /* A plan is in force, and a new offer is pending. */
    SETTLEMENT_KEPT,
    SETTLEMENT_BROKEN,
};
static inline bool settlement_plan_is_in_force(enum settlement_state state)
{
    return state == SETTLEMENT_AGREED || state == SETTLEMENT_CHANGING;
}

struct settlement_instalment {
    struct date  on;
    struct money amount;
};
struct settlement_offer {
    int64_t                             number; /* The offer's number, from 1; 0 means no offer. */
    /* The instalments. They point into the memory of the event that proposed them. */
    const struct settlement_instalment *plan;
    size_t                              plan_n;
    struct money                        sum, owed;
    struct date                         made_on;
    bool                                has_customer_agreed, has_bank_agreed;
};
/* The state of settlement negotiations for one loan. A zeroed struct means that there is no
 * offer. */
struct loan_settlement {
    enum settlement_state   state;
    struct time             last_event_at; /* time of the last accepted event */
    struct settlement_offer newest_offer, plan_in_force;
};

/* The events of settling a loan. The STEP_ codes in the comments are the reasons for which an event
 * may be refused. */
enum settlement_event_kind {
    /* Offers a repayment plan (fields plan, owed). Refused if the plan is empty, or has a zero
     * amount, a past date or dates out of order (STEP_PLAN). */
    SETTLEMENT_PROPOSE,
    /* The bank or the customer accepts a settlement offer. Refused if:
     * - a newer offer exists (STEP_CHANGED), or that side has already accepted (STEP_TWICE);
     * - the offer is below the full debt and a reviewer, not the manager, accepts (STEP_CHIEF);
     * - the lawsuit is being sent to the court (STEP_IN_FLIGHT). */
    SETTLEMENT_AGREE,
    /* Rejects the offer `offer_number`. Refused if it is not the newest offer (STEP_CHANGED). */
    SETTLEMENT_REFUSE,
    /* Lets a settlement offer expire. Refused (STEP_EARLY) unless the offer is more than
     * SETTLEMENT_OFFER_DAYS old, or its first instalment is already past due. */
    SETTLEMENT_LAPSE,
    /* Marks the plan as fulfilled (field paid). Refused until it is paid in full (STEP_EARLY). */
    SETTLEMENT_FULFIL,
    /* Marks the plan as broken (field paid). Refused if every due instalment is paid
     * (STEP_EARLY). */
    SETTLEMENT_BREACH,
};
extern const struct state_machine_event_rule settlement_rows[];

enum suit_stage_at_settlement { SETTLED_NO_SUIT, SETTLED_DRAFT, SETTLED_BEING_SENT, SETTLED_FILED };
struct settlement_event {
    enum settlement_event_kind          kind;
    struct event_actor                  by;
    const struct settlement_instalment *plan;
    size_t                              plan_n;
    struct money                        owed;   /* the whole debt on the day of the offer */
    int64_t                       offer_number; /* the number of the offer that the user has read */
    enum suit_stage_at_settlement suit;
    struct money                  paid; /* the total paid since the current plan was agreed */
    bool is_first_instalment_past;      /* the day of the offer's first instalment has passed */
};

enum event_refusal settlement_handle_event(struct loan_settlement         *s,
                                           const struct settlement_event  *e,
                                           struct settlement_side_effects *effects);
