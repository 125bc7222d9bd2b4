/* The libcurl connection that mail and chat notifications share. It uses TLS unless the server is
 * on this machine. The URL may contain a secret and is never logged. */
#pragma once
#include <curl/curl.h>

#include "base/buf.h"

enum { MESSAGE_WITHIN_MS = 30 * 1000 };

struct notification_connection {
    const char *url;
    const char *root_certs_file; /* A PEM file of root certificates. "" means the system's. */
    const _Atomic bool *is_shutting_down; /* Aborts the transfer when set. May be NULL. */
};

enum notification_host_kind {
    NOTIFY_HOST_NONE, /* The URL is invalid, has another scheme or contains a user name. */
    NOTIFY_HOST_LOCAL,
    NOTIFY_HOST_OTHER
};
enum notification_host_kind notification_classify_host(const char *url, const char *scheme);

/* Opens a curl handle that uses no proxy and follows no redirect. protocols lists the allowed
 * schemes, such as "http,https". */
enum gz_err notification_curl_open(const struct notification_connection *l, const char *protocols,
                                   CURL **out);
void        notification_curl_close(CURL **curl);                  /* Use with DEFER. */
void        notification_free_curl_list(struct curl_slist **list); /* Use with DEFER. */
/* Converts curl's result to an error code. GZ_BUSY: the transfer was aborted. GZ_IO: any other
 * failure, and *why gives the operator its cause and remedy. *why never quotes the server. */
enum gz_err notification_explain_curl_error(CURLcode code, struct buf *why);
