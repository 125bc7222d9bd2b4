/* Sorts, joins and numbers the lines that a template has rendered. Pure. */
#pragma once
#include "base/arena.h"
#include "base/buf.h"

/* How lines are joined. With {0} they stay separate lines. */
struct line_join_options {
    bool         is_joined;   /* joins the lines with a separator, and drops duplicate lines */
    bool         is_numbered; /* prefixes "1. ", "2. " and so on, if there are several lines */
    struct bytes separator;
};

/* Sorts and joins the lines of `out` from `offset` on. Empty lines are removed, and adjacent lines
 * with a hidden date marker are sorted by that date. The arena is only scratch space. */
enum gz_err rendered_lines_sort_and_join(struct buf *out, size_t offset,
                                         const struct line_join_options *options,
                                         struct arena                   *arena);
