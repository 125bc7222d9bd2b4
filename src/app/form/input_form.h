/* Forms that people fill in. One declaration of a field both offers it to a page and reads the
 * answer. A fixed form is a table that ends with {0}:
 *
 *     static const struct form_field fields[] = {
 *         {"on", "到账日", .type = TYPED_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
 *     DEFER(form_fini) struct form form = {.body = body, .today = today};
 *     TRY(form_read(&form, fields, why));      then use form.values
 *
 * A form that depends on the case is a function that calls form_declare_and_read_field for each
 * field. Run it without a body to get form.fields for the page, and with a body, then
 * form_finish_and_report_errors, to get form.values. Compare fields with each other afterwards. Do
 * not read stored values again: the rules may change.
 */
#pragma once
#include <jansson.h>

#include "app/form_field.h"
#include "base/buf.h"
#include "base/date.h"

/* Who fills in the form. A party's text must be printable, because it goes onto a court document
 * that he signs. Staff may enter any character; an unprintable one is replaced when printing. */
enum form_author { FORM_BY_STAFF, FORM_BY_PARTY };

struct fonts;
struct form {
    /* The caller sets the following members before the form is parsed. The pointers are
     * borrowed. */
    const json_t    *body; /* the answers by key; unknown keys are ignored */
    struct date      today;
    enum form_author author;
    struct fonts    *fonts; /* if set, texts must be printable in a suit's documents */
    void            *ctx;   /* the caller's data for the fields' `check` callbacks */
    /* If set, any field accepts a JSON integer and reads it as text */
    bool             accepts_json_integers;
    /* True if the answers come from storage instead of a user; TYPED_TEXT fields are then not
     * validated. */
    bool             is_stored;
    /* The members from here on are the form's results. Each is NULL until it is first used, and
     * form_fini releases them. */
    json_t *fields; /* the fields that form_declare_and_read_field has described for the page */
    /* The valid answers, by field key. A field that is empty or wrong has none. */
    json_t *values;
    /* The error message for each invalid field, by field key. It begins with the field's label. */
    json_t *errors;
    enum gz_err
        failure; /* GZ_MEMORY if an allocation failed; form_finish_and_report_errors returns it */
};
void        form_fini(struct form *form);
/* Returns an empty form for a nested part of the answers, such as a table row. It inherits the
 * date, author, fonts and ctx of `parent`. */
struct form form_make_nested(const struct form *parent, const json_t *body);

/* Reads the answers to all fields into form->values. GZ_MALFORMED: the messages of all wrong fields
 * are appended to `why`. */
enum gz_err form_read(struct form *form, const struct form_field *fields, struct buf *why);
/* Reads one field into form->values or form->errors. */
void        form_read_field(struct form *form, const struct form_field *f);
/* Describes the field for the page in form->fields, with `initial_value` as its initial value, and
 * reads its answer. `f` need not outlive the call. */
void        form_declare_and_read_field(struct form *form, const struct form_field *f,
                                        const char *initial_value);
/* Ends the reading of a form. Returns GZ_MALFORMED if any field is wrong, and appends the messages
 * of all wrong fields to `why`. */
enum gz_err form_finish_and_report_errors(const struct form *form, struct buf *why);

/* One answer, as passed to a field's `check` function. */
struct form_value {
    const struct form       *form;
    const struct form_field *field;
    struct bytes             text; /* The user's input, with whitespace trimmed. */
    json_t                  *json; /* the parsed answer, which a check may replace */
    /* The answer as a number, by field type: an amount in fen, a whole number, a day number
     * (date_to_days), or a choice's index. */
    int64_t                  number;
    struct buf               error_message;
    struct buf               printed; /* storage for `text` after conversion for printing */
};
/* Rejects the user's answer and returns GZ_MALFORMED. The error shown to the user is the field's
 * label followed by `message`. */
enum gz_err form_reject_value(struct form_value *v, const char *message);
/* Rejects an answer of more than max_chars characters. */
enum gz_err form_check_text_length(struct form_value *v, unsigned max_chars);
/* Replaces the field's parsed value with `json`, and takes ownership of it. Returns GZ_MEMORY if
 * `json` is NULL. */
enum gz_err form_set_value(struct form_value *v, json_t *json);

/* Returns the text without whitespace and invisible characters at its ends. */
struct bytes form_trim_whitespace(struct bytes text);
/* Takes the next non-empty line from *rest into *line, trimmed. Returns false if there is none. */
bool         form_next_line(struct bytes *rest, struct bytes *line);
