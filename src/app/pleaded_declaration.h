/* What a filing says about declaring the loan due by a complaint (以起诉状宣布提前到期). Court and
 * bank read it alike: from its elements (litigation/award_elements.h), or else from the sentence in
 * `interest_method`, which is all that some stored filings have. */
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

/* One who is or was a defendant in a suit whose complaint declares the loan due. */
struct declaration_addressee {
    bool    is_party;   /* he has not been dropped from the suit */
    bool    is_debtor;  /* he is sued for the loan itself, even if he has also secured it */
    int32_t served_day; /* of the first service on him, from 1970; 0: he has not been served */
    int32_t joined_day; /* on which he was added to the suit; 0: the complaint names him */
};
struct declaration_addressees {
    struct declaration_addressee *all;
    size_t                        n;
};
/* Whether the loan falls due only once this one of `list` is served. That holds for every debtor
 * who is sued, such as each borrower or heir, since the last service claims least.
 * LAW 民法典#565 */
bool        pleaded_declaration_must_reach(struct declaration_addressees       list,
                                           const struct declaration_addressee *one);
/* Returns the day by which all of those were served. The day is absent until then. */
struct date pleaded_declaration_service_day(struct declaration_addressees list);

static inline bool pleaded_declaration_exists(struct pleaded_declaration d)
{
    return d.is_made_now || d.served_on.year != 0;
}
