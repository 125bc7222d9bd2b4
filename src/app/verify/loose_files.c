#include "app/verify/loose_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "app/verify/verify_input.h"
#include "document/package_read.h"
#include "host/close_directory.h"

void loose_files_fini(struct loose_files *l)
{
    for (size_t i = 0; i < l->n; i++) free(l->list[i].path);
    free(l->list);
    *l = (struct loose_files){0};
}

static enum gz_err add_file_with_size(struct loose_files *l, const char *path, uint64_t size)
{
    if (l->n == LOOSE_FILES_MAX) return GZ_OK;
    if (l->n == l->cap) {
        const size_t       cap = l->cap == 0 ? 16 : 2 * l->cap;
        struct loose_file *list = realloc(l->list, cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        l->list = list;
        l->cap = cap;
    }
    char *copy = strdup(path);
    if (copy == NULL) return GZ_MEMORY;
    l->list[l->n++] = (struct loose_file){.path = copy, .content.size = size};
    l->is_sorted = false;
    return GZ_OK;
}

enum gz_err candidate_original_files_add(struct loose_files *l, const char *path)
{
    struct stat s;
    if (stat(path, &s) != 0) return GZ_IO;
    if (!S_ISDIR(s.st_mode)) return add_file_with_size(l, path, (uint64_t)s.st_size);
    errno = EISDIR;
    return GZ_IO;
}

enum gz_err loose_files_add_folder(struct loose_files *l, const char *folder, unsigned depth)
{
    DEFER(close_directory) DIR *d = opendir(folder);
    if (d == NULL) return errno == ENOENT || errno == ENOTDIR ? GZ_OK : GZ_IO;
    for (struct dirent *entry; (entry = readdir(d)) != NULL;) {
        DEFER(buf_fini) struct buf path = {0};
        struct stat                s;
        if (entry->d_name[0] == '.' || package_is_clutter(entry->d_name)) continue;
        TRY(buf_addf(&path, "%s/%s%c", folder, entry->d_name, 0));
        const char *p = (const char *)path.p;
        if (stat(p, &s) != 0) continue; /* The file was deleted meanwhile, or is a dangling link. */
        if (S_ISREG(s.st_mode)) TRY(add_file_with_size(l, p, (uint64_t)s.st_size));
        if (S_ISDIR(s.st_mode) && depth > 0) TRY(loose_files_add_folder(l, p, depth - 1));
    }
    return GZ_OK;
}

static int compare_files_by_size(const void *a, const void *b)
{
    const struct loose_file *x = a, *y = b;
    if (x->content.size != y->content.size) return x->content.size < y->content.size ? -1 : 1;
    return strcmp(x->path, y->path);
}

static size_t index_of_first_file_with_size(const struct loose_files *l, uint64_t size)
{
    size_t from = 0, to = l->n;
    while (from < to) {
        const size_t mid = from + (to - from) / 2;
        if (l->list[mid].content.size < size) from = mid + 1;
        else to = mid;
    }
    return from;
}

static void sort_files_by_size(struct loose_files *l)
{
    if (!l->is_sorted && l->n > 0) qsort(l->list, l->n, sizeof *l->list, compare_files_by_size);
    l->is_sorted = true;
}

static void hash_file(struct loose_file *f)
{
    struct verify_file now;
    if (!f->is_hashed && input_hash(f->path, &now) == GZ_OK && now.size == f->content.size)
        f->content = now;
    f->is_hashed = true; /* An unreadable file counts as hashed too, and matches no original. */
}

struct loose_file *loose_files_find(struct loose_files *l, const struct disclosed_file *wanted)
{
    sort_files_by_size(l);
    for (size_t i = index_of_first_file_with_size(l, wanted->size); i < l->n; i++) {
        struct loose_file *f = &l->list[i];
        if (f->content.size != wanted->size) break;
        hash_file(f);
        if (hash_eq(f->content.sm3, wanted->sm3) && hash_eq(f->content.sha256, wanted->sha256))
            return f;
    }
    return NULL;
}

void loose_files_use_copies(struct loose_files *l)
{
    sort_files_by_size(l);
    for (size_t i = 0; i < l->n; i++) {
        const struct loose_file *used = &l->list[i];
        if (!used->is_used || !used->is_hashed) continue;
        for (size_t k = index_of_first_file_with_size(l, used->content.size);
             k < l->n && l->list[k].content.size == used->content.size; k++) {
            hash_file(&l->list[k]);
            l->list[k].is_used |= hash_eq(l->list[k].content.sm3, used->content.sm3);
        }
    }
}
