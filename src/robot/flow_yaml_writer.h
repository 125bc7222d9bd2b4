/* Writes flow steps as YAML, in the style that staff use. This module does no I/O. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* flow_write_steps takes an array of steps, each a JSON object that may contain nested step lists.
 * It keeps the order of the keys, and indents each step by `indent` spaces. */
/* Writes one "name: value" per line. */
enum gz_err flow_write_yaml_map(const json_t *map, struct buf *out);
enum gz_err flow_write_steps(const json_t *steps, unsigned indent, struct buf *out);
