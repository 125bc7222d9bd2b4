/* What one person has agreed to for one loan, and the requests about that person's data. Pure. */
#pragma once
#include "compliance/consent.h"
#include "compliance/step.h"

enum { CONSENT_SHOWN_S = 30 * 60 };

/* The contract is the sixth agreement. It is no authorisation, so it has the number of none. */
#define AGREEMENT_CONTRACT AGREEMENT_NONE
extern const char *const agreement_keys[]; /* by enum agreement; ends with NULL */
const char              *agreement_title(enum agreement a);

struct consent_items {
    struct bytes *all;
    size_t        n;
};
bool consent_items_have(struct consent_items items, struct bytes item);

/* One published version of an agreement. */
struct agreement_terms {
    enum agreement       agreement;
    struct bytes         version, sm3;
    struct date          from;
    struct consent_items needed, free;
};
struct published_terms {
    struct agreement_terms *all;
    size_t                  n;
};
/* The version with the latest first day up to today; of equals the last. NULL: there is none. */
const struct agreement_terms *agreement_in_force(struct published_terms texts, enum agreement a,
                                                 struct date today);

enum grant_state { GRANT_NONE, GRANT_LIVE, GRANT_WITHDRAWN, GRANT_OVER };
extern const char *const grant_state_keys[];
struct grant_standing {
    enum grant_state state;
    struct date      until; /* year 0: no last day */
    struct bytes     shown_version;
    struct time      shown_at, foreseen_at; /* {0}: never */
};

/* Wishes and outcomes are stored by number: only add. Their lists of keys end with NULL. */
enum data_wish { WISH_COPY, WISH_CORRECT, WISH_CREDIT, WISH_ERASE, WISH_EXPLAIN };
enum wish_outcome { WISH_DONE, WISH_PARTLY, WISH_REFUSED };
enum wish_state { WISH_UNASKED, WISH_OPEN, WISH_CLOSED };
extern const char *const data_wish_keys[], *const wish_outcome_keys[];
struct wish_standing {
    enum wish_state state;
    enum data_wish  what;
    struct date     asked_on;
};
/* The last day for the bank's answer. */
struct date wish_due(const struct wish_standing *w);

struct consents {
    struct published_terms texts;
    bool                   contract_runs;
    struct time            last; /* of the last accepted event */
    struct grant_standing  of[AGREEMENTS];
    struct wish_standing   request; /* The caller puts the request of the next event here. */
};

/* Each comment names the members that the event reads, and then its own refusals. */
enum consent_event_kind {
    CONSENT_SHOW,     /* agreement, version, sm3; text: that version is not in force */
    CONSENT_GIVE,     /* agreement, items, until; contract; not_shown; items; past */
    CONSENT_FORESEE,  /* agreement */
    CONSENT_WITHDRAW, /* agreement; not_shown: its effects were not shown */
    CONSENT_EXPIRE,   /* agreement; early */
    CONSENT_ASK,      /* what */
    CONSENT_ANSWER,   /* outcome, has_ground; ground */
};
extern const struct step_row consent_rows[];

struct consent_event {
    enum consent_event_kind kind;
    struct step_actor       by;
    enum agreement          agreement;
    struct bytes            version, sm3;
    struct consent_items    items;
    struct date             until;
    enum data_wish          what;
    enum wish_outcome       outcome;
    bool                    has_ground;
};
enum step_refusal consent_step(struct consents *c, const struct consent_event *e,
                               struct consent_effects *effects);
/* Appends what a withdrawal of this agreement would stop. */
void consent_add_stops(const struct consents *c, enum agreement a, struct consent_effects *effects);
