/* A stored suit with its filings and its decrypted content. Each is read on first use and then
 * cached, so a request handler creates one loaded_suit and passes it to its helpers. */
#pragma once
#include "app/decoded_filing_status.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "litigation/memory_pool.h"
#include "store/litigation/filing.h"

struct loaded_filing {
    struct filing       row;
    enum filing_kind    kind;
    struct court_status status; /* the newest status from the court */
};
/* Stands for a filing that does not exist. Its id is 0, and it has no status. */
extern const struct loaded_filing no_filing;

struct suit_filings {
    int64_t                     suit_id;
    struct loaded_filing       *all; /* oldest first */
    size_t                      n;
    /* The filing that opened the suit, or &no_filing if the suit was never filed. */
    const struct loaded_filing *first_instance;
    unsigned decoded_kinds; /* bit mask of the filing kinds whose `status` is filled in */
};
void suit_filings_fini(struct suit_filings *f); /* Frees its contents. Use with DEFER. */

/* suit_filings_load reads a suit's filings with their court statuses, without decrypting the suit.
 * suit_filings_load_without_statuses leaves every `status` empty, and is cheaper. */
enum gz_err suit_filings_load(struct db *db, int64_t suit_id, struct suit_filings *out);
enum gz_err suit_filings_load_without_statuses(struct db *db, int64_t suit_id,
                                               struct suit_filings *out);
/* Decodes the statuses of the filings whose kind is in the bit mask `kinds`. */
enum gz_err suit_filings_decode_statuses(struct suit_filings *f, unsigned kinds);

struct loaded_suit {
    const struct bank *bank;
    struct db         *db;
    const struct suit *row; /* borrowed; its id is 0 if the loan has no suit */

    /* The remaining members are caches. Read them only through the loaded_suit_ functions. */
    struct suit_filings filings;
    struct buf          plain;
    json_t             *json;
    bool                is_completed; /* by entered_suit_complete */
};
struct loaded_suit loaded_suit_init(const struct bank *bank, struct db *db, const struct suit *row);
void               loaded_suit_fini(struct loaded_suit *s); /* Wipes and frees; use with DEFER. */

/* Whether `s`, which may be NULL, holds the same suit and version as `row`. */
bool loaded_suit_is_same_version(const struct loaded_suit *s, const struct suit *row);

/* Reads the suit's filings on first use. *out is borrowed until loaded_suit_clear_cached_filings or
 * loaded_suit_fini. */
enum gz_err loaded_suit_get_filings(struct loaded_suit *s, const struct suit_filings **out);
/* Like loaded_suit_get_filings, but decodes only the statuses of these kinds, because decoding is
 * slow. */
enum gz_err loaded_suit_get_filings_of_kinds(struct loaded_suit *s, unsigned filing_kind_mask,
                                             const struct suit_filings **out);
/* Drops the cached filings. Code that changes the suit calls this inside its transaction, so that
 * the filings are read again. */
void        loaded_suit_clear_cached_filings(struct loaded_suit *s);

/* The functions below read the suit's decrypted content. GZ_ERASED: the loan's data was destroyed
 * by order. GZ_CORRUPT: the stored content is damaged. */

/* loaded_suit_get_json_text gives the suit as JSON text, and loaded_suit_get_json as parsed JSON.
 * Both results are borrowed, and must not be changed. */
enum gz_err loaded_suit_get_json_text(struct loaded_suit *s, struct bytes *out);
enum gz_err loaded_suit_get_json(struct loaded_suit *s, json_t **out);
/* Appends to *out the results of the pre-suit checks that were stored with the draft, including
 * officers' overrides. */
enum gz_err loaded_suit_read_pre_filing_checks(struct loaded_suit       *s,
                                               struct screening_results *out);
/* Gets the sequence number of the loan's newest record at the time of drafting. Older drafts did
 * not store the number; for them the newest record received before the draft was stored is used. */
enum gz_err loaded_suit_get_last_record_seq(struct loaded_suit *s, uint64_t *out);
/* Returns the claim calculation stored with the draft, as a new reference. It is NULL for a draft
 * made by an older release. */
enum gz_err loaded_suit_read_claim_calculation(struct loaded_suit *s, json_t **out);

/* The manual edits that staff made to a draft suit, and their replies to a court's requests. Drafts
 * of older releases have neither. */
struct suit_manual_edits_and_court_replies {
    /* Owns the JSON that the other members point to. NULL if an older release made the draft. */
    json_t *stored;
    int64_t last_edit_id; /* the ID of the newest manual edit in the draft */
    json_t *history;      /* the history of the edits (correction_history.h), or NULL */
    json_t *replies;      /* the staff's answers to a court's requests, or NULL */
    bool    promises_stamped_documents; /* one of the replies promises stamped documents */
};
void suit_edits_fini(
    struct suit_manual_edits_and_court_replies *m); /* Frees its contents. Use with DEFER. */
enum gz_err loaded_suit_read_manual_edits(struct loaded_suit                         *s,
                                          struct suit_manual_edits_and_court_replies *out);
