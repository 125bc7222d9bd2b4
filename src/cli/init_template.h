/* Fills in the templates in data/operation/templates. Their syntax is:
 *
 * - `@name@` inserts the string or integer `name` from the values, and `@@` inserts one @.
 * - `@if name … @end` is kept if the value exists, and a part after `@else` if not. It may nest.
 * - `@option name … @end` is commented out if the value is missing, for users to enable.
 * - `@use file` includes another template, indented like the directive.
 *
 * Every directive except the first takes a line of its own. */
#pragma once
#include <jansson.h>

#include "base/embedded.h"
#include "host/config.h"

extern const struct embedded_file init_templates[];
extern const size_t               init_templates_n;

/* Fills in the template `name`, such as "bank.yaml". Values are inserted unescaped, so the caller
 * must have checked them. */
enum gz_err init_template_fill(const char *name, const json_t *values, struct buf *out);
/* Fills in a configuration template, and puts each setting's help text above it, even if the
 * setting is commented out. Then appends all other settings as comments with their defaults. */
enum gz_err render_config_template(const char *name, const json_t *values,
                                   const struct config_row *rows, size_t rows_n, struct buf *out);
/* Quotes a value for YAML by encoding it as JSON, which is always valid YAML. Takes over the
 * reference to `value`. */
json_t     *quote_value_for_yaml(json_t *value);
