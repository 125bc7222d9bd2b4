#include "document/signature/pdf_annotation_drawing_risk.h"

#include "document/signature/pdf_colour.h"
#include "document/signature/pdf_stream_decode.h"

enum { FORM_DEPTH_MAX = 8, SAVED_MAX = 16, OPERANDS_MAX = 4 };

/* --- Interpreting the drawing operators of a PDF content stream ------------------------------- */

struct graphics_state {
    bool              multiplies; /* The blend mode is Multiply. */
    struct pdf_colour colour[2];  /* The fill colour, then the stroke colour. */
    int64_t           opacity[2];
};
struct annotation_drawing_interpreter {
    struct pdf_revision  *r;
    struct bytes          resources;
    struct graphics_state state, saved[SAVED_MAX];
    unsigned              n_saved, depth;
    /* The content is inside an isolated transparency group, which does not blend with the page. */
    bool                  is_isolated;
    /* The resources define colour spaces, which can redefine RGB. */
    bool                  has_colour_spaces;
    struct pdf_value      operands[OPERANDS_MAX];
    unsigned              operands_n; /* The operand count, which may exceed OPERANDS_MAX. */
    enum pdf_annotation_tampering_risk ink;
};

static void raise_tampering_risk_to_at_least(struct annotation_drawing_interpreter *p,
                                             enum pdf_annotation_tampering_risk     severity)
{
    if (severity > p->ink) p->ink = severity;
}

/* Finds the resource of type `kind` that the current operand names. Returns GZ_MALFORMED if the
 * name occurs twice, because viewers differ in which one they use. */
static enum gz_err find_resource_named_by_operand(struct annotation_drawing_interpreter *p,
                                                  const char *kind, struct pdf_object *out)
{
    struct pdf_object list;
    struct pdf_value  key, value;
    size_t            at = 0;
    enum gz_err       e;
    *out = (struct pdf_object){0};
    if (p->operands_n != 1) raise_tampering_risk_to_at_least(p, PDF_INK_DRAWING);
    TRY(pdf_revision_dict_get(p->r, p->resources, kind, &list));
    if (p->operands_n != 1 || list.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(pdf_file_count_bytes_against_parse_limit(p->r->file, list.value.text));
    while ((e = pdf_dict_next_entry(list.value.text, &at, &key, &value)) == GZ_OK) {
        if (!pdf_value_equal(&key, &p->operands[0])) continue;
        if (out->value.type != PDF_NOTHING) return GZ_MALFORMED;
        TRY(pdf_revision_resolve_reference(p->r, &value, out));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err set_opacity(struct annotation_drawing_interpreter *p, struct bytes state)
{
    static const char *const keys[] = {"ca", "CA"};
    struct pdf_object        opacity;
    for (size_t i = 0; i < COUNT_OF(keys); i++) {
        TRY(pdf_revision_dict_get(p->r, state, keys[i], &opacity));
        (void)pdf_number_in_thousandths(&opacity.value, &p->state.opacity[i]);
    }
    return GZ_OK;
}

static enum gz_err apply_ext_graphics_state(struct annotation_drawing_interpreter *p)
{
    struct pdf_object state, mode;
    TRY(find_resource_named_by_operand(p, "ExtGState", &state));
    if (state.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(set_opacity(p, state.value.text));
    TRY(pdf_revision_dict_get(p->r, state.value.text, "BM", &mode));
    if (mode.value.type != PDF_NOTHING && !p->is_isolated)
        p->state.multiplies = pdf_name_is(&mode.value, "Multiply");
    return GZ_OK;
}

static enum gz_err rate_tampering_risk_of_form_xobject(struct annotation_drawing_interpreter *p,
                                                       const struct pdf_object               *form);

static enum gz_err rate_tampering_risk_of_xobject(struct annotation_drawing_interpreter *p)
{
    struct pdf_object o, subtype;
    TRY(find_resource_named_by_operand(p, "XObject", &o));
    if (!o.is_stream) return GZ_OK;
    TRY(pdf_revision_dict_get(p->r, o.value.text, "Subtype", &subtype));
    if (pdf_name_is(&subtype.value, "Form") && p->depth < FORM_DEPTH_MAX)
        return rate_tampering_risk_of_form_xobject(p, &o);
    raise_tampering_risk_to_at_least(p, PDF_INK_PRINT);
    return GZ_OK;
}

static void rate_path_as_highlight_or_drawing(struct annotation_drawing_interpreter *p,
                                              bool has_area, bool has_lines)
{
    const struct graphics_state *pen = &p->state;
    const bool                   is_tint =
        pen->multiplies &&
        (!has_area || pdf_colour_is_highlighter(&pen->colour[0], pen->opacity[0])) &&
        (!has_lines || pdf_colour_is_highlighter(&pen->colour[1], pen->opacity[1]));
    raise_tampering_risk_to_at_least(p, is_tint ? PDF_INK_TINT : PDF_INK_DRAWING);
}

static void save_graphics_state(struct annotation_drawing_interpreter *p)
{
    if (p->n_saved == SAVED_MAX) raise_tampering_risk_to_at_least(p, PDF_INK_DRAWING);
    else p->saved[p->n_saved++] = p->state;
}

static void restore_graphics_state(struct annotation_drawing_interpreter *p)
{
    if (p->n_saved > 0) p->state = p->saved[--p->n_saved];
}

static bool is_operator_in_list(struct bytes operator_name, const char *spaced_list)
{
    for (struct bytes rest = bytes_str(spaced_list); rest.n > 0;) {
        const size_t n = bytes_find(rest, ' ');
        if (bytes_eq(operator_name, bytes_slice(rest, 0, n))) return true;
        rest = bytes_slice(rest, n < rest.n ? n + 1 : n, rest.n);
    }
    return false;
}

/* Applies a colour operator: lowercase sets the fill colour, uppercase the stroke colour. Only
 * device grey, RGB and CMYK are understood; any other colour counts as black. */
static void apply_colour_operator(struct annotation_drawing_interpreter *p,
                                  struct bytes                           operator_name)
{
    const unsigned     n = is_operator_in_list(operator_name, "g G")     ? 1
                           : is_operator_in_list(operator_name, "rg RG") ? 3
                                                                         : 4;
    const bool         is_plain = is_operator_in_list(operator_name, "g rg k G RG K") &&
                                  !p->has_colour_spaces && p->operands_n == n;
    struct pdf_colour *colour = &p->state.colour[operator_name.p[0] < 'a'];
    if (!is_plain || !pdf_colour_read(p->operands, n, colour)) *colour = (struct pdf_colour){0};
}

/* Returns true if a text operator shows only spaces. Its last operand is a string, or an array of
 * strings and offsets. */
static bool operator_shows_only_spaces(const struct annotation_drawing_interpreter *p)
{
    if (p->operands_n == 0 || p->operands_n > OPERANDS_MAX) return false;
    struct pdf_value   text = p->operands[p->operands_n - 1];
    const bool         is_list = text.type == PDF_ARRAY;
    const struct bytes list = text.text;
    size_t             at = 0;
    if (!is_list) return pdf_string_is_blank(&text);
    while (pdf_parse_next_value(list, &at, &text) == GZ_OK)
        if (text.type != PDF_NUMBER && !pdf_string_is_blank(&text)) return false;
    return true;
}

static enum gz_err apply_content_operator(struct annotation_drawing_interpreter *p,
                                          struct bytes                           operator_name)
{
    const bool has_area = is_operator_in_list(operator_name, "f F f* B B* b b*");
    const bool has_lines = is_operator_in_list(operator_name, "S s B B* b b*");
    if (has_area || has_lines) rate_path_as_highlight_or_drawing(p, has_area, has_lines);
    if (is_operator_in_list(operator_name, "Tj TJ ' \""))
        raise_tampering_risk_to_at_least(p, operator_shows_only_spaces(p) ? PDF_INK_SPACES
                                                                          : PDF_INK_PRINT);
    if (is_operator_in_list(operator_name, "BI"))
        raise_tampering_risk_to_at_least(p, PDF_INK_PRINT);
    if (is_operator_in_list(operator_name, "sh"))
        raise_tampering_risk_to_at_least(p, PDF_INK_DRAWING);
    if (is_operator_in_list(operator_name, "g rg k cs sc scn G RG K CS SC SCN"))
        apply_colour_operator(p, operator_name);
    if (is_operator_in_list(operator_name, "q")) save_graphics_state(p);
    if (is_operator_in_list(operator_name, "Q")) restore_graphics_state(p);
    if (is_operator_in_list(operator_name, "gs")) return apply_ext_graphics_state(p);
    return is_operator_in_list(operator_name, "Do") ? rate_tampering_risk_of_xobject(p) : GZ_OK;
}

static enum gz_err rate_tampering_risk_of_content_stream(struct annotation_drawing_interpreter *p,
                                                         struct bytes content)
{
    struct pdf_value v;
    size_t           at = 0;
    enum gz_err      e = GZ_OK;
    TRY(pdf_file_count_bytes_against_parse_limit(p->r->file, content));
    while (p->ink < PDF_INK_PRINT && (e = pdf_parse_next_value(content, &at, &v)) == GZ_OK) {
        if (v.type == PDF_WORD) TRY(apply_content_operator(p, v.text));
        else if (p->operands_n < OPERANDS_MAX) p->operands[p->operands_n] = v;
        p->operands_n = v.type == PDF_WORD ? 0 : p->operands_n + 1;
    }
    if (e == GZ_MALFORMED) raise_tampering_risk_to_at_least(p, PDF_INK_PRINT);
    return e == GZ_MISSING || e == GZ_MALFORMED ? GZ_OK : e;
}

/* Sets *out if the form is an isolated transparency group. Colours in such a group do not blend
 * with the page, so white is opaque even with Multiply. */
static enum gz_err is_isolated_group(struct pdf_revision *r, struct bytes form, bool *out)
{
    struct pdf_object group, isolated;
    *out = false;
    TRY(pdf_revision_dict_get(r, form, "Group", &group));
    if (group.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(pdf_revision_dict_get(r, group.value.text, "I", &isolated));
    *out = bytes_eq(isolated.value.text, BYTES_LIT("true"));
    return GZ_OK;
}

/* Classifies what a form XObject draws over the page. The form inherits the graphics state of the
 * content that invokes it. */
static enum gz_err rate_tampering_risk_of_form_xobject(struct annotation_drawing_interpreter *p,
                                                       const struct pdf_object               *form)
{
    DEFER(buf_fini) struct buf            content = {0};
    struct pdf_object                     resources;
    struct pdf_value                      spaces;
    bool                                  is_isolated;
    struct annotation_drawing_interpreter inner = {
        .r = p->r, .resources = p->resources, .state = p->state, .depth = p->depth + 1};
    TRY(pdf_revision_dict_get(p->r, form->value.text, "Resources", &resources));
    if (resources.value.type == PDF_DICTIONARY) inner.resources = resources.value.text;
    TRY(pdf_dict_get(inner.resources, "ColorSpace", &spaces));
    inner.has_colour_spaces = spaces.type != PDF_NOTHING;
    TRY(is_isolated_group(p->r, form->value.text, &is_isolated));
    inner.is_isolated = p->is_isolated || is_isolated;
    const enum gz_err e =
        pdf_stream_decode(form->value.text, form->data, PDF_APPEARANCE_MAX, &content);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK) raise_tampering_risk_to_at_least(p, PDF_INK_PRINT);
    if (e == GZ_OK) TRY(rate_tampering_risk_of_content_stream(&inner, buf_bytes(&content)));
    raise_tampering_risk_to_at_least(p, inner.ink);
    return GZ_OK;
}

/* --- Classifying all appearance streams of an annotation -------------------------------------- */

/* Classifies what an annotation's appearance draws over the page. `v` is an appearance stream, or a
 * dictionary of streams for different states and interactions. */
static enum gz_err rate_tampering_risk_of_all_appearances(struct annotation_drawing_interpreter *p,
                                                          const struct pdf_value *v, unsigned depth)
{
    struct pdf_object o;
    struct pdf_value  key, value;
    size_t            at = 0;
    enum gz_err       e;
    TRY(pdf_revision_resolve_reference(p->r, v, &o));
    if (o.is_stream) return rate_tampering_risk_of_form_xobject(p, &o);
    if (o.value.type != PDF_DICTIONARY || depth == 2) return GZ_OK;
    TRY(pdf_file_count_bytes_against_parse_limit(p->r->file, o.value.text));
    while ((e = pdf_dict_next_entry(o.value.text, &at, &key, &value)) == GZ_OK)
        TRY(rate_tampering_risk_of_all_appearances(p, &value, depth + 1));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err pdf_annotation_rate_tampering_risk(struct pdf_revision *r, struct bytes annotation,
                                               enum pdf_annotation_tampering_risk *out)
{
    struct annotation_drawing_interpreter p = {.r = r,
                                               .state.opacity = {PDF_COLOUR_FULL, PDF_COLOUR_FULL}};
    struct pdf_value                      appearance;
    TRY(pdf_dict_get(annotation, "AP", &appearance));
    TRY(rate_tampering_risk_of_all_appearances(&p, &appearance, 0));
    *out = p.ink;
    return GZ_OK;
}
