/* What is offered beside a demand, by words that data/findings.tbl gives each finding and a table
 * here each reason of a court. Links come back to the suit.
 *
 *   mend            the finding's own form, or its place in the settings (correction_acts.h)
 *   party:TOPIC     each defendant's address, phone or identity
 *   evidence:KIND   补充证据; without a kind the form asks
 *   own:PART        a sentence of one's own: facts, claims or remarks
 *   record          the records that it names, else all of the loan
 *   contract:FIELD  the contract's record, or this field of it
 *   add:KIND        补记
 *   notice:KIND     a letter: call, demand or guarantor
 *   settings:FORM   a form of the settings
 *   view:NAME       a view of the suit's page
 *   scans           识别待确认
 *   again, reseal   the paper goes to the court once more; after it was sealed
 *   end:WAY         the program does not sue: bankrupt, arbitration, lawyer or other
 *   resume          takes that back
 *   draft, wait     a new draft ends it; it ends by itself */
#pragma once
#include "app/litigation/correction/next_draft.h"
#include "app/litigation/filing/suit_demands.h"

struct demand_place {
    const struct next_draft   *mended; /* NULL: the loan cannot be composed */
    const struct loan_facts   *facts;
    const json_t              *suit;      /* that the demand is about; may be NULL */
    const char                *reference; /* "": the loan has no suit */
    const struct suit_finding *finding;   /* NULL: a person has asked */
    const json_t              *records;   /* the ids of those that it is about; may be NULL */
    const char                *key;       /* of the demand */
};
/* Each appends to acts. False: one of the words is no way. */
bool demand_acts_add(const struct demand_place *p, const char *ways, json_t *acts);
/* The acts end with 确认已修改. */
void demand_acts_of_asked(const struct demand_place *p, const struct demand *asked, json_t *acts);
/* 不改，说明理由. reader: who will read it. known: what was said before, or NULL. */
void demand_acts_explain(const char *key, const char *reader, const char *known, json_t *acts);
/* 放弃起诉. */
void demand_acts_drop(bool is_main, json_t *acts);

/* What the act again, reseal or end:WAY says was done. NULL: there is no such one. */
const char *demand_way_done(struct bytes way);

/* Chooses the changes that answer a demand with these words: those on its subject, or else all.
 * Changes that no other answer names (`unnamed`) go first, but one change may meet two demands.
 * Returns a new reference. */
json_t *demand_changes_meant(const char *words, json_t *unnamed, json_t *all);
