/* The fields that have no column of their own. The page asks for those that are needed, and an
 * answer gives the field one value for the whole sheet, or another field's column. A field without
 * an answer is unknown.
 *
 * An identity takes no value, an amount only zero, and only granted amounts share a column. Only
 * shared columns and common terms are remembered for the same headings. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

/* Takes the answers that were chosen, remembered or proposed, for a sheet whose columns are
 * assigned. An answer that cannot be used holds back the file. */
enum gz_err                sheet_answer_settle_all(struct import_sheet *s);
/* Returns NULL if nobody has answered or proposed anything for the field. */
const struct field_answer *sheet_answer_find(const struct import_sheet *s, size_t field);
/* Whether the answer was only remembered, and is one value or a stand-in for a contract's term. A
 * row may have been given its own since, which stays. SHEET_ANSWER_KEPT_OUT says so. */
bool                       sheet_answer_only_fills_gap(const struct import_sheet *s, size_t field);
#define SHEET_ANSWER_KEPT_OUT "沿用上次的回答只补空缺：确需修改的，请重新回答，或在表中加上该列"
/* Whether the field may take a column that already has a use. */
bool        sheet_answer_may_share(const struct import_sheet *s, size_t field,
                                   const struct file_column *c);
/* Returns what follows if the field stays unknown, which may be "". It is NULL if the page need not
 * ask for the field. Call it after the rows are read. */
const char *sheet_answer_question(const struct import_sheet *s, size_t field);
