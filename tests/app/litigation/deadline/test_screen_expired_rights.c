/* From the list of last days to what is said of a suit. JSON is written with ' for ". */
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"

#include "app/litigation/history_fixture.h"
#include "app/litigation/life_fixture.h"

/* Both notes were due on a Monday. Six months later is a Tuesday, three years a Thursday. */
#define DEFAULT                                                                                    \
    "{'event':'lent','on':'2024-03-01','note':'J1','until':'2024-06-03'},"                         \
    "{'event':'missed','on':'2024-06-03','note':'J1'},"                                            \
    "{'event':'lent','on':'2024-03-01','note':'J2','until':'2024-06-03'},"                         \
    "{'event':'missed','on':'2024-06-03','note':'J2'},"                                            \
    "{'event':'guarantee','on':'2024-03-01','party':'G','mode':'joint','months':6}"
#define SUED(terms)                                                                                \
    "{'notes':[{'no':'J1'}],'defendants':[{'role':'guarantor','kind':'person','name':'周建',"      \
    "'id_number':'G','guarantee':{" terms "}}]}"
#define ASKED(sure) ",{'event':'demand','on':'2024-08-01','party':'G','sure':" sure "}"

/* events: besides DEFAULT. expected: each finding as "code grade: reason;". */
static void assert_findings(const char *events, const char *suit, const char *day,
                            const char *expected)
{
    char text[1024];
    (void)snprintf(text, sizeof text, "{'events':[" DEFAULT "%s]}", events);
    DEFER(loan_history_free) struct loan_history          *history = history_of_quoted(text);
    DEFER(json_unref) json_t                              *sued = json_of_quoted(suit);
    DEFER(screening_results_fini) struct screening_results f = {0};
    DEFER(buf_fini) struct buf                             said = {0};
    assert_ok(screen_expired_rights(history, sued, day_of_text(day), &f));
    POOL_EACH(one, f)
        assert_ok(buf_add_all(&said, screening_finding_definition_of(one->id)->code, " ",
                              screening_severity_name(one->level), ": ", one->reason, ";"));
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, expected);
}

static const char over[] = "guarantee_over stop: 周建的保证期间已于2024年12月3日届满（借据J1）;";

static void a_guarantee_runs_out(void **)
{
    assert_findings("", SUED(""), "2024-11-02", "");
    assert_findings("", SUED(""), "2024-12-03",
                    "guarantee_soon notice: 周建的保证期间至2024年12月3日届满（借据J1）;");
    assert_findings("", SUED(""), "2024-12-04", over);
}

static void only_what_the_suit_claims_counts(void **)
{
    assert_findings("", "{'notes':[{'no':'J1'}],'defendants':[]}", "2024-12-04", "");
    assert_findings("", "{'notes':[{'no':'J3'}]}", "2030-01-01", "");
    assert_findings(
        "", "{'notes':[{'no':'J1'},{'no':'J2'}]}", "2027-06-04",
        "limitation_over stop: 对借款人的诉讼时效已于2027年6月3日届满（借据J1，另有1笔借据）;");
}

static void a_demand_or_a_suit_in_time_keeps_it(void **)
{
    assert_findings(ASKED("true"), SUED(""), "2025-06-01", "");
    assert_findings(",{'event':'filed','on':'2024-12-03','suit':'S','parties':['B','G']}", SUED(""),
                    "2030-01-01", "");
    assert_findings(",{'event':'filed','on':'2024-12-03','suit':'S','parties':['B']}", SUED(""),
                    "2025-06-01", over);
    assert_findings(ASKED("true") ",{'event':'demand','on':'2026-08-01','sure':true}", SUED(""),
                    "2027-09-01",
                    "limitation notice: 对周建的诉讼时效可能已于2027年8月2日届满（借据J1），"
                    "另有观点认为至2029年8月1日;");
}

static void what_has_no_receipt_is_doubtful(void **)
{
    static const char doubtful[] = "guarantee_doubtful notice: 周建的保证期间可能已于2024年12月3日"
                                   "届满（借据J1），另有观点认为尚未届满;";
    assert_findings(ASKED("false"), SUED(""), "2025-06-01", doubtful);
    assert_findings("", SUED("'demanded_on':'2024-08-01'"), "2025-06-01", doubtful);
}

static void the_suits_own_terms_count(void **)
{
    assert_findings("", SUED("'months':36"), "2025-06-01", "");
    assert_findings("", SUED("'months':null"), "2025-06-01", over);
}

static void a_waiver_revives_nothing(void **)
{
    assert_findings(",{'event':'waived','on':'2025-01-01','code':'guarantee'}", SUED(""),
                    "2025-06-01", over);
}

static void a_life_that_cannot_be_counted_stops_nothing(void **)
{
    assert_findings(",{'event':'lost'}", SUED(""), "2025-06-01",
                    "limitation notice: 无法计算诉讼时效和保证期间;");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_guarantee_runs_out),
        cmocka_unit_test(only_what_the_suit_claims_counts),
        cmocka_unit_test(a_demand_or_a_suit_in_time_keeps_it),
        cmocka_unit_test(what_has_no_receipt_is_doubtful),
        cmocka_unit_test(the_suits_own_terms_count),
        cmocka_unit_test(a_waiver_revives_nothing),
        cmocka_unit_test(a_life_that_cannot_be_counted_stops_nothing)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
