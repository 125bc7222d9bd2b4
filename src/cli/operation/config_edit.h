/* Changes settings in the text of a configuration file. The operator's comments stay. */
#pragma once
#include "host/config.h"

struct config_edit {
    const char *setting;
    const char *value; /* In YAML, on one line. */
};
/* Replaces the file from which `c` was read. A setting that it lacks is appended. The file stays
 * as it is unless the new text is a valid configuration. */
enum gz_err config_edit_save(const struct config *c, const struct config_edit *edits, size_t n);
