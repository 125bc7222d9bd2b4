/* Records clerks' downloads of case files. Each download remembers its documents, so that a clerk's
 * confirmation of the import into the case system covers exactly those. Every function that writes
 * requires a transaction. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum { DOWNLOAD_TOKEN_SIZE = 37 };

/* These numbers are stored in the database, so never change them. */
enum clerk_download_state { DOWNLOAD_PREPARED = 1, DOWNLOAD_FETCHED = 2, DOWNLOAD_CONFIRMED = 3 };

struct clerk_download {
    int64_t                   id;
    /* Identifies the download. It is a UUID, because a restored database reuses row IDs. */
    char                      token[DOWNLOAD_TOKEN_SIZE];
    int64_t                   created_ms;
    /* The download has all documents of the case file, not only those that the case system still
     * lacks. */
    bool                      has_all_documents;
    enum clerk_download_state state;
};
/* Records a new download by this account, and sets r->id. */
enum gz_err clerk_download_add(struct db *db, struct clerk_download *r, const char *account);
enum gz_err clerk_download_add_document(struct db *db, int64_t download_id, int64_t filed_id,
                                        int document_number);
/* Advances a download to `state`. A download that is already further on is left unchanged. */
enum gz_err clerk_download_advance_state(struct db *db, int64_t id,
                                         enum clerk_download_state state);
enum gz_err clerk_downloads_delete_older_than(struct db *db, int64_t before_ms);
/* Finds a download by its token. Returns GZ_MISSING if this account has no such download. */
enum gz_err clerk_download_get_by_token(struct db *db, struct bytes token, const char *account,
                                        struct clerk_download *out);
/* Appends a struct clerk_download for each of the account's newest completed downloads that contain
 * a document of this court not yet imported into the case system. A nonzero filed_id limits the
 * search to that suit. */
enum gz_err clerk_downloads_list_not_imported(struct db *db, const char *account,
                                              struct bytes court, int64_t filed_id,
                                              struct buf *out);

struct clerk_download_totals_per_suit {
    int64_t filed_id, document_count, total_bytes;
};
/* Appends a struct clerk_download_totals_per_suit for each suit with documents in the download
 * `download_id`. */
enum gz_err clerk_download_list_totals_per_suit(struct db *db, int64_t download_id,
                                                struct buf *out);
enum gz_err clerk_download_has_document(struct db *db, int64_t download_id, int64_t filed_id,
                                        int document_number, bool *out);
/* Marks the download's documents of one suit as imported into the case system, unless they are
 * already there or struck out. *marked_count receives the number marked. */
enum gz_err clerk_download_mark_imported_to_case_system(struct db *db, int64_t download_id,
                                                        int64_t filed_id, int64_t now_ms,
                                                        uint64_t *marked_count);
