/* What a clerk enters on a loan's page: a repayment as one sum, and a sale or a write-off, which
 * needs a second person. The loan is that of cosigned_suit.h. */
#include "api/litigation/record_edit_actions.h"

#include "api/litigation/loan/loan_detail_json.h"
#include "api/litigation/loan/record_field_labels.h"
#include "api/litigation/progress/deadline_view.h"
#include "app/litigation/lists/todo_list.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/draft/suit_fact_provenance.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "base/beijing.h"
#include "store/litigation/rights_waiver_request.h"

#define UNSPLIT   "'what':'loan.repayment','note_no':'JJ-1','occurred_at':'2024-07-03',"
#define REPAYMENT UNSPLIT "'split':'按合同顺序',"
#define STATUS    "'act':'add','what':'loan.status','occurred_at':'2025-03-10',"
#define SALE      "{" STATUS "'status':'债权转让','buyer':'青山资产公司'}"

static char last_record[ENTRY_ID_SIZE + 1];

static void keep_words(struct sued *x, struct bytes words)
{
    (void)snprintf(x->why, sizeof x->why, "%.*s", (int)words.n,
                   words.n == 0 ? "" : (const char *)words.p);
}

static struct loan_facts read_facts(struct sued *x)
{
    struct loan_facts f = {0};
    const char       *why;
    assert_ok(loan_facts_read_with_unpublished_records(x->l.bank, x->l.db, true, BYTES_LIT("HT-1"),
                                                       &f, &why));
    return f;
}

/* x->why gets the refusal, or what the answer says. */
static enum gz_err post_act(struct sued *x, const char *quoted)
{
    DEFER(loan_facts_fini) struct loan_facts f = read_facts(x);
    DEFER(json_unref) json_t                *body = json_of_quoted(quoted), *answer = NULL;
    struct page_call                         call = {.who = x->officer, .now = clock_now()};
    call.permit = account_build_permission_request(&x->officer, ACT_SUIT_AMEND);
    call.body = body;
    const enum gz_err e = record_edit_handle_request(&x->l, &f, &call, &answer);
    keep_words(x, e == GZ_OK ? json_member_bytes(answer, "says") : buf_bytes(&call.why));
    (void)snprintf(last_record, sizeof last_record, "%s", json_member_str(answer, "record"));
    buf_fini(&call.why);
    return e;
}

/* Returns a text of the loan's page, or "" if the page lacks it. */
static const char *page_says(struct sued *x, const char *path)
{
    DEFER(loan_facts_fini) struct loan_facts f = read_facts(x);
    DEFER(json_unref) json_t *page = loan_page_json(&x->l, &f, &x->officer, day_of_text(x->today));
    const json_t             *value = json_path_get(page, path);
    keep_words(x, bytes_str(json_is_true(value)     ? "true"
                            : json_is_string(value) ? json_string_value(value)
                                                    : ""));
    return x->why;
}

static bool is_resplit_offered(struct sued *x)
{
    return strcmp(page_says(x, "additions/10/key"), "resplit") == 0;
}

/* On 2024-07-03 the note owes 940.00 of interest and 30 days' penalty interest of 15.00. */
static void one_sum_is_split_as_the_contract_says(void **state)
{
    struct sued *x = *state;
    assert_ok(post_act(x, "{'act':'preview'," REPAYMENT "'total':'50,000'}"));
    assert_string_equal(x->why,
                        "按合同顺序抵充：利息 940.00 元，罚息 450.00 元，本金 48,610.00 元。");
    assert_string_equal(page_says(x, "loan/left"), "100000.00");
    assert_int_equal(post_act(x, "{'act':'add'," REPAYMENT "'total':'101390.01'}"), GZ_CONFLICT);
    assert_non_null(strstr(x->why, "多 0.01 元"));
    assert_int_equal(post_act(x, "{'act':'add'," REPAYMENT "'total':'0'}"), GZ_MALFORMED);
    assert_int_equal(
        post_act(x, "{'act':'add'," REPAYMENT "'occurred_at':'2024-04-01','total':'9'}"),
        GZ_CONFLICT);
    assert_non_null(strstr(x->why, "未逾期"));
    assert_ok(post_act(x, "{'act':'add'," REPAYMENT "'total':'50,000','principal':'7'}"));
    assert_string_equal(page_says(x, "loan/left"), "51390.00");
    assert_string_equal(page_says(x, "loan/owed/principal"), "51390.00");
    assert_false(is_resplit_offered(x));
}

static void another_split_of_the_books_is_explained_and_can_be_undone(void **state)
{
    struct sued *x = *state;
#define BOOKED REPAYMENT "'total':'50000','split':'按账面',"
    assert_int_equal(post_act(x, "{'act':'add'," BOOKED "'principal':'49000'}"), GZ_MALFORMED);
    assert_ok(post_act(x, "{'act':'preview'," BOOKED "'principal':'50000'}"));
    assert_non_null(strstr(x->why, "账面多还本金 1,390.00 元"));
    assert_ok(post_act(x, "{'act':'add'," BOOKED "'principal':'50000'}"));
    assert_int_equal(post_act(x, "{'act':'add'," UNSPLIT "'principal':'1000'}"), GZ_MALFORMED);
    assert_true(strstr(x->why, "还款金额") != NULL && strstr(x->why, "本息拆分") != NULL);
    assert_ok(post_act(x, "{'act':'add'," BOOKED
                          "'total':'1000','principal':'1000','transaction_no':'T2'}"));
    assert_string_equal(page_says(x, "loan/left"), "49000.00");
    assert_true(is_resplit_offered(x));
    assert_ok(post_act(x, "{'act':'add','what':'resplit'}"));
    assert_string_equal(page_says(x, "loan/left"), "50390.00");
    assert_string_equal(page_says(x, "loan/owed/principal"), "50390.00");
    assert_string_equal(page_says(x, "repaid/interest"), "1390.00");
    assert_false(is_resplit_offered(x));
    assert_int_equal(post_act(x, "{'act':'add','what':'resplit'}"), GZ_CONFLICT);
}

static void an_earlier_balance_is_still_compared(void **state)
{
    struct sued *x = *state;
    assert_ok(post_act(x, "{'act':'add'," REPAYMENT "'total':'50000','balance':'51390.00'}"));
    assert_ok(post_act(x, "{'act':'add'," REPAYMENT "'occurred_at':'2024-08-03','total':'9000'}"));
    DEFER(loan_facts_fini) struct loan_facts f = read_facts(x);
    DEFER(json_unref) json_t                *found = NULL;
    DEFER(json_unref) json_t                *suit =
        json_pack("{s:[{s:s}], s:{s:[{s:s}]}}", "notes", "no", "JJ-1", "result", "notes",
                  "principal", page_says(x, "loan/left"));
    assert_ok(suit_compare_principal_with_bank_books(&f, suit, &found));
    const json_t *balance = json_array_get(found, 0);
    assert_string_equal(json_member_str(balance, "own"), "51390.00");
    assert_string_equal(json_member_str(balance, "ours"), "51390.00");
    assert_int_equal(json_integer_value(json_object_get(balance, "repaid_since")), 1);
}

static void the_codes_of_a_complaint_step_have_words(void **state)
{
    struct sued                     *x = *state;
    const struct workflow_step_codes step = {BYTES_LIT("grievance"), BYTES_LIT("receive"),
                                             BYTES_LIT("closed"), BYTES_LIT("customer")};
    DEFER(json_unref) json_t        *words = workflow_step_labels_json(x->l.db, step);
    DEFER(json_unref) json_t        *wanted =
        json_of_quoted("{'process':'投诉','event':'登记投诉','state':'已办结','by':'客户'}");
    assert_true(json_equal(words, wanted));
    assert_true(record_field_is_internal(BYTES_LIT("operation.step"), BYTES_LIT("details")));
    assert_false(record_field_is_internal(BYTES_LIT("case.event"), BYTES_LIT("party")));
}

static void a_waiver_of_principal_is_not_split_again(void **state)
{
    struct sued *x = *state;
    assert_ok(post_act(x, "{'act':'add'," REPAYMENT "'what':'waiver','principal':'50000'}"));
    assert_false(is_resplit_offered(x));
    assert_int_equal(post_act(x, "{'act':'add','what':'resplit'}"), GZ_CONFLICT);
}

static void the_books_hold_where_the_contract_takes_principal_first(void **state)
{
    struct sued *x = *state;
    char         correction[256];
    assert_ok(post_act(x, "{'act':'add'," BOOKED "'principal':'50000'}"));
    (void)snprintf(correction, sizeof correction,
                   "{'act':'correct','record':'%s','field':'allocation','value':'先本后息',"
                   "'reason':'合同第八条'}",
                   page_says(x, "records/0/id"));
    assert_ok(post_act(x, correction));
    assert_string_equal(page_says(x, "loan/owed/principal"), "50000.00");
    assert_false(is_resplit_offered(x));
}

static struct account add_reviewer(struct sued *x)
{
    struct account a = {
        .name = "feng", .role = ROLE_REVIEWER, .person = "冯", .branch = "x", .password = "x"};
    assert_ok(db_begin(x->l.db));
    assert_ok(account_add(x->l.db, &a));
    assert_ok(db_commit(x->l.db));
    return a;
}

/* The step is about the record that was posted last. */
static enum gz_err answer_request(struct sued *x, const struct account *who,
                                  enum gz_err (*step)(struct deadline_action_request *))
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    struct account                                   reviewing = *who;
    reviewing.role = ROLE_REVIEWER;
    const struct permission_request permit =
        account_build_permission_request(&reviewing, ACT_SUIT_CONFIRM);
    DEFER(json_unref) json_t *said = json_pack("{s:s, s:s}", "record", last_record, "reason", "由");
    assert_ok(
        loan_deadlines_read(&x->l, &permit, id_of_loan(x->loan), day_of_text(x->today), &loan));
    DEFER(deadline_action_request_fini) struct deadline_action_request e = {
        .context = {x->l.bank, x->l.db, who, &permit, clock_now()},
        .deadlines = &loan,
        .input = said,
        .why = &why};
    return step(&e);
}

static void a_sale_counts_once_a_second_person_agrees(void **state)
{
    struct sued         *x = *state;
    const struct account reviewer = add_reviewer(x);
    assert_int_equal(post_act(x, "{" STATUS "'status':'债权转让','buyer':' '}"), GZ_MALFORMED);
    assert_non_null(strstr(x->why, "受让人"));
    assert_ok(post_act(x, SALE));
    assert_string_equal(page_says(x, "loan/owed/is_sold"), "");
    assert_string_equal(page_says(x, "awaits_review/0"), "债权转让");
    assert_int_equal(answer_request(x, &x->officer, approve_waiver_or_loan_status_change),
                     GZ_DENIED);
    assert_ok(answer_request(x, &reviewer, reject_waiver_or_loan_status_change));
    assert_string_equal(page_says(x, "loan/owed/is_sold"), "");
    assert_string_equal(page_says(x, "awaits_review/0"), "");

    assert_ok(post_act(
        x, "{" STATUS "'status':'债权转让','buyer':'青山资产公司','notified_on':'2025-03-12'}"));
    assert_ok(answer_request(x, &reviewer, approve_waiver_or_loan_status_change));
    assert_string_equal(page_says(x, "loan/owed/is_sold"), "true");
    assert_string_equal(page_says(x, "loan/owed/buyer"), "青山资产公司");
    assert_string_equal(page_says(x, "loan/owed/notified_on"), "2025-03-12");
    assert_int_equal(answer_request(x, &reviewer, approve_waiver_or_loan_status_change),
                     GZ_CONFLICT);
    assert_int_equal(answer_request(x, &x->officer, revoke_manual_loan_event), GZ_CONFLICT);
}

/* Returns what the reviewer's page says of the request that was posted last. */
static const char *review_says(struct sued *x, const struct account *who)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    const struct permission_request                  permit =
        account_build_permission_request(who, ACT_SUIT_CONFIRM);
    assert_ok(
        loan_deadlines_read(&x->l, &permit, id_of_loan(x->loan), day_of_text(x->today), &loan));
    DEFER(json_unref) json_t *shown =
        deadline_waiver_json(x->l.db, &(struct deadline_action_context){.loan = &loan, .who = who},
                             loan_deadlines_find_manual_entry(&loan, last_record));
    assert_null(json_path_get(shown, "entry/misfit"));
    keep_words(x, json_member_bytes(json_object_get(shown, "entry"), "says"));
    return x->why;
}

/* An earlier release accepted such a request, which may still await its review. */
static void store_sale_without_buyer(struct sued *x)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *fields =
        json_of_quoted("{'event':'sold','title':'债权转让','occurred_at':'2025-03-10'}");
    const struct permission_request permit =
        account_build_permission_request(&x->officer, ACT_SUIT_AMEND);
    const struct manual_record_context by = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()};
    struct waiver_request asked = {"", id_of_loan(x->loan), x->officer.id, WAIVER_PENDING};
    const struct manual_loan_record sale = {
        .loan_id = id_of_loan(x->loan), .kind = ENTERED_KIND, .fields = fields};
    assert_ok(enter_loan_record_by_hand(&by, &sale, last_record, &why));
    (void)snprintf(asked.evidence_number, sizeof asked.evidence_number, "%s", last_record);
    assert_ok(db_begin(x->l.db));
    assert_ok(waiver_request_add(x->l.db, &asked));
    assert_ok(db_commit(x->l.db));
}

static void only_a_sale_needs_a_buyer(void **state)
{
    struct sued         *x = *state;
    const struct account reviewer = add_reviewer(x);
    assert_int_equal(post_act(x, "{" STATUS "'status':'债权转让','party.name':'青山资产公司'}"),
                     GZ_MALFORMED);
    assert_non_null(strstr(x->why, "“受让人”未填写"));
    assert_ok(post_act(x, SALE));
    assert_string_equal(review_says(x, &reviewer), "受让人 青山资产公司");
    assert_ok(answer_request(x, &reviewer, reject_waiver_or_loan_status_change));

    store_sale_without_buyer(x);
    assert_string_equal(page_says(x, "loan/owed/is_sold"), "");
    assert_string_equal(review_says(x, &reviewer), "未写明受让人");
    assert_ok(answer_request(x, &reviewer, approve_waiver_or_loan_status_change));
    assert_string_equal(page_says(x, "loan/owed/is_sold"), "true");
    assert_string_equal(page_says(x, "loan/owed/buyer"), "");

    assert_ok(post_act(x, "{" STATUS "'status':'核销','buyer':''}"));
    assert_string_equal(review_says(x, &reviewer), "");
}

static void no_clerk_writes_a_loan_off_alone(void **state)
{
    struct sued         *x = *state;
    const struct account reviewer = add_reviewer(x);
    char                 correction[256];
    assert_ok(post_act(x, "{" STATUS "'status':'债权转回'}"));
    (void)snprintf(correction, sizeof correction,
                   "{'act':'correct','record':'%s','field':'status','value':' 核销','reason':'误'}",
                   last_record);
    assert_int_equal(post_act(x, correction), GZ_CONFLICT);
    assert_int_equal(post_act(x, "{" STATUS "'status':'核销','occurred_at':'2099-01-01'}"),
                     GZ_MALFORMED);
    assert_ok(post_act(x, "{" STATUS "'status':'核销 '}"));
    assert_string_equal(page_says(x, "loan/owed/is_written_off"), "");
    assert_ok(answer_request(x, &x->officer, revoke_manual_loan_event));
    assert_ok(post_act(x, "{" STATUS "'status':'核销'}"));
    assert_ok(answer_request(x, &reviewer, approve_waiver_or_loan_status_change));
    assert_string_equal(page_says(x, "loan/owed/is_written_off"), "true");
    assert_ok(post_act(x, SALE));
    assert_int_equal(post_act(x, SALE), GZ_CONFLICT);
}

static void no_correction_of_a_buy_back_revives_the_sale(void **state)
{
    static const char *const changes[][2] = {
        {"status", "结清"}, {"occurred_at", "2025-01-01 09:00:00"}, {"note_no", "JJ-2"}};
    struct sued *x = *state;
    char         buy_back[sizeof last_record], correction[256];
    record_on(x->loan, "2025-03-01", "loan.status", "'status':'%s'", "债权转让");
    assert_ok(post_act(x, "{" STATUS "'status':'债权转回'}"));
    memcpy(buy_back, last_record, sizeof buy_back);
    for (size_t i = 0; i < COUNT_OF(changes); i++) {
        (void)snprintf(correction, sizeof correction,
                       "{'act':'correct','record':'%s','field':'%s','value':'%s','reason':'误'}",
                       buy_back, changes[i][0], changes[i][1]);
        assert_int_equal(post_act(x, correction), GZ_CONFLICT);
        assert_string_equal(page_says(x, "loan/owed/is_sold"), "");
    }
}

/* Counts the waiting requests for a status that this person has to answer on the page of today. */
static size_t count_reviews_of(struct sued *x, const struct account *who)
{
    DEFER(deadline_cache_free) struct deadline_cache   *days = NULL;
    DEFER(suit_list_cache_free) struct suit_list_cache *suits = NULL;
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_LIST);
    DEFER(todo_list_fini) struct todo_list list = {
        .viewer = who,
        .today = date_in_beijing(clock_now()),
        .assignees.context = {x->l.bank, x->l.db, permit.head_branch},
    };
    struct loan_screening_run_result round;
    size_t                           n = 0;
    assert_ok(
        screen_next_batch_of_loans(&x->l, screening_settings_hashes_of(x->l.settings), &round));
    assert_ok(deadline_cache_new(x->l.bank, &days));
    assert_ok(suit_list_cache_new(x->l.bank, &suits));
    assert_ok(
        todo_list_read(&list, suits, days, &(struct permission_request){.act = ACT_SUIT_LIST}));
    for (size_t i = 0; i < todo_list_size(&list); i++) {
        const struct todo_item *d = todo_list_at(&list, i);
        n += d->is_mine && strcmp(d->code, "status_review") == 0;
    }
    return n;
}

static void a_sale_waits_on_the_reviewer_s_page_of_today(void **state)
{
    struct sued         *x = *state;
    const struct account reviewer = add_reviewer(x);
    fixture_open_pool(&x->loan.b->f);
    assert_ok(post_act(x, SALE));
    assert_int_equal(count_reviews_of(x, &reviewer), 1);
    assert_int_equal(count_reviews_of(x, &x->officer), 0);
    assert_ok(answer_request(x, &reviewer, reject_waiver_or_loan_status_change));
    assert_int_equal(count_reviews_of(x, &reviewer), 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(one_sum_is_split_as_the_contract_says),
        SUED_TEST(another_split_of_the_books_is_explained_and_can_be_undone),
        SUED_TEST(the_books_hold_where_the_contract_takes_principal_first),
        SUED_TEST(a_sale_counts_once_a_second_person_agrees),
        SUED_TEST(an_earlier_balance_is_still_compared),
        SUED_TEST(the_codes_of_a_complaint_step_have_words),
        SUED_TEST(a_waiver_of_principal_is_not_split_again),
        SUED_TEST(no_correction_of_a_buy_back_revives_the_sale),
        SUED_TEST(a_sale_waits_on_the_reviewer_s_page_of_today),
        SUED_TEST(only_a_sale_needs_a_buyer),
        SUED_TEST(no_clerk_writes_a_loan_off_alone)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fonts_close(&sued_fonts);
    return failed != 0;
}
