/* Encodes a case for the defendant's own page (data/api/pages/party/suit.json). */
#pragma once
#include "app/court/party/defendant_sign_in.h"

/* Builds a new JSON object with the case as one defendant sees it (API schema Suit). `access` names
 * the defendant for whom the signed-in user acts. */
enum gz_err defendant_suit_json(const struct party_session          *session,
                                const struct defendant_access_grant *access, json_t **out);
/* Returns a new JSON array with the name and contact details of each court in today's filing rules,
 * or NULL if out of memory. */
json_t     *court_contacts_json(const struct court *c, struct date today);
/* Lists the co-defendants' documents that defendant `d` may read (schema OtherDefendants in
 * data/api/pages/party/others.json). */
enum gz_err codefendant_documents_json(const struct case_with_defendants *c,
                                       const struct case_defendant *d, json_t **out);
