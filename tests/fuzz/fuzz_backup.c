/* The content of a backup, behind its encryption. After a first byte 'W' the input is a position (2
 * bytes) and pairs of fields, a path and a content. They are written as a signed backup, which must
 * restore the same files, and which must restore no other files after a change at that position.
 * After any other first byte, which sets the piece size, the input is the plaintext itself. */
#include "app/operation/backup_archive.h"
#include "sealed_file.h"

enum { FILES_MAX = 8 };

static const struct backup_label label = {.organisation = "bank", .genesis = "00"};
static const _Atomic bool        never_stops = false;
static struct signer            *signer;

struct packed_file {
    char         path[BACKUP_PLACE_MAX + 1];
    struct bytes content;
};

static void create_signer(void)
{
    const struct scratch_path path = scratch_path("signer.key");
    struct key                key;
    REQUIRE_OK(signer_create(path.text, SUITE_GM, KEY_SUBMISSION, BYTES_LIT("bank"), &key));
    REQUIRE_OK(signer_open(path.text, SUITE_GM, KEY_SUBMISSION, BYTES_LIT("bank"), &signer));
}

/* Restores into parent/restored, and checks that nothing else appears in parent. */
static enum gz_err unpack_backup(struct bytes plain, size_t piece_size,
                                 struct backup_content_summary *sums)
{
    DEFER(buf_fini) struct buf            file = {0};
    DEFER(envelope_free) struct envelope *e = NULL;
    const struct scratch_path             parent = scratch_empty_folder("parent");
    const struct scratch_path             folder = scratch_empty_folder("parent/restored");
    const struct scratch_path             kept = scratch_path("restored");
    seal_plaintext(BACKUP_KIND, "label", plain, piece_size, &file);
    DEFER(file_close) int fd = scratch_open("resealed", buf_bytes(&file));
    REQUIRE_OK(envelope_open_for_decryption(
        fd, BACKUP_KIND, &(struct envelope_decryption_key){.key = scratch.key}, &e));
    const enum gz_err result = backup_unpack(e, &label, folder.text, &never_stops, sums);
    require(result == GZ_OK || result == GZ_MISMATCH);
    REQUIRE_OK(folder_remove(kept.text));
    require(rename(folder.text, kept.text) == 0 && rmdir(parent.text) == 0);
    return result;
}

/* Each file lies in a folder of its own, so that no two paths collide. Returns their number. */
static size_t pack_backup(struct bytes input, int fd, struct packed_file *files,
                          struct backup_content_summary *sums)
{
    DEFER(backup_writer_close) struct backup_writer *w = NULL;
    size_t                                           n = 0;
    REQUIRE_OK(backup_writer_open(fd, &scratch.readers, &label, &never_stops, &w));
    REQUIRE_OK(backup_add_folder(w, "empty/folder"));
    while (input.n > 0 && n < FILES_MAX) {
        struct bytes        name = input_take_field(&input);
        struct packed_file *f = &files[n];
        name = input_take(&name, NAME_MAX);
        (void)snprintf(f->path, sizeof f->path, "%zu/%.*s", n, (int)name.n, (const char *)name.p);
        f->content = input_take_field(&input);
        const enum gz_err e = backup_add_bytes(w, f->path, f->content);
        require(e == GZ_OK || e == GZ_MALFORMED);
        if (e == GZ_OK) n++;
    }
    REQUIRE_OK(backup_writer_end(w, signer, sums));
    return n;
}

static void check_restored(const struct packed_file *f)
{
    DEFER(buf_fini) struct buf content = {0};
    const struct scratch_path  folder = scratch_path("restored");
    char                       path[PATH_MAX];
    REQUIRE_OK(path_join(folder.text, f->path, path, sizeof path));
    REQUIRE_OK(file_read(path, f->content.n, &content));
    require(bytes_eq(buf_bytes(&content), f->content));
}

static void write_and_restore(struct bytes input)
{
    static struct packed_file     files[FILES_MAX];
    DEFER(buf_fini) struct buf    plain = {0};
    DEFER(file_close) int         fd = scratch_open("backup", (struct bytes){0});
    struct backup_content_summary written, restored;
    const size_t                  position = input_take_number(&input, 2);
    const size_t                  n = pack_backup(input, fd, files, &written);
    REQUIRE_OK(open_plaintext(fd, BACKUP_KIND, &plain));
    REQUIRE_OK(unpack_backup(buf_bytes(&plain), 1 + position, &restored));
    require(restored.files == n &&
            hash_eq(restored.checksum_list_hash, written.checksum_list_hash));
    for (size_t i = 0; i < n; i++) check_restored(&files[i]);

    /* The signature covers the files, but not the names of empty folders. */
    require(plain.n > 0);
    plain.p[position % plain.n] ^= 1;
    if (unpack_backup(buf_bytes(&plain), plain.n, &restored) != GZ_OK) return;
    require(hash_eq(restored.checksum_list_hash, written.checksum_list_hash));
    for (size_t i = 0; i < n; i++) check_restored(&files[i]);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes                  input = {data, size};
    struct backup_content_summary sums;
    if (scratch_set_up()) create_signer();
    const size_t first = input_take_number(&input, 1);
    if (first == 'W') write_and_restore(input);
    else require(unpack_backup(input, 1 + first, &sums) != GZ_OK); /* it has no valid signature */
    return 0;
}
