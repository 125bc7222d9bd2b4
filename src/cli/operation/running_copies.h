/* The processes on this machine that were started from the place of this program, as /proc shows
 * them. An upgrade replaces the file, and they go on with the one that they have opened. */
#pragma once
#include "base/err.h"
#include "host/version.h"

struct running_copy {
    long           pid;
    char           command[16]; /* "bank" */
    char           config[1024];
    char           unit[256]; /* of systemd; empty: it runs under none of ours */
    struct version version;
    bool           is_replaced; /* another file stands in the place of its program now */
};

/* Calls visit for each one that keeps running (COMMAND --config F), and stops at its first error.
 * *hidden counts processes called guzheng that belong to other users and cannot be looked at.
 * GZ_MISSING, GZ_IO: /proc cannot be read. */
enum gz_err running_copies_visit(enum gz_err (*visit)(void *ctx, const struct running_copy *copy),
                                 void *ctx, size_t *hidden);
