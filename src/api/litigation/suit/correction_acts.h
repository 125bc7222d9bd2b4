/* Builds the acts (data/api/pages/bank/acts.json) with which staff correct a suit, for the pages
 * that report what is wrong with it. An act is posted to /api/suits/ID/events, or links to the
 * settings. The caller checks the user's permission. */
#pragma once
#include "app/litigation/suit_findings.h"
#include "app/litigation/correction/next_draft.h"
#include "app/litigation/correction/correction_form.h"

/* Each function appends to the array `acts`, and appends nothing if no form can correct the
 * problem. `suit` is the draft or screening to which the finding or JSON pointer refers. */
void correction_acts_of_finding(const struct next_draft *m, const json_t *suit,
                                const struct suit_finding *finding, json_t *acts);
void correction_acts_of_pointer(const struct next_draft *m, const json_t *suit, const char *pointer,
                                json_t *acts);
/* Offers the facts of each defendant that belong to the topic: address, phone or identity. */
void correction_acts_of_parties(const struct next_draft *m, const char *topic, json_t *acts);
/* Offers to add evidence. If kind is "", the form asks for the kind. about may be "". */
void correction_acts_of_evidence(const struct next_draft *m, const char *kind, const char *about,
                                 json_t *acts);
/* Offers to add sentences to a part of the complaint: facts, claims or remarks. */
void correction_acts_of_own(const struct next_draft *m, const char *part, json_t *acts);

/* Describes one form of correction_form.h that is to be offered. */
struct correction_offer {
    const char              *form;
    const char              *name;  /* of the button; NULL: the form's name */
    json_t                  *with;  /* fixed members, taken over; they are not asked */
    const json_t            *known; /* initial values by field key, or NULL */
    const struct party_fact *fact;
};
void correction_offer(const struct next_draft *m, struct correction_offer o, json_t *acts);
/* Offers to correct one fact of a defendant, or of the suit if defendant is NULL. The button says
 * 更正, or 填写 if the fact has no value yet. */
void correction_offer_fact(const struct next_draft *m, const json_t *defendant,
                           const struct party_fact *fact, json_t *acts);
/* Offers a form about one defendant: guarantee, successor or unsued. */
void correction_offer_party(const struct next_draft *m, const json_t *defendant, const char *form,
                            const char *name, json_t *acts);
/* Offers 替换文件 and 不予采用 for an item of evidence, whether drafted or added since. */
void correction_offer_item(const struct next_draft *m, const json_t *item, json_t *acts);
