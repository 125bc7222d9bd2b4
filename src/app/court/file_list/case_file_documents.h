/* Lists the documents that make up a suit's case file. They are derived from its filings and
 * dockets alone, so code that adds a document to a case need not update the case's file list. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "store/court/case_file_documents.h"

enum case_file_document_kind {
    CASE_DOCUMENT_STORED,
    /* A stored file that came from the court's case management system, and so is not sent back
     * there. */
    CASE_DOCUMENT_FROM_CASE_SYSTEM,
    /* The platform generates the following kinds of document when it adds them to the case's file
     * list. */
    CASE_DOCUMENT_RECEIPT,
    CASE_DOCUMENT_REPORT,
    CASE_DOCUMENT_CERTIFICATES,
};

struct case_file_document {
    enum case_file_document_kind kind;
    /* A key that identifies the document within its case, and never changes. */
    char                         unique_key[FILE_ORIGIN_MAX + 1];
    const char                  *document_type, *title;
    const char *sm3; /* the file's hash in hex, if the document is already stored */
    const struct filed_evidence_item
           *evidence;  /* the item of evidence that this document is, or NULL */
    int64_t filing_id; /* for a receipt or report: the filing that it concerns */
    /* The submitter's position among the parties, from 1; 0: the court. */
    int     submitter;
    /* Whether the document is withheld from the defendants. For an item of evidence this flag is
     * not enough: call case_file_document_is_hidden_from_defendants. */
    bool    is_restricted;
    bool    is_struck;
    /* When the document arrived, in milliseconds; 0 if it was already part of the suit when the
     * court registered it. */
    int64_t received_ms;
};

/* A suit's documents, in the order in which they join its file list. Their strings point into this
 * struct and into the loaded case. */
struct case_file_documents {
    struct case_file_document *all;
    size_t                     n;
    struct memory_pool         pool;
    /* The JSON of the filings and statuses, into which the documents' strings point. */
    json_t                    *stored;
};
void case_file_documents_fini(
    struct case_file_documents *p); /* Frees its contents. Use with DEFER. */
/* Lists all documents of the suit's case file. *out starts as {0}. */
enum gz_err case_file_documents_read(const struct case_with_defendants *c,
                                     struct case_file_documents        *out);
/* Whether the document must be withheld from defendants. For an item of evidence, this reads its
 * certificates. */
bool        case_file_document_is_hidden_from_defendants(const struct case_with_defendants *c,
                                                         const struct case_file_document   *p);
/* Finds the suit's uploaded file by its SM3 hash in hex. GZ_MISSING: the file was lost in a restore
 * from backup. */
enum gz_err case_file_find_upload_by_sm3(const struct case_with_defendants *c, const char *sm3,
                                         struct upload *out);
