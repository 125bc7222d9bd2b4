/* Runs many HTTP requests concurrently in one thread, so that an unresponsive server delays no
 * other request. */
#pragma once
#include "host/http_client.h"

struct http_multi_client;
enum gz_err http_multi_new(struct http_multi_client **out);
void        http_multi_free(struct http_multi_client **m); /* Aborts the requests in progress. */
/* Starts a copy of the request `r`. The caller chooses `id`, and http_multi_next_finished returns
 * that id with the response. Returns GZ_MALFORMED for invalid header lines. */
enum gz_err http_multi_start_request(struct http_multi_client         *m,
                                     const struct http_client_request *r, int64_t id);
/* Returns the id and response of the next finished request. *outcome is its result, such as GZ_IO
 * if the server did not respond. Returns GZ_MISSING if no request has finished. */
enum gz_err http_multi_next_finished(struct http_multi_client *m, int64_t *id, enum gz_err *outcome,
                                     struct http_answer *out);
/* Waits until there is network activity, ms milliseconds pass, or http_multi_wake is called. */
void        http_multi_wait(struct http_multi_client *m, int ms);
/* Ends a wait in http_multi_wait. Any thread may call this. */
void        http_multi_wake(struct http_multi_client *m);
