/* Finds the stored freeze that each cell of a sheet's 查封财产 is about. A sheet has no
 * identifiers, and nobody can be asked, so a cell that may mean several freezes becomes a new
 * thing. That costs a needless reminder at worst, whereas a wrong pair would move a true one.
 *
 * Say a ledger has two 工资账户, until 01-31 and 12-04. Next month's repeats the second, and gives
 * the first a new end. The second cell repeats an entry, so one cell and one freeze remain, and the
 * new end belongs to that freeze. */
#pragma once
#include "app/litigation/import/imported_case.h"
#include "litigation/property/property_list.h"

/* Sets `freeze_id` of each cell that is about a stored freeze, which may be a revoked one. */
void freeze_pairing_find(struct imported_case *c, const struct property_list *list);
/* Whether a paired cell gives no end that its freeze lacks. */
bool freeze_pairing_is_known(const struct property_list *list, const struct imported_freeze *cell);
/* Gives a cell without a pair its identifiers. They follow from what the cell says, so the rows of
 * two loans of one case make one freeze although neither has seen the other. */
void freeze_pairing_name_new(struct imported_case *c, const struct property_list *list,
                             struct imported_freeze *cell);

/* Loops over the entries of one freeze by their days, including the revoked ones. */
#define FREEZE_TERM_EACH(term, list, id)                                                           \
    POOL_EACH(term, (list)->entries)                                                               \
        if ((term)->act == PROPERTY_FREEZE && strcmp((term)->freeze, id) == 0)
