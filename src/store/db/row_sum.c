#include "store/db/row_sum.h"

#define XXH_INLINE_ALL
#include <string.h>
#include <xxhash.h>

#include "host/alarm.h"

static void add(struct row_sum *s, struct row_part part)
{
    assert(s->n < ROW_SUM_PARTS_MAX);
    s->parts[s->n++] = part;
}

void row_sum_init(struct row_sum *s, const char *table)
{
    s->n = 0;
    row_sum_bytes(s, bytes_str(table));
}

void row_sum_bytes(struct row_sum *s, struct bytes v)
{
    add(s, (struct row_part){.number = v.n, .bytes = v});
}

void row_sum_u64(struct row_sum *s, uint64_t v)
{
    add(s, (struct row_part){.is_number = true, .number = v});
}

struct hash row_sum_end(const struct row_sum *s)
{
    XXH3_state_t state;
    struct hash  out = {0};
    (void)XXH3_128bits_reset(&state);
    for (size_t i = 0; i < s->n; i++) {
        uint8_t number[8];
        write_be64(number, s->parts[i].number);
        (void)XXH3_128bits_update(&state, number, sizeof number);
        if (s->parts[i].bytes.n == 0) continue;
        (void)XXH3_128bits_update(&state, s->parts[i].bytes.p, s->parts[i].bytes.n);
    }
    XXH128_canonical_t sum;
    XXH128_canonicalFromHash(&sum, XXH3_128bits_digest(&state));
    memcpy(out.b + HASH_SIZE - sizeof sum.digest, sum.digest, sizeof sum.digest);
    return out;
}

struct hash row_sum_sm3(const struct row_sum *s)
{
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    for (size_t i = 0; i < s->n; i++) {
        uint8_t number[8];
        write_be64(number, s->parts[i].number);
        hasher_add(&h, BYTES_OF(number));
        hasher_add(&h, s->parts[i].bytes);
    }
    return hasher_end(&h);
}

static enum gz_err refuse(void)
{
    alarm_raise(ALARM_STORE_DAMAGED, "database", "store",
                "database: a row is not what was written: run guzheng fsck");
    return GZ_CORRUPT;
}

enum gz_err row_sum_check(const struct row_sum *s, const struct statement *q, int at)
{
    const struct hash sum = row_sum_end(s);
    if (bytes_eq(column_bytes(q, at), BYTES_OF(sum.b))) return GZ_OK;
    const struct hash old = row_sum_sm3(s);
    return bytes_eq(column_bytes(q, at), BYTES_OF(old.b)) ? GZ_OK : refuse();
}

enum gz_err row_sum_check_sm3(const struct row_sum *s, const struct statement *q, int at)
{
    const struct hash sum = row_sum_sm3(s);
    return bytes_eq(column_bytes(q, at), BYTES_OF(sum.b)) ? GZ_OK : refuse();
}
