/* The web forms in which the settings for suits are shown and changed. Each field is identified by
 * its JSON path in a settings row. A suit's JSON uses the same paths, except for "terms" and
 * "account". */
#pragma once
#include <jansson.h>

#include "app/form/input_form.h"
#include "base/time.h"

#define SETTING_UNSET "不设" /* the choice that removes a value */

enum setting_type {
    SETTING_TEXT,
    SETTING_LONG,
    SETTING_CHOICE,
    SETTING_TRUTH, /* a boolean shown as two choices, of which the first means true */
    SETTING_COURT,
    SETTING_FORM, /* the version of the template for the statement of claim */
    SETTING_PHONE,
    SETTING_EMAIL,
    SETTING_ID_NUMBER,
    SETTING_CREDIT_CODE,
    SETTING_DAYS,
    SETTING_ACCOUNT,
};
enum setting_requirement {
    SETTING_REQUIRED,
    SETTING_OPTIONAL,
    /* The fields of one group, such as a bank account, must be all filled in or all empty. */
    SETTING_TOGETHER,
};
struct setting_field {
    const char              *form, *path, *label;
    enum setting_type        type;
    enum setting_requirement need;
    const char              *choices; /* the values to choose from, separated by 、 */
    const char              *hint;
};
extern const struct setting_field setting_fields[];
extern const size_t               setting_fields_n;

struct setting_form {
    const char *key, *name;
    /* The list in the settings that it edits: "branches" or "texts" (templates) */
    const char *list_key;
    const char *hint;
};
extern const struct setting_form setting_forms[];
extern const size_t              setting_forms_n;

const struct setting_form *setting_form_named(const char *key); /* NULL if there is none */
bool setting_form_has_field(const struct setting_form *form, const struct setting_field *f);

/* Returns the row's value as the form shows it, or "". The text is borrowed from the row, which may
 * be NULL. */
const char *setting_value_as_text(const struct setting_field *f, const json_t *settings_row);
/* Returns a setting's value for read-only display, with an identity number masked. The result is a
 * new reference. */
json_t     *setting_masked_display_value(const struct setting_field *f, const json_t *row);
/* Returns the field for the web UI as a new reference, with `initial_value` as its initial value.
 */
json_t     *setting_field_json(const struct setting_field *f, const char *initial_value);

/* Converts the values entered in the form, keyed by JSON path, into a patch for a settings row
 * (settings_shelf.h). GZ_MALFORMED: *why names every wrong field. */
enum gz_err setting_form_read(const struct setting_form *form, const json_t *values,
                              struct time now, json_t **patch, struct buf *why);
/* Validates the values that a settings row already has, as if they had been typed into the form.
 * GZ_MALFORMED: *why names every wrong field. */
enum gz_err setting_form_validate_stored_values(const struct setting_form *form, const json_t *row,
                                                struct time now, json_t **patch, struct buf *why);
/* Returns true if the row's values for this form are incomplete or wrong, which would stop a
 * suit. */
bool        setting_form_is_incomplete(const struct setting_form *form, const json_t *row,
                                       struct time now);
