/* The list that staff see: what was made anew is in the next answer, nobody sees another
 * sub-branch's loans, and ten thousand rows take a fraction of a second. */
#include "app/litigation/board/suit_board.h"

#include <time.h>

#include "app/bank_fixture.h"
#include "app/litigation/board/suit_overview.h"
#include "app/record/matter_keys.h"
#include "host/json_ref.h"
#include "store/litigation/suit.h"
#include "store/people/loan_branch.h"

enum { MANY = 10000 };

static const char lender[] = "示范银行股份有限公司云汀分行";

struct board_fixture {
    struct bank_fixture f;
    struct suit_board  *board;
};

static void board_set_up(struct board_fixture *x)
{
    fixture_init(&x->f);
    fixture_open_pool(&x->f);
    assert_ok(suit_board_new(&x->f.bank, &x->board));
}

static void board_tear_down(struct board_fixture *x)
{
    suit_board_free(&x->board);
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
    DEFER(json_unref)
    json_t *row = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:s, s:{s:s}}", "id", id, "borrower",
                            name, "contract_no", id, "total", "1234567.89", "lender", lender,
                            "sub_branch", sub_branch, "result", result, "expiry", "on", ends);
    DEFER(json_unref) json_t            *detail = json_pack("{s:[]}", "findings");
    DEFER(overview_fini) struct overview o = {.matter_id = matter_id};
    assert_ok(overview_seal(&x->f.bank, x->f.db, row, detail, &o));
    assert_ok(overview_put(x->f.db, &o));
    struct loan_branch b;
    (void)snprintf(b.lender, sizeof b.lender, "%s", lender);
    (void)snprintf(b.sub_branch, sizeof b.sub_branch, "%s", sub_branch);
    assert_ok(loan_branch_put(x->f.db, (struct branch_record){1, matter_id}, &b));
}

static json_t *list_for(struct board_fixture *x, const char *branch)
{
    DEFER(buf_fini) struct buf out = {0};
    struct permit              who = {.act = ACT_SUIT_LIST};
    (void)snprintf(who.unit, sizeof who.unit, "%s", branch);
    assert_ok(suit_board_list(x->board, &who, &out));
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

static void staff_see_what_their_branch_has_lent(void **state)
{
    struct board_fixture x;
    int64_t              ids[3];
    (void)state;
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

    const struct permit own = {.act = ACT_SUIT_LIST, .unit = "青棠支行"};
    struct day_loans    ready;
    assert_ok(suit_board_ready(x.board, &own, &ready));
    assert_int_equal(ready.n, 2);
    assert_int_equal(money_fen(ready.total), 2 * 123456789);
    assert_int_equal(ready.first_end.month, 2);

    const struct permit other = {.act = ACT_SUIT_LIST, .unit = "澜屿支行"};
    assert_ok(suit_board_ready(x.board, &other, &ready));
    assert_int_equal(ready.n, 0);
    json_t *none = NULL;
    assert_err(suit_board_loan(x.board, &other, BYTES_LIT("loan-0"), &none), GZ_MISSING);
    DEFER(json_unref) json_t *loan = NULL;
    assert_ok(suit_board_loan(x.board, &other, BYTES_LIT("loan-1"), &loan));
    assert_true(json_is_array(json_object_get(loan, "findings")));
    board_tear_down(&x);
}

static void what_is_made_anew_takes_the_old_one_s_place(void **state)
{
    struct board_fixture x;
    (void)state;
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
    struct overview paid = {.matter_id = id};
    assert_ok(db_begin(x.f.db));
    assert_ok(overview_put(x.f.db, &paid));
    assert_ok(db_commit(x.f.db));
    assert_loans(&x, "白鹭支行", "");
    board_tear_down(&x);
}

static double cpu_ms(void)
{
    return (double)clock() * 1000 / CLOCKS_PER_SEC;
}

static void ten_thousand_rows_are_no_trouble(void **state)
{
    struct board_fixture x;
    (void)state;
    board_set_up(&x);
    assert_ok(db_begin(x.f.db));
    for (int i = 0; i < MANY; i++)
        put_loan(&x, add_matter(&x, i), i, i % 3 == 0 ? "stop" : "ready", "2027-03-01", "青棠支行");
    assert_ok(db_commit(x.f.db));
    const struct permit  who = {.act = ACT_SUIT_LIST, .unit = "青棠支行"};
    double               took[2];
    size_t               size = 0;
    for (size_t i = 0; i < COUNT_OF(took); i++) {
        DEFER(buf_fini) struct buf out = {0};
        const double               begin = cpu_ms();
        assert_ok(suit_board_list(x.board, &who, &out));
        took[i] = cpu_ms() - begin;
        size = out.n;
    }
    print_message("%d rows: the first list %.0f ms, the next %.1f ms, %zu bytes\n", MANY, took[0],
                  took[1], size);
    assert_true(took[1] < 200);
    board_tear_down(&x);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(staff_see_what_their_branch_has_lent),
        cmocka_unit_test(what_is_made_anew_takes_the_old_one_s_place),
        cmocka_unit_test(ten_thousand_rows_are_no_trouble)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
