/* Sessions of the pages: how long they last, and what does not open one. */
#include "api/login_session.h"

#include "app/people/second_factor.h"
#include "store/store_fixture.h"

static char cookie[PAGE_COOKIE_SIZE];

static struct time time_later(int64_t seconds)
{
    return (struct time){1797858000 + seconds, 0};
}

static void begin_session_at(enum route_listener door)
{
    struct login_session s;
    assert_ok(login_session_begin(db, door, &(struct account){.id = 7}, BYTES_LIT(""),
                                  time_later(0), cookie, &s));
}

static enum gz_err find_after(enum route_listener door, int64_t seconds, bool is_attended)
{
    struct login_session s;
    TRY(login_session_find(db, door, bytes_str(cookie), time_later(seconds), &s));
    assert_int_equal(s.row.user_id, 7);
    if (is_attended) login_session_record_activity(db, &s, time_later(seconds));
    return GZ_OK;
}

static void assert_limits(enum route_listener door, int64_t idle_minutes, int64_t hours)
{
    const int64_t idle_s = idle_minutes * 60, whole_s = hours * 3600;
    begin_session_at(door);
    assert_ok(find_after(door, idle_s - 1, false));
    assert_err(find_after(door, idle_s, false), GZ_MISSING);
    for (int64_t at = 0; at < whole_s; at += idle_s - 1) assert_ok(find_after(door, at, true));
    assert_ok(find_after(door, whole_s - 1, true));
    assert_err(find_after(door, whole_s, true), GZ_MISSING);
}

static void each_listener_and_mode_has_its_limits(void **)
{
    real_name_login_configure(true, NULL);
    assert_limits(AT_BANK_PAGES, 15, 8);
    assert_limits(AT_COURT_PAGES, 15, 8);
    assert_limits(AT_CUSTOMER_PAGES, 10, 1);
    assert_limits(AT_BANK_SOCKET, 480, 8);
    real_name_login_configure(false, NULL);
    assert_limits(AT_BANK_PAGES, 30, 12);
    assert_limits(AT_CUSTOMER_PAGES, 30, 12);
    assert_limits(AT_PARTY_PAGES, 10, 1);
}

static void only_its_own_cookie_and_listener_open_a_session(void **)
{
    begin_session_at(AT_CUSTOMER_PAGES);
    assert_err(find_after(AT_BANK_PAGES, 1, true), GZ_MISSING);
    for (size_t i = 0; i < PAGE_COOKIE_SIZE - 1; i++) {
        const char right = cookie[i];
        cookie[i] = right == '0' ? '1' : '0';
        assert_err(find_after(AT_CUSTOMER_PAGES, 1, true), GZ_MISSING);
        cookie[i] = 0;
        assert_err(find_after(AT_CUSTOMER_PAGES, 1, true), GZ_MISSING);
        cookie[i] = right;
    }
    assert_ok(find_after(AT_CUSTOMER_PAGES, 1, true));
    assert_ok(login_session_end(db, bytes_str(cookie)));
    assert_err(find_after(AT_CUSTOMER_PAGES, 1, true), GZ_MISSING);
}

static void a_read_does_not_wait_for_another_writer(void **)
{
    begin_session_at(AT_CUSTOMER_PAGES);
    assert_ok(db_begin(db));
    assert_ok(find_after(AT_CUSTOMER_PAGES, 60, true));
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(each_listener_and_mode_has_its_limits),
        STORE_TEST(only_its_own_cookie_and_listener_open_a_session),
        STORE_TEST(a_read_does_not_wait_for_another_writer),
    };
    RUN_TESTS(tests);
}
