#include "intake/catalog.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "host/error_text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "intake/built_in.h"
#include "intake/kind_completion.h"
#include "intake/mapping_file.h"

enum { PATH_SIZE = 4096 };

struct catalog {
    size_t               kinds_n, mappings_n, known_n;
    struct kind_file     common, known_common; /* the folder's and the program's */
    struct kind_file    *kinds, *known;        /* known: the program's, without common fields */
    struct mapping_file *mappings;
};

/* Stands for the common fields where a kind gets them later, by completion. */
static const struct kind_file no_fields = {.usable = true};

/* --- what the program knows ------------------------------------------------------------------- */

/* A kind that the folder has no file of is read a second time, as one of the installation. */
static enum gz_err read_known_kind(struct catalog *c, const struct embedded_file *file,
                                   struct buf *why)
{
    struct kind_file *known = &c->known[c->known_n++];
    TRY(kind_file_decode(file->content, file->name, &no_fields, known, why));
    for (size_t i = 0; i < c->kinds_n; i++)
        if (bytes_eq(c->kinds[i].kind.name, known->kind.name))
            return c->kinds[i].usable ? kind_complete(&c->kinds[i], &known->kind) : GZ_OK;
    return kind_file_decode(file->content, file->name, &no_fields, &c->kinds[c->kinds_n++], why);
}

/* A correction's value is judged by the field that it corrects (app/record/corrected_field.h), so
 * it has room for the longest. */
static void widen_correction(struct catalog *c)
{
    struct kind_field *value = NULL;
    size_t             longest = 0;
    for (size_t i = 0; i < c->kinds_n; i++) {
        const struct kind_file *k = &c->kinds[i];
        const bool              corrects = bytes_eq(k->kind.name, BYTES_LIT("evidence.correction"));
        for (size_t n = 0; n < k->kind.fields_n; n++) {
            if (k->fields[n].max > longest) longest = k->fields[n].max;
            if (corrects && bytes_eq(k->fields[n].name, BYTES_LIT("value"))) value = &k->fields[n];
        }
    }
    if (value != NULL && value->type == FIELD_TEXT) value->max = longest;
}

/* c->kinds has room for all that are built in. */
static enum gz_err complete_kinds(struct catalog *c, struct buf *why)
{
    c->known = calloc(built_in_n, sizeof c->known[0]);
    if (c->known == NULL) return GZ_MEMORY;
    for (const struct embedded_file *f = built_in; f < built_in + built_in_n; f++) {
        if (!bytes_starts(bytes_str(f->name), BYTES_LIT("kinds/"))) continue;
        TRY(kind_file_is_common(f->name)
                ? kind_common_decode(f->content, f->name, &c->known_common, why)
                : read_known_kind(c, f, why));
    }
    for (struct kind_file *k = c->kinds; k < c->kinds + c->kinds_n; k++) {
        if (!k->usable || !k->has_common) continue;
        if (c->common.usable) TRY(kind_complete(k, &c->common.kind));
        TRY(kind_complete(k, &c->known_common.kind));
    }
    widen_correction(c);
    return GZ_OK;
}

/* --- folders ---------------------------------------------------------------------------------- */

static int is_yaml(const struct dirent *e)
{
    const char *suffix = strrchr(e->d_name, '.');
    return e->d_name[0] != '.' && suffix != NULL && strcmp(suffix, ".yaml") == 0;
}

static enum gz_err list(const char *folder, struct folder_list *out, struct buf *why)
{
    const enum gz_err e = folder_list_read(folder, is_yaml, out);
    if (e != GZ_OK) {
        TRY(buf_addf(why, "%s: %s\n", folder, strerror(errno)));
        return e;
    }
    if (out->n > CATALOG_FILES_MAX) {
        TRY(buf_addf(why, "%s: over %d files\n", folder, CATALOG_FILES_MAX));
        return GZ_LIMIT;
    }
    return GZ_OK;
}

/* The file's path and content. GZ_LIMIT, GZ_MALFORMED: it is too large or no file, which is told as
 * any defect. */
static enum gz_err read_file(const char *folder, const char *name, char path[PATH_SIZE],
                             struct buf *content, struct buf *why)
{
    enum gz_err e = path_join(folder, name, path, PATH_SIZE);
    if (e == GZ_OK) e = file_read(path, YAML_SIZE_MAX, content);
    char words[ERROR_TEXT_SIZE];
    if (e != GZ_OK)
        TRY(buf_addf(why, "%s/%s: %s\n", folder, name,
                     error_text_of_file(e, YAML_SIZE_MAX, words)));
    return e;
}

static bool is_told(enum gz_err e)
{
    return e == GZ_LIMIT || e == GZ_MALFORMED;
}

/* Before the kinds, which have its fields behind their own. */
static enum gz_err read_common(struct catalog *c, const char *folder, const struct folder_list *l,
                               struct buf *why)
{
    for (int i = 0; i < l->n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        char                       path[PATH_SIZE];
        if (!kind_file_is_common(l->entries[i]->d_name)) continue;
        const enum gz_err e = read_file(folder, l->entries[i]->d_name, path, &text, why);
        if (is_told(e)) continue;
        TRY(e);
        TRY(kind_common_decode(buf_bytes(&text), path, &c->common, why));
    }
    return GZ_OK;
}

static enum gz_err read_kinds(struct catalog *c, const char *folder, struct buf *why)
{
    DEFER(folder_list_fini) struct folder_list l = {0};
    TRY(list(folder, &l, why));
    if (l.n == 0) TRY(buf_addf(why, "%s: holds no file *.yaml\n", folder));
    TRY(read_common(c, folder, &l, why));
    const struct kind_file *common = c->common.usable ? &c->common : &no_fields;
    c->kinds = calloc((size_t)l.n + built_in_n, sizeof c->kinds[0]);
    if (c->kinds == NULL) return GZ_MEMORY;
    for (int i = 0; i < l.n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        char                       path[PATH_SIZE];
        if (kind_file_is_common(l.entries[i]->d_name)) continue;
        const enum gz_err e = read_file(folder, l.entries[i]->d_name, path, &text, why);
        if (is_told(e)) continue;
        TRY(e);
        struct kind_file *into = &c->kinds[c->kinds_n++];
        TRY(kind_file_decode(buf_bytes(&text), path, common, into, why));
    }
    return complete_kinds(c, why);
}

static bool takes_same_files(const struct mapping *a, const struct mapping *b)
{
    return bytes_eq(a->file, b->file) || bytes_eq(a->file, b->kind->name) ||
           bytes_eq(a->kind->name, b->file);
}

/* A batch file's name must lead to one mapping only. */
static enum gz_err check_apart(const struct catalog *c, size_t i, const char *path, struct buf *why)
{
    const struct mapping *m = &c->mappings[i].mapping;
    for (size_t j = 0; j < i && c->mappings[i].usable; j++)
        if (c->mappings[j].usable && takes_same_files(m, &c->mappings[j].mapping)) {
            c->mappings[i].usable = false;
            return buf_addf(why, "%s:1: file: another mapping takes files of this name\n", path);
        }
    return GZ_OK;
}

/* A new bank has none yet, and one whose sources all push needs none. */
static enum gz_err read_mappings(struct catalog *c, const char *folder, struct buf *why)
{
    DEFER(folder_list_fini) struct folder_list l = {0};
    TRY(list(folder, &l, why));
    c->mappings = calloc((size_t)l.n + 1, sizeof c->mappings[0]);
    if (c->mappings == NULL) return GZ_MEMORY;
    for (int i = 0; i < l.n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        char                       path[PATH_SIZE];
        c->mappings_n++;
        const enum gz_err e = read_file(folder, l.entries[i]->d_name, path, &text, why);
        if (is_told(e)) continue;
        TRY(e);
        TRY(mapping_file_decode(buf_bytes(&text), path, c->kinds, c->kinds_n, &c->mappings[i],
                                why));
        TRY(check_apart(c, (size_t)i, path, why));
    }
    return GZ_OK;
}

/* --- doors ------------------------------------------------------------------------------------ */

enum gz_err catalog_open(const char *kinds, const char *mappings, struct catalog **out,
                         struct buf *why)
{
    DEFER(catalog_close) struct catalog *c = calloc(1, sizeof *c);
    const size_t                         before = why->n;
    if (c == NULL) return GZ_MEMORY;
    TRY(read_kinds(c, kinds, why));
    if (mappings != NULL) TRY(read_mappings(c, mappings, why));
    if (why->n > before) return GZ_MALFORMED;
    *out = c;
    c = NULL;
    return GZ_OK;
}

enum gz_err catalog_decode_mapping(const struct catalog *c, struct bytes text, const char *path,
                                   struct mapping_file *out, struct buf *why)
{
    return mapping_file_decode(text, path, c->kinds, c->kinds_n, out, why);
}

enum gz_err catalog_open_built_in(struct catalog **out, struct buf *why)
{
    DEFER(catalog_close) struct catalog *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->kinds = calloc(built_in_n, sizeof c->kinds[0]);
    if (c->kinds == NULL) return GZ_MEMORY;
    TRY(complete_kinds(c, why));
    *out = c;
    c = NULL;
    return GZ_OK;
}

void catalog_close(struct catalog **c)
{
    if (*c == NULL) return;
    for (size_t i = 0; i < (*c)->mappings_n; i++) mapping_file_fini(&(*c)->mappings[i]);
    for (size_t i = 0; i < (*c)->kinds_n; i++) kind_file_fini(&(*c)->kinds[i]);
    for (size_t i = 0; i < (*c)->known_n; i++) kind_file_fini(&(*c)->known[i]);
    kind_file_fini(&(*c)->common);
    kind_file_fini(&(*c)->known_common);
    free((*c)->known);
    free((*c)->mappings);
    free((*c)->kinds);
    free(*c);
    *c = NULL;
}

const struct kind *catalog_kind(const struct catalog *c, struct bytes name)
{
    for (size_t i = 0; i < c->kinds_n; i++)
        if (bytes_eq(c->kinds[i].kind.name, name)) return &c->kinds[i].kind;
    return NULL;
}

size_t catalog_count_kinds(const struct catalog *c)
{
    return c->kinds_n;
}

const struct kind *catalog_kind_at(const struct catalog *c, size_t i)
{
    assert(i < c->kinds_n);
    return &c->kinds[i].kind;
}

/* Does the name begin with word and '_'? */
static bool is_named(struct bytes name, struct bytes word, bool is_exact)
{
    if (name.n <= word.n || name.p[word.n] != '_') return false;
    return is_exact ? bytes_starts(name, word)
                    : strncasecmp((const char *)name.p, (const char *)word.p, word.n) == 0;
}

/* The longest name decides; where two are as long, neither does: a kind's, for which there are two
 * mappings. *same: how many are as long. */
static const struct mapping *find_mapping(const struct catalog *c, struct bytes name, bool is_exact,
                                          size_t *same)
{
    const struct mapping *found = NULL;
    size_t                longest = 0;
    *same = 0;
    for (size_t i = 0; i < c->mappings_n; i++) {
        const struct mapping *m = &c->mappings[i].mapping;
        size_t                n = is_named(name, m->file, is_exact) ? m->file.n : 0;
        if (is_named(name, m->kind->name, is_exact) && m->kind->name.n > n) n = m->kind->name.n;
        if (n == 0 || n < longest) continue;
        *same = n == longest ? *same + 1 : 1;
        longest = n;
        found = m;
    }
    return *same == 1 ? found : NULL;
}

/* What spreadsheets and file managers put before the name of a copy. */
static struct bytes skip_copy_mark(struct bytes name)
{
    static const char *const marks[] = {"副本", "复件", "Copy of"};
    for (size_t i = 0; i < COUNT_OF(marks); i++) {
        size_t n = strlen(marks[i]);
        if (strncasecmp((const char *)name.p, marks[i], n) != 0) continue;
        while (n < name.n && name.p[n] == ' ') n++;
        return bytes_slice(name, n, name.n);
    }
    return name;
}

const struct mapping *catalog_mapping(const struct catalog *c, const char *file_name)
{
    const struct bytes    name = bytes_str(file_name);
    size_t                same;
    const struct mapping *found = find_mapping(c, name, true, &same);
    return same > 0 ? found : find_mapping(c, skip_copy_mark(name), false, &same);
}

const char *catalog_names(const struct catalog *c, char *out, size_t size)
{
    size_t n = 0;
    out[0] = 0;
    for (size_t i = 0; i < c->mappings_n; i++) {
        const struct bytes name = c->mappings[i].mapping.file;
        if (n + name.n + sizeof "、_" > size) break;
        n += (size_t)snprintf(out + n, size - n, "%s%.*s_", i == 0 ? "" : "、", (int)name.n,
                              (const char *)name.p);
    }
    return out;
}

size_t catalog_count_mappings(const struct catalog *c)
{
    return c->mappings_n;
}

const struct mapping *catalog_mapping_at(const struct catalog *c, size_t i)
{
    assert(i < c->mappings_n);
    return &c->mappings[i].mapping;
}
