/* Who decides about filings that only the court knows, and what he may say of them. */
#include "app/litigation/filing/filings_known_only_to_court.h"

#include "store/store_fixture.h"

static const struct account officer = {.name = "yu", .role = ROLE_OFFICER};
static const struct account reviewer = {.name = "feng", .role = ROLE_REVIEWER};

static void put(const char *reference, const char *status)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {
        .state = FOUND_HOMELESS, .found_ms = 1};
    (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
    assert_ok(buf_add_str(&f.status_json, status));
    assert_ok(db_begin(db));
    assert_ok(filing_known_only_to_court_put(db, &f));
    assert_ok(db_commit(db));
}

static void who_drafts_cannot_settle_them(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    put("S", "{\"kind\":\"first_instance\"}");
    assert_err(dismiss_filing_known_only_to_court(db, &officer, BYTES_LIT("S"), &why), GZ_DENIED);
    assert_true(why.n > 0);
    assert_ok(dismiss_filing_known_only_to_court(db, &reviewer, BYTES_LIT("S"), &why));
    assert_err(dismiss_filing_known_only_to_court(db, &reviewer, BYTES_LIT("S"), &why), GZ_MISSING);
}

/* Else it would stand here as a suit of its own, beside the one that it is about. */
static void a_withdrawal_gets_no_loan_of_its_own(void **)
{
    DEFER(buf_fini) struct buf                                               why = {0};
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {0};
    const struct litigation_context                                          l = {.db = db};
    put("S-C1", "{\"kind\":\"withdrawal\"}");
    assert_err(
        assign_court_only_filing_to_loan(&l, &officer, BYTES_LIT("S-C1"), BYTES_LIT("HT-1"), &why),
        GZ_CONFLICT);
    assert_true(why.n > 0);
    assert_ok(filing_known_only_to_court_get(db, BYTES_LIT("S-C1"), &f));
    assert_int_equal(f.matter_id, 0);
}

/* Its last days run at the court meanwhile. */
static void what_a_court_never_gives_out_waits_for_a_person(void **)
{
    assert_false(filing_known_only_to_court_needs_staff(
        state_after_waiting_for_filing_content(FOUND_UNREAD, UNREAD_AGAIN_MS)));
    assert_true(filing_known_only_to_court_needs_staff(
        state_after_waiting_for_filing_content(FOUND_UNREAD, UNREAD_MS_MAX + 1)));
    assert_int_equal(state_after_waiting_for_filing_content(FOUND_FOREIGN, UNREAD_MS_MAX + 1),
                     FOUND_FOREIGN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(who_drafts_cannot_settle_them), STORE_TEST(a_withdrawal_gets_no_loan_of_its_own),
        cmocka_unit_test(what_a_court_never_gives_out_waits_for_a_person)};
    RUN_TESTS(tests);
}
