/* A test run of a robot script may leave a draft filing on a court's website. This module remembers
 * that draft in a file, so that the next test run for the same lawsuit continues it. In production,
 * robots store their drafts in their tasks instead. */
#pragma once
#include <jansson.h>
#include <limits.h>

#include "base/buf.h"

struct remembered_website_draft_file {
    char path[PATH_MAX];
};
/* Looks up the draft filing that an earlier test run left on the website. *saved receives a new
 * reference to the state to resume from, or NULL if no draft is remembered or its file is
 * unreadable. */
enum gz_err load_remembered_website_draft(struct remembered_website_draft_file *d,
                                          const char *folder, const json_t *account,
                                          const json_t *values, json_t **saved);
/* Saves in a file which draft filing the robot left on the court's website, as given by the robot's
 * state `saved`. If that state has no draft, the file is removed. */
enum gz_err remember_website_draft_in_file(const struct remembered_website_draft_file *d,
                                           const json_t                               *saved);
