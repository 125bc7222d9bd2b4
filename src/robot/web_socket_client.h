/* A minimal WebSocket client (RFC 6455) that sends one request to a local server and reads one
 * response. WebDriver commands that apply to all windows are available only over a WebSocket. */
#pragma once
#include "base/buf.h"

/* Connects to `port` on loopback, with a `path` such as "/session/…". `response` receives the text
 * of the first message. Returns GZ_IO if there is no connection or no answer within wait_ms, and
 * GZ_MALFORMED if the server does not speak WebSocket or its answer is too long. */
enum gz_err web_socket_request(unsigned port, const char *path, struct bytes request, int wait_ms,
                               struct buf *response);
