/* Encrypts case system events that wait in the database (store/court/case_event_queue.h), because
 * they name parties. An event's filing may be unknown here, so the key is the platform's and not a
 * filer's. */
#pragma once
#include "app/court/court_platform_context.h"

/* Appends the encrypted event to *out as base64. `seq` is its position in the event feed. */
enum gz_err queued_event_encrypt(const struct court *c, uint64_t seq, const json_t *event,
                                 struct buf *out);
/* Decrypts a stored event into a new reference. Also accepts an event stored as plain JSON. */
enum gz_err queued_event_decrypt(const struct court *c, uint64_t seq, struct bytes stored,
                                 json_t **out);
