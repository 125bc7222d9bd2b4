#include "log/node_cache.h"

#include <pthread.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "host/file.h"

enum {
    LEVELS = 23, /* until one has a single node */
    PAGE_LEVELS = 6,
    PAGE_NODES = 2 << PAGE_LEVELS,
    READ_AHEAD = 512,
    HUGE_PAGE_MAX = 4 * 1024 * 1024
};

struct node_cache {
    _Atomic uint64_t    have[LEVELS]; /* the first nodes of each level, which may be read */
    pthread_mutex_t     lock;         /* who adds to them */
    struct merkle_tails tails;        /* under lock */
    _Alignas(PAGE_NODES *HASH_SIZE) struct hash nodes[4 * NODE_CACHE_NODES];
};

/* A huge page is what one page of page table maps: 2 MB with pages of 4 KB, but 512 MB with those
 * of 64 KB that arm64 often has. The first touch would take all of that, also unasked where the
 * kernel is set to "always". */
static int advice_on_huge_pages(void)
{
    const size_t page = (size_t)getpagesize();
    return page / sizeof(uint64_t) * page <= HUGE_PAGE_MAX ? MADV_HUGEPAGE : MADV_NOHUGEPAGE;
}

/* Large, and zero: only what is touched takes memory, whatever the C library does with its own. */
enum gz_err node_cache_new(struct node_cache **out)
{
    void *c = mmap(NULL, sizeof **out, PROT_READ | PROT_WRITE,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (c == MAP_FAILED) return GZ_MEMORY;
    /* With huge pages a hundred million leaves give a quarter more proofs. */
    (void)madvise(c, sizeof **out, advice_on_huge_pages());
    *out = c;
    pthread_mutex_init(&(*out)->lock, NULL);
    return GZ_OK;
}

void node_cache_free(struct node_cache **c)
{
    if (*c == NULL) return;
    pthread_mutex_destroy(&(*c)->lock);
    (void)munmap(*c, sizeof **c);
    *c = NULL;
}

/* Six levels above one another lie in a page for each 64 nodes of the lowest, so that a path takes
 * few pages. The levels above those, far fewer, lie before them in the same way. */
static size_t place_of(unsigned above, uint64_t index)
{
    const unsigned lowest = above / PAGE_LEVELS * PAGE_LEVELS, up = lowest + PAGE_LEVELS - above;
    const size_t   page = (2 * NODE_CACHE_NODES >> lowest) + (index >> up) * PAGE_NODES;
    const size_t   width = (size_t)1 << up;
    return page + PAGE_NODES - 2 * width + (index & (width - 1));
}

static bool find(const struct node_cache *c, unsigned level, uint64_t index, struct hash *out)
{
    const unsigned above = level - NODE_CACHE_LOWEST;
    if (c == NULL || above >= LEVELS ||
        index >= atomic_load_explicit(&c->have[above], memory_order_acquire))
        return false;
    *out = c->nodes[place_of(above, index)];
    return true;
}

static enum gz_err grow(struct node_cache *c, unsigned above, uint64_t have, int fd)
{
    struct hash run[READ_AHEAD];
    uint64_t    at = atomic_load(&c->have[above]);
    for (size_t n; at < have; at += n) {
        n = have - at < READ_AHEAD ? (size_t)(have - at) : READ_AHEAD;
        TRY(file_read_all(fd, run, n * HASH_SIZE, at * HASH_SIZE));
        for (size_t i = 0; i < n; i++) c->nodes[place_of(above, at + i)] = run[i];
        atomic_store_explicit(&c->have[above], at + n, memory_order_release);
    }
    return GZ_OK;
}

/* What the disk cannot read is missed by those alone who ask for it. */
enum gz_err node_cache_get(struct node_cache *c, unsigned level, uint64_t index, uint64_t have,
                           int fd, struct hash *out)
{
    if (find(c, level, index, out)) return GZ_OK;
    const unsigned above = level - NODE_CACHE_LOWEST;
    const uint64_t room = c == NULL || above >= LEVELS ? 0 : NODE_CACHE_NODES >> above;
    if (index < have && index < room) {
        pthread_mutex_lock(&c->lock);
        (void)!grow(c, above, have < room ? have : room, fd);
        pthread_mutex_unlock(&c->lock);
        if (find(c, level, index, out)) return GZ_OK;
    }
    return file_read_all(fd, out->b, HASH_SIZE, index * HASH_SIZE);
}

void node_cache_fetch(const struct node_cache *c, uint64_t leaf)
{
    uint64_t index = leaf >> NODE_CACHE_LOWEST;
    if (c == NULL || index >= NODE_CACHE_NODES) return;
    for (unsigned above = 0; index > 0; above++, index >>= 1)
        __builtin_prefetch(&c->nodes[place_of(above, index ^ 1)]);
}

/* Only as many roots as a tree of this size has. */
static void copy_tails(const struct merkle_tails *from, struct merkle_tails *to)
{
    const size_t n = (size_t)__builtin_popcountll(from->size);
    to->size = from->size;
    memcpy(to->roots, from->roots, n * sizeof from->roots[0]);
}

bool node_cache_get_tails(struct node_cache *c, uint64_t size, struct merkle_tails *out)
{
    if (c == NULL) return false;
    pthread_mutex_lock(&c->lock);
    const bool is_there = c->tails.size == size;
    if (is_there) copy_tails(&c->tails, out);
    pthread_mutex_unlock(&c->lock);
    return is_there;
}

void node_cache_put_tails(struct node_cache *c, const struct merkle_tails *tails)
{
    if (c == NULL) return;
    pthread_mutex_lock(&c->lock);
    copy_tails(tails, &c->tails);
    pthread_mutex_unlock(&c->lock);
}
