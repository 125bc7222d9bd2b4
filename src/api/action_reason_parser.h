/* Reads from an HTTP request the reason that a staff member states for a sensitive action. */
#pragma once
#include <jansson.h>

#include "host/http_server.h"

/* Reads into the empty buffer `out` the reason that the user gave for an action. It comes from the
 * header X-Reason (percent-encoded UTF-8; ignored if malformed), or else from `body` (may be
 * NULL). */
enum gz_err request_read_reason_for_action(const struct http_request *r, const json_t *body,
                                           struct buf *out);
