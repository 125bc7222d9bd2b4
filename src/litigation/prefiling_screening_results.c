#include "litigation/prefiling_screening_results.h"

#include <assert.h>
#include <string.h>

static const struct screening_finding_definition rows[SCREENING_CODES_N] = {
#define FINDING(source, name, code, level, who, group, ...)                                        \
    {SCREENING_FROM_##source,                                                                      \
     SCREENING_##level,                                                                            \
     SCREENING_BY_##who,                                                                           \
     GROUP_##group,                                                                                \
     code,                                                                                         \
     __VA_ARGS__},
#include "../../data/findings.tbl"
#undef FINDING
};

const struct screening_finding_definition *screening_finding_definition_of(
    enum screening_finding_code code)
{
    assert(code < SCREENING_CODES_N);
    return &rows[code];
}

bool screening_code_from_name(enum check_that_raised_screening_finding source, struct bytes code,
                              enum screening_finding_code *out)
{
    for (enum screening_finding_code f = 0; f < SCREENING_CODES_N; f++) {
        if (rows[f].source != source || !bytes_eq(code, bytes_str(rows[f].code))) continue;
        *out = f;
        return true;
    }
    return false;
}

const char *screening_source_name(enum check_that_raised_screening_finding s)
{
    static const char *const names[] = {"loan", "screen", "conflict", "draft", "paper"};
    return names[s];
}

const char *screening_severity_name(enum screening_severity level)
{
    static const char *const names[] = {"stop", "notice", "fixed"};
    return names[level];
}

const char *screening_severity_label(enum screening_severity level)
{
    static const char *const labels[] = {"停止", "提醒", "说明"};
    return labels[level];
}

const char *name_of_who_can_resolve_screening_problem(
    enum who_can_resolve_screening_problem resolver)
{
    static const char *const names[] = {"records", "person", "reviewer", "nobody"};
    return names[resolver];
}

enum gz_err screening_finding_append_message(enum screening_finding_code code,
                                             const struct bytes *arguments, struct buf *out)
{
    const char *rest = screening_finding_definition_of(code)->message;
    for (const char *hole; (hole = strstr(rest, "{}")) != NULL; rest = hole + 2) {
        assert(arguments != NULL);
        TRY(buf_add(out, (struct bytes){(const uint8_t *)rest, (size_t)(hole - rest)}));
        TRY(buf_add(out, *arguments++));
    }
    return buf_add_str(out, rest);
}
