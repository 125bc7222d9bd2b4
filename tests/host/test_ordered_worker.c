/* Pieces are done once, in their order, and none after the end. */
#include <semaphore.h>
#include <stdatomic.h>

#include "check.h"
#include "host/ordered_worker.h"

enum { PIECES = 20000 };

struct done {
    _Atomic uint64_t n;
    _Atomic bool     is_disordered;
    bool             is_held; /* each piece waits for go */
    sem_t            begun, go;
};

static void note(void *ctx, uint64_t piece)
{
    struct done *d = ctx;
    if (d->is_held) {
        sem_post(&d->begun);
        sem_wait(&d->go);
    }
    d->is_disordered |= piece != d->n;
    d->n++;
}

static void pieces_are_done_in_their_order(void **state)
{
    (void)state;
    struct done                                        d = {0};
    DEFER(ordered_worker_close) struct ordered_worker *c = NULL;
    assert_ok(ordered_worker_open(note, &d, &c));
    ordered_worker_wait(c, 0);
    for (uint64_t n = 1; n <= PIECES; n++) {
        ordered_worker_give(c);
        if (n % 7 == 0) ordered_worker_wait(c, n - n % 5);
        assert_true(n % 7 != 0 || d.n >= n - n % 5);
    }
    ordered_worker_wait(c, PIECES);
    assert_int_equal(d.n, PIECES);
    assert_false(d.is_disordered);
}

static void what_is_not_begun_at_the_end_is_never_done(void **state)
{
    (void)state;
    struct done            d = {.is_held = true};
    struct ordered_worker *c = NULL;
    assert_int_equal(sem_init(&d.begun, 0, 0) | sem_init(&d.go, 0, 0), 0);
    assert_ok(ordered_worker_open(note, &d, &c));
    for (size_t i = 0; i < 3; i++) ordered_worker_give(c);
    assert_int_equal(sem_wait(&d.begun), 0);
    assert_int_equal(d.n, 0);
    assert_int_equal(sem_post(&d.go), 0);
    ordered_worker_wait(c, 1);
    for (size_t i = 0; i < 3; i++) assert_int_equal(sem_post(&d.go), 0);
    ordered_worker_close(&c);
    assert_null(c);
    assert_true(d.n >= 1 && d.n <= 3);
    assert_false(d.is_disordered);
    ordered_worker_close(&c); /* of nothing */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pieces_are_done_in_their_order),
        cmocka_unit_test(what_is_not_begun_at_the_end_is_never_done),
    };
    RUN_TESTS(tests);
}
