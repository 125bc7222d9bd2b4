/* A complaint beside all records of its loan: no repayment goes unnoticed. */
#include "app/court/comparison/comparison_fixture.h"

#define WHOLE "截至2026年8月20日记录连续，共9条"

static void deliver_cited_records(enum loan_records_completeness_verdict result)
{
    json_decref(delivered);
    delivered = json_deep_copy(cited_records());
    standing = (struct loan_records_completeness){result, {2026, 8, 20}, .entries_n = 9};
}

static void add_repayment(json_t *list, const char *id, const char *day, const char *more)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'id':'%s','seq':%zu,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                   "'note_no':'JJ-1','principal':'10000.00','interest':'0.00','penalty':'0.00',"
                   "'occurred_at':'2026-%sT10:00:00+08:00',%s}}",
                   id, 10 + json_array_size(list), day, more);
    json_array_append_new(list, read_quoted(text));
}

static void deliver_correction(const char *id, const char *field, const char *value)
{
    json_array_append_new(delivered, json_pack("{s:o, s:s, s:s, s:{s:s, s:s}}", "id",
                                               json_sprintf("z%zu", json_array_size(delivered)),
                                               "kind", "evidence.correction", "corrects", id,
                                               "fields", "field", field, "value", value));
}

/* `listed` has "kind ruling day amount;" for each repayment that the complaint lacks. */
static void assert_review(const char *says, const char *listed)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    POOL_EACH(r, compared.repayment_review.repayments)
        if (r->relation != REPAYMENT_IN_COMPLAINT)
            assert_ok(buf_addf(&found, "%s %s %s;", repayment_relation_name(r->relation),
                               repayment_ruling_name(r->ruling), r->key));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, listed);
    if (says != NULL)
        assert_string_equal(
            json_member_str(find_json_row_by_field(compared.checks, "what", RECORDS_TITLE), "says"),
            says);
}

static void assert_period(const char *period)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    assert_review(WHOLE "；有1个期间无法排除遗漏", "");
    compare_filing(&compared);
    assert_ok(repayment_review_describe_record_gaps(&compared.repayment_review, &found));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, period);
}

/* Dates the delivered records that have no proven day yet. */
static void prove_on(const char *day)
{
    JSON_EACH(record, delivered)
        json_object_update_missing_new(record, json_pack("{s:s+}", "fixed", "2026-", day));
}

/* `listed` has "cause ruling day yuan;" for each uncounted repayment. */
static void assert_uncounted(const char *listed)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    POOL_EACH(r, compared.repayment_review.repayments) {
        DEFER(json_unref) json_t *row = recorded_repayment_json(r);
        if (r->relation != REPAYMENT_UNCOUNTED) continue;
        assert_ok(buf_addf(&found, "%s %s %s %d;", json_member_str(row, "cause"),
                           repayment_ruling_name(r->ruling), json_member_str(row, "on") + 5,
                           (int)(money_fen(r->paid.amount) / 100)));
    }
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, listed);
}

static void only_whole_records_without_a_period_match(void **)
{
    static const char *const rows[] = {
        [CHAIN_NONE] = "unchecked wait",  [CHAIN_CONTRADICTED] = "differs bad",
        [CHAIN_GAP] = "differs bad",      [CHAIN_WITHHELD] = "differs bad",
        [CHAIN_STALE] = "unchecked wait", [CHAIN_COMPLETE] = "matches ok"};
    for (enum loan_records_completeness_verdict result = CHAIN_NONE; result < CHAIN_RESULTS;
         result++) {
        deliver_cited_records(result);
        assert_row(RECORDS_TITLE, rows[result]);
        assert_row("本金", "matches ok");
    }
    standing.periods_without_records[standing.periods_n++] =
        (struct period_without_records){{2026, 7, 2}, {2026, 8, 20}, 49};
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked wait"));
    assert_period("2026年7月2日至2026年8月20日（49天）");
}

static void deliver_rate(const char *from, const char *rate)
{
    char text[256];
    (void)snprintf(text, sizeof text,
                   "{'id':'%s','seq':%zu,'kind':'loan.rate','fields':{'contract_no':'HT-1',"
                   "'rate':'%s','from':'%s','occurred_at':'%sT10:00:00+08:00'}}",
                   from, 10 + json_array_size(delivered), rate, from, from);
    json_array_append_new(delivered, read_quoted(text));
}

static void a_judge_counts_on_with_later_rates_up_to_the_claimed_one(void **)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(json_unref) json_t *wanted = read_quoted("[{'from':'2026-08-03','annual_rate':'4.1'},"
                                                   "{'from':'2026-08-10','annual_rate':'4.6'}]");
    deliver_cited_records(CHAIN_COMPLETE);
    deliver_rate("2026-08-03", "4.1");
    deliver_rate("2026-08-10", "5");
    compare_filing(&compared);
    assert_true(json_equal(
        json_path_get(compared.recalculated_claim, "question/notes/0/rate_steps"), wanted));
}

/* By hand: 10,000.00 on 07-21 pays 2,312.78, 383.33 and 8.87 of interest. The principal left,
 * 92,704.98, bears 177.68 in ten more days. */
static void an_omitted_repayment_counts_once_and_is_a_mismatch(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1'");
    assert_review(WHOLE "；起诉状未计入的还款1笔，共10,000.00元；"
                        "按全部记录重算，本息为92,882.66元，起诉状多计10,018.42元",
                  "omitted counted a/2026-07-21/10000.00;");
    assert_rows("differs", "本金 期内利息 罚息 复利 还款记录完整性 ");
    standing.verdict = CHAIN_GAP;
    assert_review(NULL, "omitted open a/2026-07-21/10000.00;");
    assert_rows("differs", "还款记录完整性 ");
    standing.verdict = CHAIN_COMPLETE;
    add_repayment(delivered, "c", "08-05", "'transaction_no':'T2','reverses':'T1'");
    prove_on("08-05");
    assert_uncounted("reversed open 07-21 10000;");
    assert_rows("differs", "");
}

static void a_later_repayment_is_listed_until_an_amendment_includes_it(void **)
{
    static const char *const amended[][2] = {{"interest_until", "2026-07-31"},
                                             {"principal", "92901.08"},
                                             {"term_interest", "0.00"},
                                             {"penalty_interest", "17.81"},
                                             {"compound_interest", "0.00"}};
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-31", "'transaction_no':'T1'");
    assert_review(WHOLE "；起诉后还款1笔，共10,000.00元", "later open a/2026-07-31/10000.00;");
    assert_rows("differs", "");
    for (size_t i = 0; i < COUNT_OF(amended); i++) set_element(amended[i][0], amended[i][1]);
    assert_review(WHOLE, "");
    set_element("principal", "92901.09");
    assert_review(NULL, "omitted counted a/2026-07-31/10000.00;");
    json_array_append(cited_records(), json_array_get(delivered, 2));
    assert_review(NULL, "");
}

static void a_correction_gives_a_repayment_another_key(void **)
{
    deliver_cited_records(CHAIN_STALE);
    add_repayment(delivered, "a", "08-03", "'transaction_no':'T1'");
    deliver_correction("a", "principal", "1000.00");
    prove_on("08-03");
    assert_review(NULL, "later open a/2026-08-03/1000.00;"
                        "uncounted cancelled a/2026-08-03/9000.00/2.20668;");
}

static void another_notes_repayment_is_not_listed(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    json_t *other = json_deep_copy(json_array_get(delivered, 1));
    set_text(other, "id", "e");
    set_text(json_object_get(other, "fields"), "note_no", "JJ-2");
    json_array_append_new(delivered, other);
    add_repayment(delivered, "a", "07-21", "'note_no':'JJ-2'");
    json_object_set_new(line, "subject", read_quoted("['JJ-1']"));
    assert_review(WHOLE, "");
    assert_rows("differs", "");
    add_repayment(delivered, "b", "07-22", "'transaction_no':'T1'");
    prove_on("07-22");
    deliver_correction("b", "note_no", "JJ-2");
    prove_on("08-05");
    assert_uncounted("moved open 07-22 10000;");
    set_text(other, "fixed", "2026-08-05");
    assert_uncounted("unknown_note open 07-21 10000;moved open 07-22 10000;");
}

static void assert_unproved(const char *words)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   text = {0};
    compare_filing(&compared);
    assert_ok(repayment_review_describe_doubts(&compared.repayment_review, &text));
    assert_ok(buf_add_byte(&text, 0));
    if (strstr((const char *)text.p, words) == NULL) fail_msg("%s", (const char *)text.p);
}

static void deliver_one_repayment(void)
{
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    prove_on("07-21");
}

static void a_repayment_does_not_vanish_without_a_word(void **)
{
    static const char *const changes[][3] = {
        {"principal", "0.00", "corrected open 07-21 10000;"},
        {"还本金额", "4000.00", "corrected open 07-21 6000;"},
        {"principal", "12000.00", ""},
        {"channel", "柜面", ""},
        {"note_no", "XX-9", "moved open 07-21 10000;"},
        {"reverses", "T9", "corrected open 07-21 10000;"},
        {"occurred_at", "2026-07-25T10:00:00+08:00", "redated open 07-21 10000;"},
        {"balance", "不详", "unreadable open 07-21 10000;"}};
    for (size_t i = 0; i < COUNT_OF(changes); i++) {
        deliver_one_repayment();
        deliver_correction("a", changes[i][0], changes[i][1]);
        prove_on("07-25");
        assert_uncounted(changes[i][2]);
    }
    assert_row(RECORDS_TITLE, "differs bad");
    deliver_one_repayment();
    deliver_correction("a", "interest", "10000.00");
    deliver_correction("a", "principal", "0.00");
    prove_on("07-25");
    assert_uncounted("split open 07-21 10000;");
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'principal':'1000.00'");
    set_text(json_array_get(delivered, 3), "corrects", "a");
    prove_on("07-25");
    assert_uncounted("corrected open 07-21 9000;");
}

static void only_an_act_within_three_days_needs_no_ruling(void **)
{
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'reverses':'T1'");
    prove_on("07-24");
    assert_uncounted("reversed cancelled 07-21 10000;");
    assert_row(RECORDS_TITLE, "matches ok");
    set_text(json_array_get(delivered, 3), "fixed", "2026-07-25");
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked warn"));
    deliver_one_repayment();
    deliver_correction("a", "principal", "1000.00");
    add_repayment(delivered, "b", "07-21", "'principal':'1000.00','reverses':'T7'");
    prove_on("07-22");
    deliver_correction("b", "reverses", "T1");
    prove_on("08-05");
    assert_uncounted("reversed open 07-21 1000;corrected cancelled 07-21 9000;");
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T2','note_no':'XX-9'");
    prove_on("07-21");
    assert_uncounted("unknown_note open 07-21 10000;");
    deliver_correction("b", "note_no", "JJ-1");
    prove_on("08-05");
    assert_uncounted("");
    deliver_correction("a", "transaction_no", "T2");
    prove_on("08-05");
    assert_uncounted("corrected open 07-21 10000;");
}

static void the_evidence_counts_where_the_delivery_does_not(void **)
{
    add_repayment(cited_records(), "a", "07-21", "'transaction_no':'T1','channel':'柜面'");
    deliver_cited_records(CHAIN_GAP);
    add_repayment(delivered, "b", "08-05", "'reverses':'T1'");
    prove_on("08-05");
    assert_uncounted(""); /* The recalculation from the evidence still counts it. */
    json_array_append(cited_records(), json_array_get(delivered, 3));
    json_array_clear(delivered);
    standing = (struct loan_records_completeness){0};
    assert_uncounted("reversed open 07-21 10000;");
}

/* The judge's adoption is stored under the key, and must not deduct the money a second time. */
static void booking_a_repayment_anew_voids_its_ruling(void **)
{
    deliver_one_repayment();
    add_repayment(delivered, "b", "08-05", "'reverses':'T1'");
    add_repayment(delivered, "f", "07-21", "'principal':'4000.00'");
    prove_on("08-05");
    assert_review(NULL, "omitted counted f/2026-07-21/4000.00;"
                        "uncounted open a/2026-07-21/10000.00/1.20670;");
    add_repayment(delivered, "e", "07-21", "'principal':'6000.00'");
    assert_review(NULL, "omitted counted f/2026-07-21/4000.00;omitted counted e/2026-07-21/6000.00;"
                        "uncounted open a/2026-07-21/10000.00/1.20670.1;");
}

static void a_duplicate_is_not_listed_twice(void **)
{
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1'");
    add_repayment(delivered, "f", "07-21", "'transaction_no':'T1'");
    deliver_correction("a", "principal", "0.00");
    prove_on("07-21");
    deliver_correction("b", "principal", "0.00");
    deliver_correction("f", "principal", "0.00");
    prove_on("08-05");
    assert_uncounted("corrected cancelled 07-21 10000;corrected open 07-21 10000;");
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1','note_no':'XX-9'");
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1','note_no':'XX-9'");
    add_repayment(delivered, "f", "07-21", "'transaction_no':'T2','note_no':'XX-9'");
    assert_uncounted("unknown_note open 07-21 10000;unknown_note open 07-21 10000;");
}

static void a_gap_does_not_hide_that_a_repayment_was_raised(void **)
{
    add_repayment(cited_records(), "a", "07-21", "'transaction_no':'T1'");
    deliver_cited_records(CHAIN_GAP);
    deliver_correction("a", "principal", "40000.00");
    prove_on("07-22");
    assert_review(NULL, "omitted open a/2026-07-21/30000.00;");
}

static void interest_rebooked_as_penalty_is_listed(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'principal':'0.00','interest':'2000.00'");
    prove_on("07-21");
    deliver_correction("a", "penalty", "2000.00");
    deliver_correction("a", "interest", "0.00");
    prove_on("08-05");
    assert_uncounted("split open 07-21 2000;");
}

static void the_days_after_the_last_tally_are_uncovered(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    standing.as_of = (struct date){2026, 7, 30};
    assert_row(RECORDS_TITLE, "matches ok");
    standing.as_of.day--;
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked wait"));
}

static void a_complaint_gains_nothing_by_leaving_out_its_basis(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    json_object_del(json_object_get(line, "elements"), "interest_until");
    assert_review(NULL, "omitted open a/2026-07-21/10000.00;");
    set_element("interest_until", "2026-07-30");
    json_object_del(json_array_get(evidence, 2), "fixing");
    assert_row(RECORDS_TITLE, "differs bad");
    assert_unproved("起诉状计入了哪些还款");
    standing.verdict = CHAIN_NONE;
    assert_uncounted("uncited open 07-21 10000;");
}

/* The principal fell due on 07-01. */
static void a_later_claimed_default_hides_no_period(void **)
{
    deliver_cited_records(CHAIN_COMPLETE);
    standing.default_on = (struct date){2026, 7, 10};
    assert_row(RECORDS_TITLE, "matches ok");
    standing.default_on = (struct date){2027, 1, 1};
    assert_period("2026年7月2日至2026年8月20日（49天）");
    standing.default_on = (struct date){2026, 8, 1};
    standing.periods_without_records[standing.periods_n++] =
        (struct period_without_records){{2026, 8, 1}, {2026, 8, 15}, 14};
    assert_period("2026年7月2日至2026年8月15日（44天）");
}

static void a_second_contracts_cited_repayment_is_not_omitted(void **)
{
    add_repayment(cited_records(), "a", "07-21", "'contract_no':'HT-2'");
    deliver_cited_records(CHAIN_COMPLETE);
    set_element("contract_number.2", "HT-2");
    assert_review(WHOLE, "");
    add_repayment(delivered, "b", "07-22", "'contract_no':'HT-2'");
    assert_review(NULL, "omitted open b/2026-07-22/10000.00;");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_an_act_within_three_days_needs_no_ruling, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(the_evidence_counts_where_the_delivery_does_not, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(the_days_after_the_last_tally_are_uncovered, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(booking_a_repayment_anew_voids_its_ruling, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_duplicate_is_not_listed_twice, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_gap_does_not_hide_that_a_repayment_was_raised, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(interest_rebooked_as_penalty_is_listed, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(only_whole_records_without_a_period_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(an_omitted_repayment_counts_once_and_is_a_mismatch,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_judge_counts_on_with_later_rates_up_to_the_claimed_one,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_later_repayment_is_listed_until_an_amendment_includes_it,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_correction_gives_a_repayment_another_key, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_notes_repayment_is_not_listed, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_does_not_vanish_without_a_word, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_complaint_gains_nothing_by_leaving_out_its_basis,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_later_claimed_default_hides_no_period, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_second_contracts_cited_repayment_is_not_omitted,
                                        read_suit, free_suit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
