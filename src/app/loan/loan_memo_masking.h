/* Masks identity, telephone and card numbers in a loan's memos and in the names of its frozen
 * assets, for an export and for staff who do not work on cases. The loan's own contract and note
 * numbers stay whole. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "app/loan/loan_memo.h"
#include "store/people/user_account.h"

/* Officers and reviewers need the numbers to reach people and to trace payments. */
static inline bool loan_memos_are_masked_for(const struct account *who)
{
    return !account_role_allows(who, ACT_SUIT_ENTER);
}
/* Replaces the texts in *memos. Call it without the key lock. */
enum gz_err loan_memos_mask(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *memos);
/* Appends a text about the loan with its numbers masked. */
enum gz_err loan_memo_mask_text(const struct loan_facts *f, struct bytes text, struct buf *out);
/* If `who` gets masked memos, replaces *page with a copy in which the assets' names are masked. */
enum gz_err loan_memo_mask_asset_names(const struct account *who, const struct loan_facts *f,
                                       json_t **page);
