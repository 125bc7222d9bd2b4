/* Lists a folder for verification. It finds certificates, by file name or content, and files that
 * may be their originals. */
#pragma once
#include "app/verify/loose_files.h"
#include "cli/verify/string_list.h"

struct folder_files {
    const char        *folder;       /* NULL if the files were given as a list of paths. */
    struct string_list certificates; /* The certificates' paths relative to the folder, sorted. */
    struct string_list others;       /* The sorted names of the files that are not certificates. */
    /* Files that may be a certificate's original document, including those in sub-folders. */
    struct loose_files loose;
};
void        folder_files_fini(struct folder_files *f); /* Frees the file lists. Use with DEFER. */
/* Lists f->folder, which the caller has set. A certificate in a sub-folder is named "sub/X.gzcert".
 * A folder called `files` is searched only for originals. After GZ_IO, errno has the cause. */
enum gz_err folder_files_list(struct folder_files *f);
/* Adds one file, when the user lists files instead of a folder. Files that are not certificates
 * keep the order given. After GZ_IO, errno has the cause. */
enum gz_err folder_files_give(struct folder_files *f, const char *path);
/* Finds the original documents of a certificate X.gzcert by file name. It looks in the folder
 * files/X/ (or files/ for certificate.gzcert), and at files named X-* beside the certificate,
 * unless those belong to another certificate. */
enum gz_err folder_files_meant(const struct folder_files *f, const char *certificate,
                               struct string_list *found);
