/* Gives random access to an evidence file, such as a scanned contract, through a small buffer, so
 * that a file of up to 2 GiB never has to be in memory. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

enum { ORIGINAL_PIECE = 64 * 1024, ORIGINAL_WORD_MAX = 64 };

struct original_source {
    uint64_t     size;
    /* The whole file if it is in memory. If empty, the file is read through the callback `read`. */
    struct bytes whole;
    void        *ctx;
    /* Reads exactly `n` bytes, which are always within the file. */
    enum gz_err (*read)(void *ctx, uint64_t at, uint8_t *p, size_t n);
};
struct original_reader {
    struct original_source from;
    enum gz_err            error; /* The first error. After it, every read returns nothing. */
    uint64_t               at;    /* The file offset of the first buffered byte. */
    size_t                 n;
    uint8_t                window[ORIGINAL_PIECE + ORIGINAL_WORD_MAX];
};
/* Initialises the reader without clearing its large buffer. */
void         original_reader_init(struct original_reader *r, const struct original_source *from);
/* Returns `n` bytes at offset `at`, or fewer at the end of the file. `n` must not exceed the size
 * of the reader's buffer. The bytes are valid until the next call. */
struct bytes original_bytes(struct original_reader *r, uint64_t at, size_t n);
struct line_end_counts {
    uint64_t lf, crlf; /* `lf` counts all LFs, including those in CR LF. */
};
struct line_end_counts original_file_count_line_ends(struct original_reader *r, uint64_t from,
                                                     uint64_t to);
/* Reads an integer of 1 to 4 bytes. Returns 0 if it is not within the file. */
uint32_t original_file_read_integer(struct original_reader *r, uint64_t at, size_t width,
                                    bool is_little_endian);
/* Returns true if the 64 bytes before offset `offset` are all zero. */
bool     original_file_has_zeros_before(struct original_reader *r, uint64_t offset);
/* Finds the first occurrence of `needle` in the file range [from, to);
 * original_file_find_last_bytes finds the last. Both return false if there is none. */
bool     original_file_find_bytes(struct original_reader *r, uint64_t from, uint64_t to,
                                  struct bytes needle, uint64_t *at);
bool     original_file_find_last_bytes(struct original_reader *r, uint64_t from, uint64_t to,
                                       struct bytes needle, uint64_t *at);
