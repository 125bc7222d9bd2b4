/* The title under which a paper cites the loan's contract. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"

/* It is empty if the settings have none, and lives as long as they do. */
struct bytes contract_title_find(const json_t *settings, const struct loan_facts *f);
/* Whether the text that the settings give the loan is plainly not the one that was signed. */
bool         contract_title_is_of_other_text(const json_t *settings, const struct loan_facts *f);
