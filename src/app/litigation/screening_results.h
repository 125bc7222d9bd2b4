/* Holds the blocking problems and warnings that were found when checking whether the bank can sue
 * on a loan (screening). */
#pragma once
#include <jansson.h>

#include "litigation/prefiling_screening_results.h"
#include "litigation/memory_pool.h"

enum { DECISION_MAX = 400 }; /* the most bytes in an officer's reason for an override */
enum { COMPARED_MAX = 32 };

struct screening_result {
    enum screening_finding_code id;
    enum screening_severity     level;
    /* An officer who gives a reason can turn this blocking result into a warning. */
    bool                        can_override;
    bool                        offers_books; /* the reason BOOKS_CLAIM_CHOICE lifts it */
    const char                 *place, *title, *reason, *effect, *remedy;
    const char                 *message; /* reason and remedy in one line */
    const char *override_reason; /* the officer's reason for an override; NULL if there is none */

    /* What the result is about, such as a loan note, a guarantor or an item of evidence. Members
     * that do not apply are "". */
    const char *note, *guarantor, *missing_field_label, *evidence_kind, *evidence_about,
        *evidence_id;
    const char *party;   /* the name of the defendant whom the result's message mentions */
    json_t     *records; /* owned; the evidence numbers of the records concerned */
    /* For contradicting records, an owned array with the {"value","source"} of each. */
    json_t     *values;
    /* Of an expired right or a conflict: what it is about and what was found, as keys, days and
     * values without our wording. It is not stored. A release depends on it (suit_gate.h). */
    const char *facts;

    json_t *stored_json; /* the JSON from which this result was loaded, or NULL; owned */
};

struct screening_results {
    /* The array of results, for POOL_EACH. Adding a result may move the array. */
    struct screening_result *all;
    size_t                   n;
    /* The numbers of blocking results and of warnings. Informational results count as neither. */
    size_t                   blocking_n, warnings_n;
    /* True if the results also cover the validation of the documents drafted for the suit. */
    bool                     is_checked;
    /* The labels of the values that were compared with what robots have collected. */
    const char              *compared[COMPARED_MAX];
    size_t                   compared_n;
    struct memory_pool       pool; /* Owns the strings of the screening results. */
};
void screening_results_fini(struct screening_results *f); /* Wipes and frees; use with DEFER. */

/* Adds a screening result with the standard message for its kind `id`. `message_args` has the
 * values for the message's placeholders. */
enum gz_err screening_results_add(struct screening_results *f, enum screening_finding_code id,
                                  const struct bytes *message_args);
/* Adds a screening result with the caller's texts. If `remedy` is NULL, the standard remedy is
 * used. */
enum gz_err screening_results_add_with_reason(struct screening_results   *f,
                                              enum screening_finding_code id, struct bytes reason,
                                              const char *remedy);
/* Adds a screening result from the JSON that a draft suit has stored. Older drafts stored only
 * "code" and "words" (the message). GZ_CORRUPT: the code is unknown. */
enum gz_err screening_results_add_stored(struct screening_results *f, json_t *row);

/* Adds a label, which must be a literal, to f->compared unless it is there. */
void screening_results_note_compared(struct screening_results *f, const char *label);

/* Returns the screening result that was just added, so that the caller can set what it is about. */
struct screening_result       *screening_results_last_added(const struct screening_results *f);
/* Returns the first screening result of this kind, or NULL. */
const struct screening_result *screening_results_find(const struct screening_results *f,
                                                      enum screening_finding_code     id);

/* Turns the screening result into a warning if it blocks the suit, and updates the list's
 * counts. */
void screening_result_make_warning(struct screening_results *f, struct screening_result *one);
/* Overrides the screening result with an officer's reason, if the result may be overridden and has
 * not been yet. A blocking result then becomes a warning. A reason that is NULL, blank or too long
 * changes nothing. */
void screening_result_override(struct screening_results *f, struct screening_result *one,
                               const char *reason);
/* Overrides each screening result for which an officer has given a reason. `reasons` is NULL or
 * maps the results' codes to reasons: {"balance": "…"}. */
void screening_results_override(struct screening_results *f, const json_t *reasons);
const char *screening_reason_in_request(const json_t *reasons, enum screening_finding_code id);

/* Whether the finding says only that the complaint declares the loan due: the answered stop
 * `not_due`, or the papers' notice of it. A reviewer may confirm that for many drafts at once. */
bool screening_result_is_declaration(const struct screening_result *one);

/* These two functions encode screening results for storage and for clients. Both return a new
 * reference, or NULL if out of memory. The list tells a declaration once, as `declares_due`. */
json_t *screening_result_json(const struct screening_result *one);
json_t *screening_results_json(const struct screening_results *f);
