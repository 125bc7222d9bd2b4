/* Writes a ZIP as a stream, so that it can be sent while its files are read. Nothing is compressed,
 * so its size is known beforehand. An archive over 4 GiB or 65,534 files uses ZIP64 (PKWARE APPNOTE
 * 6.3, 4.3.14 and 4.5.3).
 * The files are still wrapped in uncompressed Deflate blocks, because Java's ZipInputStream accepts
 * a CRC after a file's data only for Deflate. */
#pragma once
#include "base/buf.h"
#include "base/time.h"

constexpr uint64_t ZIP_FILE_MAX =
    UINT64_C(4000) * 1000 * 1000; /* The size limit of one file, in bytes. */

/* A ZIP archive being written. Initialise it with {.at = …}, the time to give its files. The
 * functions below append the archive's next bytes to their parameter `out`. */
struct zip_writer {
    struct time at; /* The modification time of every file; written in Beijing time. */
    uint64_t    offset, files_n;
    uint64_t    file_bytes_left; /* The bytes of the current file that are still to be added. */
    struct buf  directory;
    size_t   record_offset; /* The offset of the current file's record in the central directory. */
    uint32_t block_left, crc;
};
void zip_writer_fini(struct zip_writer *w); /* Frees the writer's buffer. Use with DEFER. */

/* Starts a file of `size` bytes in the archive. Returns GZ_LIMIT if the size is 0 or over
 * ZIP_FILE_MAX, or if the name is too long. */
enum gz_err zip_writer_begin_file(struct zip_writer *w, struct bytes name, uint64_t size,
                                  struct buf *out);
/* Adds the next piece of the current file, and finishes the file once it has its declared size.
 * Returns GZ_MISMATCH if the piece would exceed that size. */
enum gz_err zip_writer_add_file_data(struct zip_writer *w, struct bytes piece, struct buf *out);
/* Skips the data of the file that was just begun, for a dry run that measures the archive. After
 * zip_writer_finish, w->offset is then the size that the archive will have. */
void        zip_writer_skip_data_for_dry_run(struct zip_writer *w);
enum gz_err zip_writer_finish(struct zip_writer *w, struct buf *out);
