/* Scanned piles of stamped papers, while they are parted: each sheet is read, found among the pages
 * that were printed, compared, and kept (seal_sheets.h). A pile has the papers of many loans, so no
 * key of one could keep it: it stays in memory, and after a restart is uploaded again. */
#pragma once
#include "app/litigation/filing/seal_sheets.h"
#include "app/litigation/litigation_pool.h"
#include "document/recognition/recognition.h"

enum {
    PILE_SUITS_MAX = 200,
    PILE_SHEETS_MAX = 3000,
    PILES_BYTES_MAX = 600 * 1024 * 1024, /* of all that wait */
    PILE_TOLD_MS = 12 * 3600 * 1000,     /* so long is said what became of one */
};

struct seal_piles;
enum gz_err seal_piles_new(struct litigation_pool *pool, struct seal_piles **out);
void        seal_piles_free(struct seal_piles **p); /* for DEFER; nobody reads any more */
/* wake is called when a pile has come. Before the first one. */
void        seal_piles_set_reader(struct seal_piles *p, void (*wake)(void *ctx), void *ctx);

/* All is copied. */
struct pile_order {
    const struct account    *by;
    size_t                   suits_n, files_n;
    const int64_t           *suits; /* sealable ones, in the order in which they were printed */
    const struct bytes      *files;
    struct bytes             paper;    /* the name or title of the only one in it; empty: any */
    const struct suit_seals *printed;  /* a motion's papers, in place of its suit's; or NULL */
    bool                     is_again; /* it replaces the seals that are there */
};
/* From any thread. GZ_MALFORMED, GZ_LIMIT: a file is no scan, or too long; GZ_BUSY: too many wait.
 * *why says what to do. */
enum gz_err seal_piles_add(struct seal_piles *p, const struct pile_order *o, struct buf *why);
/* Does a pile name it that is not read to its end? From any thread. */
bool        seal_piles_have_suit(struct seal_piles *p, int64_t suit_id);
/* His piles, with that suit in them unless it is 0: [{"sheets","read","is_done","strangers","why"}]
 * as data/api/pages/bank/seals.json has them. From any thread. A new reference. */
json_t     *seal_piles_json(struct seal_piles *p, int64_t account, int64_t suit_id);

/* For the one thread that reads. A step takes one suit or one sheet, a few seconds. r NULL: there
 * is no recognition; sheets are then taken in the printed order, for a person to look at. */
bool seal_piles_wait(struct seal_piles *p);
void seal_piles_step(struct seal_piles *p, struct recognition *r);
