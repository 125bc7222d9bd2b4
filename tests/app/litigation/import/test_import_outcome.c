/* A preview says what the lists will say, and how the records compare with the balance. */
#include <sys/resource.h>
#include <unistd.h>

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/import/import_desk.h"
#include "app/litigation/import/import_fixture.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "base/beijing.h"
#include "base/words.h"
#include "host/json_type_conversions.h"
#include "litigation/loan/balance_cause.h"
#include "never_says.h"
#include "store/litigation/loan_change_feed.h"

#define SUIT IMPORTED_SUIT_FRONT "1-0002"

static void item_fini(struct import_item *item)
{
    pool_fini(&item->pool);
}

static struct import_item calculate_outcome(struct sued *x, const struct import_records *list)
{
    struct import_item item = {0};
    if (list->faults.n > 0) fail_msg("%s: %s", list->faults.all->field, list->faults.all->hint);
    assert_ok(import_outcome_calculate(&x->l, list, &item));
    return item;
}

static bool has_sentence_with(struct import_sentences list, const char *words)
{
    POOL_EACH(sentence, list)
        if (strstr(*sentence, words) != NULL) return true;
    return false;
}

static void assert_sum(struct import_sum sum, int64_t amount)
{
    assert_true(sum.is_known);
    assert_int_equal(money_fen(sum.amount), amount);
}

struct listed_loan {
    struct sued *x;
    json_t      *row, *detail;
};

static enum gz_err keep_if_imported(void *ctx, const struct cached_list_entry *entry)
{
    struct listed_loan       *found = ctx;
    DEFER(json_unref) json_t *row = NULL, *detail = NULL;
    TRY(list_summary_decrypt(found->x->l.bank, found->x->l.db, entry, &row, &detail));
    if (!json_member_is(row, "contract_no", "HT-2")) return GZ_OK;
    found->row = json_incref(row);
    found->detail = json_incref(detail);
    return GZ_OK;
}

/* Writes the list, and compares the list of loans in default with the preview. */
static void assert_listed_as_previewed(struct sued *x, struct import_records *list)
{
    DEFER(item_fini) struct import_item item = calculate_outcome(x, list);
    struct listed_loan                  found = {.x = x};
    size_t                              stops_n = 0;
    write_list(x, list);
    publish_all(x);
    assert_ok(for_each_unsued_loan_in_default(&x->l, keep_if_imported, &found));
    DEFER(json_unref) json_t *row = found.row, *detail = found.detail;
    assert_non_null(row);
    assert_sum(item.debt_today, money_fen(json_member_money(row, "total")));
    assert_int_equal(date_to_days(item.deadline_on),
                     date_to_days(json_member_date(json_object_get(row, "expiry"), "on")));
    DEFER(json_unref) json_t *titles = json_object();
    JSON_EACH(finding, json_object_get(detail, "findings")) {
        const char *title = json_member_str(
            finding, json_member_is(finding, "code", "missing") ? "reason" : "title");
        if (!json_member_is(finding, "grade", "stop")) continue;
        if (!has_sentence_with(item.stops, title)) fail_msg("not previewed: %s", title);
        stops_n += json_object_get(titles, title) == NULL;
        json_object_set_new(titles, title, json_true());
    }
    assert_int_equal(stops_n, item.stops.n);
}

static bool reports_difference(const struct import_item *item)
{
    for (enum balance_cause c = BALANCE_AGREES + 1; c <= BALANCE_UNEXPLAINED; c++)
        if (has_sentence_with(item->notices, balance_cause_advice(c))) return true;
    return false;
}

static bool starts_from_balance(const struct import_item *item)
{
    return has_sentence_with(item->notices, "从账面余额起算");
}

static void a_preview_records_nothing_and_equals_the_list(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records list = start_list(x);
    int64_t                                          before = 0, after = 0;
    plan_whole_loan(&list, NOTE);
    assert_ok(newest_record_id_get(x->l.db, &before));
    DEFER(item_fini) struct import_item item = calculate_outcome(x, &list);
    assert_ok(newest_record_id_get(x->l.db, &after));
    assert_int_equal(before, after);
    assert_sum(item.bank_balance, 10352000);
    assert_sum(item.debt_on_balance_day, 10352000);
    assert_int_equal(date_to_days(item.balance_on), date_to_days(day_of_text("2024-12-31")));
    assert_string_equal(item.deadline_label, "诉讼时效");
    assert_false(has_sentence_with(item.stops, "余额") || has_sentence_with(item.stops, "欠息") ||
                 reports_difference(&item));
    assert_listed_as_previewed(x, &list);
}

static void a_planned_scan_counts_as_evidence(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records with = start_list(x), without = start_list(x);
    assert_ok(json_path_set(x->settings, "texts/0/contract/place", json_string("云汀市")));
    plan_whole_loan(&with, NOTE);
    plan_contract(&without, NULL);
    plan_borrower(&without, (struct bytes){0});
    plan_note(&without, NOTE);
    plan_interest_paid(&without, NOTE);
    plan_balance(&without, NOTE, "2024-12-31", "100000.00", "3520.00");
    DEFER(item_fini) struct import_item whole = calculate_outcome(x, &with),
                                        lacking = calculate_outcome(x, &without);
    assert_int_equal(whole.stops.n, 0);
    assert_int_equal(lacking.stops.n, 1);
    assert_listed_as_previewed(x, &without);
}

static void the_balance_counts_until_the_repayments_are_imported(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records list = start_list(x);
    plan_contract(&list, NULL);
    plan_borrower(&list, text_pdf_receipt());
    plan_note(&list, NOTE);
    plan_balance(&list, NOTE, "2024-12-31", "100000.00", "3520.00");
    DEFER(item_fini) struct import_item first = calculate_outcome(x, &list);
    assert_true(starts_from_balance(&first));
    assert_false(has_sentence_with(first.stops, "欠息") || reports_difference(&first));
    assert_listed_as_previewed(x, &list);

    plan_interest_paid(&list, NOTE);
    DEFER(item_fini) struct import_item second = calculate_outcome(x, &list);
    assert_false(has_sentence_with(second.stops, "欠息") || starts_from_balance(&second));
    assert_listed_as_previewed(x, &list);
}

static void the_newest_balance_counts_and_can_be_corrected(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records list = start_list(x);
    DEFER(loan_facts_fini) struct loan_facts         stored = {0};
    const char                                      *why;
    plan_whole_loan(&list, NOTE);
    write_list(x, &list);
    plan_balance(&list, NOTE, "2025-01-10", "90000.00", "3670.00");
    plan_balance(&list, NOTE, "2024-11-30", "100000.00", "3055.00");
    DEFER(item_fini) struct import_item lower = calculate_outcome(x, &list);
    assert_true(starts_from_balance(&lower) && has_sentence_with(lower.notices, "相差较大"));
    NEVER_SAYS("即与账面余额相符",
               assert_false(has_sentence_with(lower.notices, "即与账面余额相符")));

    write_list(x, &list);

    assert_ok(import_records_read_facts(&list, x->l.db, &stored, &why));
    const struct voucher_record *wrong = &stored.rows.records[stored.rows.records_n - 2];
    assert_ok(import_records_correct(
        &list, &(struct import_correction){wrong, "balance", "100000.00", .reason = "台账更正"}));
    DEFER(item_fini) struct import_item mended = calculate_outcome(x, &list);
    assert_sum(mended.bank_balance, 10367000);
    assert_sum(mended.debt_on_balance_day, 10367000);
    assert_false(starts_from_balance(&mended));
    assert_listed_as_previewed(x, &list);
}

static void a_difference_gets_its_likely_cause(void **state)
{
    static const struct {
        const char        *unknown_term, *interest;
        bool               is_on_books;
        enum balance_cause cause;
    } cases[] = {{"purpose", "3505.00", false, BALANCE_NOT_YET_DUE},
                 {"rest_days", "3520.00", false, BALANCE_REST_DAYS},
                 {"compound_rule", "3520.00", false, BALANCE_SIMPLE_INTEREST},
                 {"purpose", "3540.00", false, BALANCE_UNEXPLAINED},
                 {"purpose", "9000.00", true, BALANCE_AGREES},
                 {"purpose", "1000.00", true, BALANCE_AGREES},
                 {"purpose", "310.00", false, BALANCE_AGREES}}; /* without penalty interest */
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(import_records_fini) struct import_records list = start_list(*state);
        plan_contract(&list, IMPORT_FIELDS(cases[i].unknown_term, ""));
        plan_note(&list, NOTE);
        plan_interest_paid(&list, NOTE);
        plan_balance(&list, NOTE, "2024-12-31", "100000.00", cases[i].interest);
        DEFER(item_fini) struct import_item item = calculate_outcome(*state, &list);
        if (cases[i].cause == BALANCE_AGREES) assert_false(reports_difference(&item));
        else if (!has_sentence_with(item.notices, balance_cause_advice(cases[i].cause)))
            fail_msg("case %zu", i);
        assert_int_equal(starts_from_balance(&item), cases[i].is_on_books);
    }
}

static void books_may_differ_by_two_terms_at_once(void **state)
{
    DEFER(import_records_fini) struct import_records list = start_list(*state);
    plan_contract(&list, IMPORT_FIELDS("rest_days", "", "compound_rule", ""));
    plan_note(&list, NOTE);
    plan_interest_paid(&list, NOTE);
    plan_balance(&list, NOTE, "2024-09-30", "100000.00", "2140.00");
    DEFER(item_fini) struct import_item item = calculate_outcome(*state, &list);
    assert_true(has_sentence_with(item.notices, "“不计收复利”且“还款日遇休息日不顺延”"));
}

/* Nothing was paid: 920.00 of interest, 3,210.00 of penalty interest, and compound interest at
 * 5.4 % of 12.79, 11.03 and 9.95 on the three instalments. */
static void books_may_compound_at_the_penalty_rate(void **state)
{
    static const char *const rules[] = {"", "按罚息利率计收"};
    for (size_t i = 0; i < COUNT_OF(rules); i++) {
        DEFER(import_records_fini) struct import_records list = start_list(*state);
        plan_contract(&list, IMPORT_FIELDS("compound_rule", rules[i]));
        plan_note(&list, NOTE);
        plan_balance(&list, NOTE, "2024-12-31", "100000.00", "4163.77");
        DEFER(item_fini) struct import_item item = calculate_outcome(*state, &list);
        assert_int_equal(has_sentence_with(item.notices, "“按罚息利率计收”"), i == 0);
        assert_sum(item.debt_on_balance_day, i == 0 ? 10416235 : 10416377);
    }
}

static void a_note_without_a_plan_is_told_of_the_interest_day(void **state)
{
    DEFER(import_records_fini) struct import_records list = start_list(*state);
    plan_contract(&list, NULL);
    plan_borrower(&list, text_pdf_receipt());
    PLAN_RECORD(&list, "loan.drawdown", "note_no", NOTE, "amount", "100000.00", "rate", "3.6",
                "term.end", "2024-06-01", "occurred_on", "2024-03-01");
    DEFER(item_fini) struct import_item item = calculate_outcome(*state, &list);
    assert_true(has_sentence_with(item.stops, "缺少还款计划"));
    assert_true(has_sentence_with(item.notices, "“付息日”"));
}

static void a_refused_value_names_its_place_and_is_not_written(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records list = start_list(x);
    int64_t                                          loan_id = 0;
    assert_ok(import_records_add(
        &list, &(struct import_record){"loan.drawdown", IMPORT_FIELDS("rate", "高"), .place = x}));
    assert_int_equal(list.faults.n, 1);
    assert_ptr_equal(list.faults.all->place, x);
    assert_string_equal(list.faults.all->label, "年利率");
    assert_int_equal(import_records_write(&list, x->l.db, clock_now(), &loan_id), GZ_CONFLICT);
}

static void a_case_owes_its_balance_as_previewed(void **state)
{
    struct sued                                     *x = *state;
    DEFER(import_records_fini) struct import_records list = start_list(x);
    PLAN_RECORD(&list, LEDGER_KIND, "borrower.name", "林晓岚", "parties",
                "[{\"role\":\"borrower\",\"kind\":\"person\",\"name\":\"林晓岚\"}]");
    PLAN_RECORD(&list, "case.event", "event", "filed", "title", "起诉", "suit", SUIT, "occurred_at",
                "2024-07-01 00:00:00", "reason", "台账导入", "court", COURT, "parties", "林晓岚");
    DEFER(item_fini) struct import_item unknown = calculate_outcome(x, &list);
    assert_false(unknown.debt_today.is_known);
    assert_true(has_sentence_with(unknown.stops, "欠款不详"));

    PLAN_RECORD(&list, "case.judgment", "event", "balance", "title", "余额核定", "suit", SUIT,
                "day", "2024-12-31", "principal", "100000.00", "interest", "500.00", "runs",
                confirmed_balance_interest_labels[RESTART_AT_NAMED_RATE], "rate_text", "年利率3.6%",
                "compound_rate", BALANCE_NO_COMPOUND, "reason", "依据本行案件台账");
    PLAN_RECORD(&list, "case.judgment", "event", "balance_approved", "title", "批准余额核定",
                "suit", SUIT, "about", import_previous_record, "collected_by", "feng");
    DEFER(item_fini) struct import_item item = {.balance_on = day_of_text("2024-12-31")};
    assert_ok(import_outcome_calculate(&x->l, &list, &item));
    assert_sum(item.debt_on_balance_day, 10050000);
    assert_true(money_fen(item.debt_today.amount) > 10050000);
    write_list(x, &list);
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct loan_debt                              debt;
    assert_ok(loan_history_read(&x->l, id_of_loan((struct test_loan){x->loan.b, "HT-2"}),
                                date_in_beijing(list.now), &h));
    assert_ok(loan_debt_on_day(h, (struct debt_suit_and_party_filter){0}, h->day, &debt));
    assert_sum(item.debt_today, debt.sums.total);
}

/* A sanitizer has reserved terabytes, and would end the program when memory runs out. */
static void a_sheet_that_exhausts_the_memory_is_told_so(void **state)
{
    enum { MB = 1024 * 1024 };
    struct sued                                   *x = *state;
    DEFER(buf_fini) struct buf                     sheet = {0}, why = {0};
    DEFER(import_bundle_fini) struct import_bundle bundle = {0};
    DEFER(import_desk_free) struct import_desk    *desk = NULL;
    DEFER(json_unref) json_t                      *choices = json_object();
    struct rlimit                                  usual;
    assert_ok(buf_add_str(&sheet, "合同编号,借款人,法院,案号\n"));
    for (int n = 1; n <= 100000; n++)
        assert_ok(buf_addf(&sheet, "AJ-%d,石青禾," COURT ",(2024)鲁9902民初%d号\n", n, n));
    const struct bundled_file file = {BUNDLED_SHEET, "台账.csv", .content = buf_bytes(&sheet)};
    const struct draft_order  order = {x->officer.id, x->officer, .choices = choices};
    assert_ok(import_bundle_add(&bundle, file, &why));
    assert_ok(import_desk_new(&desk));
    DEFER(import_desk_release) struct import_draft *draft = NULL;
    assert_ok(import_desk_hold_own(desk, &order, &bundle, &draft));

    char  text[64];
    FILE *statm = fopen("/proc/self/statm", "r");
    assert_true(statm != NULL && fgets(text, sizeof text, statm) != NULL && fclose(statm) == 0);
    const rlim_t in_use = strtoull(text, NULL, 10) * (rlim_t)sysconf(_SC_PAGESIZE);
    if (in_use > (rlim_t)MB * MB) skip();
    assert_int_equal(getrlimit(RLIMIT_AS, &usual), 0);
    assert_int_equal(setrlimit(RLIMIT_AS, &(struct rlimit){in_use + MB, usual.rlim_max}), 0);
    const enum gz_err e = import_desk_work_now(draft, &x->l, &why);
    assert_int_equal(setrlimit(RLIMIT_AS, &usual), 0);
    assert_int_equal(e, GZ_MEMORY);
    assert_true(words_any_in(buf_bytes(&why), WORDS("内存不足")));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_preview_records_nothing_and_equals_the_list),
        SUED_TEST(a_planned_scan_counts_as_evidence),
        SUED_TEST(the_balance_counts_until_the_repayments_are_imported),
        SUED_TEST(the_newest_balance_counts_and_can_be_corrected),
        SUED_TEST(a_difference_gets_its_likely_cause),
        SUED_TEST(books_may_differ_by_two_terms_at_once),
        SUED_TEST(books_may_compound_at_the_penalty_rate),
        SUED_TEST(a_note_without_a_plan_is_told_of_the_interest_day),
        SUED_TEST(a_refused_value_names_its_place_and_is_not_written),
        SUED_TEST(a_sheet_that_exhausts_the_memory_is_told_so),
        SUED_TEST(a_case_owes_its_balance_as_previewed)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
