/* The table of an operative part's fields. One row puts a plain member into the form, the court's
 * file and the bank's record. The file's schema (`Operative` in data/api/court.openapi.json) and
 * the record's kind (data/kinds/case.judgment.yaml) must name it too. */
#pragma once
#include "app/form_field.h"
#include "litigation/judged/operative_part.h"

enum { OPERATIVE_FIELDS_MAX = 64 };
/* Stands in a row of `periods` for a first day or base that the paper does not name. */
#define OPERATIVE_AS_CONTRACT "合同"

enum operative_member_type {
    MEMBER_NONE, /* The form's reader converts the field itself. */
    MEMBER_FEN,
    MEMBER_DAY,
    MEMBER_COUNT,
    MEMBER_CHOICE,
    MEMBER_FLAG,
    MEMBER_TEXT,
    MEMBER_DATED_SUMS
};
/* Where the form shows a field. Fields without a section are declared separately, if at all. */
enum operative_section {
    SECTION_NONE,
    SECTION_SUMS,
    SECTION_JUDGMENT,
    SECTION_INTEREST,
    SECTION_SETTLEMENT,
    SECTION_COLLATERAL,
    SECTION_SURETIES
};
/* A member is unset while it has its value from operative_part_make_empty. */
enum operative_presence { WRITTEN_IF_SET, WRITTEN_ALWAYS, REQUIRED_IN_FILE };

struct operative_part_field {
    enum operative_member_type type;
    size_t                     offset;
    const char                *path; /* in the court's file; NULL if it has no such plain member */
    enum operative_presence    presence;
    enum operative_section     section;
    struct form_field
        form; /* Its key also names the record's field; NULL if only the file has it. */
    const char *const *labels; /* of a choice's values, or of a flag's false and true */
};
extern const struct operative_part_fields {
    const struct operative_part_field *all; /* in the order of the form */
    size_t                             n;
} operative_part_fields;

static inline bool operative_part_field_is_recorded(const struct operative_part_field *f)
{
    return f->type != MEMBER_NONE && f->form.key != NULL;
}

/* Returns the member's value, or the length of a text or list. */
int64_t operative_part_field_number(const struct operative_part_field *f,
                                    const struct operative_part       *p);

/* The form's answers and the bank's record share one format, in which numbers are texts. */
enum operative_format { OPERATIVE_AS_FILE, OPERATIVE_AS_ANSWERS };
/* Adds the plain members to `json`, which it takes over and returns. NULL: out of memory. */
json_t *operative_part_fields_encode(const struct operative_part *p, enum operative_format format,
                                     json_t *json);
/* Sets the plain members that `json` has; p->document_kind must be set. Texts are borrowed. Returns
 * false if one is invalid, or if a file lacks a required one. */
bool    operative_part_fields_decode(const json_t *json, enum operative_format format,
                                     struct memory_pool *pool, struct operative_part *p);
