/* What stops a suit or needs a person's word, as rows of JSON for whoever shows it. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

#include "base/err.h"

struct suit_findings {
    json_t *list; /* [{"level":"停止","code","place","words"}]; owned */
    size_t  stops, warnings;
};
void suit_findings_fini(struct suit_findings *f); /* for DEFER */

/* level: 停止 or 提醒. */
enum gz_err suit_findings_add(struct suit_findings *f, const char *level, const char *code,
                              const char *place, const char *words);
/* A row that is made already; its reference goes to the list. */
enum gz_err suit_findings_take(struct suit_findings *f, bool stops, json_t *finding);
