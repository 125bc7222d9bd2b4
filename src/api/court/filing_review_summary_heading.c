#include "api/court/filing_review_summary_heading.h"

#include <stdio.h>

#include "host/json_type_conversions.h"

/* The kinds of problems found in a filing, in the order in which its review page's heading lists
 * them. */
enum heading_problem_kind {
    HEADING_MISMATCH,
    HEADING_SUPPLEMENT_MISSING,
    HEADING_IMPORTED,
    HEADING_RECORDED_VERY_LATE,
    HEADING_DELAY_UNKNOWN,
    HEADING_RECORDED_LATE,
    HEADING_NO_CERTIFICATE,
    HEADING_VERIFICATION_PENDING,
    HEADING_DOUBTFUL,
    HEADING_PROBLEM_KINDS
};
enum { HEADING_SIZE = 512 };

static void count_evidence_problems(const json_t *evidence, size_t counts[HEADING_PROBLEM_KINDS])
{
    JSON_EACH(item, evidence) {
        const struct evidence_result r = evidence_result_decode(item);
        counts[HEADING_NO_CERTIFICATE] += r.result == GATE_UNCERTIFIED;
        counts[HEADING_VERIFICATION_PENDING] += r.result == GATE_PENDING;
        if (r.result != GATE_MATCHES && r.result != GATE_LATE) continue;
        if (r.is_imported) counts[HEADING_IMPORTED]++;
        else if (r.is_late) counts[HEADING_RECORDED_VERY_LATE]++;
        else if (r.is_doubtful) counts[HEADING_DELAY_UNKNOWN]++;
        else if (r.result == GATE_LATE) counts[HEADING_RECORDED_LATE]++;
    }
}

static json_t *heading_for_review_without_problems(size_t passed_checks_n, size_t manual_checks_n)
{
    json_t *text = passed_checks_n == 0
                       ? json_sprintf("系统均无法核对，%zu 项需人工审查", manual_checks_n)
                       : json_sprintf("已核对的 %zu 项未见不符，另有 %zu 项需人工审查",
                                      passed_checks_n, manual_checks_n);
    return json_pack("{s:o, s:s}", "says", text, "tone", "wait");
}

json_t *review_heading_json(const struct review_checklist *checks, const json_t *evidence,
                            const json_t *supplement_comparison)
{
    static const char *const labels[HEADING_PROBLEM_KINDS] = {
        [HEADING_MISMATCH] = "处不符",
        [HEADING_SUPPLEMENT_MISSING] = "项补正未提交",
        [HEADING_IMPORTED] = "份证据涉及事后导入",
        [HEADING_RECORDED_VERY_LATE] = "份证据存证明显延迟",
        [HEADING_DELAY_UNKNOWN] = "份证据存证间隔不明",
        [HEADING_RECORDED_LATE] = "份证据存证较晚",
        [HEADING_NO_CERTIFICATE] = "份证据未附证书",
        [HEADING_VERIFICATION_PENDING] = "份证据核验中",
        [HEADING_DOUBTFUL] = "处存疑"};
    size_t      n[HEADING_PROBLEM_KINDS] = {0}, at = 0, matching = 0;
    char        text[HEADING_SIZE];
    const char *tone = "wait"; /* An import alone is a remark, not a problem. */
    count_evidence_problems(evidence, n);
    JSON_EACH(item, json_object_get(supplement_comparison, "items")) {
        n[HEADING_SUPPLEMENT_MISSING] += json_member_is(item, "result", "missing");
        n[HEADING_DOUBTFUL] += json_member_is(item, "result", "unchecked");
    }
    POOL_EACH(check, *checks) {
        matching += check->result == POINT_MATCHES;
        n[HEADING_MISMATCH] += check->result == POINT_DIFFERS;
        n[HEADING_DOUBTFUL] +=
            check->result == POINT_NOT_COMPARED && checklist_row_needs_attention(check);
    }
    for (size_t i = 0; i < HEADING_PROBLEM_KINDS; i++) {
        if (n[i] == 0) continue;
        at += (size_t)snprintf(text + at, sizeof text - at, "%s%zu %s", at == 0 ? "" : "，", n[i],
                               labels[i]);
        if (i != HEADING_IMPORTED) tone = n[HEADING_MISMATCH] > 0 ? "bad" : "warn";
    }
    if (at == 0) return heading_for_review_without_problems(matching, checks->n - matching);
    return json_pack("{s:s, s:s}", "says", text, "tone", tone);
}
