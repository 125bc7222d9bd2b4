/* Two copies of one bank that both append to its log write two histories, and the courts cosign
 * neither again. So a bank whose files are older than what the courts hold has come back from a
 * copy, and appends nothing until a person has confirmed that no other copy of it runs. What is
 * asked and answered stands in the file `comeback` of the bank's folder, so that neither a restart
 * nor an import forgets it. Safe to use from several threads and processes. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"

enum {
    COMEBACK_CLOCKS_S = 60 /* by which the clocks of bank and courts may differ */
};

struct comeback {
    int64_t  noticed_s;   /* 0: nothing is asked */
    int64_t  confirmed_s; /* 0: it still waits */
    bool     by_log;      /* the log had been set back, and not the database alone */
    bool     is_refilled; /* the log was lost and comes whole from the courts: nobody is asked for
                             what a crash leaves half fetched */
    /* Once confirmed, for what it holds: the next submission number of the log, and of the database
     * that still lacks some of them. 0: nobody has looked since. */
    uint64_t log_next, store_next;
};
static inline bool comeback_waits(const struct comeback *c)
{
    return c->noticed_s != 0 && c->confirmed_s == 0;
}

/* folder: of the bank. All 0 where there is no file; a damaged one asks. GZ_IO. */
enum gz_err comeback_read(const char *folder, struct comeback *out);

/* Before a log of so many entries fetches what it has signed and lacks; the courts cosigned the
 * newest of that at this second of theirs. */
enum gz_err comeback_note_log(const char *folder, uint64_t size, int64_t cosigned_s);

/* It was restored from a backup: a person is asked, whatever the courts hold. */
enum gz_err comeback_note_restored(const char *folder);

/* The log has all that the courts hold: how does the database stand to it? */
struct comeback_store {
    uint64_t log_next, store_next; /* submission numbers; behind: store_next is the smaller one */
    bool     is_imported;          /* the last ones were taken over from the log by a person */
};
enum gz_err comeback_note_store(const char *folder, const struct comeback_store *s,
                                struct comeback *out);

/* A person says that no other copy runs. GZ_MISSING: nothing is asked; GZ_CONFLICT: it has been
 * confirmed. */
enum gz_err comeback_confirm(const char *folder, int64_t now_s);
/* The bank has keys that no other copy has: what was asked needs no answer any more. */
enum gz_err comeback_forget(const char *folder);
