/* Builds the evidence package that each customer gets when the bank ends this service. The package
 * is an HTML file that verifies its embedded evidence in a browser. It also holds the shutdown
 * notice and lists the data that the bank retains. */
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
    bool               is_for_phone; /* The package then has less room for originals. */
};
/* Frees the buffers in *p. Use with DEFER. */
void shutdown_package_inputs_fini(struct shutdown_package_inputs *p);

/* Appends one customer's evidence package. Sets *is_partial if something had to be left out, such
 * as a very large file or a loan whose number two borrowers share. The cover page then tells the
 * customer to contact the branch. */
enum gz_err service_shutdown_write_customer_package(const struct shutdown_package_inputs *p,
                                                    const uint8_t person[PERSON_HASH_SIZE],
                                                    struct buf *out, bool *is_partial);
