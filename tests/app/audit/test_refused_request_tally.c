/* Strangers' refusals become a bounded number of lines, whose counts add up to all of them. */
#include "app/audit/refused_request_counts.h"

#include <stdio.h>

#include "check.h"

enum { HOUR_S = 3600, NOON_S = 1000 * HOUR_S };

struct tallied {
    struct refused_request_counts_of_hour tally;
    struct buf                            lines;
};

static void tallied_fini(struct tallied *t)
{
    refused_request_counts_fini(&t->tally);
    buf_fini(&t->lines);
}

static void refuse(struct tallied *t, const char *door, int network, int account, enum role role)
{
    struct audit_entry x = {.at = {NOON_S, 0}, .act = "session", .listener = door, .role = role};
    (void)snprintf(x.from, sizeof x.from, "2001:db8:%x::%x", network, account);
    if (role != ROLE_NOBODY) (void)snprintf(x.actor, sizeof x.actor, "%d:%d", (int)role, account);
    assert_ok(refused_request_counts_add(&t->tally, &x, &t->lines));
}

static size_t count_lines(const struct tallied *t)
{
    return t->lines.n / sizeof(struct audit_entry);
}

static const struct audit_entry *line_at(const struct tallied *t, size_t i)
{
    return (const struct audit_entry *)(const void *)t->lines.p + i;
}

static void the_count_follows_when_the_hour_ends(void **)
{
    DEFER(tallied_fini) struct tallied t = {0};
    for (int i = 0; i < 100; i++) refuse(&t, "phone", 1, i, ROLE_NOBODY);
    assert_ok(refused_request_counts_flush_past_hour(
        &t.tally, (struct time){NOON_S + HOUR_S - 1, 0}, &t.lines));
    assert_int_equal(count_lines(&t), 1);
    assert_ok(refused_request_counts_flush_past_hour(&t.tally, (struct time){NOON_S + HOUR_S, 0},
                                                     &t.lines));
    assert_ok(refused_request_counts_flush(&t.tally, &t.lines));
    assert_int_equal(count_lines(&t), 2);
    assert_int_equal(line_at(&t, 1)->count, 99);
    assert_string_equal(line_at(&t, 1)->result, AUDIT_REPEATED);
    assert_string_equal(line_at(&t, 1)->from, line_at(&t, 0)->from);
}

static void varying_networks_and_customers_hide_no_staff(void **)
{
    DEFER(tallied_fini) struct tallied t = {0};
    int64_t                            sum = 0;
    for (int i = 0; i < 1000; i++) refuse(&t, "phone", i, i, ROLE_BORROWER);
    assert_int_equal(count_lines(&t), TALLY_CUSTOMERS_MAX + TALLY_NETWORKS_MAX + 1);
    for (int i = 0; i < 1000; i++) refuse(&t, "pages", i, i, ROLE_NOBODY);
    const size_t before = count_lines(&t);
    for (int i = 0; i < 1000; i++) refuse(&t, "pages", i, 7, ROLE_SECURITY);
    assert_int_equal(count_lines(&t), before + 1);
    assert_ok(refused_request_counts_flush(&t.tally, &t.lines));
    assert_int_equal(count_lines(&t), before + 1 + 3);
    const struct audit_entry *last = line_at(&t, count_lines(&t) - 1);
    assert_string_equal(last->actor, line_at(&t, before)->actor);
    assert_string_equal(last->from, AUDIT_FROM_MANY);
    for (size_t i = 0; i < count_lines(&t); i++) sum += line_at(&t, i)->count;
    assert_int_equal(sum, 3000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_count_follows_when_the_hour_ends),
        cmocka_unit_test(varying_networks_and_customers_hide_no_staff),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
