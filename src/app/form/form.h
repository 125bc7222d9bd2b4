/* Forms that people fill in. One declaration of a field both offers it to a page and reads the
 * answer. A fixed form is a table that ends with {0}:
 *
 *     static const struct form_field fields[] = {
 *         {"on", "到账日", .type = TYPED_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
 *     DEFER(form_fini) struct form form = {.body = body, .today = today};
 *     TRY(form_read(&form, fields, why));      then use form.values
 *
 * A form that depends on the case is a function that calls form_ask for each field. Run it without
 * a body to get form.fields for the page, and with a body, then form_finish, to get form.values.
 * Compare fields with each other afterwards. Do not read stored values again: the rules may change.
 */
#pragma once
#include <jansson.h>

#include "app/form/form_field.h"
#include "base/buf.h"
#include "base/date.h"

/* A party signs his texts on a court paper, so each must be printable. Where staff enter the same
 * form from his paper, anything is accepted, and documents print a substitute (printed_text.h). */
enum form_author { FORM_BY_STAFF, FORM_BY_PARTY };

struct fonts;
struct form {
    /* The caller sets these, which are borrowed. */
    const json_t    *body; /* the answers by key; other members are ignored */
    struct date      today;
    enum form_author author;
    struct fonts    *fonts;         /* if set, texts must be printable in a suit's papers */
    void            *ctx;           /* for the `check` functions */
    bool             takes_numbers; /* a JSON integer counts as its digits in every field */
    bool             is_stored; /* the body was stored earlier: a TYPED_TEXT is taken unchecked */
    /* The results, each NULL until it is first used. form_fini releases them. */
    json_t          *fields;  /* what form_ask offered */
    json_t          *values;  /* by key; a field that is empty or wrong has none */
    json_t          *errors;  /* by key: a Chinese sentence that begins with the field's label */
    enum gz_err      failure; /* GZ_MEMORY, kept for form_finish */
};
void        form_fini(struct form *form);
/* An empty form for a part of the answers, which is read by the rules of the whole. */
struct form form_part(const struct form *whole, const json_t *body);

/* Reads all fields, then returns form_finish. */
enum gz_err form_read(struct form *form, const struct form_field *fields, struct buf *why);
/* Reads one field into form->values or form->errors. */
void        form_read_field(struct form *form, const struct form_field *f);
/* Appends the field, with `known`, to form->fields and reads it. f need not outlive the call. */
void        form_ask(struct form *form, const struct form_field *f, const char *known);
/* GZ_MALFORMED: the sentences of all wrong fields are appended to why. */
enum gz_err form_finish(const struct form *form, struct buf *why);

/* One answer while a `check` function looks at it. */
struct form_value {
    const struct form       *form;
    const struct form_field *field;
    struct bytes             text;   /* as typed, trimmed */
    json_t                  *json;   /* the value so far */
    int64_t                  number; /* fen, a whole number, date_to_days, or a choice's index */
    struct buf               wrong;
    struct buf               printed; /* owns the text of a form that is printed */
};
/* Returns GZ_MALFORMED. The sentence follows the label: “金额” + "多于欠款：请核对". */
enum gz_err form_refuse(struct form_value *v, const char *sentence);
/* Refuses a text of more than max characters. */
enum gz_err form_check_length(struct form_value *v, unsigned max);
/* Takes the reference over. GZ_MEMORY: json is NULL. */
enum gz_err form_set(struct form_value *v, json_t *json);

/* The text without blanks and unseen characters at its ends. */
struct bytes form_trim(struct bytes text);
/* Cuts the next non-empty line, trimmed, off *rest. False: there is none. */
bool         form_next_line(struct bytes *rest, struct bytes *line);
