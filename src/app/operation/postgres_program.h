/* One of PostgreSQL's programs as a child, which ends with the thread that has started it. */
#pragma once
#include <sys/types.h>

#include "base/buf.h"

/* The child reaches its folder by this path, even where the folders above are closed to it. */
#define POSTGRES_PROGRAM_FOLDER "/proc/self/fd/3"

struct postgres_call {
    int                version;     /* major */
    const char       **arguments;   /* the program's name first, NULL last */
    const char *const *environment; /* all of it, NULL last */
    int                output;      /* its standard output; -1: that goes with its complaints */
    int                folder;      /* -1: none. A child of root runs as the owner of this folder */
};
struct postgres_program {
    pid_t pid; /* 0: it does not run */
    int   complaints;
    bool  has_succeeded;
};
#define POSTGRES_PROGRAM_NONE ((struct postgres_program){.complaints = -1})
void postgres_program_close(struct postgres_program *p); /* for DEFER; ends it at once */

/* Looks where Debian and PostgreSQL's own packages have that version, then on the PATH. GZ_IO, with
 * a sentence in *why where it is not installed. */
enum gz_err postgres_program_open(const struct postgres_call *call, struct postgres_program *out,
                                  struct buf *why);
bool        postgres_program_runs(struct postgres_program *p);
/* Sends the signal, unless that is 0, and waits for its end. True: its status was 0. */
bool        postgres_program_end(struct postgres_program *p, int signal_number);
/* Appends the last that it has written to standard error, as one line. */
enum gz_err postgres_program_quote(const struct postgres_program *p, struct buf *out);
