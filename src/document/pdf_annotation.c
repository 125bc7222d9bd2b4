#include "document/pdf_annotation.h"

#include <stdio.h>
#include <stdlib.h>

#include "document/jpeg_header.h"

enum { FLAG_HIDDEN = 2, FLAG_PRINT = 4, FLAG_NO_ROTATE = 16, FLAG_NO_VIEW = 32 };
enum { MILLION = 1000000, THOUSAND = 1000, PARENTS_MAX = 32, A4_LONG_SIDE_PT = 842 };
/* Limits a number's size in its own unit, so that no product of two overflows. */
enum { NUMBER_MAX = 1000000000 };

/* --- reading an annotation -------------------------------------------------------------------- */

static qpdf_oh member(qpdf_data q, qpdf_oh dictionary, const char *key)
{
    return qpdf_oh_get_key_if_dict(q, dictionary, key);
}

static bool has_name(qpdf_data q, qpdf_oh dictionary, const char *key, const char *name)
{
    return qpdf_oh_is_name_and_equals(q, member(q, dictionary, key), name);
}

static int integer_or_zero(qpdf_data q, qpdf_oh dictionary, const char *key)
{
    const qpdf_oh value = member(q, dictionary, key);
    return qpdf_oh_is_integer(q, value) ? qpdf_oh_get_int_value_as_int(q, value) : 0;
}

static bool is_shown_or_printed(qpdf_data q, qpdf_oh annotation)
{
    const int flags = integer_or_zero(q, annotation, "/F");
    if (!qpdf_oh_is_dictionary(q, annotation) || (flags & FLAG_HIDDEN) != 0) return false;
    if (has_name(q, annotation, "/Subtype", "/Link")) return false;
    if (has_name(q, annotation, "/Subtype", "/Popup")) return false;
    return (flags & FLAG_NO_VIEW) == 0 || (flags & FLAG_PRINT) != 0;
}

/* Returns something else than a stream if there is none. A check box has one for each state. */
static qpdf_oh find_appearance(qpdf_data q, qpdf_oh annotation)
{
    const qpdf_oh normal = member(q, member(q, annotation, "/AP"), "/N");
    const qpdf_oh state = member(q, annotation, "/AS");
    if (qpdf_oh_is_stream(q, normal) || !qpdf_oh_is_name(q, state)) return normal;
    return member(q, normal, qpdf_oh_get_name(q, state));
}

static bool field_has_text(qpdf_data q, qpdf_oh field)
{
    for (int i = 0; i < PARENTS_MAX && qpdf_oh_is_dictionary(q, field); i++) {
        const qpdf_oh value = member(q, field, "/V");
        if (qpdf_oh_is_string(q, value)) return qpdf_oh_get_utf8_value(q, value)[0] != 0;
        field = member(q, field, "/Parent");
    }
    return false;
}

/* A viewer draws what has no stored appearance, from the annotation's values. */
static bool is_drawn_by_viewer(qpdf_data q, qpdf_oh annotation)
{
    if (qpdf_oh_is_stream(q, find_appearance(q, annotation))) return false;
    return !has_name(q, annotation, "/Subtype", "/Widget") || field_has_text(q, annotation);
}

static bool needs_viewer(qpdf_data q, qpdf_oh page, qpdf_oh annotation)
{
    const bool stays_upright = (integer_or_zero(q, annotation, "/F") & FLAG_NO_ROTATE) != 0 &&
                               integer_or_zero(q, page, "/Rotate") != 0;
    return is_shown_or_printed(q, annotation) &&
           (stays_upright || is_drawn_by_viewer(q, annotation));
}

/* --- placing an appearance (ISO 32000-1, 12.5.5) ---------------------------------------------- */

/* In thousandths of a point. The index is 0 for x and 1 for y. */
struct extent {
    int64_t low[2], high[2];
};

static int64_t number_at(qpdf_data q, qpdf_oh array, int index, int units_of_one)
{
    if (!qpdf_oh_is_array(q, array) || index >= qpdf_oh_get_array_n_items(q, array)) return 0;
    const qpdf_oh item = qpdf_oh_get_array_item(q, array, index);
    if (!qpdf_oh_is_number(q, item)) return 0;
    const __auto_type value = qpdf_oh_get_numeric_value(q, item) * units_of_one;
    return value > -NUMBER_MAX && value < NUMBER_MAX ? (int64_t)value : 0;
}

/* Returns the upright box around a rectangle that `matrix`, if it is an array, has transformed. */
static struct extent find_extent(qpdf_data q, qpdf_oh rectangle, qpdf_oh matrix)
{
    struct extent out = {{INT64_MAX, INT64_MAX}, {INT64_MIN, INT64_MIN}};
    for (int corner = 0; corner < 4; corner++) {
        const int64_t point[] = {number_at(q, rectangle, corner % 2 * 2, THOUSAND),
                                 number_at(q, rectangle, corner / 2 * 2 + 1, THOUSAND)};
        for (int axis = 0; axis < 2; axis++) {
            int64_t at = point[axis];
            if (qpdf_oh_is_array(q, matrix))
                at = number_at(q, matrix, axis, MILLION) * point[0] / MILLION +
                     number_at(q, matrix, 2 + axis, MILLION) * point[1] / MILLION +
                     number_at(q, matrix, 4 + axis, THOUSAND);
            if (at < out.low[axis]) out.low[axis] = at;
            if (at > out.high[axis]) out.high[axis] = at;
        }
    }
    return out;
}

static enum gz_err add_scale_and_shift(const int64_t millionths[6], struct buf *out)
{
    for (size_t i = 0; i < 6; i++)
        TRY(buf_addf(out, "%s%lld.%06lld ", millionths[i] < 0 ? "-" : "",
                     llabs(millionths[i]) / MILLION, llabs(millionths[i]) % MILLION));
    return buf_add_str(out, "cm ");
}

/* Appends the operators that draw the appearance into the annotation's rectangle. */
static enum gz_err draw_appearance(qpdf_data q, qpdf_oh page, qpdf_oh annotation, struct buf *out)
{
    const qpdf_oh form = find_appearance(q, annotation);
    if (!qpdf_oh_is_stream(q, form)) return GZ_OK;
    const qpdf_oh       entries = qpdf_oh_get_dict(q, form);
    const struct extent to = find_extent(q, member(q, annotation, "/Rect"), qpdf_oh_new_null(q));
    const struct extent from =
        find_extent(q, member(q, entries, "/BBox"), member(q, entries, "/Matrix"));
    int64_t scale[2];
    char    name[48];
    for (int axis = 0; axis < 2; axis++) {
        if (from.high[axis] == from.low[axis] || to.high[axis] == to.low[axis]) return GZ_OK;
        scale[axis] = (to.high[axis] - to.low[axis]) * MILLION / (from.high[axis] - from.low[axis]);
    }
    qpdf_oh_replace_key(q, entries, "/Subtype", qpdf_oh_new_name(q, "/Form"));
    if (!qpdf_oh_has_key(q, entries, "/Resources"))
        qpdf_oh_replace_key(q, entries, "/Resources",
                            member(q, member(q, qpdf_get_root(q), "/AcroForm"), "/DR"));
    (void)snprintf(name, sizeof name, "/GuzhengAnnotation%d", qpdf_oh_get_object_id(q, form));
    pdf_document_name_xobject(q, page, name, form);
    TRY(buf_add_str(out, "q "));
    TRY(add_scale_and_shift(
        (int64_t[]){scale[0], 0, 0, scale[1], to.low[0] * THOUSAND, to.low[1] * THOUSAND}, out));
    TRY(add_scale_and_shift(
        (int64_t[]){MILLION, 0, 0, MILLION, -from.low[0] * THOUSAND, -from.low[1] * THOUSAND},
        out));
    return buf_add_all(out, name, " Do Q\n");
}

/* --- pages ------------------------------------------------------------------------------------ */

static enum gz_err replace_page_with_picture(qpdf_data q, size_t index, struct bytes jpeg)
{
    static const char *const dropped[] = {"/Annots",  "/Resources", "/Rotate", "/UserUnit",
                                          "/CropBox", "/BleedBox",  "/ArtBox", "/TrimBox"};
    struct jpeg_header       head;
    char                     text[192];
    TRY(jpeg_header_read(jpeg, &head));
    const int     side = head.width > head.height ? head.width : head.height;
    const int     width = head.width * A4_LONG_SIDE_PT / side;
    const int     height = head.height * A4_LONG_SIDE_PT / side;
    const qpdf_oh page = qpdf_get_page_n(q, index), image = qpdf_oh_new_stream(q);
    qpdf_oh_replace_stream_data(q, image, jpeg.p, jpeg.n, qpdf_oh_new_name(q, "/DCTDecode"),
                                qpdf_oh_new_null(q));
    const qpdf_oh entries = qpdf_oh_get_dict(q, image);
    qpdf_oh_replace_key(q, entries, "/Subtype", qpdf_oh_new_name(q, "/Image"));
    qpdf_oh_replace_key(q, entries, "/ColorSpace", qpdf_oh_new_name(q, "/DeviceRGB"));
    qpdf_oh_replace_key(q, entries, "/BitsPerComponent", qpdf_oh_new_integer(q, 8));
    qpdf_oh_replace_key(q, entries, "/Width", qpdf_oh_new_integer(q, head.width));
    qpdf_oh_replace_key(q, entries, "/Height", qpdf_oh_new_integer(q, head.height));
    for (size_t i = 0; i < COUNT_OF(dropped); i++) qpdf_oh_remove_key(q, page, dropped[i]);
    pdf_document_name_xobject(q, page, "/Picture", image);
    (void)snprintf(text, sizeof text, "[0 0 %d %d]", width, height);
    qpdf_oh_replace_key(q, page, "/MediaBox", qpdf_oh_parse(q, text));
    (void)snprintf(text, sizeof text, "q %d 0 0 %d 0 0 cm /Picture Do Q", width, height);
    qpdf_oh_replace_key(q, page, "/Contents", pdf_document_new_stream(q, bytes_str(text)));
    return GZ_OK;
}

static int count_annotations(qpdf_data q, qpdf_oh page)
{
    const qpdf_oh all = member(q, page, "/Annots");
    return qpdf_oh_is_array(q, all) ? qpdf_oh_get_array_n_items(q, all) : 0;
}

static qpdf_oh annotation_at(qpdf_data q, qpdf_oh page, int index)
{
    return qpdf_oh_get_array_item(q, member(q, page, "/Annots"), index);
}

static enum gz_err flatten_page(qpdf_data q, qpdf_oh page)
{
    DEFER(buf_fini) struct buf operators = {0};
    const int                  n = count_annotations(q, page);
    if (n == 0) return GZ_OK;
    const qpdf_oh kept = qpdf_oh_new_array(q);
    for (int i = 0; i < n; i++) {
        const qpdf_oh annotation = annotation_at(q, page, i);
        if (!is_shown_or_printed(q, annotation)) continue;
        if (is_drawn_by_viewer(q, annotation)) qpdf_oh_append_item(q, kept, annotation);
        else TRY(draw_appearance(q, page, annotation, &operators));
    }
    qpdf_oh_replace_key(q, page, "/Annots", kept);
    if (operators.n > 0) pdf_document_draw_over(q, page, buf_bytes(&operators));
    return GZ_OK;
}

/* A faulty annotation is no reason to refuse its page. */
static enum gz_err take_lack_of_memory(qpdf_data q)
{
    return pdf_document_take_error(q) == GZ_MEMORY ? GZ_MEMORY : GZ_OK;
}

enum gz_err pdf_annotation_flatten_all(qpdf_data q, size_t *pages)
{
    (void)qpdf_push_inherited_attributes_to_page(q);
    TRY(pdf_document_count_pages(q, pages));
    for (size_t i = 0; i < *pages; i++) TRY(flatten_page(q, qpdf_get_page_n(q, i)));
    return take_lack_of_memory(q);
}

static bool page_needs_viewer(qpdf_data q, qpdf_oh page)
{
    for (int i = 0; i < count_annotations(q, page); i++)
        if (needs_viewer(q, page, annotation_at(q, page, i))) return true;
    return false;
}

enum gz_err pdf_annotation_picture_pages(struct bytes pdf, pdf_page_renderer render,
                                         struct buf *out, size_t *pages)
{
    DEFER(pdf_document_close) qpdf_data q = NULL;
    bool                                has_picture = false;
    TRY(pdf_document_open(pdf, &q));
    (void)qpdf_push_inherited_attributes_to_page(q);
    TRY(pdf_document_count_pages(q, pages));
    for (size_t i = 0; i < *pages; i++) {
        DEFER(buf_fini) struct buf jpeg = {0};
        if (!page_needs_viewer(q, qpdf_get_page_n(q, i))) continue;
        const enum gz_err e = render(pdf, (unsigned)i, &jpeg);
        if (e == GZ_MEMORY || e == GZ_BUSY) return e;
        if (e == GZ_OK) TRY(replace_page_with_picture(q, i, buf_bytes(&jpeg)));
        has_picture |= e == GZ_OK;
    }
    TRY(take_lack_of_memory(q));
    if (!has_picture) return buf_add(out, pdf);
    TRY(pdf_document_begin_writing(q));
    return pdf_document_write(q, out);
}
