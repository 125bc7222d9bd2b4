/* Tracks which of a suit's documents need the bank's official seal (盖章) and which have it, and
 * provides the files for the court. A document needs the seal if its text contains SEAL_MARK. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/litigation/stamped_document_pages.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

#define SEAL_MARK       "盖章）："   /* "stamp):", the text that marks where a document is sealed */
#define AUTHORITY_TITLE "授权委托书" /* the power of attorney's title in data/forms/letters.txt */

/* An application for enforcement has a sheet for each of its case's loans (CASE_LOANS_MAX). */
enum { SUIT_PAPERS_MAX = 74, PAPER_TITLE_SIZE = 128 };

struct scan_batch_queue;
/* The configuration for putting the bank's seal on documents, shared between threads. */
struct official_seal_config {
    bool                    is_required; /* unsealed documents may not be filed */
    /* The signing service's address; NULL if there is no such service */
    const char             *url;
    /* The signing service's bearer token; empty if none is needed */
    struct buf              token;
    struct signature_roots *roots;
    unsigned                timeout_ms; /* the timeout per document */
    _Atomic int64_t         fail_fast_until_ms;
    struct scan_batch_queue
        *scan_batches; /* the queue of uploaded scans; borrowed, and may be NULL */
};
static inline bool official_seals_are_required(const struct litigation_context *l)
{
    return l->sealing != NULL && l->sealing->is_required;
}

struct document_seal_status {
    char         name[PAPER_TITLE_SIZE]; /* the file name, such as "complaint.pdf" */
    /* The title, such as 起诉状 (complaint); unique within a suit. */
    char         title[PAPER_TITLE_SIZE];
    struct paper unrendered_document;
    struct buf   pdf;       /* the document's content if it is already rendered; otherwise empty */
    const char  *category;  /* the court's document category; set if `pdf` is already rendered */
    struct hash  text_hash; /* SM3 of the document's whole text */
    bool         needs_seal;
    /* The stored sealed version of the document, without the file's content. Its state is SEAL_NONE
     * if there is none. */
    struct stamped_document_or_page sealed_version;
    bool                            has_scanned_pages;
};
struct suit_seal_checklist {
    const struct suit  *suit;
    /* The reference of the motion whose documents are listed; NULL if they are the suit's own. */
    const char         *motion_reference;
    struct loaded_suit  loaded;
    struct parsed_suit *parsed;
    size_t              n, unsealed_n; /* unsealed_n: documents that still lack a required seal */
    struct document_seal_status documents[SUIT_PAPERS_MAX];
};
void suit_seal_checklist_fini(struct suit_seal_checklist *s); /* Wipes and frees. Use with DEFER. */
static inline bool document_lacks_required_seal(const struct document_seal_status *p)
{
    return p->needs_seal && p->sealed_version.state == SEAL_NONE;
}
/* Lists the suit's documents and their seals, without rendering any PDF. *out borrows s.
 * GZ_MALFORMED: the suit is too incomplete to generate its documents. */
enum gz_err suit_seal_checklist_read(const struct litigation_context *l, const struct suit *s,
                                     struct suit_seal_checklist *out);
/* Loads the suit into *out, but leaves the list of documents to seal empty. */
enum gz_err suit_seal_checklist_init_empty(const struct litigation_context *l, const struct suit *s,
                                           struct suit_seal_checklist *out);
/* A motion's document, to be added to a suit's list of documents to seal. Its sealed version is
 * looked up by `content_hash`, a digest of its content. */
struct motion_document_to_seal {
    const char *name; /* the file name, such as 01_撤诉申请书.pdf (request to withdraw) */
    struct hash content_hash;
    bool        needs_seal;
};
enum gz_err suit_seal_checklist_add_motion_document(const struct litigation_context      *l,
                                                    struct suit_seal_checklist           *s,
                                                    const struct motion_document_to_seal *paper);
/* Appends the document's PDF, ready to receive the seal. */
enum gz_err document_render_for_sealing(struct fonts *fonts, const struct document_seal_status *p,
                                        struct buf *out);
/* Always returns GZ_CONFLICT, and lists in *why the documents that lack their seal. */
enum gz_err refuse_for_missing_seals(const struct suit_seal_checklist *s, struct buf *why);
/* Finds a document that needs a seal by its file name or title. Returns NULL if there is none. */
const struct document_seal_status *suit_seal_checklist_find_document(
    const struct suit_seal_checklist *s, struct bytes name);

/* Calls `visit` with the PDF of each of the suit's documents, using the sealed file where there is
 * one. If seals are mandatory, an unsealed document is replaced by a placeholder page, because the
 * court's pre-check of a filing needs a file for each document. */
enum gz_err suit_for_each_sealed_or_plain_pdf(const struct litigation_context *l,
                                              const struct suit *s, suit_paper_visitor visit,
                                              void *ctx);

/* stamped_pages_encrypt encrypts a sealed document or scanned page under the loan's key into
 * p->encrypted_file. stamped_pages_decrypt loads and decrypts one, appending to `content`. The
 * caller must set the suit, text digest and page number in `p`. */
enum gz_err stamped_pages_encrypt(const struct litigation_context *l, const struct suit *s,
                                  struct bytes content, struct stamped_document_or_page *p);
enum gz_err stamped_pages_decrypt(const struct litigation_context *l, const struct suit *s,
                                  struct stamped_document_or_page *p, struct buf *content);
/* Stores complete sealed documents in one transaction, with an audit entry. */
enum gz_err sealed_documents_store(const struct litigation_context *l, const struct account *by,
                                   const struct suit *s, struct stamped_document_or_page *documents,
                                   size_t n);
/* Checks that the suit's documents may get the bank's seal. GZ_CONFLICT: the suit is not approved,
 * or its loan's records have changed; *why says what to do. */
enum gz_err suit_check_documents_may_be_sealed(const struct litigation_context *l,
                                               const struct account *by, const struct suit *s,
                                               struct buf *why);
