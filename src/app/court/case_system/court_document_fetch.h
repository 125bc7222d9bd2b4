/* Fetches the court documents that events of the court's case system announce. A document that can
 * be fetched at once is attached to its event's docket entry. Any other is recorded as missing.
 * When it arrives later, it gets a docket entry of its own (code `notice`), whose field `paper_of`
 * points to the event's entry. */
#pragma once
#include "app/court/case_system/file_exchange_job.h"
#include "app/court/filing_status.h"

struct announced_court_document {
    const struct case_system_config *system;
    const json_t                    *rule, *event;
    /* True if the event announces a court document, and the mapping file (key `paper`) says which
     * type of document such events carry */
    bool                             is_announced;
    /* true if the download timed out, or was skipped after an earlier timeout */
    bool                             is_deferred;
    struct buf                       content; /* the document's PDF; empty if it was not fetched */
};
void announced_document_fini(
    struct announced_court_document *p); /* Frees its contents. Use with DEFER. */
/* Tries to download the court document that the event announces. Call outside a transaction, after
 * setting p->system, p->rule and p->event. Waits at most two seconds, and sets *has_timed_out if no
 * answer comes. If that flag is already set, no download is tried. */
enum gz_err announced_document_fetch(struct announced_court_document *p, struct http_client *http,
                                     bool *has_timed_out);
/* Attaches the event's document to the new docket entry `draft`, or records the document as missing
 * if it was not fetched. Call inside a transaction, before the entry is added to the docket. */
enum gz_err announced_document_attach_to_docket_entry(const struct court_staff_context      *d,
                                                      const struct announced_court_document *p,
                                                      const struct filing_row               *suit,
                                                      struct docket_entry_draft             *draft);
/* Stores the court document of a case system event that is not itself added to the docket. The
 * document gets its own docket entry, or is recorded as missing. `manual_entry` is the entry that
 * staff made for the same step, or NULL. Call inside a transaction. */
enum gz_err announced_document_add_as_separate_entry(const struct court_staff_context      *d,
                                                     const struct announced_court_document *p,
                                                     const struct docket_entry *manual_entry,
                                                     struct filing_row         *suit);

/* Retries the download of the next court document that was announced but is still missing.
 * GZ_MISSING: no retry is due. */
enum gz_err missing_documents_fetch_next(const struct file_exchange_job *c);
/* Enters the PDF that a clerk uploads for an announced but missing court document. GZ_MALFORMED:
 * the file is no acceptable PDF. GZ_CONFLICT: the document is no longer missing. Both come with
 * *why. */
enum gz_err missing_court_document_add_from_clerk(const struct court_staff_context *d,
                                                  int64_t suit_id, int64_t document_id,
                                                  struct bytes pdf, struct buf *why);
