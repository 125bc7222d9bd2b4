/* Encrypts and decrypts stored filings. A filing's JSON and its documents are encrypted under the
 * loan's key and stored before anything is sent. Only filing_replace_files may be called inside a
 * transaction. */
#pragma once
#include "app/litigation/filing/filing_package.h"
#include "app/litigation/suit/filing_encryption.h"
#include "store/litigation/court_document.h"
#include "store/litigation/filing.h"

/* Serialises p->filing and encrypts it into f, and encrypts each document of p in place. f must
 * have its reference and its loan's matter_id. GZ_LIMIT: the JSON is longer than courts accept. */
enum gz_err filing_encrypt(const struct bank *bank, struct db *db, struct filing *f,
                           struct filing_package *p);
/* Encrypts a filing's already serialised JSON into f, keeping its exact bytes, and encrypts each
 * document of the package in place. */
enum gz_err filing_encrypt_serialised(const struct bank *bank, struct db *db, struct filing *f,
                                      struct bytes json_text, struct filing_package *p);
/* Replaces the files of the stored filing f with those of p. Call this in a transaction. */
enum gz_err filing_replace_files(struct db *db, const struct filing *f, struct filing_package *p);
/* court_issued_document_encrypt encrypts a document issued by the court into p->encrypted_content,
 * and court_issued_document_decrypt decrypts it. */
enum gz_err court_issued_document_encrypt(const struct bank *bank, struct db *db,
                                          const struct filing *f, struct bytes content,
                                          struct court_document *p);
enum gz_err court_issued_document_decrypt(const struct bank *bank, struct db *db,
                                          const struct filing *f, const struct court_document *p,
                                          struct buf *content);
/* The category of the JSON file, attached to a docket entry, that holds what a defendant has typed.
 * Web pages show that file's text instead of a link. */
#define PARTY_CONTENT_SLOT "party_content"
/* Reads the text that a defendant has submitted from the files attached to a docket entry. *out
 * must be NULL on entry, and stays NULL until the bank has downloaded the file. The caller must not
 * hold the lock on the encryption keys. */
enum gz_err read_defendant_submitted_text(const struct bank *bank, struct db *db,
                                          const struct filing *f, const json_t *files,
                                          json_t **out);
enum gz_err filing_file_decrypt(const struct bank *bank, struct db *db, const struct filing *f,
                                const struct filing_file *file, struct buf *content);
