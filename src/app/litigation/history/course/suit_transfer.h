/* A suit can move to another court of first instance. Staff then enter 法院立案 with that court and
 * its number, and the entry of the filing keeps the court that received it. LAW 民事诉讼法#37, 130
 */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"

/* Returns the court that the fields of an entry name, or "". */
const char                *suit_transfer_court(const json_t *fields);
/* Returns the entry of the suit's latest transfer, in whichever order they came, or NULL. */
const struct manual_entry *suit_transfer_find(const struct manual_entries *entries,
                                              const char                  *suit);
/* Returns the suit's number at that court, which gives a further one after a remand. */
const char                *suit_transfer_number(const struct manual_entries *entries,
                                                const struct manual_entry   *transfer);
