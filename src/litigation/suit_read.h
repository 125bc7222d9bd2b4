/* A suit's JSON object read into its facts, all defects of its form at once. Pure. */
#pragma once
#include "litigation/suit_defect.h"
#include "litigation/suit_facts.h"

enum {
    SUIT_JSON_MAX = 8 * 1024 * 1024,
    SUIT_TEXT_MAX = 64 * 1024, /* bytes of one text: a formula of many parts is long */
    SUIT_OWN_LINES_MAX = 20,   /* of each part that people write themselves */
};

/* May a text of a suit have all these characters? */
bool suit_text_is_printable(struct bytes text);

/* Memory that suffices for a suit of n bytes and its papers, of which only what is used is touched.
 * A suit that repeats very long texts very often needs more, and is refused with GZ_MEMORY. */
size_t suit_memory(size_t n);

/* Everything stands in defects->arena and points into json. GZ_MALFORMED: no JSON object, *out is
 * untouched. GZ_LIMIT: more than SUIT_JSON_MAX bytes or too many values. Members that are missing,
 * unknown or not in their form become defects; out->derived is then NULL, and no paper can be made.
 */
enum gz_err suit_read(struct bytes json, struct suit_defects *defects, struct suit_facts *out);
