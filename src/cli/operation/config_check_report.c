#include "cli/operation/config_check_report.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "host/error_text.h"
#include "host/json_type_conversions.h"

enum { SENTENCE_SIZE = 4096, ROW_NAME_SIZE = 48 };

struct config_check_context check_context_for_list_item(const struct config_check_context *c,
                                                        const char *list, size_t i)
{
    struct config_check_context item = *c;
    item.config = config_map_at(c->config, list, i);
    return item;
}

const char *get_valid_setting_text(const struct config_check_context *c, const char *setting)
{
    return config_text(c->config, setting);
}

/* --- Adding problems to the report ------------------------------------------------------------ */

/* Replaces control characters and invalid UTF-8. Paths may contain any bytes, and text from a file
 * or server must not be able to control the terminal. */
static json_t *sanitised_json_string(struct bytes text)
{
    uint8_t      shown[SENTENCE_SIZE];
    const size_t n = text.n < sizeof shown ? text.n : sizeof shown;
    for (size_t i = 0; i < n; i++)
        shown[i] = text.p[i] < ' ' || text.p[i] == 0x7f ? ' ' : text.p[i];
    for (size_t bad; (bad = text_utf8_front((struct bytes){shown, n})) < n;) shown[bad] = '?';
    return json_stringn((const char *)shown, n);
}

void check_report_add_problem(const struct config_check_context *c, enum problem_severity level,
                              const struct config_problem *problem)
{
    json_t *one = json_pack(
        "{s:o, s:o, s:o, s:o, s:o}", "file", sanitised_json_string(problem->file), "line",
        problem->line == 0 ? json_null() : json_integer(problem->line), "row",
        sanitised_json_string(bytes_str(problem->setting)), "cause",
        sanitised_json_string(problem->cause), "remedy", sanitised_json_string(problem->remedy));
    if (json_array_append_new(c->problems[level], one) != 0) *c->is_incomplete = true;
}

/* Splits a message into cause and remedy. In this program's messages, the remedy begins at the last
 * "：请" (": please"). */
static void split_cause_and_remedy(struct bytes sentence, struct config_problem *f)
{
    const struct bytes mark = BYTES_LIT("：请");
    f->cause = sentence;
    for (size_t at = 0; at < sentence.n; at++)
        if (bytes_starts(bytes_slice(sentence, at, sentence.n), mark)) f->cause.n = at;
    if (f->cause.n < sentence.n)
        f->remedy = bytes_slice(sentence, f->cause.n + strlen("："), sentence.n);
}

void check_report_add_problemf(const struct config_check_context *c, enum problem_severity level,
                               const char *setting, const char *format, ...)
{
    char                  sentence[SENTENCE_SIZE];
    struct config_problem f = {
        .file = bytes_str(c->path), .line = config_line(c->config, setting), .setting = setting};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(sentence, sizeof sentence, format, arguments);
    va_end(arguments);
    split_cause_and_remedy(bytes_str(sentence), &f);
    check_report_add_problem(c, level, &f);
}

/* --- Reporting the error lines that file loaders return --------------------------------------- */

bool parse_file_and_line_prefix(struct bytes *text, struct bytes *file, unsigned *line)
{
    for (size_t at = 1; at < text->n; at++) {
        if (text->p[at] != ':') continue;
        struct bytes rest = bytes_slice(*text, at + 1, text->n);
        uint64_t     number = 0;
        if (bytes_starts(rest, BYTES_LIT(" line ")))
            rest = bytes_slice(rest, strlen(" line "), rest.n);
        const size_t end = bytes_find(rest, ':');
        if (end + 1 >= rest.n ||
            text_to_u64(bytes_slice(rest, 0, end), INT32_MAX, &number) != GZ_OK)
            return false;
        *file = bytes_slice(*text, 0, at);
        *line = (unsigned)number;
        *text = bytes_slice(rest, end + 2, rest.n);
        return true;
    }
    return false;
}

/* If the text begins with a setting's name, removes and returns that name. Otherwise returns
 * NULL. */
static const char *strip_leading_setting_name(const struct config_check_context *c,
                                              struct bytes                      *text)
{
    char         name[ROW_NAME_SIZE];
    const size_t end = bytes_find(*text, ' ');
    if (end >= sizeof name || end == text->n) return NULL;
    (void)snprintf(name, sizeof name, "%.*s", (int)end, (const char *)text->p);
    const struct config_row *setting = config_row_named(c->config, name);
    if (setting == NULL) return NULL;
    *text = bytes_slice(*text, end + 1, text->n);
    return setting->name;
}

static void add_error_line_to_report(const struct config_check_context *c,
                                     enum problem_severity level, const char *setting,
                                     struct bytes text, const char *remedy)
{
    struct config_problem f = {
        .file = bytes_str(c->path), .setting = setting, .remedy = bytes_str(remedy)};
    if (!parse_file_and_line_prefix(&text, &f.file, &f.line)) {
        const char *named = strip_leading_setting_name(c, &text);
        if (named != NULL) f.setting = named;
        /* The parser has already reported this setting as invalid, so a second error is left
         * out. */
        if (config_is_refused(c->config, f.setting)) return;
        f.line = config_line(c->config, f.setting);
    }
    split_cause_and_remedy(text, &f);
    check_report_add_problem(c, level, &f);
}

void check_report_add_error_lines(const struct config_check_context *c, enum problem_severity level,
                                  const char *setting, struct buf *why, const char *remedy)
{
    struct bytes rest = buf_bytes(why), line;
    while (bytes_take_line(&rest, &line))
        if (line.n > 0) add_error_line_to_report(c, level, setting, line, remedy);
    if (rest.n > 0) add_error_line_to_report(c, level, setting, rest, remedy);
    why->n = 0;
}

void check_report_add_if_error(const struct config_check_context *c, const char *setting,
                               enum gz_err e, struct buf *why, const char *remedy)
{
    if (e != GZ_OK && why->n == 0)
        check_report_add_problemf(c, CHECK_ERROR, setting, "%s：%s", error_text(e), remedy);
    if (e != GZ_OK) check_report_add_error_lines(c, CHECK_ERROR, setting, why, remedy);
    why->n = 0;
}

/* --- Listing which checks were run and which were skipped ------------------------------------- */

static void add_check_name_to_summary(const struct config_check_context *c, json_t *list,
                                      const char *check_name)
{
    JSON_EACH(item, list)
        if (strcmp(json_string_value(item), check_name) == 0) return;
    if (json_array_append_new(list, sanitised_json_string(bytes_str(check_name))) != 0)
        *c->is_incomplete = true;
}

void check_report_mark_as_checked(const struct config_check_context *c, const char *check_name)
{
    add_check_name_to_summary(c, c->completed_checks, check_name);
}

void check_report_mark_as_skipped(const struct config_check_context *c, const char *check_name)
{
    add_check_name_to_summary(c, c->skipped_checks, check_name);
}
