/* The uploaded files of one import: sheets, and scans, which may come in ZIP files. */
#pragma once
#include "base/buf.h"
#include "litigation/memory_pool.h"

enum {
    IMPORT_SHEET_FILES_MAX = 20,
    IMPORT_SCANS_MAX = 2000,
    IMPORT_NAME_MAX = 400,                 /* bytes of a file's name, with its folders */
    IMPORT_BUNDLE_MAX = 100 * 1024 * 1024, /* all files together, packed or unpacked */
};
/* The numbers are stored. */
enum bundled_role { BUNDLED_SHEET = 0, BUNDLED_SCAN = 1, BUNDLED_MAPPING = 2 };
struct bundled_file {
    enum bundled_role role;
    const char       *name;
    const char       *fault; /* why a scan cannot be used, or "". It then has no content */
    struct bytes      content;
    /* The path of the file that the person chose, which may be a ZIP. NULL stands for `name`. */
    const char       *upload;
};
/* {0} is an empty bundle. */
struct import_bundle {
    struct memory_pool pool;
    struct {
        struct bundled_file *all;
        size_t               n;
    } files;
    size_t size;
};
/* Long work counts its steps here for another thread, which may also ask it to give up. */
struct import_progress {
    _Atomic size_t done, total;
    _Atomic bool   is_cancelled;
};

void        import_bundle_fini(struct import_bundle *b);
/* Adds a copy of the file. GZ_LIMIT, with *why: the bundle would pass a limit. */
enum gz_err import_bundle_add(struct import_bundle *b, struct bundled_file file, struct buf *why);
size_t      import_bundle_count(const struct import_bundle *b, enum bundled_role role);
/* Whether a file of the bundle has come from the upload with this path. */
bool        import_bundle_has_upload(const struct import_bundle *b, const char *upload);
/* Copies the bundle to *out, with each ZIP of scans replaced by its files, and each scan checked.
 * GZ_LIMIT or GZ_BUSY come with *why, unless the work was cancelled. */
enum gz_err import_bundle_unpack(const struct import_bundle *b, struct import_progress *progress,
                                 struct import_bundle *out, struct buf *why);
