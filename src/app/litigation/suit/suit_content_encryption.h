/* Encrypts and decrypts a stored suit's content with the loan's key. A reviewer's approval refers
 * to the digest of this content. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/litigation/screening_results.h"
#include "store/litigation/suit_table.h"

struct suit_stored_content {
    const json_t *suit;
    const json_t *screening_results; /* pre-suit check results (none is blocking), or NULL */
    /* The sequence number of the loan's newest record at drafting; 0 if unknown. */
    uint64_t      last_record_seq;
    const json_t *calculation; /* the claim as calculated at drafting, or NULL */
    /* The edits that staff made by hand, and their replies to a court; or NULL. */
    const json_t *edits;
};
/* Encrypts the suit's whole content `t` into s->encrypted_draft and sets its digest
 * s->content_hash, so that an approval covers everything. s->reference and s->matter_id must be
 * set. GZ_ERASED: the loan's data was destroyed. */
enum gz_err suit_content_encrypt(const struct bank *bank, struct db *db,
                                 const struct suit_stored_content *t, struct suit *s);
/* The members of struct suit_stored_content are stored in this order, separated by zero bytes,
 * which JSON text never contains. Older drafts lack the last parts. */
enum suit_content_part {
    SUIT_PART_SUIT,
    SUIT_PART_SCREENING,
    SUIT_PART_LAST_RECORD_SEQ,
    SUIT_PART_CALCULATION,
    SUIT_PART_EDITS
};
/* Decrypts the suit's whole stored content into *all, which must be empty. GZ_CORRUPT: the stored
 * text is damaged. */
enum gz_err  suit_content_decrypt_all_parts(const struct bank *bank, struct db *db,
                                            const struct suit *s, struct buf *all);
/* Returns one part of a suit's decrypted content, or an empty value if that part is absent. */
struct bytes suit_content_get_part(struct bytes all_parts, enum suit_content_part part);
/* Decrypts a stored suit and appends its JSON to `text`. */
enum gz_err  suit_content_decrypt_suit_json(const struct bank *bank, struct db *db,
                                            const struct suit *s, struct buf *text);

/* Sets the summary fields contract_no, borrower, total and court in `to`, as far as the suit has
 * them. */
void suit_copy_summary_fields(json_t *to, const json_t *suit);
