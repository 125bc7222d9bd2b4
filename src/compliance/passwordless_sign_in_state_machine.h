/* The state machine for customers, defendants and their agents who sign in without a password. They
 * use a one-time ticket from an identity service, or an access code from the court's clerk.
 * `matter` means a loan at the bank, or a case at the court. All texts and lists are borrowed from
 * the events. No I/O. */
#pragma once
#include "compliance/state_machine_common.h"

enum { TICKET_CHECK_AGE_S_MAX = 300, TICKET_AGE_S_MAX = 60, TICKET_WRONG_CODES_MAX = 5 };

enum sign_in_ticket_or_agent_state {
    ENTRY_STATE_NONE,
    TICKET_ISSUED,
    TICKET_USED,
    TICKET_ACCESS_CODE, /* an access code from the court clerk; reusable, but valid for one case
                           only */
    AGENT_PENDING,
    AGENT_ACTIVE,
    ENTRY_STATE_ENDED,
};

/* A person or firm involved in a loan or case, identified by identity number or credit code. */
struct loan_or_case_party {
    struct bytes matter, party_role, id_number;
    bool         is_closed;
};
struct party_sign_in_ticket {
    struct bytes                       name, id_number;
    enum sign_in_ticket_or_agent_state state;
    const struct bytes *firm_codes; /* the credit codes of the firms that the holder may act for */
    size_t              firm_codes_n;
    struct time         issued_at;
    struct bytes        matter; /* the court case to which an access code gives access */
    int                 wrong_codes;
};
/* LAW 民事诉讼法#62: only an agent with special powers may admit, waive or settle. */
enum agent_powers { AGENT_GENERAL, AGENT_SPECIAL };
struct authorised_agent {
    struct bytes                       matter, id_number, principal;
    enum sign_in_ticket_or_agent_state state;
    struct date                        until;
    enum agent_powers                  powers;
    struct bytes                       appointed_by;
};
/* The parties, sign-in tickets and agents that an event concerns. The caller leaves space in the
 * arrays for one more ticket and one more agent. Agents are in the order of their appointment. */
struct party_sign_in_state {
    struct time                      last_event_at; /* time of the last accepted event */
    const struct loan_or_case_party *parties;
    struct party_sign_in_ticket     *tickets;
    struct authorised_agent         *agents;
    size_t                           parties_n, tickets_n, agents_n;
};

/* The events of signing in without a password. The STEP_ codes in the comments are the reasons for
 * which an event may be refused. */
enum party_sign_in_event_kind {
    /* Issues a one-time sign-in ticket to a person whose identity was checked. Refused if that
     * check was too long ago (STEP_STALE). */
    ENTRY_ISSUE_TICKET,
    ENTRY_ISSUE_ACCESS_CODE, /* Issues a code with which a person can sign in to one court case. */
    ENTRY_WRONG_CODE,        /* Counts a failed sign-in attempt with a wrong access code. */
    /* Signs in with a one-time ticket or an access code. Refused if the ticket or code has expired
     * or its court case is closed (STEP_LATE), or if the person has no loan or case to view
     * (STEP_NOTHING). */
    ENTRY_OPEN_SESSION,
    /* Appoints an agent to act for a party. Refused if the appointing person is not a party
     * (STEP_NOT_PARTY), or if the appointment's end date has passed (STEP_PAST). */
    ENTRY_APPOINT_AGENT,
    /* Approves an agent's appointment (fields matter, id_number). Refused for the person who
     * entered the appointment (STEP_SAME_PERSON). */
    ENTRY_APPROVE_AGENT,
    ENTRY_REVOKE_AGENT, /* Ends an agent's appointment (fields matter, id_number). */
};
extern const struct state_machine_event_rule entry_rows[];

struct party_sign_in_event {
    enum party_sign_in_event_kind kind;
    struct event_actor            by;
    struct bytes                  ticket, matter, principal;
    struct bytes        id_number; /* identity number of the ticket's holder or of the agent */
    const struct bytes *firm_codes;
    size_t              firm_codes_n;
    struct time         checked_at; /* when the identity service last checked the person */
    struct date         until;
    enum agent_powers   powers;
};

/* One loan or case that a session may see, as a party or as an agent. Exactly one field is set. */
struct accessible_loan_or_case {
    const struct loan_or_case_party *party;
    const struct authorised_agent   *agent;
};
/* The result of a sign-in event. When a session is opened, `accessible` receives the loans or cases
 * that it may see. The caller allocates one element per party and agent. */
struct party_sign_in_result {
    enum sign_in_ticket_or_agent_state state; /* the new state of the event's ticket or agent */
    struct accessible_loan_or_case    *accessible;
    size_t                             accessible_n;
    struct party_sign_in_side_effects  effects;
};
enum event_refusal party_sign_in_handle_event(struct party_sign_in_state       *h,
                                              const struct party_sign_in_event *e,
                                              struct party_sign_in_result      *out);
