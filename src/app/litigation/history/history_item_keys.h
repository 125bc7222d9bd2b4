/* The identifiers by which the events of a loan's history refer to loan notes, assets and
 * parties. */
#pragma once
#include "base/bytes.h"

enum { HISTORY_KEY_SIZE = 64 * 4 + 1 };
/* Returns the key by which a loan's events refer to a loan note, an asset or a party, given its
 * number or name. The key is the text itself, or, for a text of over 64 characters, its beginning
 * followed by a digest. The key is "" if the text is empty or not UTF-8. */
struct note_asset_or_party_key {
    char text[HISTORY_KEY_SIZE];
} note_asset_or_party_key_from_name(struct bytes text);
