/* Reads JSON objects into structs, driven by a table of each field's type and offset. Each invalid
 * value adds an error to a list, and its contents are not examined. A null field counts as absent.
 * Pure. */
#pragma once
#include "core/json_tree.h"
#include "litigation/json_input_error.h"

enum { FORM_MEMBERS_MAX = 32 };

enum form_type {
    FORM_MONEY,  /* stored as struct money; must be above zero, which stands for absent */
    FORM_RATE,   /* an annual rate, stored as int64_t in 10⁻¹² */
    FORM_DATE,   /* a date, stored as struct date */
    FORM_NUMBER, /* an integer, stored as int; must pass the field's validation function */
    FORM_TRUTH,  /* true or false, stored as bool */
    FORM_CHOICE, /* stored as an enum: the text's index among the field's allowed choices */
    FORM_ORDER,  /* an ordering of all allowed choices, stored as an array of enums */
    FORM_TEXT,   /* stored as struct bytes; 1 to INPUT_TEXT_MAX characters */
    FORM_LIST,   /* a list of objects, stored as an array pointer and a size_t count */
    FORM_NODE,   /* any JSON value, kept as a node for the caller to read; never written */
};

struct json_struct_schema;
struct json_field_schema {
    const char    *name;
    enum form_type type;
    bool           required;
    bool           is_always_written; /* the field is written to JSON even if it has its default */
    size_t         at;                /* the field's offset in the destination struct */
    const char    *hint;              /* the error message that says which values are allowed */
    bool (*fits)(int64_t);
    const char *const               *choices; /* the allowed strings, followed by NULL */
    const struct json_struct_schema *of;
    size_t                           count_at, min_items, most;
};
struct json_struct_schema {
    const struct json_field_schema *members;
    size_t                          members_n;
    size_t                          size;     /* the size of the destination struct */
    const void                     *defaults; /* a struct with the default values; NULL: all zero */
};

/* Whether the field is present and not null. A field that occurs twice counts as given. */
bool        json_field_is_present(const struct json_node *object, const char *name);
/* Reads a JSON object into the struct *out, starting from the schema's defaults. Invalid values are
 * added to `errors`, and make *out unusable. Lists are allocated in the arena of `errors`.
 * GZ_MEMORY: the arena is full. */
enum gz_err json_schema_read_struct(const struct json_struct_schema *schema,
                                    const struct json_node *node, const struct json_location *at,
                                    struct json_input_errors *errors, void *out);

/* Validates a struct that other code has filled, by the rules that apply to JSON input. An absent
 * date has the year 0, and an absent rate is negative. GZ_MEMORY: the arena is full. */
enum gz_err json_schema_check_struct(const struct json_struct_schema *schema, const void *object,
                                     const struct json_location *at,
                                     struct json_input_errors   *errors);

/* Appends a valid struct as JSON. Empty lists, absent dates and default values are left out. */
enum gz_err json_schema_write_struct(const struct json_struct_schema *schema, const void *object,
                                     struct buf *out);

/* The size limit of a JSON input, in bytes. Parsing larger or invalid text gives GZ_MALFORMED; a
 * full arena gives GZ_MEMORY. */
enum { FORM_DOCUMENT_MAX = 1024 * 1024 };
enum gz_err json_input_parse_tree(struct bytes text, struct json_input_errors *errors,
                                  const struct json_node **root);
