#include "document/zip_writer.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>
#include <zip.h>

#include "check.h"

enum { LAST_SIZE = 2 * 65535 + 1 };

static void write_at(int fd, uint64_t offset, struct buf *piece)
{
    assert_int_equal(pwrite(fd, piece->p, piece->n, (off_t)offset), piece->n);
    piece->n = 0;
}

/* The large files are holes, so the archive takes no room on the disk. */
static void a_file_beyond_4_gib_is_found(void **)
{
    static uint8_t                           content[LAST_SIZE], found[LAST_SIZE + 1];
    DEFER(zip_writer_fini) struct zip_writer w = {0};
    DEFER(buf_fini) struct buf               out = {0};
    FILE                                    *file = tmpfile();
    for (size_t i = 0; i < sizeof content; i++) content[i] = (uint8_t)(i * 7 / 3);
    for (const char *name = "ab"; *name != 0; name++) {
        const uint64_t at = w.offset;
        assert_int_equal(zip_writer_begin_file(&w, bytes_str(name), ZIP_FILE_MAX, &out), GZ_OK);
        zip_writer_skip_data_for_dry_run(&w);
        write_at(fileno(file), at, &out);
    }
    const uint64_t at = w.offset;
    assert_int_equal(zip_writer_begin_file(&w, BYTES_LIT("卷宗/起诉状"), LAST_SIZE, &out), GZ_OK);
    assert_int_equal(zip_writer_add_file_data(&w, (struct bytes){content, 65536}, &out), GZ_OK);
    assert_int_equal(zip_writer_add_file_data(&w, BYTES_OF(content), &out), GZ_MISMATCH);
    assert_int_equal(zip_writer_add_file_data(&w, (struct bytes){content + 65536, 65535}, &out),
                     GZ_OK);
    assert_int_equal(zip_writer_finish(&w, &out), GZ_OK);
    assert_int_equal(at + out.n, w.offset);
    write_at(fileno(file), at, &out);

    zip_t *zip = zip_fdopen(fcntl(fileno(file), F_DUPFD_CLOEXEC, 0), 0, NULL);
    assert_non_null(zip);
    zip_file_t *last = zip_fopen(zip, "卷宗/起诉状", ZIP_FL_ENC_STRICT);
    assert_non_null(last);
    assert_int_equal(zip_fread(last, found, sizeof found), LAST_SIZE);
    assert_memory_equal(found, content, LAST_SIZE);
    assert_int_equal(zip_fclose(last), 0);
    zip_discard(zip);
    (void)fclose(file);
}

static void a_file_that_is_too_large_is_refused(void **)
{
    DEFER(zip_writer_fini) struct zip_writer w = {0};
    DEFER(buf_fini) struct buf               out = {0};
    assert_int_equal(zip_writer_begin_file(&w, BYTES_LIT("a"), ZIP_FILE_MAX + 1, &out), GZ_LIMIT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_file_beyond_4_gib_is_found),
        cmocka_unit_test(a_file_that_is_too_large_is_refused),
    };
    RUN_TESTS(tests);
}
