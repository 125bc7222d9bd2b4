/* Builds a filing package: one filing's JSON together with the files that it refers to by
 * digest. */
#pragma once
#include "app/litigation/filing/court_filing_json.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/files_attached_to_filing.h"
#include "store/litigation/suit_table.h"

enum { FILING_FILES_MAX = 4000 };

struct filing_package {
    json_t             *filing; /* the filing's JSON; the package owns it and the files */
    size_t              files_n;
    /* The files, not yet stored. Until filing_encrypt has run, a file's field `encrypted_content`
     * holds its unencrypted bytes. */
    struct filing_file *files;
};
void        filing_package_fini(struct filing_package *p); /* Frees the package. Use with DEFER. */
/* Returns the file extension for an original that a court accepts: "pdf", "jpg" or "png". */
const char *filing_file_extension(struct bytes content);

/* Builds a suit's first filing: its approved documents, with the bank's seal where they have one,
 * and its evidence. court_code identifies the suit's court. Evidence that cannot be certified now
 * is sent without a certificate, which the court allows. */
enum gz_err filing_package_build_for_suit(const struct litigation_context *l, struct parsed_suit *s,
                                          const struct suit *stored, const char *court_code,
                                          struct filing_package *out);
/* Sets *out to the JSON that the suit's first filing would have, for validation. It reads and
 * renders no file, so its reference and digests are placeholders, and it has no certificates. */
enum gz_err filing_package_outline(const struct litigation_context *l, struct parsed_suit *s,
                                   const struct loan_facts *f, const char *court_code,
                                   json_t **out);
/* Adds items of evidence to the filing package, with the certificates of each item and of the
 * records that it cites. `evidence_items` is a JSON array of {"number", "name", "source", "proves",
 * "id", "file"}, or NULL. */
enum gz_err filing_package_add_evidence(const struct litigation_context *l,
                                        const json_t *evidence_items, struct filing_package *p);
/* Adds a file whose digest is already in the filing's JSON. `record` is the id of the stored record
 * that holds the file. If `record` is empty, the content itself is stored with the filing. */
enum gz_err filing_package_add_file(struct filing_package *p, struct bytes record,
                                    struct bytes content);
/* Adds a finished document, such as a signed request to withdraw, to the package and to the
 * filing's JSON list "documents". */
enum gz_err filing_package_add_document(struct filing_package *p, const char *category,
                                        const char *name, struct bytes content);
