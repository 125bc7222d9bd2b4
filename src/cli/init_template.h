/* The files of data/operation/templates, filled in. In a template
 *
 *     @name@               is that member of the values, a text or an integer; @@ is one @;
 *     @if name … @end      stands where the member is there, with @else the opposite; may nest;
 *     @option name … @end  stands as a comment where it is not, to be switched on by hand;
 *     @use file            is that template.
 *
 * All but the first have lines of their own. */
#pragma once
#include <jansson.h>

#include "base/embedded.h"
#include "host/config.h"

extern const struct embedded_file init_templates[];
extern const size_t               init_templates_n;

/* name: "bank.yaml". Values go in as they are: the caller has checked them. */
enum gz_err init_template_fill(const char *name, const json_t *values, struct buf *out);
/* The same of a configuration. Each name that it has, set or as a comment, gets its sentence of
 * help above it; all other rows follow as comments with their defaults. */
enum gz_err init_template_config(const char *name, const json_t *values,
                                 const struct config_row *rows, size_t rows_n, struct buf *out);
