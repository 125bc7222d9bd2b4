/* Bytes for a stream of the C library. */
#pragma once
#include <stdio.h>

#include "base/buf.h"

/* Returns whether all was written. An empty buffer has a null pointer, which fwrite must not get.
 */
static inline bool stream_write(FILE *to, const struct buf *text)
{
    return text->n == 0 || fwrite(text->p, 1, text->n, to) == text->n;
}
