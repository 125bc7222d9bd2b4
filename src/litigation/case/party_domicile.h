/* Determines whether a party is domiciled in mainland China, which decides the periods for
 * answering and appealing. The court may enter the domicile in the docket at any time, and it then
 * applies to the whole case. Pure. */
#pragma once
#include "litigation/deadline/deadline_types.h"
#include "litigation/case_docket.h"

enum domicile           domicile_of_party(const struct docket *d, int party_number);
/* Returns the party's deadline of this kind, such as the one for filing a defence. It runs from
 * served_on, and is later if the party is domiciled abroad. */
struct working_day_date deadline_adjusted_for_domicile(const struct docket *d, int party_number,
                                                       enum deadline_code deadline_kind,
                                                       struct date        served_on);

/* Guesses whether an address is outside mainland China. The guess is good enough only to prompt the
 * user for confirmation. */
bool address_is_outside_mainland_china(struct bytes address);
