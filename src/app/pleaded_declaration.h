/* What a filing says about declaring the loan due by a complaint (以起诉状宣布提前到期). Court and
 * bank read it alike: from its elements (litigation/award_elements.h), or else from the sentence in
 * `interest_method`, which is all that a platform of an earlier release has received. */
#pragma once
#include <jansson.h>

#include "litigation/loan_event.h"

struct pleaded_declaration {
    bool        is_made_now; /* The loan is to fall due when this complaint is served. */
    /* An amendment or a second suit says that such a complaint was served on this day. */
    struct date served_on;
};
struct pleaded_declaration pleaded_declaration_read(const json_t *elements);
/* Returns the numbers of the notes that a complaint declares due now. It reads the bank's own copy
 * of the suit, because the counter and a court's website take no elements. */
struct identifier_list pleaded_declaration_list_notes(const json_t *suit, struct memory_pool *pool);

static inline bool pleaded_declaration_exists(struct pleaded_declaration d)
{
    return d.is_made_now || d.served_on.year != 0;
}
