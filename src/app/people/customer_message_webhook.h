/* Sends queued messages for customers to the server of the bank's app (docs/api/app.md). */
#pragma once
#include "host/http_client.h"
#include "host/signer.h"
#include "store/people/customer_message.h"

struct customer_message_webhook {
    /* The URL of the server of the bank's app, without the path. "": no messages are sent. */
    const char         *url;
    /* The base URL that each webhook request's signature covers. */
    const char         *signed_base_url;
    struct signer      *signer;
    struct http_client *http;
};

/* A callback that runs before each attempt to send a customer message, and checks that the message
 * is still relevant. */
struct message_relevance_check {
    enum gz_err (*is_still_relevant)(void *ctx, const struct customer_message *m, struct time now,
                                     bool *out);
    void *ctx;
};
/* Tries once to send the next due message, or drops it if its reason no longer applies. GZ_MISSING:
 * no message is due. GZ_DENIED: the app's server did not accept it, which also raises an alarm. */
enum gz_err customer_webhook_send_next_message(const struct customer_message_webhook *w,
                                               struct db *db, struct message_relevance_check check,
                                               struct time now);
