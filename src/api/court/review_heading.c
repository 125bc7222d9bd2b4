#include "api/court/review_heading.h"

#include <stdio.h>

#include "app/court/filed_value.h"
#include "app/court/filing/review_points.h"
#include "host/json_value.h"

/* In the order in which they are said. */
enum heading_part {
    PART_DIFFERS,
    PART_MISSING,
    PART_LATE,
    PART_UNDATED,
    PART_DELAYED,
    PART_UNCERTIFIED,
    PART_PENDING,
    PART_DOUBTFUL,
    PARTS
};
enum { HEADING_SIZE = 512 };

static void count_evidence(const json_t *evidence, size_t n[PARTS])
{
    JSON_EACH(item, evidence) {
        const json_t *fixing = json_object_get(item, "fixing");
        const bool    is_late = json_member_flag(fixing, "is_late");
        n[PART_UNCERTIFIED] += filed_is(item, "result", "uncertified");
        n[PART_PENDING] += filed_is(item, "result", "pending");
        if (!filed_is(item, "result", "matches") && !filed_is(item, "result", "late")) continue;
        if (is_late) n[PART_LATE]++;
        else if (filed_is(fixing, "tone", "warn")) n[PART_UNDATED]++;
        else if (filed_is(item, "result", "late")) n[PART_DELAYED]++;
    }
}

static size_t count_results(const json_t *list, const char *result)
{
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(list); i++)
        n += filed_is(json_array_get(list, i), "result", result);
    return n;
}

static json_t *heading_of_nothing_open(const json_t *checks)
{
    const size_t matching = count_results(checks, "matches");
    const size_t left = count_results(checks, "unchecked");
    json_t *says = matching == 0 ? json_sprintf("系统均无法核对，%zu 项需人工审查", left)
                                 : json_sprintf("已核对的 %zu 项未见不符，另有 %zu 项需人工审查",
                                                matching, left);
    return json_pack("{s:o, s:s}", "says", says, "tone", "wait");
}

json_t *review_heading(const json_t *checks, const json_t *evidence, const json_t *asked)
{
    static const char *const words[PARTS] = {
        [PART_DIFFERS] = "处不符",          [PART_MISSING] = "项补正未提交",
        [PART_LATE] = "份证据存证明显延迟", [PART_UNDATED] = "份证据存证间隔不明",
        [PART_DELAYED] = "份证据存证较晚",  [PART_UNCERTIFIED] = "份证据未附证书",
        [PART_PENDING] = "份证据核验中",    [PART_DOUBTFUL] = "处存疑"};
    const json_t *items = json_object_get(asked, "items"), *check;
    size_t        i, at = 0;
    size_t        n[PARTS] = {[PART_DIFFERS] = count_results(checks, "differs"),
                              [PART_MISSING] = count_results(items, "missing"),
                              [PART_DOUBTFUL] = count_results(items, "unchecked")};
    char          says[HEADING_SIZE];
    count_evidence(evidence, n);
    json_array_foreach(checks, i, check)
        n[PART_DOUBTFUL] += filed_is(check, "result", "unchecked") && review_point_asks(check);
    for (i = 0; i < PARTS; i++)
        if (n[i] > 0)
            at += (size_t)snprintf(says + at, sizeof says - at, "%s%zu %s", at == 0 ? "" : "，",
                                   n[i], words[i]);
    if (at == 0) return heading_of_nothing_open(checks);
    return json_pack("{s:s, s:s}", "says", says, "tone", n[PART_DIFFERS] > 0 ? "bad" : "warn");
}
