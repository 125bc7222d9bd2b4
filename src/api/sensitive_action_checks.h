/* Checks the extra requirements of a sensitive action: valid training, a stated reason and a
 * one-time code (compliance/sensitive_action_prerequisites.h). On the error code `reason` or
 * `code`, the client repeats its request with the header X-Reason or X-Code. */
#pragma once
#include "api/page_site.h"
#include "app/people/assurance.h"
#include "store/db/db_pool.h"

/* Checks that the caller has the valid training, stated reason and one-time code that a sensitive
 * action requires. Only staff with real-name accounts are checked. GZ_DENIED: the error response is
 * already in the reply. */
enum gz_err sensitive_action_check_prerequisites(struct db_pool *pool, struct page_call *call,
                                                 struct user_security_state *security_state);
/* Writes the HTTP error for a sensitive action that lacks a requirement, such as a stated reason or
 * a one-time code. `verdict` names the missing requirement, and must not precede
 * VERDICT_SAME_PERSON in its enum. */
enum gz_err sensitive_action_write_refusal(struct page_call *call, enum permission_verdict verdict,
                                           const char *detail);
