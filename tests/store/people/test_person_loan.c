/* Loans by their persons: each finds his own, and a loan that goes takes its rows with it. */
#include "store/people/person_loan.h"

#include "store/store_fixture.h"

static const uint8_t one[PERSON_HASH_SIZE] = {1}, other[PERSON_HASH_SIZE] = {2};

struct found {
    size_t             n;
    struct person_loan rows[8];
};
static enum gz_err note_loan(void *ctx, const struct person_loan *p)
{
    struct found *f = ctx;
    f->rows[f->n++] = *p;
    return GZ_OK;
}

static void add_loan(const uint8_t person[PERSON_HASH_SIZE], int64_t matter_id,
                     enum loan_participant_role role)
{
    struct person_loan p = {.matter_id = matter_id, .role = role};
    memcpy(p.person, person, sizeof p.person);
    assert_ok(person_loan_add(db, &p));
}

static void each_finds_his_own(void **)
{
    struct matter m[2];
    struct found  f = {0};
    assert_ok(db_begin(db));
    for (uint64_t i = 0; i < COUNT_OF(m); i++) add_matter(i, &m[i]);
    add_loan(one, m[0].id, PERSON_GUARANTOR);
    add_loan(one, m[1].id, PERSON_OWNER);
    add_loan(one, m[1].id, PERSON_OWNER); /* said twice */
    add_loan(other, m[0].id, PERSON_BORROWER);
    assert_ok(db_commit(db));
    assert_ok(person_list_loan_roles(db, one, note_loan, &f));
    assert_int_equal(f.n, 2);
    assert_true(f.rows[0].matter_id == m[1].id && f.rows[0].role == PERSON_OWNER);
    assert_true(f.rows[1].matter_id == m[0].id && f.rows[1].role == PERSON_GUARANTOR);
    assert_ok(person_loan_check(db, other, m[0].id));
    assert_err(person_loan_check(db, other, m[1].id), GZ_MISSING);
}

static void a_loan_takes_its_rows_along(void **)
{
    struct matter m;
    struct found  f = {0};
    assert_ok(db_begin(db));
    add_matter(1, &m);
    add_loan(one, m.id, PERSON_BORROWER);
    assert_ok(person_loan_remove(db, m.id));
    assert_ok(db_commit(db));
    assert_ok(person_list_loan_roles(db, one, note_loan, &f));
    assert_int_equal(f.n, 0);
}

/* Of what was recorded before there was an index too. */
static void records_of_parties_come_in_their_order(void **)
{
    static const char *const kinds[] = {"loan.party", "loan.contract", "evidence.correction"};
    struct matter            m;
    int64_t                  ids[COUNT_OF(kinds)];
    assert_ok(db_begin(db));
    add_matter(1, &m);
    for (uint64_t i = 0; i < COUNT_OF(kinds); i++) {
        DEFER(record_fini) struct record r = record_n(i, m.id, i + 1);
        const struct event               e = {BYTES_LIT("core"), bytes_str(r.uuid), {0}};
        (void)snprintf(r.kind, sizeof r.kind, "%s", kinds[i]);
        assert_ok(record_add(db, &r, &e));
        ids[i] = r.id;
    }
    struct party_change next;
    assert_ok(person_index_next_change(db, &next));
    assert_true(next.record_id == ids[0] && next.matter_id == m.id);
    assert_ok(person_index_note_change(db, next));
    assert_ok(person_index_next_change(db, &next));
    assert_int_equal(next.record_id, ids[2]);
    assert_ok(person_index_note_change(db, next));
    assert_err(person_index_next_change(db, &next), GZ_MISSING);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(each_finds_his_own),
        STORE_TEST(a_loan_takes_its_rows_along),
        STORE_TEST(records_of_parties_come_in_their_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
