/* For the targets whose decoder reads an encrypted file. Random bytes would never pass the
 * authentication, so these targets encrypt their input for a key that the process creates once. */
#pragma once
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

#include "fuzz.h"
#include "host/file.h"
#include "host/signer.h"
#include "vault/encrypted_envelope.h"

#define REQUIRE_OK(call) require((call) == GZ_OK)

static struct {
    char                       folder[PATH_MAX]; /* temporary; removed at exit */
    struct envelope_recipients readers;
    struct unwrap_key         *key;
} scratch;

struct scratch_path {
    char text[PATH_MAX];
};

static inline struct scratch_path scratch_path(const char *name)
{
    struct scratch_path path;
    REQUIRE_OK(path_join(scratch.folder, name, path.text, sizeof path.text));
    return path;
}

static inline void scratch_remove(void)
{
    (void)folder_remove(scratch.folder);
}

/* Creates the folder and the key. Returns true at the first call only. */
static inline bool scratch_set_up(void)
{
    if (scratch.key != NULL) return false;
    const char *parent = getenv("TMPDIR");
    REQUIRE_OK(path_join(parent == NULL ? "/tmp" : parent, "guzheng-fuzz-XXXXXX", scratch.folder,
                         sizeof scratch.folder));
    require(mkdtemp(scratch.folder) != NULL && atexit(scratch_remove) == 0);
    const struct scratch_path key = scratch_path("reader.key");
    REQUIRE_OK(signer_create(key.text, SUITE_GM, KEY_BACKUP, BYTES_LIT("reader"),
                             &scratch.readers.keys[0]));
    scratch.readers.keys_n = 1;
    REQUIRE_OK(unwrap_key_open(key.text, &scratch.key));
    return true;
}

/* Creates a folder in the temporary folder, or empties it. */
static inline struct scratch_path scratch_empty_folder(const char *name)
{
    const struct scratch_path path = scratch_path(name);
    REQUIRE_OK(folder_remove(path.text));
    require(mkdir(path.text, 0700) == 0);
    return path;
}

/* Replaces a file in the temporary folder and returns its open descriptor. */
static inline int scratch_open(const char *name, struct bytes content)
{
    const struct scratch_path path = scratch_path(name);
    int                       fd = -1;
    REQUIRE_OK(file_open(path.text, O_RDWR | O_CREAT | O_TRUNC, 0600, &fd));
    REQUIRE_OK(file_write_all(fd, content.p, content.n, 0));
    return fd;
}

static inline void scratch_write(const char *name, struct bytes content)
{
    require(close(scratch_open(name, content)) == 0);
}

/* Removes up to n bytes from the front of the input and returns them. */
static inline struct bytes input_take(struct bytes *input, size_t n)
{
    const struct bytes front = bytes_slice(*input, 0, n < input->n ? n : input->n);
    *input = bytes_slice(*input, front.n, input->n);
    return front;
}

/* Takes a big-endian number of n bytes; missing bytes are left out. */
static inline size_t input_take_number(struct bytes *input, size_t n)
{
    const struct bytes digits = input_take(input, n);
    size_t             number = 0;
    for (size_t i = 0; i < digits.n; i++) number = number << 8 | digits.p[i];
    return number;
}

/* Takes a field: a length of two bytes, then that many bytes. */
static inline struct bytes input_take_field(struct bytes *input)
{
    return input_take(input, input_take_number(input, 2));
}

/* Appends an envelope that holds the plaintext in pieces of piece_size bytes. */
static inline void seal_plaintext(const char *kind, const char *label, struct bytes plain,
                                  size_t piece_size, struct buf *file)
{
    DEFER(envelope_free) struct envelope *e = NULL;
    REQUIRE_OK(envelope_begin_encryption(&scratch.readers, kind, label, &e, file));
    do {
        const struct bytes piece = input_take(&plain, piece_size);
        REQUIRE_OK(envelope_encrypt_piece(e, piece,
                                          plain.n == 0 ? ENVELOPE_LAST : ENVELOPE_NOT_LAST, file));
    } while (plain.n > 0);
}

/* Appends every piece that is authentic. GZ_OK only if the file ends with its last piece. */
static inline enum gz_err open_plaintext(int fd, const char *kind, struct buf *plain)
{
    DEFER(envelope_free) struct envelope *e = NULL;
    struct bytes                          piece;
    TRY(envelope_open_for_decryption(fd, kind,
                                     &(struct envelope_decryption_key){.key = scratch.key}, &e));
    while (!envelope_has_reached_last_piece(e)) {
        TRY(envelope_read_next_piece(e, &piece));
        REQUIRE_OK(buf_add(plain, piece));
    }
    return envelope_read_next_piece(e, &piece) == GZ_MISSING ? GZ_OK : GZ_MISMATCH;
}
