#include "cli/verify/folder_files.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "app/verify/verify_form.h"
#include "app/verify/verify_input.h"
#include "host/close_directory.h"

enum { DEPTH_MAX = 4 }; /* How deep sub-folders are searched. */

void folder_files_fini(struct folder_files *f)
{
    string_list_fini(&f->certificates);
    string_list_fini(&f->others);
    loose_files_fini(&f->loose);
}

/* --- Listing the files of a folder ------------------------------------------------------------ */

/* Returns the index of the first name in the sorted list that is not less than `prefix`. */
static size_t lower_bound_in_names(const struct string_list *names, const char *prefix)
{
    size_t from = 0, to = names->n;
    while (from < to) {
        const size_t mid = from + (to - from) / 2;
        if (strcmp(names->list[mid], prefix) < 0) from = mid + 1;
        else to = mid;
    }
    return from;
}

/* Classifies a file as a certificate or as a possible original document. A file that contains a
 * certificate under another extension, such as .txt or .pdf, is added to `renamed`. */
static enum gz_err list_as_certificate_or_other_file(struct folder_files *f, const char *name,
                                                     const char *path, struct string_list *renamed)
{
    if (form_is_named(name, NULL)) return string_list_add(&f->certificates, name);
    TRY(candidate_original_files_add(&f->loose, path));
    if (!form_is_inside(path)) return string_list_add(&f->others, name);
    f->loose.list[f->loose.n - 1].is_used = true;
    return string_list_add(renamed, name);
}

/* Turns X.pdf into X.gzcert. Returns false if the name has no extension. */
static bool replace_extension_with_gzcert(const char *name, char *out, size_t size)
{
    const char *dot = strrchr(name, '.');
    if (dot == NULL || strchr(dot, '/') != NULL) return false;
    const int n = snprintf(out, size, "%.*s.gzcert", (int)(dot - name), name);
    return n > 0 && (size_t)n < size;
}

/* Returns true if the file at `path` is the PDF version of the certificate at `gzcert_path`, and so
 * need not be verified again. */
static bool is_pdf_version_of_certificate(const char *path, const char *gzcert_path)
{
    DEFER(buf_fini) struct buf gzcert = {0};
    return input_read(gzcert_path, CERTIFICATE_SIZE_MAX, &gzcert) == GZ_OK &&
           form_holds(path, buf_bytes(&gzcert));
}

static enum gz_err add_certificate_lacking_gzcert_extension(
    struct folder_files *f, const struct string_list *known_certificates, const char *name)
{
    DEFER(buf_fini) struct buf path = {0}, other = {0};
    char                       partner[PATH_MAX];
    TRY(buf_addf(&path, "%s/%s%c", f->folder, name, 0));
    if (replace_extension_with_gzcert(name, partner, sizeof partner)) {
        const size_t at = lower_bound_in_names(known_certificates, partner);
        TRY(buf_addf(&other, "%s/%s%c", f->folder, partner, 0));
        if (at < known_certificates->n && strcmp(known_certificates->list[at], partner) == 0 &&
            is_pdf_version_of_certificate((const char *)path.p, (const char *)other.p))
            return GZ_OK;
    }
    return string_list_add(&f->certificates, name);
}

struct folder_scan {
    struct folder_files *files;
    struct string_list   renamed_certificates;
};

static void folder_scan_fini(struct folder_scan *l)
{
    string_list_fini(&l->renamed_certificates);
}

/* Recognises the folder `files`, which holds the original documents beside a certificate or in an
 * unpacked evidence package. */
static bool is_folder_of_original_documents(const char *name)
{
    const char *slash = strrchr(name, '/');
    return strcmp(slash == NULL ? name : slash + 1, "files") == 0;
}

static enum gz_err list_subfolder(struct folder_scan *l, const char *subfolder, unsigned depth);

static enum gz_err add_directory_entry(struct folder_scan *l, const char *name, unsigned depth)
{
    DEFER(buf_fini) struct buf path = {0}, inside = {0};
    struct folder_files       *f = l->files;
    struct stat                s;
    TRY(buf_addf(&path, "%s/%s%c", f->folder, name, 0));
    const char *p = (const char *)path.p;
    if (stat(p, &s) != 0 || !S_ISDIR(s.st_mode)) {
        const enum gz_err e =
            list_as_certificate_or_other_file(f, name, p, &l->renamed_certificates);
        return e == GZ_IO ? GZ_OK : e; /* The file has vanished meanwhile. */
    }
    if (depth == 0) return GZ_OK;
    TRY(buf_addf(&inside, "%s/%c", name, 0));
    const enum gz_err e = is_folder_of_original_documents(name)
                              ? loose_files_add_folder(&f->loose, p, depth - 1)
                              : list_subfolder(l, (const char *)inside.p, depth - 1);
    return e == GZ_MEMORY ? e : GZ_OK; /* An unreadable sub-folder counts as empty. */
}

/* Adds the entries of the sub-folder `subfolder`, which is "" or "name/". */
static enum gz_err list_subfolder(struct folder_scan *l, const char *subfolder, unsigned depth)
{
    DEFER(buf_fini) struct buf path = {0};
    TRY(buf_addf(&path, "%s/%s%c", l->files->folder, subfolder, 0));
    DEFER(close_directory) DIR *d = opendir((const char *)path.p);
    if (d == NULL) return GZ_IO;
    for (struct dirent *entry; (entry = readdir(d)) != NULL;) {
        DEFER(buf_fini) struct buf name = {0};
        if (entry->d_name[0] == '.' || package_is_clutter(entry->d_name)) continue;
        TRY(buf_addf(&name, "%s%s%c", subfolder, entry->d_name, 0));
        TRY(add_directory_entry(l, (const char *)name.p, depth));
    }
    return GZ_OK;
}

enum gz_err folder_files_list(struct folder_files *f)
{
    DEFER(folder_scan_fini) struct folder_scan l = {.files = f};
    TRY(list_subfolder(&l, "", DEPTH_MAX));
    string_list_sort(&f->certificates);
    string_list_sort(&f->others);
    const size_t named_n = f->certificates.n;
    for (size_t i = 0; i < l.renamed_certificates.n; i++) {
        const struct string_list named = {.list = f->certificates.list, .n = named_n};
        TRY(add_certificate_lacking_gzcert_extension(f, &named, l.renamed_certificates.list[i]));
    }
    string_list_sort(&f->certificates);
    return GZ_OK;
}

enum gz_err folder_files_give(struct folder_files *f, const char *path)
{
    DEFER(string_list_fini) struct string_list renamed = {0};
    char                                       partner[PATH_MAX];
    TRY(list_as_certificate_or_other_file(f, path, path, &renamed));
    if (renamed.n == 0) return GZ_OK;
    const bool has_partner = replace_extension_with_gzcert(path, partner, sizeof partner);
    for (size_t i = 0; has_partner && i < f->certificates.n; i++)
        if (strcmp(f->certificates.list[i], partner) == 0 &&
            is_pdf_version_of_certificate(path, partner))
            return GZ_OK;
    return string_list_add(&f->certificates, path);
}

/* --- Matching original documents to certificates by file name --------------------------------- */

/* Returns true if a certificate with a longer name matches the file. For example, a-1-scan.pdf
 * belongs to a-1.gzcert, not to a.gzcert. */
static bool belongs_to_other_certificate(const struct folder_files *f, const char *name,
                                         size_t stem_length)
{
    char longer[PATH_MAX];
    for (const char *dash = strchr(name + stem_length + 1, '-'); dash != NULL;
         dash = strchr(dash + 1, '-')) {
        snprintf(longer, sizeof longer, "%.*s.gzcert", (int)(dash - name), name);
        const size_t at = lower_bound_in_names(&f->certificates, longer);
        if (at < f->certificates.n &&
            strncmp(f->certificates.list[at], longer, strlen(longer)) == 0)
            return true;
    }
    return false;
}

static enum gz_err find_original_files_by_name_prefix(const struct folder_files *f,
                                                      const char *stem, struct string_list *found)
{
    DEFER(buf_fini) struct buf prefix = {0};
    const size_t               n = strlen(stem) + 1;
    TRY(buf_addf(&prefix, "%s-%c", stem, 0));
    for (size_t i = lower_bound_in_names(&f->others, (const char *)prefix.p); i < f->others.n;
         i++) {
        const char *name = f->others.list[i];
        if (strncmp(name, (const char *)prefix.p, n) != 0) break;
        const bool is_beside = strchr(name + n, '/') == NULL;
        if (is_beside && !belongs_to_other_certificate(f, name, n - 1))
            TRY(string_list_add_path(found, f->folder, name));
    }
    return GZ_OK;
}

/* Adds a certificate's original documents to `found`. They are in files/<stem>/, where `stem` is
 * the certificate's file name without extension, or in files/ for an unpacked evidence package. A
 * missing folder is not an error. */
static enum gz_err find_original_files_in_subfolder(const struct folder_files *f, const char *stem,
                                                    struct string_list *found)
{
    DEFER(buf_fini) struct buf                 folder = {0};
    DEFER(loose_files_fini) struct loose_files files = {0};
    const size_t                               before = found->n;
    const char                                *slash = strrchr(stem, '/');
    const int                                  n = slash == NULL ? 0 : (int)(slash - stem + 1);
    TRY(buf_addf(&folder, "%s/%.*sfiles", f->folder, n, stem));
    if (strcmp(stem + n, "certificate") != 0) TRY(buf_addf(&folder, "/%s", stem + n));
    TRY(buf_add_byte(&folder, 0));
    TRY(loose_files_add_folder(&files, (const char *)folder.p, 0));
    for (size_t i = 0; i < files.n; i++) TRY(string_list_add(found, files.list[i].path));
    struct string_list added = {.list = found->list + before, .n = found->n - before};
    string_list_sort(&added);
    return GZ_OK;
}

enum gz_err folder_files_meant(const struct folder_files *f, const char *certificate,
                               struct string_list *found)
{
    DEFER(buf_fini) struct buf stem = {0};
    size_t                     n = strlen(certificate);
    (void)form_is_named(certificate, &n);
    TRY(buf_addf(&stem, "%.*s%c", (int)n, certificate, 0));
    TRY(find_original_files_by_name_prefix(f, (const char *)stem.p, found));
    return find_original_files_in_subfolder(f, (const char *)stem.p, found);
}
