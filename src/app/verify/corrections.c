#include "app/verify/corrections.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#include "app/verify/verify_input.h"
#include "core/json.h"
#include "host/close_directory.h"

enum { BESIDE_MAX = 10000 }; /* The most certificates examined in one folder. */

void correction_fini(struct correction *c)
{
    free(c->path);
    free(c->id);
    free(c->field);
    free(c->value);
    free(c->reason);
    *c = (struct correction){0};
}

void corrections_fini(struct corrections *c)
{
    for (size_t i = 0; i < c->n; i++) correction_fini(&c->list[i]);
    free(c->list);
    *c = (struct corrections){0};
}

enum gz_err corrections_add(struct corrections *list, struct correction *c)
{
    if (list->n == list->cap) {
        const size_t       cap = list->cap == 0 ? 4 : 2 * list->cap;
        struct correction *grown = realloc(list->list, cap * sizeof *grown);
        if (grown == NULL) {
            correction_fini(c);
            return GZ_MEMORY;
        }
        list->list = grown;
        list->cap = cap;
    }
    list->list[list->n++] = *c;
    *c = (struct correction){0};
    return GZ_OK;
}

/* --- reading a correction from its certificate ------------------------------------------------ */

static enum gz_err duplicate_as_c_string(struct bytes text, char **out)
{
    *out = strndup(text.n == 0 ? "" : (const char *)text.p, text.n);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* Copies the text of the certificate's field `name`. *out stays NULL if the certificate discloses
 * no such text. */
static enum gz_err copy_disclosed_field_text(const struct verify_report *r, struct bytes name,
                                             char **out)
{
    for (size_t i = 0; i < r->disclosures_n; i++) {
        DEFER(buf_fini) struct buf plain = {0};
        struct json                j;
        struct bytes               body;
        if (!bytes_eq(r->disclosures[i].name, name)) continue;
        if (json_init(&j, r->disclosures[i].value) != GZ_OK || json_peek(&j) != '"' ||
            json_string_raw(&j, &body) != GZ_OK)
            return GZ_OK;
        TRY(buf_reserve(&plain, body.n + 1));
        plain.n = json_unescape(body, plain.p);
        return duplicate_as_c_string(buf_bytes(&plain), out);
    }
    return GZ_OK;
}

enum gz_err correction_read(const char *path, const struct verify_report *r, struct correction *out)
{
    DEFER(correction_fini) struct correction c = {0};
    TRY(duplicate_as_c_string(bytes_str(path), &c.path));
    TRY(duplicate_as_c_string(r->entry.id, &c.id));
    TRY(copy_disclosed_field_text(r, BYTES_LIT("field"), &c.field));
    TRY(copy_disclosed_field_text(r, BYTES_LIT("value"), &c.value));
    TRY(copy_disclosed_field_text(r, BYTES_LIT("reason"), &c.reason));
    c.index = r->index;
    *out = c;
    c = (struct correction){0};
    return GZ_OK;
}

/* --- searching a certificate's folder for corrections of its record --------------------------- */

/* The state of a search for the corrections of one record. Its buffers are reused for each
 * certificate. */
struct correction_search {
    const struct verify_report  *original_report;
    const struct policy_history *history;
    struct buf                   certificate_bytes, memory;
};

static void correction_search_fini(struct correction_search *s)
{
    buf_fini(&s->certificate_bytes);
    buf_fini(&s->memory);
}

/* Checks whether a certificate claims to correct the record. This is a quick filter that verifies
 * no signatures, because most certificates in a folder are not corrections. */
static bool certificate_claims_to_correct_record(const struct correction_search *s,
                                                 struct arena                    arena)
{
    struct certificate c;
    struct entry       e;
    const char        *why;
    return certificate_decode(buf_bytes(&s->certificate_bytes), &arena, &c, &why) == GZ_OK &&
           entry_decode(c.entry, &arena, &e, &why) == GZ_OK &&
           bytes_eq(e.supersedes, s->original_report->entry.id) &&
           bytes_eq(e.org, s->original_report->entry.org);
}

static enum gz_err add_certificate_if_correction(struct correction_search *s, const char *path,
                                                 struct corrections *out)
{
    struct verify_report r;
    struct correction    c = {0};
    if (input_read(path, CERTIFICATE_SIZE_MAX, &s->certificate_bytes) != GZ_OK) return GZ_OK;
    const size_t room = verify_arena_size(s->certificate_bytes.n);
    s->memory.n = 0;
    TRY(buf_reserve(&s->memory, room));
    struct arena arena = {.p = s->memory.p, .cap = room};
    if (!certificate_claims_to_correct_record(s, arena)) return GZ_OK;
    TRY(verify_certificate(buf_bytes(&s->certificate_bytes), s->history, NULL, 0, &arena, &r));
    if (r.result == VERIFY_INVALID ||
        !bytes_eq(r.checkpoint.origin, s->original_report->checkpoint.origin))
        return GZ_OK;
    TRY(correction_read(path, &r, &c));
    return corrections_add(out, &c);
}

/* An evidence number begins with its time, so this sorts later corrections last. */
static int compare_corrections_by_id(const void *a, const void *b)
{
    const struct correction *x = a, *y = b;
    return strcmp(x->id, y->id);
}

static bool has_certificate_extension(const char *name)
{
    const size_t n = strlen(name);
    return n > 7 && strcasecmp(name + n - 7, ".gzcert") == 0;
}

enum gz_err corrections_find_beside(const char *path, const struct verify_report *r,
                                    const struct policy_history *history, struct corrections *out)
{
    DEFER(correction_search_fini) struct correction_search s = {.original_report = r,
                                                                .history = history};
    DEFER(buf_fini) struct buf                             folder = {0};
    TRY(input_folder(path, &folder));
    DEFER(close_directory) DIR *d = opendir((const char *)folder.p);
    if (d == NULL) return GZ_OK;
    size_t seen = 0;
    for (struct dirent *entry; seen < BESIDE_MAX && (entry = readdir(d)) != NULL;) {
        DEFER(buf_fini) struct buf one = {0};
        if (!has_certificate_extension(entry->d_name)) continue;
        seen++;
        TRY(buf_addf(&one, "%s/%s%c", (const char *)folder.p, entry->d_name, 0));
        TRY(add_certificate_if_correction(&s, (const char *)one.p, out));
    }
    if (out->n > 1) qsort(out->list, out->n, sizeof *out->list, compare_corrections_by_id);
    return GZ_OK;
}
