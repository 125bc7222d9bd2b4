#include "vault/encrypted_envelope.h"

#include "host/signer.h"
#include "vault_fixture.h"

static const char *const texts[] = {"第一段：借款合同", "", "the last piece"};

static struct key make_key(const char *name, enum key_purpose purpose)
{
    struct key k;
    assert_ok(signer_create(in_folder(name), SUITE_GM, purpose, bytes_str(name), &k));
    return k;
}

/* For "first", "second" and the vault; *ends: where the head and each piece end. */
static void seal_texts(struct buf *file, size_t ends[4])
{
    DEFER(envelope_free) struct envelope *e = NULL;
    const struct envelope_recipients      to = {
        2, {make_key("first", KEY_BACKUP), make_key("second", KEY_BACKUP)}, vault};
    assert_ok(envelope_begin_encryption(&to, "trial", "of today", &e, file));
    ends[0] = file->n;
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        assert_ok(envelope_encrypt_piece(e, bytes_str(texts[i]),
                                         i == 2 ? ENVELOPE_LAST : ENVELOPE_NOT_LAST, file));
        ends[i + 1] = file->n;
    }
    assert_int_equal(envelope_bytes_processed(e), file->n);
}

static enum gz_err read_texts(struct bytes file, const struct envelope_decryption_key *by)
{
    DEFER(envelope_free) struct envelope *e = NULL;
    DEFER(file_close) int fd = open(in_folder("sealed"), O_RDWR | O_CREAT | O_TRUNC, 0600);
    struct bytes          piece;
    assert_ok(file_write_all(fd, file.p, file.n, 0));
    TRY(envelope_open_for_decryption(fd, "trial", by, &e));
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        assert_false(envelope_has_reached_last_piece(e));
        TRY(envelope_read_next_piece(e, &piece));
        assert_true(bytes_eq(piece, bytes_str(texts[i])));
    }
    assert_true(envelope_has_reached_last_piece(e));
    const enum gz_err behind = envelope_read_next_piece(e, &piece);
    return behind == GZ_MISSING ? GZ_OK : behind;
}

static enum gz_err read_by_key(struct bytes file, const char *name)
{
    DEFER(unwrap_key_close) struct unwrap_key *k = NULL;
    TRY(unwrap_key_open(in_folder(name), &k));
    return read_texts(file, &(struct envelope_decryption_key){.key = k});
}

static void each_reader_opens_it_and_nobody_else(void **)
{
    DEFER(buf_fini) struct buf       file = {0};
    DEFER(vault_close) struct vault *other = NULL;
    size_t                           ends[4];
    seal_texts(&file, ends);
    assert_false(contains(buf_bytes(&file), bytes_str(texts[0])));
    assert_ok(read_by_key(buf_bytes(&file), "first"));
    assert_ok(read_by_key(buf_bytes(&file), "second"));
    assert_ok(read_texts(buf_bytes(&file), &(struct envelope_decryption_key){.vault = vault}));
    (void)make_key("third", KEY_BACKUP);
    assert_err(read_by_key(buf_bytes(&file), "third"), GZ_DENIED);
    assert_err(read_by_key(buf_bytes(&file), "master"), GZ_MALFORMED);
    assert_ok(make_master("other-master"));
    assert_ok(open_code(in_folder("other"), in_folder("other-master"), &other));
    assert_err(read_texts(buf_bytes(&file), &(struct envelope_decryption_key){.vault = other}),
               GZ_DENIED);
}

static void every_change_is_refused(void **)
{
    DEFER(buf_fini) struct buf           file = {0}, shorter = {0};
    const struct envelope_decryption_key by = {.vault = vault};
    size_t                               ends[4];
    seal_texts(&file, ends);
    for (size_t i = 0; i < file.n; i++) {
        file.p[i] ^= 1;
        assert_int_not_equal(read_texts(buf_bytes(&file), &by), GZ_OK);
        file.p[i] ^= 1;
        assert_err(read_texts((struct bytes){file.p, i}, &by),
                   i < ends[0] ? GZ_MALFORMED : GZ_MISSING);
    }
    assert_ok(buf_add(&shorter, (struct bytes){file.p, ends[1]}));
    assert_ok(buf_add(&shorter, bytes_slice(buf_bytes(&file), ends[2], ends[3])));
    assert_err(read_texts(buf_bytes(&shorter), &by), GZ_MISMATCH);
    assert_ok(buf_add_byte(&file, 0));
    assert_err(read_texts(buf_bytes(&file), &by), GZ_MISMATCH);
}

static void readers_are_backup_keys_each_once(void **)
{
    DEFER(buf_fini) struct buf backup = {0}, receipt = {0}, head = {0};
    struct envelope_recipients to = {0};
    struct envelope           *e = NULL;
    const struct key           keys[] = {make_key("a", KEY_BACKUP), make_key("b", KEY_RECEIPT)};
    assert_ok(key_encode(&keys[0], &backup));
    assert_ok(key_encode(&keys[1], &receipt));
    assert_err(envelope_begin_encryption(&to, "trial", "", &e, &head), GZ_MISSING);
    assert_err(envelope_recipients_add(&to, buf_bytes(&receipt)), GZ_MALFORMED);
    assert_ok(envelope_recipients_add(&to, buf_bytes(&backup)));
    assert_err(envelope_recipients_add(&to, buf_bytes(&backup)), GZ_CONFLICT);
    assert_err(envelope_begin_encryption(&to, "trial", "two\nlines", &e, &head), GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {VAULT_TEST(each_reader_opens_it_and_nobody_else),
                                       VAULT_TEST(every_change_is_refused),
                                       VAULT_TEST(readers_are_backup_keys_each_once)};
    RUN_TESTS(tests);
}
