/* What people enter moves the last days; what cannot have happened is refused. */
#include "app/litigation/lists/enforcement_list_row.h"
#include "app/litigation/entering_fixture.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/suit_progress.h"
#include "host/json_path.h"
#include "store/evidence/audit.h"

/* "": there is no such row, or it lacks the member. */
static void assert_row(const struct desk *d, const char *code, const char *member, const char *text)
{
    DEFER(json_unref) json_t *row = desk_row(d, code);
    const bool                is_true = json_is_true(json_object_get(row, member));
    assert_string_equal(is_true ? "true" : json_member_str(row, member), text);
}

/* Without a scan; about the record of the last step, where the step asks for one. */
static enum gz_err say_as(struct desk *d, const struct account *who, desk_step step,
                          const char *quoted)
{
    DEFER(json_unref) json_t *said = json_of_quoted(quoted);
    if (json_object_get(said, "record") == NULL)
        json_object_set_new(said, "record", json_string(d->record));
    if (json_is_true(json_object_get(said, "replaces")))
        json_object_set_new(said, "replaces", json_string(d->record));
    return desk_send(d, who, step, said, (struct bytes){0});
}

static void assert_refused(const struct desk *d, enum gz_err e, const char *words)
{
    assert_int_not_equal(e, GZ_OK);
    if (strstr(d->why, words) == NULL) fail_msg("%s: %s", words, d->why);
}

static void a_suit_on_paper_runs_to_its_enforcement(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-01-05", "");
    assert_row(&d, "guarantee", "state", "held");
    desk_enter(&d, "accepted", "2026-01-05", ",'way':'简易程序','case_no':'（2026）鲁9902民初1号'");
    assert_row(&d, "accept", "last", "");
    assert_row(&d, "trial", "last", "2026-04-07");
    desk_enter(&d, "decision_served", "2026-03-10",
               ",'party':'本行','suit':'（2026）鲁9902民初1号'");
    desk_enter(&d, "decided", "2026-03-10", ",'days':'10'");
    assert_row(&d, "judgment", "last", "");
    assert_row(&d, "appeal", "last", "2026-03-25");
    assert_refused(
        &d, desk_try(&d, "decision_served", "2026-03-10", ",'party':'林晓岚','served_by':null"),
        "送达方式");
    desk_enter(&d, "decision_served", "2026-03-10", ",'party':'林晓岚'");
    d.today = "2026-04-07";
    assert_row(&d, "enforce", "last", "");
    desk_enter(&d, "decision_served", "2026-03-10", ",'party':'" ZHOU "'");
    assert_row(&d, "enforce", "last", "2028-04-07");
    assert_row(&d, "limitation", "last", "");
    assert_refused(&d,
                   say_as(&d, &d.officer, enter_manual_loan_event,
                          "{'event':'enforcement_ended','on':'2026-04-07','how':'paid',"
                          "'suit':'（2026）鲁9902民初1号','reason':'听说'}"),
                   "请上传扫描件");
}

/* Reads the suit's row of the list of cases in enforcement, from the history as it is cached. */
static void assert_listed(const struct desk *d, const char *member, const char *quoted)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    DEFER(json_unref) json_t *cached = loan_history_encode(days.history), *rows = NULL;
    DEFER(loan_history_free) struct loan_history *h = NULL;
    assert_ok(loan_history_decode(cached, &h));
    assert_ok(enforcement_row_add_to_json(h, &h->suits.all[0], &days.rows, days.today, &rows));
    DEFER(json_unref) json_t *row = json_parse(json_member_bytes(rows, d->suit)),
                             *wanted = json_of_quoted(quoted);
    const json_t *found = json_path_get(row, member);
    if (!json_equal(found, json_array_get(wanted, 0)))
        fail_msg("%s: %s", member, json_member_str(rows, d->suit));
}

static enum gz_err say_in_suit(struct desk *d, const char *members)
{
    char said[512];
    (void)snprintf(said, sizeof said, "{'suit':'%s','reason':'法官来电',%s}", d->suit, members);
    return say_as(d, &d->officer, enter_manual_loan_event, said);
}

#define BAN "'on':'2026-05-10','measure':'限制消费'"
static void an_enforcement_is_listed_with_its_measures_and_next_deadline(void **state)
{
    struct desk d = desk_open(state, "2026-06-01");
    desk_enter(&d, "filed", "2026-01-05", "");
    desk_enter(&d, "accepted", "2026-01-05", ",'case_no':'（2026）鲁9902民初1号'");
    desk_enter(&d, "effective", "2026-04-01", "");
    assert_listed(&d, "next", "[{'on':'2028-04-03','name':'申请执行时效（最早可能）'}]");
    assert_refused(&d, say_in_suit(&d, "'event':'measure'," BAN), "请先登记“已申请执行”");
    desk_enter(&d, "enforcement", "2026-05-06", "");
    desk_enter(&d, "enforcement_numbered", "2026-05-08", ",'case_no':'（2026）鲁9902执7号'");
    assert_listed(&d, "number", "['（2026）鲁9902执7号']");
    assert_listed(&d, "next", "[{'on':'2026-11-06','name':'执行期限'}]");

    assert_refused(&d, say_in_suit(&d, "'event':'measure_lifted'," BAN), "未登记过该项措施");
    assert_ok(say_in_suit(&d, "'event':'measure'," BAN));
    assert_refused(&d, say_in_suit(&d, "'event':'measure'," BAN), "已存在");
    assert_ok(say_in_suit(&d, "'event':'measure','replaces':true," BAN));
    assert_listed(&d, "measures",
                  "[[{'name':'限制消费','on':'2026-05-10','party':'林晓岚','has_ended':false}]]");
    assert_refused(&d, say_in_suit(&d, "'event':'measure_lifted','party':'周建'," BAN), "未登记过");
    assert_ok(say_in_suit(&d, "'event':'measure_lifted','party':'林晓岚'," BAN));
    assert_listed(&d, "measures/0/has_ended", "[true]");
    assert_ok(say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':'误录'}"));
    assert_listed(&d, "measures/0/has_ended", "[false]");

    desk_enter(&d, "preserved", "2026-05-12", ",'thing':'存款','kind':'存款','until':'2026-09-18'");
    desk_enter(&d, "measure", "2026-05-20",
               ",'measure':'拍卖','thing':'货车','until':'2026-06-25'");
    assert_listed(&d, "next", "[{'on':'2026-06-25','name':'拍卖日','about':'货车'}]");
    d.today = "2026-06-26";
    assert_listed(&d, "next", "[{'on':'2026-09-11','name':'续行保全期限','about':'存款'}]");
    d.today = "2026-09-19";
    assert_listed(
        &d, "measures/1",
        "[{'name':'冻结','on':'2026-05-12','thing':'存款','until':'2026-09-18','has_ended':true}]");
    assert_listed(&d, "next/name", "['执行期限']");
    desk_enter(&d, "enforcement_ended", "2026-09-19", ",'how':'none'");
    assert_listed(&d, "measures/0/name", "['终结本次执行']");

    /* A freeze that the bank has decided not to renew has no deadline, but still has its term. */
    d.today = "2027-09-21";
    desk_enter(&d, "preserved", "2026-09-20", ",'thing':'工资','kind':'存款'");
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(&d);
    DEFER(json_unref) json_t                        *rows = NULL;
    assert_ok(enforcement_row_add_to_json(days.history, days.history->suits.all,
                                          &(struct deadline_rows){0}, days.today, &rows));
    DEFER(json_unref) json_t *row = json_parse(json_member_bytes(rows, d.suit));
    assert_string_equal(json_string_value(json_path_get(row, "measures/0/until")), "2027-09-20");
    assert_true(json_is_true(json_path_get(row, "measures/0/has_ended")));
}

static void who_is_not_sued_is_not_held(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-01-05", ",'parties':'林晓岚'");
    assert_row(&d, "limitation", "state", "held");
    assert_row(&d, "guarantee", "state", "running");
}

static void a_terminated_enforcement_may_make_a_general_guarantor_liable(void **state)
{
    struct desk d = desk_open(state, "2026-09-01");
    record_on(
        d.loan, "2024-03-01", "loan.party",
        "'role':'保证人','name':'王岚','id_type':'居民身份证','id_number':'379999197005170071',"
        "'guarantee.mode':'一般保证','guarantee.months':'24'");
    desk_enter(&d, "filed", "2026-01-05", ",'parties':'林晓岚'");
    desk_enter(&d, "accepted", "2026-01-05", "");
    desk_enter(&d, "decided", "2026-03-10", ",'days':'10'");
    desk_enter(&d, "effective", "2026-04-01", "");
    desk_enter(&d, "enforcement", "2026-05-07", "");
    desk_enter(&d, "enforcement_ended", "2026-06-08", ",'how':'撤回申请'");
    assert_row(&d, "guarantor_limitation", "last", "");
    assert_ok(say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':'误录'}"));
    desk_enter(&d, "enforcement_ended", "2026-06-08", ",'how':'终结执行'");
    assert_row(&d, "guarantor_limitation", "last", "2029-06-08");
    assert_row(&d, "guarantor_limitation", "latest", "2030-05-07");
    /* Only some courts count the two years from the end. */
    assert_row(&d, "enforce", "last", "2028-05-08");
    assert_row(&d, "enforce", "latest", "2028-06-08");
}

static bool is_sued_besides(const struct desk *d, const char *suit)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    return loan_has_other_suit_filed_on_paper(days.history, suit);
}

static void a_suit_on_paper_stands_against_another_until_it_ends(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-01-05", "");
    assert_true(is_sued_besides(&d, ""));
    assert_false(is_sued_besides(&d, d.suit));
    desk_enter(&d, "returned", "2026-01-09", "");
    assert_false(is_sued_besides(&d, ""));
}

static void what_cannot_have_happened_is_refused(void **state)
{
    static const char *const cases[][4] = {
        {"promised", "2026-03-13", "", "“承诺日”晚于今日"},
        {"promised", "2024-02-29", "", "早于放款日 2024-03-01"},
        {"promised", "2026-02-30", "", "日期格式有误"},
        {"promised", "", "", "“承诺日”未填写"},
        {"promised", "2026-03-01", ",'party':'王五'", "只能是林晓岚、周建"},
        {"promised", "2026-03-01", ",'party':'本行'", "不属于该笔贷款"},
        {"promised", "2026-03-01", ",'party':['林晓岚']", "须为文本"},
        {"promised", "2026-03-01", ",'note':'JJ-9'", "只能是JJ-1"},
        {"promised", "2026-03-01", ",'until':'2026-02-01'", "“承诺还清日”早于"},
        {"promised", "2026-03-01", ",'until':'2066-02-01'", "二十余年"},
        {"accepted", "2026-01-04", "", "早于法院收件日 2026-01-05"},
        {"accepted", "2026-01-06", ",'suit':'S-other'", "请先登记"},
        {"accepted", "2026-01-06", ",'way':'特别程序'", "不是有效选项"},
        {"hearing", "2026-01-06", ",'until':'2026-04-01','time':'25:00'", "09:00"},
        {"decided", "2026-01-06", ",'days':'-1'", "0 至 1200"},
        {"filed", "2026-01-06", ",'parties':'林晓岚、王五'", "“被告”不属于该笔贷款"},
        {"filed", "2026-01-06", ",'suit':'S-other'", "不属于该笔贷款"},
        {"fee_paid", "2026-01-07", "", "已存在"},
        {"settled", "2026-01-06", ",'note':'JJ-1'", "事项类型不存在"},
        {"waived", "2026-01-06", ",'code':'limitation'", "事项类型不存在"}};
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-01-05", "");
    desk_enter(&d, "fee_paid", "2026-01-07", "");
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_refused(&d, desk_try(&d, cases[i][0], cases[i][1], cases[i][2]), cases[i][3]);
    assert_refused(&d,
                   say_as(&d, &d.officer, enter_manual_loan_event,
                          "{'event':'promised','on':'2026-03-01','reason':'来电'}"),
                   "请上传扫描件");
    assert_refused(
        &d,
        say_as(&d, &d.officer, enter_manual_loan_event, "{'event':'obstacle','on':'2026-03-01'}"),
        "信息来源");
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(&d);
    assert_int_equal(days.manual_entries.n, 2);
}

static void blanks_and_unseen_characters_are_no_reason(void **state)
{
    static const char *const blanks[] = {"\u3000", "\u2003\u200b", "\u00a0\ufeff", "\u3164"};
    struct desk              d = desk_open(state, "2026-03-12");
    char                     said[256];
    desk_enter(&d, "promised", "2026-03-02", "");
    for (size_t i = 0; i < COUNT_OF(blanks); i++) {
        (void)snprintf(said, sizeof said,
                       "{'event':'promised','on':'2026-02-02','replaces':true,'reason':'%s'}",
                       blanks[i]);
        assert_refused(&d, say_as(&d, &d.officer, enter_manual_loan_event, said), "“理由”");
        (void)snprintf(said, sizeof said, "{'event':'obstacle','on':'2026-03-01','reason':'%s'}",
                       blanks[i]);
        assert_refused(&d, say_as(&d, &d.officer, enter_manual_loan_event, said), "信息来源");
    }
}

static void a_wrong_entry_is_corrected_or_taken_back(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    char        first[128];
    desk_enter(&d, "promised", "2026-03-02", "");
    assert_row(&d, "limitation", "last", "2029-03-02");
    (void)snprintf(first, sizeof first, "{'record':'%s','reason':'错了'}", d.record);
    assert_refused(&d,
                   say_as(&d, &d.officer, enter_manual_loan_event,
                          "{'event':'promised','on':'2026-02-02','replaces':true}"),
                   "“理由”");
    assert_refused(&d,
                   say_as(&d, &d.officer, enter_manual_loan_event,
                          "{'event':'applied','on':'2026-02-02','replaces':true}"),
                   "改变事项");
    assert_ok(say_as(&d, &d.reviewer, enter_manual_loan_event,
                     "{'event':'promised','on':'2026-02-02','replaces':true,'reason':'看错'}"));
    assert_row(&d, "limitation", "last", "2029-02-02");
    assert_refused(&d, say_as(&d, &d.officer, revoke_manual_loan_event, first), "已更正");
    assert_refused(&d, say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':' '}"),
                   "“理由”");
    assert_ok(say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':'是另一笔贷款的'}"));
    assert_row(&d, "limitation", "last", "2027-06-03");
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(&d);
    assert_int_equal(days.manual_entries.all[0].state, ENTERED_REPLACED);
    assert_int_equal(days.manual_entries.all[1].state, ENTERED_REVOKED);
}

static void a_filing_stays_before_what_followed_it(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-01-05", "");
    const struct desk filed = d;
    desk_enter(&d, "accepted", "2026-01-06", "");
    d = filed;
    assert_refused(&d, say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':'错了'}"),
                   "先撤销后续事项");
    assert_refused(&d,
                   say_as(&d, &d.officer, enter_manual_loan_event,
                          "{'event':'filed','on':'2026-01-07','replaces':true,'reason':'看错'}"),
                   "晚于");
    assert_ok(say_as(&d, &d.officer, enter_manual_loan_event,
                     "{'event':'filed','on':'2026-01-06','replaces':true,'reason':'看错'}"));
    assert_string_equal(d.suit, filed.suit);
    assert_row(&d, "accept", "last", "");
}

static enum gz_err add_audited(void *said, int64_t, const struct audit *a)
{
    return buf_addf(said, "%.*s %.*s;", (int)a->who.n, a->who.p, (int)a->action.n, a->action.p);
}

#define GIVE_UP "{'code':'guarantee','party':'周建','reason':'没有财产'}"

static void a_waiver_counts_once_another_has_confirmed_it(void **state)
{
    struct desk d = desk_open(state, "2026-05-20");
    assert_refused(&d, say_as(&d, &d.officer, request_waiver_of_right, "{'code':'guarantee'}"),
                   "“理由”");
    assert_refused(&d,
                   say_as(&d, &d.officer, request_waiver_of_right, "{'code':'fee','reason':'不'}"),
                   "当前无此期限");
    assert_ok(say_as(&d, &d.officer, request_waiver_of_right, GIVE_UP));
    assert_row(&d, "guarantee", "waits_for_review", "true");
    assert_row(&d, "limitation", "waits_for_review", "");
    assert_refused(&d, say_as(&d, &d.officer, request_waiver_of_right, GIVE_UP), "请等待复核");
    assert_refused(&d, say_as(&d, &d.officer, approve_waiver_or_loan_status_change, "{}"),
                   "另一人复核");
    assert_refused(&d, say_as(&d, &d.reviewer, reject_waiver_or_loan_status_change, "{}"),
                   "“理由”");
    assert_ok(
        say_as(&d, &d.reviewer, reject_waiver_or_loan_status_change, "{'reason':'再查一查'}"));
    assert_row(&d, "guarantee", "waits_for_review", "");
    assert_ok(say_as(&d, &d.officer, request_waiver_of_right, GIVE_UP));
    const struct desk asked = d;
    assert_ok(say_as(&d, &d.reviewer, approve_waiver_or_loan_status_change, "{}"));
    assert_row(&d, "guarantee", "last", "");
    assert_row(&d, "limitation", "last", "2027-06-03");
    d = asked;
    assert_refused(
        &d, say_as(&d, &d.reviewer, reject_waiver_or_loan_status_change, "{'reason':'晚了'}"),
        "不是待复核");
    assert_ok(say_as(&d, &d.officer, revoke_manual_loan_event, "{'reason':'找到财产了'}"));
    assert_row(&d, "guarantee", "last", "2026-06-03");

    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(&d);
    DEFER(buf_fini) struct buf                       trail = {0};
    assert_ok(audit_list_matter(d.loan.b->f.db, bytes_str(days.facts.matter), add_audited, &trail));
    assert_ok(buf_add_byte(&trail, 0));
    assert_string_equal((const char *)trail.p,
                        "yu suit_waiver_asked;feng suit_waiver_sent_back;yu suit_waiver_asked;"
                        "feng suit_waiver_confirmed;yu suit_event_taken_back;");
}

static void a_right_that_is_renewed_comes_back(void **state)
{
    struct desk d = desk_open(state, "2026-05-20");
    assert_ok(
        say_as(&d, &d.officer, request_waiver_of_right, "{'code':'limitation','reason':'核销'}"));
    assert_ok(say_as(&d, &d.reviewer, approve_waiver_or_loan_status_change, "{}"));
    assert_row(&d, "limitation", "last", "");
    d.today = "2026-05-22";
    desk_enter(&d, "promised", "2026-05-21", "");
    assert_row(&d, "limitation", "last", "2029-05-21");
}

static void records_from_elsewhere_give_up_and_break_nothing(void **state)
{
    const struct desk d = desk_open(state, "2026-05-20");
    record_on(d.loan, "2026-05-01", "case.event",
              "'event':'waived','title':'不办','right':'limitation'");
    record_on(d.loan, "2026-05-01", "case.event",
              "'event':'asked','title':'问','right':'x','suit':'S','until':'2026-06-01'");
    record_on(d.loan, "2026-05-01", "case.event", "'event':'hearing','title':'开庭'");
    record_on(d.loan, "2026-05-01", "case.event", "'event':'other','title':'别的'");
    record_on(d.loan, "2026-05-01", "case.event", "'event':'promised','title':'承诺'");
    assert_row(&d, "limitation", "last", "2027-06-03");
}

static void an_entry_is_changed_only_beside_its_last_day(void **state)
{
    struct desk d = desk_open(state, "2026-05-20");
    desk_enter(&d, "promised", "2026-03-02", "");
    record_on(d.loan, "2026-05-01", "case.event", "'event':'taken_back','title':'撤','about':'%s'",
              d.record);
    assert_row(&d, "limitation", "last", "2029-03-02");

    const struct permission_request permit =
        account_build_permission_request(&d.officer, ACT_SUIT_AMEND);
    const struct manual_record_context by = {&d.loan.b->f.bank, d.loan.b->f.db, &d.officer, &permit,
                                             clock_now()};
    DEFER(buf_fini) struct buf         why = {0};
    DEFER(json_unref) json_t          *answer = NULL;
    DEFER(json_unref) json_t          *said =
        json_of_quoted("{'key':'k','kind':'evidence.correction','fields':{'field':"
                       "'until','value':'2026-04-01','reason':'看错'}}");
    json_object_set_new(said, "about", json_string(d.record));
    assert_int_equal(enter_correction_or_annotation(&by, said, &answer, &why), GZ_CONFLICT);
    assert_ok(buf_add_byte(&why, 0));
    assert_non_null(strstr((const char *)why.p, "“期限”中"));
}

static void a_court_that_was_asked_rests_for_a_week(void **state)
{
    struct desk d = desk_open(state, "2026-01-20");
    desk_enter(&d, "filed", "2026-01-05", "");
    assert_refused(
        &d, say_as(&d, &d.officer, record_deadline_inquiry_to_court, "{'code':'limitation'}"),
        "不是法院的期限");
    assert_ok(say_as(&d, &d.officer, record_deadline_inquiry_to_court, "{'code':'accept'}"));
    d.today = "2026-01-26";
    assert_row(&d, "accept", "rests_until", "2026-01-27");
    d.today = "2026-01-27";
    assert_row(&d, "accept", "rests_until", "");
    assert_row(&d, "accept", "state", "over");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_suit_on_paper_runs_to_its_enforcement),
        INSTALLED_TEST(an_enforcement_is_listed_with_its_measures_and_next_deadline),
        INSTALLED_TEST(who_is_not_sued_is_not_held),
        INSTALLED_TEST(a_terminated_enforcement_may_make_a_general_guarantor_liable),
        INSTALLED_TEST(a_suit_on_paper_stands_against_another_until_it_ends),
        INSTALLED_TEST(what_cannot_have_happened_is_refused),
        INSTALLED_TEST(blanks_and_unseen_characters_are_no_reason),
        INSTALLED_TEST(a_wrong_entry_is_corrected_or_taken_back),
        INSTALLED_TEST(a_filing_stays_before_what_followed_it),
        INSTALLED_TEST(a_waiver_counts_once_another_has_confirmed_it),
        INSTALLED_TEST(a_right_that_is_renewed_comes_back),
        INSTALLED_TEST(records_from_elsewhere_give_up_and_break_nothing),
        INSTALLED_TEST(an_entry_is_changed_only_beside_its_last_day),
        INSTALLED_TEST(a_court_that_was_asked_rests_for_a_week),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
