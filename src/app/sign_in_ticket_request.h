/* Handles the request and response of POST /v1/tickets, which issues one-time sign-in tickets. The
 * format is the same at the bank and at the court
 * (compliance/passwordless_sign_in_state_machine.h). */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "compliance/passwordless_sign_in_state_machine.h"
#include "core/crypto/hash.h"

enum { TICKET_TEXT_SIZE = 44 /* with the NUL */, TICKET_FIRMS_MAX = 100 };

/* Validates a request for a one-time sign-in ticket, which gives the person's identity number,
 * firms and time of identity check. Returns an error message, or NULL if the request is valid. */
const char *sign_in_ticket_validate_request(const json_t *body, struct time now);
void        sign_in_ticket_generate(char ticket[TICKET_TEXT_SIZE]);
/* Returns the hash of a sign-in ticket. Only this hash is stored, never the ticket. */
struct hash sign_in_ticket_hash(struct bytes ticket);
/* Appends the JSON response that carries a sign-in ticket. `customer` is the customer's ID in
 * notifications to the bank's app, or NULL. */
enum gz_err sign_in_ticket_write_response(const char *ticket, const char *customer,
                                          struct buf *out);
