/* The files found near a certificate. Any of them may be one of its originals, whatever its
 * name. */
#pragma once
#include "core/verify.h"

enum { LOOSE_FILES_MAX = 1000000 }; /* Files beyond this number are ignored. */

struct loose_file {
    char              *path;
    /* Whether the file has been hashed. Until then only its size is known. */
    bool               is_hashed;
    /* The file has been matched to an original file that some certificate lists. */
    bool               is_used;
    struct verify_file content;
};
/* A list of files. {0} is empty. */
struct loose_files {
    size_t             n, cap;
    struct loose_file *list;
    bool               is_sorted;
};
void        loose_files_fini(struct loose_files *l);
/* Adds one file with its current size. GZ_IO: errno has the cause. */
enum gz_err candidate_original_files_add(struct loose_files *l, const char *path);
/* Adds the regular files in a folder and in `depth` levels of subfolders, except hidden files and
 * operating system clutter. A missing folder adds nothing. GZ_IO: errno has the cause. */
enum gz_err loose_files_add_folder(struct loose_files *l, const char *folder, unsigned depth);
/* Marks the duplicates of files that matched a certificate as used too, so that they are not
 * reported as extra files. */
void        loose_files_use_copies(struct loose_files *l);
/* Returns the first file that equals this original, or NULL. Only files of the same size are
 * hashed, each at most once. */
struct loose_file *loose_files_find(struct loose_files *l, const struct disclosed_file *wanted);
