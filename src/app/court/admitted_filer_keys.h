/* The organisations that may file on the platform, and their keys. This is configuration and does
 * not change while the process runs. */
#pragma once
#include "host/http_signature.h"

enum { ADMISSIONS_MAX = 1024 };

/* One key of an admitted organisation. An organisation may have two keys at a time. */
struct admitted_filer_key {
    struct http_signing_key key; /* the public key; its name is the organisation's name */
    /* the key ID in request signatures: "organisation+ID" */
    char                    keyid[HTTP_KEYID_MAX + 1];
    /* The filer's registered webhook URL, included in signatures; "": none */
    const char             *callback_url;
    /* where callbacks are really sent: callback_url, or the http:// URL of a gateway */
    const char             *callback_send_url;
};
struct admitted_filer_keys {
    size_t                           n;
    const struct admitted_filer_key *list;
};
