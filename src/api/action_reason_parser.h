/* Reads from an HTTP request the reason that a staff member states for a sensitive action. */
#pragma once
#include <jansson.h>

#include "host/http_server.h"

/* Fills an empty buffer from the header X-Reason (percent-encoded UTF-8), or else from the body's
 * own reason field. A malformed header counts as no reason. `body` may be NULL. */
enum gz_err request_read_reason_for_action(const struct http_request *r, const json_t *body,
                                           struct buf *out);
