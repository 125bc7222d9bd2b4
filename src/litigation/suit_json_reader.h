/* Reads a suit's JSON object into struct suit_facts, and collects all its format errors. Pure. */
#pragma once
#include "litigation/suit_document_problems.h"
#include "litigation/suit_data_model.h"

enum {
    SUIT_JSON_MAX = 8 * 1024 * 1024,
    SUIT_TEXT_MAX = 64 * 1024, /* the most bytes in one text; interest formulas can be long */
    /* The most lines that staff may write into one section of a complaint. */
    SUIT_OWN_LINES_MAX = 20,
};

/* Whether the text can be printed in a suit's documents: it has no control characters, cell or line
 * separators, or private-use characters. */
bool suit_text_is_printable(struct bytes text);

/* Returns the arena size needed to read a suit's JSON and generate its documents. Unused arena
 * memory is never touched. A suit that repeats very long texts very often needs more, and fails
 * with GZ_MEMORY. */
size_t suit_json_arena_size(size_t json_size);

/* Reads a suit. The result is in defects->arena and points into `json`. Missing, unknown or
 * malformed fields are added to `defects`; out->derived is then NULL, and no document can be
 * generated. GZ_MALFORMED: the text is not a JSON object, and *out is unchanged. GZ_LIMIT: more
 * than SUIT_JSON_MAX bytes, or too many values. */
enum gz_err suit_read_from_json(struct bytes json, struct suit_document_problems *defects,
                                struct suit_facts *out);
