/* Downloads the court documents that the case system's events refer to. A document that arrives at
 * once is attached to its event's docket entry. Otherwise it is noted as missing, and gets a
 * separate docket entry when it does arrive. One that fails its check counts as missing: it stays
 * in the case system, the clerk is told why, and it is fetched again until he uploads one. */
#pragma once
#include "app/court/case_system/file_exchange_job.h"
#include "app/court/filing_status.h"
#include "app/form/paper_reasons.h"

struct announced_court_document {
    const struct case_system_config *system;
    const json_t                    *rule, *event;
    /* True if the case system's event refers to a court document that can be downloaded */
    bool                             is_announced;
    /* true if the download timed out, or was skipped after an earlier timeout */
    bool                             is_deferred;
    struct buf                       content; /* the document's PDF; empty if it was not fetched */
    struct decision_paper            read;    /* what that PDF says */
    struct buf                       refusal; /* why it does not open */
};
void announced_document_fini(
    struct announced_court_document *p); /* Frees its contents. Use with DEFER. */
/* Downloads the court document that a case system event refers to, waiting at most two seconds. A
 * timeout sets *has_timed_out, and later calls with that flag set skip the download. Set p->system,
 * p->rule and p->event first, and call outside a transaction. */
enum gz_err announced_document_fetch(struct announced_court_document *p,
                                     struct case_system_call_options call, bool *has_timed_out);
/* Attaches the event's document to the new docket entry `draft`, whose extra fields are `fields`,
 * or records the document as missing. Call inside a transaction, before the entry is added. */
enum gz_err announced_document_attach_to_docket_entry(const struct court_staff_context      *d,
                                                      const struct announced_court_document *p,
                                                      const struct filing_row               *suit,
                                                      struct docket_entry_draft             *draft,
                                                      json_t *fields);
/* Gives the court document that came with a case system event a docket entry of its own, or notes
 * it as missing. Use this when the event itself gets no entry. `manual_entry` is the entry that
 * staff already made for the same step, or NULL. Call inside a transaction. */
enum gz_err announced_document_add_as_separate_entry(const struct court_staff_context      *d,
                                                     const struct announced_court_document *p,
                                                     const struct docket_entry *manual_entry,
                                                     struct filing_row         *suit);

/* Retries the download of the next court document that was announced but is still missing.
 * GZ_MISSING: no retry is due. */
enum gz_err missing_documents_fetch_next(const struct file_exchange_job *c);
/* Enters the PDF that a clerk uploads for an announced but missing court document. GZ_MALFORMED:
 * the file fails court_paper_check. GZ_CONFLICT: the document is no longer missing. Both come with
 * *why. */
struct clerk_document_upload {
    int64_t      suit_id, document_id;
    struct bytes pdf;
    const char  *paper_reason;
};
enum gz_err missing_court_document_add_from_clerk(const struct court_staff_context   *d,
                                                  const struct clerk_document_upload *upload,
                                                  struct buf                         *why);
