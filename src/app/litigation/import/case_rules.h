/* The rules that an imported case must keep. Each notes its faults in the case. */
#pragma once
#include "app/litigation/import/imported_case.h"

/* The court, the steps and the balance must be plausible, and must not contradict one another. */
void case_rules_check_values(struct imported_case *c);
/* The name must be one whole party's, and fit the number. */
void case_rules_check_party(struct imported_case *c, const struct imported_party *p);
void case_rules_check_party_count(struct imported_case *c, size_t n);
void case_rules_check_freeze(struct imported_case *c, const struct imported_freeze *f);
/* All of the above, and what only a new case needs. */
void case_rules_check_new(struct imported_case *c);
