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

/* Makes one attempt at the next due message. GZ_MISSING: none is due. GZ_DENIED: the app has not
 * taken it, which raises an alarm. */
enum gz_err app_webhook_send_next(const struct app_webhook *w, struct db *db, struct time now);
