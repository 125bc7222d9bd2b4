#include "document/signature/pdf_signature_list.h"

#include <stdlib.h>

void pdf_signature_list_fini(struct pdf_signature_list *l)
{
    free(l->list);
    *l = (struct pdf_signature_list){0};
}

static enum gz_err add_signature_location(struct pdf_signature_list        *l,
                                          const struct pdf_signature_place *place)
{
    /* The capacity doubles each time, so the list is full when its length is 0 or a power of
     * two. */
    if ((l->n & (l->n - 1)) == 0) {
        const size_t                cap = l->n == 0 ? 1 : 2 * (size_t)l->n;
        struct pdf_signature_place *list = realloc(l->list, cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        l->list = list;
    }
    l->list[l->n++] = *place;
    return GZ_OK;
}

/* Sets *out to whether file offset `at` lies in a stream's data, or to false if the object there
 * cannot be read. */
static enum gz_err is_offset_in_stream_data(struct pdf_revision *r, size_t at, bool *out)
{
    struct pdf_object o;
    *out = false;
    const enum gz_err e = pdf_revision_read_object_at_offset(r, at, &o);
    if (e != GZ_OK || !o.is_stream) return e == GZ_MEMORY ? e : GZ_OK;
    const size_t from = (size_t)(o.data.p - r->bytes.p);
    *out = from <= at && at - from < o.data.n;
    return GZ_OK;
}

static enum gz_err open_newest_revision(struct pdf_file *f, struct pdf_revision *out)
{
    const enum gz_err e = pdf_revision_open(f, f->bytes.n, out);
    if (e == GZ_OK) return e;
    pdf_revision_close(out);
    out->file = f;
    return e == GZ_MEMORY ? e : GZ_OK;
}

/* Returns true if the signature's /Contents string lies within `text`, a slice of `file`. */
static bool is_signature_inside_slice(const struct pdf_signature_place *place, struct bytes file,
                                      struct bytes text)
{
    const uintptr_t own = (uintptr_t)file.p + place->gap, from = (uintptr_t)text.p;
    return own >= from && own - from < text.n;
}

enum gz_err pdf_signature_list_find(const struct pdf_signature_list *l, struct pdf_revision *r,
                                    const struct pdf_value            *value,
                                    const struct pdf_signature_place **out)
{
    const bool is_apart = value->type == PDF_REFERENCE;
    size_t     object = 0;
    *out = NULL;
    if (is_apart) TRY(pdf_revision_object_offset(r, value->number, &object));
    for (unsigned i = 0; i < l->n && *out == NULL; i++) {
        const struct pdf_signature_place *place = &l->list[i];
        if (place->defect == NULL &&
            (is_apart ? place->object == object
                      : is_signature_inside_slice(place, r->file->bytes, value->text)))
            *out = place;
    }
    return GZ_OK;
}

static void count_signatures_within_hashing_limit(struct pdf_signature_list *l)
{
    uint64_t covered = 0;
    for (l->checked = 0; l->checked < l->n; l->checked++) {
        const struct pdf_signature_place *place = &l->list[l->checked];
        covered += place->gap + (place->end - place->rest);
        if (covered > PDF_COVERED_MAX) return;
    }
}

enum gz_err pdf_signature_list_read(struct pdf_file *f, struct pdf_signature_list *out)
{
    DEFER(pdf_revision_close) struct pdf_revision r = {0};
    struct pdf_signature_search                   search = {.pdf = f->bytes};
    struct pdf_signature_place                    place;
    enum gz_err                                   e;
    bool                                          is_open = false, is_attached;
    *out = (struct pdf_signature_list){0};
    while ((e = pdf_signature_next(&search, &place)) == GZ_OK && out->n < PDF_SIGNATURES_MAX) {
        if (!is_open) TRY(open_newest_revision(f, &r));
        is_open = true;
        TRY(is_offset_in_stream_data(&r, place.at, &is_attached));
        if (is_attached) continue;
        TRY(add_signature_location(out, &place));
        if (place.end > out->covered) out->covered = place.end;
    }
    out->is_cut = e != GZ_MISSING;
    count_signatures_within_hashing_limit(out);
    return GZ_OK;
}
