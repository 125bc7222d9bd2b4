/* Which matter an item goes into, and what its sender should hear about its number. All records
 * of one contract number go into one matter, whatever their source. */
#pragma once
#include "app/record/loan_number.h"
#include "intake/intake_item.h"

struct matter_choice {
    bool               is_stored; /* false: the item begins a matter */
    bool               is_parted; /* the loan has several, so another item may go elsewhere */
    struct loan_doubts doubts;
    /* Of a matter that the item begins. */
    uint8_t            reference[HASH_SIZE];
    bool               has_name;
    struct loan_name   name;
};
/* *matter is filled where out->is_stored. */
enum gz_err  matter_choose(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct matter_choice *out, struct matter *matter);
/* The item's contract number as it is written in JSON; empty: it has none. With source and matter
 * it is all that the choice rests on, unless the loan is parted. */
struct bytes matter_choice_number(const struct intake_item *item);
