#include "document/recognition/substring_search.h"

const uint8_t *text_find_substring(struct bytes text, struct bytes substring)
{
    if (text.p == NULL || text.n == 0) return NULL;
    return substring.p == NULL ? text.p : memmem(text.p, text.n, substring.p, substring.n);
}

bool text_contains_substring(struct bytes text, const char *substring)
{
    return text_find_substring(text, bytes_str(substring)) != NULL;
}
