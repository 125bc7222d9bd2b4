/* What mail and chat have alike: a connection of libcurl to a server outside the process, over TLS
 * unless that server is on this machine. Its address may hold a secret, and is never logged. */
#pragma once
#include <curl/curl.h>

#include "base/buf.h"

enum { MESSAGE_WITHIN_MS = 30 * 1000 };

struct message_link {
    const char         *url;
    const char         *roots;     /* a file of PEM certificates; "": those of the system */
    const _Atomic bool *is_ending; /* breaks an exchange off; may be NULL */
};

enum message_host {
    MESSAGE_HOST_NONE, /* no address of this scheme, or one with a user's name in it */
    MESSAGE_HOST_LOCAL,
    MESSAGE_HOST_OTHER
};
enum message_host message_link_host(const char *url, const char *scheme);

/* protocols: as libcurl lists them. No proxy, no redirect. */
enum gz_err message_link_open(const struct message_link *l, const char *protocols, CURL **out);
void        message_link_close(CURL **curl);             /* for DEFER */
void        message_list_free(struct curl_slist **list); /* for DEFER */
/* *why: cause and remedy for the operator, in our words and libcurl's, never the server's.
 * GZ_BUSY: broken off. GZ_IO: all else. */
enum gz_err message_link_say(CURLcode code, struct buf *why);
