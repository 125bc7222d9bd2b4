/* Looks for any of several words in a text, and measures how far two words are apart. Pure. */
#pragma once
#include "base/bytes.h"

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})
/* Whether the text contains any word of the list, which ends with NULL. */
bool words_any_in(struct bytes text, const char *const *words);

enum { WORD_LETTERS_MAX = 96 };
struct word_letters {
    size_t   n;
    uint32_t all[WORD_LETTERS_MAX];
};
/* Returns the Levenshtein distance. */
size_t words_edit_distance(const struct word_letters *a, const struct word_letters *b);
