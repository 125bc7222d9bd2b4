/* Which of the plaintiff's and the court's files a served defendant may open. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Appends to *out the documents that the defendant may open. These are the complaint with its
 * annexes and amendments, the court's documents served on him, and those responses by the plaintiff
 * that he is allowed to see. */
enum gz_err list_documents_open_to_defendant(const struct case_with_defendants *c,
                                             const struct case_defendant       *d,
                                             struct memory_pool *pool, struct filed_documents *out);
/* The next three functions say what is withheld from all defendants: by the type of a plaintiff's
 * document, by the kind of a later filing, and by the docket entry of a court's document. The
 * case's file list marks such documents as restricted. */
bool        document_type_is_hidden_from_defendants(const char *document_type);
bool        filing_kind_is_hidden_from_defendants(const char *kind);
bool        docket_entry_is_hidden_from_defendants(const struct docket_entry *e);
/* Whether the plaintiff's document with this SM3 hash responds to a defendant's document that the
 * other defendants may not see. */
bool        plaintiff_response_concerns_hidden_document(const struct case_with_defendants *c,
                                                        const char                        *sm3);

/* Returns, as JSON, the plaintiff's response to the defendant's own document with this number, or
 * NULL. The response's file is named only if he may open it. */
json_t *plaintiff_response_json_for_defendant(const struct case_with_defendants *c,
                                              const struct case_defendant       *d,
                                              int64_t                            document_number);
/* Returns the newest decision that the defendant may read, or NULL. */
const struct docket_entry *newest_decision_open_to_defendant(const struct case_with_defendants *c,
                                                             const struct case_defendant       *d);
/* Returns the docket entry with the PDF of the newest decision that the defendant may read. The PDF
 * may have come in a later entry than the case system's report of the decision. */
const struct docket_entry *find_decision_pdf_readable_by_defendant(
    const struct case_with_defendants *c, const struct case_defendant *d);
/* Whether an item of the plaintiff's evidence is hidden from defendant `d`. Personal documents,
 * such as identity cards, are hidden unless they are clearly his own; with `d` NULL, all are
 * hidden. If the records name no owner, the wording of the evidence list decides. Evidence with an
 * unreadable certificate is hidden too. */
bool        evidence_is_hidden_from_defendant(const struct case_with_defendants *c,
                                              const struct case_defendant       *d,
                                              const struct filed_evidence_item  *item);
/* Appends the content of the suit's file that has this SM3 hash (in hex). The caller has checked
 * that the reader may open it. */
enum gz_err suit_file_read_by_sm3(const struct case_with_defendants *c, struct bytes sm3,
                                  struct buf *out);
