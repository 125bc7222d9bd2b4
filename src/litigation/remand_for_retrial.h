/* A remand (发回重审) is an `appeal_decision` that sets the decision aside. The case is then
 * undecided until the first instance decides it again. LAW 民事诉讼法#177. Pure. */
#pragma once
#include "litigation/case_decisions.h"

bool docket_entry_is_remand(const struct docket_entry *e);

struct remand_and_retrial_docket_entries {
    const struct docket_entry *remand_entry; /* the newest remand; NULL: there is none */
    const struct docket_entry *new_decision; /* the retrial's decision; NULL: there is none yet */
};
struct remand_and_retrial_docket_entries remand_find_newest_in_docket(const struct docket *d);

/* The numbers of the remanded trial, of its appeal and of the retrial. Each is "" if unknown. */
struct remand_case_numbers {
    const char *first, *retrial;
    char        appeal[CASE_NUMBER_SIZE];
};
struct remand_case_numbers remand_case_numbers(const struct docket *d, const char *case_number);
/* Whether the case had this number before a retrial. */
bool                       remand_is_former_number(const struct docket *d, const char *number);

/* Returns the decision that the newest remand has set aside, or NULL. */
const struct docket_entry *remand_find_voided_decision(const struct docket *d);
/* Whether the case is remanded and has no new decision yet. */
bool                       remand_is_pending(const struct docket *d);
/* Returns the docket entry for the service of the remand ruling on this party, or NULL. `remand`
 * must point into d->entries. */
const struct docket_entry *remand_find_service_on_party(const struct docket       *d,
                                                        const struct docket_entry *remand,
                                                        int                        party_number);
/* Whether the remand makes the docket entry `e` obsolete. That holds for the decision that was set
 * aside, and for the steps of its service and appeal, including the remand itself and its service.
 * `e` must point into the docket's `entries`. */
bool                       remand_sets_aside_entry(struct remand_and_retrial_docket_entries r,
                                                   const struct docket_entry               *e);
/* Removes the docket entries that a remand for retrial makes void. These are the earlier judges,
 * procedure, hearings and attendance, and any "decision took effect" entry before the retrial's
 * decision. A court's system may send such an entry for the remand ruling itself. */
void                       remand_drop_void_entries(struct docket *d);
