/* The facts of a suit by their names, as one table: which JSON member goes to which field, what
 * must be there, and how a form (paper_form.h) calls and prints it. Pure. */
#pragma once
#include "base/buf.h"
#include "base/date.h"

enum fact_type {
    FACT_TEXT,    /* struct bytes */
    FACT_RATE,    /* struct bytes: per cent, without trailing zeros */
    FACT_PEOPLE,  /* struct bytes: 汉, also where 汉族 is written */
    FACT_DATE,    /* struct date */
    FACT_MONEY,   /* struct money */
    FACT_NUMBER,  /* uint64_t */
    FACT_TRUTH,   /* bool */
    FACT_GROUP,   /* const struct * */
    FACT_LIST,    /* struct suit_list */
    FACT_FORMULA, /* struct bytes: what stands behind " = " */
    FACT_TAKEN,   /* struct money, written with or without a minus */

    /* Another look at a field above. */
    FACT_SEX,        /* of an identity number (GB 11643): 男 or 女 */
    FACT_BIRTH,      /* likewise: date */
    FACT_DOCUMENT,   /* of an identity number: the document that it is of, 居民身份证 */
    FACT_DAY_BEFORE, /* of a date: the last day of a period that is written half open */
    FACT_CAPITALS,   /* of money */
    FACT_BELOW_ZERO, /* of a text: what stands behind its minus */
    FACT_NUMERAL,    /* of a number: 三十六 */
    FACT_YEARS,      /* of months: 三, where they make whole years */
};

/* How a member may be written. */
enum {
    FACT_NONE_ALLOWED = 1, /* an empty list; null for a number */
    FACT_ABOVE_ZERO = 2,
    FACT_OF_OPERATOR = 4, /* of a trader without a name it stands with the operator */
};

struct fact_group;
struct fact {
    const char              *name;
    enum fact_type           type;
    unsigned                 flags;
    size_t                   offset;  /* in the struct of its group */
    const struct fact_group *group;   /* of a group, or of the entries of a list */
    const char              *label;   /* to ask for it by; NULL: derived, never read */
    const char              *needed;  /* NULL: may be absent; "*"; or the roles and kinds of party
                                         that need it */
    const char              *choices; /* words that are allowed; NULL: any */
    const char              *from;    /* of what is derived: where its sources stand. Pointers, or
                                         names beside it, with a blank between */
};
struct fact_group {
    size_t             size; /* of the struct, which begins with its pointer `at` */
    size_t             facts_n;
    const struct fact *facts;
    size_t             max;     /* entries of a list */
    bool               is_open; /* members that it does not know are somebody else's */
};

/* struct suit_facts and struct suit_derived: at the outermost of a form both are in reach. */
extern const struct fact_group suit_group, derived_group;
extern const struct fact_group party_group; /* struct suit_party */

/* The fact of this name. NULL: none. */
const struct fact *fact_find(const struct fact_group *group, struct bytes name);
/* Does the word stand in words, with blanks or line ends between? */
bool               fact_has_word(struct bytes words, struct bytes word);
/* What a text at field says, also one that is derived (sex); empty for everything else. */
struct bytes       fact_text(const struct fact *f, const void *field);
/* Is there anything at field (of type f->type)? Not an empty text, a zero, false, an empty list. */
bool               fact_holds(const struct fact *f, const void *field);
/* Append it as people read it: 240,000.00, 2026年9月1日; of a list how many there are; nothing
 * where nothing is. */
enum gz_err        fact_print(const struct fact *f, const void *field, struct buf *out);
/* Of which document the identity number is: "居民身份证". Empty: none. */
struct bytes       fact_document(struct bytes id);
