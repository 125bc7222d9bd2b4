/* What stands in the way of a judgment, and what the docket knows of a summons. */
#include "docket_sample.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/judgment_drafting_obstacles.h"
#include "litigation/case/trial_panel.h"
#include "litigation/loan_event.h"

#define PROCEDURE(day, way)     STEP(day, "accepted", ",'result':'" way "'")
#define SERVED                  STEP("12-01", "served", TO(3)) STEP("11-02", "served", TO(4))
#define SIMPLE                  BEGUN PROCEDURE("01-06", "simple") SERVED
#define ORDINARY                BEGUN PROCEDURE("01-06", "ordinary") SERVED
#define HEARING(day)            STEP("12-02", "hearing", ",'when':'" AT(day) "'")
#define HEARD(day, party, more) STEP("12-20", "heard", TO(party) ",'when':'" AT(day) "'" more)
#define PRESENT(day, party)     HEARD(day, party, ",'result':'present'")
#define ABSENT(day, party, came, way)                                                              \
    HEARD(day, party, ",'result':'absent','came_on':'2026-" came "','way':'" way "'")
#define HELD(day)               HEARING(day) PRESENT(day, 1) PRESENT(day, 4)
#define DEFAULT(day, came, way) HELD(day) ABSENT(day, 3, came, way)
#define CLEAR                   SIMPLE DEFAULT("12-17", "12-01", "post")

static const struct trial_party parties[] = {
    {.name = "银行"}, {.name = ""}, {.name = "甲"}, {.name = "乙"}};

/* Each as its code and place, with ? for a warning; or with is_worded, as its text. */
static void assert_found(const char *steps, struct judgment_obstacle_input facts, bool is_worded,
                         const char *wanted)
{
    DEFER(sample_fini) struct sample                         s = sample_in("accepted", steps);
    DEFER(judgment_obstacles_fini) struct judgment_obstacles found = {0};
    DEFER(buf_fini) struct buf                               text = {0};
    facts.progress = &s.course;
    if (facts.parties == NULL) facts.parties = parties;
    if (facts.now.s == 0) facts.now = time_at(AT("12-21"));
    assert_ok(judgment_obstacles_collect(&facts, &found));
    POOL_EACH(o, found) {
        assert_ok(buf_add_str(&text, text.n == 0 ? "" : " "));
        assert_ok(is_worded ? buf_add_str(&text, o->text)
                            : buf_addf(&text, "%s%d%s", judgment_obstacle_name(o->kind),
                                       o->party_number, o->is_warning ? "?" : ""));
    }
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, wanted);
}

static void assert_obstacles(const char *steps, const char *wanted)
{
    assert_found(steps, (struct judgment_obstacle_input){0}, false, wanted);
}

static void a_default_needs_the_answer_period_to_have_ended(void **state)
{
#define EARLY SIMPLE                DEFAULT("12-16", "12-01", "post")
    static const struct trial_party answered[] = {
        {.name = ""}, {.name = ""}, {"", .has_answered = true}, {.name = ""}};
    (void)state;
    assert_obstacles(EARLY, "answer_open3");
    assert_obstacles(CLEAR, "");
    assert_obstacles(EARLY STEP("12-10", "defence", TO(3)), "");
    assert_found(EARLY, (struct judgment_obstacle_input){.parties = answered}, false, "");
    assert_obstacles(EARLY PRESENT("12-16", 3), "");
    assert_obstacles(CLEAR STEP("12-20", "domicile", TO(3) ",'result':'abroad'"), "answer_open3");
    assert_obstacles(
        CLEAR STEP("12-05", "notice", TO(3) ",'result':'answer_extended','until':'2026-12-17'"),
        "answer_open3");
    assert_found(EARLY, (struct judgment_obstacle_input){0}, true,
                 "被告甲未答辩且未到庭，答辩期至2026年12月16日："
                 "开庭时答辩期未届满，请在届满后重新开庭");
}

static void an_absent_party_must_have_been_summoned(void **)
{
    assert_obstacles(SIMPLE DEFAULT("12-17", "12-01", "publication"), "summons3");
    assert_obstacles(ORDINARY DEFAULT("12-17", "12-01", "publication"), "");
    assert_obstacles(SIMPLE DEFAULT("12-17", "12-01", "publication") PROCEDURE("12-18", "ordinary"),
                     "summons3");
    assert_obstacles(SIMPLE DEFAULT("12-17", "12-17", "direct"), "");
    assert_obstacles(SIMPLE DEFAULT("12-17", "12-18", "direct"), "summons3");
    assert_obstacles(ORDINARY DEFAULT("12-17", "12-14", "post"), "");
    assert_obstacles(ORDINARY DEFAULT("12-17", "12-15", "post"), "summons3");
    assert_obstacles(CLEAR ABSENT("12-17", 1, "12-01", "electronic"), "plaintiff_absent1");
}

static void every_remaining_party_is_served_and_heard(void **state)
{
#define ONE_SERVED BEGUN STEP("11-02", "served", TO(4)) HELD("12-17")
    (void)state;
    assert_obstacles(ONE_SERVED, "unserved3 unheard3");
    assert_obstacles(ONE_SERVED STEP("12-03", "dropped", TO(3)), "");
    assert_obstacles(CLEAR HEARING("12-18"), "unheard1 unheard3 unheard4");
}

static void before_the_hearing_the_first_four_only_warn(void **)
{
    const struct judgment_obstacle_input early = {.now = time_at("2026-12-16T08:59:00.000+08:00")};
    assert_obstacles(BEGUN, "unserved3? unserved4? unheard0?");
    assert_found(SIMPLE HEARING("12-16") STEP("11-03", "served", TO(4) ",'text':'公告期满视为送达'")
                     STEP("12-03", "jurisdiction_objection", TO(3)),
                 early, false, "answer_open3? unheard0? summons4? pending3");
    assert_found(SIMPLE HELD("12-16"), early, false, "unheard3");
}

static void what_is_undecided_or_unfound_stands_in_the_way(void **state)
{
#define RULED(result)                                                                              \
    CLEAR STEP("12-03", "jurisdiction_objection", TO(3))                                           \
        STEP("12-04", "jurisdiction_decided", TO(3) ",'result':'" result "'")
    static const char *const unfound[] = {"借款利率"};
    struct undecided_request requests[] = {{0, "申请撤诉"}, {4, "申请鉴定"}};
    (void)state;
    assert_obstacles(RULED("rejected"), "pending3");
    assert_obstacles(RULED("rejected") STEP("12-11", "jurisdiction_ruled", TO(3)), "pending0");
    assert_obstacles(RULED("rejected") STEP("12-04", "jurisdiction_ruled", TO(3)), "");
    assert_obstacles(RULED("transferred"), "unheard0? pending0");
    assert_found(CLEAR,
                 (struct judgment_obstacle_input){.requests = {requests, 2},
                                                  .missing_inputs = {unfound, 1, "无法重算", 0}},
                 true,
                 "原告申请撤诉，尚未决定：请先作出决定 被告乙申请鉴定，尚未决定：请先作出决定 "
                 "“借款利率”尚未认定：请在“争议焦点”中作出认定 无法重算");
}

static void assert_summons(const char *steps, const char *came_on, enum service_method way)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    const struct docket             *d = &s.course.docket;
    const struct summons_service     summons =
        hearing_find_summons_service(d, docket_find_last_dated_hearing(d), 3);
    assert_string_equal(iso_date_text_of(summons.received_on).text, came_on);
    assert_int_equal(summons.method, way);
}

static void the_first_summons_is_taken_to_come_with_the_complaint(void **state)
{
#define POSTED BEGUN STEP("12-01", "served", TO(3) ",'text':'法院专递'") HEARING("12-17")
    (void)state;
    assert_summons(SIMPLE HEARING("12-17"), "2026-12-01", SERVICE_UNSTATED);
    assert_summons(POSTED, "2026-12-01", SERVICE_POST);
    assert_summons(POSTED HEARING("12-24"), "", SERVICE_POST);
    assert_summons(POSTED ABSENT("12-17", 3, "12-09", "direct"), "2026-12-09", SERVICE_DIRECT);
    assert_int_equal(service_method_from_text("邮寄退回后公告"), SERVICE_PUBLICATION);
}

static void a_publication_takes_its_time(void **state)
{
#define PUBLISHED(day)                                                                             \
    BEGUN STEP(day, "served", TO(3) ",'way':'publication'") STEP("11-02", "served", TO(4))
    (void)state;
    assert_obstacles(PUBLISHED("02-04") DEFAULT("12-17", "12-01", "post"), "publication3");
    assert_obstacles(PUBLISHED("02-05") DEFAULT("12-17", "02-05", "publication"), "");
    assert_obstacles(PUBLISHED("02-05") STEP("02-06", "domicile", TO(3) ",'result':'abroad'"),
                     "unheard0? publication3?");
    assert_obstacles(
        BEGUN STEP("12-01", "published", TO(3) ",'service':'served','published_on':'2026-12-01'")
            STEP("11-02", "served", TO(4)),
        "unheard0? publication3?");
    assert_obstacles(PUBLISHED("01-10") HELD("12-17") PRESENT("12-17", 3), "");
    assert_obstacles(ORDINARY DEFAULT("12-17", "01-10", "publication"), "publication3");
}

static void a_retrial_starts_afresh(void **state)
{
    /* clang-format off */
#define PANEL(day, a, b, c) \
    STEP(day, "assigned", ",'judge':'" a "','panel':'审判长" a "、审判员" b "、人民陪审员" c "'")
#define REMANDED \
    BEGUN PROCEDURE("01-06", "simple") STEP("01-07", "assigned", ",'judge':'周一'") \
    PANEL("01-08", "赵一", "钱一", "孙一") STEP("01-09", "served", TO(3) ",'way':'post'") \
    STEP("01-09", "served", TO(4)) STEP("03-02", "decision", ",'result':'judgment'") \
    STEP("03-09", "appeal", TO(3)) STEP("11-10", "appeal_decision", ",'result':'remanded'")
#define RENUMBERED \
    REMANDED STEP("11-12", "accepted", ",'case_number':'（2026）鲁9902民初9号'," \
                                       "'former_number':'（2026）鲁9902民初1号'")
#define RETRIED RENUMBERED PANEL("11-13", "周一", "吴一", "郑一")
    /* clang-format on */
    (void)state;
    assert_obstacles(REMANDED, "unheard0? retrial0 retrial0");
    assert_obstacles(RENUMBERED, "unheard0? retrial0");
    assert_obstacles(RETRIED DEFAULT("12-17", "12-01", "post"), "");
    assert_obstacles(RETRIED DEFAULT("12-17", "01-09", "post"), "summons3");
    assert_obstacles(RETRIED DEFAULT("12-17", "12-01", "publication"), "publication3");
    assert_obstacles(RETRIED PROCEDURE("11-14", "simple"), "unheard0? retrial0");
    assert_obstacles(RETRIED PROCEDURE("11-14", "small"), "unheard0? retrial0");
    assert_found(
        RENUMBERED PANEL("11-13", "周一", "吴一", "孙一") DEFAULT("12-17", "12-01", "post"),
        (struct judgment_obstacle_input){0}, true, "孙一参加过原审，不能参加重审：请重新分案");
    assert_summons(RETRIED HEARING("12-17"), "", SERVICE_UNSTATED);
}

static void a_panel_is_odd_and_has_one_presiding_judge(void **)
{
    static const char *const wrong[] = {"审判长甲",
                                        "审判长甲、审判员乙",
                                        "甲、乙、丙",
                                        "审判长甲、审判员乙、审判员乙",
                                        "审判员甲、审判员乙、审判员丙",
                                        "审判长甲、审判长乙、审判员丙",
                                        "审判长甲、审判员乙、审判员"};
    for (size_t i = 0; i < COUNT_OF(wrong); i++)
        assert_int_equal(trial_panel_decode(bytes_str(wrong[i])).n, 0);
    const struct trial_panel panel =
        trial_panel_decode(BYTES_LIT("审判长：甲， 审判员 乙；人民陪审员丙"));
    assert_true(panel.n == 3 && trial_panel_has_member(&panel, BYTES_LIT("乙")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_default_needs_the_answer_period_to_have_ended),
        cmocka_unit_test(a_publication_takes_its_time),
        cmocka_unit_test(a_retrial_starts_afresh),
        cmocka_unit_test(a_panel_is_odd_and_has_one_presiding_judge),
        cmocka_unit_test(an_absent_party_must_have_been_summoned),
        cmocka_unit_test(every_remaining_party_is_served_and_heard),
        cmocka_unit_test(before_the_hearing_the_first_four_only_warn),
        cmocka_unit_test(what_is_undecided_or_unfound_stands_in_the_way),
        cmocka_unit_test(the_first_summons_is_taken_to_come_with_the_complaint)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
