/* Splits a scanned file into the separate documents that it contains, such as an identity card and
 * a licence. Each document gets its own copy of its OCR lines, with the printed labels
 * normalised. */
#pragma once
#include "document/recognition/multi_page_ocr.h"
#include "document/recognition/ocr_rules.h"
#include "document/recognition/split_multi_document_scan.h"

enum { SPLIT_DOCUMENTS_MAX = IMAGE_PAGES_MAX * SHEET_DOCUMENTS_MAX };

struct page_classification {
    enum ocr_document_type kind;
    bool                   starts_document; /* This page starts a new document. */
    /* Which of the documents on one scanned sheet this is, from 1; 0 if the sheet has only one. */
    unsigned               number_on_sheet;
};
struct documents_found_in_scan {
    /* Editable copies of the OCR lines, with one page per document: a sheet with two cards becomes
     * two pages. Each page's `sheet` says which scanned sheet it came from. */
    struct ocr_scanned_file    paper;
    struct page_classification classifications[SPLIT_DOCUMENTS_MAX];
    /* A JSON array of the notes written on the photocopies, such as "only for a loan
     * application". */
    json_t                    *remarks;
};
/* Frees the pages and remarks. Use with DEFER. */
void        documents_found_in_scan_fini(struct documents_found_in_scan *d);
/* Splits the OCR pages of `file` into documents. `kind` is the document type that the user chose
 * for all pages, or RECOGNITION_UNKNOWN to detect the type. *out must be zeroed, and must not
 * outlive `file`. */
enum gz_err split_scan_into_documents(struct ocr_scanned_file *file, const struct ocr_rules *rules,
                                      enum ocr_document_type          kind,
                                      struct documents_found_in_scan *out);
