/* Suits: what is stored comes back, and nobody approves what he drafted. */
#include "store/litigation/suit_table.h"

#include "store/people/user_account.h"
#include "store/store_fixture.h"

static int64_t add_account(const char *name)
{
    struct account a = {.role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    (void)snprintf(a.name, sizeof a.name, "%s", name);
    assert_ok(account_add(db, &a));
    return a.id;
}

static enum gz_err note_approval(void *approved_ms, const struct suit_metadata *head)
{
    *(int64_t *)approved_ms = head->approved_ms;
    return GZ_OK;
}

/* The count of approvals since yesterday must not fall when a suit is drafted again. */
static void assert_approval_outlasts_drafts(struct suit *s)
{
    const int64_t approved_ms = s->approved_ms;
    s->state = SUIT_DRAFTED;
    s->approved_by = s->approved_ms = 0;
    for (int drafts = 0; drafts < 2; drafts++) {
        int64_t listed_ms = 0;
        assert_ok(db_begin(db));
        assert_ok(suit_update(db, s));
        assert_ok(db_commit(db));
        assert_ok(suit_list_metadata(db, note_approval, &listed_ms));
        assert_int_equal(listed_ms, approved_ms);
    }
}

static void a_suit_comes_back_whole(void **)
{
    DEFER(suit_fini) struct suit s = {.reference = "S20261221-0001",
                                      .state = SUIT_DRAFTED,
                                      .version = 1,
                                      .drafted_ms = 5,
                                      .content_hash = hash_n(3)};
    DEFER(suit_fini) struct suit found = {0};
    struct matter                m;
    uint64_t                     count;
    assert_ok(buf_add_str(&s.encrypted_draft, "sealed"));
    assert_ok(db_begin(db));
    add_matter(1, &m);
    s.matter_id = m.id;
    s.drafted_by = add_account("a");
    const int64_t other = add_account("b");
    assert_ok(suit_add(db, &s));
    assert_ok(db_commit(db));
    assert_ok(suit_get(db, BYTES_LIT("S20261221-0001"), &found));
    assert_true(found.id == s.id && found.approved_by == 0 && found.encrypted_draft.n == 6);
    assert_true(hash_eq(found.content_hash, s.content_hash));

    found.state = SUIT_APPROVED;
    found.approved_ms = 9;
    found.approved_by = found.drafted_by;
    assert_ok(db_begin(db));
    ASSERT_REFUSED(db, suit_update(db, &found)); /* the database itself refuses */
    found.approved_by = other;
    assert_ok(suit_update(db, &found));
    assert_ok(db_commit(db));
    assert_ok(suit_get_newest_of_loan(db, m.id, &found));
    assert_int_equal(found.approved_by, other);
    assert_approval_outlasts_drafts(&found);
    assert_ok(suit_count_by_reference_prefix(db, BYTES_LIT("S20261221-"), &count));
    assert_int_equal(count, 1);
    assert_err(suit_get(db, BYTES_LIT("S2"), &found), GZ_MISSING);
    assert_sound();
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(a_suit_comes_back_whole)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
