/* Encodes letters to debtors for their page (data/api/pages/bank/notices.json). *out is a new
 * reference. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/notice/stored_debtor_letters.h"

/* Lists the letters to debtors (API schema Notices), each with its delivery deadline if that is
 * near. */
enum gz_err debtor_letter_list_json(const struct debtor_letter_action_context *d,
                                    struct deadline_cache *deadlines, json_t **out);
/* Encodes one letter to a debtor, with the actions that the user may take now (API schema
 * Notice). */
enum gz_err debtor_letter_detail_json(const struct debtor_letter_action_context *d,
                                      const struct letter_with_delivery *o, json_t **out);
