/* The standing of a loan's entries: the worked examples, and the property that a chain without one
 * counted entry, or without its last eight days, is never green. */
#include "litigation/loan/record_completeness_check.h"

#include <stdio.h>
#include <stdlib.h>

#include "check.h"

enum { LINKS_MAX = 400, MATTERS_SIZE = 128, REPAYMENT_AT = 27, LIVES = 150 };

#define HEAD   "HEADHEADHEADHEADHEADHE"
#define JOINED "JOINEDJOINEDJOINEDJOIN"
#define OTHER  "OTHEROTHEROTHEROTHEROT"

struct loan {
    size_t                      n, made_n;
    struct loan_record_at_court links[LINKS_MAX];
    char                        matters[LINKS_MAX][MATTERS_SIZE];
    struct date                 default_on;
};
static struct loan                      loan;
static struct loan_record_groups        matters;
static struct loan_records_completeness standing;

static struct date day_in_2026(int month, int day)
{
    return (struct date){2026, month, day};
}

static const struct loan_record_at_court *last_of(const char *matter)
{
    for (size_t i = loan.n; i > 0; i--)
        if (bytes_eq(loan.links[i - 1].group_handle, bytes_str(matter))) return &loan.links[i - 1];
    return NULL;
}

/* Adds a delivered entry that discloses all. */
static struct loan_record_at_court *add_link(const char *matter, enum loan_record_kind kind,
                                             struct date day)
{
    const struct loan_record_at_court *last = last_of(matter);
    char                               id[32];
    (void)snprintf(id, sizeof id, "entry %zu", loan.made_n++);
    struct entry e = {.id = bytes_str(id),
                      .org = BYTES_LIT("bank"),
                      .matter = bytes_str(matter),
                      .seq = last == NULL ? 1 : last->item.seq + 1,
                      .has_prev = last != NULL};
    if (last != NULL) e.prev = last->item.fingerprint;
    assert_true(loan.n < LINKS_MAX);
    loan.links[loan.n] = (struct loan_record_at_court){
        .item = set_item_of(&e, hash_of(SUITE_GM, e.id), BYTES_LIT("log"), loan.n),
        .group_handle = e.matter,
        .role = kind == LOAN_KINDS ? COURT_RECORD_OTHER : COURT_RECORD_AFFECTS_CLAIM,
        .kind = kind,
        .proven_on = day,
        .disclosed_field_mask = UINT64_MAX,
        .is_delivered = true};
    return &loan.links[loan.n++];
}

static struct loan_record_at_court *add_tally_to(const char *head, const char *named,
                                                 struct date day)
{
    DEFER(buf_fini) struct buf         text = {0};
    const struct loan_record_at_court *joined = last_of(named);
    struct loan_record_at_court       *tally = add_link(head, LOAN_KINDS, day);
    tally->role = COURT_RECORD_TALLY;
    if (joined == NULL) return tally;
    struct tally_line line = {.seq = joined->item.seq, .fingerprint = joined->item.fingerprint};
    memcpy(line.group_id, named, ENTRY_MATTER_SIZE);
    assert_ok(tally_line_append(&line, &text));
    tally->listed_groups = (struct bytes){memcpy(loan.matters[loan.n - 1], text.p, text.n), text.n};
    return tally;
}

static struct loan_record_at_court *add_tally(struct date day)
{
    return add_tally_to(HEAD, JOINED, day);
}

static void leave_out(size_t at)
{
    memmove(&loan.links[at], &loan.links[at + 1], (--loan.n - at) * sizeof *loan.links);
}

static void begin_loan(void)
{
    loan.n = 0;
    loan.default_on = day_in_2026(7, 2);
    add_link(HEAD, LOAN_KIND_CONTRACT, day_in_2026(1, 21))->is_evidence = true;
    while (loan.n < 20)
        add_link(HEAD, loan.n < 12 ? LOAN_KIND_PLAN : LOAN_KINDS, day_in_2026(1, 21));
}

/* 36 entries, of which number 28 is the repayment of 08-10. */
static void make_example(void)
{
    static const int days[] = {702, 709, 710, 717, 724, 731, 807, 810,
                               817, 824, 831, 907, 914, 921, 928, 1001};
    begin_loan();
    for (size_t i = 0; i < COUNT_OF(days); i++) {
        const struct date day = day_in_2026(days[i] / 100, days[i] % 100);
        if (days[i] == 710) add_link(HEAD, LOAN_KIND_NOTICE, day);
        else if (days[i] == 810) add_link(HEAD, LOAN_KIND_REPAYMENT, day);
        else add_tally(day);
    }
}

static enum loan_records_completeness_verdict result_on(struct date day)
{
    const struct completeness_check_input q = {loan.n, loan.links, loan.default_on, day};
    assert_ok(record_completeness_check(&q, &matters, &standing));
    return standing.verdict;
}

static void assert_standing(struct date day, enum loan_records_completeness_verdict result,
                            const char *words)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_int_equal(result_on(day), result);
    assert_ok(loan_records_completeness_append_text(&standing, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal(text.p, words);
}

static void assert_only_period(struct date from, struct date to, int days)
{
    assert_false(loan_records_are_proved_complete(&standing));
    assert_int_equal(standing.periods_n, 1);
    assert_int_equal(date_to_days(standing.periods_without_records[0].from), date_to_days(from));
    assert_int_equal(date_to_days(standing.periods_without_records[0].to), date_to_days(to));
    assert_int_equal(standing.periods_without_records[0].length_days, days);
}

/* --- examples --------------------------------------------------------------------------------- */

static void all_entries_are_whole_for_eight_days(void **)
{
    make_example();
    assert_standing(day_in_2026(10, 9), CHAIN_COMPLETE, "截至2026年10月1日记录连续，共36条");
    assert_true(loan_records_are_proved_complete(&standing));
    assert_int_equal(standing.non_claim_entries_n, 22);
    assert_int_equal(matters.all[0].delivered_until_seq, 36);
    assert_standing(day_in_2026(10, 10), CHAIN_STALE, "记录截至2026年10月1日，此后未更新");
}

static void evidence_alone_is_no_delivery(void **)
{
    make_example();
    for (size_t i = 0; i < loan.n; i++) loan.links[i].is_delivered = false;
    assert_standing(day_in_2026(10, 1), CHAIN_NONE, "原告未提交全部记录");
}

static void a_missing_number_or_tally_is_a_gap(void **)
{
    make_example();
    leave_out(REPAYMENT_AT);
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少第28条记录");
    assert_int_equal(matters.all[0].delivered_until_seq, 27);
    leave_out(4);
    leave_out(4);
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少第5至6、28条记录");
    make_example();
    for (size_t i = 1; i <= 12; i++) leave_out(i);
    assert_standing(day_in_2026(10, 1), CHAIN_GAP,
                    "缺少第2、4、6、8、10、12、14、16、18、20条等12条记录");
    begin_loan();
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少清点记录");
}

static void a_closed_field_is_withheld(void **)
{
    make_example();
    loan.links[15].disclosed_field_mask = 0;
    loan.links[REPAYMENT_AT].disclosed_field_mask = loan_kinds[LOAN_KIND_REPAYMENT].required_fields;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    loan.links[REPAYMENT_AT].disclosed_field_mask = 0;
    assert_standing(day_in_2026(10, 1), CHAIN_WITHHELD, "第28条记录未披露内容");
    make_example();
    loan.links[35].hides_listed_groups = true;
    assert_standing(day_in_2026(10, 1), CHAIN_WITHHELD, "第36条记录未披露内容");
}

static void a_correction_must_be_delivered_and_shown(void **)
{
    make_example();
    loan.links[15].has_undelivered_correction = true;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    loan.links[REPAYMENT_AT].has_undelivered_correction = true;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_STALE);
    make_example();
    struct loan_record_at_court *correction =
        add_link(HEAD, LOAN_KIND_CORRECTION, day_in_2026(10, 1));
    correction->disclosed_field_mask = loan_kinds[LOAN_KIND_CORRECTION].required_fields;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    correction->must_disclose_new_value = true;
    assert_standing(day_in_2026(10, 1), CHAIN_WITHHELD, "第37条记录未披露内容");
}

static void a_replaced_repayment_leaves_a_period_until_it_is_shown(void **)
{
    make_example();
    struct loan_record_at_court real = loan.links[REPAYMENT_AT];
    loan.n = REPAYMENT_AT;
    add_tally(day_in_2026(10, 1));
    assert_standing(day_in_2026(10, 1), CHAIN_COMPLETE, "截至2026年10月1日记录连续，共28条");
    assert_only_period(day_in_2026(8, 7), day_in_2026(10, 1), 55);
    real.is_delivered = false;
    real.is_evidence = true;
    loan.links[loan.n++] = loan.links[REPAYMENT_AT];
    loan.links[REPAYMENT_AT] = real;
    assert_standing(day_in_2026(10, 1), CHAIN_CONTRADICTED, "记录相互矛盾");
}

static void a_default_before_the_upgrade_is_uncovered(void **)
{
    begin_loan();
    add_link(HEAD, LOAN_KIND_NOTICE, day_in_2026(7, 10));
    add_tally(day_in_2026(10, 1));
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    assert_only_period(day_in_2026(7, 10), day_in_2026(10, 1), 83);
    loan.default_on = (struct date){0};
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    assert_int_equal(standing.periods_n, 2);
}

static void a_joined_matter_has_its_own_numbers(void **)
{
    make_example();
    for (int i = 0; i < 3; i++) add_link(JOINED, LOAN_KIND_PLAN, day_in_2026(10, 1));
    add_tally(day_in_2026(10, 1));
    assert_standing(day_in_2026(10, 1), CHAIN_COMPLETE, "截至2026年10月1日记录连续，共40条");
    const struct loan_record_at_court tally = loan.links[39];
    loan.n = 38;
    loan.links[loan.n++] = tally;
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少并入的第1组第3条记录");
    add_link(JOINED, LOAN_KINDS, day_in_2026(10, 1)); /* not the entry that the tally names */
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少并入的第1组第3条记录");
}

static void only_evidence_and_tallies_make_a_matter_belong(void **)
{
    make_example();
    struct loan_record_at_court *second = add_link(OTHER, LOAN_KIND_REPAYMENT, day_in_2026(10, 1));
    assert_standing(day_in_2026(10, 1), CHAIN_COMPLETE, "截至2026年10月1日记录连续，共36条");
    assert_false(loan_record_groups_contain(&matters, BYTES_LIT(OTHER)));
    second->is_evidence = true;
    assert_standing(day_in_2026(10, 1), CHAIN_GAP, "缺少清点记录");
    loan.links[0].is_evidence = false;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_NONE);
    assert_int_equal(matters.n, 0);
}

/* --- a dishonest bank ------------------------------------------------------------------------- */

/* The bank drops a joined matter's last entry, which the tally of 07-09 has named. */
static void an_older_tally_counts_however_it_is_shown(void **)
{
    begin_loan();
    add_link(JOINED, LOAN_KIND_PLAN, day_in_2026(1, 21));
    add_tally(day_in_2026(7, 2));
    add_link(JOINED, LOAN_KIND_REPAYMENT, day_in_2026(7, 5));
    add_tally(day_in_2026(7, 9));
    leave_out(22);
    struct loan_record_at_court *naming = &loan.links[22];
    add_link(HEAD, LOAN_KINDS, day_in_2026(7, 10));
    add_tally(day_in_2026(7, 16));
    assert_standing(day_in_2026(7, 16), CHAIN_GAP, "缺少并入的第1组第2条记录");
    naming->is_delivered = false;
    naming->is_evidence = true;
    assert_standing(day_in_2026(7, 16), CHAIN_GAP, "缺少并入的第1组第2条记录");
    naming->listed_groups = (struct bytes){0};
    naming->hides_listed_groups = true;
    assert_standing(day_in_2026(7, 16), CHAIN_WITHHELD, "第22条记录未披露内容");
}

static void add_busy_matter(void)
{
    for (int64_t day = date_to_days(day_in_2026(7, 2)); day < date_to_days(day_in_2026(10, 1));
         day += 7)
        add_link(OTHER, LOAN_KINDS, date_of_days(day));
}

static void a_busy_matter_of_something_else_covers_no_period(void **)
{
    begin_loan();
    add_busy_matter();
    add_tally_to(OTHER, HEAD, day_in_2026(10, 1));
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    assert_only_period(day_in_2026(7, 2), day_in_2026(10, 1), 91);
    loan.default_on = (struct date){0};
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    assert_only_period(day_in_2026(1, 21), day_in_2026(10, 1), 253);
}

static void nor_does_it_once_the_contract_is_recorded_in_it_again(void **)
{
    begin_loan();
    loan.n = 0;
    add_busy_matter();
    add_tally_to(OTHER, HEAD, day_in_2026(10, 1));
    add_link(OTHER, LOAN_KIND_CONTRACT, day_in_2026(10, 1))->is_evidence = true;
    assert_int_equal(result_on(day_in_2026(10, 1)), CHAIN_COMPLETE);
    assert_only_period(day_in_2026(7, 2), day_in_2026(10, 1), 91);
}

static void only_tallies_cover_a_joined_matter(void **)
{
    begin_loan();
    add_link(JOINED, LOAN_KIND_DRAWDOWN, day_in_2026(1, 21))->is_evidence = true;
    add_tally(day_in_2026(7, 2));
    add_tally(day_in_2026(7, 8));
    assert_int_equal(result_on(day_in_2026(7, 8)), CHAIN_COMPLETE);
    assert_true(loan_records_are_proved_complete(&standing));
    add_link(HEAD, LOAN_KIND_NOTICE, day_in_2026(7, 14));
    add_tally_to(HEAD, OTHER, day_in_2026(7, 15));
    add_tally(day_in_2026(7, 20));
    assert_int_equal(result_on(day_in_2026(7, 20)), CHAIN_COMPLETE);
    assert_only_period(day_in_2026(7, 8), day_in_2026(7, 20), 12);
}

static void a_matter_beyond_the_limit_is_not_lost(void **)
{
    static char                handles[CHAIN_MATTERS_MAX][ENTRY_MATTER_SIZE + 1];
    DEFER(buf_fini) struct buf named = {0};
    begin_loan();
    add_link(JOINED, LOAN_KIND_REPAYMENT, day_in_2026(7, 1));
    add_tally(day_in_2026(7, 2));
    leave_out(20);
    for (size_t i = 1; i < CHAIN_MATTERS_MAX; i++) {
        struct tally_line line = {.seq = 1};
        (void)snprintf(handles[i], sizeof handles[i], "%022zu", i);
        struct loan_record_at_court *filler =
            add_link(handles[i], LOAN_KIND_NOTICE, day_in_2026(7, 3));
        filler->is_evidence = true;
        line.fingerprint = filler->item.fingerprint;
        memcpy(line.group_id, handles[i], ENTRY_MATTER_SIZE);
        assert_ok(tally_line_append(&line, &named));
    }
    add_tally(day_in_2026(7, 3))->listed_groups = buf_bytes(&named);
    assert_int_equal(result_on(day_in_2026(7, 3)), CHAIN_GAP);
}

/* --- the property ----------------------------------------------------------------------------- */

/* An honest bank's chain from the default until the returned day of the delivery. */
static struct date make_life(unsigned *seed)
{
    const int64_t first = date_to_days(day_in_2026(7, 2)), last = first + 10 + rand_r(seed) % 120;
    begin_loan();
    for (int i = rand_r(seed) % 4; i > 0; i--)
        add_link(JOINED, LOAN_KIND_REPAYMENT, day_in_2026(1, 21));
    for (int64_t day = first; day < last; day++) {
        const enum loan_record_kind kind = (enum loan_record_kind)(rand_r(seed) % (LOAN_KINDS + 1));
        if (day == first || day - date_to_days(last_of(HEAD)->proven_on) >= 5 ||
            (last_of(JOINED) != NULL && (day - first) % 5 == 0))
            add_tally(date_of_days(day));
        if (rand_r(seed) % 6 == 0) add_link(HEAD, kind, date_of_days(day));
    }
    add_tally(date_of_days(last));
    return date_of_days(last);
}

static void assert_green(bool is_green, struct date today, unsigned seed, size_t at)
{
    (void)result_on(today);
    if (loan_records_are_proved_complete(&standing) != is_green)
        fail_msg("SEED=%u, entry %zu", seed, at);
}

static void no_omission_is_green(void **)
{
    static struct loan honest;
    const char        *given = getenv("SEED");
    const unsigned     first = given == NULL ? 1 : (unsigned)strtoul(given, NULL, 10);
    for (unsigned seed = first; seed < first + LIVES; seed++) {
        const struct date today = make_life(&(unsigned){seed});
        assert_green(true, today, seed, 0);
        honest = loan;
        for (size_t at = 0; at < honest.n; at++) {
            const struct loan_record_at_court *l = &honest.links[at];
            loan = honest;
            leave_out(at);
            if (l->role == COURT_RECORD_AFFECTS_CLAIM) assert_green(false, today, seed, at);
            if (date_to_days(today) - date_to_days(l->proven_on) <= CHAIN_QUIET_DAYS_MAX) continue;
            loan = honest;
            loan.n = at;
            assert_green(false, today, seed, at);
            add_tally(today); /* the bank continues from what is left */
            assert_green(false, today, seed, at);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_entries_are_whole_for_eight_days),
        cmocka_unit_test(evidence_alone_is_no_delivery),
        cmocka_unit_test(a_missing_number_or_tally_is_a_gap),
        cmocka_unit_test(a_closed_field_is_withheld),
        cmocka_unit_test(a_correction_must_be_delivered_and_shown),
        cmocka_unit_test(a_replaced_repayment_leaves_a_period_until_it_is_shown),
        cmocka_unit_test(a_default_before_the_upgrade_is_uncovered),
        cmocka_unit_test(a_joined_matter_has_its_own_numbers),
        cmocka_unit_test(only_evidence_and_tallies_make_a_matter_belong),
        cmocka_unit_test(an_older_tally_counts_however_it_is_shown),
        cmocka_unit_test(a_busy_matter_of_something_else_covers_no_period),
        cmocka_unit_test(nor_does_it_once_the_contract_is_recorded_in_it_again),
        cmocka_unit_test(only_tallies_cover_a_joined_matter),
        cmocka_unit_test(a_matter_beyond_the_limit_is_not_lost),
        cmocka_unit_test(no_omission_is_green),
    };
    RUN_TESTS(tests);
}
