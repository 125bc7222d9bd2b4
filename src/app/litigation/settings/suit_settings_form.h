/* The web forms in which staff view and change the settings for suits. Each form field is
 * identified by its JSON path within the settings of one sub-branch or contract template. Except
 * under "terms", "account" and "licence", a value has the same path in a suit's JSON. */
#pragma once
#include <jansson.h>

#include "app/form/input_form.h"
#include "base/time.h"

#define SETTING_UNSET          "不设" /* the choice that removes a value */
#define SETTING_BANK_FORM      "bank"
#define SETTING_PLAINTIFF_NAME "plaintiff/name"

enum setting_type {
    SETTING_TEXT,
    SETTING_LONG,
    SETTING_CHOICE,
    SETTING_TRUTH, /* a boolean shown as two choices, of which the first means true */
    SETTING_COURT,
    SETTING_FORM, /* chooses which version of the complaint template to use */
    SETTING_PHONE,
    SETTING_HOTLINE,
    SETTING_BANK_NAME,
    SETTING_EMAIL,
    SETTING_ID_NUMBER,
    SETTING_CREDIT_CODE,
    SETTING_DAYS,
    SETTING_DATE,
    SETTING_SURCHARGE,
    SETTING_ACCOUNT,
    SETTING_FILE, /* an upload, whose value only describes it (bank_licence.h) */
};
enum setting_requirement {
    SETTING_REQUIRED,
    SETTING_OPTIONAL,
    /* The fields of one group, such as a bank account, must be all filled in or all empty. */
    SETTING_TOGETHER,
};
/* How the first settings show a field that may stay empty later. One that is asked is required. */
enum setting_first_question { SETTING_LATER, SETTING_OFFERED, SETTING_ASKED };
struct settings_form_field_definition {
    const char                 *form, *path, *label;
    enum setting_type           type;
    enum setting_requirement    need;
    enum setting_first_question at_first;
    const char                 *choices; /* the values to choose from, separated by 、 */
    const char                 *hint, *proposed;
};
extern const struct settings_form_field_definition setting_fields[];
extern const size_t                                setting_fields_n;

struct settings_form_definition {
    const char *key, *name;
    /* The list in the settings that this form edits: "bank", "branches" or "texts". */
    const char *list_key;
    const char *hint;
    bool        is_needed; /* by every complaint */
};
extern const struct settings_form_definition setting_forms[];
extern const size_t                          setting_forms_n;

const struct settings_form_definition *setting_form_named(
    const char *key); /* NULL if there is none */
bool setting_form_has_field(const struct settings_form_definition       *form,
                            const struct settings_form_field_definition *f);

/* Returns the stored value of the setting `f` as the form shows it, or "". The text is borrowed
 * from `settings_row`, which may be NULL. */
const char *setting_value_as_text(const struct settings_form_field_definition *f,
                                  const json_t                                *settings_row);
/* Likewise, but an unset value gives the one that the form proposes. */
const char *setting_value_or_default(const struct settings_form_field_definition *f,
                                     const json_t                                *settings_row);
/* Returns those values for a whole form, as a new object that is keyed by JSON path. */
json_t     *setting_form_values(const struct settings_form_definition *form, const json_t *row);
/* Whether anybody has filled in this form in `row`, rightly or not. */
bool        setting_form_is_given(const struct settings_form_definition *form, const json_t *row);
/* Returns a setting's value for read-only display, with an identity number masked. The result is a
 * new reference. */
json_t     *setting_masked_display_value(const struct settings_form_field_definition *f,
                                         const json_t                                *row);
/* Returns the field for the web UI as a new reference, with `initial_value` as its initial value.
 */
json_t     *setting_field_json(const struct settings_form_field_definition *f,
                               const char                                  *initial_value);

/* Converts the values entered in the form, keyed by JSON path, into a patch for the settings of one
 * sub-branch or contract template. GZ_MALFORMED: *why names every wrong field. */
enum gz_err setting_form_values_to_json_patch(const struct settings_form_definition *form,
                                              const json_t *values, struct time now, json_t **patch,
                                              struct buf *why);
/* Returns the field as the first settings show and check it. */
struct settings_form_field_definition setting_field_at_first(
    const struct settings_form_field_definition *f);
/* Checks the values entered in a form of the first settings. Errors are as above. */
enum gz_err setting_form_check_first_values(const struct settings_form_definition *form,
                                            const json_t *values, struct time now, struct buf *why);
/* Validates the stored settings of one sub-branch or contract template, as if they had been typed
 * into the form. GZ_MALFORMED: *why names every wrong field. */
enum gz_err setting_form_validate_stored_values(const struct settings_form_definition *form,
                                                const json_t *row, struct time now, json_t **patch,
                                                struct buf *why);
/* Returns true if the settings that this form edits are incomplete or wrong in `row`, which would
 * block a suit. */
bool setting_form_is_incomplete(const struct settings_form_definition *form, const json_t *row,
                                struct time now);
