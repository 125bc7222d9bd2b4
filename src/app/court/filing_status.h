/* Builds and changes a filing's status (现状), the JSON that the API returns to the filer. It holds
 * no names or identity numbers. Each change raises the status's version number and adds a docket
 * entry, except that a mere new count of the loan's records adds no entry. */
#pragma once
#include <jansson.h>

#include "app/court/court_platform_context.h"
#include "app/docket_decoding.h"
#include "store/court/filing_row.h"

/* A docket entry that is about to be added. Strings are borrowed. */
struct docket_entry_draft {
    enum court_step_actor by;
    const char           *code;
    struct time           at;
    /* When the procedural step took place, which may differ from the entry's time; NULL: not
     * stated */
    const char           *when;
    const char           *text; /* the entry's text for readers; NULL: none */
    json_t *files; /* array of documents, consumed by filing_status_apply_change; NULL: none */
    const json_t *extra_fields; /* an object with further fields for the entry; NULL: none */
};

/* Returns the docket entry as a new JSON object, or NULL if out of memory. The caller keeps
 * ownership of e->files. */
json_t     *docket_entry_json(const struct docket_entry_draft *e);
/* filing_status_new builds a new status for the filing `f` with this receipt, and
 * filing_status_load parses the stored one. Both return a new reference, or NULL if memory runs out
 * or the text is damaged. */
json_t     *filing_status_new(const struct filing_row *f, struct bytes receipt, json_t *evidence);
json_t     *filing_status_load(const struct filing_row *f);
/* Decodes the case's progress from a status that the court itself has stored. GZ_CORRUPT: the
 * status has an unknown state. */
enum gz_err filing_status_decode_case_progress(const json_t *status, const json_t *parties_json,
                                               struct court_case_progress *out);
/* Records a change to the filing `f`: adds the docket entry `e` to the JSON `status`, copies the
 * filing's state, court and review deadline into it, and stores the serialised result in f->status.
 * The version becomes the entry's time in seconds, or the old version plus 1 if that is larger.
 * f->change_number becomes at least the entry's time in milliseconds, and is made unique when the
 * row is saved. */
enum gz_err filing_status_apply_change(struct filing_row *f, json_t *status,
                                       const struct docket_entry_draft *e);
/* Records a minor change to a filing, which does not force staff who have the filing open to reload
 * it before acting. If e->code is NULL, no docket entry is added. */
enum gz_err filing_status_apply_minor_change(struct filing_row *f, json_t *status,
                                             const struct docket_entry_draft *e);
/* Whether the filing has had only minor changes, or none, since `version`. If so, a staff member
 * who saw that version may still act on the filing. */
bool        filing_has_no_major_change_since(const struct filing_row *f, uint64_t version);
/* Moves the filing to another court, and records the transfer so that the old court can still list
 * it. The caller adds a docket entry with the time `at`. Call inside a transaction. */
enum gz_err filing_transfer_to_court(struct db *db, struct filing_row *f, struct bytes court,
                                     struct time at);
/* Returns a new JSON object {slot, name, sm3} for a document. */
json_t     *filing_document_json(const char *slot, const char *name, const struct hash *sm3);
