/* Finding a loan whose contract number resembles another. */
#include "store/evidence/contract_number_index.h"

#include "store/store_fixture.h"

enum { LOANS = 50 };

static struct contract_number_index_row number_n(uint64_t n, int64_t similarity)
{
    struct contract_number_index_row row = {.similarity_hash_prefix = similarity};
    memcpy(row.normalised_hash, hash_n(n).b, HASH_SIZE);
    return row;
}

static int64_t add_loan(uint64_t n, int64_t similarity, bool has_contract)
{
    struct contract_number_index_row row = number_n(n, similarity);
    struct matter                    m;
    add_matter(n, &m);
    if (has_contract) assert_ok(take_in(n, &m, NULL));
    row.matter_id = m.id;
    assert_ok(loan_name_add(db, &row));
    return m.id;
}

static int64_t find_similar(uint64_t n, int64_t similarity)
{
    const struct contract_number_index_row row = number_n(n, similarity);
    int64_t                                loan_id = 0;
    const enum gz_err e = contract_number_index_find_similar(db, &row, &loan_id);
    assert_int_equal(e, loan_id == 0 ? GZ_MISSING : GZ_OK);
    return loan_id;
}

static void only_another_number_with_a_contract_is_similar(void **)
{
    assert_ok(db_begin(db));
    add_loan(1, 7, false);
    assert_int_equal(find_similar(3, 7), 0);
    const int64_t loan_id = add_loan(2, 7, true);
    assert_int_equal(find_similar(3, 7), loan_id);
    assert_int_equal(find_similar(2, 7), 0);
    assert_int_equal(find_similar(3, 8), 0);
    assert_ok(db_commit(db));
}

static int64_t count_contracts_read(void)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    assert_ok(pg_link_run_sql(
        db->link, "SELECT pg_stat_get_xact_tuples_returned('record_loan_contract'::regclass)", &r));
    return pg_result_first_int64(r);
}

/* The first search fixes the plan while the tables are empty, as in a new bank. */
static void postgresql_reads_no_contract_for_a_new_number(void **)
{
    if (!tests_on_server()) skip();
    assert_ok(db_begin(db));
    assert_int_equal(find_similar(LOANS, LOANS), 0);
    for (unsigned n = 0; n < LOANS; n++) add_loan(n, n, true);
    const int64_t before = count_contracts_read();
    assert_int_equal(find_similar(LOANS, LOANS), 0);
    assert_int_equal(count_contracts_read(), before);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(only_another_number_with_a_contract_is_similar),
        STORE_TEST(postgresql_reads_no_contract_for_a_new_number),
    };
    RUN_TESTS(tests);
}
