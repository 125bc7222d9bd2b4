#include "vault/blob_stream.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "vault/blob_object.h"
#include "vault/cipher.h"

enum {
    BLOB_MODE = 0400,
    DRAFT_MODE = 0600,
    SEALED_SIZE = BLOB_SEGMENT_SIZE + SM4_GCM_TAG_SIZE,
    COUNTER_AT = 7,
    LAST_AT = 11,
};
static_assert((int)VAULT_KEY_SIZE == (int)SM4_KEY_SIZE, "a blob's key is wrapped as a data key is");

/* The key of one blob, and which segment is next. */
struct stream {
    uint8_t  key[SM4_KEY_SIZE];
    char     name[BLOB_NAME_SIZE + 1];
    uint64_t segment;
};
/* Room to seal or to open a segment. */
struct segment {
    uint8_t plain[BLOB_SEGMENT_SIZE], sealed[SEALED_SIZE];
};

static void nonce_of(const struct stream *s, bool is_last, uint8_t nonce[SM4_GCM_NONCE_SIZE])
{
    memset(nonce, 0, SM4_GCM_NONCE_SIZE);
    write_be32(nonce + COUNTER_AT, (uint32_t)s->segment);
    nonce[LAST_AT] = is_last;
}

static void segment_free(struct segment **s)
{
    if (*s == NULL) return;
    explicit_bzero(*s, sizeof **s);
    free(*s);
    *s = NULL;
}

/* --- writing ---------------------------------------------------------------------------------- */

enum staging { NOT_STAGED, STAGED, STAGED_LINKED, STAGED_KEPT };

struct blob_draft {
    struct vault    *vault;
    struct stream    stream;
    char             path[VAULT_PATH_MAX]; /* where it is now */
    bool             is_placed;
    enum staging     staging;
    bool             has_objects; /* The store may have some of it. */
    int              fd;          /* while it is written */
    uint64_t         at;          /* in the file */
    struct blob_sums sums;
    struct hasher    sm3, sha256;
    size_t           n; /* plain bytes that wait */
    struct segment  *room;
};

static enum gz_err open_file(struct blob_draft *d)
{
    char folder[VAULT_PATH_MAX], path[VAULT_PATH_MAX];
    TRY(vault_make_part(d->vault, d->stream.name, folder));
    TRY(path_join(folder, d->stream.name, path, sizeof path));
    TRY(file_beside(path, d->path, sizeof d->path));
    d->at = BLOB_HEAD_SIZE;
    return file_open(d->path, O_WRONLY | O_CREAT | O_EXCL, DRAFT_MODE, &d->fd);
}

enum gz_err blob_draft_open(struct vault *v, struct blob_draft **out)
{
    DEFER(blob_draft_close) struct blob_draft *d = calloc(1, sizeof *d);
    uint8_t                                    random[BLOB_NAME_SIZE / 2];
    if (d == NULL) return GZ_MEMORY;
    d->vault = v;
    d->fd = -1;
    if (vault_objects(v) != NULL) TRY(object_store_admit(vault_objects(v)));
    d->room = malloc(sizeof *d->room);
    if (d->room == NULL) return GZ_MEMORY;
    random_bytes(random, sizeof random);
    text_to_hex(BYTES_OF(random), d->stream.name);
    random_bytes(d->stream.key, sizeof d->stream.key);
    hasher_init(&d->sm3, SUITE_GM);
    hasher_init(&d->sha256, SUITE_INTL);
    TRY(open_file(d));
    *out = d;
    d = NULL;
    return GZ_OK;
}

static enum gz_err seal_segment(struct blob_draft *d, bool is_last)
{
    DEFER(sm4_gcm_close) struct gcry_cipher_handle *key = NULL;
    uint8_t                                         nonce[SM4_GCM_NONCE_SIZE];
    uint8_t                                        *sealed = d->room->sealed;
    const struct bytes                              plain = {d->room->plain, d->n};
    nonce_of(&d->stream, is_last, nonce);
    TRY(sm4_gcm_open(d->stream.key, &key));
    TRY(sm4_gcm_encrypt(key, nonce, bytes_str(d->stream.name), plain, sealed, sealed + plain.n));
    TRY(file_write_all(d->fd, sealed, plain.n + SM4_GCM_TAG_SIZE, d->at));
    d->at += plain.n + SM4_GCM_TAG_SIZE;
    d->stream.segment++;
    progress_note();
    d->n = 0;
    return GZ_OK;
}

enum gz_err blob_draft_add(struct blob_draft *d, struct bytes piece)
{
    if (piece.n > BLOB_STREAM_MAX - d->sums.size) return GZ_LIMIT;
    d->sums.size += piece.n;
    hasher_add(&d->sm3, piece);
    hasher_add(&d->sha256, piece);
    while (piece.n > 0) {
        if (d->n == BLOB_SEGMENT_SIZE) TRY(seal_segment(d, false)); /* more follows */
        const size_t room = BLOB_SEGMENT_SIZE - d->n, n = piece.n < room ? piece.n : room;
        memcpy(d->room->plain + d->n, piece.p, n);
        d->n += n;
        piece = bytes_slice(piece, n, piece.n);
    }
    return GZ_OK;
}

static enum gz_err read_back(const struct blob_draft *d)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    struct hasher                                sm3;
    struct bytes                                 piece;
    enum gz_err                                  e;
    hasher_init(&sm3, SUITE_GM);
    TRY(blob_reader_open_draft(d, &r));
    while ((e = blob_reader_next(r, &piece)) == GZ_OK) hasher_add(&sm3, piece);
    if (e != GZ_MISSING) return e == GZ_MISMATCH ? GZ_CORRUPT : e;
    return hash_eq(hasher_end(&sm3), d->sums.sm3) ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err send_segments(struct blob_draft *d)
{
    DEFER(file_close) int fd = -1;
    TRY(file_open(d->path, O_RDONLY, 0, &fd));
    d->has_objects = d->at > BLOB_OBJECT_WHOLE_MAX;
    return blob_object_put_segments(d->vault, d->stream.name, fd, d->at);
}

enum gz_err blob_draft_end(struct blob_draft *d)
{
    const bool is_file = vault_objects(d->vault) == NULL;
    TRY(seal_segment(d, true));
    if (is_file) TRY(file_sync(d->fd));
    file_close(&d->fd); /* many may wait for their place */
    segment_free(&d->room);
    d->sums.sm3 = hasher_end(&d->sm3);
    d->sums.sha256 = hasher_end(&d->sha256);
    TRY(read_back(d));
    return is_file ? GZ_OK : send_segments(d);
}

const struct blob_sums *blob_draft_sums(const struct blob_draft *d)
{
    return &d->sums;
}

void blob_draft_close(struct blob_draft **d)
{
    if (*d == NULL) return;
    file_close(&(*d)->fd);
    const bool is_blob = (*d)->is_placed && vault_objects((*d)->vault) == NULL;
    const bool stays =
        (*d)->staging == NOT_STAGED ? (*d)->is_placed : (*d)->staging == STAGED_KEPT;
    if ((*d)->path[0] != 0 && !is_blob) (void)unlink((*d)->path);
    if (is_blob && !stays) (void)!blob_remove((*d)->vault, (*d)->stream.name);
    if ((*d)->has_objects && !stays) blob_object_discard((*d)->vault, (*d)->stream.name);
    segment_free(&(*d)->room);
    explicit_bzero(*d, sizeof **d);
    free(*d);
    *d = NULL;
}

/* --- its place -------------------------------------------------------------------------------- */

static enum gz_err write_head(const struct blob_draft *d, const struct vault_key *k)
{
    DEFER(buf_fini) struct buf head = {0};
    DEFER(file_close) int      fd = -1;
    TRY(buf_add_byte(&head, BLOB_STREAM_VERSION));
    TRY(vault_seal(k, bytes_str(d->stream.name), BYTES_OF(d->stream.key), &head));
    assert(head.n == BLOB_HEAD_SIZE);
    TRY(file_open(d->path, O_RDWR, 0, &fd));
    TRY(file_write_all(fd, head.p, head.n, 0));
    if (vault_objects(d->vault) != NULL)
        return blob_object_put_head(d->vault, d->stream.name, fd, d->at);
    if (fchmod(fd, BLOB_MODE) != 0) return GZ_IO;
    return file_sync(fd);
}

static enum gz_err move(struct blob_draft *d, const struct vault_key *k)
{
    char folder[VAULT_PATH_MAX], path[VAULT_PATH_MAX];
    TRY(vault_make_part(d->vault, d->stream.name, folder));
    TRY(path_join(folder, d->stream.name, path, sizeof path));
    TRY(write_head(d, k));
    d->is_placed = vault_objects(d->vault) != NULL;
    if (d->is_placed) return GZ_OK;
    TRY(file_rename(d->path, path));
    memcpy(d->path, path, sizeof path);
    d->is_placed = true;
    TRY(folder_sync(folder));
    return vault_note_blob(d->vault, path);
}

static enum gz_err copy(const struct blob_draft *d, struct vault *v, struct blob_draft **out)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    struct bytes                                 piece;
    enum gz_err                                  e;
    TRY(blob_reader_open_draft(d, &r));
    TRY(blob_draft_open(v, out));
    while ((e = blob_reader_next(r, &piece)) == GZ_OK) TRY(blob_draft_add(*out, piece));
    return e == GZ_MISSING ? blob_draft_end(*out) : e;
}

enum gz_err blob_draft_stage(struct blob_draft *d, const struct vault_key *k)
{
    assert(!d->is_placed);
    d->staging = STAGED;
    d->has_objects = vault_objects(d->vault) != NULL;
    return move(d, k);
}

/* Reads the draft's own file, so that a transaction asks no object store. */
static bool has_head_of(const struct blob_draft *d, const struct vault_key *k)
{
    DEFER(wiped_buf_fini) struct buf key = {0};
    DEFER(file_close) int            fd = -1;
    uint8_t                          wrapped[VAULT_WRAPPED_SIZE];
    return file_open(d->path, O_RDONLY, 0, &fd) == GZ_OK &&
           file_read_all(fd, wrapped, sizeof wrapped, 1) == GZ_OK &&
           vault_unseal(k, bytes_str(d->stream.name), BYTES_OF(wrapped), &key) == GZ_OK;
}

void blob_draft_keep(struct blob_draft *d)
{
    if (d->staging == STAGED_LINKED) d->staging = STAGED_KEPT;
}

bool blob_draft_is_staged_as(const struct blob_draft *d, const char *name)
{
    return d->staging != NOT_STAGED && strcmp(d->stream.name, name) == 0;
}

enum gz_err blob_draft_place(struct blob_draft *d, struct vault *v, const struct vault_key *k,
                             char name[BLOB_NAME_SIZE + 1])
{
    DEFER(blob_draft_close) struct blob_draft *other = NULL;
    if (d->staging == STAGED && d->vault == v && has_head_of(d, k)) {
        d->staging = STAGED_LINKED;
        memcpy(name, d->stream.name, sizeof d->stream.name);
        return GZ_OK;
    }
    if (d->is_placed || d->vault != v) TRY(copy(d, v, &other));
    struct blob_draft *moves = other == NULL ? d : other;
    TRY(move(moves, k));
    memcpy(name, moves->stream.name, sizeof moves->stream.name);
    return GZ_OK;
}

/* --- reading ---------------------------------------------------------------------------------- */

struct blob_reader {
    struct stream   stream;
    int             fd;
    uint64_t        at, size; /* in the file */
    bool            is_old, has_ended;
    struct buf      whole; /* of version 1 */
    struct segment *room;  /* of version 2 */
};

/* A file that only begins with our version's byte may be anything: the tags decide. */
static enum gz_err look(struct blob_reader *r)
{
    struct stat st;
    uint8_t     version = 0;
    if (fstat(r->fd, &st)) return GZ_IO;
    r->size = (uint64_t)st.st_size;
    r->at = BLOB_HEAD_SIZE;
    if (!S_ISREG(st.st_mode) || r->size == 0) return GZ_MISMATCH;
    TRY(file_read_all(r->fd, &version, 1, 0));
    r->is_old = version != BLOB_STREAM_VERSION;
    return r->is_old || r->size >= BLOB_HEAD_SIZE ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err read_key(const struct vault_key *k, struct blob_reader *r)
{
    uint8_t    wrapped[VAULT_WRAPPED_SIZE];
    struct buf key = {0};
    TRY(file_read_all(r->fd, wrapped, sizeof wrapped, 1));
    const enum gz_err e = vault_unseal(k, bytes_str(r->stream.name), BYTES_OF(wrapped), &key);
    if (e == GZ_OK) memcpy(r->stream.key, key.p, sizeof r->stream.key);
    wiped_buf_fini(&key);
    return e;
}

static enum gz_err read_whole(const struct vault_key *k, struct blob_reader *r)
{
    DEFER(buf_fini) struct buf sealed = {0};
    if (r->size > (uint64_t)VAULT_PLAIN_MAX + VAULT_OVERHEAD) return GZ_MISMATCH;
    TRY(buf_reserve(&sealed, r->size));
    if (file_read_all(r->fd, sealed.p, r->size, 0) != GZ_OK) return GZ_IO;
    file_close(&r->fd);
    return vault_unseal(k, bytes_str(r->stream.name), (struct bytes){sealed.p, r->size}, &r->whole);
}

/* The file comes first: one that is being moved is in the store before it goes. */
static enum gz_err open_reader(struct vault *v, const struct vault_key *k, const char *name,
                               struct blob_reader *r)
{
    char path[VAULT_PATH_MAX];
    TRY(blob_path(v, name, path));
    memcpy(r->stream.name, name, sizeof r->stream.name);
    const enum gz_err e = file_open(path, O_RDONLY, 0, &r->fd);
    TRY(e == GZ_MISSING && vault_objects(v) != NULL ? blob_object_fetch(v, name, &r->fd) : e);
    TRY(look(r));
    return r->is_old ? read_whole(k, r) : read_key(k, r);
}

static struct blob_reader *reader_new(void)
{
    struct blob_reader *r = calloc(1, sizeof *r);
    if (r != NULL) r->fd = -1;
    return r;
}

static enum gz_err say_altered(const struct blob_reader *r, enum gz_err e)
{
    if (e == GZ_MISMATCH)
        alarm_raise(ALARM_STORE_DAMAGED, "vault", "vault", "altered, or of another key blob=%s",
                    r->stream.name);
    return e;
}

enum gz_err blob_reader_open(struct vault *v, const struct vault_key *k, const char *name,
                             struct blob_reader **out)
{
    DEFER(blob_reader_close) struct blob_reader *r = reader_new();
    if (r == NULL) return GZ_MEMORY;
    TRY(say_altered(r, open_reader(v, k, name, r)));
    *out = r;
    r = NULL;
    return GZ_OK;
}

enum gz_err blob_check_placed(struct vault *v, const struct vault_key *k, const char *name)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    struct bytes                                 piece;
    if (vault_objects(v) == NULL) {
        TRY(blob_reader_open(v, k, name, &r));
        return blob_reader_next(r, &piece);
    }
    r = reader_new();
    if (r == NULL) return GZ_MEMORY;
    memcpy(r->stream.name, name, sizeof r->stream.name);
    TRY(blob_object_fetch_head(v, name, &r->fd));
    return read_key(k, r);
}

enum gz_err blob_reader_open_draft(const struct blob_draft *d, struct blob_reader **out)
{
    DEFER(blob_reader_close) struct blob_reader *r = reader_new();
    if (r == NULL) return GZ_MEMORY;
    TRY(file_open(d->path, O_RDONLY, 0, &r->fd));
    r->stream = d->stream;
    r->stream.segment = 0;
    r->at = BLOB_HEAD_SIZE;
    r->size = d->at;
    *out = r;
    r = NULL;
    return GZ_OK;
}

static enum gz_err read_segment(struct blob_reader *r, struct bytes *piece)
{
    DEFER(sm4_gcm_close) struct gcry_cipher_handle *key = NULL;
    uint8_t                                         nonce[SM4_GCM_NONCE_SIZE];
    const uint64_t                                  left = r->size - r->at;
    const bool                                      is_last = left <= SEALED_SIZE;
    const size_t                                    n = is_last ? (size_t)left : SEALED_SIZE;
    if (n < SM4_GCM_TAG_SIZE || r->stream.segment > UINT32_MAX) return GZ_MISMATCH;
    if (r->room == NULL) r->room = malloc(sizeof *r->room);
    if (r->room == NULL) return GZ_MEMORY;
    if (file_read_all(r->fd, r->room->sealed, n, r->at) != GZ_OK) return GZ_IO;
    nonce_of(&r->stream, is_last, nonce);
    const struct bytes sealed = {r->room->sealed, n - SM4_GCM_TAG_SIZE};
    TRY(sm4_gcm_open(r->stream.key, &key));
    TRY(sm4_gcm_decrypt(key, nonce, bytes_str(r->stream.name), sealed, r->room->sealed + sealed.n,
                        r->room->plain));
    r->at += n;
    r->stream.segment++;
    progress_note();
    r->has_ended = is_last;
    *piece = (struct bytes){r->room->plain, sealed.n};
    return GZ_OK;
}

enum gz_err blob_reader_next(struct blob_reader *r, struct bytes *piece)
{
    if (r->has_ended) return GZ_MISSING;
    if (r->is_old) {
        r->has_ended = true;
        *piece = buf_bytes(&r->whole);
        return GZ_OK;
    }
    return say_altered(r, read_segment(r, piece));
}

enum gz_err blob_draft_read(const struct blob_draft *d, uint64_t at, void *p, size_t n)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    uint8_t                                     *to = p;
    struct bytes                                 piece;
    TRY(blob_reader_open_draft(d, &r));
    r->stream.segment = at / BLOB_SEGMENT_SIZE;
    r->at += r->stream.segment * SEALED_SIZE;
    for (size_t skip = at % BLOB_SEGMENT_SIZE; n > 0; skip = 0) {
        TRY(blob_reader_next(r, &piece));
        const size_t left = piece.n - skip, some = left < n ? left : n;
        memcpy(to, piece.p + skip, some);
        to += some;
        n -= some;
    }
    return GZ_OK;
}

void blob_reader_close(struct blob_reader **r)
{
    if (*r == NULL) return;
    file_close(&(*r)->fd);
    wiped_buf_fini(&(*r)->whole);
    segment_free(&(*r)->room);
    explicit_bzero(*r, sizeof **r);
    free(*r);
    *r = NULL;
}
