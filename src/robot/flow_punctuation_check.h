/* Finds full-width Chinese punctuation in the robots' YAML files, where it is read as ordinary
 * text. For example, [A，B] with a full-width comma is one name, not two. That may be intended, so
 * it is only reported and the file still runs. */
#pragma once
#include "base/buf.h"

/* Checks a robot script for full-width (Chinese) punctuation typed by mistake, and reports lines of
 * the form "path:line: …". Clear mistakes go to `errors`, and doubtful cases to `warnings`. Nothing
 * is reported for invalid YAML. */
enum gz_err flow_check_full_width_punctuation(const char *path, struct bytes text,
                                              struct buf *errors, struct buf *warnings);
