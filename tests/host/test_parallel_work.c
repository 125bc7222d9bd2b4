/* Every piece is worked once and then ended once, in order, however the hands overtake each other.
 */
#include <sched.h>
#include <semaphore.h>
#include <stdatomic.h>

#include "check.h"
#include "host/parallel_work.h"

enum { PIECES = 3000 };

struct tally {
    atomic_int  worked[PIECES];
    atomic_int  ending;
    atomic_bool is_wrong;
    size_t      ended;
    sem_t       last_is_worked;
};

static void count_work(void *ctx, size_t hand, size_t piece)
{
    struct tally *t = ctx;
    if (piece % 5 == hand) (void)sched_yield();
    t->worked[piece]++;
}

static void count_end(void *ctx, size_t hand, size_t piece)
{
    struct tally *t = ctx;
    if (t->ending++ != 0 || t->worked[piece] != 1 || t->ended != piece) t->is_wrong = true;
    if (piece % 7 == hand) (void)sched_yield();
    t->ended++;
    t->ending--;
}

static void pieces_end_in_their_order(void **)
{
    for (size_t hands = 1; hands <= PARALLEL_THREADS_MAX; hands++) {
        struct tally t = {0};
        parallel_work_run(&(struct parallel_work){0, &t, count_work, count_end}, hands);
        assert_int_equal(t.ended, 0);
        parallel_work_run(&(struct parallel_work){PIECES, &t, count_work, count_end}, hands);
        assert_int_equal(t.ended, PIECES);
        assert_false(t.is_wrong);
    }
}

static void pieces_need_no_end(void **)
{
    struct tally t = {0};
    parallel_work_run(&(struct parallel_work){PIECES, &t, count_work, NULL}, PARALLEL_THREADS_MAX);
    for (size_t i = 0; i < PIECES; i++) assert_int_equal(t.worked[i], 1);
}

static void hold_first(void *ctx, size_t hand, size_t piece)
{
    struct tally *t = ctx;
    if (piece == 0) (void)sem_wait(&t->last_is_worked);
    count_work(t, hand, piece);
    if (piece == 2) (void)sem_post(&t->last_is_worked);
}

static void a_slow_piece_holds_up_no_other_work(void **)
{
    struct tally t = {0};
    assert_int_equal(sem_init(&t.last_is_worked, 0, 0), 0);
    parallel_work_run(&(struct parallel_work){3, &t, hold_first, count_end}, 2);
    assert_int_equal(t.ended, 3);
    assert_false(t.is_wrong);
}

static void one_piece_needs_no_thread(void **)
{
    assert_int_equal(parallel_work_choose_thread_count(0), 1);
    assert_int_equal(parallel_work_choose_thread_count(1), 1);
    assert_in_range(parallel_work_choose_thread_count(PIECES), 1, PARALLEL_THREADS_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pieces_end_in_their_order),
        cmocka_unit_test(pieces_need_no_end),
        cmocka_unit_test(a_slow_piece_holds_up_no_other_work),
        cmocka_unit_test(one_piece_needs_no_thread),
    };
    RUN_TESTS(tests);
}
