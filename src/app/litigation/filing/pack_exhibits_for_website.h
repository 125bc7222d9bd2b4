/* Packs a suit's exhibits, in order, into the few files that a court's website accepts. Merging or
 * splitting a PDF breaks its electronic signature, so a signed exhibit stays a separate, unchanged
 * file. If that makes too many files, the last signed exhibits are merged too, and their originals
 * are embedded as attachments. The merged file's name then mentions the attachments. */
#pragma once
#include "document/pdf_join_and_split.h"

struct website_file_limits {
    /* How many more files the website accepts, and the largest size of one file in bytes. */
    size_t max_files, max_file_size;
};
/* A callback that receives each packed PDF file. `note` is a suffix for the file's name, or "". */
typedef enum gz_err (*website_file_visitor)(void *ctx, const char *note, struct bytes pdf);
/* Packs the exhibits into files within the website's limits, and calls `visit` for each file.
 * GZ_CONFLICT: the exhibits do not fit; nothing was visited then, and *why says what to do. */
enum gz_err website_exhibits_pack(const struct pdf_join_list *exhibits,
                                  struct website_file_limits limits, website_file_visitor visit,
                                  void *ctx, struct buf *why);
