/* Reads a command's options from one table, with getopt_long underneath. Abbreviations work, and
 * getopt_long reports an unknown option or a missing value on standard error. Afterwards the other
 * arguments begin at argv[optind]. */
#pragma once
#include <getopt.h>
#include <stdbool.h>
#include <stdint.h>

/* Each option has exactly one of flag, text, number and take. All but a flag need a value. If an
 * option is repeated, the last text or number counts. The table ends with {0}. */
struct command_option {
    const char  *name;
    bool        *flag;
    const char **text;
    uint64_t    *number;
    uint64_t     max; /* of the number */
    /* Is called each time the option occurs, and returns false for a wrong value. */
    bool (*take)(const struct command_option *option, const char *value);
    void *into; /* for take */

    char letter;     /* its short form, if it has one */
    bool is_final;   /* nothing after it is read */
    bool is_refused; /* the command knows it, but not with this verb */
};

/* Stops at the first wrong option and returns false. Another call goes on after that option. */
bool options_parse(int argc, char **argv, const struct command_option *options);
/* Reads on after a wrong option, so that each is reported and a later --help is still seen. */
bool options_parse_all(int argc, char **argv, const struct command_option *options);
