/* Looks up which entries of the log correct an earlier entry. The log knows only these links, not
 * the corrections' content. Thread-safe. */
#pragma once
#include "witness/log_service.h"

size_t log_corrections_count(struct log_service *s);
/* Advances *correction_index to the log index of the next entry that corrects the entry
 * `entry_index`. Start with *correction_index = entry_index. Returns false if none is left. */
bool   log_find_next_correction_of_entry(struct log_service *s, uint64_t entry_index,
                                         uint64_t *correction_index);
