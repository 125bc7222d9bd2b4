#include "app/evidence/detect_batch_type_by_name.h"

#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/delivery.h"

static const char correction_suffix[] = "-待改";

/* The search for one file name among the batch files submitted earlier, newest first. */
struct earlier_batch_file_search {
    const struct catalog *catalog;
    const char           *name;
    /* If the uploaded file corrects the rejected rows of an earlier file: that file's name, without
     * extension. Otherwise empty. */
    struct bytes          corrected_name;
    int64_t               last_id;
    size_t                examined_n;
    json_t               *match_json;
};

static struct bytes name_without_extension(const char *name)
{
    const char *dot = strrchr(name, '.');
    return bytes_slice(bytes_str(name), 0, dot == NULL ? strlen(name) : (size_t)(dot - name));
}

/* Returns the part of the name before the last "-待改" (to be corrected), which marks a workbook of
 * rejected rows. More may follow that mark, because browsers number repeated downloads: X-待改
 * (1).xlsx. */
static struct bytes name_before_correction_suffix(const char *name)
{
    const char *mark = NULL;
    for (const char *at = name; (at = strstr(at, correction_suffix)) != NULL; at++) mark = at;
    return bytes_slice(bytes_str(name), 0, mark == NULL ? 0 : (size_t)(mark - name));
}

/* Checks whether two names differ only in digits and separators. A name that has nothing else never
 * matches. */
static bool names_differ_only_in_digits(const char *a, const char *b)
{
    static const char idle[] = "0123456789 ()-_";
    if (strspn(a, idle) >= name_without_extension(a).n) return false;
    for (;; a++, b++) {
        a += strspn(a, idle);
        b += strspn(b, idle);
        if (*a != *b || *a == 0) return *a == *b;
    }
}

static enum gz_err match_name_with_earlier_file(void *ctx, const struct delivery *d)
{
    struct earlier_batch_file_search *s = ctx;
    s->last_id = d->id;
    s->examined_n++;
    if (s->match_json != NULL) return GZ_OK;
    if (s->corrected_name.n > 0) {
        if (d->batch.id != 0 && bytes_eq(name_without_extension(d->name), s->corrected_name))
            s->match_json = json_pack("{s:s, s:I}", "name", s->name, "mends", (json_int_t)d->id);
        return GZ_OK;
    }
    const struct mapping *m = catalog_mapping(s->catalog, d->name);
    if (m == NULL || !bytes_starts(bytes_str(d->name), m->file) || d->name[m->file.n] != '_' ||
        !names_differ_only_in_digits(s->name, d->name + m->file.n + 1))
        return GZ_OK;
    s->match_json = d->state == DELIVERY_UNREADABLE
                        ? json_pack("{s:n}", "name")
                        : json_pack("{s:s%+}", "name", d->name, m->file.n + 1, s->name);
    return GZ_OK;
}

static enum gz_err detect_batch_type_by_name(const struct bank *bank, struct db *db,
                                             const char *name, struct bytes folder_prefix,
                                             json_t **out)
{
    struct earlier_batch_file_search s = {
        bank->catalog, name, name_before_correction_suffix(name), 0, 0, NULL};
    const bool  is_known = catalog_mapping(bank->catalog, name) != NULL;
    enum gz_err e = GZ_OK;
    for (size_t asked = 0;
         (!is_known || s.corrected_name.n > 0) && e == GZ_OK && s.match_json == NULL &&
         s.examined_n == asked && asked < RECOGNISED_AMONG;
         asked += DELIVERY_PAGE)
        e = batch_file_delivery_list(db, s.corrected_name.n > 0 ? folder_prefix : (struct bytes){0},
                                     s.last_id, match_name_with_earlier_file, &s);
    *out =
        s.match_json != NULL ? s.match_json : json_pack("{s:s?}", "name", is_known ? name : NULL);
    return e;
}

enum gz_err batch_types_detect_by_name(const struct bank *bank, struct db *db, const json_t *names,
                                       struct bytes folder_prefix, json_t **out)
{
    DEFER(json_unref) json_t *list = json_array();
    JSON_EACH(item, names) {
        DEFER(json_unref) json_t *one = NULL;
        const char               *name = json_string_value(item);
        TRY(name == NULL ? GZ_MALFORMED
                         : detect_batch_type_by_name(bank, db, name, folder_prefix, &one));
        if (json_array_append(list, one) != 0) return GZ_MEMORY;
    }
    *out = json_incref(list);
    return GZ_OK;
}
