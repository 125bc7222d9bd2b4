/* Tests whether a command line contains an option, so that a command can decide which of its option
 * parsers to use. */
#pragma once
#include <string.h>

/* Returns true if `option` is among the arguments, as "--name" or "--name=…". */
static inline bool has_option(int argc, char **argv, const char *option)
{
    const size_t n = strlen(option);
    for (int i = 1; i < argc; i++)
        if (strncmp(argv[i], option, n) == 0 && (argv[i][n] == 0 || argv[i][n] == '=')) return true;
    return false;
}
