/* A directory stream that DEFER closes. It may be NULL. */
#pragma once
#include <dirent.h>
#include <stddef.h>

static inline void close_directory(DIR **directory)
{
    if (*directory != NULL) (void)closedir(*directory);
}
