/* The context of one request about agreements, consents or personal data. Functions that take it
 * must be called outside a transaction, and without holding the lock that blocks key rotation. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "compliance/state_machine_common.h"
#include "store/people/user_account.h"

struct privacy_request_context {
    const struct bank               *bank;
    struct db                       *db;
    const struct account            *user;
    const struct permission_request *permit;
    struct time                      now;
    bool                             is_on_phone;
    const json_t                    *body;
    /* The scan of the consent document that the customer signed at the bank's counter. */
    struct bytes                     signed_document_scan;
    struct buf                      *why; /* Receives the explanation of a refusal. */
};

static inline struct event_actor privacy_request_user_as_actor(
    const struct privacy_request_context *x)
{
    const struct account *person = x->user;
    return (struct event_actor){x->now, bytes_str(person->name), person->role};
}
