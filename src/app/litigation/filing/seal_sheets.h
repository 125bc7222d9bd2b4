/* Papers that are sealed on paper: printed, stamped and scanned. Their sheets are kept one by one;
 * once all of a paper are there and none is in doubt, or a person vouches for them, they become the
 * sealed file. */
#pragma once
#include "app/litigation/filing/paper_seals.h"

enum { PAPER_SHEETS_MAX = 200 };

/* How the sheets of one paper stand. */
struct paper_sheets {
    unsigned        pages, n;  /* of the paper; how many of them are there. 0: none is */
    unsigned        first;     /* the earliest place of one in its pile */
    int64_t         newest_ms; /* tells whether they are still those that somebody saw */
    enum seal_state states[PAPER_SHEETS_MAX + 1]; /* by page; SEAL_NONE: it is missing */
};
enum gz_err paper_sheets_read(struct db *db, int64_t suit_id, struct hash text,
                              struct paper_sheets *out);
/* Appends what is in doubt about them, for people: 起诉状第 6 页没有看到章. */
enum gz_err paper_sheets_tell(const struct litigation *l, const struct suit *s,
                              const struct paper_seal *p, const struct paper_sheets *sheets,
                              struct buf *out);
/* Appends those that are there as one PDF. GZ_MISSING: none is. */
enum gz_err paper_sheets_pdf(const struct litigation *l, const struct suit *s, struct hash text,
                             struct buf *out);

struct scanned_sheet {
    struct sealed_part part;       /* all but made_by, made_ms and sealed */
    struct bytes       difference; /* of SHEET_DIFFERS: one line for people */
    struct bytes       jpeg;
};
/* In place of an earlier scan of that page. The last good one completes its paper. */
enum gz_err scanned_sheet_keep(const struct litigation *l, const struct account *by,
                               const struct scanned_sheet *sheet);

struct sheets_word {
    struct bytes paper;   /* its name or title */
    int64_t      seen_ms; /* newest_ms of the sheets that he has looked at */
    struct bytes scan;    /* or the paper's whole scan, which he has in hand; else empty */
};
/* 有章，我看过了. GZ_CONFLICT: pages are missing or were scanned anew, or as of
 * suit_check_sealable; GZ_MISSING: no such paper; GZ_MALFORMED: the scan is none. *why says what to
 * do. */
enum gz_err paper_sheets_vouch(const struct litigation *l, const struct account *by,
                               const struct suit *s, const struct sheets_word *word,
                               struct buf *why);
/* The same for papers of which the caller has checked that they may be sealed. */
enum gz_err seals_vouch(const struct litigation *l, const struct account *by,
                        const struct suit_seals *seals, const struct sheets_word *word,
                        struct buf *why);
/* The sheets of a file that somebody brings. GZ_MALFORMED, GZ_LIMIT, GZ_IO with *why. */
enum gz_err scan_count_sheets(struct bytes file, unsigned *n, struct buf *why);
