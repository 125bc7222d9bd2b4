/* A loan is found by what its records say now, by whoever reaches it. */
#include "app/litigation/suit/find_loans.h"
#include "app/litigation/import/contract_search.h"
#include "app/record/lookup_hash.h"
#include "store/db/sql_query_helpers.h"

#include "app/loan/sources_fixture.h"

#define OF(number, event) ((struct sent){"core", event, number})

static enum gz_err note_found(void *text, const struct loan_facts *f,
                              const struct loan_search_match *match)
{
    const struct bytes in = match->display_text;
    const struct bytes number = loan_field_value(f, loan_first_contract(f), "contract_no");
    return buf_addf(text, "%.*s:%.*s;", (int)number.n, (const char *)number.p, (int)in.n,
                    (const char *)in.p);
}

/* wanted: "number:in what;" of each that an officer of this sub-branch finds. */
static void expect_found(struct installed_bank *b, const char *unit, const char *text,
                         const char *wanted)
{
    struct permission_request p = {
        .act = ACT_LOAN_FIND, .role = ROLE_OFFICER, .head_branch = BYTES_LIT("分行")};
    DEFER(buf_fini) struct buf found = {0}, why = {0};
    const struct loan_search   s = {&b->f.bank, b->f.db, &p, &found, note_found, FIND_LOANS_MAX};
    bool                       has_more = true;
    (void)snprintf(p.unit, sizeof p.unit, "%s", unit);
    assert_ok(loans_find(&s, bytes_str(text), &has_more, &why));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, wanted);
    assert_false(has_more);
}

static void catch_up(struct installed_bank *b)
{
    for (bool is_behind = true; is_behind;)
        assert_ok(loan_search_index_update(&b->f.bank, b->f.db, &is_behind));
}

/* The record P2 is another person's. */
static const char *send_guarantor(struct installed_bank *b, struct sent s, const char *name)
{
    return send_item(b, s, "loan.party",
                     "'role':'保证人','name':'%s','id_type':'居民身份证','id_number':'%s',"
                     "'phone':'15400007788'",
                     name, strcmp(s.event, "P2") == 0 ? "379999198103040072" : ZHOU);
}

static void by_names_and_numbers_however_they_are_typed(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-2026-0417", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_drawdown(b, OF("HT-2026-0417", "D1"), "JJ-990055"));
    ACCEPTED(send_guarantor(b, OF("HT-2026-0417", "P1"), "云汀市青棠区好又多超市有限公司"));
    ACCEPTED(send_guarantor(b, OF("HT-2026-0417", "P2"), "云汀安泰食品有限公司"));
    expect_found(b, "分行", "林晓岚", "");
    expect_found(b, "分行", "ht-2026-0417", "HT-2026-0417:合同号 HT-2026-0417;");
    catch_up(b);
    expect_found(b, "分行", "林 晓岚", "HT-2026-0417:借款人 林晓岚;");
    expect_found(b, "分行", "林晓", "HT-2026-0417:借款人 林晓岚;");
    expect_found(b, "分行", "林晓东", "");
    expect_found(b, "分行", "０４１７", "HT-2026-0417:合同号 HT-2026-0417;");
    expect_found(b, "分行", "990055", "HT-2026-0417:借据号 JJ-990055;");
    expect_found(b, "分行", "880055", "");
    expect_found(b, "分行", "+86 154 0000 0001", "HT-2026-0417:电话 154****0001;");
    expect_found(b, "分行", LIN, "HT-2026-0417:证件号码 3****************6;");
    expect_found(b, "分行", "好又多超市", "HT-2026-0417:保证人云汀市青棠区好又多超市有限公司;");
    expect_found(b, "分行", "安泰食品", "HT-2026-0417:保证人云汀安泰食品有限公司;");
    expect_found(b, "青棠支行", "7788",
                 "HT-2026-0417:保证人云汀市青棠区好又多超市有限公司，电话 154****7788;");
    expect_found(b, "澜屿支行", "7788", "");
    expect_found(b, "澜屿支行", "HT-2026-0417", "");
}

static void a_variant_character_and_any_dot_find_the_name(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_guarantor(b, OF("HT-1", "P1"), "𠮷祥髙峰商行"));
    ACCEPTED(send_guarantor(b, OF("HT-1", "P2"), "古丽娜尔·阿不都"));
    catch_up(b);
    static const char *const shop[] = {"吉祥", "𠮷祥", "吉祥高峯商行", "吉祥\u2fbc峰",
                                       "吉\ufe00祥"};
    static const char *const person[] = {"古丽娜尔.阿", "古丽娜尔･阿不都", "古丽娜尔●阿"};
    for (size_t i = 0; i < COUNT_OF(shop); i++)
        expect_found(b, "分行", shop[i], "HT-1:保证人𠮷祥髙峰商行;");
    for (size_t i = 0; i < COUNT_OF(person); i++)
        expect_found(b, "分行", person[i], "HT-1:保证人古丽娜尔·阿不都;");
    expect_found(b, "分行", "古祥", "");
    /* The key is still that of the name as it is written, as in the indexes of earlier releases. */
    int64_t id;
    size_t  n = 0;
    assert_ok(
        loan_index_find(b->f.db, lookup_hash_sought(&b->f.bank, BYTES_LIT("𠮷祥")), &id, 1, &n));
    assert_int_equal(n, 1);
}

static void a_correction_counts_and_the_old_value_finds_nothing(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    catch_up(b);
    ACCEPTED(send_correction(b, OF("HT-1", "K1"), "C1", "borrower.phone", "15400004321"));
    expect_found(b, "分行", "0001", ""); /* also while the index is behind */
    catch_up(b);
    expect_found(b, "分行", "4321", "HT-1:电话 154****4321;");
}

static void an_import_waits_only_for_new_records(void **state)
{
    struct installed_bank          *b = *state;
    const struct litigation_context l = {.bank = &b->f.bank, .db = b->f.db};
    struct unindexed_loan_batch     next;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_drawdown(b, OF("HT-1", "D1"), "JJ-990055"));
    assert_ok(contract_search_prepare(&(struct import_source){.l = &l}));
    expect_found(b, "分行", "990055", "HT-1:借据号 JJ-990055;");
    /* An upgrade leaves the earlier ledgers to the job. */
    assert_ok(db_begin(b->f.db));
    assert_ok(DB_RUN(b->f.db, "UPDATE label_feed SET ledgers_until = after_record"));
    assert_ok(db_commit(b->f.db));
    assert_ok(contract_search_prepare(&(struct import_source){.l = &l}));
    assert_ok(loan_index_find_unindexed_loans(b->f.db, &next));
    assert_true(next.moves_on);
}

/* More than a lot of them, and more than a part of the index holds. */
static void the_newest_of_many_are_found_and_the_oldest_too(void **state)
{
    struct installed_bank          *b = *state;
    const struct permission_request p = {
        .act = ACT_LOAN_FIND, .role = ROLE_OFFICER, .unit = "青棠支行"};
    DEFER(buf_fini) struct buf found = {0}, why = {0};
    const struct loan_search   s = {&b->f.bank, b->f.db, &p, &found, note_found, FIND_LOANS_MAX};
    bool                       has_more = false;
    for (int i = 1; i <= LOAN_INDEX_PART + 4; i++) {
        char number[24];
        (void)snprintf(number, sizeof number, "HT-7%03d", i);
        ACCEPTED(send_contract(b, OF(number, number), LIN, "青棠支行"));
    }
    catch_up(b);
    assert_ok(loans_find(&s, BYTES_LIT("林晓岚"), &has_more, &why));
    assert_true(has_more && bytes_starts(buf_bytes(&found), BYTES_LIT("HT-7260:")));
    struct loan_search whole = s;
    whole.loans_max = INT32_MAX;
    assert_ok(loans_find(&whole, BYTES_LIT("林晓岚"), &has_more, &why));
    assert_true(!has_more && memmem(found.p, found.n, "HT-7001:", strlen("HT-7001:")) != NULL);
    expect_found(b, "分行", "7001", "HT-7001:合同号 HT-7001;");
    assert_err(loans_find(&s, BYTES_LIT("林 -"), &has_more, &why), GZ_MALFORMED);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(by_names_and_numbers_however_they_are_typed),
        INSTALLED_TEST(a_variant_character_and_any_dot_find_the_name),
        INSTALLED_TEST(a_correction_counts_and_the_old_value_finds_nothing),
        INSTALLED_TEST(an_import_waits_only_for_new_records),
        INSTALLED_TEST(the_newest_of_many_are_found_and_the_oldest_too),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
