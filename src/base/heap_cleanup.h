/* Cleanup functions for DEFER that release memory from malloc. The pointer may be NULL. */
#pragma once
#include <stdlib.h>
#include <string.h>

/* Frees the pointer that is stored at `address`. The pointer may have any type. */
static inline void free_pointer_at(void *address)
{
    free(*(void **)address);
}

/* Wipes the text before freeing it. */
static inline void free_secret_text(char **text)
{
    if (*text != NULL) explicit_bzero(*text, strlen(*text));
    free(*text);
}
