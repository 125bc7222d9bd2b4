/* Heading and layout helpers shared by the PDFs of certificates, verification reports and receipts.
 *
 * A `directory` parameter holds display settings from the court: {"verify_page": URL,
 * "member_names": {organisation: name}}. It may be NULL or lack either field. It is only printed;
 * no verification depends on it. */
#pragma once
#include <jansson.h>

#include "core/policy.h"
#include "document/page_text.h"

/* A short code for looking up a record is printed under its QR code. The code is this many bytes of
 * the record's hash, in Base32. */
enum { LOOKUP_CODE_BYTES = 10 };

/* Returns an organisation's display name from the court's list in `directory`, or the
 * organisation's identifier if it is not listed. */
struct bytes directory_name(const json_t *directory, struct bytes organisation);
/* Returns the URL of the court's web page for verifying evidence, or "" if the court has none. */
const char  *court_verification_page_url(const json_t *directory);
/* Returns a Chinese sentence that says whether one organisation or several nodes keep the evidence
 * ledger. */
const char  *describe_who_operates_ledger(const struct policy *policy);

struct paper_head {
    const char        *title;
    struct bytes       subtitle;
    const char        *label; /* The label printed with `value` in the row below the subtitle. */
    struct bytes       value;
    const json_t      *directory;
    /* The evidence record's hash. If NULL, no QR code is printed. */
    const struct hash *fingerprint;
    /* What the QR code contains when the court has no web page for verifying evidence. If this is
     * empty, the code contains the record's hash. */
    struct bytes       locator;
    bool               has_no_court; /* This is said in place of the address for verifying. */
};
/* Writes the document's heading. The text may be untrusted: unprintable characters are replaced, as
 * they are in write_banner. */
enum gz_err write_paper_head(struct writing *w, const struct paper_head *head);
enum gz_err write_labelled_text_row(struct writing *w, const char *label, struct bytes text);

/* Writes a notice that readers must not miss, on a tinted background below the QR code and its
 * caption. */
enum gz_err write_banner(struct writing *w, struct bytes text);
/* Starts a new PDF page with the title "Annex: technical information". */
enum gz_err write_annex_title(struct writing *w);
