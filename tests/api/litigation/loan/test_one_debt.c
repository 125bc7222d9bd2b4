/* Over seeded random lives of a loan, every page, list, letter and application that states a debt
 * states the same one, and acts on the same stage. The loan's page is the reference, and is itself
 * compared with sums that the test keeps. */
#include "api/litigation/loan/loan_detail_json.h"
#include "api/litigation/progress/judgment_debt_view.h"
#include "api/litigation/suit/suit_view.h"
#include "api/people/customer_app_handlers.h"
#include "app/evidence/export_loan_records.h"
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/lists/suit_list_cache.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/filing/debt_shown_to_defendant.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/officer_answers.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/judged/print_recovered_payments.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/notice/debtor_letter_delivery_state.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/suit/person_index.h"
#include "app/record/loan_text_encryption.h"
#include "app/record/lookup_hash.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/json_text.h"
#include "store/litigation/loan_history_cache.h"

enum { LIVES = 12, STEPS_AFTER_DECISION = 5, STATEMENT_SIZE = 16384 };
enum outcome { JUDGED_IN_FULL, JUDGED_IN_PART, SETTLED, WITHDRAWN_UNPAID, PAID_IN_SUIT, OUTCOMES };
enum reader {
    BY_LIST,
    BY_TODAY,
    BY_SUIT,
    BY_COURSE,
    BY_LETTER,
    BY_PHONE,
    BY_PHONE_HOME,
    BY_MOTION,
    BY_STATEMENT,
    READERS
};

static unsigned lives_begun, compared[READERS];
static uint64_t stages_seen;

struct life {
    struct sued            *x;
    unsigned                seed;
    uint64_t                random;
    struct deadline_cache  *days;
    struct suit_list_cache *suits;
    struct date             day;
    char                    today[DATE_TEXT_SIZE];
    /* What the test itself knows. Sums are fen; `given` is 0 until the operative part is entered.
     */
    int64_t                 costs, paid, given, paid_since, recovered;
    bool                    is_pending, is_decided, is_cleared, is_sold;
    json_t                 *letter; /* the last one, as if it were still unsent */

    /* What the loan's page says today. */
    struct loan_facts    facts;
    struct loan_history *history;
    json_t              *page;
    const char          *total; /* "": it states no sum */
    enum suit_stage      stage;
};

#define EXPECT(l, condition)                                                                       \
    do {                                                                                           \
        if (!(condition))                                                                          \
            fail_msg("life %u on %s, %s owed: %s", (l)->seed, (l)->today, (l)->total, #condition); \
    } while (0)

static unsigned draw_below(struct life *l, unsigned limit)
{
    l->random = l->random * 6364136223846793005U + 1442695040888963407U;
    return (unsigned)(l->random >> 33) % limit;
}

static void go_to_day(struct life *l, struct date day)
{
    l->day = day;
    l->x->today = date_encode(day, l->today);
}

static void pass_days(struct life *l, unsigned days)
{
    go_to_day(l, date_of_days(date_to_days(l->day) + days));
}

static int64_t fen_of_text(const char *text)
{
    struct money sum;
    assert_ok(money_decode(bytes_str(text), &sum));
    return money_fen(sum);
}

static const char *text_in(const json_t *value, const char *path)
{
    const char *text = json_string_value(json_path_get(value, path));
    return text == NULL ? "" : text;
}

static void expect_same(struct life *l, enum reader who, const char *stated)
{
    if (strcmp(stated, l->total) != 0)
        fail_msg("life %u on %s: reader %d says '%s', the loan's page '%s'", l->seed, l->today,
                 (int)who, stated, l->total);
    compared[who] += stated[0] != 0;
}

/* --- the readers ------------------------------------------------------------------------------ */

static void forget_pages(struct life *l)
{
    loan_facts_fini(&l->facts);
    loan_history_free(&l->history);
    json_decref(l->page);
}

static void read_loan_page(struct life *l)
{
    struct sued       *x = l->x;
    struct case_status standing = {0};
    const char        *why;
    forget_pages(l);
    publish_all(x);
    assert_ok(loan_facts_read_with_unpublished_records(x->l.bank, x->l.db, true, BYTES_LIT("HT-1"),
                                                       &l->facts, &why));
    assert_ok(loan_history_read(&x->l, l->facts.matter_id, l->day, &l->history));
    l->page = loan_page_json(&x->l, &l->facts, &x->officer, l->day);
    l->total = text_in(l->page, "loan/owed/total");
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    if (x->suit.id != 0) assert_ok(suit_stage_read(&loaded, "S", l->history, l->day, &standing));
    l->stage = standing.stage;
    stages_seen |= UINT64_C(1) << l->stage;
}

/* The test's payments before a decision never reach the principal, so each day adds 15.00. A
 * decision adds at most 15.00 of interest and 18.90 of doubled interest a day. */
static void check_loan_page(struct life *l)
{
    const int64_t late = date_to_days(l->day) - date_to_days(day_of_text("2024-06-03"));
    const int64_t days = date_to_days(l->day) - date_to_days(day_of_text("2025-03-03"));
    const bool    is_unknown = l->is_sold || (l->is_decided && l->given == 0);
    EXPECT(l, (l->total[0] == 0) == is_unknown);
    EXPECT(l, (strcmp(text_in(l->page, "loan/progress/code"), "sold") == 0) == l->is_sold);
    if (is_unknown) return;
    const int64_t total = fen_of_text(l->total), least = l->given - l->paid_since;
    const json_t *part;
    int64_t       parts = 0;
    size_t        i;
    json_array_foreach(json_path_get(l->page, "loan/owed/parts"), i, part)
        parts += fen_of_text(json_member_str(part, "amount"));
    EXPECT(l, parts == total);
    if (l->is_cleared) EXPECT(l, total == 0);
    else if (l->is_decided) EXPECT(l, total >= least && total <= least + days * 3390);
    else EXPECT(l, total == 10094000 + late * 1500 - l->paid + (l->is_pending ? l->costs : 0));
    EXPECT(l, (l->stage == STAGE_PAID) == (l->is_decided && total == 0));
}

/* Stores the history as the look at loans does, which itself can only count for the real day. */
static void keep_history(struct life *l)
{
    const struct litigation_context *in = &l->x->l;
    DEFER(json_unref) json_t        *json = loan_history_encode(l->history);
    DEFER(buf_fini) struct buf       text = {0}, sealed = {0};
    const int64_t                    id = l->facts.matter_id;
    assert_ok(json_add_text(json, &text));
    assert_ok(
        loan_text_encrypt(in->bank, in->db, id, CACHED_HISTORY_ABOUT, buf_bytes(&text), &sealed));
    assert_ok(db_begin(in->db));
    assert_ok(cached_history_put(
        in->db,
        &(struct cached_loan_history){.loan_id = id, .encrypted_history = buf_bytes(&sealed)}));
    assert_ok(db_commit(in->db));
    assert_ok(list_summaries_rebuild_for_loan(in, id));
}

static enum gz_err check_duties(void *life, const struct loan_deadlines_view *loan)
{
    char text[MONEY_TEXT_SIZE];
    expect_same(life, BY_TODAY, loan->owed.is_known ? money_encode(loan->owed.sum, text) : "");
    return GZ_OK;
}

static void check_lists(struct life *l)
{
    DEFER(json_unref) json_t       *debts = NULL;
    DEFER(buf_fini) struct buf      text = {0};
    const struct permission_request all = {.act = ACT_SUIT_LIST};
    keep_history(l);
    assert_ok(deadline_cache_each_loan(l->days, NULL, l->day, check_duties, l));
    assert_ok(deadline_cache_debts_json(l->days, l->day, &debts));
    assert_ok(suit_list_cache_update_suit_stages(l->suits, l->days, l->day));
    assert_ok(suit_list_cache_write_json(l->suits, &all, debts, &text));
    DEFER(json_unref) json_t *list = json_loadb((const char *)text.p, text.n, 0, NULL);
    expect_same(l, BY_LIST, text_in(list, "suits/0/owed/total"));
    EXPECT(l,
           strcmp(text_in(list, "suits/0/progress/code"), suit_stage_wording(l->stage).code) == 0);
}

static void check_suit_page(struct life *l)
{
    struct sued                           *x = l->x;
    DEFER(suit_view_fini) struct suit_view v = {0};
    DEFER(buf_fini) struct buf             why = {0};
    DEFER(json_unref) json_t              *page = NULL, *course = NULL;
    const struct permission_request        all = {.act = ACT_SUIT_READ};
    assert_ok(suit_view_open(&x->l, &all, BYTES_LIT("S"), beijing_midnight(l->day), &v, &why));
    assert_ok(suit_view_prepare_page(&x->l, &x->officer, &v));
    assert_ok(suit_view_json(&x->l, &v, &page));
    expect_same(l, BY_SUIT, text_in(page, "owed/total"));
    EXPECT(l, strcmp(text_in(page, "progress/code"), suit_stage_wording(l->stage).code) == 0);
    EXPECT(l,
           json_equal(json_object_get(page, "progress"), json_path_get(l->page, "loan/progress")));
    if (!l->is_decided || l->is_sold) return;
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    DEFER(loaded_suit_fini) struct loaded_suit                     loaded =
        loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    assert_ok(judgment_debt_summary_read(&x->l, &loaded, l->history, l->day, &debt));
    course = judgment_debt_view_json(&debt);
    expect_same(l, BY_COURSE, text_in(course, "owed/total"));
}

static void check_letter_text(struct life *l, const json_t *letter)
{
    DEFER(buf_fini) struct buf sum = {0};
    const char                *text = text_in(letter, "rows/0/1");
    const bool                 has_sum = json_object_get(letter, "doubt") == NULL;
    EXPECT(l, (strstr(text, "将依法提起诉讼") != NULL) == (!l->is_pending && !l->is_decided));
    EXPECT(l, (strstr(text, "强制执行") != NULL) == l->is_decided);
    EXPECT(l, (strstr(text, "继续强制执行") != NULL) == (l->stage == STAGE_ENFORCING));
    EXPECT(l, (strstr(text, NUMBER) != NULL) == (l->is_pending || l->is_decided));
    EXPECT(l, (strstr(text, "合计") != NULL) == has_sum && strstr(text, "不详") == NULL);
    if (!has_sum) {
        EXPECT(l, l->total[0] == 0);
        return;
    }
    expect_same(l, BY_LETTER, json_member_str(letter, "amount"));
    assert_ok(money_add_grouped(money_of_fen(fen_of_text(l->total)), &sum));
    assert_ok(buf_add_byte(&sum, 0));
    assert_says(text, (const char *)sum.p);
    assert_says(text_in(letter, "rows/2/1"), (const char *)sum.p);
}

static void check_letters(struct life *l)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    assert_ok(letter_loan_data_load(&l->x->l, l->facts.matter, l->day, &loan));
    if (letter_needs_justification_from_staff(&loan)) loan.reason = "提醒按调解书还款";
    const bool is_refused = why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND) != NULL;
    EXPECT(l, is_refused == (l->is_sold || l->is_cleared));
    for (size_t i = 0; !is_refused && i < json_array_size(loan.parties); i++) {
        const struct letter_compose_request order = {i == 0 ? NOTICE_DEMAND : NOTICE_GUARANTOR,
                                                     json_array_get(loan.parties, i), "TZ-1", ""};
        json_decref(l->letter);
        assert_ok(letter_compose(&loan, &order, &l->letter));
        check_letter_text(l, l->letter);
        EXPECT(l, !letter_is_outdated(&l->facts, l->history, l->letter));
    }
}

/* The phone may say that it cannot tell a sum, but never another sum. */
static void check_phone(struct life *l)
{
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant served = {0};
    DEFER(json_unref) json_t                                            *debt = NULL;
    const struct person_viewing_suit who = {.id_number = BYTES_LIT(LIN), .today = l->day};
    assert_ok(
        find_suit_served_on_defendant(l->x->l.bank, l->x->l.db, l->facts.matter_id, &who, &served));
    const struct person_role_in_loan    me = {PERSON_BORROWER, .id_number = who.id_number};
    const struct loan_as_seen_by_debtor loan = {l->x->l.settings, &l->facts, &me, l->history,
                                                &served};
    assert_ok(defendant_debt_calculate_json(&l->x->l, &loan, &debt));
    const char *told = text_in(debt, "owed/today");
    if (told[0] != 0 || l->given > 0) expect_same(l, BY_PHONE, told);
}

/* Once the borrower has a decision, the row of his loan has its sum in place of the books'. */
static void check_phone_home(struct life *l)
{
    const struct litigation_context *in = &l->x->l;
    DEFER(json_unref) json_t        *home = NULL;
    struct page_call                 call = {.now = beijing_midnight(l->day)};
    uint8_t                          person[PERSON_HASH_SIZE];
    for (bool did = true; did;) assert_ok(person_index_update_next_loan(in->bank, in->db, &did));
    lookup_hash_person(in->bank, BYTES_LIT(LIN), person);
    text_to_hex((struct bytes){person, sizeof person}, call.who.name);
    assert_ok(customer_app_get_home_page(
        &(struct customer_app_request){in->bank, in->db, in->settings}, &call, &home));
    EXPECT(l, json_array_size(json_object_get(home, "loans")) == 1);
    EXPECT(l, (json_path_get(home, "loans/0/judged") != NULL) == l->is_decided);
    if (l->is_decided) expect_same(l, BY_PHONE_HOME, text_in(home, "loans/0/judged/owed"));
    const char *kind = text_in(home, "loans/0/pay/kind");
    if (strcmp(kind, "judged") == 0 || strcmp(kind, "whole") == 0)
        expect_same(l, BY_PHONE_HOME, text_in(home, "loans/0/pay/amount"));
}

/* The text of the printed 还款明细 without blanks and commas. */
static void read_statement(struct life *l, char text[STATEMENT_SIZE])
{
    const struct litigation_context                  *in = &l->x->l;
    const struct loan_to_print_recovered_payments_for loan = {in, l->facts.matter_id, l->day};
    const struct record_export_request                p = {in->bank,
                                                           in->db,
                                                           in->fonts,
                                                           &l->facts,
                                                           BYTES_LIT(PRINT_REPAYMENTS),
                                                           make_recovered_payments_section(&loan)};
    DEFER(buf_fini) struct buf                        pdf = {0}, why = {0};
    char      path[] = "/tmp/statement-XXXXXX", command[128];
    const int fd = mkstemp(path);
    assert_ok(records_export_pdf(&p, &pdf, &why));
    assert_int_equal(write(fd, pdf.p, pdf.n), (ssize_t)pdf.n);
    (void)close(fd);
    (void)snprintf(command, sizeof command, "pdftotext -layout %s - | tr -d ' ,\\n'", path);
    FILE *lines = popen(command, "r");
    assert_non_null(lines);
    text[fread(text, 1, STATEMENT_SIZE - 1, lines)] = 0;
    assert_int_equal(pclose(lines), 0);
    (void)unlink(path);
}

/* The sum that follows the label, or "". */
static const char *printed_sum(const char *text, const char *label, char sum[MONEY_TEXT_SIZE])
{
    const char *at = strstr(text, label);
    at = at == NULL ? "" : at + strlen(label);
    (void)snprintf(sum, MONEY_TEXT_SIZE, "%.*s", (int)strspn(at, "0123456789."), at);
    return sum;
}

static void check_statement(struct life *l)
{
    char text[STATEMENT_SIZE], sum[MONEY_TEXT_SIZE];
    read_statement(l, text);
    assert_says(text, "还款明细");
    EXPECT(l, (strstr(text, "回款合计") != NULL) == l->is_decided);
    if (!l->is_decided) return;
    EXPECT(l, fen_of_text(printed_sum(text, "回款合计", sum)) == l->paid + l->recovered);
    expect_same(l, BY_STATEMENT, printed_sum(text, "欠款合计", sum));
}

/* Both instalments of a settlement are due by the end of May. */
static void check_application(struct life *l)
{
    if (l->is_sold) return;
    const bool is_offered = try_compose(l->x, MOTION_ENFORCEMENT, "{}") == GZ_OK;
    EXPECT(l, is_offered == (l->stage == STAGE_ENFORCEABLE && l->given > 0));
    if (is_offered && strcmp(l->today, "2025-06-04") > 0)
        expect_same(l, BY_MOTION, text_at(l->x, "amount"));
}

static void check_all_readers(struct life *l)
{
    read_loan_page(l);
    check_loan_page(l);
    check_letters(l);
    if (l->x->suit.id == 0) return;
    check_lists(l);
    check_suit_page(l);
    check_phone(l);
    check_phone_home(l);
    check_statement(l);
    check_application(l);
}

/* --- what happens ----------------------------------------------------------------------------- */

static void expect_letter_overtaken(struct life *l)
{
    read_loan_page(l);
    EXPECT(l, letter_is_outdated(&l->facts, l->history, l->letter));
}

static void repay_interest(struct life *l)
{
    const unsigned yuan = 100 + draw_below(l, 200);
    record_on(l->x->loan, l->today, "loan.repayment",
              "'note_no':'JJ-1','principal':'0.00','interest':'%u.00','penalty':'0.00'", yuan);
    l->paid += yuan * 100;
    if (l->given > 0) l->paid_since += yuan * 100;
}

/* Sends the form as a page does: its offered values, except for what is typed. */
static void enter_step(struct life *l, enum gz_err (*step)(struct judgment_entry_request *),
                       const char  *typed)
{
    struct sued                    *x = l->x;
    const struct permission_request permit =
        account_build_permission_request(&x->officer, ACT_SUIT_ENTER);
    DEFER(json_unref) json_t                                      *said = json_of_quoted(typed);
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    DEFER(buf_fini) struct buf                                     why = {0};
    read_loan_page(l);
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    assert_ok(judgment_debt_summary_read(&x->l, &loaded, l->history, l->day, &debt));
    struct judgment_entry_request entering = {
        .by = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()},
        .suit = {.history = l->history,
                 .reference = "S",
                 .debt = &debt,
                 .today = l->day,
                 .bank = x->l.bank,
                 .db = x->l.db},
        .loan_id = x->suit.matter_id,
        .form = said,
        .why = &why};
    answer_officer_form(&entering, step, said);
    if (step(&entering) != GZ_OK) fail_msg("%s: %.*s", typed, (int)why.n, (const char *)why.p);
}

static void recover_money(struct life *l, int64_t amount_fen)
{
    char typed[128], sum[MONEY_TEXT_SIZE];
    (void)snprintf(typed, sizeof typed, "{'on':'%s','amount':'%s','way':'法院执行款'}", l->today,
                   money_encode(money_of_fen(amount_fen), sum));
    enter_step(l, enter_received_enforcement_money, typed);
    l->paid_since += amount_fen;
    l->recovered += amount_fen;
}

static void bring_suit(struct life *l)
{
    go_to_day(l, day_of_text("2025-03-03"));
    l->costs = draw_below(l, 2) * 800000;
    file_suit(l->x, l->costs == 0 ? "{}" : "{'costs':[{'name':'律师费','amount':'8000.00'}]}");
    court_accepts(l->x, "ordinary");
    court_enters(l->x, "served", "2025-03-07", ",'party':2");
    court_enters(l->x, "served", "2025-03-07", ",'party':3");
    l->is_pending = true;
    go_to_day(l, day_of_text("2025-03-13"));
    expect_letter_overtaken(l);
}

static void decide_suit(struct life *l, enum outcome outcome)
{
#define LESS "'principal':'80000','interest':'0','penalty':'0','compound':'0','costs':'0'"
    court_enters(l->x, "decision", "2025-04-01",
                 outcome == SETTLED ? ",'result':'mediation'" : ",'result':'judgment','days':10");
    court_enters(l->x, "decision_served", "2025-04-03", ",'party':1");
    court_enters(l->x, "decision_served", "2025-04-03", ",'party':2");
    court_enters(l->x, "decision_served", "2025-04-03", ",'party':3");
    l->is_decided = true;
    go_to_day(l, day_of_text("2025-04-05"));
    expect_letter_overtaken(l);
    check_all_readers(l);
    if (outcome == SETTLED)
        enter_step(l, enter_court_settlement,
                   "{" LESS ",'fee':'0','runs':'不再计息','delay':'照计',"
                   "'on_default':'只能执行到期的各期',"
                   "'instalments':'2025-04-30 30000\\n2025-05-30 50000'}");
    else
        enter_step(l, enter_judgment,
                   outcome == JUDGED_IN_PART ? "{" LESS ",'fee':'0','runs':'不再计息'}"
                                             : "{'fee':'0'}");
    /* The judgment in full is for the claim's sums, which do not allow for later payments. */
    l->given = outcome == JUDGED_IN_FULL ? 10503500 + l->costs : 8000000;
    l->paid_since = l->paid;
    expect_letter_overtaken(l);
}

static void live_after_decision(struct life *l)
{
    pass_days(l, 20 + draw_below(l, 40));
    read_loan_page(l);
    const unsigned event = draw_below(l, 10);
    if (l->is_cleared || l->is_sold) return;
    if (event < 2) repay_interest(l);
    else if (event < 4) recover_money(l, 100000 + draw_below(l, 1000000));
    else if (event == 4) {
        recover_money(l, fen_of_text(l->total));
        l->is_cleared = true;
    } else if (event == 5 && l->stage == STAGE_ENFORCEABLE) {
        court_enters(l->x, "enforcement", l->today, "");
    } else if (event == 6 || event == 7) {
        l->is_sold = event == 7;
        record_on(l->x->loan, l->today, "loan.status", "'status':'%s'",
                  l->is_sold ? "债权转让" : "核销");
    }
}

static void all_readers_agree_over_a_life(void **state)
{
    struct life        l = {.x = *state, .seed = ++lives_begun, .total = ""};
    const enum outcome outcome = l.seed % 8 < OUTCOMES ? l.seed % 8 : l.seed % 8 - OUTCOMES;
    l.random = l.seed;
    fixture_open_pool(&l.x->loan.b->f);
    assert_ok(deadline_cache_new(l.x->l.bank, &l.days));
    assert_ok(suit_list_cache_new(l.x->l.bank, &l.suits));
    go_to_day(&l, day_of_text("2024-07-01"));
    pass_days(&l, draw_below(&l, 200));
    check_all_readers(&l);
    bring_suit(&l);
    if (outcome == PAID_IN_SUIT) {
        record_repayment(l.x->loan, l.today, "100000.00", "5185.00", ",'balance':'0.00'");
        l.is_cleared = true;
    } else if (draw_below(&l, 2) == 0) repay_interest(&l);
    check_all_readers(&l);
    if (outcome == WITHDRAWN_UNPAID) {
        court_enters(l.x, "withdrawn", l.today, "");
        l.is_pending = false;
    }
    pass_days(&l, 1 + draw_below(&l, 10));
    check_all_readers(&l);
    if (outcome <= SETTLED) decide_suit(&l, outcome);
    for (int step = 0; l.is_decided && step <= STEPS_AFTER_DECISION; step++) {
        if (step > 0) live_after_decision(&l);
        check_all_readers(&l);
    }
    forget_pages(&l);
    json_decref(l.letter);
    suit_list_cache_free(&l.suits);
    deadline_cache_free(&l.days);
}

/* Guards the test itself: agreement means nothing if a reader never stated a sum. */
static void the_lives_reach_every_reader_and_stage(void **)
{
    static const enum suit_stage stages[] = {STAGE_JUDGED,    STAGE_SETTLEMENT, STAGE_ENFORCEABLE,
                                             STAGE_ENFORCING, STAGE_PAID,       STAGE_WITHDRAWN};
    for (size_t i = 0; i < READERS; i++)
        if (compared[i] < 3) fail_msg("reader %zu stated %u sums", i, compared[i]);
    for (size_t i = 0; i < COUNT_OF(stages); i++)
        if ((stages_seen >> stages[i] & 1) == 0) fail_msg("no life reached stage %d", stages[i]);
}

int main(int argc, char **argv)
{
    struct CMUnitTest tests[LIVES + 1] = {
        [LIVES] = cmocka_unit_test(the_lives_reach_every_reader_and_stage)};
    for (size_t i = 0; i < LIVES; i++)
        tests[i] = (struct CMUnitTest)SUED_TEST(all_readers_agree_over_a_life);
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fonts_close(&sued_fonts);
    return failed != 0;
}
