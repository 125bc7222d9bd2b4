/* When a bank that came back from a copy asks, and how long a person's answer holds. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "check.h"
#include "host/file.h"
#include "host/host.h"
#include "log/comeback.h"

enum { PATH = 64, NOW = 1790000000, LATER = NOW + 3600 };

static char folder[PATH];

static int set_up(void **)
{
    (void)strcpy(folder, "/tmp/guzheng-comeback-XXXXXX");
    return mkdtemp(folder) == NULL;
}

static int tear_down(void **)
{
    return folder_remove(folder) != GZ_OK;
}

static bool asks(void)
{
    struct comeback c;
    assert_ok(comeback_read(folder, &c));
    return comeback_waits(&c);
}

static bool asks_after_log(uint64_t size, int64_t cosigned_s)
{
    assert_ok(comeback_note_log(folder, size, cosigned_s));
    return asks();
}

/* Of submissions the log has those before log_next, the store those before store_next. */
static bool asks_after_store(uint64_t log_next, uint64_t store_next, bool is_imported)
{
    const struct comeback_store s = {log_next, store_next, is_imported};
    struct comeback             c;
    assert_ok(comeback_note_store(folder, &s, &c));
    assert_int_equal(comeback_waits(&c), asks());
    return asks();
}

static void a_store_that_has_all_asks_nobody(void **)
{
    assert_false(asks());
    assert_false(asks_after_store(1, 1, false)); /* a new bank */
    assert_false(asks_after_store(7, 7, false));
    assert_false(asks_after_store(7, 8, false)); /* one is on its way */
    assert_err(comeback_confirm_old_instance_stopped(folder, NOW), GZ_MISSING);
}

static void a_log_that_was_behind_asks_until_a_person_answers(void **)
{
    assert_true(asks_after_log(5, NOW));
    assert_true(asks_after_store(7, 7, false)); /* now it has all, and looks as ever */
    assert_true(asks_after_store(7, 7, true));
    assert_ok(comeback_confirm_old_instance_stopped(folder, LATER));
    assert_false(asks());
    assert_err(comeback_confirm_old_instance_stopped(folder, LATER), GZ_CONFLICT);
    assert_false(asks_after_store(7, 7, false));
    assert_err(comeback_confirm_old_instance_stopped(folder, LATER),
               GZ_MISSING); /* it is used up */
    assert_true(asks_after_log(6, NOW));
}

/* Nobody else is known to have written: the log was lost, and the courts give it back. */
static void a_lost_log_asks_nobody(void **)
{
    assert_false(asks_after_log(0, NOW));
    assert_false(asks_after_log(3, NOW)); /* killed while it was fetched */
    assert_false(asks_after_store(7, 7, false));
    assert_true(asks_after_log(3, NOW));
}

static void the_right_database_takes_the_question_back_and_an_import_does_not(void **)
{
    assert_true(asks_after_store(7, 5, false));
    assert_true(asks_after_store(7, 7, true));
    assert_false(asks_after_store(7, 7, false));
}

/* Confirmed before the import, with restarts in between. */
static void a_confirmation_holds_until_all_is_taken_over(void **)
{
    assert_true(asks_after_store(7, 5, false));
    assert_ok(comeback_confirm_old_instance_stopped(folder, NOW));
    assert_false(asks_after_log(9, NOW - 60)); /* what the old one did before it went off */
    assert_false(asks_after_store(9, 5, false));
    assert_false(asks_after_store(9, 5, false));
    assert_false(asks_after_store(9, 9, true));
    assert_true(asks_after_store(9, 5, false)); /* a database that was set back once more */
}

static void confirm_and_look(void)
{
    assert_true(asks_after_store(7, 5, false));
    assert_ok(comeback_confirm_old_instance_stopped(folder, NOW));
    assert_false(asks_after_store(7, 5, false));
}

static void a_confirmation_does_not_hold_for_another_copy(void **)
{
    confirm_and_look();
    assert_true(asks_after_store(8, 5, false)); /* the chain has gone on in our name */
    assert_ok(comeback_confirm_old_instance_stopped(folder, NOW));
    assert_false(asks_after_store(8, 5, false));
    assert_true(asks_after_store(8, 4, false)); /* an older database */
    assert_ok(comeback_confirm_old_instance_stopped(folder, NOW));
    assert_true(asks_after_log(9, LATER)); /* cosigned after the old one was said to be off */
    assert_ok(comeback_confirm_old_instance_stopped(folder, LATER));
    assert_false(asks_after_store(8, 4, false));
    assert_true(asks_after_log(9, NOW)); /* it had all, so this is a copy of that state */
}

static void a_damaged_file_asks(void **)
{
    char path[PATH + 16];
    assert_true(asks_after_store(7, 5, false));
    (void)snprintf(path, sizeof path, "%s/comeback", folder);
    assert_int_equal(truncate(path, 20), 0);
    assert_true(asks());
    assert_ok(comeback_confirm_old_instance_stopped(folder, NOW));
    assert_false(asks());
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_store_that_has_all_asks_nobody),
        CASE(a_log_that_was_behind_asks_until_a_person_answers),
        CASE(a_lost_log_asks_nobody),
        CASE(the_right_database_takes_the_question_back_and_an_import_does_not),
        CASE(a_confirmation_holds_until_all_is_taken_over),
        CASE(a_confirmation_does_not_hold_for_another_copy),
        CASE(a_damaged_file_asks),
    };
    RUN_TESTS(tests);
}
