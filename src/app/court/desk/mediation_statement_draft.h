/* Drafts a mediation statement (民事调解书) from the template data/forms/mediation.txt. The draft
 * states every agreed amount, because the final PDF is later checked for these amounts
 * (operative_part_pdf_check.h). */
#pragma once
#include "app/court/desk/mediation_statement.h"
#include "app/court/party/case_with_defendants.h"

/* Appends the draft mediation statement as DOCX. */
enum gz_err mediation_draft_write(const struct case_with_defendants *c,
                                  const struct mediation_statement *m, struct buf *out);
