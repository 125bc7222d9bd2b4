/* The format of a file that was given as an original. A file that fits no disclosed original may
 * be one of them, altered, only if it has that one's format: a photograph is no altered PDF. */
#pragma once
#include <stdbool.h>

#include "base/bytes.h"

/* Media types, static; "" where name or content is of none that originals have. */
struct given_format {
    const char *by_name, *by_content;
    bool        is_picture; /* also in a format of phones or screens that no original has */
};

/* Of a member of a package, which has no path to read from. */
struct given_format given_format_of_name(const char *name);
/* Of a file on disk. One that cannot be read a second time is known by its name alone. */
struct given_format given_format_of_file(const char *path);
/* Whether it has the format of an original of this media type, by its name or by its content. */
bool                given_format_is(struct given_format f, struct bytes media_type);
/* Why a file that has no original's format was compared with nothing: a reason of core/wording.h.
 * originals_n counts the originals that are disclosed. */
const char         *given_format_reason(struct given_format f, size_t originals_n);
