/* Sends queued messages for customers to the server of the bank's app (docs/api/app.md). */
#pragma once
#include "host/http_client.h"
#include "host/signer.h"
#include "store/people/customer_message.h"

struct app_webhook {
    const char         *url;  /* where requests go, without the path; "": nowhere */
    const char         *base; /* the address that is signed */
    struct signer      *signer;
    struct http_client *http;
};

/* Asked before each attempt: does the message still have its occasion? */
struct message_check {
    enum gz_err (*is_due)(void *ctx, const struct customer_message *m, struct time now, bool *out);
    void *ctx;
};
/* Makes one attempt at the next due message, or drops it if its occasion has gone.
 * GZ_MISSING: none is due. GZ_DENIED: the app has not taken it, which raises
 * an alarm. */
enum gz_err app_webhook_send_next(const struct app_webhook *w, struct db *db,
                                  struct message_check check, struct time now);
