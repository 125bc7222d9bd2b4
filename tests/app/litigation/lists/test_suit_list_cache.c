/* The list that staff see: what was made anew is in the next answer, nobody sees another
 * sub-branch's loans, and ten thousand rows take a fraction of a second. The queue of
 * reviews, which is made of it, draws by chance and once. */
#include "app/litigation/lists/suit_list_cache.h"

#include <time.h>

#include "app/bank_fixture.h"
#include "app/litigation/lists/defaulted_borrower_name.h"
#include "app/litigation/lists/draft_review_queue.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/record/matter_keys.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"
#include "store/people/loan_branch.h"

enum { MANY = 10000 };

static const char lender[] = "示范银行股份有限公司云汀分行";

struct board_fixture {
    struct bank_fixture     f;
    struct suit_list_cache *board;
};

static void board_set_up(struct board_fixture *x)
{
    fixture_init(&x->f);
    fixture_open_pool(&x->f);
    assert_ok(suit_list_cache_new(&x->f.bank, &x->board));
}

static void board_tear_down(struct board_fixture *x)
{
    suit_list_cache_free(&x->board);
    fixture_fini(&x->f);
}

/* In a transaction. */
static int64_t add_matter(struct board_fixture *x, int n)
{
    DEFER(matter_keys_fini) struct matter_keys keys;
    uint8_t                                    reference[HASH_SIZE] = {0};
    struct matter                              m = {0};
    write_be64(reference, (uint64_t)n + 1);
    (void)snprintf(m.handle, sizeof m.handle, "handle%016d", n);
    assert_ok(matter_keys_make(&x->f.bank, x->f.db, reference, &m, &keys));
    return m.id;
}

static void put_loan(struct board_fixture *x, int64_t matter_id, int n, const char *result,
                     const char *ends, const char *sub_branch)
{
    char id[32], name[32];
    (void)snprintf(id, sizeof id, "loan-%d", n);
    (void)snprintf(name, sizeof name, "借款人%d", n);
    DEFER(json_unref) json_t *row =
        json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:{s:s}}", "id", id, "borrower", name,
                  "contract_no", id, "total", "1234567.89", "lender", lender, "sub_branch",
                  sub_branch, "result", result, "expiry", "on", ends);
    DEFER(json_unref) json_t                              *detail = json_pack("{s:[]}", "findings");
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {.matter_id = matter_id};
    assert_ok(list_summary_encrypt(&x->f.bank, x->f.db, row, detail, &o));
    assert_ok(list_cache_put(x->f.db, &o));
    struct loan_branch b;
    (void)snprintf(b.lender, sizeof b.lender, "%s", lender);
    (void)snprintf(b.sub_branch, sizeof b.sub_branch, "%s", sub_branch);
    assert_ok(loan_branch_put(x->f.db, (struct branch_record){1, matter_id}, &b));
}

static json_t *list_for(struct board_fixture *x, const char *branch)
{
    DEFER(buf_fini) struct buf out = {0};
    struct permission_request  who = {.act = ACT_SUIT_LIST};
    (void)snprintf(who.unit, sizeof who.unit, "%s", branch);
    assert_ok(suit_list_cache_write_json(x->board, &who, NULL, &out));
    json_t *list = json_loadb((const char *)out.p, out.n, 0, NULL);
    assert_non_null(list);
    return list;
}

/* The ids of the loans, in their order. */
static void assert_loans(struct board_fixture *x, const char *branch, const char *wanted)
{
    DEFER(json_unref) json_t  *list = list_for(x, branch);
    DEFER(buf_fini) struct buf ids = {0};
    const json_t              *loans = json_object_get(list, "loans");
    for (size_t i = 0; i < json_array_size(loans); i++) {
        const json_t *loan = json_array_get(loans, i);
        assert_null(json_object_get(loan, "lender"));
        assert_ok(buf_addf(&ids, "%s ", json_string_value(json_object_get(loan, "id"))));
    }
    assert_ok(buf_add_byte(&ids, 0));
    assert_string_equal((const char *)ids.p, wanted);
    assert_int_equal(json_integer_value(json_object_get(list, "total")), json_array_size(loans));
}

static void staff_see_what_their_branch_has_lent(void **)
{
    struct board_fixture x;
    int64_t              ids[3];
    board_set_up(&x);
    assert_loans(&x, "云汀分行", "");
    assert_ok(db_begin(x.f.db));
    for (int i = 0; i < 3; i++) ids[i] = add_matter(&x, i);
    put_loan(&x, ids[0], 0, "ready", "2027-03-01", "青棠支行");
    put_loan(&x, ids[1], 1, "stop", "2027-01-01", "澜屿支行");
    put_loan(&x, ids[2], 2, "ready", "2027-02-01", "青棠支行");
    assert_ok(db_commit(x.f.db));
    assert_loans(&x, "云汀分行", "loan-1 loan-2 loan-0 "); /* whose right ends first */
    assert_loans(&x, "青棠支行", "loan-2 loan-0 ");
    assert_loans(&x, "白鹭支行", "");

    const struct permission_request own = {.act = ACT_SUIT_LIST, .unit = "青棠支行"};
    DEFER(buf_fini) struct buf      unsued = {0};
    assert_ok(suit_list_cache_unsued_loans(x.board, &own, &unsued));
    const struct unsued_loan *two = (const void *)unsued.p;
    assert_int_equal(unsued.n, 2 * sizeof *two);
    assert_true(two[0].id == ids[0] && two[1].id == ids[2] && two[1].is_ready_to_sue);
    assert_int_equal(money_fen(two[1].total), 123456789);
    assert_int_equal(two[1].first_expiry_on.month, 2);

    const struct permission_request other = {.act = ACT_SUIT_LIST, .unit = "澜屿支行"};
    json_t                         *none = NULL;
    assert_err(suit_list_cache_loan_row(x.board, &other, BYTES_LIT("loan-0"), &none), GZ_MISSING);
    DEFER(json_unref) json_t *loan = NULL;
    assert_ok(suit_list_cache_loan_row(x.board, &other, BYTES_LIT("loan-1"), &loan));
    assert_true(json_is_array(json_object_get(loan, "findings")));
    board_tear_down(&x);
}

static void what_is_made_anew_takes_the_old_one_s_place(void **)
{
    struct board_fixture x;
    board_set_up(&x);
    assert_ok(db_begin(x.f.db));
    const int64_t id = add_matter(&x, 0);
    put_loan(&x, id, 0, "stop", "2027-03-01", "");
    assert_ok(db_commit(x.f.db));
    assert_loans(&x, "白鹭支行", "loan-0 "); /* no sub-branch is named: for all */
    assert_ok(db_begin(x.f.db));
    put_loan(&x, id, 7, "ready", "2027-03-01", "");
    assert_ok(db_commit(x.f.db));
    assert_loans(&x, "白鹭支行", "loan-7 ");
    DEFER(json_unref) json_t *task = json_object();
    copy_borrower_name_from_list_summary(&x.f.bank, x.f.db, id + 1, task);
    assert_int_equal(json_object_size(task), 0);
    copy_borrower_name_from_list_summary(&x.f.bank, x.f.db, id, task);
    assert_string_equal(json_member_str(task, "borrower"), "借款人7");
    struct cached_list_entry paid = {.matter_id = id};
    assert_ok(db_begin(x.f.db));
    assert_ok(list_cache_put(x.f.db, &paid));
    assert_ok(db_commit(x.f.db));
    assert_loans(&x, "白鹭支行", "");
    board_tear_down(&x);
}

/* --- suits ------------------------------------------------------------------------------------ */

/* In a transaction: a draft with its overview, of the loan n. */
static struct suit add_suit(struct board_fixture *x, int n, const char *sub_branch)
{
    struct account a = {.role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit    s = {.matter_id = add_matter(x, n), .state = SUIT_DRAFTED, .version = 1};
    (void)snprintf(a.name, sizeof a.name, "a%d", n);
    (void)snprintf(s.reference, sizeof s.reference, "S%d", n);
    put_loan(x, s.matter_id, n, "ready", "2027-03-01", sub_branch);
    assert_ok(account_add(x->f.db, &a));
    s.drafted_by = a.id;
    assert_ok(buf_add_str(&s.encrypted_draft, "sealed"));
    assert_ok(suit_add(x->f.db, &s));
    DEFER(json_unref) json_t *row = json_pack("{s:s}", "total", "5.00");
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {
        .matter_id = s.matter_id, .suit_id = s.id, .source_version = 1};
    assert_ok(list_summary_encrypt(&x->f.bank, x->f.db, row, NULL, &o));
    assert_ok(list_cache_put(x->f.db, &o));
    return s;
}

static void set_state(struct board_fixture *x, struct suit *s, enum suit_draft_state state)
{
    s->state = state;
    assert_ok(db_begin(x->f.db));
    assert_ok(suit_update(x->f.db, s));
    assert_ok(db_commit(x->f.db));
}

struct follower {
    struct list_cache_cursor look;
    char                     told[64];
};

/* Each that has changed: its reference, and - gone, + listed, ! with a task. */
static enum gz_err note_change(void *ctx, const struct cached_suit *s)
{
    struct follower *f = ctx;
    const size_t     n = strlen(f->told);
    const char      *how = s->filings_row_json == NULL                        ? "-"
                           : strstr(s->filings_row_json, "\"has_task\":true") ? "!"
                                                                              : "+";
    if (s->last_change_count > f->look.last_seen_change)
        (void)snprintf(f->told + n, sizeof f->told - n, "%s%s", s->reference, how);
    return GZ_OK;
}

static const char *follow_board(struct board_fixture *x, struct follower *f)
{
    const struct permission_request who = {.act = ACT_SUIT_LIST, .unit = "青棠支行"};
    *f = (struct follower){.look = {.last_seen_change = f->look.current_change}};
    assert_ok(suit_list_cache_for_each_suit(x->board, &who, &f->look, note_change, f));
    return f->told;
}

static void who_follows_is_told_what_has_changed_and_no_more(void **)
{
    struct board_fixture x;
    struct follower      f = {0};
    board_set_up(&x);
    assert_ok(db_begin(x.f.db));
    DEFER(suit_fini) struct suit one = add_suit(&x, 1, "青棠支行"),
                                 two = add_suit(&x, 2, "青棠支行");
    DEFER(suit_fini) struct suit far = add_suit(&x, 3, "澜屿支行");
    assert_ok(db_commit(x.f.db));
    assert_string_equal(follow_board(&x, &f), "");
    assert_loans(&x, "云汀分行", ""); /* they are sued */
    set_state(&x, &one, SUIT_APPROVED);
    set_state(&x, &two, SUIT_APPROVED);
    set_state(&x, &far, SUIT_APPROVED);
    assert_string_equal(follow_board(&x, &f), "S2+S1+");
    set_state(&x, &one, SUIT_APPROVED);
    assert_string_equal(follow_board(&x, &f), "");
    set_state(&x, &two, SUIT_DROPPED);
    assert_string_equal(follow_board(&x, &f), "S2-");
    assert_loans(&x, "云汀分行", "loan-2 ");

    DEFER(filing_fini) struct filing filing = {.matter_id = one.matter_id,
                                               .suit_id = one.id,
                                               .reference = "S1",
                                               .kind = "first_instance",
                                               .context = {.state = FILING_READY},
                                               .filed_by = one.drafted_by};
    assert_ok(buf_add_str(&filing.sealed, "sealed"));
    const char *const told[] = {"S1+", "S1!", "S1+"};
    for (size_t i = 0; i < COUNT_OF(told); i++) {
        const struct filing_todo task = {filing.id, FILING_TASK_STUCK, 1, BYTES_LIT("{}")};
        assert_ok(db_begin(x.f.db));
        if (i == 0) assert_ok(filing_add(x.f.db, &filing));
        for (int twice = 0; i == 1 && twice < 2; twice++) assert_ok(filing_todo_put(x.f.db, &task));
        if (i == 2) assert_ok(filing_todo_mark_done(x.f.db, filing.id, FILING_TASK_STUCK));
        assert_ok(db_commit(x.f.db));
        assert_string_equal(follow_board(&x, &f), told[i]);
        assert_true(f.look.last_seen_change != 0);
    }
    board_tear_down(&x);
}

static void who_cannot_be_told_gets_all(void **)
{
    struct board_fixture x;
    struct follower      f = {0};
    board_set_up(&x);
    assert_ok(db_begin(x.f.db));
    DEFER(suit_fini) struct suit one = add_suit(&x, 1, "青棠支行"),
                                 two = add_suit(&x, 2, "青棠支行");
    assert_ok(db_commit(x.f.db));
    set_state(&x, &one, SUIT_APPROVED);
    set_state(&x, &two, SUIT_APPROVED);
    assert_string_equal(follow_board(&x, &f), "S2+S1+");
    suit_list_cache_free(&x.board); /* another run */
    assert_ok(suit_list_cache_new(&x.f.bank, &x.board));
    assert_string_equal(follow_board(&x, &f), "S2+S1+");

    assert_ok(db_begin(x.f.db));
    put_loan(&x, two.matter_id, 2, "ready", "2027-03-01", "澜屿支行");
    assert_ok(db_commit(x.f.db));
    assert_string_equal(follow_board(&x, &f), "S1+");
    assert_true(f.look.last_seen_change == 0);
    board_tear_down(&x);
}

static double cpu_ms(void)
{
    return (double)clock() * 1000 / CLOCKS_PER_SEC;
}

static void ten_thousand_rows_are_no_trouble(void **)
{
    struct board_fixture x;
    board_set_up(&x);
    assert_ok(db_begin(x.f.db));
    for (int i = 0; i < MANY; i++)
        put_loan(&x, add_matter(&x, i), i, i % 3 == 0 ? "stop" : "ready", "2027-03-01", "青棠支行");
    assert_ok(db_commit(x.f.db));
    const struct permission_request who = {.act = ACT_SUIT_LIST, .unit = "青棠支行"};
    double                          took[2];
    size_t                          size = 0;
    for (size_t i = 0; i < COUNT_OF(took); i++) {
        DEFER(buf_fini) struct buf out = {0};
        const double               begin = cpu_ms();
        assert_ok(suit_list_cache_write_json(x.board, &who, NULL, &out));
        took[i] = cpu_ms() - begin;
        size = out.n;
    }
    print_message("%d rows: the first list %.0f ms, the next %.1f ms, %zu bytes\n", MANY, took[0],
                  took[1], size);
    assert_true(took[1] < 200);
    board_tear_down(&x);
}

/* --- the queue of reviews --------------------------------------------------------------------- */

static const struct account            feng = {.id = 1000000, .role = ROLE_REVIEWER};
static const struct permission_request of_house = {.act = ACT_SUIT_LIST, .unit = "云汀分行"};

/* In a transaction: the sum of the suit n is n yuan. */
static void put_draft(struct board_fixture *x, const struct suit *s, int n, unsigned marks)
{
    DEFER(json_unref) json_t *row = json_pack(
        "{s:o, s:s, s:s, s:s, s:{s:I, s:i}}", "total", json_sprintf("%d.00", n), "borrower",
        "云汀市青棠区绿源水果店", "contract_no", "LS2023032509000134", "court",
        "云汀市青棠区人民法院", "review", "version", (json_int_t)s->version, "marks", marks);
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {
        .matter_id = s->matter_id, .suit_id = s->id, .source_version = 1};
    assert_ok(list_summary_encrypt(&x->f.bank, x->f.db, row, NULL, &o));
    assert_ok(list_cache_put(x->f.db, &o));
}

static void add_drafts(struct board_fixture *x, int from, int to)
{
    assert_ok(db_begin(x->f.db));
    for (int n = from; n <= to; n++) {
        DEFER(suit_fini) struct suit s = add_suit(x, n, "青棠支行");
        put_draft(x, &s, n, n == 1 ? REVIEW_OWN_TEXT : 0);
    }
    assert_ok(db_commit(x->f.db));
}

static json_t *queue_up_to(const struct reviewer_accessing_queue *r, size_t group_max)
{
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(review_queue_write_json(r, (struct date){2026, 12, 22}, group_max, &out));
    json_t *queue = json_loadb((const char *)out.p, out.n, 0, NULL);
    assert_non_null(queue);
    return queue;
}

static json_t *queue_of(const struct reviewer_accessing_queue *r)
{
    return queue_up_to(r, REVIEW_LISTED_MAX);
}

static json_t *rows_of(const json_t *queue, const char *group)
{
    return json_object_get(json_object_get(queue, group), "rows");
}

static const char *reference_at(const json_t *queue, const char *group, size_t i)
{
    return json_member_str(json_array_get(rows_of(queue, group), i), "reference");
}

static enum gz_err may_approve(const struct reviewer_accessing_queue *r, const char *reference,
                               uint64_t version, enum draft_approval_method way)
{
    DEFER(buf_fini) struct buf why = {0};
    return review_queue_check_may_approve_draft(r, bytes_str(reference), version, way, &why);
}

/* by: who has opened it before; NULL: nobody. */
static void end_draft(struct board_fixture *x, const struct reviewer_accessing_queue *by,
                      const char *reference, enum suit_draft_state state)
{
    DEFER(suit_fini) struct suit s = {0};
    DEFER(buf_fini) struct buf   why = {0};
    assert_ok(suit_get(x->f.db, bytes_str(reference), &s));
    if (by != NULL) assert_ok(review_queue_mark_opened(by, &s, &why));
    set_state(x, &s, state);
}

static void the_usual_ones_wait_for_those_that_were_drawn(void **)
{
    struct board_fixture            x;
    struct reviewer_accessing_queue r = {.who = &feng, .permit = &of_house};
    board_set_up(&x);
    assert_ok(review_queue_new(x.board, &r.queue));
    add_drafts(&x, 1, 23); /* one with own text, the greatest, and three of 21 */
    DEFER(json_unref) json_t *first = queue_of(&r), *again = queue_of(&r);
    assert_true(json_equal(first, again));
    assert_int_equal(json_array_size(rows_of(first, "close")), 5);
    assert_string_equal(reference_at(first, "close", 0), "S1");
    assert_string_equal(reference_at(first, "close", 4), "S23");
    const char *usual = reference_at(first, "usual", 0);
    for (size_t i = 0; i < 5; i++) {
        assert_err(may_approve(&r, usual, 1, REVIEW_TOGETHER), GZ_CONFLICT);
        assert_err(may_approve(&r, reference_at(first, "close", i), 1, REVIEW_TOGETHER),
                   GZ_CONFLICT);
        end_draft(&x, &r, reference_at(first, "close", i), SUIT_APPROVED);
    }
    assert_ok(may_approve(&r, usual, 1, REVIEW_TOGETHER));
    assert_err(may_approve(&r, usual, 2, REVIEW_TOGETHER), GZ_CONFLICT);

    add_drafts(&x, 24, 26); /* a new lot holds up no earlier one */
    DEFER(json_unref) json_t *later = queue_of(&r);
    assert_int_equal(json_array_size(rows_of(later, "close")), 2);
    assert_ok(may_approve(&r, usual, 1, REVIEW_TOGETHER));
    assert_err(may_approve(&r, reference_at(later, "usual", 18), 1, REVIEW_TOGETHER), GZ_CONFLICT);
    review_queue_free(&r.queue);
    board_tear_down(&x);
}

static void a_drawn_one_that_leaves_unseen_is_replaced(void **)
{
    struct board_fixture            x;
    struct reviewer_accessing_queue r = {.who = &feng, .permit = &of_house};
    board_set_up(&x);
    assert_ok(review_queue_new(x.board, &r.queue));
    add_drafts(&x, 2, 9);
    DEFER(json_unref) json_t *first = queue_of(&r);
    assert_int_equal(json_array_size(rows_of(first, "close")), 2);
    end_draft(&x, &r, reference_at(first, "close", 1), SUIT_DROPPED);
    end_draft(&x, NULL, reference_at(first, "close", 0), SUIT_APPROVED); /* by a colleague */
    DEFER(json_unref) json_t *later = queue_of(&r);
    assert_int_equal(json_array_size(rows_of(later, "close")), 2);
    assert_err(may_approve(&r, reference_at(later, "usual", 0), 1, REVIEW_TOGETHER), GZ_CONFLICT);
    review_queue_free(&r.queue);
    board_tear_down(&x);
}

static void open_papers_count_for_one_person_and_one_version(void **)
{
    struct board_fixture            x;
    struct reviewer_accessing_queue r = {.who = &feng, .permit = &of_house};
    DEFER(suit_fini) struct suit    s = {0};
    DEFER(buf_fini) struct buf      why = {0};
    board_set_up(&x);
    assert_ok(review_queue_new(x.board, &r.queue));
    add_drafts(&x, 1, 2);
    assert_ok(suit_get(x.f.db, BYTES_LIT("S2"), &s));
    assert_err(may_approve(&r, "S2", 1, REVIEW_SINGLY), GZ_CONFLICT);
    assert_ok(review_queue_mark_opened(&r, &s, &why));
    assert_ok(may_approve(&r, "S2", 1, REVIEW_SINGLY));
    assert_err(may_approve(&r, "S1", 1, REVIEW_SINGLY), GZ_CONFLICT);

    struct account                        colleague = {.id = feng.id + 1, .role = ROLE_REVIEWER};
    const struct reviewer_accessing_queue other = {r.queue, &colleague, &of_house};
    assert_err(may_approve(&other, "S2", 1, REVIEW_SINGLY), GZ_CONFLICT);
    const struct permission_request far = {.act = ACT_SUIT_LIST, .unit = "澜屿支行"};
    assert_err(review_queue_mark_opened(
                   &(struct reviewer_accessing_queue){r.queue, &colleague, &far}, &s, &why),
               GZ_CONFLICT);
    colleague.id = s.drafted_by;
    assert_err(review_queue_mark_opened(&other, &s, &why), GZ_CONFLICT);

    s.version = 2;
    assert_ok(db_begin(x.f.db));
    put_draft(&x, &s, 2, 0);
    assert_ok(db_commit(x.f.db));
    assert_err(may_approve(&r, "S2", 2, REVIEW_SINGLY), GZ_CONFLICT);
    review_queue_free(&r.queue);
    board_tear_down(&x);
}

static void five_thousand_drafts_are_drawn_by_chance_and_at_once(void **)
{
    struct board_fixture            x;
    struct account                  who = feng;
    struct reviewer_accessing_queue r = {.who = &who, .permit = &of_house};
    board_set_up(&x);
    assert_ok(review_queue_new(x.board, &r.queue));
    add_drafts(&x, 1, MANY / 2);
    DEFER(json_unref) json_t *his = queue_of(&r);
    who.id++;
    const double              begin = cpu_ms();
    DEFER(json_unref) json_t *hers = queue_of(&r);
    const double              took = cpu_ms() - begin;
    print_message("%d drafts: drawn and listed in %.1f ms\n", MANY / 2, took);
    assert_true(took < 300);
    assert_false(json_equal(his, hers));
    assert_int_equal(json_integer_value(json_object_get(json_object_get(his, "close"), "n")), 502);
    assert_int_equal(json_array_size(rows_of(his, "usual")), REVIEW_LISTED_MAX);
    DEFER(json_unref) json_t *whole = queue_up_to(&r, INT32_MAX);
    assert_int_equal(json_array_size(rows_of(whole, "usual")), MANY / 2 - 502);
    review_queue_free(&r.queue);
    board_tear_down(&x);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(staff_see_what_their_branch_has_lent),
        cmocka_unit_test(what_is_made_anew_takes_the_old_one_s_place),
        cmocka_unit_test(who_follows_is_told_what_has_changed_and_no_more),
        cmocka_unit_test(who_cannot_be_told_gets_all),
        cmocka_unit_test(ten_thousand_rows_are_no_trouble),
        cmocka_unit_test(the_usual_ones_wait_for_those_that_were_drawn),
        cmocka_unit_test(a_drawn_one_that_leaves_unseen_is_replaced),
        cmocka_unit_test(open_papers_count_for_one_person_and_one_version),
        cmocka_unit_test(five_thousand_drafts_are_drawn_by_chance_and_at_once)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
