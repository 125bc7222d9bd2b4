/* Declares one field of an input form. The declaration is used both to show the field on a web page
 * and to parse the user's answer. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Whitespace and invisible characters at the ends of an answer are dropped; if nothing remains, the
 * field is empty. Digits may be full-width. Every value is a JSON string, except for TYPED_LINES
 * and TYPED_ROWS. */
enum form_type {
    TYPED_TEXT,  /* A text of at most `max` characters (default 100). */
    TYPED_LONG,  /* multi-line text of at most `max` characters (default 1,000) */
    TYPED_LINES, /* like TYPED_LONG, as an array of at most `lines_max` (default 20) lines */
    /* A table: an array of at most `lines_max` objects with the fields in `columns`. The user may
     * send that array, or text lines with spaces between the columns. */
    TYPED_ROWS,
    TYPED_DAY,     /* a date such as "2026-03-01", from 1990 up to form.today */
    TYPED_ANY_DAY, /* like TYPED_DAY, but up to 2099 */
    TYPED_HOUR,    /* a time of day, such as "09:00" */
    TYPED_MONEY,   /* An amount in yuan above zero; the input "8,000" gives "8000.00". */
    TYPED_WHOLE,   /* a whole number from 0 to the field's `max`, as text or a JSON integer */
    /* A selection: the code of one of the field's `choices`, or one of its `options`. */
    TYPED_CHOICE,
    TYPED_PARTY,  /* a party's name, suggested from `options`; the caller validates it */
    TYPED_PHONE,  /* a mobile number as 11 digits, or a landline with its hyphens */
    TYPED_NUMBER, /* an identity or licence number, in capitals; the caller verifies it */
    /* A file upload. The form does not parse it; the caller takes it from the request. */
    TYPED_FILE,
    /* A password. The form does not parse it; the caller takes it exactly as typed. */
    TYPED_SECRET,
};
/* One option of a choice field: its display label (`word`) and the `code` that is stored when it is
 * chosen. Input may give either. If `code` is NULL the label is stored, and if it is "" nothing
 * is. */
struct form_choice {
    const char *word, *code;
};
#define FORM_CHOICES(...) ((const struct form_choice[]){__VA_ARGS__, {0}})

/* A condition for showing a form field: the field `key` must have one of these values or, if none
 * are listed, must be filled in. */
struct form_field_display_condition {
    const char *key, *values[3];
};

struct form_value;
struct form_field {
    const char               *key, *label; /* the JSON key, and the name on screen */
    enum form_type            type;
    bool                      is_optional;
    const struct form_choice *choices; /* the options of a TYPED_CHOICE field; ends with {0} */
    const char               *hint;    /* shown below the field */
    const char *initial_value; /* the initial value on the page; never used for a missing answer */
    const char *accept;        /* for a file: the extensions that the page allows */
    const struct form_field_display_condition *when;
    unsigned                                   max, lines_max;
    bool                     may_be_zero;    /* whether an amount (TYPED_MONEY) may be 0 */
    bool                     may_be_unknown; /* for TYPED_PHONE: 不详 (unknown) is accepted */
    /* Adds an explicit "optional": false to the field's JSON for the web page. */
    bool                     is_marked_required;
    const json_t            *options; /* choices known only at run time: an array of strings */
    const struct form_field *columns; /* the columns of a TYPED_ROWS field; ends with {0} */
    const char              *error_message; /* replaces the type's default error message */
    /* An optional extra validation, run on an answer that fits the field's type. It returns GZ_OK,
     * form_reject_value(…), or form_set_value(…) to replace the value. */
    enum gz_err (*check)(struct form_value *v);
};
#define FORM_FIELDS(...) ((const struct form_field[]){__VA_ARGS__, {0}})

/* Describes the field for a web page, as a new JSON object (`ActField` in
 * data/api/pages/bank/acts.json). */
json_t *form_field_to_json(const struct form_field *f);
