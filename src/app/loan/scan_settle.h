/* What the records of a loan's parties decide of a reading that was in doubt. The collecting round
 * and the bank's own reading both ask here, so that they agree. Pure. */
#pragma once
#include "app/loan/collected_card.h"
#include "app/loan/loan_facts.h"

enum { SCAN_MISREAD_MAX = 3 }; /* characters of a number, as a stroke or a fold costs */

/* read: the JSON of recognition.h. Names in which a rare character may have been misread become
 * those of the parties, and a number that was hard to see is sure where its check digit fits and a
 * party has it. They lose their marks; all other marks stay. */
void scan_settle(const struct loan_facts *f, json_t *read);

/* A party's name as it was registered, if it is this one but for characters that the networks do
 * not know; empty: it is nobody's. */
struct bytes scan_registered_name(const struct loan_facts *f, struct bytes name);
/* The name that a party's card or licence has: a firm's record holds its head's beside its own. */
struct bytes scan_party_name(const struct loan_facts *f, const struct voucher_record *party,
                             const struct card_paper *c);
/* The recorded number of the party who has this name, and this number but for SCAN_MISREAD_MAX
 * characters; empty: there is none, or more than one. */
struct bytes scan_number_meant(const struct loan_facts *f, const struct card_paper *c,
                               struct bytes name, struct bytes number);
