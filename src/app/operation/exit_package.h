/* What a customer gets when the service ends: a self-checking file with the notice, the list of
 * what the bank keeps, and the certificates and originals that he may see (own_records.h). */
#pragma once
#include "app/bank.h"
#include "store/people/person_loan.h"

/* What all packages share. */
struct exit_packer {
    const struct bank *bank;
    struct db         *db;
    struct buf         blank_page; /* SELF_CHECKING_TEMPLATE */
    struct buf         notice, policy;
};
void exit_packer_fini(struct exit_packer *p); /* for DEFER */

/* Appends the file. *is_partial: its cover sends him to the branch for something that it cannot
 * hold, such as a very large original or a loan whose number two borrowers share. */
enum gz_err exit_package_write(const struct exit_packer *p, const uint8_t person[PERSON_HASH_SIZE],
                               struct buf *out, bool *is_partial);
