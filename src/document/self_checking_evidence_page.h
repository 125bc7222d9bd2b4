/* Builds one HTML page that holds evidence certificates, their original documents and the trusted
 * public keys, and verifies them in the browser without a network. The page can also save them as a
 * ZIP with policy.txt, 说明.txt (read-me) and the folder 证据/ (evidence), which `guzheng verify`
 * reads. */
#pragma once
#include "base/buf.h"

/* The path of the page's HTML template among the built web UI files. */
#define SELF_CHECKING_TEMPLATE "/self-checking.html"
/* The most bytes of files that one HTML page may embed. A phone's browser must hold several copies
 * of them in memory. */
enum { SELF_CHECKING_SIZE_MAX = 128 * 1024 * 1024 };
/* The limit for a download from the public pages, whose memory all visitors share. */
enum { SELF_CHECKING_PUBLIC_MAX = 24 * 1024 * 1024 };

/* An HTML page under construction, which embeds certificates and verifies them offline. Initialise
 * it with {.title = …}. */
struct self_checking_page {
    const char *title;
    bool        is_public_download;
    struct buf  cover_html, cover_text, embedded_files;
    size_t      size; /* The total bytes of all embedded files. */
};
void self_checking_page_fini(struct self_checking_page *s); /* Frees the page. Use with DEFER. */

/* Returns how many more bytes of files the page can take. */
size_t self_checking_page_room(const struct self_checking_page *s);

/* Adds a heading and plain text to the page's cover section, which is readable without scripts. */
enum gz_err self_checking_page_add_cover_section(struct self_checking_page *s, const char *heading,
                                                 struct bytes text);

/* The path, GROUP/NAME.gzcert, under which an evidence certificate is embedded in the HTML page.
 * Characters that are invalid in file names are replaced. */
struct embedded_certificate_path {
    const char *group, *name;
};
enum gz_err self_checking_page_add_certificate(struct self_checking_page       *s,
                                               struct embedded_certificate_path item,
                                               struct bytes                     gzcert);
/* Embeds a file that the evidence certificate `item` attests; `n` numbers that certificate's files.
 * Returns GZ_LIMIT, and adds nothing, if the HTML page would be too large. */
enum gz_err self_checking_page_add_original_file(struct self_checking_page       *s,
                                                 struct embedded_certificate_path item, unsigned n,
                                                 const char *name, struct bytes content);
/* Embeds a document that has no certificate and that the page therefore does not verify. It goes
 * into the folder 文书/ (documents). Returns GZ_LIMIT if the page would be too large. */
enum gz_err self_checking_page_embed_unverified_file(struct self_checking_page *s, const char *name,
                                                     struct bytes content);
/* Adds a JSON object with the full names that the page shows in place of organisations'
 * identifiers. */
enum gz_err self_checking_page_add_org_names(struct self_checking_page *s, struct bytes json);

/* Appends the finished HTML page to `out`; call it only once. Returns GZ_MALFORMED if two embedded
 * files have the same name, or if `html_template` lacks the expected placeholders. */
enum gz_err self_checking_page_write_html(struct self_checking_page *s, struct bytes html_template,
                                          struct bytes policy, struct buf *out);
