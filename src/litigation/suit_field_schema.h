/* The schema of a suit's data: which JSON field goes to which struct field, which are required, and
 * how a template (document_template.h) names and prints them. Pure. */
#pragma once
#include "base/buf.h"
#include "base/date.h"

enum suit_field_type {
    FACT_TEXT, /* a text, stored as struct bytes */
    FACT_RATE, /* stored as struct bytes: a percentage without trailing zeros */
    /* The name of an ethnic group, stored as struct bytes; printed without the suffix 族 */
    FACT_PEOPLE,
    FACT_DATE,   /* a date, stored as struct date */
    FACT_MONEY,  /* an amount, stored as struct money */
    FACT_NUMBER, /* a whole number, stored as uint64_t */
    FACT_TRUTH,  /* true or false, stored as bool */
    FACT_GROUP,  /* a nested object, stored as a pointer to its struct */
    FACT_LIST,   /* an array, stored as struct suit_struct_array */
    /* An equation as text (struct bytes), of which only the right-hand side is kept */
    FACT_FORMULA,
    FACT_TAKEN, /* an amount deducted, stored as struct money without its minus sign */

    /* The types from here on are not stored. Each prints another field's value in a different
     * form. */
    FACT_SEX,        /* the holder's sex, read from an identity number (GB 11643) */
    FACT_BIRTH,      /* the birth date in an identity number */
    FACT_DOCUMENT,   /* the type of document that an identity number belongs to */
    FACT_DAY_BEFORE, /* the day before a stored date, to print an exclusive end as inclusive */
    FACT_CAPITALS,   /* an amount in the formal Chinese numerals used on cheques (大写) */
    FACT_BELOW_ZERO, /* prints a negative number without its sign, and nothing for other numbers */
    FACT_NUMERAL,    /* a number in Chinese numerals, such as 三十六 */
    /* Prints months as years in Chinese numerals; prints nothing unless the years are whole. */
    FACT_YEARS,
};

/* The flags of a field in the schema (struct suit_field_schema). */
enum {
    FACT_NONE_ALLOWED = 1, /* a required field may be an empty list, or null if it is a number */
    FACT_ABOVE_ZERO = 2,
    /* If the party is a shop without a trade name, the field is taken from the shop's operator. */
    FACT_OF_OPERATOR = 4,
};

struct suit_object_schema;
struct suit_field_schema {
    const char                      *name;
    enum suit_field_type             type;
    unsigned                         flags;
    size_t                           offset; /* the field's offset in the struct that contains it */
    /* The schema of a nested object, or of a list's items */
    const struct suit_object_schema *group;
    /* The field's display name in the error about a missing value. It is NULL for a field that is
     * computed instead of read from JSON. */
    const char                      *label;
    /* Says when the field is required. NULL: never. "*": always. Any other text lists the values of
     * the object's `role` or `kind` that make it required. */
    const char                      *needed;
    const char *choices; /* the allowed values, separated by spaces; NULL: any */
    /* For a computed field, the fields that it comes from, separated by spaces. Each is a JSON
     * pointer, or the name of a field in the same object. */
    const char *from;
};
struct suit_object_schema {
    /* The size of the object's struct. Its first field must be the object's JSON pointer, `at`. */
    size_t                          size;
    size_t                          facts_n;
    const struct suit_field_schema *facts;
    size_t                          max; /* the most items allowed in a list of such objects */
    bool allows_unknown_fields;          /* unknown JSON fields are ignored instead of rejected */
};

/* The schemas of a suit's input fields and of its computed values. Templates can refer to the
 * fields of both by name. */
extern const struct suit_object_schema suit_group, derived_group;
extern const struct suit_object_schema party_group; /* the schema of struct suit_party */

/* Returns the description of the field with this name in the object's schema, or NULL. */
const struct suit_field_schema *suit_schema_find_field(const struct suit_object_schema *group,
                                                       struct bytes                     name);
/* Whether `word` is in `spaced_list`, a list separated by spaces or line feeds. */
bool         spaced_list_contains_word(struct bytes spaced_list, struct bytes word);
/* Returns the field's value if it is a text, or is derived as a text, like the sex from an identity
 * number. Returns an empty text for other types. */
struct bytes suit_field_value_as_text(const struct suit_field_schema *f, const void *field);
/* Whether the field has a value other than an empty text, zero, false or an empty list. */
bool         suit_field_has_value(const struct suit_field_schema *f, const void *field);
/* Appends the value for display, such as 240,000.00 or 2026年9月1日. A list prints its length, and
 * an absent text or date prints nothing. */
enum gz_err  suit_field_append_display_text(const struct suit_field_schema *f, const void *field,
                                            struct buf *out);
/* Returns the document type of an identity number, such as "居民身份证", or an empty text. */
struct bytes id_document_type_of_number(struct bytes id);
