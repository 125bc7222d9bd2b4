/* Closes a directory stream, which may be NULL. Use with DEFER. */
#pragma once
#include <dirent.h>
#include <stddef.h>

static inline void close_directory(DIR **directory)
{
    if (*directory != NULL) (void)closedir(*directory);
}
