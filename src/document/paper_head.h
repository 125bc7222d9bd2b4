/* What the certificate, the verification report and the receipt have in common.
 *
 * A directory is the part of the court's published rules that these papers print:
 * {"verify_page": URL, "member_names": {organisation: name}}. Either member may be absent, and the
 * directory may be NULL. It serves for display only; no verification depends on it. */
#pragma once
#include <jansson.h>

#include "core/policy.h"
#include "document/page_text.h"

/* The lookup code under a QR code is this many bytes of the fingerprint, in Base32. */
enum { LOOKUP_CODE_BYTES = 10 };

/* Returns the identifier itself if the directory has no name for it. */
struct bytes directory_name(const json_t *directory, struct bytes organisation);
/* "": the court has published none. */
const char  *directory_verify_page(const json_t *directory);
/* One sentence on who keeps the ledger. */
const char  *ledger_form_sentence(const struct policy *policy);

struct paper_head {
    const char        *title;
    struct bytes       subtitle;
    const char        *label; /* of the row below the subtitle */
    struct bytes       value;
    const json_t      *directory;
    const struct hash *fingerprint; /* of the paper's record; NULL: there is no QR code */
    struct bytes locator; /* the QR code's text without a verify_page; empty: the fingerprint */
};
/* The texts of these two functions need not be safe to print. */
enum gz_err write_paper_head(struct writing *w, const struct paper_head *head);
enum gz_err write_text_value(struct writing *w, const char *label, struct bytes text);

/* The sentences that a reader must not miss, on a tinted ground below the lookup code. */
enum gz_err write_banner(struct writing *w, struct bytes text);
/* Begins a new page. */
enum gz_err write_annex_title(struct writing *w);
