#include "litigation/finding.h"

#include <assert.h>
#include <string.h>

static const struct finding_row rows[FINDINGS_N] = {
#define FINDING(source, name, code, level, who, group, ...)                                        \
    {FINDING_FROM_##source, FINDING_##level, FINDING_BY_##who, GROUP_##group, code, __VA_ARGS__},
#include "../../data/findings.tbl"
#undef FINDING
};

const struct finding_row *finding_row(enum finding f)
{
    assert(f < FINDINGS_N);
    return &rows[f];
}

bool finding_named(enum finding_source source, struct bytes code, enum finding *out)
{
    for (enum finding f = 0; f < FINDINGS_N; f++) {
        if (rows[f].source != source || !bytes_eq(code, bytes_str(rows[f].code))) continue;
        *out = f;
        return true;
    }
    return false;
}

const char *finding_source_name(enum finding_source s)
{
    static const char *const names[] = {"loan", "screen", "conflict", "draft", "paper"};
    return names[s];
}

const char *finding_level_name(enum finding_level l)
{
    static const char *const names[] = {"stop", "notice", "fixed"};
    return names[l];
}

const char *finding_level_label(enum finding_level l)
{
    static const char *const labels[] = {"停止", "提醒", "说明"};
    return labels[l];
}

const char *finding_who_name(enum finding_who w)
{
    static const char *const names[] = {"records", "person", "reviewer", "nobody"};
    return names[w];
}

enum gz_err finding_say(enum finding f, const struct bytes *fill, struct buf *out)
{
    const char *rest = finding_row(f)->says;
    for (const char *hole; (hole = strstr(rest, "{}")) != NULL; rest = hole + 2) {
        assert(fill != NULL);
        TRY(buf_add(out, (struct bytes){(const uint8_t *)rest, (size_t)(hole - rest)}));
        TRY(buf_add(out, *fill++));
    }
    return buf_add_str(out, rest);
}
