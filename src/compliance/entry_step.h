/* How a customer or a defendant gets a session without a password: by a one-time ticket of an
 * identity service, by a code from the court's clerk, or as somebody's agent. A matter is a loan at
 * the bank and a case at the court. All texts and lists are borrowed from the events. Pure. */
#pragma once
#include "compliance/step.h"

enum { TICKET_CHECK_AGE_S_MAX = 300, TICKET_AGE_S_MAX = 60, TICKET_WRONG_CODES_MAX = 5 };

enum entry_state {
    ENTRY_STATE_NONE,
    TICKET_ISSUED,
    TICKET_USED,
    TICKET_HANDED, /* a code from the clerk, which opens one case as often as he likes */
    AGENT_ASKED,
    AGENT_LIVE,
    ENTRY_STATE_ENDED,
};

/* A person or firm that has a part in a matter, by identity number or credit code. */
struct entry_party {
    struct bytes about, part, number;
    bool         is_closed;
};
struct entry_ticket {
    struct bytes        name, number;
    enum entry_state    state;
    const struct bytes *firms; /* the credit codes of the firms that he may act for */
    size_t              firms_n;
    struct time         issued_at;
    struct bytes        about; /* the case of a code */
    int                 wrong_codes;
};
/* LAW 民事诉讼法#62: only an agent with special powers may admit, waive or settle. */
enum agent_powers { AGENT_GENERAL, AGENT_SPECIAL };
struct entry_agent {
    struct bytes      about, number, principal;
    enum entry_state  state;
    struct date       until;
    enum agent_powers powers;
    struct bytes      appointed_by;
};
/* The rows of a bank or a court that an event concerns. The caller leaves room for one more ticket
 * and one more agent. The agents stand in the order of their appointment. */
struct entry_house {
    struct time               last; /* of the last accepted event */
    const struct entry_party *parties;
    struct entry_ticket      *tickets;
    struct entry_agent       *agents;
    size_t                    parties_n, tickets_n, agents_n;
};

/* Each comment names the members that the event reads, and then its own refusals. */
enum entry_event_kind {
    ENTRY_ISSUE,    /* ticket, number, firms, checked_at; stale */
    ENTRY_HAND_OUT, /* ticket, number, about */
    ENTRY_WRONG,    /* ticket */
    ENTRY_OPEN,    /* ticket, perhaps about; late: too old, or the code's case is closed; nothing */
    ENTRY_APPOINT, /* about, number, principal, until, powers; not_party; past */
    ENTRY_ALLOW,   /* about, number; same_person */
    ENTRY_REVOKE,  /* about, number */
};
extern const struct step_row entry_rows[];

struct entry_event {
    enum entry_event_kind kind;
    struct step_actor     by;
    struct bytes          ticket, about, principal;
    struct bytes          number; /* of the ticket's holder, or of the agent */
    const struct bytes   *firms;
    size_t                firms_n;
    struct time           checked_at; /* when the identity service last checked the person */
    struct date           until;
    enum agent_powers     powers;
};

/* One of the two is set. */
struct entry_sight {
    const struct entry_party *party;
    const struct entry_agent *agent;
};
/* The caller lends `sees`, with room for every party and agent. ENTRY_OPEN fills it. */
struct entry_answer {
    enum entry_state     state; /* of the event's ticket or agent */
    struct entry_sight  *sees;
    size_t               sees_n;
    struct entry_effects effects;
};
enum step_refusal entry_step(struct entry_house *h, const struct entry_event *e,
                             struct entry_answer *out);
