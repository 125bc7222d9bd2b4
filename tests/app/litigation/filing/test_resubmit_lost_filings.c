/* A docket only grows: which entries does a court have no more, and what goes back to it? */
#include "app/litigation/filing/resubmit_filings_lost_by_court.h"

#include "app/litigation/filing/update_filing_state.h"
#include "host/json_ref.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/kept_status.h"
#include "store/litigation/suit_table.h"
#include "store/store_fixture.h"

static bool has_lost(const char *held, const char *newer)
{
    DEFER(json_unref) json_t *a = json_loads(held, 0, NULL);
    DEFER(json_unref) json_t *b = json_loads(newer, 0, NULL);
    assert_true(a != NULL && b != NULL);
    return docket_has_lost_entries(a, b);
}

#define RECEIVED "{\"at\":\"1\",\"by\":\"platform\",\"code\":\"received\"}"
#define ACCEPTED "{\"at\":\"2\",\"by\":\"clerk\",\"code\":\"accepted\"}"
#define SERVED(at, party)                                                                          \
    "{\"at\":\"" #at "\",\"when\":\"1\",\"party\":" #party ",\"code\":\"served\"}"
#define PAID "{\"at\":\"3\",\"by\":\"platform\",\"code\":\"paid\"}"

static void what_only_grows_has_lost_nothing(void **)
{
    assert_false(has_lost("{}", "{\"docket\":[]}"));
    assert_false(has_lost("{\"docket\":[" RECEIVED "]}", "{\"docket\":[" RECEIVED "]}"));
    assert_false(
        has_lost("{\"docket\":[" RECEIVED "]}", "{\"docket\":[" RECEIVED "," ACCEPTED "]}"));
    /* A newer court says more of an entry. */
    assert_false(has_lost("{\"docket\":[" RECEIVED "]}",
                          "{\"docket\":[{\"at\":\"1\",\"code\":\"received\",\"files\":[]}]}"));
}

static void an_entry_that_is_gone_is_missed(void **)
{
    assert_true(
        has_lost("{\"docket\":[" RECEIVED "," ACCEPTED "]}", "{\"docket\":[" RECEIVED "]}"));
    /* Another one of the same kind is none. */
    assert_true(has_lost("{\"docket\":[" ACCEPTED "]}",
                         "{\"docket\":[{\"at\":\"9\",\"code\":\"accepted\"}]}"));
    assert_true(has_lost("{\"docket\":[" RECEIVED "]}", "{}"));
    /* Two were served on one day. */
    assert_true(has_lost("{\"docket\":[" SERVED(2, 1) "]}", "{\"docket\":[" SERVED(1, 0) "]}"));
}

static void what_a_clerk_has_entered_again_is_there(void **)
{
    assert_false(has_lost("{\"docket\":[" ACCEPTED "]}",
                          "{\"docket\":[" RECEIVED
                          ",{\"at\":\"9\",\"when\":\"2\",\"code\":\"accepted\"}]}"));
}

/* A suit that the court has. */
static void add_filed(struct filing *f)
{
    struct account a = {
        .name = "a", .role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit   s = {.reference = "S", .state = SUIT_APPROVED, .version = 1, .drafted_ms = 5};
    struct matter m;
    add_matter(1, &m);
    assert_ok(account_add(db, &a));
    s.matter_id = f->matter_id = m.id;
    s.drafted_by = f->filed_by = a.id;
    assert_ok(suit_add(db, &s));
    f->suit_id = s.id;
    assert_ok(buf_add_str(&f->sealed, "sealed"));
    assert_ok(filing_add(db, f));
}

static void loses(struct filing *f, const char *status, const char *kept)
{
    DEFER(kept_status_fini) struct kept_status k = {0};
    f->status.n = 0;
    assert_ok(buf_add_str(&f->status, status));
    assert_ok(filing_mark_lost_by_court(db, f));
    assert_ok(kept_status_get(db, f->id, &k));
    assert_ok(buf_add_byte(&k.status, 0));
    assert_string_equal((const char *)k.status.p, kept);
}

/* Twice within days: the clerk had not entered the first lost steps again. */
static void a_court_that_loses_twice_gets_all_back(void **)
{
    static const char                whole[] = "{\"docket\":[" RECEIVED "," ACCEPTED "]}";
    static const char                again[] = "{ \"docket\":[" RECEIVED "," ACCEPTED "," PAID "]}";
    DEFER(filing_fini) struct filing f = {
        .reference = "S", .kind = "first_instance", .context.state = FILING_FILED};
    assert_ok(db_begin(db));
    add_filed(&f);
    loses(&f, whole, whole);
    loses(&f, "{\"docket\":[" RECEIVED "]}", whole); /* it never went back */
    assert_ok(filing_todo_mark_done(db, f.id, FILING_TASK_VANISHED));
    loses(&f, "{\"docket\":[" RECEIVED "," PAID "]}",
          "{\"docket\":[" RECEIVED "," ACCEPTED "," PAID "]}");
    assert_ok(filing_todo_mark_done(db, f.id, FILING_TASK_VANISHED));
    loses(&f, again, again); /* all was entered: as it came */
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_only_grows_has_lost_nothing),
                                       cmocka_unit_test(an_entry_that_is_gone_is_missed),
                                       cmocka_unit_test(what_a_clerk_has_entered_again_is_there),
                                       STORE_TEST(a_court_that_loses_twice_gets_all_back)};
    RUN_TESTS(tests);
}
