/* Encodes a request to confirm a settlement in a mediation statement (调解书), for the court's web
 * pages. The functions set *out to a new JSON object, or leave it unchanged if there is nothing to
 * show. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Encodes the settlement request for court staff (schema CaseSettlement in
 * data/api/pages/court/cases.json). */
enum gz_err settlement_for_staff_json(const struct case_with_defendants *c, json_t **out);
/* Encodes the settlement request for defendant `d`, who must have been served (schema Settlement in
 * data/api/pages/party/suit.json). */
enum gz_err settlement_for_defendant_json(const struct case_with_defendants *c,
                                          const struct case_defendant *d, json_t **out);
