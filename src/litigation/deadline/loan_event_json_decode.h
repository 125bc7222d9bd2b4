/* Decodes one loan event from a JSON request to calculate deadlines. Private to this folder.
 * Pure. */
#pragma once
#include "litigation/json_to_struct_reader.h"
#include "litigation/loan_event.h"

/* Decodes one event and adds each validation error to `refusals`. If the kind is invalid, nothing
 * else is checked. The names in *out are borrowed from the node. GZ_MEMORY: the arena is full. */
enum gz_err deadline_event_decode(const struct json_node *node, const struct json_location *at,
                                  struct json_input_errors *refusals, struct loan_event *out);
