/* Letters from their writing to their arrival, and what that does to claim and last days. */
#include <libgen.h>

#include "app/litigation/life_fixture.h"
#include "app/litigation/notice/explain_why_principal_is_not_due.h"
#include "app/litigation/notice/letter_effect_on_deadlines.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/notice/record_debtor_letter_delivery.h"
#include "app/litigation/notice/draft_debtor_letters.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/draft/suit_fact_provenance.h"
#include "app/loan/verify_evidence.h"
#include "base/beijing.h"
#include "never_says.h"
#include "store/evidence/audit.h"

#define JOINT ",'guarantee.mode':'连带责任保证','guarantee.months':'6'"
#define HOME  ",'address':'云汀市青棠区同心路211号'"

static struct fonts *fonts;

struct office {
    struct test_loan                    loan;
    struct litigation_context           l;
    struct account                      who;
    struct permission_request           permit;
    struct debtor_letter_action_context desk;
    struct buf                          why, receipt;
    char                                handle[ENTRY_MATTER_SIZE + 1], number[64], said[4096];
};

static void office_fini(struct office *o)
{
    buf_fini(&o->why);
    buf_fini(&o->receipt);
}

static void work_on(struct office *o, const char *day)
{
    o->desk.now = time_add_s(beijing_midnight(day_of_text(day)), 15 * 3600);
}

/* Lent on 2024-03-01, by the sub-branch of the officer. */
static void open_office(struct office *o, void **state, const char *end, const char *today)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    o->loan = (struct test_loan){*state, "HT-1"};
    o->l = (struct litigation_context){
        .bank = &o->loan.b->f.bank, .db = o->loan.b->f.db, .fonts = fonts};
    o->who = (struct account){.name = "yu", .branch = "青棠支行", .role = ROLE_OFFICER};
    o->permit = account_build_permission_request(&o->who, ACT_NOTICE_WRITE);
    o->desk =
        (struct debtor_letter_action_context){.l = &o->l, .who = &o->who, .permit = &o->permit};
    record_contract(o->loan, "2024-03-01", end, "青棠支行");
    record_drawdown(o->loan, "2024-03-01", "JJ-1", end);
    assert_ok(loan_facts_read_contract(o->l.bank, o->l.db, true, BYTES_LIT("HT-1"), &f));
    memcpy(o->handle, f.matter, sizeof o->handle);
    work_on(o, today);
    DEFER(json_unref) json_t *page = json_of_quoted("{'rows':[['回执','已收到']]}");
    assert_ok(letter_section_pdf(fonts, page, NOTICE_ROW_LETTER, &o->receipt));
}

/* The interest of 2024-06-03 is missed; the principal is due on 2025-03-03. */
static void open_office_before_maturity(struct office *o, void **state)
{
    static const char row[] = "'note_no':'JJ-1','instalment':'%d','due_date':'%s','principal':'%s',"
                              "'interest':'%s'";
    open_office(o, state, "2025-03-03", "2024-07-01");
    record_on(o->loan, "2024-03-01", "loan.repayment_plan", row, 1, "2024-06-03", "0.00", "940.00");
    record_on(o->loan, "2024-03-01", "loan.repayment_plan", row, 2, "2025-03-03", "100000.00",
              "2730.00");
}

static void open_office_after_maturity(struct office *o, void **state, const char *today)
{
    open_office(o, state, "2024-06-03", today);
    record_on(o->loan, "2024-03-01", "loan.repayment_plan",
              "'note_no':'JJ-1','instalment':'1','due_date':'2024-06-03','principal':'100000.00',"
              "'interest':'940.00'");
    record_on(o->loan, "2024-03-01", "loan.party",
              "'role':'小微企业主','name':'林晓岚','id_type':'居民身份证','id_number':'" LIN
              "'" HOME);
}

static void record_penalty_rate(struct office *o)
{
    record_on(o->loan, "2024-03-02", "evidence.correction",
              "'corrects':'E%u','field':'penalty_rate','value':'5.4','reason':'对照合同'",
              life_events_sent - 3);
}

static const char *keep_said(struct office *o, struct bytes text)
{
    (void)snprintf(o->said, sizeof o->said, "%.*s", (int)text.n, (const char *)text.p);
    return o->said;
}

static void assert_says(const char *text, const char *words)
{
    if (strstr(text, words) == NULL) fail_msg("%s is not in: %s", words, text);
}

/* "new", "old", or why none is written. The first letter is then the one at hand. */
static const char *write_kind(struct office *o, enum debtor_letter_kind kind)
{
    DEFER(json_unref) json_t *loans = json_pack("[s]", o->handle), *answer = NULL;
    assert_ok(debtor_letters_draft(&o->desk,
                                   &(struct debtor_letters_request){loans, kind, .addressee = ""},
                                   &answer, &o->why));
    const json_t *letter = json_array_get(json_object_get(answer, "letters"), 0);
    const json_t *skipped = json_array_get(json_object_get(answer, "skipped"), 0);
    if (letter == NULL) return keep_said(o, json_member_bytes(skipped, "why"));
    (void)snprintf(o->number, sizeof o->number, "%s", json_member_str(letter, "number"));
    return json_is_true(json_object_get(letter, "is_new")) ? "new" : "old";
}

static enum gz_err rewrite_to(struct office *o, const char *address)
{
    DEFER(json_unref) json_t *anew = NULL;
    TRY(debtor_letter_redraft(&o->desk, bytes_str(o->number), address, &anew, &o->why));
    (void)snprintf(o->number, sizeof o->number, "%s", json_member_str(anew, "number"));
    return GZ_OK;
}

static enum gz_err post_on(struct office *o, const char *day, const char *tracking)
{
    const struct letter_dispatch_details s = {LETTER_BY_POST, day_of_text(day),
                                              .tracking = bytes_str(tracking)};
    return debtor_letter_record_dispatch(&o->desk, bytes_str(o->number), &s, &o->why);
}

static enum gz_err report_on(struct office *o, const char *day, enum letter_delivery_status state)
{
    const struct letter_delivery_outcome outcome = {state, day_of_text(day),
                                                    buf_bytes(&o->receipt)};
    return debtor_letter_record_outcome(&o->desk, bytes_str(o->number), &outcome, &o->why);
}

static const char *text_at_hand(struct office *o, enum debtor_letter_part row)
{
    DEFER(json_unref) json_t *letter = NULL;
    assert_ok(stored_letter_read(&o->desk, bytes_str(o->number), &letter, &o->why));
    return keep_said(o, letter_section_text(letter, row));
}

static struct loan_history *life_in(struct office *o)
{
    struct loan_history *history = NULL;
    assert_ok(
        loan_history_read(&o->l, id_of_loan(o->loan), date_in_beijing(o->desk.now), &history));
    return history;
}

/* With the day by which it must arrive in front, or "-". */
static const char *effect_at_hand(struct office *o)
{
    DEFER(json_unref) json_t                     *letter = NULL;
    DEFER(loan_history_free) struct loan_history *history = life_in(o);
    DEFER(buf_fini) struct buf                    words = {0}, all = {0};
    struct date                                   due;
    char                                          day[DATE_TEXT_SIZE];
    assert_ok(stored_letter_read(&o->desk, bytes_str(o->number), &letter, &o->why));
    assert_ok(describe_effect_if_letter_delivered(history, letter, date_in_beijing(o->desk.now),
                                                  &due, &words));
    assert_ok(buf_add_all(&all, due.year == 0 ? "-" : date_encode(due, day), " "));
    assert_ok(buf_add(&all, buf_bytes(&words)));
    return keep_said(o, buf_bytes(&all));
}

static const char *effect_reached(struct office *o)
{
    DEFER(json_unref) json_t                     *letter = NULL;
    DEFER(loan_history_free) struct loan_history *history = life_in(o);
    DEFER(buf_fini) struct buf                    words = {0};
    assert_ok(stored_letter_read(&o->desk, bytes_str(o->number), &letter, &o->why));
    assert_ok(
        describe_effect_of_delivered_letter(history, letter, date_in_beijing(o->desk.now), &words));
    return keep_said(o, buf_bytes(&words));
}

/* "code last;" of each row. */
static const char *days_in(struct office *o)
{
    DEFER(loan_history_free) struct loan_history  *history = life_in(o);
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    DEFER(buf_fini) struct buf                     all = {0};
    assert_ok(deadline_rows_calculate(history, date_in_beijing(o->desk.now), NULL, &rows));
    POOL_EACH(row, rows)
        assert_ok(
            buf_add_all(&all, row->wording->api_name, " ", iso_date_text_of(row->last).text, ";"));
    return keep_said(o, buf_bytes(&all));
}

/* A digit for each listed letter: its enum letter_delivery_status. */
static const char *listed_states(struct office *o)
{
    DEFER(json_unref) json_t *letters = NULL;
    size_t                    n = 0;
    assert_ok(
        stored_letters_list_recent(&o->l, &o->permit, date_in_beijing(o->desk.now), &letters));
    for (; n < json_array_size(letters); n++)
        o->said[n] =
            (char)('0' + json_integer_value(json_object_get(json_array_get(letters, n), "state")));
    o->said[n] = 0;
    return o->said;
}

static bool is_stopped_as_not_due(struct office *o)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    assert_ok(letter_loan_data_load(&o->l, o->handle, date_in_beijing(o->desk.now), &loan));
    return loan_find_screening_result(&loan.claim.calculation, SCREENING_LOAN_NOT_DUE) != NULL;
}

/* What the suit's page says of a delivered notice; "-" if none explains the stop. */
static const char *delivered_call_says(struct office *o)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    struct why_principal_is_not_due                           call;
    assert_ok(letter_loan_data_load(&o->l, o->handle, date_in_beijing(o->desk.now), &loan));
    assert_ok(explain_why_principal_is_not_due(&loan.facts, (struct interest_rules){0}, loan.today,
                                               &call));
    DEFER(json_unref) json_t *says = call.message;
    return says == NULL ? "-" : keep_said(o, bytes_str(json_string_value(says)));
}

static enum gz_err note_audited(void *all, int64_t, const struct audit *a)
{
    TRY(buf_add(all, a->action));
    return buf_add_byte(all, ' ');
}

/* --- tests ------------------------------------------------------------------------------------ */

static void a_call_lifts_not_due_when_it_has_arrived_and_not_before(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_before_maturity(&o, state);
    record_penalty_rate(&o);
    assert_string_equal(write_kind(&o, NOTICE_ACCELERATION), "new");
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER),
                "截至2024年6月30日，尚欠本金100,000.00元（其中100,000.00元尚未到期）");
    assert_says(o.said, "自2024年6月3日起未按约定归还");
    assert_says(o.said, "现行罚息年利率为5.4%。");
    assert_null(strstr(o.said, "收款账户"));
    assert_int_equal(post_on(&o, "2024-07-01", "EA123456789CN"), GZ_CONFLICT); /* no address */
    assert_int_equal(rewrite_to(&o, "  　"), GZ_MALFORMED);
    assert_int_equal(rewrite_to(&o, "云汀市\n同心路211号"), GZ_MALFORMED);
    assert_ok(rewrite_to(&o, "云汀市{name}[路]1号"));
    assert_says(text_at_hand(&o, NOTICE_ROW_RECEIPT), "送达地址：云汀市{name}[路]1号");
    assert_ok(post_on(&o, "2024-07-01", "ea 1234 5678 9cn"));
    work_on(&o, "2024-07-04");
    assert_true(is_stopped_as_not_due(&o));
    assert_says(days_in(&o), "call 2025-03-03;");
    assert_string_equal(delivered_call_says(&o), "-");
    assert_ok(report_on(&o, "2024-07-04", LETTER_ARRIVED));
    assert_string_equal(delivered_call_says(&o),
                        "提前到期通知已于2024年7月4日送达，明天可以起草。");
    assert_string_equal(write_kind(&o, NOTICE_ACCELERATION), "old");
    work_on(&o, "2024-07-05");
    assert_false(is_stopped_as_not_due(&o));
    assert_string_equal(days_in(&o), "limitation 2027-07-05;");
    assert_says(write_kind(&o, NOTICE_ACCELERATION), "本金已全部到期");
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    assert_says(text_at_hand(&o, NOTICE_ROW_RECEIPT), "云汀市{name}[路]1号");
}

static void a_letter_is_one_reminder_and_is_fixed_as_it_was_written(void **state)
{
    DEFER(office_fini) struct office                             o = {0};
    DEFER(letter_with_delivery_fini) struct letter_with_delivery x = {0};
    DEFER(letter_loan_data_fini) struct loan_data_for_letters    loan = {0};
    DEFER(buf_fini) struct buf drawn = {0}, fixed = {0}, trail = {0};
    DEFER(json_unref) json_t  *history = NULL;
    open_office_after_maturity(&o, state, "2024-07-01");
    record_penalty_rate(&o);
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    /* 94 days at 10.00; 28 days at 15.00, and as many upon the interest. */
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER),
                "本金100,000.00元、利息940.00元、罚息420.00元、复利3.95元，合计101,363.95元");
    assert_says(o.said, "我行将依法提起诉讼。"); /* there is no guarantor to threaten */
    assert_string_equal(effect_at_hand(&o),
                        "2027-06-03 诉讼时效自送达之日重新起算：如今日送达，则至2027年7月1日。");
    work_on(&o, "2024-07-08");
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "old");
    assert_int_equal(report_on(&o, "2024-07-03", LETTER_ARRIVED), GZ_CONFLICT);
    assert_int_equal(post_on(&o, "2024-06-30", "1098765432"), GZ_MALFORMED);
    assert_int_equal(post_on(&o, "2024-07-09", "1098765432"), GZ_MALFORMED);
    assert_int_equal(post_on(&o, "2024-07-02", "单号"), GZ_MALFORMED);
    assert_ok(post_on(&o, "2024-07-02", "1098765432"));
    assert_int_equal(post_on(&o, "2024-07-02", "1098765432"), GZ_CONFLICT);
    assert_string_equal(days_in(&o), "limitation 2027-06-03;");
    assert_int_equal(debtor_letter_discard(&o.desk, bytes_str(o.number), &o.why), GZ_CONFLICT);
    assert_int_equal(report_on(&o, "2024-07-01", LETTER_ARRIVED), GZ_MALFORMED);
    assert_ok(report_on(&o, "2024-07-05", LETTER_ARRIVED));
    assert_int_equal(report_on(&o, "2024-07-06", LETTER_ARRIVED), GZ_CONFLICT);
    assert_string_equal(days_in(&o), "limitation 2027-07-05;");

    assert_ok(stored_letter_read_with_delivery(&o.desk, bytes_str(o.number), &x, &o.why));
    assert_ok(letter_section_pdf(fonts, x.letter, NOTICE_ROW_LETTER, &drawn));
    assert_ok(evidence_read_first_file(o.l.bank, o.l.db, x.delivery.sending->id, &fixed));
    assert_true(bytes_eq(buf_bytes(&drawn), buf_bytes(&fixed)));
    assert_ok(letter_loan_data_load(&o.l, o.handle, day_of_text("2024-07-08"), &loan));
    const struct loan_entry *reminder = loan_latest_payment_reminder(&loan.claim.calculation);
    assert_true(bytes_eq(loan_claim_source_record_of_entry(&loan.claim, reminder)->id,
                         x.delivery.outcome->id));
    assert_ok(suit_loan_timeline_json(&x.facts, NULL, &history));
    size_t told = 0;
    for (size_t i = 0; i < json_array_size(history); i++)
        told += strstr(json_member_str(json_array_get(history, i), "what"), "催收函") != NULL;
    assert_int_equal(told, 1);
    assert_ok(audit_list_matter(o.l.db, bytes_str(o.handle), note_audited, &trail));
    assert_string_equal(keep_said(&o, buf_bytes(&trail)),
                        "notice_written notice_sent notice_reported ");
}

static void an_arrival_needs_a_receipt_that_opens(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-07-01");
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    struct letter_dispatch_details handed = {LETTER_BY_HAND, .on = day_of_text("2024-07-01")};
    const char *const              receipts[] = {"", "%PDF-1.7 broken", "a note"};
    for (size_t i = 0; i < COUNT_OF(receipts); i++) {
        handed.receipt = bytes_str(receipts[i]);
        assert_int_equal(
            debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &handed, &o.why),
            GZ_MALFORMED);
    }
    assert_string_equal(listed_states(&o), "1");
    handed.receipt = buf_bytes(&o.receipt);
    assert_ok(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &handed, &o.why));
    assert_string_equal(listed_states(&o), "5");
    assert_string_equal(days_in(&o), "limitation 2027-07-01;");
    work_on(&o, "2024-08-01");
    assert_string_equal(listed_states(&o), "");
}

static void figures_that_are_not_sure_are_left_out(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_before_maturity(&o, state); /* without a penalty rate, which is a stop */
    assert_string_equal(write_kind(&o, NOTICE_ACCELERATION), "new");
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER), "按合同约定和实际还款计算");
    assert_says(o.said, "全部提前到期");
    assert_null(strstr(o.said, "截至"));
    assert_null(strstr(o.said, "不详"));
    const struct letter_dispatch_details s = {LETTER_BY_HAND, day_of_text("2024-07-01"),
                                              .receipt = buf_bytes(&o.receipt)};
    assert_ok(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &s, &o.why));
    work_on(&o, "2024-07-02");
    assert_false(is_stopped_as_not_due(&o));
}

static void a_joint_guarantee_is_saved_by_arrival_alone(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-11-25");
    record_guarantor(o.loan, "2024-03-01", JOINT HOME ",'guarantee.max':'80000.00'");
    DEFER(json_unref) json_t *settings = json_of_quoted(
        "{'branches':[{'account':{'name':'清收专户','number':'6200000000000001','bank':'营业部'}}]}");
    o.l.settings = settings;
    assert_string_equal(write_kind(&o, NOTICE_GUARANTOR), "new");
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER),
                "收款账户：户名清收专户，账号6200000000000001，开户行营业部。");
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER),
                "要求您在最高债权额80,000.00元的范围内承担连带保证责任");
    assert_says(effect_at_hand(&o), "2024-12-03 2024年12月3日前送达，即属在保证期间内主张保证责任");
    assert_ok(post_on(&o, "2024-11-25", "1098765432"));
    work_on(&o, "2024-11-29");
    assert_ok(report_on(&o, "2024-11-27", LETTER_REFUSED));
    assert_int_equal(report_on(&o, "2024-11-27", LETTER_RETURNED), GZ_CONFLICT);
    assert_string_equal(days_in(&o), "guarantee 2024-12-03;limitation 2027-06-03;");
    assert_string_equal(listed_states(&o), "3");
    assert_ok(rewrite_to(&o, "云汀市澜屿县渔港路31号"));
    assert_string_equal(listed_states(&o), "1");
    assert_ok(post_on(&o, "2024-11-29", "1098765433"));
    assert_ok(report_on(&o, "2024-11-29", LETTER_ARRIVED));
    assert_string_equal(days_in(&o), "limitation 2027-06-03;guarantor_limitation 2027-11-29;");
    assert_says(effect_reached(&o), "已在保证期间内主张保证责任");
}

static void no_letter_promises_what_it_cannot_save(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_before_maturity(&o, state);
    assert_says(write_kind(&o, NOTICE_GUARANTOR), "无保证人记录");
    record_guarantor(o.loan, "2024-03-01", JOINT);
    assert_string_equal(write_kind(&o, NOTICE_GUARANTOR), "new");
    assert_says(effect_at_hand(&o), "- 保证期间自2025年3月3日起算");
    work_on(&o, "2025-09-05");
    assert_says(effect_at_hand(&o), "- 保证期间可能已于2025年9月3日届满");
    work_on(&o, "2025-08-25");
    record_guarantor(o.loan, "2024-03-02", ",'guarantee.mode':'一般保证','guarantee.months':'6'");
    assert_ok(rewrite_to(&o, NULL));
    assert_says(text_at_hand(&o, NOTICE_ROW_LETTER), "依法强制执行后仍不能履行的债务");
    assert_says(effect_at_hand(&o),
                "- 收件人为一般保证人，本通知不能维持其保证责任：须在2025年9月3日");
    const struct letter_dispatch_details s = {LETTER_BY_HAND, day_of_text("2025-08-25"),
                                              .receipt = buf_bytes(&o.receipt)};
    assert_ok(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &s, &o.why));
    /* Of a general guarantee. */
    NEVER_SAYS("已在保证期间内主张保证责任",
               assert_null(strstr(effect_reached(&o), "已在保证期间内主张保证责任")));
    assert_says(days_in(&o), "guarantee 2025-09-03;");
    work_on(&o, "2024-05-01");
    assert_says(write_kind(&o, NOTICE_DEMAND), "无逾期未还款项");
}

static void a_gateways_report_counts_if_it_names_the_addressee(void **state)
{
    static const char report[] = "'notice_no':'%s','notice_kind':'短信催收','channel':'短信',"
                                 "'delivery':'已送达','party.name':'%s'";
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-11-25");
    record_guarantor(o.loan, "2024-03-01", JOINT);
    assert_string_equal(write_kind(&o, NOTICE_GUARANTOR), "new");
    struct letter_dispatch_details s = {LETTER_BY_MESSAGE, day_of_text("2024-11-25"),
                                        .phone = BYTES_LIT("1540000")};
    assert_int_equal(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &s, &o.why),
                     GZ_MALFORMED);
    s.phone = BYTES_LIT("154 0000 0002");
    assert_ok(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &s, &o.why));
    assert_says(text_at_hand(&o, NOTICE_ROW_MESSAGE), o.number);
    work_on(&o, "2024-11-27");
    /* A report about somebody else. */
    record_on(o.loan, "2024-11-26", "loan.notice", report, o.number, "别人");
    NEVER_SAYS("已送达", assert_string_equal(listed_states(&o), "2"));
    /* One with his name and the borrower's number. */
    record_on(o.loan, "2024-11-26", "loan.notice", report, o.number,
              "周建','party.id_number':'" LIN);
    NEVER_SAYS("已送达", assert_string_equal(listed_states(&o), "2"));
    record_on(o.loan, "2024-11-26", "loan.notice", report, o.number, "周建");
    assert_string_equal(listed_states(&o), "5");
    assert_says(days_in(&o), "guarantor_limitation 2027-11-26;");
}

static void a_digest_may_look_like_a_cards_track(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-07-02");
    record_notice(
        o.loan, "2024-07-01", "短信催收", "已送达",
        ",'content_sm3':'4111111111111111d2712201abcdefababcdefababcdefababcdefababcdefab'");
    assert_says(days_in(&o), "limitation 2027-07-01;");
}

static void another_sub_branch_has_no_part_in_a_letter(void **state)
{
    DEFER(office_fini) struct office o = {0};
    DEFER(buf_fini) struct buf       pdf = {0};
    open_office_after_maturity(&o, state, "2024-07-01");
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    DEFER(json_unref) json_t *numbers = json_pack("[s]", o.number);
    (void)snprintf(o.permit.unit, sizeof o.permit.unit, "澜屿支行");
    assert_says(write_kind(&o, NOTICE_DEMAND), "属于其他支行");
    assert_string_equal(listed_states(&o), "");
    assert_int_equal(post_on(&o, "2024-07-01", "1098765432"), GZ_MISSING);
    assert_int_equal(rewrite_to(&o, NULL), GZ_MISSING);
    assert_int_equal(debtor_letters_print(&o.desk, numbers, &pdf, &o.why), GZ_MISSING);
    for (size_t i = 0; i < LETTERS_PRINT_MAX; i++) json_array_append_new(numbers, json_string("1"));
    assert_int_equal(debtor_letters_print(&o.desk, numbers, &pdf, &o.why), GZ_MALFORMED);
}

static void a_letter_is_not_printed_for_what_was_paid_meanwhile(void **state)
{
    DEFER(office_fini) struct office o = {0};
    DEFER(buf_fini) struct buf       pdf = {0};
    open_office_after_maturity(&o, state, "2024-07-01");
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    DEFER(json_unref) json_t *numbers = json_pack("[s]", o.number);
    record_guarantor(o.loan, "2024-03-01", JOINT);
    assert_ok(debtor_letters_print(&o.desk, numbers, &pdf, &o.why));
    record_repayment(o.loan, "2024-07-01", "60000.00", "940.00", "");
    assert_int_equal(debtor_letters_print(&o.desk, numbers, &pdf, &o.why), GZ_CONFLICT);
    assert_says(keep_said(&o, buf_bytes(&o.why)), "林晓岚");
    assert_ok(post_on(&o, "2024-07-01", "1098765432")); /* it had left before */
    assert_ok(debtor_letters_print(&o.desk, numbers, &pdf, &o.why));
}

static void a_damaged_letter_hides_no_other(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-07-01");
    const struct stored_debtor_notice_letter damaged = {
        id_of_loan(o.loan), .number = BYTES_LIT("TZ-1"), .encrypted_text = buf_bytes(&o.receipt),
        .state = LETTER_SENT};
    assert_ok(db_begin(o.l.db));
    assert_ok(notice_letter_add(o.l.db, &damaged));
    assert_ok(db_commit(o.l.db));
    assert_string_equal(write_kind(&o, NOTICE_DEMAND), "new");
    assert_string_equal(listed_states(&o), "1");
}

/* The guarantee period of the first note has ended on 2024-12-03. */
static void a_letter_in_time_for_one_note_saves_no_other(void **state)
{
    DEFER(office_fini) struct office o = {0};
    open_office_after_maturity(&o, state, "2024-12-20");
    record_drawdown(o.loan, "2024-03-02", "JJ-2", "2024-09-03");
    record_guarantor(o.loan, "2024-03-01", JOINT);
    assert_string_equal(write_kind(&o, NOTICE_GUARANTOR), "new");
    const struct letter_dispatch_details s = {LETTER_BY_HAND, day_of_text("2024-12-20"),
                                              .receipt = buf_bytes(&o.receipt)};
    assert_ok(debtor_letter_record_dispatch(&o.desk, bytes_str(o.number), &s, &o.why));
    assert_says(days_in(&o), "guarantor_limitation 2027-12-20;");
    NEVER_SAYS("已在保证期间内主张保证责任", assert_says(effect_reached(&o), "尚不能确认"));
    assert_says(effect_reached(&o), "2024年12月3日");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_letter_in_time_for_one_note_saves_no_other),
        INSTALLED_TEST(a_call_lifts_not_due_when_it_has_arrived_and_not_before),
        INSTALLED_TEST(a_letter_is_one_reminder_and_is_fixed_as_it_was_written),
        INSTALLED_TEST(an_arrival_needs_a_receipt_that_opens),
        INSTALLED_TEST(figures_that_are_not_sure_are_left_out),
        INSTALLED_TEST(a_joint_guarantee_is_saved_by_arrival_alone),
        INSTALLED_TEST(no_letter_promises_what_it_cannot_save),
        INSTALLED_TEST(a_gateways_report_counts_if_it_names_the_addressee),
        INSTALLED_TEST(a_digest_may_look_like_a_cards_track),
        INSTALLED_TEST(another_sub_branch_has_no_part_in_a_letter),
        INSTALLED_TEST(a_letter_is_not_printed_for_what_was_paid_meanwhile),
        INSTALLED_TEST(a_damaged_letter_hides_no_other),
    };
    DEFER(fonts_close) struct fonts *opened = NULL;
    char                             folder[4096], program[4096];
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    (void)snprintf(program, sizeof program, "%s", argv[0]);
    (void)snprintf(folder, sizeof folder, "%s/../data/fonts", dirname(program));
    if (fonts_open(folder, &opened, NULL) != GZ_OK) return 1;
    fonts = opened;
    RUN_TESTS(tests);
}
