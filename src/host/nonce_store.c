#include "host/nonce_store.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>

#include "host/file.h"
#include "host/host.h"

enum { NONCE_FIRST_BITS = 10, NONCE_WORD = 8, NONCE_FILE_MODE = 0600 };

/* A hash set with linear probing, in which 0 marks a free slot. */
struct nonce_set {
    uint64_t *slots;
    unsigned  bits;
    size_t    n;
    /* The hash multiplier is random and odd, so that a client cannot force collisions. */
    uint64_t  multiplier;
};
/* The nonces seen in one time window of NONCE_KEPT_S seconds, and the file that stores them. The
 * file holds the window's number and then the nonces' digests, each as eight big-endian bytes. */
struct nonces_of_time_window {
    uint64_t         period_number, file_size;
    int              fd;
    struct nonce_set set;
};
struct nonce_store {
    struct nonces_of_time_window alternating_periods[2];
};

static uint64_t *find_nonce_slot(const struct nonce_set *s, uint64_t digest)
{
    size_t at = (digest * s->multiplier) >> (64 - s->bits);
    while (s->slots[at] != 0 && s->slots[at] != digest)
        at = (at + 1) & (((size_t)1 << s->bits) - 1);
    return &s->slots[at];
}

static enum gz_err grow_nonce_set(struct nonce_set *s)
{
    struct nonce_set larger = {.bits = s->slots == NULL ? NONCE_FIRST_BITS : s->bits + 1,
                               .n = s->n};
    larger.slots = calloc((size_t)1 << larger.bits, sizeof *larger.slots);
    if (larger.slots == NULL) return GZ_MEMORY;
    random_bytes((uint8_t *)&larger.multiplier, sizeof larger.multiplier);
    larger.multiplier |= 1;
    for (size_t i = 0; s->slots != NULL && i < (size_t)1 << s->bits; i++)
        if (s->slots[i] != 0) *find_nonce_slot(&larger, s->slots[i]) = s->slots[i];
    free(s->slots);
    *s = larger;
    return GZ_OK;
}

static enum gz_err add_to_nonce_set(struct nonce_set *s, uint64_t digest)
{
    if (s->slots == NULL || 2 * s->n >= (size_t)1 << s->bits) TRY(grow_nonce_set(s));
    *find_nonce_slot(s, digest) = digest;
    s->n++;
    return GZ_OK;
}

static enum gz_err append_u64_to_nonce_file(struct nonces_of_time_window *p, uint64_t word)
{
    uint8_t bytes[NONCE_WORD];
    write_be64(bytes, word);
    TRY(file_write_all(p->fd, bytes, sizeof bytes, p->file_size));
    p->file_size += sizeof bytes;
    return GZ_OK;
}

static enum gz_err load_nonces_of_time_window(const char *folder, const char *name,
                                              struct nonces_of_time_window *p)
{
    DEFER(buf_fini) struct buf content = {0};
    char                       path[PATH_MAX];
    TRY(path_join(folder, name, path, sizeof path));
    TRY(file_open(path, O_RDWR | O_CREAT, NONCE_FILE_MODE, &p->fd));
    TRY(file_read(path, INT_MAX, &content));
    p->file_size = content.n - content.n % NONCE_WORD;
    if (p->file_size > 0) p->period_number = read_be64(content.p);
    for (size_t at = NONCE_WORD; at < p->file_size; at += NONCE_WORD)
        TRY(add_to_nonce_set(&p->set, read_be64(content.p + at)));
    return GZ_OK;
}

enum gz_err nonce_store_open(const char *folder, struct nonce_store **out)
{
    DEFER(nonce_store_close) struct nonce_store *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    s->alternating_periods[0].fd = s->alternating_periods[1].fd = -1;
    TRY(load_nonces_of_time_window(folder, "nonces-0", &s->alternating_periods[0]));
    TRY(load_nonces_of_time_window(folder, "nonces-1", &s->alternating_periods[1]));
    *out = s;
    s = NULL;
    return GZ_OK;
}

void nonce_store_close(struct nonce_store **store)
{
    struct nonce_store *s = *store;
    for (size_t i = 0; s != NULL && i < COUNT_OF(s->alternating_periods); i++) {
        file_close(&s->alternating_periods[i].fd);
        free(s->alternating_periods[i].set.slots);
    }
    free(s);
    *store = NULL;
}

uint64_t nonce_digest(struct bytes keyid, struct bytes nonce)
{
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    hasher_add(&h, keyid);
    hasher_add(&h, nonce);
    const struct hash digest = hasher_end(&h);
    return read_be64(digest.b) | 1;
}

bool nonce_store_has(const struct nonce_store *s, uint64_t digest)
{
    for (size_t i = 0; i < COUNT_OF(s->alternating_periods); i++) {
        const struct nonce_set *set = &s->alternating_periods[i].set;
        if (set->slots != NULL && *find_nonce_slot(set, digest) != 0) return true;
    }
    return false;
}

enum gz_err nonce_store_add(struct nonce_store *s, uint64_t digest, int64_t now_s)
{
    const uint64_t                number = (uint64_t)now_s / NONCE_KEPT_S;
    struct nonces_of_time_window *p =
        &s->alternating_periods[number % COUNT_OF(s->alternating_periods)];
    if (p->period_number != number) {
        TRY(file_truncate(p->fd, 0));
        free(p->set.slots);
        *p = (struct nonces_of_time_window){.fd = p->fd};
        TRY(append_u64_to_nonce_file(p, number));
        p->period_number = number;
    }
    TRY(append_u64_to_nonce_file(p, digest));
    return add_to_nonce_set(&p->set, digest);
}
