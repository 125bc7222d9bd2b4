/* The draft that `robot run` or `dry-run` has left on a site, noted in its folder: the next try of
 * the same suit goes on with it. The bank's robots note theirs in their tasks. */
#pragma once
#include <jansson.h>
#include <limits.h>

#include "base/buf.h"

struct tried_draft {
    char path[PATH_MAX];
};
/* *saved: for flow_play, a new reference; NULL: none is noted, or the note cannot be read. */
enum gz_err tried_draft_find(struct tried_draft *d, const char *folder, const json_t *account,
                             const json_t *values, json_t **saved);
/* saved: of a run. Where it has no draft any more, the note is removed. */
enum gz_err tried_draft_keep(const struct tried_draft *d, const json_t *saved);
