/* Decides under which loan (called a matter in the code) an incoming record is stored, and which
 * warnings its sender gets about its contract number. All records with the same contract number go
 * to the same loan, whichever system sent them. */
#pragma once
#include "app/record/loan_number.h"
#include "intake/intake_item.h"

struct matter_choice {
    /* False if the incoming record is the first one of its loan, so that the loan is not stored
     * yet. */
    bool                             is_stored;
    /* True if the loan's records are split into several groups, each with its own encryption keys.
     * Two incoming records of that loan may then go into different groups. */
    bool                             is_parted;
    struct loan_doubts               doubts;
    /* The hash of the sending system's own reference for the loan. A new loan is stored under this
     * hash, so that later records can find it. */
    uint8_t                          reference[HASH_SIZE];
    bool                             has_name;
    struct contract_number_index_row name;
};
/* Chooses the loan under which an incoming record is stored. *matter receives that loan's database
 * row, but only if the row already exists (out->is_stored). */
enum gz_err  matter_choose(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct matter_choice *out, struct matter *matter);
/* Returns the incoming record's contract number as JSON text, or empty. Records with the same
 * contract number, sending system (`source`) and reference (`matter`) are stored together. The
 * exception is a loan whose records are split into separately encrypted groups. */
struct bytes matter_choice_number(const struct intake_item *item);
/* For db_read_ahead: asks what matter_choose usually asks, and for the keys of the loan. */
enum gz_err  matter_choice_rehearse(const struct bank *bank, struct db *db,
                                    const struct intake_item *item);
