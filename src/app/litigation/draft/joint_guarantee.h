/* An import records a contract that several guarantors have signed once for each of them. The court
 * gets it as one exhibit, whose `about` lists them all. */
#pragma once
#include "app/litigation/draft/select_suit_evidence.h"

/* Merges the items that show one file for guarantors with the same terms. */
enum gz_err joint_guarantee_merge(const struct loan_facts *f, const json_t *defendants,
                                  struct suit_evidence_list *list);
/* Whether `item`, which is not merged yet, is a part of the exhibit with this id and these signers.
 */
bool joint_guarantee_includes(const struct loan_facts *f, struct bytes id, struct bytes signers,
                              const struct suit_evidence_item *item);
