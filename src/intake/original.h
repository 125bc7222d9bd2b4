/* The original that a row names: found beside the batch file, and what it says it is. */
#pragma once
#include "intake/cell_defect.h"
#include "intake/intake_item.h"
#include "intake/original_reader.h"

enum { ORIGINAL_NAME_MAX = 255, ORIGINAL_BEGIN = 8 };
/* Bytes of a file that courts commonly take on line; who sends a larger one is told. */
enum { ORIGINAL_COURT_MAX = 20 * 1024 * 1024 };

struct original {
    struct bytes     name;       /* borrowed from the cell; without folder */
    const char      *media_type; /* static */
    enum cell_defect defect;     /* any: the rest, and what was read, is of no use */
    uint64_t         size;
};
/* Does the name end as that of an original: .pdf, .jpg …? */
bool        original_has_type(struct bytes name);
/* By that ending: "application/pdf", static. NULL: it is none of them. */
const char *original_media_type(struct bytes name);
/* By the bytes that it begins with: ".pdf", static. "": it is none of them. */
const char *original_suffix(struct bytes content);
/* What an original is called whose name came from a browser, where no name may become a path: its
 * SM3 in hexadecimal digits. */
enum { ORIGINAL_SENT_SIZE = 2 * HASH_SIZE + 1 };
void        original_sent_name(struct bytes name, char out[ORIGINAL_SENT_SIZE]);
/* The cell is a name, "files/" before it allowed; it is looked for in folder/files/, then in
 * folder/, by its name in UTF-8, then in GBK, then as original_sent_name calls it. Up to
 * INTAKE_IN_MEMORY_MAX bytes it is appended to *content; a larger one is *file, which the caller
 * closes. GZ_IO: it cannot be read now. */
enum gz_err original_read(const char *folder, struct bytes cell, struct buf *content,
                          struct original_file *file, struct original *out);
/* The same for content that came with its name; the cell is the name alone. GZ_IO: as it says. */
enum gz_err original_check(struct bytes name, const struct original_source *content,
                           struct original *out);
