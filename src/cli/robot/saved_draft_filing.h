/* A test run of a robot script may leave a draft filing on a court's website. This module remembers
 * that draft in a file, so that the next test run for the same lawsuit continues it. In production,
 * robots store their drafts in their tasks instead. */
#pragma once
#include <jansson.h>
#include <limits.h>

#include "base/buf.h"

struct saved_draft_filing {
    char path[PATH_MAX];
};
/* Looks up the draft filing that an earlier test run left on the website. *saved receives a new
 * reference to the state to resume from, or NULL if no draft is remembered or its file is
 * unreadable. */
enum gz_err saved_draft_filing_find(struct saved_draft_filing *d, const char *folder,
                                    const json_t *account, const json_t *values, json_t **saved);
/* Remembers the website's draft filing that the robot's state `saved` names. If the state names no
 * draft, removes the file that remembered one. */
enum gz_err saved_draft_filing_store(const struct saved_draft_filing *d, const json_t *saved);
