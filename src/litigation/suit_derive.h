/* What follows from the members of a suit: sums, days, who answers for what. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/suit_claim.h"

/* Of a suit that has all members it needs: fills s->derived and the derived fields of its parties,
 * notes and exhibits, in the arena. GZ_LIMIT: sums over what money holds. */
enum gz_err suit_derive(struct arena *arena, struct suit_facts *s);

/* Its parts. Parties: is_person, things, and the operator in the place of a shop without a name. */
enum gz_err suit_derive_parties(struct arena *arena, struct suit_facts *s, struct suit_derived *d);
/* Evidence in the order of its list, with numbers and pages. */
enum gz_err suit_derive_exhibits(struct arena *arena, struct suit_facts *s, struct suit_derived *d);
/* The list of evidence has kinds with a smaller one first. */
size_t      suit_exhibit_order(struct bytes kind);
/* Whether the text is the name of this completed party, or his label (party_label.h). */
bool        suit_party_is_called(const struct suit_party *p, struct bytes text);
/* How many defendants are called so. A thing has an owner only if that is one. */
size_t      suit_parties_called(const struct suit_facts *s, struct bytes text);
