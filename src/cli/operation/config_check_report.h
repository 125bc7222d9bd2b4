/* The report of `guzheng check-config`: the problems found, and which checks were run. Checks
 * return no errors, so that one failure does not stop the other checks. */
#pragma once
#include <jansson.h>

#include "host/config.h"

enum problem_severity {
    CHECK_ERROR,       /* The process will not start, or a part of it cannot work. */
    CHECK_UNREACHABLE, /* An address does not answer; the configuration may still be right. */
    CHECK_WARNING,     /* A setting is suspicious, and someone should review it. */
    /* General advice that may or may not apply to this installation. */
    CHECK_HINT,
    CHECK_LEVELS
};

struct config_check_context {
    const char          *path;
    /* The settings being checked: the whole file, or one item of a list setting. */
    const struct config *config;
    bool                 is_offline;
    /* For each severity, an array of {file, line, row, cause, remedy}. */
    json_t              *problems[CHECK_LEVELS];
    /* Arrays with the names of the checks, for the report's last line. */
    json_t              *completed_checks, *skipped_checks;
    bool                *is_incomplete;
};
/* Returns a copy of the context `c` that adds to the same report, but reads its settings from item
 * `i` of the list setting named `list`. */
struct config_check_context check_context_for_list_item(const struct config_check_context *c,
                                                        const char *list, size_t i);

/* Returns the setting's text, or "" if it is unset or was already reported as invalid. */
const char *get_valid_setting_text(const struct config_check_context *c, const char *setting);
/* Reports a problem at the line of the named setting. The message must give the cause, then "：请"
 * (": please"), then the remedy. */
__attribute__((format(printf, 4, 5))) void check_report_add_problemf(
    const struct config_check_context *c, enum problem_severity level, const char *setting,
    const char *format, ...);
/* A problem in the configuration or in a file that it names. Line 0 means the file as a whole. */
struct config_problem {
    struct bytes file;
    unsigned     line;
    const char  *setting;
    struct bytes cause, remedy;
};
void check_report_add_problem(const struct config_check_context *c, enum problem_severity level,
                              const struct config_problem *problem);
/* Adds each error line in *why to the report, and empties *why. A line is attributed to `setting`
 * unless it names its own file position or setting. `remedy` is the default advice. */
void check_report_add_error_lines(const struct config_check_context *c, enum problem_severity level,
                                  const char *setting, struct buf *why, const char *remedy);
/* If `e` is an error, reports the lines in *why as CHECK_ERROR, or the error code's text if *why
 * is empty. */
void check_report_add_if_error(const struct config_check_context *c, const char *setting,
                               enum gz_err e, struct buf *why, const char *remedy);
/* Parses and removes a leading "file:line: " or "file: line N: ". Returns false, with the text
 * unchanged, if there is none. */
bool parse_file_and_line_prefix(struct bytes *text, struct bytes *file, unsigned *line);

/* check_report_mark_as_checked and check_report_mark_as_skipped add a check's name to the report's
 * last line, which says what was and was not checked. */
void check_report_mark_as_checked(const struct config_check_context *c, const char *check_name);
void check_report_mark_as_skipped(const struct config_check_context *c, const char *check_name);
