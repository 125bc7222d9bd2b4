/* The amounts of a judgment. The figures of the first test come from the specification. */
#include "litigation/judged/judgment_award.h"

#include <stdio.h>

#include "check.h"
#include "litigation/judged/award_interest_sheet.h"

#define TERMS "\"interest_from\":\"2026-03-21\",\"maturity\":\"2026-07-01\""
#define NOTE                                                                                       \
    "\"principal\":\"300000.00\",\"annual_rate\":\"4.35\",\"penalty_rate\":\"6.525\"," TERMS
#define DEAR   "\"principal\":\"300000\",\"annual_rate\":\"18\",\"penalty_rate\":\"27\"," TERMS
#define CUTOFF "\"cutoff\":\"2026-10-01\""

#define REPAID(month, day, fen) .repayments = {{{2026, month, day}, {fen}}}, .repayments_n = 1

/* 120,000.00 at 3.6 %, so 12.00 a day. A quarter is due on 21 July, September, November and
 * January. No compound interest is agreed, and the bank accelerated the loan on 1 September. */
#define INSTALMENTS                                                                                \
    "\"principal\":\"120000.00\",\"annual_rate\":\"3.6\",\"penalty_rate\":\"5.4\","                \
    "\"compound_mode\":\"none\",\"interest_from\":\"2026-06-21\",\"maturity\":\"2027-01-21\","     \
    "\"schedule\":[{\"due\":\"2026-07-21\",\"principal\":\"30000.00\"},"                           \
    "{\"due\":\"2026-09-21\",\"principal\":\"30000.00\"},"                                         \
    "{\"due\":\"2026-11-21\",\"principal\":\"30000.00\"}]," CUTOFF
static const char accelerated[] = "{" INSTALMENTS ",\"accelerated_on\":\"2026-09-01\"}";

struct trial {
    const char                   *question; /* NULL: the loan of the examples */
    struct claim_payment_split    claimed;  /* {0}: all that the question gives */
    bool                          is_interest_lumped, ends_at_last_day;
    int64_t                       claimed_rate;
    struct judge_findings_of_fact facts;
    struct award_decision_input   in; /* without parties, the borrower is found liable */
};
struct decided {
    struct recalculated_claim claim;
    struct judgment_award     award;
};
static void decided_fini(struct decided *d)
{
    recalculated_claim_fini(&d->claim);
}

static void decide(struct trial t, struct decided *out)
{
    static const struct award_defendant borrower = {2, LIABLE_DEBTOR,
                                                    .found_liability = LIABLE_DEBTOR};
    const struct bytes  question = bytes_str(t.question ? t.question : "{" NOTE "," CUTOFF "}");
    struct claimed_sums claimed = {.claims_interest_until_paid = !t.ends_at_last_day,
                                   .interest_includes_penalties = t.is_interest_lumped,
                                   .penalty_rate = t.claimed_rate};
    DEFER(recalculated_claim_fini) struct recalculated_claim recorded = {0};
    assert_ok(claim_recalculate_with_findings(question, &claimed,
                                              &(struct judge_findings_of_fact){0}, &recorded));
    claimed.parts = t.claimed.principal > 0
                        ? t.claimed
                        : claim_result_amounts_by_component(&recorded.calculated);
    claimed.total = claim_payment_split_total(claimed.parts);
    recalculated_claim_fini(&out->claim);
    assert_ok(claim_recalculate_with_findings(question, &claimed, &t.facts, &out->claim));
    t.in.claim = &out->claim;
    if (t.in.procedure == RESULT_ABSENT) t.in.procedure = RESULT_SIMPLE;
    if (t.in.parties_n == 0) {
        t.in.parties = &borrower;
        t.in.parties_n = 1;
    }
    award_compute_amounts_and_fee(&t.in, &out->award);
}

static void assert_text(struct buf *text, const char *wanted)
{
    assert_ok(buf_add_byte(text, 0));
    assert_string_equal((const char *)text->p, wanted);
}

/* Principal, interest, penalty, compound, total, fee and the defendants' share. */
static void assert_sums(const struct judgment_award *a, const char *wanted)
{
    DEFER(buf_fini) struct buf text = {0};
    const fen                  sums[] = {a->amounts_by_component.principal,
                                         a->amounts_by_component.interest,
                                         a->amounts_by_component.penalty,
                                         a->amounts_by_component.compound,
                                         a->total,
                                         a->fee,
                                         a->defendants_fee};
    char                       figure[FEN_TEXT_SIZE];
    assert_string_equal(a->why_no_amount, "");
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        assert_ok(buf_add_all(&text, i == 0 ? "" : " ", fen_format_as_yuan(sums[i], figure)));
    assert_text(&text, wanted);
}

/* The last day counted, and what accrues after it. */
static void assert_accrues(const struct judgment_award *a, const char *wanted)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       day[DATE_TEXT_SIZE], base[FEN_TEXT_SIZE], rate[RATE_TEXT_SIZE];
    assert_int_equal(date_to_days(a->accrues_from), date_to_days(a->counted_until) + 1);
    assert_ok(buf_add_str(&text, date_encode(a->counted_until, day)));
    for (const struct awarded_continuing_interest *one = a->accruals;
         one < a->accruals + a->accruals_n; one++)
        assert_ok(buf_add_all(
            &text, one->base_kind == ACCRUES_ON_PRINCIPAL ? " principal " : " interest ",
            fen_format_as_yuan(one->base, base), "@", rate_format_as_percent(one->rate, rate)));
    assert_text(&text, wanted);
}

/* The amounts of the sheet's rows, read as a person would, add up to its last row. */
static void assert_sheet(const struct decided *d, const char *words)
{
    static uint8_t             memory[1 << 20];
    struct arena               arena = {memory, 0, sizeof memory};
    struct paper               sheet;
    int64_t                    sum = 0, amount = 0;
    DEFER(buf_fini) struct buf text = {0};
    const struct bytes         notes[] = {BYTES_LIT("JJ-A"), BYTES_LIT("JJ-B"), BYTES_LIT("JJ-C")};
    assert_true(d->claim.calculated.notes_n <= COUNT_OF(notes));
    assert_ok(award_interest_sheet_make(&d->claim, &d->award, (struct award_sheet_names){"", notes},
                                        &arena, &sheet));
    for (size_t i = 0; i < sheet.rows_n; i++) {
        const struct bytes cell = sheet.rows[i].cells[5];
        sum += amount;
        amount = 0;
        for (size_t k = 0; k < cell.n; k++)
            if (cell.p[k] >= '0' && cell.p[k] <= '9') amount = 10 * amount + cell.p[k] - '0';
        if (cell.p[0] == '-') amount = -amount;
    }
    assert_int_equal(sum, amount);
    assert_int_equal(sum, (int64_t)d->claim.total);
    assert_ok(court_document_to_plain_text(&sheet, &text));
    assert_ok(buf_add(&text, sheet.foot));
    assert_ok(buf_add_byte(&text, 0));
    if (strstr((const char *)text.p, words) == NULL) fail_msg("no %s in %s", words, text.p);
}

static void the_examples_give_their_figures(void **)
{
    const struct {
        struct trial trial;
        const char  *sums, *accrues, *sheet;
        bool         is_less;
    } examples[] = {
        {{0},
         "300000.00 3697.50 5002.50 78.04 308778.04 2965.84 2965.84",
         "2026-09-30 principal 300000.00@6.525 interest 3697.50@6.525",
         "罚息|2026年7月1日至2026年9月30日|92|300000.00元×6.525%÷360×92天|5,002.50元",
         false},
        {{.in.procedure = RESULT_ORDINARY},
         "300000.00 3697.50 5002.50 78.04 308778.04 5931.67 5931.67",
         "2026-09-30 principal 300000.00@6.525 interest 3697.50@6.525",
         "自2026年10月1日起至实际清偿之日止，复利以期内利息3,697.50元为基数",
         false},
        {{.facts = {REPAID(8, 10, 5000000)}},
         "255915.70 0.00 2412.01 0.00 258327.71 2965.84 2481.26",
         "2026-09-30 principal 255915.70@6.525",
         "本金44,084.30元|-50,000.00元",
         true},
        {{.facts = {REPAID(11, 16, 2000000)}},
         "291310.13 0.00 52.80 0.00 291362.93 2965.84 2965.84",
         "2026-11-16 principal 291310.13@6.525",
         "还款20,000.00元，已计入本表",
         true},
        {{.claimed = {800000, 369750, 500250, 7804, 30000000},
          .facts = {.has_costs = true, .costs = {300000}}},
         "300000.00 3697.50 5002.50 78.04 311778.04 3025.84 2978.08",
         "2026-09-30 principal 300000.00@6.525 interest 3697.50@6.525",
         "实现债权的费用||||3,000.00元",
         true},
        {{.facts.refuses_compound = true},
         "300000.00 3697.50 5002.50 0.00 308700.00 2965.84 2965.09",
         "2026-09-30 principal 300000.00@6.525",
         "复利不予支持",
         true},
        {{"{" DEAR "," CUTOFF "}",
          .facts = {.has_penalty_rate = true, .penalty_rate = 24 * RATE_PER_CENT}},
         "300000.00 15300.00 18400.00 1218.98 334918.98 3180.02 3157.23",
         "2026-09-30 principal 300000.00@24 interest 15300.00@24",
         "按认定的24%",
         true},
        {{.claimed = {0, 369750, 490000, 7804, 30000000}},
         "300000.00 3697.50 4900.00 78.04 308675.54 2965.07 2965.07",
         "2026-09-30 principal 300000.00@6.525 interest 3697.50@6.525",
         "超出请求的罚息||||-102.50元",
         false},
    };
    DEFER(decided_fini) struct decided d = {0};
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        decide(examples[i].trial, &d);
        assert_sums(&d.award, examples[i].sums);
        assert_accrues(&d.award, examples[i].accrues);
        assert_int_equal(d.award.is_less_than_claimed, examples[i].is_less);
        assert_int_equal(d.award.day_base, 360);
        assert_sheet(&d, examples[i].sheet);
    }
}

static void a_later_repayment_pays_costs_first(void **)
{
    DEFER(decided_fini) struct decided d = {0};
    decide((struct trial){.claimed = {800000, 369750, 500250, 7804, 30000000},
                          .facts = {REPAID(10, 1, 500000)}},
           &d);
    assert_int_equal((int64_t)d.award.amounts_by_component.costs, 300000);
    /* The penalty claimed grows by the day of the repayment. */
    assert_int_equal((int64_t)d.award.amounts_by_component.penalty, 500250 + 5438);
}

/* The repayment splits the penalty interest into two sums, each of which is rounded up. */
static void a_fen_of_rounding_is_no_obstacle(void **)
{
    struct trial t = {.facts = {.repayments = {{{2026, 7, 2}, {10000}}, {{2026, 11, 16}, {10000}}},
                                .repayments_n = 2}};
    DEFER(decided_fini) struct decided d = {0};
    decide(t, &d);
    assert_string_equal(d.award.why_no_amount, "");
    t.facts.repayments_n = 1;
    decide(t, &d);
    assert_int_equal((int64_t)d.claim.excess.penalty, 1);
}

static void there_is_no_sum_where_it_would_be_wrong(void **)
{
    static const struct award_defendant heavier = {3, LIABLE_GENERAL,
                                                   .found_liability = LIABLE_JOINT};
    const struct {
        struct trial trial;
        const char  *why;
    } cases[] = {
        {{.claimed = {0, 369750, 490000, 7804, 30000000}, .facts = {REPAID(11, 16, 100)}}, "超出"},
        {{.ends_at_last_day = true, .facts = {REPAID(11, 16, 100)}}, "未请求此后的利息"},
        {{.facts = {REPAID(3, 20, 100)}}, "早于欠息起算日（2026年3月21日）"},
        {{.in.results.contract = RESULT_PARTLY}, "合同签订"},
        {{.in.results.drawdown = RESULT_NOT_PROVED}, "借款发放"},
        {{.in.results.term = RESULT_NOT_PROVED}, "借款期限"},
        {{.in.results.rate = RESULT_NOT_PROVED}, "借款利率"},
        {{.in.lacks_penalty_rate = true}, "填写罚息年利率"},
        {{.in.results.repayment = RESULT_NOT_PROVED}, "还款和逾期"},
        {{.in.results.sum = RESULT_NOT_PROVED}, "欠款金额"},
        {{.in = {.parties = &heavier, .parties_n = 1}}, "责任重于"},
        {{.question = "{\"notes\":[{" NOTE "},{" NOTE ",\"day_base\":365}]," CUTOFF "}"}, "年天数"},
    };
    DEFER(decided_fini) struct decided d = {0};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        decide(cases[i].trial, &d);
        assert_non_null(strstr(d.award.why_no_amount, cases[i].why));
        assert_true(d.award.total == 0 && d.award.accruals_n == 0);
    }
    decide(cases[0].trial, &d);
    assert_sheet(&d, "还款1.00元，未计入本表");
    d.claim.claimed.total++;
    award_compute_amounts_and_fee(&(struct award_decision_input){.claim = &d.claim}, &d.award);
    assert_non_null(strstr(d.award.why_no_amount, "标的总额"));
    award_compute_amounts_and_fee(&(struct award_decision_input){0}, &d.award);
    assert_non_null(strstr(d.award.why_no_amount, "记录不足"));
}

/* By hand: interest is 360.00 + 279.00 + 279.00 up to 21 September, and 60.00 after it is not due.
 * The penalty is 4.50 a day for 72 days on one instalment and for 10 on the other. */
static void without_acceleration_only_due_instalments_count(void **)
{
    struct trial t = {accelerated, .facts.acceleration = ACCELERATION_REJECTED};
    DEFER(decided_fini) struct decided d = {0};
    decide(t, &d);
    assert_sums(&d.award, "60000.00 918.00 369.00 0.00 61287.00 1364.67 688.55");
    assert_accrues(&d.award, "2026-09-30 principal 60000.00@5.4");
    assert_true(d.award.is_less_than_claimed);
    assert_sheet(&d, "未到期的利息||||-60.00元");
    /* Two more periods bring 180.00 and 186.00, and the third instalment is due on that day. */
    t.facts.due_on = (struct date){2026, 11, 21};
    decide(t, &d);
    assert_sums(&d.award, "90000.00 1284.00 828.00 0.00 92112.00 1364.67 1025.60");
    assert_accrues(&d.award, "2026-11-20 principal 90000.00@5.4");
    /* A claim for principal that is not due fares the same without any finding. */
    decide((struct trial){.question = "{" INSTALMENTS "}"}, &d);
    assert_int_equal((int64_t)d.award.total, 6128700);
}

/* The bank claims 738.00 of interest and 729.00 of penalty interest. */
static void a_later_acceleration_turns_penalty_into_interest(void **)
{
    struct trial                       t = {accelerated, .facts.acceleration = ACCELERATION_MOVED};
    DEFER(decided_fini) struct decided d = {0};
    t.facts.due_on = (struct date){2026, 9, 21};
    decide(t, &d);
    assert_sums(&d.award, "120000.00 918.00 459.00 0.00 121377.00 1364.67 1363.66");
    assert_accrues(&d.award, "2026-09-30 principal 120000.00@5.4");
    assert_sheet(&d, "期内利息及复利中的180.00元，原告按罚息请求");
    /* The complaint was served on 11 October, after its own last day. */
    t.facts.due_on = (struct date){2026, 10, 11};
    decide(t, &d);
    assert_sums(&d.award, "120000.00 1038.00 459.00 0.00 121497.00 1364.67 1363.32");
    assert_accrues(&d.award, "2026-10-10 principal 120000.00@5.4");
    assert_sheet(&d, "借款按2026年10月11日提前到期计算");
    t.facts.due_on = (struct date){2026, 8, 1};
    decide(t, &d);
    assert_sums(&d.award, "120000.00 738.00 729.00 0.00 121467.00 1364.67 1364.67");
    assert_false(d.award.is_less_than_claimed);
}

static void only_what_is_claimed_accrues(void **)
{
    DEFER(decided_fini) struct decided d = {0};
    decide((struct trial){.ends_at_last_day = true}, &d);
    assert_accrues(&d.award, "2026-09-30");
    decide((struct trial){.claimed = {0, 369750, 460000, 0, 29000000},
                          .claimed_rate = 6 * RATE_PER_CENT},
           &d);
    assert_accrues(&d.award, "2026-09-30 principal 290000.00@6");
    decide((struct trial){.claimed = {0, 875000, 0, 0, 30000000}, .is_interest_lumped = true}, &d);
    assert_sums(&d.award, "300000.00 3697.50 5002.50 50.00 308750.00 2965.63 2965.63");
}

static void each_rate_accrues_on_its_own_notes(void **)
{
    DEFER(decided_fini) struct decided d = {0};
    decide((struct trial){.question = "{\"notes\":[{" DEAR "},{" NOTE "},{" NOTE "}]," CUTOFF "}"},
           &d);
    assert_accrues(&d.award, "2026-09-30 principal 600000.00@6.525 principal 300000.00@27 "
                             "interest 7395.00@6.525 interest 15300.00@27");
    assert_false(d.award.is_rate_frozen);
    assert_sheet(&d, "借据JJ-C 罚息");
    decide((struct trial){.question =
                              "{\"principal\":\"300000.00\",\"annual_rate\":\"4.35\","
                              "\"penalty_surcharge\":\"50\",\"rate_steps\":[{\"from\":"
                              "\"2026-08-01\",\"annual_rate\":\"4\"}]," TERMS "," CUTOFF "}"},
           &d);
    assert_accrues(&d.award, "2026-09-30 principal 300000.00@6 interest 3697.50@6");
    assert_true(d.award.is_rate_frozen);
}

static void a_released_defendant_is_less_than_claimed(void **)
{
    struct award_defendant parties[] = {{2, LIABLE_DEBTOR, .found_liability = LIABLE_DEBTOR},
                                        {3, LIABLE_JOINT, .found_liability = LIABLE_DEBTOR}};
    const struct trial     t = {.in = {.parties = parties, .parties_n = COUNT_OF(parties)}};
    DEFER(decided_fini) struct decided d = {0};
    decide(t, &d);
    assert_false(d.award.is_less_than_claimed);
    parties[1].found_liability = LIABLE_NONE;
    decide(t, &d);
    assert_true(d.award.is_less_than_claimed && d.award.total == 30877804);
    parties[0].found_liability = LIABLE_NONE;
    decide(t, &d);
    assert_sums(&d.award, "0.00 0.00 0.00 0.00 0.00 2965.84 0.00");
    assert_accrues(&d.award, "2026-09-30");
}

#define BOOKS(principal, rate, maturity)                                                           \
    "{\"from_books\":true,\"principal\":\"" principal "\",\"books_interest\":\"1000.00\","         \
    "\"annual_rate\":\"3.6\",\"penalty_rate\":\"" rate "\",\"interest_from\":\"2026-10-01\","      \
    "\"maturity\":\"" maturity "\"}"
#define FOUND(day, principal, interest)                                                            \
    .balance = {{2026, 9, day}, {principal, interest, BALANCE_AS_BOOKED, BALANCE_AS_BOOKED}}

static void a_found_balance_replaces_the_books(void **)
{
    struct trial t = {"{\"notes\":[" BOOKS("60000.00", "7.2", "2026-07-01") "," BOOKS(
                          "40000.00", "5.4", "2026-06-01") "]," CUTOFF "}",
                      .facts = {REPAID(1, 12, 5000000), FOUND(30, 5000000, 150000)}};
    DEFER(decided_fini) struct decided d = {0};
    decide(t, &d); /* The note that fell due first is paid first. */
    assert_sums(&d.award, "50000.00 1500.00 0.00 0.00 51500.00 1170.00 590.74");
    assert_accrues(&d.award, "2026-09-30 principal 50000.00@7.2");
    assert_sheet(&d, "已计入认定的余额");

    /* The later repayment goes to the higher rate: 1,100.00 of interest and 10,500.00. */
    t.facts = (struct judge_findings_of_fact){REPAID(10, 11, 1160000), FOUND(30, 5000000, 150000)};
    decide(t, &d);
    assert_int_equal(d.award.total, 3950000 + 50000 + 790);
    t.facts = (struct judge_findings_of_fact){FOUND(30, 0, 0)};
    decide(t, &d);
    assert_sums(&d.award, "0.00 0.00 0.00 0.00 0.00 1170.00 0.00");

    const struct {
        struct judge_findings_of_fact facts;
        const char                   *why;
    } cases[] = {{{FOUND(29, 5000000, 0)}, "请重新认定"},
                 {{FOUND(30, 10000001, 0)}, "多于原告的账面余额"},
                 {{FOUND(30, 1, 200001)}, "多于原告的账面余额"},
                 {{REPAID(1, 12, 100), FOUND(30, 10000000, 200000)}, "与账面相同"},
                 {{REPAID(1, 12, 100)}, "实际尚欠的本息"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        t.facts = cases[i].facts;
        decide(t, &d);
        assert_non_null(strstr(d.award.why_no_amount, cases[i].why));
    }
    decide((struct trial){.facts = {FOUND(30, 0, 0)}}, &d);
    assert_non_null(strstr(d.award.why_no_amount, "请重新认定"));
}

static void notes_with_different_balance_days_say_why_they_have_no_sum(void **)
{
    const char *question = "{\"notes\":[" BOOKS(
        "60000.00", "7.2",
        "2026-07-01") ",{\"from_books\":true,\"principal\":\"40000.00\",\"annual_rate\":\"3.6\","
                      "\"interest_from\":\"2026-09-01\",\"maturity\":\"2026-06-01\"}]," CUTOFF "}";
    const struct trial                 trials[] = {{question, .facts = {REPAID(1, 12, 100)}},
                                                   {question, .in.results.sum = RESULT_NOT_PROVED},
                                                   {question, .in.results.sum = RESULT_PARTLY}};
    DEFER(decided_fini) struct decided d = {0};
    for (size_t i = 0; i < COUNT_OF(trials); i++) {
        decide(trials[i], &d);
        assert_non_null(strstr(d.award.why_no_amount, "各笔借据不是从同一日的账面余额起算"));
        assert_non_null(strstr(d.award.why_no_amount, "自行拟写判项。"));
    }
    decide((struct trial){.question = question}, &d);
    assert_string_equal(d.award.why_no_amount, "");
}

static void a_found_balance_pays_the_overdue_principal_first(void **)
{
    const struct trial t = {
        "{\"from_books\":true,\"principal\":\"100000.00\",\"annual_rate\":\"3.6\","
        "\"penalty_rate\":\"5.4\",\"interest_from\":\"2026-10-01\",\"maturity\":\"2027-10-01\","
        "\"schedule\":[{\"due\":\"2026-10-01\",\"principal\":\"30000.00\"}],"
        "\"cutoff\":\"2026-10-11\"}",
        .facts = {FOUND(30, 8000000, 0)}};
    DEFER(decided_fini) struct decided d = {0};
    decide(t, &d);
    assert_int_equal(d.award.amounts_by_component.principal, 1000000);
    assert_int_equal(d.award.principal_not_due, 7000000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_examples_give_their_figures),
        cmocka_unit_test(a_later_repayment_pays_costs_first),
        cmocka_unit_test(a_fen_of_rounding_is_no_obstacle),
        cmocka_unit_test(there_is_no_sum_where_it_would_be_wrong),
        cmocka_unit_test(without_acceleration_only_due_instalments_count),
        cmocka_unit_test(a_later_acceleration_turns_penalty_into_interest),
        cmocka_unit_test(only_what_is_claimed_accrues),
        cmocka_unit_test(a_found_balance_replaces_the_books),
        cmocka_unit_test(notes_with_different_balance_days_say_why_they_have_no_sum),
        cmocka_unit_test(a_found_balance_pays_the_overdue_principal_first),
        cmocka_unit_test(each_rate_accrues_on_its_own_notes),
        cmocka_unit_test(a_released_defendant_is_less_than_claimed),
    };
    RUN_TESTS(tests);
}
