#include "document/signature/pdf_revision_reader.h"

#include <stdlib.h>

#include "document/signature/pdf_stream_decode.h"

/* Where a PDF stream's /Length value may be stored:
 * - LENGTH_ANYWHERE: no restriction;
 * - LENGTH_IN_FILE: not in an object stream (the rule for object streams themselves);
 * - LENGTH_DIRECT: only in the stream's own dictionary (the rule for cross-reference streams, which
 * are read before any object can be located). */
enum { LENGTH_ANYWHERE, LENGTH_IN_FILE, LENGTH_DIRECT, WIDTH_MAX = 8 };

/* One object in an object stream: its number and its offset in the decompressed content. */
struct object_stream_entry {
    uint32_t number, offset;
};
struct pdf_object_stream {
    size_t                      at; /* The object stream's offset in the file. */
    struct buf                  content;
    struct object_stream_entry *objects;
    uint32_t                    n;
};

void pdf_file_fini(struct pdf_file *f)
{
    for (size_t i = 0; i < f->n; i++) {
        buf_fini(&f->list[i].content);
        free(f->list[i].objects);
    }
    free(f->list);
    *f = (struct pdf_file){0};
}

void pdf_revision_close(struct pdf_revision *r)
{
    free(r->object_locations);
    *r = (struct pdf_revision){0};
}

enum gz_err pdf_file_count_bytes_against_parse_limit(struct pdf_file *f, struct bytes text)
{
    f->read += text.n + 1;
    return f->read > PDF_READ_MAX ? GZ_LIMIT : GZ_OK;
}

/* --- Parsing PDF objects that are stored directly in the file --------------------------------- */

static enum gz_err read_next_integer(struct bytes in, size_t *at, uint32_t *out)
{
    struct pdf_value  v;
    const enum gz_err e = pdf_parse_next_value(in, at, &v);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_MALFORMED : e;
    return pdf_value_to_u32(&v, out) ? GZ_OK : GZ_MALFORMED;
}

static bool consume_keyword(struct bytes in, size_t *at, const char *keyword)
{
    struct pdf_value v;
    size_t           n = *at;
    if (pdf_parse_next_value(in, &n, &v) != GZ_OK || !bytes_eq(v.text, bytes_str(keyword)))
        return false;
    *at = n;
    return true;
}

static enum gz_err read_object_at_offset(struct pdf_revision *r, size_t at, int length_mode,
                                         uint32_t *number, struct pdf_object *out);

static enum gz_err read_stream_length(struct pdf_revision *r, struct bytes dictionary,
                                      int length_mode, uint32_t *out)
{
    struct pdf_value  v;
    struct pdf_object o;
    uint32_t          number;
    TRY(pdf_dict_get(dictionary, "Length", &v));
    if (v.type == PDF_REFERENCE) {
        if (length_mode == LENGTH_DIRECT || v.number >= r->n) return GZ_MALFORMED;
        const struct pdf_object_location place = r->object_locations[v.number];
        if (place.kind == PDF_PLACE_FILE)
            TRY(read_object_at_offset(r, place.offset_or_stream, LENGTH_DIRECT, &number, &o));
        else if (length_mode == LENGTH_IN_FILE) return GZ_MALFORMED;
        else TRY(pdf_revision_read_object(r, v.number, &o));
        v = o.value;
    }
    return pdf_value_to_u32(&v, out) ? GZ_OK : GZ_MALFORMED;
}

/* Reads a stream's data; `at` is just after the keyword "stream". If /Length is wrong, searches for
 * "endstream", as viewers do. */
static enum gz_err read_stream_data(struct pdf_revision *r, size_t at, int length_mode,
                                    struct pdf_object *out)
{
    const struct bytes in = r->bytes;
    uint32_t           n;
    if (at < in.n && in.p[at] == '\r') at++;
    if (at < in.n && in.p[at] == '\n') at++;
    out->is_stream = true;
    const enum gz_err e = read_stream_length(r, out->value.text, length_mode, &n);
    if (e != GZ_OK && e != GZ_MALFORMED) return e;
    size_t end = e == GZ_OK && n <= in.n - at ? at + n : in.n;
    out->data = bytes_slice(in, at, end);
    if (end < in.n && consume_keyword(in, &end, "endstream")) return GZ_OK;
    const struct bytes rest = bytes_slice(in, at, in.n);
    const uint8_t     *found = memmem(rest.p, rest.n, "endstream", strlen("endstream"));
    if (found == NULL) return GZ_MALFORMED;
    out->data = bytes_slice(rest, 0, (size_t)(found - rest.p));
    return pdf_file_count_bytes_against_parse_limit(r->file, out->data);
}

/* Parses an object header such as "12 0 obj", and moves *at past it. */
static enum gz_err read_object_header(struct pdf_revision *r, size_t *at, uint32_t *number)
{
    uint32_t generation;
    if (*at >= r->bytes.n) return GZ_MALFORMED;
    TRY(read_next_integer(r->bytes, at, number));
    TRY(read_next_integer(r->bytes, at, &generation));
    return consume_keyword(r->bytes, at, "obj") ? GZ_OK : GZ_MALFORMED;
}

/* Reads the object at offset `at`: its header, its value, and any stream data. */
static enum gz_err read_object_at_offset(struct pdf_revision *r, size_t at, int length_mode,
                                         uint32_t *number, struct pdf_object *out)
{
    const size_t from = at;
    *out = (struct pdf_object){0};
    TRY(read_object_header(r, &at, number));
    const enum gz_err e = pdf_parse_next_value(r->bytes, &at, &out->value);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_MALFORMED : e;
    TRY(pdf_file_count_bytes_against_parse_limit(r->file, bytes_slice(r->bytes, from, at)));
    if (out->value.type != PDF_DICTIONARY || !consume_keyword(r->bytes, &at, "stream"))
        return GZ_OK;
    return read_stream_data(r, at, length_mode, out);
}

/* --- Reading PDF objects that are stored inside object streams -------------------------------- */

static enum gz_err read_object_stream_index(struct pdf_object_stream *u, uint32_t count,
                                            uint32_t first)
{
    const struct bytes content = buf_bytes(&u->content);
    size_t             at = 0;
    if (first > content.n || count > content.n) return GZ_MALFORMED;
    u->objects = calloc(count + 1, sizeof *u->objects);
    if (u->objects == NULL) return GZ_MEMORY;
    for (u->n = 0; u->n < count; u->n++) {
        struct object_stream_entry *o = &u->objects[u->n];
        TRY(read_next_integer(bytes_slice(content, 0, first), &at, &o->number));
        TRY(read_next_integer(bytes_slice(content, 0, first), &at, &o->offset));
        if (o->offset > content.n - first) return GZ_MALFORMED;
        o->offset += first;
    }
    return GZ_OK;
}

static enum gz_err decompress_object_stream(struct pdf_revision *r, size_t at,
                                            struct pdf_object_stream *out)
{
    struct pdf_object o;
    struct pdf_value  n, first;
    uint32_t          number, count, from;
    TRY(read_object_at_offset(r, at, LENGTH_IN_FILE, &number, &o));
    if (!o.is_stream) return GZ_MALFORMED;
    TRY(pdf_dict_get(o.value.text, "N", &n));
    TRY(pdf_dict_get(o.value.text, "First", &first));
    if (!pdf_value_to_u32(&n, &count) || !pdf_value_to_u32(&first, &from)) return GZ_MALFORMED;
    const size_t room = PDF_UNPACKED_MAX - r->file->unpacked;
    TRY(pdf_stream_decode(o.value.text, o.data, room, &out->content));
    r->file->unpacked += out->content.n < room ? out->content.n : room;
    return read_object_stream_index(out, count, from);
}

/* Returns the object stream at offset `at`. It is decompressed once and cached for all
 * revisions. */
static enum gz_err get_cached_object_stream(struct pdf_revision *r, size_t at,
                                            const struct pdf_object_stream **out)
{
    struct pdf_file *f = r->file;
    for (size_t i = f->n; i > 0; i--) {
        *out = &f->list[i - 1];
        if ((*out)->at == at) return (*out)->n > 0 ? GZ_OK : GZ_MALFORMED;
    }
    TRY(pdf_file_count_bytes_against_parse_limit(f, (struct bytes){NULL, f->n * sizeof *f->list}));
    struct pdf_object_stream *list = realloc(f->list, (f->n + 1) * sizeof *list);
    if (list == NULL) return GZ_MEMORY;
    f->list = list;
    *out = &list[f->n];
    list[f->n++] = (struct pdf_object_stream){.at = at};
    return decompress_object_stream(r, at, &list[f->n - 1]);
}

static enum gz_err read_from_object_stream(struct pdf_revision *r, uint32_t number,
                                           struct pdf_object_location place, struct pdf_object *out)
{
    const struct pdf_object_stream *u;
    if (place.offset_or_stream >= r->n ||
        r->object_locations[place.offset_or_stream].kind != PDF_PLACE_FILE)
        return GZ_MALFORMED;
    TRY(get_cached_object_stream(r, r->object_locations[place.offset_or_stream].offset_or_stream,
                                 &u));
    if (place.index >= u->n || u->objects[place.index].number != number) return GZ_MALFORMED;
    size_t            at = u->objects[place.index].offset;
    const size_t      from = at;
    const enum gz_err e = pdf_parse_next_value(buf_bytes(&u->content), &at, &out->value);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_MALFORMED : e;
    return pdf_file_count_bytes_against_parse_limit(r->file,
                                                    bytes_slice(buf_bytes(&u->content), from, at));
}

/* --- Looking up PDF objects by number or file offset ------------------------------------------ */

enum gz_err pdf_revision_read_object(struct pdf_revision *r, uint32_t number,
                                     struct pdf_object *out)
{
    uint32_t found;
    *out = (struct pdf_object){0};
    if (number >= r->n) return GZ_OK;
    const struct pdf_object_location place = r->object_locations[number];
    if (place.kind == PDF_PLACE_STREAM) return read_from_object_stream(r, number, place, out);
    if (place.kind != PDF_PLACE_FILE) return GZ_OK;
    TRY(read_object_at_offset(r, place.offset_or_stream, LENGTH_ANYWHERE, &found, out));
    return found == number ? GZ_OK : GZ_MALFORMED;
}

enum gz_err pdf_revision_object_offset(struct pdf_revision *r, uint32_t number, size_t *out)
{
    uint32_t found;
    *out = 0;
    if (number >= r->n || r->object_locations[number].kind != PDF_PLACE_FILE) return GZ_OK;
    size_t       at = r->object_locations[number].offset_or_stream;
    const size_t from = at;
    TRY(read_object_header(r, &at, &found));
    if (found != number) return GZ_MALFORMED;
    *out = at;
    return pdf_file_count_bytes_against_parse_limit(r->file, bytes_slice(r->bytes, from, at));
}

enum gz_err pdf_revision_read_object_at_offset(struct pdf_revision *r, size_t at,
                                               struct pdf_object *out)
{
    uint32_t found = 0;
    TRY(pdf_file_count_bytes_against_parse_limit(r->file, (struct bytes){NULL, r->n}));
    for (uint32_t i = 1; i < r->n; i++) {
        const struct pdf_object_location *place = &r->object_locations[i];
        if (place->kind == PDF_PLACE_FILE && place->offset_or_stream <= at &&
            (found == 0 || place->offset_or_stream > r->object_locations[found].offset_or_stream))
            found = i;
    }
    return pdf_revision_read_object(r, found, out);
}

enum gz_err pdf_revision_resolve_reference(struct pdf_revision *r, const struct pdf_value *v,
                                           struct pdf_object *out)
{
    *out = (struct pdf_object){.value = *v};
    if (v->type != PDF_REFERENCE) return GZ_OK;
    TRY(pdf_revision_read_object(r, v->number, out));
    return out->value.type == PDF_REFERENCE ? GZ_MALFORMED : GZ_OK;
}

enum gz_err pdf_revision_dict_get(struct pdf_revision *r, struct bytes dictionary, const char *key,
                                  struct pdf_object *out)
{
    struct pdf_value v;
    TRY(pdf_file_count_bytes_against_parse_limit(r->file, dictionary));
    TRY(pdf_dict_get(dictionary, key, &v));
    return pdf_revision_resolve_reference(r, &v, out);
}

bool pdf_object_has_same_location(const struct pdf_revision *a, const struct pdf_revision *b,
                                  uint32_t number)
{
    if (number >= a->n || number >= b->n) return false;
    const struct pdf_object_location x = a->object_locations[number],
                                     y = b->object_locations[number];
    if (x.kind != y.kind || x.offset_or_stream != y.offset_or_stream || x.index != y.index)
        return false;
    return x.kind != PDF_PLACE_STREAM ||
           (x.offset_or_stream < a->n && x.offset_or_stream < b->n &&
            a->object_locations[x.offset_or_stream].offset_or_stream ==
                b->object_locations[x.offset_or_stream].offset_or_stream);
}

/* --- Reading the PDF's cross-reference tables and streams ------------------------------------- */

static enum gz_err grow_object_location_table(struct pdf_revision *r, uint64_t n)
{
    if (n <= r->n) return GZ_OK;
    if (n > PDF_REVISION_OBJECTS_MAX) return GZ_LIMIT;
    const size_t                cap = n < 2 * (size_t)r->n ? 2 * (size_t)r->n : n;
    struct pdf_object_location *places = realloc(r->object_locations, cap * sizeof *places);
    if (places == NULL) return GZ_MEMORY;
    memset(places + r->n, 0, (cap - r->n) * sizeof *places);
    r->object_locations = places;
    r->n = (uint32_t)cap;
    return GZ_OK;
}

/* Records an object's location unless it is already known. Sections are read from newest to oldest,
 * so the newest location wins. */
static enum gz_err record_object_location(struct pdf_revision *r, uint64_t number,
                                          struct pdf_object_location location)
{
    TRY(grow_object_location_table(r, number + 1));
    if (r->object_locations[number].kind == PDF_PLACE_UNKNOWN)
        r->object_locations[number] = location;
    return GZ_OK;
}

/* Returns true if the entry at `at` is that of object 0, the head of the free list. Some writers
 * wrongly number that entry 1. */
static bool is_free_list_head_entry(struct bytes in, size_t at)
{
    uint32_t offset, generation;
    return read_next_integer(in, &at, &offset) == GZ_OK &&
           read_next_integer(in, &at, &generation) == GZ_OK && offset == 0 &&
           generation == UINT16_MAX && consume_keyword(in, &at, "f");
}

/* Reads a cross-reference table and moves *at past it. `entry_kind` selects which entries to
 * record: objects in use (PDF_PLACE_FILE) or free ones (PDF_PLACE_FREE). */
static enum gz_err read_xref_table(struct pdf_revision *r, size_t *at, int entry_kind)
{
    uint32_t     first, count, offset, generation;
    const size_t from = *at;
    while (!consume_keyword(r->bytes, at, "trailer")) {
        TRY(read_next_integer(r->bytes, at, &first));
        TRY(read_next_integer(r->bytes, at, &count));
        if (first == 1 && is_free_list_head_entry(r->bytes, *at)) first = 0;
        for (uint64_t i = first; i < (uint64_t)first + count; i++) {
            TRY(read_next_integer(r->bytes, at, &offset));
            TRY(read_next_integer(r->bytes, at, &generation));
            const bool is_used = consume_keyword(r->bytes, at, "n");
            if (!is_used && !consume_keyword(r->bytes, at, "f")) return GZ_MALFORMED;
            const int found = is_used && offset > 0 ? PDF_PLACE_FILE : PDF_PLACE_FREE;
            if (found == entry_kind)
                TRY(record_object_location(r, i, (struct pdf_object_location){found, offset, 0}));
        }
    }
    return pdf_file_count_bytes_against_parse_limit(r->file, bytes_slice(r->bytes, from, *at));
}

struct xref_stream_rows {
    uint32_t     widths[3];
    struct bytes rows;
};

static uint64_t read_xref_entry_field(struct xref_stream_rows *f, size_t field_index,
                                      uint64_t default_value)
{
    uint64_t v = 0;
    for (uint32_t i = 0; i < f->widths[field_index]; i++) v = v << 8 | f->rows.p[i];
    f->rows = bytes_slice(f->rows, f->widths[field_index], f->rows.n);
    return f->widths[field_index] == 0 ? default_value : v;
}

static enum gz_err read_xref_stream_entries(struct pdf_revision *r, uint32_t first, uint32_t count,
                                            struct xref_stream_rows *f)
{
    const size_t row = f->widths[0] + f->widths[1] + f->widths[2];
    if (row == 0) return GZ_MALFORMED;
    for (uint64_t i = first; i < (uint64_t)first + count && f->rows.n >= row; i++) {
        const uint64_t kind = read_xref_entry_field(f, 0, 1), at = read_xref_entry_field(f, 1, 0);
        const uint64_t index = read_xref_entry_field(f, 2, 0);
        if (at > UINT32_MAX || index > UINT32_MAX) return GZ_MALFORMED;
        struct pdf_object_location place = {PDF_PLACE_FREE, 0, 0};
        if (kind == 1) place = (struct pdf_object_location){PDF_PLACE_FILE, (uint32_t)at, 0};
        if (kind == 2)
            place = (struct pdf_object_location){PDF_PLACE_STREAM, (uint32_t)at, (uint32_t)index};
        TRY(record_object_location(r, i, place));
    }
    return GZ_OK;
}

static enum gz_err read_xref_field_widths(struct bytes dictionary, struct xref_stream_rows *out)
{
    struct pdf_value w;
    size_t           at = 0;
    TRY(pdf_dict_get(dictionary, "W", &w));
    if (w.type != PDF_ARRAY) return GZ_MALFORMED;
    for (size_t i = 0; i < 3; i++) {
        TRY(read_next_integer(w.text, &at, &out->widths[i]));
        if (out->widths[i] > WIDTH_MAX) return GZ_MALFORMED;
    }
    return GZ_OK;
}

/* Reads a cross-reference stream, whose dictionary also serves as the trailer. */
static enum gz_err read_xref_stream(struct pdf_revision *r, size_t at, struct bytes *trailer)
{
    DEFER(buf_fini) struct buf rows = {0};
    struct xref_stream_rows    form;
    struct pdf_object          o;
    struct pdf_value           type, index, size;
    uint32_t                   number, first = 0, count;
    TRY(read_object_at_offset(r, at, LENGTH_DIRECT, &number, &o));
    if (!o.is_stream) return GZ_MALFORMED;
    *trailer = o.value.text;
    TRY(pdf_dict_get(*trailer, "Type", &type));
    TRY(pdf_dict_get(*trailer, "Size", &size));
    TRY(pdf_dict_get(*trailer, "Index", &index));
    if (!pdf_name_is(&type, "XRef") || !pdf_value_to_u32(&size, &count)) return GZ_MALFORMED;
    TRY(read_xref_field_widths(*trailer, &form));
    TRY(pdf_stream_decode(*trailer, o.data, PDF_UNPACKED_MAX, &rows));
    TRY(pdf_file_count_bytes_against_parse_limit(r->file, buf_bytes(&rows)));
    form.rows = buf_bytes(&rows);
    if (index.type != PDF_ARRAY) return read_xref_stream_entries(r, first, count, &form);
    for (at = 0; read_next_integer(index.text, &at, &first) == GZ_OK;) {
        TRY(read_next_integer(index.text, &at, &count));
        TRY(read_xref_stream_entries(r, first, count, &form));
    }
    return GZ_OK;
}

/* Reads a cross-reference table and, in a hybrid file, its /XRefStm stream. The table's free
 * entries are recorded last, because the stream may define those objects (ISO 32000-1, 7.5.8.4). */
static enum gz_err read_hybrid_xref(struct pdf_revision *r, size_t at, struct bytes *trailer)
{
    struct pdf_value v;
    struct bytes     unused;
    uint32_t         stream;
    const size_t     from = at;
    TRY(read_xref_table(r, &at, PDF_PLACE_FILE));
    const enum gz_err e = pdf_parse_next_value(r->bytes, &at, &v);
    if (e != GZ_OK || v.type != PDF_DICTIONARY) return e == GZ_LIMIT ? e : GZ_MALFORMED;
    *trailer = v.text;
    TRY(pdf_dict_get(*trailer, "XRefStm", &v));
    if (v.type != PDF_NOTHING && !pdf_value_to_u32(&v, &stream)) return GZ_MALFORMED;
    if (v.type != PDF_NOTHING) TRY(read_xref_stream(r, stream, &unused));
    at = from;
    return read_xref_table(r, &at, PDF_PLACE_FREE);
}

/* Reads all cross-reference sections, from the newest back to the first. */
static enum gz_err read_xref_sections(struct pdf_revision *r, uint32_t at)
{
    struct pdf_value previous;
    r->newest_xref_offset = at;
    for (unsigned i = 0; i < PDF_SECTIONS_MAX; i++) {
        struct bytes trailer = {0};
        size_t       from = at;
        if (at >= r->bytes.n) return GZ_MALFORMED;
        TRY(consume_keyword(r->bytes, &from, "xref") ? read_hybrid_xref(r, from, &trailer)
                                                     : read_xref_stream(r, at, &trailer));
        if (i == 0) r->trailer = trailer;
        TRY(pdf_dict_get(trailer, "Prev", &previous));
        if (previous.type == PDF_NOTHING) return GZ_OK;
        if (!pdf_value_to_u32(&previous, &at)) return GZ_MALFORMED;
    }
    return GZ_LIMIT;
}

/* Returns the offset after the last occurrence of `word`, or 0 if there is none. */
static size_t offset_after_last_match(struct bytes in, struct bytes word)
{
    for (size_t n = in.n; n >= word.n;) {
        const uint8_t *p = memrchr(in.p, word.p[0], n - word.n + 1);
        if (p == NULL) return 0;
        n = (size_t)(p - in.p) + word.n;
        if (memcmp(p, word.p, word.n) == 0) return n;
        n--;
    }
    return 0;
}

enum gz_err pdf_revision_open(struct pdf_file *f, size_t size, struct pdf_revision *out)
{
    uint32_t first;
    *out = (struct pdf_revision){.file = f, .bytes = bytes_slice(f->bytes, 0, size)};
    size_t at = offset_after_last_match(out->bytes, BYTES_LIT("startxref"));
    if (at == 0) return GZ_MALFORMED;
    TRY(read_next_integer(out->bytes, &at, &first));
    out->end = at;
    return read_xref_sections(out, first);
}
