/* A stored letter never changes. It is a JSON object with these fields (? means optional):
 *
 *   number, kind, on: the letter's number, debtor_letter_kind_name and date
 *   loan, contract_no, borrower: the loan's handle, contract number and borrower's name
 *   to, party: the addressee's name and key (suit_manual_edits.h)
 *   is_borrower: the addressee is the borrower named in the contract's record
 *   address, phone: "" if unknown
 *   amount: the total demanded, or else the contract's amount, which is 0 if unknown
 *   doubt?: why the letter states no amounts
 *   records, suit?: the loan's record count and letter_fingerprint_of_suit_status at writing
 *   plan?: agreed_plan_version_number of a running or fulfilled repayment plan, or -1
 *     under a running mediation statement; reason?: why staff wrote despite the plan
 *   rows: [[title, text]], in the order of enum debtor_letter_part */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_claim_calculation.h"
#include "litigation/debtor_notice_letter.h"

/* A loan's data for writing letters to its debtors today. The data includes records that the courts
 * have not cosigned yet. */
struct loan_data_for_letters {
    struct loan_facts facts;
    struct date       today;
    struct loan_claim claim; /* the calculated debt; empty if the calculation fails */
    /* The liable parties and the collateral as a suit's JSON has them, merged from the records, the
     * RPA robots' results, the settings and staff's edits. */
    json_t           *parties_and_collateral;
    json_t           *parties; /* all liable parties, even those not sued; a borrowed reference */
    const json_t     *settings;

    struct loan_history *history; /* the loan's history, from which a letter's debt is calculated */
    /* staff's reason for sending a letter despite a repayment plan, or "" */
    const char          *reason;
};
void letter_loan_data_fini(
    struct loan_data_for_letters *loan); /* Wipes and frees; use with DEFER. */
enum gz_err letter_loan_data_load(const struct litigation_context *l, const char *handle,
                                  struct date today, struct loan_data_for_letters *out);
/* Whether staff have yet to give a reason for writing to the debtor. A reason is needed if a
 * repayment plan is running or fulfilled, or a court settlement (调解书) is being paid on time. */
bool        letter_needs_justification_from_staff(const struct loan_data_for_letters *loan);
/* Returns why no letter of this kind can be written for the loan, with the remedy, or NULL if one
 * can. */
const char *why_no_letter_is_allowed_for_loan(const struct loan_data_for_letters *loan,
                                              enum debtor_letter_kind             kind);

/* Returns why this party gets no letter (the court's decision asks nothing more of him), or NULL if
 * he gets one. */
const char *why_party_gets_no_letter(const struct loan_data_for_letters *loan, const json_t *party);
/* Returns a number that changes when the loan's suit is filed, ends or is decided, so that an
 * outdated letter can be detected. It is 0 if no suit has been filed. */
int64_t     letter_fingerprint_of_suit_status(const struct loan_history *history);

/* Whether the loan's repayment plan has become, or has ceased to be, running or fulfilled since the
 * letter was written. */
bool repayment_plan_changed_since_letter(const json_t *letter, const struct loan_history *history);

/* Returns the party's service address, or else his residence, or "" if neither is known. */
const char *letter_party_address(const json_t *party);

struct letter_compose_request {
    enum debtor_letter_kind kind;
    const json_t           *party; /* the addressee, one of the loan's liable parties */
    const char             *number, *address;
};
/* Composes the letter. *out is a new reference. */
enum gz_err letter_compose(const struct loan_data_for_letters  *loan,
                           const struct letter_compose_request *request, json_t **out);

enum debtor_letter_kind debtor_letter_kind_of_json(const json_t *letter);
struct date             letter_written_date(const json_t *letter);
struct bytes            letter_section_text(const json_t *letter, enum debtor_letter_part section);
/* letter_section_pdf appends a PDF of one section of a letter, such as its main text. letters_pdf
 * appends a PDF of all letters in an array, each with its delivery receipt (送达回执). */
enum gz_err             letter_section_pdf(struct fonts *fonts, const json_t *letter,
                                           enum debtor_letter_part section, struct buf *out);
enum gz_err             letters_pdf(struct fonts *fonts, const json_t *letters, struct buf *out);
