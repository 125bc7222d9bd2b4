/* Reads a command's options from one table, with getopt_long underneath. Abbreviations work, and
 * getopt_long reports an unknown option or a missing value on standard error. Afterwards the other
 * arguments begin at argv[optind]. */
#pragma once
#include <getopt.h>
#include <stdint.h>

/* One entry in a command's table of options; the table ends with {0}. An entry sets exactly one of
 * `flag`, `text`, `number` and `parse_value`. Every option except a flag needs a value. If an
 * option is repeated, the last text or number counts. */
struct command_option {
    const char  *name;
    bool        *flag;
    const char **text;
    uint64_t    *number;
    uint64_t     max; /* The highest value that a numeric option accepts. */
    /* Called each time the option occurs. Returns false for an invalid value. */
    bool (*parse_value)(const struct command_option *option, const char *value);
    void *parse_target; /* Where the option's callback `parse_value` stores its result. */

    char short_name;    /* The short form, or 0 for none. */
    bool stops_parsing; /* Parsing stops after this option. */
    bool is_refused;    /* The command has this option, but the current subcommand rejects it. */
};

/* Parses the options, but stops at the first invalid one and returns false. A further call resumes
 * after that option. */
bool options_parse(int argc, char **argv, const struct command_option *options);
/* Parses the options and continues after an invalid one, so that all errors are reported and a
 * later --help is still seen. */
bool options_parse_despite_errors(int argc, char **argv, const struct command_option *options);
