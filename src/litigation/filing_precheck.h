/* Runs the platform's own validation on a suit that is only drafted, and words each error for the
 * bank's staff. It needs no connection. Pure. */
#pragma once
#include "base/buf.h"

struct filing_precheck {
    /* The courts' rules as JSON. If they cannot be decoded, only the filing's format is checked. */
    struct bytes rules;
    struct bytes filing;      /* the filing's JSON; its digests may be placeholders */
    uint64_t     files_bytes; /* the total size of the files that are known so far */
};
/* Appends one line for each thing that the court would refuse, or would ask to have mended. */
enum gz_err filing_precheck_list_refusals(const struct filing_precheck *in, struct buf *out);
/* Whether the court with this code takes a file of this type (base/content_type.h). A court that
 * the rules do not describe takes PDF, JPEG and PNG. */
bool filing_precheck_accepts_type(struct bytes rules, struct bytes court, const char *media_type);
