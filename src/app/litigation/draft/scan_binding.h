/* Makes one exhibit of the scans of one paper (合订), because a court numbers papers, not files.
 * The bound PDF is recorded once, cites its scans, and serves every later draft with the same ones.
 * A signed file stays on its own, since binding would remove its signature. */
#pragma once
#include "app/litigation/draft/select_suit_evidence.h"

/* Replaces adjacent scans of one paper with one item, or with as few as fit into `bytes_max` and
 * into the vault. */
enum gz_err scan_binding_apply(const struct litigation_context *l, const struct loan_facts *f,
                               uint64_t bytes_max, struct suit_evidence_list *list);
/* Whether the first evidence number is that of a bound PDF with the second among its scans. */
bool scan_binding_contains(const struct loan_facts *f, struct bytes binding, struct bytes scan);
/* Appends a PDF or a picture as a PDF that can be joined with others, and counts its pages. */
enum gz_err scan_binding_make_pages(struct bytes file, struct buf *pdf, size_t *pages);
