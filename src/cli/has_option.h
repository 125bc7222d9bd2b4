/* For a command with two forms that share no parser: which of them is meant. */
#pragma once
#include <stdbool.h>
#include <string.h>

/* Is it among the arguments, as "--name" or "--name=…"? */
static inline bool has_option(int argc, char **argv, const char *option)
{
    const size_t n = strlen(option);
    for (int i = 1; i < argc; i++)
        if (strncmp(argv[i], option, n) == 0 && (argv[i][n] == 0 || argv[i][n] == '=')) return true;
    return false;
}
