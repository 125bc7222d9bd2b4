/* Two systems' texts of one thing: are they the same? Brackets, blanks and small letters differ
 * from system to system and mean nothing. Pure. */
#pragma once
#include "base/bytes.h"

enum same_text {
    TEXTS_SAME,
    TEXTS_RARE, /* but for characters that old systems cannot write: 𠮷祥 and 吉祥 */
    TEXTS_DIFFER
};
/* ours: of the record. */
enum same_text texts_compare(struct bytes ours, struct bytes theirs);
/* Numbers of identity cards and licences, whose letters people type large or small. */
bool           numbers_are_same(struct bytes a, struct bytes b);
/* Is the end of whole the same as end, which says something? */
bool           texts_end_with(struct bytes whole, struct bytes end);
