#include "document/signature/pdf_markup_annotation.h"

#include "document/signature/pdf_annotation_drawing_risk.h"
#include "document/signature/pdf_colour.h"

/* The size range of a note icon, in thousandths of a point. Real viewers use 17 to 24 points. */
enum { ICON_MIN = 16000, ICON_MAX = 36000 };
/* LINE_MAX is the widest annotation line that cannot hide text, in thousandths of a point. PAPER is
 * the brightness above which a line looks white. */
enum { LINE_MAX = 3000, PAPER = PDF_COLOUR_FULL * 9 / 10 };

static bool is_name_in_list(const struct pdf_value *name, const char *const *names)
{
    while (*names != NULL && !pdf_name_is(name, *names)) names++;
    return *names != NULL;
}

/* Reads up to four values of the array under `key`, and sets *n to their count. */
static enum gz_err read_number_array(struct pdf_revision *r, struct bytes annotation,
                                     const char *key, struct pdf_value out[4], unsigned *n)
{
    struct pdf_object list;
    size_t            at = 0;
    enum gz_err       e = GZ_OK;
    *n = 0;
    TRY(pdf_revision_dict_get(r, annotation, key, &list));
    if (list.value.type != PDF_ARRAY) return GZ_OK;
    while (*n < 4 && (e = pdf_parse_next_value(list.value.text, &at, &out[*n])) == GZ_OK) ++*n;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err annotation_has_size_of_sticky_note_icon(struct pdf_revision *r,
                                                           struct bytes annotation, bool *out)
{
    struct pdf_value corners[4];
    int64_t          v[4];
    unsigned         n;
    *out = false;
    TRY(read_number_array(r, annotation, "Rect", corners, &n));
    for (unsigned i = 0; i < 4; i++)
        if (n < 4 || !pdf_number_in_thousandths(&corners[i], &v[i])) return GZ_OK;
    const int64_t width = v[2] > v[0] ? v[2] - v[0] : v[0] - v[2];
    const int64_t height = v[3] > v[1] ? v[3] - v[1] : v[1] - v[3];
    *out = (width > height ? width : height) >= ICON_MIN && width <= ICON_MAX && height <= ICON_MAX;
    return GZ_OK;
}

/* Reads the annotation's line width, in thousandths of a point. */
static enum gz_err read_annotation_line_width(struct pdf_revision *r, struct bytes annotation,
                                              int64_t *out)
{
    struct pdf_value  border[4];
    struct pdf_object style, width;
    unsigned          n;
    *out = 1000;
    TRY(read_number_array(r, annotation, "Border", border, &n));
    if (n >= 3) (void)pdf_number_in_thousandths(&border[2], out);
    TRY(pdf_revision_dict_get(r, annotation, "BS", &style));
    if (style.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(pdf_revision_dict_get(r, style.value.text, "W", &width));
    (void)pdf_number_in_thousandths(&width.value, out);
    return GZ_OK;
}

/* Sets *out if an annotation that has no appearance stream could hide text when a viewer draws it.
 * That is the case for a highlight whose colour does not leave text legible, and for lines that are
 * wide or white. */
static enum gz_err default_appearance_may_hide_text(struct pdf_revision *r, struct bytes annotation,
                                                    bool is_highlight, bool *out)
{
    struct pdf_value  numbers[4];
    struct pdf_object opacity;
    struct pdf_colour colour;
    unsigned          n;
    int64_t           width, part = PDF_COLOUR_FULL;
    TRY(read_annotation_line_width(r, annotation, &width));
    TRY(pdf_revision_dict_get(r, annotation, "CA", &opacity));
    (void)pdf_number_in_thousandths(&opacity.value, &part);
    TRY(read_number_array(r, annotation, "C", numbers, &n));
    const bool has_colour = pdf_colour_read(numbers, n, &colour);
    const bool erases = width > 0 && has_colour && pdf_colour_brightness(&colour) > PAPER;
    *out = width > LINE_MAX || erases;
    if (is_highlight) *out = has_colour && !pdf_colour_is_highlighter(&colour, part);
    return GZ_OK;
}

enum gz_err pdf_annotation_may_hide_text(struct pdf_revision *r, struct bytes annotation, bool *out)
{
    static const char *const           icons[] = {"Text", "FileAttachment", "Popup", NULL};
    static const char *const           marks[] = {"Link",      "Highlight", "Underline", "Squiggly",
                                                  "StrikeOut", "Caret",     NULL};
    struct pdf_object                  subtype;
    enum pdf_annotation_tampering_risk ink;
    TRY(pdf_revision_dict_get(r, annotation, "Subtype", &subtype));
    TRY(pdf_annotation_rate_tampering_risk(r, annotation, &ink));
    const bool can_be_icon = is_name_in_list(&subtype.value, icons);
    *out = ink > PDF_INK_TINT || (!can_be_icon && !is_name_in_list(&subtype.value, marks));
    if (ink == PDF_INK_NONE && !*out && !can_be_icon)
        return default_appearance_may_hide_text(r, annotation,
                                                pdf_name_is(&subtype.value, "Highlight"), out);
    if (ink != PDF_INK_DRAWING || !can_be_icon) return GZ_OK;
    TRY(annotation_has_size_of_sticky_note_icon(r, annotation, out));
    *out = !*out;
    return GZ_OK;
}
