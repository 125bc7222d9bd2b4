/* Finds, through /proc, the running guzheng services of this installation. After an upgrade they
 * keep running the old executable until they are restarted. */
#pragma once
#include "base/err.h"
#include "host/version.h"

struct running_service {
    long pid;
    char command[16]; /* For example "bank". */
    char config[1024];
    char unit[256]; /* The systemd unit; empty unless it is one of Guzheng's units. */
    struct build_version version;
    bool                 is_replaced; /* The process's executable has since been replaced. */
};

/* Calls `visit` for each service process (COMMAND --config F), and stops at its first error.
 * *hidden_n counts the guzheng processes of other users, which cannot be inspected. Returns
 * GZ_MISSING or GZ_IO if /proc cannot be read. */
enum gz_err running_services_visit(enum gz_err (*visit)(void                         *ctx,
                                                        const struct running_service *copy),
                                   void *ctx, size_t *hidden_n);
