#include "core/crypto/hash_many.h"

#include <string.h>

#include "core/crypto/sm3.h"
#include "core/crypto/sm3_rounds.h"
#include "core/crypto/transpose.h"

static void one_by_one(enum suite suite, uint8_t prefix, const uint8_t *items, size_t size,
                       size_t n, struct hash *out)
{
    for (size_t i = 0; i < n; i++) {
        struct hasher h;
        hasher_init(&h, suite);
        hasher_add(&h, (struct bytes){&prefix, 1});
        hasher_add(&h, (struct bytes){items + i * size, size});
        out[i] = hasher_end(&h);
    }
}

#if defined(__x86_64__)
#define SM3_IN_LANES

typedef uint32_t vector8 __attribute__((vector_size(32)));
typedef uint32_t vector16 __attribute__((vector_size(64)));

#define SM3_LANES  8
#define SM3_VECTOR vector8
#define SM3_TARGET "avx2"
#define SM3_TURN   TRANSPOSE_8
#define SM3_BEGIN  begin_8
#define SM3_ADD    add_8
#define SM3_END    end_8
#include "core/crypto/sm3_lanes.h"
#undef SM3_LANES
#undef SM3_VECTOR
#undef SM3_TARGET
#undef SM3_TURN
#undef SM3_BEGIN
#undef SM3_ADD
#undef SM3_END
#define SM3_LANES  16
#define SM3_VECTOR vector16
#define SM3_TARGET "avx512f"
#define SM3_TURN   TRANSPOSE_16
#define SM3_BEGIN  begin_16
#define SM3_ADD    add_16
#define SM3_END    end_16
#include "core/crypto/sm3_lanes.h"

/* The state of as many lanes as are used. */
union lanes_state {
    vector8  v8[8];
    vector16 v16[8];
};

static void begin_lanes(unsigned lanes, union lanes_state *s)
{
    if (lanes == 8) begin_8(s->v8);
    else begin_16(s->v16);
}

static void add_lanes(unsigned lanes, union lanes_state *s, const uint8_t *blocks, size_t apart)
{
    if (lanes == 8) add_8(s->v8, blocks, apart);
    else add_16(s->v16, blocks, apart);
}

static void end_lanes(unsigned lanes, const union lanes_state *s, struct hash *out)
{
    if (lanes == 8) end_8(s->v8, out);
    else end_16(s->v16, out);
}

unsigned hash_lanes(void)
{
    if (__builtin_cpu_supports("avx512f")) return 16;
    return __builtin_cpu_supports("avx2") ? 8 : 1;
}
#elif defined(__AARCH64EL__) && defined(__ARM_NEON)
#define SM3_IN_LANES
#include "core/crypto/sm3_arm.h"

unsigned hash_lanes(void)
{
    return SM3_LANES;
}
#else
unsigned hash_lanes(void)
{
    return 1;
}
#endif

#if defined(SM3_IN_LANES)
enum { SM3_BLOCK = 64 };

static size_t count_blocks(size_t size)
{
    return (size + 8) / SM3_BLOCK + 1; /* 0x80 and the length go behind it */
}

/* --- items of one size ------------------------------------------------------------------------ */

enum { MESSAGE_MAX = 4 * SM3_BLOCK, ITEM_MAX = MESSAGE_MAX - 10 };

/* Nodes are most of them, and a copy of a known size is no call. */
static void copy_item(uint8_t *to, const uint8_t *item, size_t size)
{
    if (size == 2 * HASH_SIZE) memcpy(to, item, 2 * HASH_SIZE);
    else memcpy(to, item, size);
}

/* Whole groups of the n items; returns how many that are. Only the items' own bytes differ from one
 * group to the next. */
static size_t hash_groups(unsigned lanes, uint8_t prefix, const uint8_t *items, size_t size,
                          size_t n, struct hash *out)
{
    _Alignas(64) uint8_t messages[HASH_LANES_MAX * MESSAGE_MAX] = {0};
    const size_t         blocks = count_blocks(size + 1);
    size_t               done = 0;
    for (unsigned i = 0; i < lanes; i++) {
        uint8_t *m = messages + i * MESSAGE_MAX;
        m[0] = prefix;
        m[size + 1] = 0x80;
        write_be64(m + blocks * SM3_BLOCK - 8, (uint64_t)(size + 1) * 8);
    }
    for (; n - done >= lanes; done += lanes) {
        union lanes_state s;
        for (unsigned i = 0; i < lanes; i++)
            copy_item(messages + i * MESSAGE_MAX + 1, items + (done + i) * size, size);
        begin_lanes(lanes, &s);
        for (size_t b = 0; b < blocks; b++)
            add_lanes(lanes, &s, messages + b * SM3_BLOCK, MESSAGE_MAX);
        end_lanes(lanes, &s, out + done);
    }
    return done;
}

/* --- items of any size ------------------------------------------------------------------------ */

/* Block number b of the item with its padding. Behind its last block: anything. */
static void fill_item_block(struct bytes item, size_t b, uint8_t out[SM3_BLOCK])
{
    const size_t from = b * SM3_BLOCK;
    const size_t used = item.n <= from ? 0 : item.n - from < SM3_BLOCK ? item.n - from : SM3_BLOCK;
    if (used > 0) memcpy(out, item.p + from, used);
    if (used == SM3_BLOCK) return;
    memset(out + used, 0, SM3_BLOCK - used);
    if (item.n >= from) out[used] = 0x80;
    if (b + 1 == count_blocks(item.n)) write_be64(out + SM3_BLOCK - 8, (uint64_t)item.n * 8);
}

/* n items, at most as many as lanes; each is finished where its own blocks end. */
static void sm3_group_each(unsigned lanes, const struct bytes *items, size_t n, struct hash *out)
{
    _Alignas(64) uint8_t blocks[HASH_LANES_MAX * SM3_BLOCK] = {0};
    union lanes_state    s;
    size_t               most = 0;
    for (size_t i = 0; i < n; i++)
        if (count_blocks(items[i].n) > most) most = count_blocks(items[i].n);
    begin_lanes(lanes, &s);
    for (size_t b = 0; b < most; b++) {
        struct hash hashes[HASH_LANES_MAX];
        for (size_t i = 0; i < n; i++) fill_item_block(items[i], b, blocks + SM3_BLOCK * i);
        add_lanes(lanes, &s, blocks, SM3_BLOCK);
        end_lanes(lanes, &s, hashes);
        for (size_t i = 0; i < n; i++)
            if (b + 1 == count_blocks(items[i].n)) out[i] = hashes[i];
    }
}
#endif

bool hash_has_lanes(unsigned lanes)
{
    return lanes == 1 || lanes == hash_lanes() || (lanes == 8 && hash_lanes() == 16);
}

void hash_many_in(unsigned lanes, enum suite suite, uint8_t prefix, const uint8_t *items,
                  size_t size, size_t n, struct hash *out)
{
    size_t done = 0;
    assert(hash_has_lanes(lanes));
#if defined(SM3_IN_LANES)
    if (suite == SUITE_GM && lanes > 1 && size <= ITEM_MAX)
        done = hash_groups(lanes, prefix, items, size, n, out);
#endif
    one_by_one(suite, prefix, items + done * size, size, n - done, out + done);
}

void hash_many(enum suite suite, uint8_t prefix, const uint8_t *items, size_t size, size_t n,
               struct hash *out)
{
    hash_many_in(hash_lanes(), suite, prefix, items, size, n, out);
}

void hash_each_in(unsigned lanes, enum suite suite, const struct bytes *items, size_t n,
                  struct hash *out)
{
    size_t done = 0;
    assert(hash_has_lanes(lanes));
#if defined(SM3_IN_LANES)
    if (suite == SUITE_GM && lanes > 1)
        for (; n - done > 1; done += n - done < lanes ? n - done : lanes)
            sm3_group_each(lanes, items + done, n - done < lanes ? n - done : lanes, out + done);
#endif
    for (; done < n; done++) out[done] = hash_of(suite, items[done]);
}

/* Few do not need the widest registers, after which a processor is slower for a while. */
void hash_each(enum suite suite, const struct bytes *items, size_t n, struct hash *out)
{
    const unsigned lanes = hash_lanes();
    hash_each_in(lanes == 16 && n <= 8 ? 8 : lanes, suite, items, n, out);
}
