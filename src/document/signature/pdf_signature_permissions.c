#include "document/signature/pdf_signature_permissions.h"

enum { FIELD_DEPTH_MAX = 32, PERMITTED_BY_DEFAULT = 2 };

/* --- Looking up a form field's inherited entries and full name -------------------------------- */

enum gz_err pdf_field_inherited_value(struct pdf_revision *r, struct bytes field, const char *key,
                                      struct pdf_value *out)
{
    for (unsigned depth = 0; depth < FIELD_DEPTH_MAX; depth++) {
        struct pdf_object parent;
        struct pdf_value  name;
        TRY(pdf_file_count_bytes_against_parse_limit(r->file, field));
        TRY(pdf_dict_get(field, key, out));
        if (out->type != PDF_NOTHING) return GZ_OK;
        TRY(pdf_dict_get(field, "T", &name));
        if (name.type != PDF_NOTHING && strcmp(key, "V") == 0) return GZ_OK;
        TRY(pdf_revision_dict_get(r, field, "Parent", &parent));
        if (parent.value.type != PDF_DICTIONARY) return GZ_OK;
        field = parent.value.text;
    }
    return GZ_LIMIT;
}

/* Appends a field's fully qualified name, such as "form.amount", in UTF-16BE. */
static enum gz_err append_qualified_field_name(struct pdf_revision *r, struct bytes field,
                                               unsigned depth, struct buf *out)
{
    struct pdf_object parent, name;
    if (depth == FIELD_DEPTH_MAX) return GZ_LIMIT;
    TRY(pdf_revision_dict_get(r, field, "Parent", &parent));
    if (parent.value.type == PDF_DICTIONARY)
        TRY(append_qualified_field_name(r, parent.value.text, depth + 1, out));
    TRY(pdf_revision_dict_get(r, field, "T", &name));
    if (name.value.type == PDF_STRING && out->n > 0) TRY(buf_add(out, BYTES_LIT("\0.")));
    return pdf_string_to_utf16(&name.value, out);
}

/* Sets *out if `fields` lists `name` or one of its ancestors. */
static enum gz_err is_field_or_ancestor_listed(struct bytes fields, struct bytes name, bool *out)
{
    struct pdf_value v;
    size_t           at = 0;
    enum gz_err      e;
    *out = false;
    while (!*out && (e = pdf_parse_next_value(fields, &at, &v)) == GZ_OK) {
        DEFER(buf_fini) struct buf listed = {0};
        TRY(pdf_string_to_utf16(&v, &listed));
        *out = bytes_eq(buf_bytes(&listed), name);
        TRY(buf_add(&listed, BYTES_LIT("\0.")));
        *out |= bytes_starts(name, buf_bytes(&listed));
    }
    return *out || e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err pdf_permission_locks_field(const struct pdf_signature_permissions *p,
                                       struct pdf_revision *r, struct bytes field, bool *out)
{
    DEFER(buf_fini) struct buf name = {0};
    *out = p->lock == PDF_LOCK_ALL;
    if (p->lock == PDF_LOCK_ALL || p->lock == PDF_LOCK_NONE) return GZ_OK;
    TRY(pdf_file_count_bytes_against_parse_limit(r->file, p->fields));
    TRY(append_qualified_field_name(r, field, 0, &name));
    TRY(is_field_or_ancestor_listed(p->fields, buf_bytes(&name), out));
    *out = *out == (p->lock == PDF_LOCK_LISTED);
    return GZ_OK;
}

/* --- Reading which changes a signature permits ------------------------------------------------ */

/* Finds the signature's /TransformParams for `method`. The result is PDF_NOTHING if there are
 * none. */
static enum gz_err find_transform_parameters(struct pdf_revision *r, struct bytes signature,
                                             const char *method, struct pdf_object *out)
{
    struct pdf_object references, reference, name;
    struct pdf_value  v;
    size_t            at = 0;
    enum gz_err       e;
    *out = (struct pdf_object){0};
    TRY(pdf_revision_dict_get(r, signature, "Reference", &references));
    if (references.value.type != PDF_ARRAY) return GZ_OK;
    while ((e = pdf_parse_next_value(references.value.text, &at, &v)) == GZ_OK) {
        TRY(pdf_revision_resolve_reference(r, &v, &reference));
        if (reference.value.type != PDF_DICTIONARY) return GZ_MALFORMED;
        TRY(pdf_revision_dict_get(r, reference.value.text, "TransformMethod", &name));
        if (!pdf_name_is(&name.value, method)) continue;
        return pdf_revision_dict_get(r, reference.value.text, "TransformParams", out);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err read_docmdp_permission_level(struct pdf_revision *r, struct bytes catalog,
                                                uint32_t *out)
{
    struct pdf_object permissions, signature = {0}, parameters, p;
    TRY(pdf_revision_dict_get(r, catalog, "Perms", &permissions));
    if (permissions.value.type == PDF_DICTIONARY)
        TRY(pdf_revision_dict_get(r, permissions.value.text, "DocMDP", &signature));
    if (signature.value.type != PDF_DICTIONARY) return GZ_OK;
    *out = PERMITTED_BY_DEFAULT;
    TRY(find_transform_parameters(r, signature.value.text, "DocMDP", &parameters));
    if (parameters.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(pdf_revision_dict_get(r, parameters.value.text, "P", &p));
    return p.value.type == PDF_NOTHING || pdf_value_to_u32(&p.value, out) ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err read_locked_form_fields(struct pdf_revision *r, size_t at,
                                           struct pdf_signature_permissions *out)
{
    struct pdf_object signature, parameters, action, fields;
    TRY(pdf_revision_read_object_at_offset(r, at, &signature));
    if (signature.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(find_transform_parameters(r, signature.value.text, "FieldMDP", &parameters));
    if (parameters.value.type != PDF_DICTIONARY) return GZ_OK;
    TRY(pdf_revision_dict_get(r, parameters.value.text, "Action", &action));
    TRY(pdf_revision_dict_get(r, parameters.value.text, "Fields", &fields));
    out->lock = pdf_name_is(&action.value, "Include")   ? PDF_LOCK_LISTED
                : pdf_name_is(&action.value, "Exclude") ? PDF_LOCK_OTHERS
                                                        : PDF_LOCK_ALL;
    if (fields.value.type == PDF_ARRAY) out->fields = fields.value.text;
    return GZ_OK;
}

enum gz_err pdf_permission_read(struct pdf_revision *r, struct bytes catalog,
                                size_t signature_offset, struct pdf_signature_permissions *out)
{
    *out = (struct pdf_signature_permissions){0};
    TRY(read_docmdp_permission_level(r, catalog, &out->docmdp_level));
    return read_locked_form_fields(r, signature_offset, out);
}
