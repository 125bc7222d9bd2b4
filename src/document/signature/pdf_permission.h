/* What signatures allow to be changed after them (ISO 32000-2, 12.8.2): DocMDP of a certification
 * for the whole file, FieldMDP for the fields that a signature locks. */
#pragma once
#include "document/signature/pdf_revision.h"

struct pdf_permission {
    uint32_t permitted; /* 1 nothing, 2 forms and signatures, 3 notes too; 0: nobody restricts it */
    enum { PDF_LOCK_NONE, PDF_LOCK_ALL, PDF_LOCK_LISTED, PDF_LOCK_OTHERS } lock;
    struct bytes fields; /* that are listed: strings, as in an array */
};
/* As it stands in a signed revision; signature is where the own string of the signature begins. */
enum gz_err pdf_permission_read(struct pdf_revision *r, struct bytes catalog, size_t signature,
                                struct pdf_permission *out);
/* Whether the signature locks the field that this dictionary is, or is shown by. */
enum gz_err pdf_permission_locks(const struct pdf_permission *p, struct pdf_revision *r,
                                 struct bytes field, bool *out);
/* What a field, or the one that a widget belongs to, has under a key or inherits: a value (V) is of
 * the nearest with a name. References are not followed. */
enum gz_err pdf_field_member(struct pdf_revision *r, struct bytes field, const char *key,
                             struct pdf_value *out);
