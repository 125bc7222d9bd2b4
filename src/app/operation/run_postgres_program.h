/* Runs one of PostgreSQL's programs as a child process, which ends when the thread that started it
 * ends. */
#pragma once
#include <sys/types.h>

#include "base/buf.h"

/* The path by which the child process reaches the folder passed in folder_fd, even if it may not
 * enter that folder's parents. */
#define POSTGRES_PROGRAM_FOLDER "/proc/self/fd/3"

struct postgres_program_options {
    int                version;     /* PostgreSQL's major version */
    const char       **arguments;   /* the program's name first, NULL last */
    const char *const *environment; /* the complete environment, NULL last */
    int stdout_fd; /* descriptor for standard output; -1: merge with standard error */
    /* The descriptor of a folder to pass to the child, or -1. If the parent is root, the child runs
     * as this folder's owner. */
    int folder_fd;
};
struct postgres_program {
    pid_t pid; /* 0: not running */
    int   complaints;
    bool  has_succeeded;
};
#define POSTGRES_PROGRAM_NONE ((struct postgres_program){.complaints = -1})
/* Stops the program at once. Use with DEFER. */
void postgres_program_close(struct postgres_program *p);

/* Starts the program. Searches the locations of Debian's and PostgreSQL's own packages for that
 * version, then the PATH. Fails with GZ_IO, and adds a sentence to *why if the program is not
 * installed. */
enum gz_err postgres_program_start(const struct postgres_program_options *options,
                                   struct postgres_program *out, struct buf *why);
bool        postgres_program_is_running(struct postgres_program *p);
/* Sends the signal, unless it is 0, and waits for the program to exit. Returns true if its status
 * was 0. */
bool        postgres_program_signal_and_wait(struct postgres_program *p, int signal_number);
/* Appends the end of the program's standard error output, as one line. */
enum gz_err postgres_program_append_stderr(const struct postgres_program *p, struct buf *out);
