/* Reads which later changes a signature permits (ISO 32000-2, 12.8.2). DocMDP restricts the whole
 * file, and FieldMDP locks form fields. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

struct pdf_signature_permissions {
    /* The changes permitted after signing (DocMDP): 1 none, 2 form filling and signing, 3 also
     * annotations. 0 if there is no restriction. */
    uint32_t docmdp_level;
    enum { PDF_LOCK_NONE, PDF_LOCK_ALL, PDF_LOCK_LISTED, PDF_LOCK_OTHERS } lock;
    /* The form fields that the signature's FieldMDP lock names, as the contents of a PDF array. */
    struct bytes fields;
};
/* Reads the permissions from a signed revision. `signature_offset` is the file offset of the
 * signature's /Contents string. */
enum gz_err pdf_permission_read(struct pdf_revision *r, struct bytes catalog,
                                size_t signature_offset, struct pdf_signature_permissions *out);
/* Sets *out if the signature locks `field`, which is the dictionary of a field or of its widget. */
enum gz_err pdf_permission_locks_field(const struct pdf_signature_permissions *p,
                                       struct pdf_revision *r, struct bytes field, bool *out);
/* Looks up `key` in a PDF form field, or else in its parent fields. The value (/V) is not inherited
 * past a field that has a name. Indirect references are returned unresolved. */
enum gz_err pdf_field_inherited_value(struct pdf_revision *r, struct bytes field, const char *key,
                                      struct pdf_value *out);
