/* Keeps the API compatible with clients written for an earlier release, which may depend on the
 * exact Chinese captions in JSON responses. They still get the old wording
 * (data/released_captions.tbl). The rest of the program knows only the current wording. */
#pragma once
#include <jansson.h>

#include "host/http_server.h"

/* Rewrites a JSON response for clients of an earlier release: restores the old captions and removes
 * the optional form fields added since. `answer` must not share objects with other JSON values.
 * Sets *is_changed if it changed something. */
enum gz_err legacy_captions_substitute_in_json(json_t *answer, bool *is_changed);
/* Rewrites a JSON reply to use the Chinese captions and form fields of the earlier release, unless
 * the request has the header `X-Captions: current`. A download is left unchanged. */
enum gz_err legacy_captions_rewrite_reply(const struct http_request *r, struct http_reply *reply);
/* Returns whether the request lacks `X-Captions: current`, and so may come from a client written
 * for the earlier release. */
bool        legacy_captions_are_wanted(const struct http_request *r);
