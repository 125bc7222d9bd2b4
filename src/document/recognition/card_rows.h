/* The pale labels of an identity card are the first to be lost on a copy. Its number stays, and
 * says where the rest stands: the day of birth that it holds is printed above it, between the row
 * of the sex and the address (GA 448). */
#pragma once
#include "document/recognition/page_draft.h"

/* Do lines stand as on the front of a card, whatever became of their labels? */
bool        card_rows_stand(const struct page_text *t);
/* Then each row of the draft gets its label, in place of what is left of it. */
enum gz_err card_rows_label(struct page_text *draft);
