#include "log/sent_journal.h"

#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "host/file.h"

enum { FILE_MODE = 0600, LINE = 2 * HASH_SIZE + 1, PIECE = 64 * 1024 };
enum { RECENT = 16 * LINE }; /* more than are on their way at once */

enum gz_err sent_journal_claim(const char *path, int *fd)
{
    DEFER(file_close) int opened = -1;
    TRY(file_open(path, O_RDWR | O_CREAT, FILE_MODE, &opened));
    if (flock(opened, LOCK_EX | LOCK_NB) != 0) return GZ_BUSY;
    *fd = opened;
    opened = -1;
    return GZ_OK;
}

/* --- noting ----------------------------------------------------------------------------------- */

static void write_line(const struct hash *body, char out[LINE + 1])
{
    text_to_hex(BYTES_OF(body->b), out);
    out[LINE - 1] = '\n';
    out[LINE] = 0;
}

enum gz_err sent_journal_note(const char *path, const struct hash *body)
{
    DEFER(file_close) int fd = -1;
    char                  line[LINE + 2] = "\n", recent[RECENT];
    write_line(body, line + 1);
    TRY(file_open(path, O_RDWR | O_CREAT | O_APPEND, FILE_MODE, &fd));
    const off_t end = lseek(fd, 0, SEEK_END);
    if (end < 0) return GZ_IO;
    const size_t n = end < RECENT ? (size_t)end : RECENT;
    if (n > 0) TRY(file_read_all(fd, recent, n, (uint64_t)end - n));
    if (memmem(recent, n, line + 1, LINE) != NULL) return file_sync(fd);
    const bool   is_torn = n > 0 && recent[n - 1] != '\n';
    const size_t skip = is_torn ? 0 : 1;
    TRY(file_write_all(fd, line + skip, LINE + 1 - skip, (uint64_t)end));
    return file_sync(fd);
}

enum gz_err sent_journal_fill(const char *path, const struct hash *bodies, size_t n)
{
    DEFER(buf_fini) struct buf lines = {0};
    DEFER(file_close) int      fd = -1;
    char                       line[LINE + 1];
    for (size_t i = 0; i < n; i++) {
        write_line(&bodies[i], line);
        TRY(buf_add(&lines, (struct bytes){(const uint8_t *)line, LINE}));
    }
    /* A pair does not lock the file, so it is created atomically and the node never sees half. */
    if (access(path, F_OK) != 0) return file_replace(path, buf_bytes(&lines), FILE_MODE);
    TRY(file_open(path, O_RDWR | O_CREAT, FILE_MODE, &fd)); /* as it is: its lock is held */
    TRY(file_write_all(fd, lines.p, lines.n, 0));
    return file_sync(fd);
}

/* --- waiting after a restore ------------------------------------------------------------------ */

static char *wait_mark_path(const char *path, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s.awaited", path);
    return out;
}

enum gz_err sent_journal_await(const char *path)
{
    char mark[PATH_MAX];
    if (access(path, F_OK) == 0 || sent_journal_is_awaited(path)) return GZ_OK;
    return file_replace(wait_mark_path(path, mark), BYTES_LIT("restored\n"), FILE_MODE);
}

enum gz_err sent_journal_end_wait(const char *path)
{
    char mark[PATH_MAX];
    (void)unlink(wait_mark_path(path, mark));
    return access(mark, F_OK) == 0 ? GZ_IO : GZ_OK;
}

bool sent_journal_is_awaited(const char *path)
{
    char mark[PATH_MAX];
    return path != NULL &&
           (access(wait_mark_path(path, mark), F_OK) == 0 || access(dirname(mark), F_OK) != 0);
}

/* --- looking ---------------------------------------------------------------------------------- */

uint64_t sent_journal_length(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 ? (uint64_t)st.st_size : 0;
}

void sent_journal_search_fini(struct sent_journal_search *s)
{
    free(s->piece);
}

/* In the n bytes from this offset on; where it is found, *next is behind it. */
static enum gz_err look(struct sent_journal_search *s, int fd, uint64_t from, size_t n,
                        const char *line, bool *is_there)
{
    TRY(file_read_all(fd, s->piece, n, from));
    const uint8_t *found = memmem(s->piece, n, line, LINE);
    *is_there = found != NULL;
    if (found != NULL) s->next = from + (uint64_t)(found - s->piece) + LINE;
    return GZ_OK;
}

/* From the end backwards, as new ones stand there; pieces overlap by all but one byte of a line. */
static enum gz_err look_backwards(struct sent_journal_search *s, int fd, uint64_t end,
                                  const char *line, bool *is_there)
{
    while (end >= LINE && !*is_there) {
        const uint64_t from = end > PIECE ? end - PIECE : 0;
        TRY(look(s, fd, from, (size_t)(end - from), line, is_there));
        if (from == 0) return GZ_OK;
        end = from + LINE - 1;
    }
    return GZ_OK;
}

enum gz_err sent_journal_has(struct sent_journal_search *s, const struct hash *body, bool *is_there)
{
    DEFER(file_close) int fd = -1;
    struct stat           st;
    char                  line[LINE + 1];
    *is_there = false;
    if (s->path == NULL) return GZ_OK;
    const enum gz_err e = file_open(s->path, O_RDONLY, 0, &fd);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    if (fstat(fd, &st) != 0) return GZ_IO;
    if (s->piece == NULL) s->piece = malloc(PIECE);
    if (s->piece == NULL) return GZ_MEMORY;
    write_line(body, line);
    const uint64_t all = (uint64_t)st.st_size;
    const uint64_t size = s->limit > 0 && s->limit < all ? s->limit : all;
    const uint64_t rest = size > s->next ? size - s->next : 0;
    if (rest >= LINE)
        TRY(look(s, fd, s->next, rest < PIECE ? (size_t)rest : PIECE, line, is_there));
    return *is_there ? GZ_OK : look_backwards(s, fd, size, line, is_there);
}
