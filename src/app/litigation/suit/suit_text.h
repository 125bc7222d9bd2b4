/* What a suit says, at rest: sealed under the loan's key, and its digest, which is what somebody
 * approves. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/litigation/suit_findings.h"
#include "store/litigation/suit.h"

struct suit_text {
    const json_t *suit;
    const json_t *decided;  /* the findings of its screening, none of which stops; or NULL */
    uint64_t      seen_seq; /* of the loan's newest record when it was drafted; 0: not known */
    const json_t *counted;  /* what its records gave then (loan_claim_kept), or NULL */
    /* see struct suit_mendings, or NULL */
    const json_t *mended;
};
/* Seals all that into s->sealed and sets s->content, so that it is all part of what is approved;
 * s->reference and s->matter_id are set. GZ_ERASED: the loan was destroyed by order. */
enum gz_err suit_text_seal(const struct bank *bank, struct db *db, const struct suit_text *t,
                           struct suit *s);
/* The members of struct suit_text are sealed in this order, with a zero byte between them, which
 * JSON text never has. Older drafts end earlier. */
enum suit_text_part {
    SUIT_PART_SUIT,
    SUIT_PART_DECIDED,
    SUIT_PART_SEEN,
    SUIT_PART_COUNTED,
    SUIT_PART_MENDED
};
/* Decrypts all parts into *all, which is empty. GZ_CORRUPT: it is not what was sealed. */
enum gz_err  suit_text_open_all(const struct bank *bank, struct db *db, const struct suit *s,
                                struct buf *all);
/* Empty: the text has no such part. */
struct bytes suit_text_part(struct bytes all, enum suit_text_part part);
/* Appends the suit's JSON, for a caller that needs nothing else. Others use loaded_suit.h. */
enum gz_err  suit_text_open(const struct bank *bank, struct db *db, const struct suit *s,
                            struct buf *text);

/* Who is sued, on which contract, for how much, in which court: members contract_no, borrower,
 * total and court, as far as the suit has them. */
void suit_set_summary(json_t *to, const json_t *suit);
