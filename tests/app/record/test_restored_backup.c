/* store_is_behind reads two counters while the publisher moves both. This test stands in for the
 * database and the log, and publishes one submission after each read. */
#include "app/record/restored_backup.h"

#include "check.h"
#include "store/evidence/outbox.h"

static uint64_t numbered, in_log;

static void publish_one(void)
{
    numbered++;
    in_log++;
}

enum gz_err outbox_last_seq(struct db *, uint64_t *seq)
{
    *seq = numbered;
    publish_one();
    return GZ_OK;
}

uint64_t chain_next_seq(const struct chain_files *, struct bytes)
{
    const uint64_t next = in_log + 1;
    publish_one();
    return next;
}

static bool is_behind_at(uint64_t database, uint64_t log)
{
    bool is_behind = false;
    numbered = database;
    in_log = log;
    assert_ok(store_is_behind(NULL, BYTES_LIT("bank"), NULL, &is_behind));
    return is_behind;
}

static void a_publication_between_the_reads_is_no_sign_of_an_old_copy(void **)
{
    assert_false(is_behind_at(7, 7));
    assert_true(is_behind_at(3, 7));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_publication_between_the_reads_is_no_sign_of_an_old_copy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
