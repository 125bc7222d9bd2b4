/* The facts that a suit needs and no record holds: who sues in which court, the clauses of each
 * contract template, and data that staff supply for single loans. They come from a JSON file named
 * in the configuration, plus the changes made in the web UI (settings_shelf.h).
 * docs/dev/litigation.md describes the format. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_calculation_input.h"
#include "litigation/judged/judgment_interest_rate.h"

enum { SUIT_SETTINGS_MAX = 16 * 1024 * 1024 };

/* Reads and validates the settings file for suits. GZ_MISSING: there is no such file. GZ_MALFORMED:
 * *why says what is wrong, and where. */
enum gz_err           suit_settings_read(const char *path, json_t **out, struct buf *why);
/* Returns the settings of the loan's lender and sub-branch (complaint form, court, mediation,
 * plaintiff), or NULL. */
json_t               *suit_settings_for_branch(const json_t *settings, const struct loan_facts *f);
/* Returns the interest rules, such as grace days, that are set for the loan's sub-branch and for
 * its contract's text. */
struct interest_rules suit_settings_interest_rules(const json_t            *settings,
                                                   const struct loan_facts *f);
/* The bank account into which debtors of a sub-branch repay, and the sub-branch's telephone number.
 * `number` is empty if the account has no name. */
struct branch_repayment_account {
    struct bytes name, number, bank, phone;
} suit_settings_repayment_account(const json_t *settings, const struct loan_facts *f);
/* Returns a new array of [lender, sub-branch, interest rules], one for each sub-branch entry in the
 * settings that can affect a loan's interest rules. */
json_t      *suit_settings_list_branch_interest_rules(const json_t *settings);
/* The first function saves the current interest rules and settings version in `claim_snapshot`, the
 * claim stored with a draft suit. The second function removes the saved rules, and returns true if
 * they still match the settings. */
enum gz_err  save_interest_rules_with_draft_claim(const json_t *settings, json_t *claim_snapshot);
bool         take_saved_interest_rules_and_compare(const json_t *settings, json_t *claim_snapshot);
/* Removes the settings' version number from the claim saved with a draft suit, and returns that
 * number. It is 0 if the settings had never been changed. */
size_t       take_settings_version_from_saved_claim(json_t *claim_snapshot);
/* Returns the title and clauses of the contract template that was signed, or NULL. */
json_t      *suit_settings_contract_template(const json_t *settings, const struct loan_facts *f);
struct bytes suit_settings_contract_title(const json_t *settings, const struct loan_facts *f);
/* Whether that text is named after the loan's, and does not merely serve all others. */
bool         suit_settings_have_own_text(const json_t *settings, const struct loan_facts *f);
/* Returns the settings that staff have entered for this one loan (an entry of the list "matters"),
 * or NULL. */
json_t      *suit_settings_for_loan(const json_t *settings, const struct loan_facts *f);
/* Returns the day from which the bank says that it enters all its payments here, or none. */
struct date  suit_settings_payments_since(const json_t *settings);
/* Logs a warning for each per-loan entry of the settings (the list "matters") whose contract number
 * matches no loan. Such an entry would otherwise be ignored silently. */
enum gz_err  suit_settings_warn_of_unknown_contract_nos(const json_t      *settings,
                                                        const struct bank *bank, struct db *db);
