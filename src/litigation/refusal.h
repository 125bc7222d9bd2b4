/* What is wrong with a question asked in JSON, all of it at once: where (a JSON pointer), what (a
 * code that programs read) and how to mend it (in Chinese, never with the refused value). Pure. */
#pragma once
#include "base/arena.h"
#include "base/buf.h"

enum refusal_code {
    REFUSAL_JSON, /* no JSON, or over a limit of size: the pointer is empty */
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
    REFUSAL_ORDER, /* this and what follows: values that do not go together */
    REFUSAL_SUM,
    REFUSAL_CONFLICT,
};

/* A place in a document, as a chain that ends at its root (NULL). */
struct place {
    const struct place *up;
    struct bytes        name;  /* of a member */
    size_t              index; /* of an entry, where name.p is NULL */
};
/* Append it as a JSON pointer (RFC 6901). */
enum gz_err place_encode(const struct place *at, struct buf *out);

struct refusal {
    struct refusal   *next;
    enum refusal_code code;
    struct bytes      pointer; /* RFC 6901 */
    const char       *detail;
};
/* Begin with {.arena = …}; the refusals stand there. */
struct refusals {
    struct arena   *arena;
    size_t          n;
    struct refusal *first, *last;
};

/* detail NULL: that of the code. GZ_MEMORY: the arena is full. */
enum gz_err refusals_add(struct refusals *r, const struct place *at, enum refusal_code code,
                         const char *detail);
/* Append {"errors":[{"pointer":…,"code":…,"detail":…},…]}. */
enum gz_err refusals_encode(const struct refusals *r, struct buf *out);
