#include "document/zip_writer.h"

#include <assert.h>
#include <zlib.h>

#include "base/beijing.h"

enum {
    BLOCK_MAX = 65535,
    BLOCK_HEAD_SIZE = 5,
    DESCRIPTOR_SIZE = 16,
    RECORD_CRC_AT = 16,
    RECORD_SIZES_AT = 20,
    VERSION_DEFLATE = 20,
    VERSION_ZIP64 = 45,
    /* The archive claims to come from Unix, because Info-ZIP would decode the file names of an
     * MS-DOS archive with a code page instead of UTF-8. */
    MADE_ON_UNIX = 3 << 8,
    /* Bit 3 says that a data descriptor follows each file, and bit 11 that its name is UTF-8. */
    FLAGS = 1 << 3 | 1 << 11,
    DEFLATE = 8,
    REGULAR_FILE = 0100644,
    DOS_FIRST_YEAR = 1980,
};

struct little_endian_field {
    size_t   size;
    uint64_t value;
};
#define ADD_FIELDS(out, ...)                                                                       \
    write_little_endian_fields((out), (const struct little_endian_field[]){__VA_ARGS__, {0}})

static enum gz_err write_little_endian_fields(struct buf                       *out,
                                              const struct little_endian_field *fields)
{
    for (; fields->size != 0; fields++)
        for (size_t i = 0; i < fields->size; i++)
            TRY(buf_add_byte(out, (uint8_t)(fields->value >> 8 * i)));
    return GZ_OK;
}

static uint64_t clamp_to_maximum(uint64_t value, uint64_t max)
{
    return value < max ? value : max;
}

static uint64_t deflated_size(uint64_t size)
{
    return size + (size + BLOCK_MAX - 1) / BLOCK_MAX * BLOCK_HEAD_SIZE;
}

static uint64_t to_dos_timestamp(struct time t)
{
    const struct date day = date_in_beijing(t);
    const uint64_t    s = (uint64_t)(t.s - beijing_midnight(day).s);
    const uint64_t    year = day.year < DOS_FIRST_YEAR ? 0 : (uint64_t)(day.year - DOS_FIRST_YEAR);
    return year << 25 | (uint64_t)day.month << 21 | (uint64_t)day.day << 16 | s / 3600 << 11 |
           s / 60 % 60 << 5 | s % 60 / 2;
}

void zip_writer_fini(struct zip_writer *w)
{
    buf_fini(&w->directory);
}

/* Adds a file's record to the central directory. Its CRC is filled in when the file ends. */
static enum gz_err add_central_directory_record(struct zip_writer *w, struct bytes name,
                                                uint64_t size)
{
    const bool     is_far = w->offset >= UINT32_MAX;
    const uint64_t version = is_far ? VERSION_ZIP64 : VERSION_DEFLATE;
    w->record_offset = w->directory.n;
    TRY(ADD_FIELDS(&w->directory, {4, 0x02014b50}, {2, MADE_ON_UNIX | VERSION_ZIP64}, {2, version},
                   {2, FLAGS}, {2, DEFLATE}, {4, to_dos_timestamp(w->at)}, {4, 0},
                   {4, deflated_size(size)}, {4, size}, {2, name.n}, {2, is_far ? 12 : 0}, {6, 0},
                   {4, (uint64_t)REGULAR_FILE << 16},
                   {4, clamp_to_maximum(w->offset, UINT32_MAX)}));
    TRY(buf_add(&w->directory, name));
    return is_far ? ADD_FIELDS(&w->directory, {2, 1}, {2, 8}, {8, w->offset}) : GZ_OK;
}

enum gz_err zip_writer_begin_file(struct zip_writer *w, struct bytes name, uint64_t size,
                                  struct buf *out)
{
    const size_t before = out->n;
    assert(w->file_bytes_left == 0);
    if (size == 0 || size > ZIP_FILE_MAX || name.n > UINT16_MAX) return GZ_LIMIT;
    TRY(add_central_directory_record(w, name, size));
    TRY(ADD_FIELDS(out, {4, 0x04034b50}, {2, VERSION_DEFLATE}, {2, FLAGS}, {2, DEFLATE},
                   {4, to_dos_timestamp(w->at)}, {4, 0}, {8, 0}, {2, name.n}, {2, 0}));
    TRY(buf_add(out, name));
    w->offset += out->n - before + deflated_size(size) + DESCRIPTOR_SIZE;
    w->files_n++;
    w->file_bytes_left = size;
    w->crc = 0;
    return GZ_OK;
}

static enum gz_err write_data_descriptor(struct zip_writer *w, struct buf *out)
{
    uint8_t *record = w->directory.p + w->record_offset;
    TRY(ADD_FIELDS(out, {4, 0x08074b50}, {4, w->crc}));
    memcpy(record + RECORD_CRC_AT, out->p + out->n - 4, 4);
    return buf_add(out, (struct bytes){record + RECORD_SIZES_AT, 8});
}

enum gz_err zip_writer_add_file_data(struct zip_writer *w, struct bytes piece, struct buf *out)
{
    if (piece.n > w->file_bytes_left) return GZ_MISMATCH;
    if (piece.n == 0) return GZ_OK;
    w->crc = (uint32_t)crc32_z(w->crc, piece.p, piece.n);
    while (piece.n > 0) {
        if (w->block_left == 0) {
            w->block_left = (uint32_t)clamp_to_maximum(w->file_bytes_left, BLOCK_MAX);
            TRY(ADD_FIELDS(out, {1, w->file_bytes_left <= BLOCK_MAX}, {2, w->block_left},
                           {2, ~w->block_left}));
        }
        const size_t n = clamp_to_maximum(piece.n, w->block_left);
        TRY(buf_add(out, bytes_slice(piece, 0, n)));
        piece = bytes_slice(piece, n, piece.n);
        w->block_left -= (uint32_t)n;
        w->file_bytes_left -= n;
    }
    return w->file_bytes_left == 0 ? write_data_descriptor(w, out) : GZ_OK;
}

void zip_writer_skip_data_for_dry_run(struct zip_writer *w)
{
    w->file_bytes_left = 0;
}

enum gz_err zip_writer_finish(struct zip_writer *w, struct buf *out)
{
    const size_t   before = out->n;
    const uint64_t size = w->directory.n, n = clamp_to_maximum(w->files_n, UINT16_MAX);
    assert(w->file_bytes_left == 0);
    TRY(buf_add(out, buf_bytes(&w->directory)));
    if (w->offset + size >= UINT32_MAX || n == UINT16_MAX) {
        TRY(ADD_FIELDS(out, {4, 0x06064b50}, {8, 44}, {2, VERSION_ZIP64}, {2, VERSION_ZIP64},
                       {8, 0}, {8, w->files_n}, {8, w->files_n}, {8, size}, {8, w->offset}));
        TRY(ADD_FIELDS(out, {4, 0x07064b50}, {4, 0}, {8, w->offset + size}, {4, 1}));
    }
    TRY(ADD_FIELDS(out, {4, 0x06054b50}, {4, 0}, {2, n}, {2, n}, {4, size},
                   {4, clamp_to_maximum(w->offset, UINT32_MAX)}, {2, 0}));
    w->offset += out->n - before;
    return GZ_OK;
}
