/* Chooses the matter (the group of one loan's records) for an incoming item, and the warnings that
 * its sender gets about its contract number. All records with one contract number go into one
 * matter, whatever their source. */
#pragma once
#include "app/record/loan_number.h"
#include "intake/intake_item.h"

struct matter_choice {
    /* False if the incoming item starts a new matter (the group of one loan's records). */
    bool                             is_stored;
    /* The loan's records are split into several groups (matters), so other items of the loan may go
     * into another group. */
    bool                             is_parted;
    struct loan_doubts               doubts;
    /* The hash by which a new group of loan records will be looked up, if the incoming item starts
     * one. The contract number's hashes below serve the same purpose. */
    uint8_t                          reference[HASH_SIZE];
    bool                             has_name;
    struct contract_number_index_row name;
};
/* Chooses the matter (the group of one loan's records) in which the item is stored. *matter is
 * filled only if that matter already exists (out->is_stored). */
enum gz_err  matter_choose(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct matter_choice *out, struct matter *matter);
/* Returns the incoming item's contract number as JSON text, or empty. matter_choose normally
 * selects the item's loan from just this number and the item's members `source` and `matter`. The
 * exception is a loan whose records are split into several groups. */
struct bytes matter_choice_number(const struct intake_item *item);
