/* The bank's address, head, agents and address for service, as a new paper in a filed suit states
 * them. LAW 民诉解释#50 民事诉讼法#63 */
#pragma once
#include "app/litigation/settings/suit_settings.h"

struct bank_particulars {
    /* Today's, as a suit's "plaintiff". NULL if the settings are incomplete or name another body.
     */
    json_t *plaintiff;
    bool    is_changed; /* they differ from the suit's */
    bool is_renamed; /* the settings have another name, which only the court can give the party */
};
void                    bank_particulars_fini(struct bank_particulars *p); /* Use with DEFER. */
struct bank_particulars bank_particulars_read(const json_t *settings, const struct loan_facts *f,
                                              const json_t *suit);
/* Whether the plaintiff of a suit, or of a sub-branch's settings, has this agent or addressee. */
bool                    bank_particulars_name_person(const json_t *holder, const char *person);
