/* The queue of court documents that an event of the courts' case system has named, but that the
 * platform could not yet fetch from that system. */
#pragma once
#include "store/db/db.h"

enum { UNFETCHED_WORD_MAX = 64, UNFETCHED_NUMBER_MAX = 128, UNFETCHED_NAME_MAX = 120 };
enum { UNFETCHED_REFUSAL_SIZE = 1024 };

struct unfetched_document {
    int64_t id, filed_id;
    /* The code and the time of the docket entry that the document belongs to. The code is "" if the
     * document has no docket entry. */
    char    entry_code[UNFETCHED_WORD_MAX + 1];
    int64_t entry_ms;
    /* The document's ID in the case system; "" if that ID is unusable. */
    char    case_system_id[UNFETCHED_NUMBER_MAX + 1];
    char    slot[UNFETCHED_WORD_MAX + 1], name[UNFETCHED_NAME_MAX + sizeof ".pdf"];
    /* Which kind of court decision the document is, or "" if it is not a decision. */
    char    decision_kind[UNFETCHED_WORD_MAX + 1];
    int64_t next_ms;
    /* Why the fetched document failed its check, for the clerk; "" if none has come. */
    char    refusal[UNFETCHED_REFUSAL_SIZE];
};
/* unfetched_document_add queues a document that could not be fetched, and ignores p->id. Adding,
 * postponing and removing a document all require a transaction. */
enum gz_err unfetched_document_add(struct db *db, const struct unfetched_document *p);
/* Stores p->next_ms and p->refusal. */
enum gz_err unfetched_document_postpone(struct db *db, const struct unfetched_document *p);
enum gz_err unfetched_document_remove(struct db *db, int64_t id);
/* Returns a suit's first unfetched document with an ID above `after`. This function and
 * unfetched_document_next_due return GZ_MISSING if there is none. */
enum gz_err unfetched_document_next_in_suit(struct db *db, int64_t filed_id, int64_t after,
                                            struct unfetched_document *out);
enum gz_err unfetched_document_next_due(struct db *db, int64_t now_ms,
                                        struct unfetched_document *out);
