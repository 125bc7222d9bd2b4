#include "host/command_line_options.h"

#include "base/text.h"

enum {
    OPTIONS_MAX = 32,
    FIRST_CODE = 256, /* The first getopt code for long options, above any short option's letter. */
};

/* Gives each option its own code. getopt_long reports an ambiguous abbreviation only if the
 * matching options have different codes. */
static int getopt_value_of_option(const struct command_option *options, int index)
{
    return options[index].short_name != 0 ? options[index].short_name : FIRST_CODE + index;
}

static bool store_option_value(const struct command_option *option, const char *value)
{
    if (option->is_refused) return false;
    if (option->parse_value != NULL) return option->parse_value(option, value);
    if (option->number != NULL)
        return text_to_u64(bytes_str(value), option->max, option->number) == GZ_OK;
    if (option->text != NULL) *option->text = value;
    if (option->flag != NULL) *option->flag = true;
    return true;
}

bool options_parse(int argc, char **argv, const struct command_option *options)
{
    struct option longs[OPTIONS_MAX + 1] = {0};
    char          letters[2 * OPTIONS_MAX + 1] = "", *end = letters;
    int           n = 0;
    for (; options[n].name != NULL; n++) {
        assert(n < OPTIONS_MAX);
        const bool has_value = options[n].flag == NULL;
        longs[n] = (struct option){options[n].name, has_value ? required_argument : no_argument,
                                   NULL, getopt_value_of_option(options, n)};
        if (options[n].short_name == 0) continue;
        *end++ = options[n].short_name;
        if (has_value) *end++ = ':';
    }
    for (int code; (code = getopt_long(argc, argv, letters, longs, NULL)) != -1;) {
        int i = 0;
        while (i < n && longs[i].val != code) i++;
        if (i == n || !store_option_value(&options[i], optarg)) return false;
        if (options[i].stops_parsing) break;
    }
    return true;
}

bool options_parse_despite_errors(int argc, char **argv, const struct command_option *options)
{
    bool is_good = true;
    while (!options_parse(argc, argv, options)) is_good = false;
    return is_good;
}
