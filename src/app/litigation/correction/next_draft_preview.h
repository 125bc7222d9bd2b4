/* A preview of the suit as it would be drafted now, without the amounts claimed. Staff see it while
 * they make corrections. It includes records that the courts have not cosigned yet, so never print
 * it. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_facts_from_records.h"

struct next_draft_preview {
    struct loan_facts facts;
    struct date       today;
    json_t           *corrections, *collected, *costs;
    /* The suit as it would be drafted now, without the automatically selected evidence; NULL if it
     * cannot be composed. */
    json_t           *suit;
    json_t           *last_draft; /* the last drafted suit, or NULL */
};
void next_draft_preview_fini(struct next_draft_preview *m); /* Wipes and frees. Use with DEFER. */
/* Loads the loan whose internal identifier is `handle`, and builds the suit that would be drafted
 * now. If the loan is too large, the result has neither records nor a suit. `loaded` is a suit that
 * the caller has already loaded, to avoid reading it again, or NULL. */
enum gz_err next_draft_preview_open(const struct litigation_context *l, const char *handle,
                                    struct loaded_suit *loaded, struct date today,
                                    struct next_draft_preview *out);

/* Finds a defendant by identity number or name. Returns a borrowed reference, or NULL if there is
 * none. */
json_t *next_draft_find_defendant(const struct next_draft_preview *m, const char *key);
/* Returns a JSON field of the defendant, or of the suit if `defendant` is NULL. A missing field is
 * taken from the previous draft, where staff may have typed it in. The result is borrowed, or
 * NULL. */
json_t *next_draft_field_value(const struct next_draft_preview *m, const json_t *defendant,
                               const char *member);
/* Returns the loan.party record from which the defendant comes, or NULL. */
const struct voucher_record *next_draft_party_record(const struct next_draft_preview *m,
                                                     const json_t                    *defendant);

/* Returns the current value that `correction_request` would overwrite, borrowed. The web page sends
 * it back with the correction, so that nobody overwrites a value they have not seen. JSON null:
 * there is no value yet. NULL: this correction form replaces no single value. */
json_t *draft_value_replaced_by_correction(const struct next_draft_preview *m,
                                           const json_t                    *correction_request);
