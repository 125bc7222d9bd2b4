/* The stages of a suit, from what was entered and from a docket. */
#include "api/litigation/progress/suit_progress_stages.h"

#include "app/litigation/entering_fixture.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "held_fixture.h"
#include "never_says.h"

static const struct hearing_goer nobody;

/* docket: its entries, or NULL. The plaintiff has the place 1, 林晓岚 2 and 周建 3. */
static json_t *view_of(const struct desk *d, const struct account *who, const char *docket,
                       json_t *(*view)(const struct suit_progress_inputs *))
{
    char text[1024];
    (void)snprintf(text, sizeof text,
                   "{'rolls':[{'participants':[{'name':'银行'},{'name':'林晓岚'},"
                   "{'name':'改过名','id_number':'" ZHOU "'}]}],'status':{'docket':[%s]}}",
                   docket == NULL ? "" : docket);
    DEFER(json_unref) json_t *held = json_of_quoted(text), *papers = json_of_quoted("{'aa':2}");
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    DEFER(suit_as_filed_fini) struct suit_as_filed   court_has = {0};
    assert_ok(held_of_json(held, &court_has));
    return view(&(struct suit_progress_inputs){.action_context = {&days, who, NULL},
                                               .reference = d->suit,
                                               .court_record = docket == NULL ? NULL : &court_has,
                                               .docket = court_has.status.progress.docket,
                                               .document_numbers = papers,
                                               .attendee = &nobody});
}

static json_t *stages_of(const struct desk *d, const struct account *who, const char *docket)
{
    return view_of(d, who, docket, suit_progress_stages_json);
}

/* The docket's steps under the keys of their stages, the last entry first. */
static json_t *steps_by_stage(const struct suit_progress_inputs *s)
{
    json_t *stages = json_object();
    DOCKET_EACH(e, &s->docket) {
        const char *key = suit_progress_stage_of(s, e);
        if (json_object_get(stages, key) == NULL) json_object_set_new(stages, key, json_array());
        json_array_insert_new(json_object_get(stages, key), 0, suit_progress_step_json(s, e));
    }
    return stages;
}

/* These members of each, a line for each. */
static const char *lines_of(const json_t *list, const char *first, const char *second,
                            const char *third)
{
    static char   text[2048];
    const json_t *one;
    size_t        i, n = 0;
    text[0] = 0;
    json_array_foreach(list, i, one)
        n += (size_t)snprintf(text + n, sizeof text - n, "%s|%s|%s\n", json_member_str(one, first),
                              json_member_str(one, second), json_member_str(one, third));
    return text;
}

static const json_t *part_of_stage(const json_t *stages, const char *key, const char *member)
{
    for (size_t i = 0; i < json_array_size(stages); i++)
        if (json_member_is(json_array_get(stages, i), "key", key))
            return json_object_get(json_array_get(stages, i), member);
    fail_msg("no stage %s", key);
    return NULL;
}

static struct desk registered_desk(void **state)
{
    struct desk d = desk_open(state, "2026-03-20");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "accepted", "2026-03-04", ",'case_no':'（2026）鲁9902民初7号'");
    desk_enter(&d, "served", "2026-03-09", ",'party':'林晓岚'");
    return d;
}

static void what_was_entered_makes_the_stages_newest_first(void **state)
{
    struct desk d = registered_desk(state);
    desk_enter(&d, "fee_due", "2026-03-18", ",'until':'2026-03-25'");
    desk_enter(&d, "preserved", "2026-03-05",
               ",'thing':'存款','kind':'deposit','until':'2026-04-10'");
    desk_enter(&d, "proof_due", "2026-03-10", ",'until':'2026-03-30'");
    DEFER(json_unref) json_t *stages = stages_of(&d, &d.officer, NULL);
    assert_string_equal(lines_of(stages, "key", "state", "on"),
                        "hearing|尚未排期|\n"
                        "preservation|待申请续行保全|\n"
                        "service|1 名被告待法院送达|\n"
                        "fee|待缴|2026-03-25\n"
                        "filing|（2026）鲁9902民初7号|2026-03-04\n");
    assert_string_equal(lines_of(part_of_stage(stages, "service", "facts"), "name", "says", "tone"),
                        "林晓岚|3月9日送达，答辩期至3月24日|\n周建|未登记送达|\n");
    assert_non_null(strstr(lines_of(part_of_stage(stages, "preservation", "acts"), "to", "", ""),
                           "?motion=preservation"));
    assert_non_null(strstr(lines_of(part_of_stage(stages, "hearing", "acts"), "to", "", ""),
                           "?motion=evidence"));
    DEFER(json_unref) json_t *his = stages_of(&d, &d.reviewer, NULL);
    assert_int_equal(json_array_size(part_of_stage(his, "preservation", "acts")), 0);

    desk_enter(&d, "dropped", "2026-03-19", ",'party':'周建'");
    desk_enter(&d, "withdrawn", "2026-03-20", "");
    DEFER(json_unref) json_t *ended = stages_of(&d, &d.officer, NULL);
    const char               *lines = lines_of(ended, "key", "state", "on");
    assert_ptr_equal(strstr(lines, "ended|裁定准许撤诉|2026-03-20\n"), lines);
    assert_non_null(strstr(lines, "service|已全部送达|2026-03-09\n"));
}

/* Returns the reminder's name and sentence, and the stages, of an account frozen on 2 March. */
static json_t *texts_about_freeze(const char *suit, const char *more)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'suits':{'%s':{}},'events':[{'event':'filed','on':'2026-03-01','suit':'%s',"
                   "'parties':['B']},{'event':'preserved','on':'2026-03-02','suit':'%s',"
                   "'thing':'存款','kind':'deposit'%s}]}",
                   suit, suit, suit, more);
    DEFER(json_unref) json_t                        *cached = json_of_quoted(text);
    DEFER(buf_fini) struct buf                       sentence = {0};
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {.today = day_of_text("2026-03-20")};
    const struct account                             officer = {.role = ROLE_OFFICER};
    assert_ok(loan_history_decode(cached, &days.history));
    assert_ok(deadline_rows_calculate(days.history, days.today, NULL, &days.rows));
    const struct deadline *row = deadline_rows_find(&days.rows, LAST_DAY_RENEW, NULL);
    assert_non_null(row);
    assert_ok(deadline_describe(row, &sentence));
    DEFER(json_unref) json_t *stages = suit_progress_stages_json(&(struct suit_progress_inputs){
        .action_context = {&days, &officer, NULL}, .reference = suit, .attendee = &nobody});
    return JSON_OBJECT_OF(
        PUT("name", row->wording->label), PUT("todo", row->wording->required_action),
        PUT("is_quiet", json_boolean(row->level == DEADLINE_QUIET)),
        PUT("sentence", buf_bytes(&sentence)),
        PUT("stage", json_string_value(part_of_stage(stages, "preservation", "says"))));
}

static void the_reminder_of_an_imported_freeze_without_an_end_says_so(void **)
{
    DEFER(json_unref) json_t *open = texts_about_freeze("台账1-0004", "");
    assert_non_null(strstr(json_member_str(open, "name"), "到期日待补"));
    assert_non_null(strstr(json_member_str(open, "todo"), "对照裁定"));
    assert_non_null(strstr(json_member_str(open, "sentence"), "最长至2027年3月2日"));
    assert_non_null(strstr(json_member_str(open, "stage"), "到期日不详"));
    assert_non_null(strstr(json_member_str(open, "stage"), "最早可能"));
    assert_non_null(strstr(json_member_str(open, "sentence"), "按2026年3月2日办理"));
    DEFER(json_unref) json_t *dated = texts_about_freeze("台账1-0004", ",'until':'2026-09-01'");
    DEFER(json_unref) json_t *ordinary = texts_about_freeze("S", "");
    assert_false(json_member_bool(open, "is_quiet"));
    assert_true(json_member_bool(ordinary, "is_quiet"));
    assert_string_equal(json_member_str(dated, "name"), "续行保全期限");
    assert_string_equal(json_member_str(ordinary, "name"), "续行保全期限");
}

#define FAILED(party)                                                                              \
    "{'code':'service_failed','at':'2026-03-15T10:00:00+08:00'," party "'when':'2026-03-08'}"

static void a_failed_service_leads_to_the_address_until_he_is_served(void **state)
{
    struct desk               d = registered_desk(state);
    DEFER(json_unref) json_t *failed = stages_of(&d, &d.officer, FAILED("'party':3,"));
    assert_string_equal(lines_of(part_of_stage(failed, "service", "facts"), "name", "says", "tone"),
                        "林晓岚|3月9日送达，答辩期至3月24日|\n周建|3月8日未能送达|bad\n");
    DEFER(json_unref) json_t *steps = view_of(&d, &d.officer, FAILED("'party':3,"), steps_by_stage);
    assert_string_equal(lines_of(json_object_get(steps, "service"), "on", "what", ""),
                        "2026-03-08|未能送达|\n");
    const char *links = lines_of(part_of_stage(failed, "service", "acts"), "to", "", "");
    assert_true(strstr(links, "?view=parties") != NULL && strstr(links, "?motion=amendment"));

    DEFER(json_unref) json_t *told =
        stages_of(&d, &d.officer, FAILED("'party':3,") ",{'code':'amendment'}");
    assert_int_equal(json_array_size(part_of_stage(told, "service", "acts")), 0);
    DEFER(json_unref) json_t *nameless = stages_of(&d, &d.officer, FAILED(""));
    assert_string_equal(json_string_value(part_of_stage(nameless, "service", "tone")), "bad");
    DEFER(json_unref) json_t *mended = stages_of(&d, &d.officer, FAILED("'party':2,"));
    assert_string_equal(json_string_value(part_of_stage(mended, "service", "tone")), "info");
    assert_int_equal(json_array_size(part_of_stage(mended, "service", "acts")), 0);
}

static void steps_have_their_own_day_and_the_court_s_papers(void **state)
{
    struct desk               d = registered_desk(state);
    DEFER(json_unref) json_t *stages =
        view_of(&d, &d.officer,
                "{'code':'hearing','at':'2026-03-05T10:00:00+08:00','when':'2026-03-10'},"
                "{'code':'hearing','at':'2026-03-11T10:00:00+08:00','when':'2026-03-25'},"
                "{'code':'hearing','at':'2026-03-15T10:00:00+08:00','when':'2026-04-01T01:30:00Z',"
                "'files':[{'name':'传票.pdf','sm3':'aa'},{'name':'须知.pdf','sm3':'bb'}]},"
                "{'code':'new_code','at':'2026-03-16T10:00:00+08:00'},{}",
                steps_by_stage);
    const json_t *steps = json_object_get(stages, "hearing");
    const json_t *papers = json_object_get(json_array_get(steps, 0), "papers");
    assert_string_equal(
        lines_of(steps, "on", "hour", "what"),
        "2026-04-01|09:30|排定开庭\n2026-03-25||原定开庭（已改期）\n2026-03-10||排定开庭\n");
    assert_non_null(strstr(lines_of(papers, "href", "name", ""), "/2|传票.pdf|\n|须知.pdf|\n"));
    assert_non_null(strstr(lines_of(json_object_get(stages, "filing"), "on", "what", ""),
                           "2026-03-16|new_code|\n"));
}

static void a_service_that_overtook_its_judgment_stands_under_the_judgment(void **state)
{
    struct desk d = registered_desk(state);
    desk_enter(&d, "decided", "2026-03-17", "");
    DEFER(json_unref) json_t *stages = view_of(
        &d, &d.officer,
        "{'code':'jurisdiction_decided','at':'2026-03-10T10:00:00+08:00','result':'rejected'},"
        "{'code':'jurisdiction_ruled','at':'2026-03-18T10:00:00+08:00','party':2},"
        "{'code':'decision','at':'2026-03-19T10:00:00+08:00','when':'2026-03-17',"
        "'result':'judgment'}",
        steps_by_stage);
    assert_non_null(
        strstr(lines_of(json_object_get(stages, "judgment"), "on", "what", ""), "2026-03-18|"));
    assert_null(
        strstr(lines_of(json_object_get(stages, "service"), "on", "what", ""), "2026-03-18|"));
}

static void a_hearing_is_not_green_because_its_day_has_passed(void **state)
{
    struct desk d = desk_open(state, "2026-03-20");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "accepted", "2026-03-04", "");
    desk_enter(&d, "hearing", "2026-03-05", ",'until':'2026-03-18'");
    DEFER(json_unref) json_t *stages = stages_of(&d, &d.officer, NULL);
    assert_non_null(strstr(lines_of(stages, "key", "state", "tone"), "hearing|开庭日已过|wait\n"));
}

static void no_stage_is_green_without_its_event(void **state)
{
    struct desk d = desk_open(state, "2026-03-20");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "accepted", "2026-03-04", "");
    desk_enter(&d, "fee_due", "2026-03-04", ",'until':'2026-03-11'");
    desk_enter(&d, "dropped", "2026-03-19", ",'party':'周建'");
    desk_enter(&d, "dropped", "2026-03-19", ",'party':'林晓岚'");
    DEFER(json_unref) json_t *stages = stages_of(&d, &d.officer, NULL);
    NEVER_SAYS("已缴", assert_null(strstr(lines_of(stages, "state", "", ""), "已缴")));
    NEVER_SAYS("已全部送达", assert_null(strstr(lines_of(stages, "state", "", ""), "已全部送达")));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(no_stage_is_green_without_its_event),
        INSTALLED_TEST(what_was_entered_makes_the_stages_newest_first),
        cmocka_unit_test(the_reminder_of_an_imported_freeze_without_an_end_says_so),
        INSTALLED_TEST(a_failed_service_leads_to_the_address_until_he_is_served),
        INSTALLED_TEST(a_service_that_overtook_its_judgment_stands_under_the_judgment),
        INSTALLED_TEST(a_hearing_is_not_green_because_its_day_has_passed),
        INSTALLED_TEST(steps_have_their_own_day_and_the_court_s_papers),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
