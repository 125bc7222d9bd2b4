/* The file `submitted` of an organisation's sender: H(body) in hex of each submission, a line each,
 * durable before the submission is sent (docs/spec/network.md sections 1, 2 and 4). So a member
 * knows what stands in its name and was not sent by it. Lines of the same form name what it has
 * disowned. */
#pragma once
#include "core/crypto/hash.h"

/* Only one process sends for an organisation: hold the file, which is made where missing, until fd
 * is closed. GZ_BUSY: another does. */
enum gz_err sent_journal_claim(const char *path, int *fd);
/* Add a line and sync, also behind half a line that a crash left; not again what stands among the
 * last few. */
enum gz_err sent_journal_note(const char *path, const struct hash *body);
/* Write an empty file anew. */
enum gz_err sent_journal_fill(const char *path, const struct hash *bodies, size_t n);

/* No backup holds the file, so a restore marks a missing one with the file PATH.awaited. Until the
 * sender has rebuilt it and ended the wait, a line that it lacks is no sign of a stolen key. The
 * same holds while its folder is not mounted. Ask before looking for the line. */
enum gz_err sent_journal_await(const char *path);
enum gz_err sent_journal_end_wait(const char *path);
bool        sent_journal_is_awaited(const char *path); /* false for NULL */

/* Looking: hashes that are asked for in the order of their lines are found at once, whatever the
 * file's size. One that is not there costs reading it whole, piece by piece. */
struct sent_journal_search {
    const char *path;  /* NULL: there is no sender, nothing was sent */
    uint64_t    limit; /* 0: the whole file, as it is then */
    uint64_t    next;  /* behind the last line that was found */
    uint8_t    *piece; /* of the file, the search's own */
};
/* Bytes of the file now: a limit that leaves out what is added from here on. */
uint64_t    sent_journal_length(const char *path);
void        sent_journal_search_fini(struct sent_journal_search *s); /* for DEFER */
enum gz_err sent_journal_has(struct sent_journal_search *s, const struct hash *body,
                             bool *is_there);
