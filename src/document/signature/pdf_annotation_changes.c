#include "document/signature/pdf_annotation_changes.h"

#include <stdlib.h>

#include "document/signature/pdf_annotation_drawing_risk.h"
#include "document/signature/pdf_markup_annotation.h"

enum { ANNOTATIONS_MAX = 100000 };
/* Form field flags (ISO 32000-1, table 221). FLAGS_UNSEEN is the mask of the three flags that do
 * not affect how a field looks. */
enum { FLAG_READ_ONLY = 1, FLAGS_UNSEEN = 7, FLAG_COMBO = 1 << 17 };

struct pdf_annotation {
    /* The object number (0 for a direct object), and the index in /Annots. */
    uint32_t     number, order;
    struct bytes dictionary;
};
struct pdf_annotation_list {
    struct pdf_annotation *list;
    size_t                 n, cap;
};
/* The state for comparing one page in the signed revision and the final file. */
struct page_revision_comparison {
    struct pdf_revision_comparison *revisions;
    struct pdf_deep_comparison     *same;
    struct pdf_changes             *out;
    uint32_t                        page;
    uint32_t number; /* The current annotation's object number in the final file. */
};

static void annotations_fini(struct pdf_annotation_list *a)
{
    free(a->list);
}

static enum gz_err add_annotation(struct pdf_annotation_list *a, struct pdf_annotation one)
{
    if (a->n == ANNOTATIONS_MAX) return GZ_LIMIT;
    if (a->n == a->cap) {
        const size_t           cap = a->cap == 0 ? 16 : 2 * a->cap;
        struct pdf_annotation *list = realloc(a->list, cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        a->list = list;
        a->cap = cap;
    }
    one.order = (uint32_t)a->n;
    a->list[a->n++] = one;
    return GZ_OK;
}

static int annotation_cmp(const void *a, const void *b)
{
    const struct pdf_annotation *x = a, *y = b;
    if (x->number != y->number) return x->number < y->number ? -1 : 1;
    return x->order < y->order ? -1 : 1;
}

/* Lists a page's annotations, sorted by object number. */
static enum gz_err list_annotations(struct pdf_revision *r, struct bytes page,
                                    struct pdf_annotation_list *out)
{
    struct pdf_object list, one;
    struct pdf_value  v;
    size_t            at = 0;
    enum gz_err       e;
    TRY(pdf_revision_dict_get(r, page, "Annots", &list));
    if (list.value.type == PDF_NOTHING) return GZ_OK;
    if (list.value.type != PDF_ARRAY) return GZ_MALFORMED;
    while ((e = pdf_parse_next_value(list.value.text, &at, &v)) == GZ_OK) {
        TRY(pdf_revision_resolve_reference(r, &v, &one));
        if (one.value.type == PDF_DICTIONARY)
            TRY(add_annotation(out, (struct pdf_annotation){v.number, 0, one.value.text}));
    }
    if (out->n > 0) qsort(out->list, out->n, sizeof *out->list, annotation_cmp);
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err record_annotation_change(const struct page_revision_comparison *c,
                                            struct pdf_revision *r, struct bytes annotation)
{
    bool is_covering;
    TRY(pdf_annotation_may_hide_text(r, annotation, &is_covering));
    pdf_changes_add(c->out, is_covering ? PDF_CHANGE_COVER : PDF_CHANGE_NOTE, c->page);
    return GZ_OK;
}

/* --- Comparing form fields before and after signing ------------------------------------------- */

static enum gz_err is_widget(struct pdf_revision *r, struct bytes annotation, bool *out)
{
    struct pdf_object subtype;
    TRY(pdf_revision_dict_get(r, annotation, "Subtype", &subtype));
    *out = pdf_name_is(&subtype.value, "Widget");
    return GZ_OK;
}

/* Finds the form field that a widget belongs to. Some PDF writers omit the widget's /Parent, so the
 * fields' /Kids are searched if necessary. */
static enum gz_err find_field_of_widget(struct pdf_revision *r, struct bytes widget,
                                        uint32_t object_number, struct bytes *out)
{
    struct pdf_object root, form, fields, field, kids;
    struct pdf_value  type, v, kid;
    enum gz_err       e;
    *out = widget;
    TRY(pdf_field_inherited_value(r, widget, "FT", &type));
    if (type.type != PDF_NOTHING) return GZ_OK;
    TRY(pdf_revision_dict_get(r, r->trailer, "Root", &root));
    TRY(pdf_revision_dict_get(r, root.value.text, "AcroForm", &form));
    TRY(pdf_revision_dict_get(r, form.value.text, "Fields", &fields));
    for (size_t at = 0; (e = pdf_parse_next_value(fields.value.text, &at, &v)) == GZ_OK;) {
        TRY(pdf_revision_resolve_reference(r, &v, &field));
        TRY(pdf_revision_dict_get(r, field.value.text, "Kids", &kids));
        for (size_t i = 0; (e = pdf_parse_next_value(kids.value.text, &i, &kid)) == GZ_OK;)
            if (kid.type == PDF_REFERENCE && kid.number == object_number) *out = field.value.text;
        if (e != GZ_MISSING) return e;
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Finds the signature that a field holds. Sets *out to NULL if it is not one of the file's listed
 * signatures. */
static enum gz_err find_signature_of_field(const struct page_revision_comparison *c,
                                           struct pdf_revision *r, struct bytes field,
                                           const struct pdf_signature_place **out)
{
    struct pdf_value value;
    TRY(pdf_field_inherited_value(r, field, "V", &value));
    return pdf_signature_list_find(c->revisions->all_signatures, r, &value, out);
}

/* Sets *out if the PDF widget is a signature field that holds a later signature, or that is blank
 * and had no text before. A copy of an earlier signature does not qualify, because its image could
 * cover the page's content. */
static enum gz_err is_harmless_signature_field(const struct page_revision_comparison *c,
                                               struct bytes                           widget,
                                               enum pdf_annotation_tampering_risk     old_severity,
                                               bool                                  *out)
{
    const struct pdf_signature_place  *signature;
    struct pdf_revision               *r = c->same->now;
    struct pdf_value                   type;
    struct bytes                       field;
    enum pdf_annotation_tampering_risk ink;
    *out = false;
    TRY(find_field_of_widget(r, widget, c->number, &field));
    TRY(pdf_field_inherited_value(r, field, "FT", &type));
    if (!pdf_name_is(&type, "Sig")) return GZ_OK;
    TRY(find_signature_of_field(c, r, field, &signature));
    *out = signature != NULL && signature->gap >= c->revisions->signature->end;
    if (*out || old_severity == PDF_INK_PRINT) return GZ_OK;
    TRY(pdf_annotation_rate_tampering_risk(r, widget, &ink));
    *out = ink == PDF_INK_NONE;
    return GZ_OK;
}

static enum gz_err record_widget_change_unless_harmless(
    const struct page_revision_comparison *c, struct bytes widget,
    enum pdf_annotation_tampering_risk old_severity)
{
    bool is_fine;
    TRY(is_harmless_signature_field(c, widget, old_severity, &is_fine));
    if (!is_fine) pdf_changes_add(c->out, PDF_CHANGE_FIELD, c->page);
    return GZ_OK;
}

/* Compares a signature field's appearance and signature in two revisions of a PDF. The signatures
 * are compared only by file position, because the signed bytes there cannot have changed. */
static enum gz_err compare_signature_fields(const struct page_revision_comparison *c,
                                            struct bytes old, struct bytes now)
{
    static const char *const shown[] = {"AP", "AS", "F"};
    struct pdf_value         a, b;
    for (size_t i = 0; i < COUNT_OF(shown); i++)
        TRY(pdf_compare_dict_entry(c->same, old, now, shown[i]));
    TRY(pdf_field_inherited_value(c->same->old, old, "V", &a));
    TRY(pdf_field_inherited_value(c->same->now, now, "V", &b));
    if (a.type == PDF_NOTHING) return b.type == PDF_NOTHING ? GZ_OK : GZ_MISMATCH;
    const bool is_same = a.type == PDF_REFERENCE && a.number == b.number &&
                         pdf_object_has_same_location(c->same->old, c->same->now, a.number);
    return is_same || (a.text.n > 0 && a.text.p == b.text.p) ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err read_form_field_flags(struct pdf_revision *r, struct bytes field, uint32_t *out)
{
    struct pdf_value  v;
    struct pdf_object o;
    *out = 0;
    TRY(pdf_field_inherited_value(r, field, "Ff", &v));
    TRY(pdf_revision_resolve_reference(r, &v, &o));
    (void)pdf_value_to_u32(&o.value, out);
    return GZ_OK;
}

/* Compares what a field displays: its appearance, its state, and all entries from which a viewer
 * would redraw it. */
static enum gz_err compare_field_appearance(const struct page_revision_comparison *c,
                                            struct bytes old, struct bytes now)
{
    static const char *const own[] = {"AP", "AS", "F", "MK"};
    static const char *const inherited[] = {"V", "RV", "I", "DA", "Q", "FT", "MaxLen", "Opt"};
    struct pdf_value         a, b;
    uint32_t                 before, after;
    for (size_t i = 0; i < COUNT_OF(own); i++)
        TRY(pdf_compare_dict_entry(c->same, old, now, own[i]));
    for (size_t i = 0; i < COUNT_OF(inherited); i++) {
        TRY(pdf_field_inherited_value(c->same->old, old, inherited[i], &a));
        TRY(pdf_field_inherited_value(c->same->now, now, inherited[i], &b));
        TRY(pdf_compare_values(c->same, &a, &b));
    }
    TRY(read_form_field_flags(c->same->old, old, &before));
    TRY(read_form_field_flags(c->same->now, now, &after));
    return (before | FLAGS_UNSEEN) == (after | FLAGS_UNSEEN) ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err field_has_value(struct pdf_revision *r, struct bytes field, bool *out)
{
    struct pdf_value  v;
    struct pdf_object value;
    TRY(pdf_field_inherited_value(r, field, "V", &v));
    TRY(pdf_revision_resolve_reference(r, &v, &value));
    *out = value.value.type != PDF_NOTHING && !pdf_name_is(&value.value, "Off") &&
           !pdf_string_is_blank(&value.value);
    return GZ_OK;
}

/* Sets *out if a form widget displays content, such as text, a tick or a button's image. The
 * field's value is ignored, because viewers draw the stored appearance. Lines and fills alone count
 * as an empty field's frame. */
static enum gz_err widget_shows_content(struct pdf_revision *r, struct bytes widget, bool *out)
{
    struct pdf_object                  appearance, normal, state, icon;
    enum pdf_annotation_tampering_risk ink;
    TRY(pdf_revision_dict_get(r, widget, "AP", &appearance));
    TRY(pdf_revision_dict_get(r, appearance.value.text, "N", &normal));
    TRY(pdf_revision_dict_get(r, widget, "AS", &state));
    *out = state.value.type == PDF_NAME && !pdf_name_is(&state.value, "Off");
    if (!normal.is_stream) return GZ_OK;
    TRY(pdf_annotation_rate_tampering_risk(r, widget, &ink));
    TRY(pdf_revision_dict_get(r, widget, "MK", &appearance));
    TRY(pdf_revision_dict_get(r, appearance.value.text, "I", &icon));
    *out = ink == PDF_INK_PRINT || icon.is_stream;
    return GZ_OK;
}

/* Sets *out if the field is a list box, whose appearance shows its options even without a value. */
static enum gz_err is_list_box_field(struct pdf_revision *r, struct bytes field, bool *out)
{
    struct pdf_value type;
    uint32_t         flags;
    TRY(pdf_field_inherited_value(r, field, "FT", &type));
    TRY(read_form_field_flags(r, field, &flags));
    *out = pdf_name_is(&type, "Ch") && (flags & FLAG_COMBO) == 0;
    return GZ_OK;
}

/* Reports a change to the signed PDF if a form field has no value but still displays text. That
 * text vanishes when a viewer redraws the field. Buttons are exempt, since they are not redrawn
 * from a value. */
static enum gz_err record_change_if_redraw_erases_text(const struct page_revision_comparison *c,
                                                       struct bytes old_field)
{
    struct pdf_value type;
    bool             is_filled;
    TRY(pdf_field_inherited_value(c->same->old, old_field, "FT", &type));
    TRY(widget_shows_content(c->same->old, old_field, &is_filled));
    if (is_filled && !pdf_name_is(&type, "Btn"))
        pdf_changes_add(c->out, PDF_CHANGE_REFILLED, c->page);
    return GZ_OK;
}

/* Compares an ordinary form field. A read-only field counts as already filled in. */
static enum gz_err compare_form_field_revisions(const struct page_revision_comparison *c,
                                                struct bytes old, struct bytes now)
{
    bool     has_value, is_locked, is_list;
    uint32_t flags;
    TRY(field_has_value(c->same->old, old, &has_value));
    TRY(read_form_field_flags(c->same->old, old, &flags));
    bool is_filled = has_value || (flags & FLAG_READ_ONLY) != 0;
    c->revisions->has_filled_field |= is_filled;
    const enum gz_err e = compare_field_appearance(c, old, now);
    if (e != GZ_OK && e != GZ_MISMATCH) return e;
    TRY(is_list_box_field(c->same->old, old, &is_list));
    if (e == GZ_OK)
        return c->revisions->is_redrawn && !has_value && !is_list
                   ? record_change_if_redraw_erases_text(c, old)
                   : e;
    TRY(pdf_permission_locks_field(&c->revisions->permission, c->same->old, old, &is_locked));
    if (!is_filled && !is_list) TRY(widget_shows_content(c->same->old, old, &is_filled));
    pdf_changes_add(c->out,
                    is_locked   ? PDF_CHANGE_LOCKED
                    : is_filled ? PDF_CHANGE_REFILLED
                                : PDF_CHANGE_FORM,
                    c->page);
    return GZ_OK;
}

/* For a signature field that was empty in the signed PDF, reports any later change that is not
 * harmless, such as the removal of text that the field displayed. */
static enum gz_err record_change_to_empty_signature_field(const struct page_revision_comparison *c,
                                                          struct bytes old, struct bytes now)
{
    enum pdf_annotation_tampering_risk before;
    TRY(pdf_annotation_rate_tampering_risk(c->same->old, old, &before));
    return record_widget_change_unless_harmless(c, now, before);
}

/* Detects that the examined signature was replaced by a later one in the same form field, and
 * records which signature replaced it. */
static enum gz_err record_if_signature_was_replaced(const struct page_revision_comparison *c,
                                                    struct bytes old, struct bytes now)
{
    const struct pdf_signature_place *before, *after;
    TRY(find_signature_of_field(c, c->same->old, old, &before));
    TRY(find_signature_of_field(c, c->same->now, now, &after));
    if (before == c->revisions->signature && after != NULL && after->gap >= before->end)
        c->out->successor = (uint32_t)(after - c->revisions->all_signatures->list) + 1;
    return GZ_OK;
}

static enum gz_err compare_widget_revisions(const struct page_revision_comparison *c,
                                            struct bytes old, struct bytes now)
{
    static const char *const filled[] = {"AP",   "AS", "V",  "F",      "DA", "Q",  "Ff",
                                         "Type", "MK", "P",  "Parent", "M",  "NM", "DV",
                                         "Kids", "I",  "TI", "RV",     NULL};
    struct pdf_value         type, value;
    const enum gz_err        moved = pdf_compare_dicts_except(c->same, old, now, filled);
    if (moved == GZ_MISMATCH) pdf_changes_add(c->out, PDF_CHANGE_FIELD, c->page);
    if (moved != GZ_OK) return moved == GZ_MISMATCH ? GZ_OK : moved;
    TRY(pdf_field_inherited_value(c->same->old, old, "FT", &type));
    TRY(pdf_field_inherited_value(c->same->old, old, "V", &value));
    if (!pdf_name_is(&type, "Sig")) return compare_form_field_revisions(c, old, now);
    const enum gz_err e = compare_signature_fields(c, old, now);
    if (e != GZ_MISMATCH) return e;
    if (value.type == PDF_NOTHING) return record_change_to_empty_signature_field(c, old, now);
    pdf_changes_add(c->out, PDF_CHANGE_SEAL, c->page);
    return record_if_signature_was_replaced(c, old, now);
}

/* --- Comparing annotations of any type -------------------------------------------------------- */

/* Compares an annotation that is in both revisions. If it changed, both versions are examined: the
 * old one may have shown text that is now gone, and the new one may hide text. */
static enum gz_err compare_annotation_revisions(const struct page_revision_comparison *c,
                                                struct bytes old, struct bytes now)
{
    static const char *const unseen[] = {"M", "NM", "P", "Parent", "Popup", "StructParent", NULL};
    bool                     was_widget;
    TRY(is_widget(c->same->old, old, &was_widget));
    if (was_widget) return compare_widget_revisions(c, old, now);
    const enum gz_err e = pdf_compare_dicts_except(c->same, old, now, unseen);
    if (e != GZ_MISMATCH) return e;
    TRY(record_annotation_change(c, c->same->old, old));
    return record_annotation_change(c, c->same->now, now);
}

static enum gz_err record_added_annotation(const struct page_revision_comparison *c,
                                           struct bytes                           now)
{
    bool is_field;
    TRY(is_widget(c->same->now, now, &is_field));
    return is_field ? record_widget_change_unless_harmless(c, now, PDF_INK_NONE)
                    : record_annotation_change(c, c->same->now, now);
}

/* Records a removed annotation. The removal is serious if the annotation could have hidden
 * something. */
static enum gz_err record_removed_annotation(const struct page_revision_comparison *c,
                                             struct bytes                           old)
{
    bool was_widget;
    TRY(is_widget(c->same->old, old, &was_widget));
    if (!was_widget) return record_annotation_change(c, c->same->old, old);
    pdf_changes_add(c->out, PDF_CHANGE_FIELD, c->page);
    return GZ_OK;
}

enum gz_err pdf_annotations_compare(struct pdf_revision_comparison *revisions, struct bytes old,
                                    struct bytes now, uint32_t page)
{
    DEFER(annotations_fini) struct pdf_annotation_list a = {0}, b = {0};
    struct page_revision_comparison c = {revisions, &revisions->same, revisions->out, page, 0};
    TRY(list_annotations(revisions->same.old, old, &a));
    TRY(list_annotations(revisions->same.now, now, &b));
    for (size_t i = 0, k = 0; i < a.n || k < b.n;) {
        const uint64_t x = i < a.n ? a.list[i].number : UINT64_MAX;
        const uint64_t y = k < b.n ? b.list[k].number : UINT64_MAX;
        c.number = k < b.n ? b.list[k].number : 0;
        if (x == y)
            TRY(compare_annotation_revisions(&c, a.list[i].dictionary, b.list[k].dictionary));
        if (x < y) TRY(record_removed_annotation(&c, a.list[i].dictionary));
        if (x > y) TRY(record_added_annotation(&c, b.list[k].dictionary));
        i += x <= y;
        k += x >= y;
    }
    return GZ_OK;
}
