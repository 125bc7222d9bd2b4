/* The draft of a judgment (判决书草稿) as a Word document, worded by data/forms/judgment.txt. */
#pragma once
#include "app/court/desk/judgment_signing.h"
#include "app/court/desk/proposed_judgment.h"

/* Returns a sentence on why the user may not have a draft judgment at all, because the case is not
 * open for judgment or is another judge's. Returns NULL otherwise. */
const char *judgment_draft_refusal_reason(const struct proposed_judgment *j);

/* Appends the draft judgment as DOCX, with 【请补充】 for amounts that cannot be calculated. The
 * caller must write the request to the audit log.
 * GZ_DENIED: the case is another judge's. GZ_CONFLICT: the case has ended without a judgment, or is
 * not ready for one. GZ_LIMIT: the calculation sheet is too long. Each error comes with a message
 * in *why. */
enum gz_err judgment_draft_write(const struct proposed_judgment *j, struct buf *out,
                                 struct buf *why);
/* Does the same for a batch, with date and clerk unless `signing` is NULL. A draft without its
 * amounts is refused, because it could be missed among many. If the trial is over and no gap is
 * left, the text is not marked 草稿, and *is_final is true. */
enum gz_err judgment_draft_write_signed(const struct proposed_judgment *j,
                                        const struct judgment_signing *signing, struct buf *out,
                                        bool *is_final, struct buf *why);
#define JUDGMENT_DRAFT_AUDITED "下载判决书草稿"
