/* Compares texts that two systems hold for the same item. Spaces, full-width forms and the case of
 * an identity number's final X differ between systems and are ignored. Pure. */
#pragma once
#include "base/bytes.h"

enum text_match_result {
    TEXTS_SAME,
    TEXTS_SAME_BUT_RARE_CHARS, /* equal except for rare characters that old systems cannot store */
    TEXTS_DIFFER
};
/* Compares a text from our records with the same text from another system. A rare character in
 * `recorded` may differ in `external`, which gives TEXTS_SAME_BUT_RARE_CHARS. */
enum text_match_result texts_compare_leniently(struct bytes recorded, struct bytes external);
/* Compares identity or licence numbers, ignoring spaces, character width and letter case. */
bool                   id_numbers_match(struct bytes a, struct bytes b);
/* Whether `text` ends with `suffix`, ignoring spaces and character width. False if `suffix` is
 * blank. */
bool                   text_ends_with_leniently(struct bytes text, struct bytes suffix);
