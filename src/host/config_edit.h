/* Overrides settings of a loaded configuration, in memory only. Call these functions before any
 * code holds a pointer to the old value. They check no bounds, and do not update the record of
 * where a setting came from. */
#pragma once
#include "host/config.h"

enum gz_err    config_set_text(struct config *c, const char *name, const char *text);
void           config_set_integer(struct config *c, const char *name, int64_t value);
void           config_remove_text_at(struct config *c, const char *name, size_t i);
struct config *config_edit_map_at(struct config *c, const char *name, size_t i);
