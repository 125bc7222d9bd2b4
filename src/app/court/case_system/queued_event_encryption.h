/* Encrypts the events from the court's case system that are queued in the database, because they
 * name parties. The platform's own key is used, since it may not be known which filer an event
 * concerns. */
#pragma once
#include "app/court/court_platform_context.h"

/* Appends the encrypted event to *out as base64. `seq` is its key in the queue. */
enum gz_err queued_event_encrypt(const struct court *c, uint64_t seq, const json_t *event,
                                 struct buf *out);
/* Decrypts a stored event into a new reference. Also accepts an event stored as plain JSON. */
enum gz_err queued_event_decrypt(const struct court *c, uint64_t seq, struct bytes stored,
                                 json_t **out);
