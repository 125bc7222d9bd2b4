/* Determines what one borrower or guarantor should pay on a loan, and into which account. All pages
 * of the customers' mobile UI get the amount and the account from this module. */
#pragma once
#include "app/litigation/filing/calculate_payment_due.h"
#include "app/litigation/filing/suit_served_on_defendant.h"
#include "litigation/judged/fee_order.h"

/* Where to pay. Texts are borrowed from the loan's records and the settings, and are empty if
 * unknown. */
struct payee_account {
    /* Last digits of the borrower's own account; shown only to the borrower. */
    struct bytes borrower_account_digits;
    /* The bank's own account for repayments, shown if the payer is not told the borrower's
     * account. */
    struct bytes name, number, bank, contract_no;
    struct bytes phone; /* the bank's contact number */
};

struct payment_instructions {
    struct payment_due   due;
    struct payee_account account;
    struct fee_order     fee;
    struct date decision_deadline; /* the deadline for paying under the decision; year 0 if none */
    /* The loan notes that are paid off under a repayment plan or a court's decision. */
    struct identifier_list           settled_notes;
    /* The loan notes whose repayment schedule no longer applies, including those that are
     * settled. */
    struct identifier_list           notes_without_schedule;
    /* A 调解书 or an 执行和解 on paper with instalments that binds the person, or NULL. */
    const struct judged_debt_inputs *mediated_settlement;
    struct memory_pool               pool;
};
void payment_instructions_fini(
    struct payment_instructions *p); /* Frees its contents. Use with DEFER. */

/* The data from which one borrower's or guarantor's view of a loan is calculated. All pointers are
 * borrowed, and must outlive the result. */
struct loan_as_seen_by_debtor {
    const json_t                          *settings;
    const struct loan_facts               *facts;
    const struct person_role_in_loan      *person;
    /* The loan's history. If it cannot be built, this is NULL and the amount to pay is unknown. */
    const struct loan_history             *history;
    /* The suit that was served on the person. If there is none, served->suit is NULL. */
    const struct suit_served_on_defendant *served;
};
/* The identifiers of a person, and of that person's firm or shop, among the loan's parties. A
 * defendant has one identifier per role in the suit, such as borrower or guarantor. An unknown
 * party has "". */
struct party_keys_of_person {
    const char *keys[4];
    size_t      n;
} history_party_keys_of_person(const struct loan_as_seen_by_debtor *loan, const char *suit);

/* Calculates what the person should pay on the loan, and into which account. *out must start as
 * {0}. The only error is GZ_MEMORY. */
enum gz_err payment_instructions_calculate(const struct loan_as_seen_by_debtor *loan,
                                           struct payment_instructions         *out);
