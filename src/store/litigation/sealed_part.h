/* Papers of a suit that bear the bank's seal, and the scanned sheets of those that are not whole or
 * not certain yet. Both are found by the digest of the paper's text, so that they hold for every
 * version of the suit that has this text, and rest sealed under the loan's key. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* Stored by number. Of sheets, the greater is the worse. */
enum seal_state {
    SEAL_NONE = 0,
    SEAL_SIGNED = 1,  /* by the signing service */
    SEAL_STAMPED = 2, /* on paper; the program has compared the scan */
    SEAL_VOUCHED = 3, /* on paper; a person has looked at the scan */
    SHEET_GOOD = 4,
    SHEET_NO_SEAL = 5,
    SHEET_DIFFERS = 6,
    SHEET_UNREAD = 7,
};

struct sealed_part {
    int64_t         suit_id;
    struct hash     text;
    unsigned        page, pages; /* page 0: the whole paper */
    enum seal_state state;
    unsigned        sheet;   /* its place in the scanned pile, from 1; 0: it was in none */
    int64_t         made_by; /* account */
    int64_t         made_ms;
    struct buf      sealed;
    bool            is_of_motion; /* not stored: it makes none of the suit's own papers new */
};
void sealed_part_fini(struct sealed_part *p); /* for DEFER */

/* In a transaction, in place of the one that was there. A whole paper ends its sheets, and is new
 * until sealed_parts_note_filed. */
enum gz_err sealed_part_put(struct db *db, const struct sealed_part *p);
/* By p's suit, text and page; fills the rest. GZ_MISSING. */
enum gz_err sealed_part_get(struct db *db, struct sealed_part *p);
/* Of one paper, by their pages, without what is sealed: the rows' sums are not looked at. */
typedef enum gz_err (*sealed_part_visitor)(void *ctx, const struct sealed_part *p);
enum gz_err sealed_part_list(struct db *db, int64_t suit_id, struct hash text,
                             sealed_part_visitor visit, void *ctx);

/* In the transaction that stores a filing of the suit's papers. */
enum gz_err sealed_parts_note_filed(struct db *db, int64_t suit_id);
/* Was a paper sealed since? */
enum gz_err sealed_parts_have_new(struct db *db, int64_t suit_id, bool *out);
