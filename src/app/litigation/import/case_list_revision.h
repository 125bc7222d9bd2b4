/* The part of a revision (case_revision.h) that compares lists: the parties and the freezes. A row
 * that omits one of them takes nothing away. */
#pragma once
#include "app/litigation/import/case_revision.h"

#define CASE_IS_NOT_IMPORTED "该案在本系统起草或登记，不随台账更改：请在该案页面办理"
#define ROW_IS_OUTDATED                                                                            \
    "本行的余额基准日早于已导入的台账，不覆盖：确需更正的，请清空本行余额和利率各列"

/* Appends a change of stored values to the item, in people's words. Its label is the value's, after
 * the name of the party or asset `whose`, which may be NULL. */
void case_list_revision_note(struct import_item *item, size_t value, const char *whose,
                             struct import_change change);
/* Lists a cell of a list that differs. Returns whether it is to be written. */
bool case_list_revision_note_cell(const struct case_revision *r, struct import_item *item,
                                  size_t column, const char *whose, const char *given,
                                  struct import_value in_force);
void case_list_revision_compare_parties(struct imported_case *given, struct case_revision *r,
                                        struct import_item *item);
void case_list_revision_compare_freezes(struct imported_case *given, struct case_revision *r,
                                        struct import_item *item);
/* Gives a new case's freezes their identifiers, and drops those that its loan has already. `h` is
 * the loan's history, or NULL if the loan is new too. */
void case_list_revision_name_freezes(struct imported_case *given, const struct loan_history *h);
