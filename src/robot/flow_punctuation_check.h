/* Finds full-width Chinese punctuation in the robots' YAML files, where it is read as ordinary
 * text. For example, [A，B] with a full-width comma is one name, not two. That may be intended, so
 * it is only reported and the file still runs. */
#pragma once
#include "base/buf.h"

/* Reports suspicious punctuation as lines of the form "path:line: …". Almost certain mistakes, and
 * those that the YAML reader repaired, go to `errors`. Possible mistakes go to `warnings`. Invalid
 * YAML produces no lines. */
enum gz_err flow_check_full_width_punctuation(const char *path, struct bytes text,
                                              struct buf *errors, struct buf *warnings);
