/* Tracks which of a suit's fields each value in a rendered document comes from, so that the web UI
 * can show it. Rendering moves and joins text, so each value is wrapped in marker bytes: \2, the
 * fields' JSON pointers, \3, the value, \4. The markers are removed once a table cell is complete.
 * Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/court_document_rows.h"

/* Appends the marker bytes that precede a rendered value and say which fields it comes from.
 * `pointers` has the fields' JSON pointers, one per line. */
enum gz_err append_marker_naming_value_source_fields(struct bytes pointers, struct buf *out);
enum gz_err append_marker_ending_template_value(struct buf *out);

/* Removes the marker bytes from a table cell's text. For each marked value, appends to `spans` a
 * struct suit_value_location_in_cell with its position and the fields it comes from. The fields'
 * JSON pointers are copied into the arena. */
enum gz_err extract_value_source_markers_from_cell(size_t cell_index, struct arena *arena,
                                                   struct buf *text, struct buf *spans);
/* Whether two rendered texts are equal, ignoring the markers that say which fields their values
 * come from. */
bool        texts_equal_ignoring_marker_bytes(struct bytes a, struct bytes b);
