#include "document/signature/pdf_changes_after_signing.h"

#include "document/signature/pdf_annotation_changes.h"
#include "document/signature/pdf_page_list.h"

static const struct {
    enum pdf_change_severity level;
    const char              *description;
} changes[] = {
#define PDF_CHANGE_ROW(name, level, words) [PDF_CHANGE_##name] = {PDF_LEVEL_##level, words},
    PDF_CHANGE_TABLE(PDF_CHANGE_ROW)
#undef PDF_CHANGE_ROW
};

/* --- recording and describing changes --------------------------------------------------------- */

void pdf_changes_add(struct pdf_changes *c, enum pdf_change_kind kind, uint32_t page)
{
    const uint32_t n = c->by_kind[kind].n;
    if (n > 0 && n <= PDF_CHANGE_PAGES_MAX && c->by_kind[kind].pages[n - 1] == page) return;
    if (n < PDF_CHANGE_PAGES_MAX) c->by_kind[kind].pages[n] = page;
    c->by_kind[kind].n++;
}

enum pdf_change_severity pdf_changes_highest_severity(const struct pdf_changes *c)
{
    enum pdf_change_severity worst = PDF_LEVEL_NONE;
    for (size_t i = 0; i < PDF_CHANGE_KINDS; i++)
        if (c->by_kind[i].n > 0 && changes[i].level > worst) worst = changes[i].level;
    return worst;
}

static enum gz_err describe_page_numbers(const uint32_t *pages, uint32_t n, struct buf *out)
{
    const uint32_t shown = n < PDF_CHANGE_PAGES_MAX ? n : PDF_CHANGE_PAGES_MAX;
    TRY(buf_add_str(out, "第"));
    for (uint32_t i = 0; i < shown; i++)
        TRY(buf_addf(out, "%s%u", i == 0 ? " " : "、", (unsigned)pages[i]));
    return shown < n ? buf_addf(out, " 等共 %u 页", (unsigned)n) : buf_add_str(out, " 页");
}

enum gz_err pdf_changes_describe(const struct pdf_changes *c, struct buf *out)
{
    const bool   is_changed = pdf_changes_highest_severity(c) == PDF_LEVEL_CHANGED;
    const size_t from = out->n;
    for (size_t i = 0; i < PDF_CHANGE_KINDS; i++) {
        const char *description = changes[i].description;
        if (c->by_kind[i].n == 0 || (changes[i].level == PDF_LEVEL_CHANGED) != is_changed) continue;
        if (out->n > from) TRY(buf_add_str(out, "，"));
        if (description[0] == '%')
            TRY(describe_page_numbers(c->by_kind[i].pages, c->by_kind[i].n, out));
        TRY(buf_add_str(out, description[0] == '%' ? description + 2 : description));
    }
    return GZ_OK;
}

/* --- Comparing the pages of the signed revision and the final file ---------------------------- */

static void revision_comparison_fini(struct pdf_revision_comparison *c)
{
    pdf_deep_comparison_fini(&c->same);
}

static enum gz_err record_change_if_mismatch(struct pdf_revision_comparison *c, enum gz_err e,
                                             enum pdf_change_kind kind, uint32_t page)
{
    if (e == GZ_MISMATCH) pdf_changes_add(c->out, kind, page);
    return e == GZ_MISMATCH ? GZ_OK : e;
}

static enum gz_err compare_page(struct pdf_revision_comparison *c, const struct pdf_page *old,
                                const struct pdf_page *now, uint32_t page)
{
    /* The keys of a page dictionary that the key-by-key comparison skips. Resources, MediaBox,
     * CropBox and Rotate are compared separately because they can be inherited. Contents and Annots
     * also have their own comparison. The other keys do not affect what the page shows. */
    static const char *const apart[] = {
        "Resources", "MediaBox",     "CropBox",   "Rotate", "Contents",      "Annots", "Parent",
        "Metadata",  "LastModified", "PieceInfo", "Tabs",   "StructParents", "Thumb",  NULL};
    struct pdf_object a, b;
    TRY(pdf_revision_read_object(c->same.old, old->object_number, &a));
    TRY(pdf_revision_read_object(c->same.now, now->object_number, &b));
    enum gz_err e = pdf_compare_dict_entry(&c->same, a.value.text, b.value.text, "Contents");
    TRY(record_change_if_mismatch(c, e, PDF_CHANGE_CONTENT, page));
    for (size_t i = 0; i < PDF_INHERITED; i++) {
        e = pdf_compare_values(&c->same, &old->inherited[i], &now->inherited[i]);
        TRY(record_change_if_mismatch(c, e, i == 0 ? PDF_CHANGE_RESOURCES : PDF_CHANGE_FRAME,
                                      page));
    }
    e = pdf_compare_dicts_except(&c->same, a.value.text, b.value.text, apart);
    return record_change_if_mismatch(c, e, PDF_CHANGE_FRAME, page);
}

static enum gz_err compare_annotations(struct pdf_revision_comparison *c,
                                       const struct pdf_page *old, const struct pdf_page *now,
                                       uint32_t page)
{
    struct pdf_object a, b;
    TRY(pdf_revision_read_object(c->same.old, old->object_number, &a));
    TRY(pdf_revision_read_object(c->same.now, now->object_number, &b));
    return pdf_annotations_compare(c, a.value.text, b.value.text, page);
}

/* Compares the pages one by one. If the page count differs, that alone is reported and the pages
 * are not matched up. */
static enum gz_err compare_pages(struct pdf_revision_comparison *c, struct pdf_page_list *old,
                                 struct pdf_page_list *now)
{
    if (old->n != now->n) {
        pdf_changes_add(c->out, PDF_CHANGE_PAGES, 0);
        return GZ_OK;
    }
    for (uint32_t i = 0; i < old->n; i++)
        pdf_assume_objects_equal(&c->same, old->list[i].object_number, now->list[i].object_number);
    for (uint32_t i = 0; i < old->n; i++) TRY(compare_page(c, &old->list[i], &now->list[i], i + 1));
    for (uint32_t i = 0; i < old->n; i++)
        TRY(compare_annotations(c, &old->list[i], &now->list[i], i + 1));
    return GZ_OK;
}

/* --- Comparing document-wide PDF objects, such as the catalog and the form -------------------- */

/* Checks that each font of the interactive form is unchanged. Adding fonts is allowed. */
static enum gz_err compare_fonts(struct pdf_revision_comparison *c, struct bytes old,
                                 struct bytes now)
{
    struct pdf_object a, b;
    struct pdf_value  name, font, other;
    size_t            at = 0;
    enum gz_err       e;
    TRY(pdf_revision_dict_get(c->same.old, old, "DR", &a));
    TRY(pdf_revision_dict_get(c->same.now, now, "DR", &b));
    TRY(pdf_revision_dict_get(c->same.old, a.value.text, "Font", &a));
    TRY(pdf_revision_dict_get(c->same.now, b.value.text, "Font", &b));
    while ((e = pdf_dict_next_entry(a.value.text, &at, &name, &font)) == GZ_OK) {
        TRY(pdf_find_key_in_new_dict(&c->same, b.value.text, &name, &other));
        TRY(pdf_compare_values(&c->same, &font, &other));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Compares the form's default fonts and styles, which viewers use if they redraw filled fields
 * instead of using the signed appearance. */
static enum gz_err compare_default_form_styles(struct pdf_revision_comparison *c, struct bytes old,
                                               struct bytes now)
{
    struct pdf_value style;
    TRY(pdf_dict_get(old, "DA", &style));
    enum gz_err e = compare_fonts(c, old, now);
    if (e == GZ_OK && style.type != PDF_NOTHING)
        e = pdf_compare_dict_entry(&c->same, old, now, "DA");
    if (e == GZ_OK) e = pdf_compare_dict_entry(&c->same, old, now, "Q");
    TRY(record_change_if_mismatch(c, e, PDF_CHANGE_STYLE, 0));
    if (c->is_redrawn) pdf_changes_add(c->out, PDF_CHANGE_REDRAWN, 0);
    return GZ_OK;
}

static enum gz_err compare_catalogs(struct pdf_revision_comparison *c, struct bytes old,
                                    struct bytes now)
{
    /* The keys of the PDF's catalog that the key-by-key comparison skips. They are compared
     * separately or are invisible, such as validation data, metadata and accessibility tags. */
    static const char *const apart[] = {
        "Pages", "AcroForm", "DSS",  "Extensions", "Version", "StructTreeRoot", "Perms", "Metadata",
        "Type",  "MarkInfo", "Lang", "PieceInfo",  NULL};
    static const char *const fields[] = {"Fields",          "DR",       "DA", "Q",
                                         "NeedAppearances", "SigFlags", "CO", NULL};
    struct pdf_object        a, b;
    enum gz_err              e = pdf_compare_dicts_except(&c->same, old, now, apart);
    TRY(record_change_if_mismatch(c, e, PDF_CHANGE_CATALOG, 0));
    TRY(pdf_revision_dict_get(c->same.old, old, "AcroForm", &a));
    TRY(pdf_revision_dict_get(c->same.now, now, "AcroForm", &b));
    e = pdf_compare_dicts_except(&c->same, a.value.text, b.value.text, fields);
    TRY(record_change_if_mismatch(c, e, PDF_CHANGE_CATALOG, 0));
    return c->has_filled_field ? compare_default_form_styles(c, a.value.text, b.value.text) : GZ_OK;
}

static enum gz_err read_need_appearances_flag(struct pdf_revision *r, struct bytes catalog,
                                              bool *out)
{
    struct pdf_object form, needs;
    TRY(pdf_revision_dict_get(r, catalog, "AcroForm", &form));
    TRY(pdf_revision_dict_get(r, form.value.text, "NeedAppearances", &needs));
    *out = bytes_eq(needs.value.text, BYTES_LIT("true"));
    return GZ_OK;
}

static enum gz_err check_if_viewers_now_redraw_fields(struct pdf_revision_comparison *c,
                                                      struct bytes                    old_catalog,
                                                      struct bytes                    new_catalog)
{
    bool before, after;
    TRY(read_need_appearances_flag(c->same.old, old_catalog, &before));
    TRY(read_need_appearances_flag(c->same.now, new_catalog, &after));
    c->is_redrawn = after && !before;
    return GZ_OK;
}

static enum gz_err read_catalog(struct pdf_revision *r, struct bytes *out)
{
    struct pdf_object root;
    TRY(pdf_revision_dict_get(r, r->trailer, "Root", &root));
    if (root.value.type != PDF_DICTIONARY) return GZ_MALFORMED;
    *out = root.value.text;
    return GZ_OK;
}

static enum gz_err compare_revisions(struct pdf_revision_comparison *c)
{
    DEFER(pdf_page_list_fini) struct pdf_page_list old = {0}, now = {0};
    struct bytes      a = c->same.old->trailer, b = c->same.now->trailer;
    /* If the encryption changed, equal bytes no longer mean equal content, so nothing can be
     * compared. */
    const enum gz_err e = pdf_compare_dict_entry(&c->same, a, b, "Encrypt");
    if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_MALFORMED : e;
    TRY(read_catalog(c->same.old, &a));
    TRY(read_catalog(c->same.now, &b));
    TRY(pdf_permission_read(c->same.old, a, c->signature->gap, &c->permission));
    c->out->docmdp_level = c->permission.docmdp_level;
    TRY(pdf_page_list_read(c->same.old, a, &old));
    TRY(pdf_page_list_read(c->same.now, b, &now));
    TRY(check_if_viewers_now_redraw_fields(c, a, b));
    TRY(compare_pages(c, &old, &now));
    return compare_catalogs(c, a, b);
}

static bool contains_substring(struct bytes text, const char *substring)
{
    return text.n > 0 && memmem(text.p, text.n, substring, strlen(substring)) != NULL;
}

bool pdf_changes_possible(struct bytes added)
{
    return contains_substring(added, "obj") || contains_substring(added, "startxref");
}

enum gz_err pdf_changes_after_signature(struct pdf_file                 *f,
                                        const struct pdf_signature_list *signatures,
                                        unsigned signature_index, struct pdf_changes *out)
{
    return pdf_changes_since_revision(f, signatures, &signatures->list[signature_index], out);
}

enum gz_err pdf_changes_since_revision(struct pdf_file *f, const struct pdf_signature_list *all,
                                       const struct pdf_signature_place *since,
                                       struct pdf_changes               *out)
{
    DEFER(pdf_revision_close) struct pdf_revision                  old = {0}, now = {0};
    DEFER(revision_comparison_fini) struct pdf_revision_comparison c = {
        .signature = since, .all_signatures = all, .out = out};
    const size_t       signed_size = c.signature->end;
    const struct bytes added = bytes_slice(f->bytes, signed_size, f->bytes.n);
    *out = (struct pdf_changes){0};
    if (!pdf_changes_possible(added)) return GZ_OK;
    TRY(pdf_revision_open(f, f->bytes.n, &now));
    /* Report appended objects that no cross-reference lists. Some viewers scan the file for such
     * objects and display them. */
    if ((contains_substring(added, "obj") && now.newest_xref_offset < signed_size) ||
        contains_substring(bytes_slice(f->bytes, now.end, f->bytes.n), "obj"))
        pdf_changes_add(out, PDF_CHANGE_STRAY, 0);
    TRY(pdf_revision_open(f, signed_size, &old));
    TRY(pdf_deep_comparison_init(&old, &now, &c.same));
    return compare_revisions(&c);
}
