/* The validation errors of a JSON input, collected so that all are reported at once. Each has a
 * JSON pointer, a code for programs, and Chinese advice that never quotes the invalid value.
 * Pure. */
#pragma once
#include "base/arena.h"
#include "base/buf.h"

enum json_input_error_code {
    REFUSAL_JSON, /* not valid JSON, or over a size limit; the pointer is empty */
    REFUSAL_DUPLICATE_MEMBER,
    REFUSAL_UNKNOWN_MEMBER,
    REFUSAL_REQUIRED,
    REFUSAL_TYPE,
    REFUSAL_LENGTH,
    REFUSAL_MONEY,
    REFUSAL_RATE,
    REFUSAL_DATE,
    REFUSAL_TIME,
    REFUSAL_POSITIVE,
    REFUSAL_ENUM,
    /* Dates are in the wrong order. */
    REFUSAL_ORDER,
    REFUSAL_SUM,
    REFUSAL_CONFLICT,
};

/* A location in a JSON document, as a key or index linked to its parent's location. A NULL pointer
 * stands for the document's root. */
struct json_location {
    const struct json_location *parent;
    struct bytes                name;  /* the key, for an object's field */
    size_t                      index; /* the array index, if name.p is NULL */
};
/* Appends the location as a JSON pointer (RFC 6901). */
enum gz_err json_location_to_pointer(const struct json_location *at, struct buf *out);

struct json_input_error {
    struct json_input_error   *next;
    enum json_input_error_code code;
    struct bytes               pointer; /* a JSON pointer (RFC 6901) */
    const char                *detail;
};
/* A list of validation errors, allocated in the arena. Start with {.arena = …}. */
struct json_input_errors {
    struct arena            *arena;
    size_t                   n;
    struct json_input_error *first, *last;
};

/* Appends a validation error. A NULL `detail` selects the code's default message. GZ_MEMORY: the
 * arena is full. */
enum gz_err json_input_errors_add(struct json_input_errors *errors, const struct json_location *at,
                                  enum json_input_error_code code, const char *detail);
/* Appends the list as {"errors":[{"pointer":…,"code":…,"detail":…},…]}. */
enum gz_err json_input_errors_encode(const struct json_input_errors *r, struct buf *out);
