/* Who may read a defendant's documents. The plaintiff reads those that the clerk has forwarded. A
 * co-defendant reads those that the clerk has also shared. Private kinds can never be shared. */
#pragma once
#include "app/court/party/defendant_case_actions.h"

enum co_defendant_sharing_rule {
    SHARING_NEVER,
    SHARING_ON_REVIEW,  /* co-defendants get the document only if the clerk says so */
    SHARING_BY_DEFAULT, /* co-defendants get the document unless the clerk withholds it */
};
struct default_document_sharing {
    enum co_defendant_sharing_rule sharing;
    /* Why the document is not shared by default, in Chinese; NULL if it is shared. */
    const char                    *why;
};
struct default_document_sharing default_sharing_of_document(const struct submitted_document *p);

struct document_requester {
    enum { READER_COURT, READER_PLAINTIFF, READER_DEFENDANT } side;
    int place; /* if the reader is a defendant: his position among the parties */
};
/* Whether the reader may open `p`, which is one of the author's documents. */
bool defendant_document_is_readable_by(const struct case_with_defendants *c,
                                       const struct case_defendant       *author,
                                       const struct submitted_document   *p,
                                       struct document_requester          reader);
/* Whether the co-defendant at reader_position may be told that this document exists, although it
 * was not shared with him. */
bool may_co_defendant_know_of_withheld_document(const struct case_with_defendants *c,
                                                const struct case_defendant       *author,
                                                const struct submitted_document   *p,
                                                int                                reader_position);
/* Whether the other defendants may not see this document, because its kind is private or it has not
 * been shared with them. */
bool document_is_hidden_from_co_defendants(const struct case_with_defendants *c,
                                           const struct submitted_document   *p);

/* Stores in p->stored whether a document that is being forwarded to the plaintiff is also shared
 * with the co-defendants. is_shared is the clerk's choice, or NULL to follow
 * default_sharing_of_document. */
enum gz_err defendant_document_set_sharing(const struct case_with_defendants *c,
                                           struct submitted_document *p, const json_t *is_shared,
                                           struct buf *why);
/* Lets a clerk share a defendant's document with the co-defendants, or withhold it from them. The
 * document must already have been forwarded to the plaintiff. */
enum gz_err share_or_withhold_forwarded_document(const struct court_staff_context      *d,
                                                 const struct defendant_action_request *o,
                                                 struct buf                            *why);
