/* Appoints, approves and revokes a defendant's agent (委托诉讼代理人), such as a lawyer. The
 * actions:
 * - appoint (defendant or clerk), with name, number, relation, until, powers (general or special);
 * - allow (a clerk other than the one who appointed the agent), with the agent's ID in `agent`;
 * - revoke (defendant or clerk), with `agent`. */
#pragma once
#include "app/court/party/defendant_case_actions.h"

/* Appoints, approves or revokes a defendant's agent in one transaction, as the signed-in user. A
 * refusal comes with a message in *why. An agent can neither appoint nor revoke. */
enum gz_err party_agent_appoint_approve_or_revoke(const struct court_staff_context      *d,
                                                  const struct defendant_action_request *o,
                                                  struct buf                            *why);

/* Returns the defendant's agent with this ID, or NULL. */
const struct party_agent *party_agent_find(const struct case_defendant *d, int64_t id);
/* Whether a clerk has approved the agent and the appointment has not expired. */
bool                      party_agent_may_act(const struct party_agent *a, struct date today);
/* Returns the agent as a new JSON object for the web page (`Agent` in
 * data/api/pages/party/suit.json). */
json_t                   *party_agent_json(const struct party_agent *a, struct date today);

/* Appends the PDF of this appointment's power of attorney (授权委托书), for the defendant to sign
 * by hand. */
enum gz_err party_agent_authorisation_pdf(const struct case_with_defendants *c,
                                          const struct case_defendant       *d,
                                          const struct party_agent *a, struct buf *out);

/* Converts the agent's appointment to the struct that the sign-in rules use to decide whether he
 * may act. */
struct authorised_agent party_agent_convert_for_sign_in_check(const struct party_agent *a);
