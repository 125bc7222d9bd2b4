/* What keeps a loss from being paid twice, or to the wrong person: the customer's other claims, the
 * vouchers that are used, and the payee. */
#pragma once
#include "app/procedure/compliance_case.h"

enum { CLAIM_ACCOUNT_DIGITS = 4 };

/* The claims of a case's customer that are open or paid, without the case itself. */
struct customer_claims {
    json_t    *numbers;     /* An array of texts. */
    struct buf description; /* Each claim's number, sum and state. */
    bool       has_award;   /* A sum is found, approved or paid in one of them. */
};
void        customer_claims_fini(struct customer_claims *c);
enum gz_err claim_payment_read_others(const struct bank *bank, struct db *db,
                                      const struct procedure_row *row, struct customer_claims *out);

/* Refuses a voucher number under which money has already entered or left the fund. */
enum gz_err claim_payment_check_voucher(const struct bank *bank, struct db *db, const char *voucher,
                                        struct buf *why);

/* What the loan's records say about a case's customer. Each member is empty if it is unknown. */
struct claim_payee {
    struct buf customer;
    struct buf name; /* The customer, or his firm if the firm has borrowed. */
    char       account[CLAIM_ACCOUNT_DIGITS + 1]; /* The end of his repayment account. */
};
void        claim_payee_fini(struct claim_payee *p);
/* Call it outside a transaction, and without the lock that blocks key rotation. */
enum gz_err claim_payment_read_payee(const struct bank *bank, struct db *db,
                                     const struct procedure_row *row, struct claim_payee *out);
