/* What a person may do now, as pages are told it (data/api/pages/bank/acts.json): a button that
 * becomes its form. Texts that are NULL are left out. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

struct act_field {
    const char        *key, *label;
    const char        *kind;    /* long date money choice file; NULL: a line of text */
    const char *const *choices; /* ends with NULL */
    const char        *known;   /* what stands there now */
    const char        *hint;
    bool               is_optional;
};

struct page_act {
    const char             *key;   /* no other act beside it has the same */
    const char             *event; /* the body's `act`, where that is not the key */
    json_t                 *with;  /* further members of the body; taken over */
    const char             *name;
    const char             *says, *done; /* what follows; what has happened */
    const char             *to;          /* a page to go to instead */
    const char             *not_yet;     /* why it cannot be done yet */
    bool                    is_main;
    const struct act_field *fields;
    size_t                  fields_n;
};

/* NULL: out of memory. */
json_t *act_field_json(const struct act_field *f);
/* Makes a page ask for the field only while the field `key` has one of the values, which end with
 * NULL. */
void    act_field_ask_when(json_t *field, const char *key, const char *const *values);
json_t *page_act_json(const struct page_act *a);
