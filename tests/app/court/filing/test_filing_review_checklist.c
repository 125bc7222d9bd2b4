/* What a clerk is told to look at, and with which reason it would be sent back. */
#include "app/court/filing/filing_review_checklist.h"

#include "app/court/evidence/evidence_verification_report.h"
#include "app/court/filing_json_helpers.h"
#include "api/court/filing_review_summary_heading.h"
#include "check.h"
#include "never_says.h"
#include "host/json_ref.h"

static const char policy[] =
    "{\"kinds\":[{\"kind\":\"first_instance\",\"slots\":[{\"slot\":\"identity\"}]}],"
    "\"reasons\":[{\"code\":\"identity_unclear\",\"slot\":\"identity\"}],"
    "\"labels\":{\"identity\":\"身份证明\"}}";

static json_t *judge_filing(const char *line, const char *status)
{
    DEFER(json_unref) json_t *l = json_loads(line, 0, NULL), *s = json_loads(status, 0, NULL);
    DEFER(json_unref) json_t *p = json_loads(policy, 0, NULL);
    DEFER(review_checklist_fini) struct review_checklist points = {0};
    assert_true(l != NULL && s != NULL && p != NULL);
    DEFER(filing_content_fini) struct filing_content     filed = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    assert_ok(filing_content_decode(l, &filed));
    assert_ok(evidence_results_decode(s, &results));
    const struct filing_review_input in = {
        .filing = &filed, .results = &results, .acceptance_rules = p, .today = {2026, 12, 21}};
    assert_ok(review_checklist_build(&in, &points));
    return review_checklist_json(&points);
}

static const json_t *point_at(const json_t *points, const char *at)
{
    size_t        i;
    const json_t *p;
    json_array_foreach(points, i, p)
        if (strcmp(json_string_value(json_object_get(p, "at")), at) == 0) return p;
    return NULL;
}

static void assert_asks(const json_t *points, const char *at, const char *reason)
{
    const json_t *p = point_at(points, at);
    assert_non_null(p);
    assert_true(evidence_comparison_needs_attention(p));
    assert_string_equal(json_string_value(json_object_get(p, "reason")), reason);
}

static void a_sound_filing_asks_for_nothing(void **)
{
    DEFER(json_unref) json_t *points = judge_filing(
        "{\"kind\":\"first_instance\",\"amount\":\"110.00\","
        "\"documents\":[{\"slot\":\"identity\"}],"
        "\"participants\":[{\"role\":\"defendant\",\"type\":\"organisation\",\"name\":\"乙\","
        "\"id_number\":\"92379999MA00000026\",\"address\":\"某区某街1号\"}],"
        "\"elements\":{\"principal\":\"60.00\",\"principal.2\":\"40.00\",\"interest\":\"10.00\","
        "\"term_interest\":\"4.00\",\"penalty_interest\":\"6.00\"}}",
        "{\"evidence\":[{\"number\":1,\"result\":\"matches\"}]}");
    size_t        i;
    const json_t *p;
    json_array_foreach(points, i, p) assert_false(evidence_comparison_needs_attention(p));
}

static void all_that_does_not_fit_is_named(void **)
{
    DEFER(json_unref) json_t *points = judge_filing(
        "{\"kind\":\"first_instance\",\"amount\":\"110.01\",\"documents\":[],"
        "\"participants\":[{\"role\":\"defendant\",\"type\":\"organisation\",\"name\":\"乙\","
        "\"id_number\":\"92379999MA00000027\"},{\"role\":\"defendant\",\"type\":\"organisation\","
        "\"name\":\"丙\",\"id_number\":\"92379999MA00000026\",\"address\":\"云汀市青棠区\"}],"
        "\"elements\":{\"principal\":\"100.00\",\"interest\":\"10.00\"},"
        "\"evidence\":[{\"number\":7,\"name\":\"合同\"}]}",
        "{\"evidence\":[{\"number\":7,\"result\":\"differs\"}]}");
    assert_asks(points, "/participants/0/id_number", "defendant_unclear");
    assert_asks(points, "/participants/1/address", "defendant_unclear");
    assert_asks(points, "/amount", "claims_unclear");
    assert_asks(points, "/documents", "identity_unclear");
    assert_asks(points, "/evidence/7", "evidence_differs");
}

static void an_import_excuses_no_altered_exhibit(void **)
{
    DEFER(json_unref) json_t *points = judge_filing(
        "{\"kind\":\"first_instance\",\"evidence\":[{\"number\":1},{\"number\":2}]}",
        "{\"evidence\":["
        "{\"number\":1,\"result\":\"late\",\"fixing\":{\"tone\":\"warn\",\"is_imported\":true}},"
        "{\"number\":2,\"result\":\"differs\",\"fixing\":{\"is_imported\":true}}]}");
    assert_false(evidence_comparison_needs_attention(point_at(points, "/evidence/1")));
    assert_asks(points, "/evidence/2", "evidence_differs");
}

static json_t *check_filing_text(const char *line, const json_t *evidence, json_t **heading)
{
    DEFER(json_unref) json_t *l = json_loads(line, 0, NULL), *p = json_loads(policy, 0, NULL);
    DEFER(review_checklist_fini) struct review_checklist checks = {0};
    assert_non_null(l);
    DEFER(filing_content_fini) struct filing_content filed = {0};
    assert_ok(filing_content_decode(l, &filed));
    const struct filing_review_input in = {.filing = &filed,
                                           .results = &(struct evidence_results){0},
                                           .acceptance_rules = p,
                                           .today = {2026, 12, 21}};
    assert_ok(automatic_check_results_build(&in, &checks));
    *heading = review_heading_json(&checks, evidence, NULL);
    return automatic_check_results_json(&checks);
}

static bool says_anywhere(const json_t *checks, const char *words)
{
    for (size_t i = 0; i < json_array_size(checks); i++)
        if (strstr(json_member_str(json_array_get(checks, i), "says"), words) != NULL) return true;
    return false;
}

static void what_is_only_there_does_not_match(void **)
{
    DEFER(json_unref) json_t *heading = NULL;
    DEFER(json_unref) json_t *checks = check_filing_text(
        "{\"kind\":\"first_instance\",\"documents\":[{\"slot\":\"identity\"}],"
        "\"participants\":[{\"role\":\"defendant\",\"type\":\"organisation\",\"name\":\"乙\","
        "\"id_number\":\"92379999MA00000026\",\"address\":\"某区某街1号\"}],\"elements\":{"
        "\"principal\":\"60.00\",\"jurisdiction_clause\":\"第十条\",\"security_claim\":\"连带\"}}",
        NULL, &heading);
    assert_true(says_anywhere(checks, "校验通过") && says_anywhere(checks, "齐全"));
    /* Numbers that pass, papers that are there, clauses that nobody read. */
    NEVER_SAYS("相符", assert_null(find_json_row_by_field(checks, "result", "matches")));
    assert_string_equal(json_member_str(heading, "says"), "系统均无法核对，7 项需人工审查");
}

static void only_a_check_digit_passes(void **)
{
    DEFER(json_unref) json_t *heading = NULL;
    DEFER(json_unref) json_t *evidence =
        json_loads("[{\"result\":\"late\",\"fixing\":{\"is_late\":true}}]", 0, NULL);
    DEFER(json_unref) json_t *checks = check_filing_text(
        "{\"kind\":\"first_instance\",\"participants\":["
        "{\"role\":\"plaintiff\",\"type\":\"person\",\"id_number\":\"E12345678\"},"
        "{\"role\":\"defendant\",\"type\":\"organisation\","
        "\"id_number\":\"92379999MA00000027\"}]}",
        evidence, &heading);
    /* A passport, which has no check digit, and a code with a wrong one. */
    NEVER_SAYS("校验通过", assert_false(says_anywhere(checks, "校验通过")));
    /* A paper that the rules ask for is missing. */
    NEVER_SAYS("齐全", assert_false(says_anywhere(checks, "齐全")));
    assert_string_equal(json_member_str(heading, "says"), "2 处不符，1 份证据存证明显延迟");
}

static void no_evidence_is_not_unaltered_evidence(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(evidence_report_append_summary(NULL, "", &text));
    NEVER_SAYS("存证后均未改动", assert_true(bytes_eq(buf_bytes(&text), BYTES_LIT("0 份证据。"))));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_evidence_is_not_unaltered_evidence),
        cmocka_unit_test(a_sound_filing_asks_for_nothing),
        cmocka_unit_test(all_that_does_not_fit_is_named),
        cmocka_unit_test(an_import_excuses_no_altered_exhibit),
        cmocka_unit_test(what_is_only_there_does_not_match),
        cmocka_unit_test(only_a_check_digit_passes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
