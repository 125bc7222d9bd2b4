/* A suit's exhibits as the few files that a court's site takes, in their order. Joining or
 * splitting a PDF breaks its electronic signature, so one that has any goes as a file of its own,
 * byte for byte. Where that makes too many, the last ones are joined for reading, and their
 * originals are attached to that file, whose name says so. */
#pragma once
#include "document/pdf_join.h"

struct site_room {
    size_t files, size; /* how many more the site takes, and the bytes of each */
};
/* note: "", or what the file's name should say of it. */
typedef enum gz_err (*site_file_visitor)(void *ctx, const char *note, struct bytes pdf);
/* GZ_CONFLICT: they cannot go there, and nothing was visited; *why says what to do. */
enum gz_err site_exhibits_pack(const struct pdf_stack *exhibits, struct site_room room,
                               site_file_visitor visit, void *ctx, struct buf *why);
