/* Forwards a defendant's document to the plaintiff as a docket entry. Docket entries must hold no
 * personal data, so the defendant's text goes only into the attached files. */
#pragma once
#include "app/court/filing_file_storage.h"
#include "app/court/party/case_with_defendants.h"

enum { FORWARDED_FILES_MAX = 4, FORWARDED_NAME_SIZE = 128 };

/* The files that the plaintiff receives for one document. */
struct forwarded_files {
    size_t n;
    struct forwarded_file {
        const char       *document_type;
        char              name[FORWARDED_NAME_SIZE];
        struct buf        content;
        struct court_file file;
    } list[FORWARDED_FILES_MAX];
    /* The exhibit's certificate is missing, because it is not on the chain yet */
    bool lacks_certificate;
};
void forwarded_files_fini(struct forwarded_files *f); /* Frees its contents. Use with DEFER. */

/* Reads the document and stores its files for the plaintiff. Call before the transaction. */
enum gz_err stage_plaintiff_copy_of_stored_document(const struct case_with_defendants *c,
                                                    const struct submitted_document   *p,
                                                    struct staged_files               *staged,
                                                    struct forwarded_files            *out);
/* Stores the plaintiff's copy of a defendant's document that is forwarded at the moment of
 * submission. The caller passes its bytes, because the original is not stored yet. Call before the
 * transaction. */
enum gz_err stage_plaintiff_copy_of_new_document(const struct case_with_defendants *c,
                                                 const struct submitted_document   *p,
                                                 struct bytes file, struct staged_files *staged,
                                                 struct forwarded_files *out);
/* Reads a document's files for the plaintiff without storing them, for a caller that is already in
 * a transaction. */
enum gz_err read_files_for_plaintiff(const struct case_with_defendants *c,
                                     const struct submitted_document   *p,
                                     struct forwarded_files            *out);
/* Who makes the docket entry for a forwarded document, and the time that the entry states. */
struct forwarding_author_and_time {
    enum court_step_actor by;
    struct time           when;
};
/* These two functions add the docket entry that forwards a defendant's document to the plaintiff.
 * The first lets the caller choose the entry's author and time. Call inside a transaction. */
enum gz_err forward_defendant_document_as_given_actor(
    struct case_with_defendants *c, int party_position, const struct submitted_document *p,
    const struct forwarded_files *staged, struct forwarding_author_and_time author_and_time);
enum gz_err forward_defendant_document(struct case_with_defendants *c, int party_position,
                                       const struct submitted_document *p,
                                       const struct forwarded_files    *staged);
/* Sends the certificates that were not ready when their evidence was forwarded, and are ready now.
 * One failure does not stop the others. */
enum gz_err forward_pending_exhibit_certificates(const struct court *court, struct db *db);
/* Enters in the docket that the judge has decided a defendant's request or late appeal. The judge's
 * reasons are stored with the document, not in the docket. `ruling` is the judge's PDF, already
 * stored, and may be empty. Call inside a transaction. */
enum gz_err docket_add_decision_on_defendant_request(struct case_with_defendants *c,
                                                     int                          party_position,
                                                     const struct submitted_document *p,
                                                     struct court_file                ruling);
/* Enters in the docket that the judge has extended the defendant's deadline to answer. Call inside
 * a transaction. */
enum gz_err docket_add_extension_of_time_to_answer(struct case_with_defendants *c,
                                                   int party_position, struct date until);
