/* How a defendant or his agent enters the court's page: with a one-time ticket of the court's
 * identity service, or with a code from the clerk (compliance/entry_step.h). */
#pragma once
#include "app/court/party/party_act.h"
#include "app/ticket_request.h"

enum { PARTY_CODE_SIZE = sizeof "0000-0000-0000" }; /* with the NUL */

/* The keyed hash under which a defendant or agent is found. */
struct hash party_person_hash(const struct court *c, struct bytes number);

/* body: {"number", "firms", "checked_at", "about"?}. GZ_MALFORMED, with *why. */
enum gz_err party_ticket_issue(const struct court_desk *d, const json_t *body,
                               char ticket[TICKET_TEXT_SIZE], struct buf *why);
/* The clerk hands a code to the defendant of o->place, or to his agent o->agent_id. The holder
 * types it with the case number and his own number (case_defendant.number or party_agent.number).
 * It is shown only now, and it ends his earlier code and session. o->body is not read. */
enum gz_err party_code_hand_out(const struct court_desk *d, const struct party_order *o,
                                char code[PARTY_CODE_SIZE], struct buf *why);
/* Begins a visit for {"ticket", "case_number"?} or {"case_number", "number", "code"}, and ends the
 * person's earlier visit to that case. GZ_DENIED has the same words for an unknown case as for a
 * stranger. */
enum gz_err party_enter(const struct court_desk *d, const json_t *body, int64_t *visit_id,
                        struct buf *why);

/* A defendant for whom the visitor may act. */
struct party_seat {
    const struct case_defendant *defendant;
    const struct party_agent    *agent; /* NULL: the visitor is the defendant, or heads it */
};
/* Whether the visitor is the defendant, and neither an agent nor the head of a firm or shop. */
bool party_seat_is_own(const struct party_seat *s);

struct party_visit {
    struct party_case of;
    struct party_seat seats[PARTY_PLACE_MAX];
    size_t            seats_n;
    bool              has_used_code;
};
/* The seats follow from the case as it stands now. GZ_MISSING: the visit has ended, or no seat is
 * left. */
enum gz_err party_visit_open(struct party_visit *v, const struct court_desk *d, int64_t visit_id);
void        party_visit_fini(struct party_visit *v); /* for DEFER */
