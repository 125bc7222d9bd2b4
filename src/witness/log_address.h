/* Resolves a user-supplied URL to the base URL of a chain. A log server or a consortium node serves
 * the chain at the URL itself. A court serves its copy of each chain at URL/HASH, where HASH is the
 * SHA-256 of the chain's name (origin). */
#pragma once
#include "host/http_client.h"

enum { LOG_ADDRESS_SIZE = 1024 };

/* Finds the base URL under which a server offers the chain named `origin`. `given` is an http://…
 * URL with or without a trailing '/', and out has none. GZ_IO: no server answers. GZ_MISSING: the
 * server has no checkpoint of this chain. GZ_LIMIT: the URL is too long. */
enum gz_err log_address_find(struct http_client *http, const char *given, struct bytes origin,
                             unsigned timeout_ms, char out[LOG_ADDRESS_SIZE]);
