/* What the court makes of a docket: the day of force, what is late, what stands twice, what is
 * struck, and what a person may enter. March 2026 has no holiday; 4 to 6 April are rest days. */
#include "app/court/docket_duplicate_detection.h"
#include "app/court/desk/cases_heard_together.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/late_filing_warning.h"
#include "app/docket_decoding.h"
#include "app/case_participant_roster.h"
#include "docket_sample.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/case/enforcement_number.h"
#include "litigation/remand_for_retrial.h"
#include "never_says.h"

#define JUDGED BEGUN STEP("03-02", "decision", ",'result':'judgment','days':10")

#define SERVED(day, party) STEP(day, "decision_served", TO(party))
#define TWO_SERVED         SERVED("03-03", 1) SERVED("03-04", 3)
#define ALL_SERVED         TWO_SERVED SERVED("03-06", 4)

static void assert_force(const char *steps, enum decision_finality_stage stage, const char *on,
                         const char *until)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    const struct decision_finality   f = court_case_decision_finality(&s.course);
    char                             day[DATE_TEXT_SIZE];
    assert_int_equal(f.stage, stage);
    if (on == NULL) return;
    assert_string_equal(date_encode(f.effective_on, day), on);
    assert_string_equal(f.pay_by.year == 0 ? "" : date_encode(f.pay_by, day), until);
}

static void a_judgment_is_in_force_after_the_last_day_of_the_last_party(void **)
{
    assert_force(BEGUN STEP("03-02", "decision", ",'result':'ruling'") ALL_SERVED,
                 FINALITY_UNDECIDED, NULL, NULL);
    assert_force(JUDGED TWO_SERVED, FINALITY_UNSERVED, NULL, NULL);
    /* The fifteenth day is a Saturday. */
    assert_force(JUDGED ALL_SERVED, FINALITY_COMPUTED, "2026-03-24", "2026-04-03");
    assert_force(JUDGED TWO_SERVED STEP("02-02", "dropped", TO(4)), FINALITY_COMPUTED, "2026-03-20",
                 "2026-03-30");
    assert_force(JUDGED STEP("03-10", "decision_served", TO(3)) ALL_SERVED, FINALITY_COMPUTED,
                 "2026-03-26", "2026-04-07");
    /* That was the service of an earlier ruling. */
    assert_force(JUDGED TWO_SERVED STEP("02-02", "decision_served", TO(4)), FINALITY_UNSERVED, NULL,
                 NULL);
    assert_force(JUDGED ALL_SERVED STEP("03-30", "effective", ",'until':'2026-05-06'"),
                 FINALITY_CONFIRMED, "2026-03-30", "2026-05-06");
}

static void other_ends_have_days_of_their_own(void **)
{
    assert_force(JUDGED STEP("02-02", "accepted", ",'result':'small'") ALL_SERVED,
                 FINALITY_COMPUTED, "2026-03-06", "2026-03-16");
    assert_force(BEGUN STEP("03-02", "decision", ",'result':'mediation'") ALL_SERVED,
                 FINALITY_COMPUTED, "2026-03-06", "");
    assert_force(BEGUN STEP("03-02", "dismissed", "") ALL_SERVED, FINALITY_COMPUTED, "2026-03-17",
                 "");
    assert_force(JUDGED ALL_SERVED STEP("03-09", "appeal", TO(4)), FINALITY_APPEALED, NULL, NULL);
    assert_force(JUDGED ALL_SERVED STEP("03-09", "appeal", TO(4))
                     STEP("06-01", "appeal_decision", "") STEP("06-02", "final_served", TO(1))
                         STEP("06-05", "final_served", TO(3)) STEP("06-03", "final_served", TO(4)),
                 FINALITY_COMPUTED, "2026-06-05", "2026-06-15");
}

#define REMANDED                                                                                   \
    JUDGED ALL_SERVED STEP("03-09", "appeal", TO(4))                                               \
        STEP("06-01", "appeal_decision", ",'result':'remanded'")                                   \
            STEP("06-02", "final_served", TO(1)) STEP("06-02", "final_served", TO(3))              \
                STEP("06-02", "final_served", TO(4))

static void a_remand_leaves_the_case_undecided(void **)
{
    assert_force(REMANDED, FINALITY_UNDECIDED, NULL, NULL);
    /* The case system reports the ruling again, and that it has taken effect. */
    assert_force(REMANDED STEP("06-01", "appeal_decision", "") STEP("06-03", "effective", ""),
                 FINALITY_UNDECIDED, NULL, NULL);
    assert_force(REMANDED STEP("06-03", "effective", "") STEP("09-01", "decision", ""),
                 FINALITY_UNSERVED, NULL, NULL);
    assert_force(REMANDED STEP("09-01", "decision", "") STEP("09-21", "effective", ""),
                 FINALITY_CONFIRMED, "2026-09-21", "");
    DEFER(sample_fini) struct sample s = sample_in("concluded", REMANDED);
    assert_int_equal(s.course.state, COURT_ACCEPTED);
    assert_null(docket_find_standing_court_decision(&s.course.docket).newest_entry);
    assert_non_null(court_case_explain_why_filing_is_barred(&s.course, "enforcement"));
    assert_non_null(court_case_explain_why_filing_is_barred(&s.course, "appeal"));
    assert_non_null(docket_form_blocking_reason(docket_form_for_code("effective"), &s.course));
    assert_null(docket_form_blocking_reason(docket_form_for_code("final_served"), &s.course));
}

/* The case system may report a service before the ruling that was served. */
static void a_remand_is_served_by_date(void **)
{
    DEFER(sample_fini) struct sample s =
        sample_in("concluded", JUDGED ALL_SERVED STEP("03-09", "appeal", TO(4))
                                   STEP("06-02", "final_served", TO(1))
                                       STEP("06-01", "appeal_decision", ",'result':'remanded'")
                                           STEP("05-02", "final_served", TO(3)));
    const struct docket *d = &s.course.docket;
    assert_non_null(
        remand_find_service_on_party(d, remand_find_newest_in_docket(d).remand_entry, 1));
    assert_null(remand_find_service_on_party(d, remand_find_newest_in_docket(d).remand_entry, 3));
}

#define ORDERED(day, days) STEP(day, "operative", ",'days':" #days)
#define SETTLED            BEGUN STEP("03-02", "decision", ",'result':'mediation'") ALL_SERVED

static void the_operative_part_gives_the_time_to_pay(void **state)
{
    (void)state;
    assert_force(JUDGED ORDERED("03-02", 20) ALL_SERVED, FINALITY_COMPUTED, "2026-03-24",
                 "2026-04-13");
    assert_force(JUDGED ORDERED("03-02", 20) ORDERED("03-03", 0) ALL_SERVED, FINALITY_COMPUTED,
                 "2026-03-24", "2026-03-24");
    /* The case system repeats the judgment. */
    assert_force(JUDGED ORDERED("03-02", 20) STEP("03-02", "decision", ",'result':'judgment'")
                     ALL_SERVED,
                 FINALITY_COMPUTED, "2026-03-24", "2026-04-13");
    /* The later of the two entries governs. */
#define EFFECTIVE STEP("03-24", "effective", ",'until':'2026-04-03'")
    assert_force(JUDGED ALL_SERVED EFFECTIVE ORDERED("03-25", 20), FINALITY_CONFIRMED, "2026-03-24",
                 "2026-04-13");
    assert_force(JUDGED ALL_SERVED ORDERED("03-09", 20) EFFECTIVE, FINALITY_CONFIRMED, "2026-03-24",
                 "2026-04-03");
    /* A judgment that changes the first has orders of its own. */
    assert_force(JUDGED ORDERED("03-02", 20) STEP("03-09", "appeal", TO(4))
                     STEP("06-01", "appeal_decision", ",'result':'changed'")
                         STEP("06-05", "effective", ""),
                 FINALITY_CONFIRMED, "2026-06-05", "");
    assert_force(SETTLED STEP("03-06", "effective", ",'until':'2026-03-06'"), FINALITY_CONFIRMED,
                 "2026-03-06", "");
    assert_force(SETTLED EFFECTIVE STEP("03-25", "operative",
                                        ",'first_due':'2026-04-04','until':'2026-05-09'"),
                 FINALITY_CONFIRMED, "2026-03-24", "2026-05-09");
}

static void what_is_struck_counts_no_more(void **state)
{
    (void)state;
#define STRUCK(party, members)                                                                     \
    STEP("03-20", "struck", ",'result':'decision_served'" TO(party) members)
    assert_force(JUDGED ALL_SERVED STRUCK(4, ",'strikes':'" AT("03-06") "'"), FINALITY_UNSERVED,
                 NULL, NULL);
    assert_force(JUDGED ALL_SERVED STRUCK(3, ",'strikes':'" AT("03-06") "'"), FINALITY_COMPUTED,
                 "2026-03-24", "2026-04-03");
    /* After a restore the wrong entry stands at another time. */
    assert_force(
        JUDGED ALL_SERVED STRUCK(4, ",'strikes':'" AT("03-07") "','when':'" AT("03-06") "'"),
        FINALITY_UNSERVED, NULL, NULL);
    assert_force(JUDGED ALL_SERVED STRUCK(4, ",'strikes':'" AT("03-06") "'")
                     STEP("03-21", "decision_served", TO(4) ",'when':'" AT("03-05") "'"),
                 FINALITY_COMPUTED, "2026-03-21", "2026-03-31");
    /* Of two that were told at once, the strike takes the one with its own day. */
    assert_force(
        JUDGED TWO_SERVED STEP("03-10", "decision_served", TO(4) ",'when':'" AT("03-05") "'")
            STEP("03-10", "decision_served", TO(4) ",'when':'" AT("03-09") "'")
                STRUCK(4, ",'strikes':'" AT("03-10") "','when':'" AT("03-09") "'"),
        FINALITY_COMPUTED, "2026-03-21", "2026-03-31");
}

static void an_old_decision_is_a_settlement_by_its_text(void **)
{
    assert_force(BEGUN STEP("03-02", "decision", ",'text':'双方达成调解协议'") ALL_SERVED,
                 FINALITY_COMPUTED, "2026-03-06", "");
    assert_force(BEGUN STEP("03-02", "decision", ",'result':'judgment','text':'调解不成'")
                     ALL_SERVED,
                 FINALITY_COMPUTED, "2026-03-24", "");
}

static void unknown_codes_and_unreadable_members_are_no_error(void **)
{
    DEFER(sample_fini) struct sample s =
        sample_in("accepted", STEP("03-02", "new",
                                   ",'result':'new','party':'3','days':-5,'until':'soon'") "7,");
    const struct docket_entry *e = s.course.docket.entries;
    assert_int_equal(s.course.docket.n, 2);
    assert_true(e[0].code == DOCKET_OTHER && e[0].result == RESULT_UNKNOWN && e[0].on.day == 2);
    assert_true(e[0].party == -1 && e[0].days == -1 && e[0].until.year == 0);
    assert_true(e[1].result == RESULT_ABSENT && e[1].party == 0 && e[1].on.year == 0);
}

/* The stage on 1 April 2026, as the court sees it. */
static const char *court_stage(const char *state, const char *steps)
{
    DEFER(sample_fini) struct sample s = sample_in(state, steps);
    struct case_status               standing;
    assert_ok(case_status_compute_for_day(&(struct case_status_input){.court_record = &s.course},
                                          (struct date){2026, 4, 1}, &standing));
    return suit_stage_wording(standing.stage).label;
}

static void the_court_sees_each_stage_of_its_docket(void **state)
{
#define HEARING(day) STEP("02-03", "hearing", ",'when':'" AT(day) "'")
#define IN_FORCE     JUDGED ALL_SERVED
#define ENFORCED     IN_FORCE STEP("03-30", "enforcement", "")
    static const char *const  rows[][3] = {
        {"received", STEP("01-05", "received", ""), "待立案"},
        {"supplement_due", STEP("01-05", "supplement_due", ""), "待补正"},
        {"accepted", BEGUN STEP("02-02", "served", TO(3)), "待送达"},
        {"accepted", BEGUN STEP("02-02", "served", TO(3)) STEP("02-02", "served", ""), "待开庭"},
        {"accepted", BEGUN HEARING("04-01"), "待开庭"},
        {"accepted", BEGUN HEARING("03-31"), "待判决"},
        {"accepted", JUDGED TWO_SERVED, "已判决"},
        {"accepted", JUDGED TWO_SERVED SERVED("03-30", 4), "已判决"},
        {"accepted", IN_FORCE STEP("03-09", "appeal", TO(4)), "二审中"},
        {"accepted", IN_FORCE, "已生效"},
        {"concluded", IN_FORCE STEP("03-30", "enforcement", ",'by':'filer'"), "已生效"},
        {"concluded", ENFORCED, "执行中"},
        {"concluded", ENFORCED STEP("03-31", "enforcement_ended", ",'result':'none'"), "终本"},
        {"concluded", ENFORCED STEP("03-31", "enforcement_ended", ",'result':'paid'"), "执行完毕"},
        {"concluded", BEGUN, "结果待登记"},
        {"deemed_withdrawn", BEGUN, "已撤诉"},
        {"accepted", BEGUN STEP("03-02", "dismissed", ""), "已退回或驳回"}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        assert_string_equal(court_stage(rows[i][0], rows[i][1]), rows[i][2]);
    for (enum suit_stage s = 0; s < SUIT_STAGES_N; s++)
        assert_int_equal(strcmp(suit_stage_wording(s).colour_class, "ok") == 0, s == STAGE_PAID);
}

static bool can_be_meant(const char *kind, const char *state, const char *steps)
{
    DEFER(sample_fini) struct sample s = sample_in(state, steps);
    return court_case_explain_why_filing_is_barred(&s.course, kind) == NULL;
}

static void a_filing_is_too_late_only_where_it_cannot_be_meant(void **)
{
    assert_true(can_be_meant("appeal", "concluded", JUDGED STEP("03-30", "effective", "")));
    assert_true(can_be_meant("appeal", "refused", STEP("01-06", "refused", "")));
    assert_false(can_be_meant("appeal", "withdrawn", BEGUN));
    assert_false(can_be_meant("appeal", "accepted",
                              BEGUN STEP("03-02", "decision", ",'result':'mediation'")));
    assert_true(can_be_meant("amendment", "accepted",
                             BEGUN STEP("03-02", "decision", ",'result':'ruling'")));
    assert_true(can_be_meant("enforcement", "concluded", BEGUN));
    assert_false(can_be_meant("enforcement", "concluded", BEGUN STEP("03-02", "dismissed", "")));
    assert_true(can_be_meant("enforcement", "concluded",
                             JUDGED STEP("09-01", "enforcement_ended", ",'result':'none'")));
    assert_true(can_be_meant("preservation", "concluded", JUDGED));
    assert_false(can_be_meant("preservation", "withdrawn", BEGUN));
    assert_true(can_be_meant("evidence", "concluded", JUDGED STEP("03-09", "appeal", TO(4))));
    assert_false(can_be_meant("evidence", "concluded", JUDGED));
}

static void assert_late(const char *kind, const char *steps, const char *came, const char *says)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    DEFER(json_unref) json_t *line = read_quoted("{'things':[{'number':2,'is_renewal':true}]}");
    struct filing_row         request = {.received_ms = time_to_ms(time_at(came))};
    strcpy(request.kind, kind);
    DEFER(filing_content_fini) struct filing_content filed = {0};
    assert_ok(filing_content_decode(line, &filed));
    DEFER(json_unref) json_t *late = late_filing_warning_json(&s.course, &request, &filed);
    assert_string_equal(late == NULL ? "" : json_string_value(late), says);
}

static void the_judge_is_told_of_a_missed_day(void **)
{
    static const char frozen[] =
        BEGUN         STEP("01-09", "preserved", ",'thing':'2','until':'2026-06-30'");
    assert_late("appeal", JUDGED ALL_SERVED, "2026-03-18T23:59:00.000+08:00", "");
    assert_late("appeal", JUDGED ALL_SERVED, AT("03-19"), "上诉期至2026年3月18日，已超期 1 天");
    assert_late("enforcement", JUDGED ALL_SERVED, AT("04-03"),
                "履行期至2026年4月3日，申请时尚未届满");
    assert_late("enforcement", JUDGED ALL_SERVED, AT("04-04"), "");
    assert_late("enforcement", JUDGED ALL_SERVED, "2028-04-13T09:00:00.000+08:00",
                "如无中止、中断，申请执行期间至2028年4月3日，已超期 10 天");
    assert_late("evidence", BEGUN STEP("02-02", "proof_due", ",'until':'2026-03-07'"), AT("03-09"),
                "");
    assert_late("preservation", frozen, AT("06-23"), "");
    assert_late("preservation", frozen, AT("06-24"), "申请续行的期限至2026年6月23日，已超期 1 天");
}

static bool is_told_double(const char *steps, const char *code, const char *when, const char *more)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    DEFER(json_unref) json_t        *members = read_quoted(more);
    DEFER(docket_fini) struct docket docket = {0};
    assert_ok(docket_decode(s.status, &docket));
    return NULL != docket_find_duplicate_manual_entry(
                       &docket, &(struct docket_entry_draft){.by = BY_CASE_SYSTEM,
                                                             .code = code,
                                                             .at = time_at(AT("12-01")),
                                                             .when = when,
                                                             .extra_fields = members});
}

static void a_service_that_overtook_its_judgment_is_not_entered_again(void **)
{
    DEFER(sample_fini) struct sample s = sample_in(
        "accepted", BEGUN STEP("03-02", "jurisdiction_decided",
                               ",'result':'rejected'") STEP("03-23", "jurisdiction_ruled", TO(3))
                        STEP("03-24", "decision", ",'result':'judgment','when':'" AT("03-20") "'"));
    DEFER(json_unref) json_t *party = read_quoted("{'party':3}");
    struct docket_entry_draft again = {
        .code = "decision_served", .at = time_at(AT("03-23")), .extra_fields = party};
    assert_non_null(docket_find_duplicate_entry(&s.course.docket, &again));
    again.code = "jurisdiction_ruled";
    assert_null(docket_find_duplicate_entry(&s.course.docket, &again));
}

static void a_told_step_is_a_double_only_where_it_says_nothing_new(void **state)
{
#define HERE ",'entered':true"
    static const char served[] = BEGUN STEP("02-02", "served", TO(3) HERE);
    static const char moved[] = BEGUN STEP("02-02", "hearing", ",'when':'" AT("03-02") "'" HERE)
        STEP("02-03", "hearing", ",'when':'" AT("03-09") "'" HERE);
    (void)state;
    assert_true(is_told_double(served, "served", "2026-02-02T17:00:00.000+08:00", "{'party':3}"));
    assert_false(is_told_double(served, "served", AT("02-02"), "{'party':4}"));
    assert_false(is_told_double(served, "served", AT("02-03"), "{'party':3}"));
    assert_true(is_told_double(moved, "hearing", AT("03-02"), "{'room':'第三法庭'}"));
    assert_false(is_told_double(BEGUN STEP("03-02", "decision", ",'days':10" HERE), "decision",
                                AT("03-02"), "{'days':15}"));
    assert_true(is_told_double(JUDGED STEP("03-09", "appeal", TO(1) ",'by':'filer'"), "appeal",
                               AT("03-11"), "{'party':1}"));
    assert_false(is_told_double(JUDGED STEP("05-09", "enforcement", ",'by':'filer'"), "enforcement",
                                AT("05-09"), "{}"));
    assert_false(is_told_double(JUDGED STEP("05-09", "enforcement", HERE)
                                    STEP("08-03", "enforcement_ended", ""),
                                "enforcement", AT("11-02"), "{}"));
}

static void the_number_of_an_enforcement_is_news(void **)
{
#define NUMBER "（2026）鲁9902执3856号"
    DEFER(sample_fini) struct sample bare =
        sample_in("accepted", JUDGED STEP("05-09", "enforcement", HERE));
    DEFER(sample_fini) struct sample numbered = sample_in(
        "accepted", JUDGED STEP("05-09", "enforcement", HERE)
                        STEP("05-11", "enforcement", ",'text':'" NUMBER "'")
                            STEP("08-03", "enforcement_ended", "")
                                STEP("09-03", "enforcement", ",'text':'（2026）鲁9902执保7号'"));
    struct docket_entry_draft told = {
        .by = BY_CASE_SYSTEM, .code = "enforcement", .at = time_at(AT("05-11"))};
    assert_non_null(docket_find_duplicate_manual_entry(&bare.course.docket, &told));
    told.text = NUMBER;
    assert_null(docket_find_duplicate_manual_entry(&bare.course.docket, &told));
    const struct docket       *d = &numbered.course.docket;
    const struct docket_entry *last = &d->entries[d->n - 1];
    assert_true(bytes_eq(enforcement_number_of_entry(last - 2), BYTES_LIT(NUMBER)));
    assert_int_equal(enforcement_number_of_entry(last).n, 0);
    assert_false(enforcement_number_follows_start(d, last - 3));
    assert_true(enforcement_number_follows_start(d, last - 2));
    assert_false(enforcement_number_follows_start(d, last));
}

/* refusal: how it begins; "": it is taken. */
static void assert_typed(const char *code, const char *typed, const char *refusal)
{
    DEFER(sample_fini) struct sample s =
        sample_in("accepted", JUDGED STEP("03-03", "preserved", ",'thing':'2'"));
    DEFER(json_unref) json_t             *said = read_quoted(typed), *members = NULL;
    DEFER(buf_fini) struct buf            why = {0};
    const struct docket_form_case_context c = {&s.course, s.roll, {2026, 3, 10}};
    assert_int_equal(docket_form_parse_input(docket_form_for_code(code), &c, said, &members, &why),
                     refusal[0] == 0 ? GZ_OK : GZ_MALFORMED);
    assert_true(refusal[0] == 0 || bytes_starts(buf_bytes(&why), bytes_str(refusal)));
}

static void what_is_typed_is_refused_by_its_name(void **)
{
    assert_typed("decision_served", "{'party':1,'on':'2026-03-02','way':'post'}", "");
    assert_typed("decision_served", "{'party':1,'on':'2026-03-02'}", "“送达方式”未填写");
    assert_typed("decision_served", "{'party':1,'way':'post'}", "“日期”未填写");
    assert_typed("decision_served", "{'party':1,'on':'2026-03-01'}", "“日期”早于");
    assert_typed("decision_served", "{'party':1,'on':'2026-03-11'}", "“日期”晚于今日");
    assert_typed("decision_served", "{'party':1,'on':20260302}", "“日期”");
    assert_typed("decision_served", "{'on':'2026-03-02','party':'2'}", "“当事人”"); /* an agent */
    assert_typed("decision_served", "{'on':'2026-03-02','party':5}", "“当事人”");
    assert_typed("served", "{'on':'2026-03-02','party':1}", "“当事人”");
    assert_typed("served", "{'on':'2026-03-02','party':3,'until':'2026-04-01'}",
                 "“截止日期”该节点无此项");
    assert_typed("hearing", "{'on':'2026-05-11','time':'09:30','room':'一'}", "");
    assert_typed("hearing", "{'on':'2026-05-11','time':'25:30','room':'一'}", "“时间”");
    assert_typed("hearing", "{'time':'09:30','room':'一'}", "“日期”");
    assert_typed("preserved", "{'thing':1,'result':'deposit','until':'2026-03-09'}", "“截止日期”");
    assert_typed("preserved", "{'thing':1,'result':'paid','until':'2027-03-09'}", "“结果”");
    assert_typed("released", "{'thing':2}", "");
    assert_typed("released", "{'thing':1}", "“财产序号”");
    assert_typed("finding", "{'result':'partly','text':'因','rows':'D5 B1','items':'2'}", "");
    assert_typed("finding", "{'result':'partly','text':'因','rows':'D5 Z'}", "“起诉状行号”");
}

static void an_amendment_shifts_nobody(void **)
{
    DEFER(json_unref) json_t *roll = read_quoted(participants);
    DEFER(json_unref) json_t *amended =
        read_quoted("[{'role':'defendant','id_number':'5','name':'丙'},"
                    "{'role':'defendant','id_number':'44','name':'乙'}]");
    DEFER(json_unref) json_t *after = case_participants_apply_amendment(roll, amended);
    assert_int_equal(json_array_size(after), 5);
    assert_string_equal(json_member_str(json_array_get(after, 2), "name"), "甲");
    assert_int_equal(case_participant_position(after, json_array_get(amended, 0)), 5);
    assert_int_equal(case_participant_position(after, json_array_get(amended, 1)), 4);
}

static enum hearing_stage hearing_stage_after(const char *steps)
{
    DEFER(sample_fini) struct sample s = sample_in("accepted", steps);
    return hearing_stage_of_case(
        &(struct decoded_suit){.status.progress = s.course,
                               .case_status.finality = court_case_decision_finality(&s.course)});
}

static void one_partys_appeal_does_not_serve_another(void **state)
{
#define APPEALED STEP("03-09", "appeal", TO(3))
    (void)state;
    NEVER_SAYS("已办完", assert_int_equal(hearing_stage_after(JUDGED TWO_SERVED APPEALED),
                                          HEARING_STAGE_JUDGED));
    assert_int_equal(hearing_stage_after(JUDGED ALL_SERVED APPEALED), HEARING_STAGE_DONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_partys_appeal_does_not_serve_another),
        cmocka_unit_test(a_judgment_is_in_force_after_the_last_day_of_the_last_party),
        cmocka_unit_test(other_ends_have_days_of_their_own),
        cmocka_unit_test(a_remand_leaves_the_case_undecided),
        cmocka_unit_test(a_remand_is_served_by_date),
        cmocka_unit_test(the_operative_part_gives_the_time_to_pay),
        cmocka_unit_test(what_is_struck_counts_no_more),
        cmocka_unit_test(an_old_decision_is_a_settlement_by_its_text),
        cmocka_unit_test(unknown_codes_and_unreadable_members_are_no_error),
        cmocka_unit_test(the_court_sees_each_stage_of_its_docket),
        cmocka_unit_test(a_filing_is_too_late_only_where_it_cannot_be_meant),
        cmocka_unit_test(the_judge_is_told_of_a_missed_day),
        cmocka_unit_test(a_service_that_overtook_its_judgment_is_not_entered_again),
        cmocka_unit_test(a_told_step_is_a_double_only_where_it_says_nothing_new),
        cmocka_unit_test(the_number_of_an_enforcement_is_news),
        cmocka_unit_test(what_is_typed_is_refused_by_its_name),
        cmocka_unit_test(an_amendment_shifts_nobody)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
