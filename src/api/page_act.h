/* What a person may do now, as pages are told it (data/api/pages/bank/acts.json): a button that
 * becomes its form. Texts that are NULL are left out. */
#pragma once
#include <jansson.h>

#include "app/form/form_field.h"

struct page_act {
    const char *key;   /* no other act beside it has the same */
    const char *event; /* the body's `act`, where that is not the key */
    json_t     *with;  /* further members of the body; taken over */
    const char *name;
    const char *says, *done; /* what follows; what has happened */
    const char *to;          /* a page to go to instead */
    const char *not_yet;     /* why it cannot be done yet */
    bool        is_main;
    bool        has_preview; /* the page shows the server's answer to the form before it saves */
    json_t     *asked;       /* ActFields, as form_ask makes them; taken over */
    const struct form_field *fields; /* these follow `asked`; ends with {0} */
};

/* NULL: out of memory. */
json_t *page_act_json(const struct page_act *a);
