/* A stored suit with its filings and its sealed text. Each is read at its first use and then kept,
 * so a handler makes one loaded suit and passes it down. */
#pragma once
#include "app/court_status.h"
#include "app/litigation/suit/suit_text.h"
#include "litigation/pool.h"
#include "store/litigation/filing.h"

struct loaded_filing {
    struct filing       row;
    enum filing_kind    kind;
    struct court_status status; /* the court's newest */
};
/* Stands for a filing that does not exist. Its id is 0, and it has no status. */
extern const struct loaded_filing no_filing;

struct suit_filings {
    int64_t                     suit_id;
    struct loaded_filing       *all; /* oldest first; for POOL_EACH */
    size_t                      n;
    const struct loaded_filing *first_instance; /* &no_filing: the suit was never filed */
    unsigned                    decoded;        /* a bit for each kind whose statuses are decoded */
};
void suit_filings_fini(struct suit_filings *f); /* for DEFER */

/* For callers that need no text. suit_filings_list leaves every `status` empty, and is cheaper. */
enum gz_err suit_filings_load(struct db *db, int64_t suit_id, struct suit_filings *out);
enum gz_err suit_filings_list(struct db *db, int64_t suit_id, struct suit_filings *out);
/* Decodes the statuses of the listed filings of these kinds, which have a bit each. */
enum gz_err suit_filings_decode(struct suit_filings *f, unsigned kinds);

struct loaded_suit {
    const struct bank *bank;
    struct db         *db;
    const struct suit *row; /* borrowed; id 0: the loan has no suit, and so no filings */

    /* Read these through the functions below. */
    struct suit_filings filings;
    struct buf          plain;
    json_t             *json;
};
struct loaded_suit loaded_suit_of(const struct bank *bank, struct db *db, const struct suit *row);
void               loaded_suit_fini(struct loaded_suit *s); /* for DEFER; wipes */

/* Whether `s`, which may be NULL, is this version of this suit. */
bool loaded_suit_is(const struct loaded_suit *s, const struct suit *row);

/* *out is borrowed until the filings are forgotten. */
enum gz_err loaded_suit_filings(struct loaded_suit *s, const struct suit_filings **out);
/* The same with the statuses of these kinds only, because decoding them takes time. */
enum gz_err loaded_suit_filings_of(struct loaded_suit *s, unsigned kinds,
                                   const struct suit_filings **out);
/* A function that writes calls this inside its transaction, so that it reads them again. */
void        loaded_suit_forget_filings(struct loaded_suit *s);

/* The rest reads the members of struct suit_text. GZ_ERASED: the loan was destroyed by order.
 * GZ_CORRUPT: the text is not what was sealed. */

/* The suit as JSON text and as JSON. Both are borrowed, and must not be changed. */
enum gz_err loaded_suit_text(struct loaded_suit *s, struct bytes *out);
enum gz_err loaded_suit_json(struct loaded_suit *s, json_t **out);
/* Adds the findings of its screening, with what was decided about them. */
enum gz_err loaded_suit_decided(struct loaded_suit *s, struct suit_findings *out);
/* The seq of the newest record that the draft saw. Older drafts did not store it; for them it is
 * the newest record received before the draft was stored. */
enum gz_err loaded_suit_seen_seq(struct loaded_suit *s, uint64_t *out);
/* A new reference; NULL: it was drafted by an earlier version. */
enum gz_err loaded_suit_counted(struct loaded_suit *s, json_t **out);

/* What people had mended and answered when it was drafted. An older draft has none of it. */
struct suit_mendings {
    json_t *stored;         /* owned; NULL: the draft does not say */
    int64_t last;           /* the id of the newest mending in the draft */
    json_t *rows;           /* see correction_story.h; NULL counts as empty */
    json_t *replies;        /* what staff had answered to a court, or NULL */
    bool    promises_seals; /* one of the replies says that sealed papers follow */
};
void        suit_mendings_fini(struct suit_mendings *m); /* for DEFER */
enum gz_err loaded_suit_mendings(struct loaded_suit *s, struct suit_mendings *out);
