/* The settlement of one loan, at the bank: an offer, the consent of both sides, and whether the
 * agreed plan is kept. An agreed plan holds until both sides have agreed to another. Pure. */
#pragma once
#include "base/money.h"
#include "compliance/step.h"

enum { SETTLEMENT_OFFER_DAYS = 15 };

/* States and kinds of events are stored by number: only add. */
enum settlement_state {
    SETTLEMENT_NONE,
    SETTLEMENT_OFFERED,
    SETTLEMENT_REFUSED,
    SETTLEMENT_AGREED,
    SETTLEMENT_CHANGING, /* A plan holds, and a new offer waits. */
    SETTLEMENT_KEPT,
    SETTLEMENT_BROKEN,
};
static inline bool settlement_holds(enum settlement_state state)
{
    return state == SETTLEMENT_AGREED || state == SETTLEMENT_CHANGING;
}

struct settlement_instalment {
    struct date  on;
    struct money amount;
};
struct settlement_offer {
    int64_t                             number; /* from 1; 0: there is none */
    const struct settlement_instalment *plan;   /* borrowed from the event that proposed it */
    size_t                              plan_n;
    struct money                        sum, owed;
    struct date                         made_on;
    bool                                has_customer_agreed, has_bank_agreed;
};
/* {0} is a loan without an offer. */
struct settlement {
    enum settlement_state   state;
    struct time             last; /* of the last accepted event */
    struct settlement_offer newest, holding;
};

/* Each comment names the members that the event reads, and then its own refusals. */
enum settlement_event_kind {
    SETTLEMENT_PROPOSE, /* plan, owed; plan: empty, a zero, a past day, or days that do not rise */
    SETTLEMENT_AGREE,   /* number, suit; changed; twice; chief: a reviewer may not waive a part of
                           the debt; in_flight: the suit is on its way to the court */
    SETTLEMENT_REFUSE,  /* number; changed */
    SETTLEMENT_LAPSE,   /* is_overtaken; early: it is not, and the offer is at most
                           SETTLEMENT_OFFER_DAYS old */
    SETTLEMENT_KEEP,    /* paid; early: the plan is not paid in full */
    SETTLEMENT_FAIL,    /* paid; early: every instalment that is due has been paid */
};
extern const struct step_row settlement_rows[];

enum settled_suit { SETTLED_NO_SUIT, SETTLED_DRAFT, SETTLED_ON_ITS_WAY, SETTLED_FILED };
struct settlement_event {
    enum settlement_event_kind          kind;
    struct step_actor                   by;
    const struct settlement_instalment *plan;
    size_t                              plan_n;
    struct money                        owed;   /* the whole debt on the day of the offer */
    int64_t                             number; /* of the offer that he has read */
    enum settled_suit                   suit;
    struct money                        paid; /* since the holding plan was agreed */
    bool is_overtaken; /* the day of the offer's first instalment has passed */
};

enum step_refusal settlement_step(struct settlement *s, const struct settlement_event *e,
                                  struct settlement_effects *effects);
