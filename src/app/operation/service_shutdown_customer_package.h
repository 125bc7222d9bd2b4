/* The package that a customer gets when the service ends: a self-verifying file with the notice,
 * the list of data that the bank retains, and the certificates and originals that he may see
 * (party_visible_records.h). */
#pragma once
#include "app/bank.h"
#include "store/people/person_loan.h"

/* The inputs that all customers' evidence packages share when the service ends. */
struct shutdown_package_inputs {
    const struct bank *bank;
    struct db         *db;
    /* The HTML template of a customer's evidence package, which verifies itself in a browser. */
    struct buf         html_template;
    struct buf         notice, trust_policy;
};
/* Frees the buffers in *p. Use with DEFER. */
void shutdown_package_inputs_fini(struct shutdown_package_inputs *p);

/* Appends one customer's evidence package. *is_partial says that something was left out, such as a
 * very large file or a loan whose number two borrowers share. The cover page then refers the
 * customer to the branch. */
enum gz_err service_shutdown_write_customer_package(const struct shutdown_package_inputs *p,
                                                    const uint8_t person[PERSON_HASH_SIZE],
                                                    struct buf *out, bool *is_partial);
