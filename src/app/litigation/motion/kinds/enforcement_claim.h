/* What an application for enforcement asks for. enforcement_application.c makes the claim of one
 * loan, and enforcement_claim.c joins those of a case with several loans (shared_case.h). */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

struct enforcement_claim {
    int64_t amount, paid;
    /* Owned arrays. A respondent has one name and one identity number, which is "" if unknown. A
     * sheet is a calculation of the debt, and has one title. */
    json_t *respondents, *names, *numbers, *requests, *payments, *sheets, *sheet_titles;
    json_t *deducted, *unplaced; /* owned arrays with at most one list of payments for each loan */
    json_t *case_facts;          /* template fields that replace those of one loan, or NULL */
};
void enforcement_claim_fini(struct enforcement_claim *c);

/* Reads d->debt, and watches it for changes. GZ_CONFLICT: the loan cannot be enforced now. */
enum gz_err enforcement_application_read_debt(struct motion_builder *d);
/* Makes the claim of the loan whose debt has been read, and adds the reviewer's warnings. */
enum gz_err enforcement_application_make_claim(struct motion_builder    *d,
                                               struct enforcement_claim *out);

/* Watches the debts of the case's other loans, asks about their securities, adds their property,
 * and adds what is overdue on them to *overdue. GZ_CONFLICT: one of them lacks something that staff
 * must first supply. */
enum gz_err enforcement_claim_check_other_loans(struct motion_builder *d, int64_t *overdue,
                                                bool *is_provisional);
/* Finds another loan of the case whose unfiled application is also for this one, or else NULL. */
enum gz_err enforcement_claim_find_drafted_loan(const struct motion_suit_context *m,
                                                const char                      **contract_no);
/* GZ_CONFLICT: there is such a loan, so a new application would claim both debts again. */
enum gz_err enforcement_claim_check_not_drafted(const struct motion_suit_context *m,
                                                struct buf                       *why);
/* Makes the claim of the whole case. */
enum gz_err enforcement_claim_make(struct motion_builder *d, struct enforcement_claim *out);
