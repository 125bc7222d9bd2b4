/* Computes the values that follow from a suit's fields: totals, dates and who is liable. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/suit_claim_amounts.h"

/* A seal is bound to a paper's text, and a filed paper must read as it was filed. So a template
 * corrects a sentence only for the suits that were drafted with the correction. */
enum { SUIT_WORDING_OF_MOVED_MATURITY = 2, SUIT_WORDING = 2 };

/* Whether the plaintiff of this name is the bank itself, and no branch. */
bool suit_is_name_of_head_office(struct bytes name);

/* Whether a borrower has agreed on an address for service. It needs the derived values. */
bool suit_has_agreed_service_address(const struct suit_facts *s);

/* Whether a claim on these guarantors, whose terms `p` has too, may also name him. */
bool suit_guarantor_may_join_claim(const struct suit_guarantors *group, const struct suit_party *p);

/* Fills s->derived and the derived fields of the parties, notes and exhibits, in the arena. The
 * suit must have all required fields. GZ_LIMIT: a total overflows struct money. */
enum gz_err suit_compute_derived_values(struct arena *arena, struct suit_facts *s);

/* Sets each defendant's display label, collateral and is_person, and groups the defendants by role.
 * A sole proprietorship without a trade name is replaced by its proprietor. Called by
 * suit_compute_derived_values. */
enum gz_err suit_derive_and_group_defendants(struct arena *arena, struct suit_facts *s,
                                             struct suit_derived *d);
/* Part of suit_compute_derived_values. Sorts the evidence for the evidence list, and numbers its
 * items and pages. */
enum gz_err suit_sort_and_number_exhibits(struct arena *arena, struct suit_facts *s,
                                          struct suit_derived *d);
/* Returns the sort key of a kind of evidence. Smaller keys come first in the evidence list. */
size_t      suit_exhibit_kind_sort_key(struct bytes kind);
/* Whether the text is this party's name or label (namesake_party_labels.h). Call it after
 * suit_derive_and_group_defendants. */
bool        suit_party_has_name_or_label(const struct suit_party *p, struct bytes text);
/* Counts the defendants whose name or display label equals `text`. A count above 1 means that the
 * name is ambiguous. */
size_t      suit_count_parties_with_name(const struct suit_facts *s, struct bytes text);
