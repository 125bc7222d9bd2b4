/* One table names a command's options and says where their values go. */
#include "host/command_line_options.h"

#include <stdio.h>
#include <string.h>

#include "check.h"

struct given {
    const char *config, *output;
    uint64_t    days;
    size_t      set_length;
    bool        is_court, is_late, is_help, is_good;
};

static bool add_length(const struct command_option *option, const char *value)
{
    *(size_t *)option->parse_target += strlen(value);
    return value[0] != 0;
}

static struct given read_line(bool (*parse)(int, char **, const struct command_option *),
                              const char *line)
{
    static char  words[200];
    char        *argv[20] = {0};
    int          argc = 0;
    struct given g = {0};
    (void)snprintf(words, sizeof words, "command %s", line);
    for (char *rest = words; rest != NULL;) argv[argc++] = strsep(&rest, " ");
    const struct command_option options[] = {
        {"config", .text = &g.config},
        {"court", .flag = &g.is_court},
        {"output", .text = &g.output, .short_name = 'o'},
        {"days", .number = &g.days, .max = 30},
        {"set", .parse_value = add_length, .parse_target = &g.set_length},
        {"late", .flag = &g.is_late, .is_refused = true},
        {"help", .flag = &g.is_help, .stops_parsing = true},
        {0}};
    optind = opterr = 0;
    g.is_good = parse(argc, argv, options);
    return g;
}

static void values_reach_their_places(void **)
{
    const struct given g =
        read_line(options_parse, "word --config a --con=b --cou -o c --days 30 --set x --set yz");
    assert_true(g.is_good && g.is_court && !g.is_help);
    assert_string_equal(g.config, "b");
    assert_string_equal(g.output, "c");
    assert_int_equal(g.days, 30);
    assert_int_equal(g.set_length, 3);
    assert_int_equal(optind, 13); /* only the word is left */
}

static void wrong_options_are_refused(void **)
{
    static const char *const lines[] = {"--other",  "--co a", "--config", "--court=1", "--days 31",
                                        "--days x", "--set=", "--late",   "-c a"};
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        assert_false(read_line(options_parse, lines[i]).is_good);
}

static void reading_ends_where_the_command_wants(void **)
{
    assert_true(read_line(options_parse, "--help --other").is_good);
    assert_false(read_line(options_parse, "--other --help").is_help);
    const struct given g = read_line(options_parse_despite_errors, "--other --help --court");
    assert_true(!g.is_good && g.is_help && !g.is_court);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(values_reach_their_places),
                                       cmocka_unit_test(wrong_options_are_refused),
                                       cmocka_unit_test(reading_ends_where_the_command_wants)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
