/* Signs a defendant or agent in to the court's page, with a one-time ticket from the court's
 * identity service or with a code from the clerk (compliance/passwordless_sign_in_state_machine.h).
 */
#pragma once
#include "app/court/party/defendant_case_actions.h"
#include "app/sign_in_ticket_request.h"

/* The size of an access code, including its NUL */
enum { PARTY_CODE_SIZE = sizeof "0000-0000-0000" };

/* Returns the keyed hash of an identity number, under which the database finds a defendant or
 * agent. */
struct hash party_id_number_hash(const struct court *c, struct bytes id_number);

/* Issues a one-time sign-in ticket for a person whose identity was verified. `body` has his
 * identity number, the firms that he may act for, the time of the verification, and optionally a
 * suit. GZ_MALFORMED comes with a message in *why. */
enum gz_err party_sign_in_ticket_issue(const struct court_staff_context *d, const json_t *body,
                                       char ticket[TICKET_TEXT_SIZE], struct buf *why);
/* Issues an access code for the requested defendant, or for his agent if o->agent_id is set. The
 * holder signs in with the code, the case number and his own identity number. The code is shown
 * only once. The holder's previous code and session become invalid. */
enum gz_err party_access_code_issue(const struct court_staff_context      *d,
                                    const struct defendant_action_request *o,
                                    char code[PARTY_CODE_SIZE], struct buf *why);
/* Signs a person in with a one-time ticket, {"ticket", "case_number"?}, or with his identity number
 * and an access code, {"case_number", "number", "code"}. His earlier session in that case ends.
 * GZ_DENIED does not reveal whether the case exists. */
enum gz_err party_sign_in(const struct court_staff_context *d, const json_t *body,
                          int64_t *visit_id, struct buf *why);

/* A defendant for whom the signed-in person may act. */
struct defendant_access_grant {
    const struct case_defendant *defendant;
    /* NULL if the signed-in person is the defendant or its legal representative. */
    const struct party_agent    *agent;
};
/* Whether the signed-in person is the defendant himself, and neither an agent nor the head of a
 * defendant firm or shop. */
bool party_access_is_defendant_himself(const struct defendant_access_grant *s);

struct party_session {
    struct case_with_defendants   party_case;
    struct defendant_access_grant accesses[PARTY_PLACE_MAX];
    size_t                        accesses_n;
    bool                          used_access_code;
};
/* Loads a signed-in person's session, and works out for which defendants he may act now.
 * GZ_MISSING: the session has ended, or he may no longer act for anybody. */
enum gz_err party_session_open(struct party_session *v, const struct court_staff_context *d,
                               int64_t visit_id);
void        party_session_fini(struct party_session *v); /* Frees its contents. Use with DEFER. */
