/* Lists the suits that are filed with a court or approved for filing, for the bank's page of filed
 * suits (data/api/pages/bank/filings.json). */
#pragma once
#include "app/litigation/lists/suit_list_cache.h"

/* Appends the filed suits and their batches as JSON. If `cursor` shows that the client already has
 * the list, appends only the suits changed or removed since, and nothing if there are none.
 * is_by_hand: the program can send no suit, so staff hand in all of them. */
enum gz_err filed_suit_list_write_json(struct suit_list_cache          *b,
                                       const struct permission_request *who, struct date today,
                                       bool is_by_hand, struct list_cache_cursor *cursor,
                                       struct buf *out);
