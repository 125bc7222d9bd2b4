#include "base/words.h"

bool words_any_in(struct bytes text, const char *const *words)
{
    for (; *words != NULL; words++) {
        const struct bytes word = bytes_str(*words);
        for (size_t at = 0; at + word.n <= text.n; at++)
            if (bytes_starts(bytes_slice(text, at, text.n), word)) return true;
    }
    return false;
}

size_t words_edit_distance(const struct word_letters *a, const struct word_letters *b)
{
    size_t row[WORD_LETTERS_MAX + 1];
    for (size_t k = 0; k <= WORD_LETTERS_MAX; k++) row[k] = k;
    for (size_t i = 0; i < a->n; i++) {
        size_t diagonal = row[0]++;
        for (size_t k = 1; k <= b->n; k++) {
            const size_t replaced = diagonal + (a->all[i] != b->all[k - 1]);
            const size_t moved = 1 + (row[k] < row[k - 1] ? row[k] : row[k - 1]);
            diagonal = row[k];
            row[k] = replaced < moved ? replaced : moved;
        }
    }
    return row[b->n];
}
