#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <unistd.h>

#include "app/key_gate.h"
#include "check.h"
#include "host/turn.h"

enum { SOON_US = 50 * 1000, LONG_MS = 20000, USERS = 6, ROUNDS = 300 };

static struct key_gate gate;
static _Atomic int     inside, alone, entered;

static int set_up(void **state)
{
    (void)state;
    inside = alone = entered = 0;
    key_gate_init(&gate);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    key_gate_fini(&gate);
    return 0;
}

static void *enter_once(void *ctx)
{
    DEFER(key_gate_leave) struct key_gate *g = key_gate_enter(&gate);
    entered = 1;
    return ctx;
}

static void whoever_comes_waits_while_somebody_is_alone(void **state)
{
    pthread_t thread;
    (void)state;
    assert_ok(key_gate_be_alone(&gate, 0));
    assert_int_equal(pthread_create(&thread, NULL, enter_once, NULL), 0);
    (void)usleep(SOON_US);
    assert_int_equal(entered, 0);
    struct key_gate *g = &gate;
    key_gate_reopen(&g);
    pthread_join(thread, NULL);
    assert_int_equal(entered, 1);
}

static void *give_back(void *ctx)
{
    (void)usleep(SOON_US);
    entered = 1;
    key_gate_return(&gate);
    return ctx;
}

/* The others go on meanwhile. */
static void what_was_lent_is_waited_for(void **state)
{
    pthread_t        thread;
    struct key_gate *g = key_gate_enter(&gate);
    (void)state;
    key_gate_lend(g);
    key_gate_leave(&g);
    assert_err(key_gate_be_alone(&gate, 10), GZ_BUSY);
    g = key_gate_enter(&gate);
    key_gate_leave(&g);
    assert_int_equal(pthread_create(&thread, NULL, give_back, NULL), 0);
    assert_ok(key_gate_be_alone(&gate, LONG_MS));
    assert_int_equal(entered, 1);
    pthread_join(thread, NULL);
    key_gate_reopen(&g);
}

static void *use(void *ctx)
{
    for (int i = 0; i < ROUNDS; i++) {
        DEFER(key_gate_leave) struct key_gate *g = key_gate_enter(&gate);
        inside++;
        assert(alone == 0);
        if (i % 3 == 0) key_gate_lend(g);
        (void)usleep(10);
        if (i % 3 == 0) key_gate_return(g);
        inside--;
    }
    return ctx;
}

static void *change(void *ctx)
{
    for (int i = 0; i < ROUNDS / 3; i++) {
        assert(key_gate_be_alone(&gate, LONG_MS) == GZ_OK);
        DEFER(key_gate_reopen) struct key_gate *g = &gate;
        assert(inside == 0 && alone++ == 0);
        (void)usleep(10);
        alone--;
    }
    return ctx;
}

static void many_and_one_are_never_there_together(void **state)
{
    pthread_t threads[USERS + 2];
    (void)state;
    for (size_t i = 0; i < COUNT_OF(threads); i++)
        assert_int_equal(pthread_create(&threads[i], NULL, i < USERS ? use : change, NULL), 0);
    for (size_t i = 0; i < COUNT_OF(threads); i++) pthread_join(threads[i], NULL);
}

static void *be_alone_once(void *ctx)
{
    alone = key_gate_be_alone(&gate, LONG_MS) == GZ_OK;
    key_gate_reopen(&(struct key_gate *){&gate});
    return ctx;
}

static bool is_closed(void)
{
    TURN_TAKE(gate.lock);
    return gate.is_closed;
}

/* A thread inside enters again, and then waits for another thread that has to enter. */
static void those_inside_can_finish_after_the_gate_has_closed(void **state)
{
    pthread_t        closer, helper;
    struct key_gate *g = key_gate_enter(&gate);
    (void)state;
    assert_int_equal(pthread_create(&closer, NULL, be_alone_once, NULL), 0);
    while (!is_closed()) (void)sched_yield();
    (void)enter_once(NULL);
    assert_int_equal(pthread_create(&helper, NULL, enter_once, NULL), 0);
    pthread_join(helper, NULL);
    assert_int_equal(alone, 0);
    key_gate_leave(&g);
    pthread_join(closer, NULL);
    assert_int_equal(alone, 1);
}

static void without_a_gate_nothing_happens(void **state)
{
    struct key_gate *g = key_gate_enter(NULL);
    (void)state;
    assert_null(g);
    key_gate_lend(g);
    key_gate_return(g);
    key_gate_leave(&g);
    assert_ok(key_gate_be_alone(NULL, 0));
    key_gate_reopen(&g);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(whoever_comes_waits_while_somebody_is_alone, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(what_was_lent_is_waited_for, set_up, tear_down),
        cmocka_unit_test_setup_teardown(many_and_one_are_never_there_together, set_up, tear_down),
        cmocka_unit_test_setup_teardown(those_inside_can_finish_after_the_gate_has_closed, set_up,
                                        tear_down),
        cmocka_unit_test(without_a_gate_nothing_happens),
    };
    RUN_TESTS(tests);
}
