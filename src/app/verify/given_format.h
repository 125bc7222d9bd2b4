/* Detects the format of a file that a user wants to verify against a certificate. If the file's
 * hash does not match, it is reported as altered only if it has the original's format. A photograph
 * of a PDF, for example, is not an altered PDF. */
#pragma once
#include "base/bytes.h"

/* The media type of a file given for verification, as detected from its name and from its content.
 * Each is a static string, or "" if the type is not one that can be recorded as evidence. */
struct given_format {
    const char *by_name, *by_content;
    /* The file is an image. This includes formats from phones and screenshots that are never
     * accepted as evidence originals. */
    bool        is_picture;
};

/* Detects a file's format from its name alone. This is for files inside an evidence package, which
 * cannot be opened by path. */
struct given_format given_format_of_name(const char *name);
/* Detects the format of a file on disk from its name and content. If it is not a readable regular
 * file, only the name is used. */
struct given_format given_format_of_file(const char *path);
/* Returns whether the file's name or content fits an original of this media type. */
bool                given_format_is(struct given_format f, struct bytes media_type);
/* Returns the message (core/wording.h) for a supplied file that could not be compared, because none
 * of the certificate's original files has its format. originals_n is the number of originals that
 * the certificate discloses. */
const char         *given_format_reason(struct given_format f, size_t originals_n);
