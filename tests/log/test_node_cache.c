/* The upper levels of a tree in memory. */
#include "log/node_cache.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "check.h"
#include "host/host.h"

enum { THREADS = 4, ROUNDS = 200000, NODES = 4096, LEVEL = NODE_CACHE_LOWEST + 2 };

static int file; /* of that level */

static struct hash node_of(unsigned level, uint64_t index)
{
    struct hash h;
    memset(h.b, (int)(index * 7 + level), sizeof h.b);
    write_be64(h.b, index);
    return h;
}

static int make_file(void **state)
{
    (void)state;
    static struct hash nodes[NODES];
    file = open("/tmp", O_RDWR | O_TMPFILE, 0600);
    for (size_t i = 0; i < NODES; i++) nodes[i] = node_of(LEVEL, i);
    return file >= 0 && write(file, nodes, sizeof nodes) == sizeof nodes ? 0 : -1;
}

static int close_file(void **state)
{
    (void)state;
    return close(file);
}

/* Without a file only what is in memory is there. */
static bool is_kept(struct node_cache *c, unsigned level, uint64_t index)
{
    struct hash got;
    if (node_cache_get(c, level, index, 0, -1, &got) != GZ_OK) return false;
    assert_true(hash_eq(got, node_of(level, index)));
    return true;
}

static void a_level_is_there_once_it_was_read(void **state)
{
    (void)state;
    struct node_cache *c = NULL;
    struct hash        got;
    log_set_level(LOG_ALARM);
    assert_ok(node_cache_new(&c));
    assert_false(is_kept(c, LEVEL, 5));
    assert_ok(node_cache_get(c, LEVEL, 5, 100, file, &got));
    assert_true(hash_eq(got, node_of(LEVEL, 5)));
    for (uint64_t i = 0; i < 100; i++) assert_true(is_kept(c, LEVEL, i));
    assert_false(is_kept(c, LEVEL, 100)); /* not committed then */
    assert_false(is_kept(c, LEVEL + 1, 5));
    assert_false(is_kept(c, LEVEL - 1, 5));
    assert_ok(node_cache_get(c, LEVEL, 100, 101, file, &got));
    assert_true(is_kept(c, LEVEL, 100));
    node_cache_fetch(c, 100 << LEVEL);
    node_cache_free(&c);
    assert_null(c);
}

static void what_has_no_place_comes_from_the_file(void **state)
{
    (void)state;
    static const struct {
        unsigned level;
        uint64_t index, have;
    } rows[] = {{LEVEL, 5, 5}, /* of an open that has committed nothing yet */
                {NODE_CACHE_LOWEST + 22, 1, 2},
                {NODE_CACHE_LOWEST + 23, 0, 1},
                {40, 3, 4}};
    struct node_cache *c = NULL;
    struct hash        got;
    assert_ok(node_cache_new(&c));
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        assert_ok(node_cache_get(c, rows[i].level, rows[i].index, rows[i].have, file, &got));
        assert_true(hash_eq(got, node_of(LEVEL, rows[i].index)));
        assert_false(is_kept(c, rows[i].level, rows[i].index));
    }
    assert_ok(node_cache_get(NULL, LEVEL, 5, 100, file, &got));
    assert_false(is_kept(NULL, LEVEL, 5));
    node_cache_fetch(NULL, 5);
    node_cache_free(&c);
}

static void what_cannot_be_read_fails_for_who_asks_for_it(void **state)
{
    (void)state;
    struct node_cache *c = NULL;
    struct hash        got;
    assert_ok(node_cache_new(&c));
    assert_err(node_cache_get(c, LEVEL, NODES, NODES + 1, file, &got), GZ_MISSING);
    assert_ok(node_cache_get(c, LEVEL, NODES - 1, NODES + 1, file, &got));
    assert_true(hash_eq(got, node_of(LEVEL, NODES - 1)));
    node_cache_free(&c);
}

static void tails_are_of_the_size_that_was_put_last(void **state)
{
    (void)state;
    struct node_cache        *c = NULL;
    const struct merkle_tails five = {.size = 5, .roots = {node_of(1, 5), node_of(2, 5)}};
    const struct merkle_tails eight = {.size = 8, .roots = {node_of(1, 8)}};
    struct merkle_tails       got;
    assert_ok(node_cache_new(&c));
    assert_false(node_cache_get_tails(c, 5, &got));
    node_cache_put_tails(c, &five);
    assert_true(node_cache_get_tails(c, 5, &got));
    assert_memory_equal(got.roots, five.roots, 2 * sizeof got.roots[0]);
    node_cache_put_tails(c, &eight);
    assert_false(node_cache_get_tails(c, 5, &got));
    assert_true(node_cache_get_tails(c, 8, &got));
    assert_false(node_cache_get_tails(NULL, 8, &got));
    node_cache_free(&c);
}

struct reading {
    struct node_cache *cache;
    _Atomic uint64_t   committed; /* grows while they read */
};

static void *read_nodes(void *ctx)
{
    struct reading *r = ctx;
    uint64_t        random = (uint64_t)(uintptr_t)&random | 1, wrong = 0;
    for (unsigned i = 0; i < ROUNDS; i++) {
        random ^= random << 13, random ^= random >> 7, random ^= random << 17;
        uint64_t       have = atomic_load(&r->committed);
        const uint64_t index = random % have;
        struct hash    got = {{0}};
        wrong += node_cache_get(r->cache, LEVEL, index, have, file, &got) != GZ_OK;
        wrong += !hash_eq(got, node_of(LEVEL, index));
        if (have < NODES && i % 16 == 0)
            atomic_compare_exchange_strong(&r->committed, &have, have + 1);
    }
    return wrong == 0 ? ctx : NULL;
}

static void threads_never_read_half_a_node(void **state)
{
    (void)state;
    struct reading r = {.committed = 1};
    pthread_t      threads[THREADS];
    assert_ok(node_cache_new(&r.cache));
    for (size_t i = 0; i < THREADS; i++)
        assert_int_equal(pthread_create(&threads[i], NULL, read_nodes, &r), 0);
    for (size_t i = 0; i < THREADS; i++) {
        void *good = NULL;
        assert_int_equal(pthread_join(threads[i], &good), 0);
        assert_ptr_equal(good, &r);
    }
    assert_int_equal(atomic_load(&r.committed), NODES);
    node_cache_free(&r.cache);
}

/* In the place of the C library's, to play a kernel with other pages. */
static int page_size = 4096, last_advice;

int getpagesize(void)
{
    return page_size;
}

int madvise(void *at, size_t size, int advice)
{
    (void)at, (void)size;
    last_advice = advice;
    return 0;
}

static int advice_with_pages_of(int size)
{
    DEFER(node_cache_free) struct node_cache *cache = NULL;
    page_size = size;
    assert_ok(node_cache_new(&cache));
    return last_advice;
}

static void huge_pages_are_refused_where_they_are_large(void **state)
{
    (void)state;
    assert_int_equal(advice_with_pages_of(64 * 1024), MADV_NOHUGEPAGE);
    assert_int_equal(advice_with_pages_of(16 * 1024), MADV_NOHUGEPAGE);
    assert_int_equal(advice_with_pages_of(4 * 1024), MADV_HUGEPAGE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_level_is_there_once_it_was_read),
        cmocka_unit_test(what_has_no_place_comes_from_the_file),
        cmocka_unit_test(what_cannot_be_read_fails_for_who_asks_for_it),
        cmocka_unit_test(tails_are_of_the_size_that_was_put_last),
        cmocka_unit_test(threads_never_read_half_a_node),
        cmocka_unit_test(huge_pages_are_refused_where_they_are_large),
    };
    return cmocka_run_group_tests(tests, make_file, close_file) != 0;
}
