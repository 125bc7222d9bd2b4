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
    /* True if the loan's records are stored in several separately encrypted parts, so that its
     * other incoming records may go into a different part. */
    bool                             is_parted;
    struct loan_doubts               doubts;
    /* If the incoming record starts a new loan, the loan will later be looked up by this hash of
     * the sender's reference, or by the hashes of its contract number below. */
    uint8_t                          reference[HASH_SIZE];
    bool                             has_name;
    struct contract_number_index_row name;
};
/* Chooses the loan under which an incoming record is stored. *matter receives that loan's database
 * row, but only if the row already exists (out->is_stored). */
enum gz_err  matter_choose(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct matter_choice *out, struct matter *matter);
/* Returns the incoming record's contract number as JSON text, or empty. This number, the sending
 * system (`source`) and the sender's reference (`matter`) are normally all that decides where the
 * record is stored. That does not hold for a loan whose records are stored in several separately
 * encrypted parts. */
struct bytes matter_choice_number(const struct intake_item *item);
