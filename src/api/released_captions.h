/* Programs written against the release may compare the short Chinese captions in JSON answers, so
 * they keep getting the released wording (data/released_captions.tbl). The rest of the program
 * knows only the current wording. */
#pragma once
#include <jansson.h>

#include "host/http_server.h"

/* Replaces the current captions in the answer by the released ones, and removes the optional fields
 * that released forms did not have. The answer must not share objects with anything else. Sets
 * *is_changed if it changed something. */
enum gz_err released_captions_restore(json_t *answer, bool *is_changed);
/* Does the same to the body of a JSON reply of the page API, unless the request has the header
 * `X-Captions: current`. A file for download stays as it is. */
enum gz_err released_captions_reply(const struct http_request *r, struct http_reply *reply);
/* Whether the request lacks that header, and so may come from a program written for the release. */
bool        released_captions_apply(const struct http_request *r);
