/* Encodes the appeals in a case as JSON for the court's web pages. Each result is a new reference,
 * or NULL if there is nothing to show. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Returns the case's appeals for court staff (schema CaseAppeals in
 * data/api/pages/court/appeals.json). */
json_t *appeals_for_staff_json(const struct case_with_defendants *c);
/* Returns the state of defendant `d`'s own appeal, for that defendant's page (schema OwnAppeal in
 * data/api/pages/party/suit.json). */
json_t *appeal_for_defendant_json(const struct case_with_defendants *c,
                                  const struct case_defendant       *d);
