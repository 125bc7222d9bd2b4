/* Builds a row's unique ID (its event number) when the mapping takes it from several columns, or
 * from a column that is also a record field. The ID is stored to detect repeated rows, so its
 * format must never change. Pure.
 *
 * For a list of columns, the ID is the record type and the cells, joined by '+':
 * loan.repayment+2025-09-21+00000001. The type tells a contract from a loan note with the same
 * number. For a single column, the ID is the cell's text.
 *
 * If that text would be ambiguous, too long or not ASCII, or would reveal a personal number, the ID
 * is "sm3-" and the first 40 hex digits of an SM3 hash instead. The hash covers the record type and
 * the cells, each followed by a line feed, which no cell may contain. */
#pragma once
#include "intake/catalog.h"

/* Builds a row's unique ID in the arena. `parts` holds the m->key.parts_n cells that identify the
 * row. They must be already converted, non-empty and free of control characters. */
enum gz_err event_key_make(const struct mapping *m, const struct bytes *parts, struct arena *arena,
                           struct bytes *out);
