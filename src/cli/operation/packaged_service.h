/* Lets a command that root has started act for the installed package's services. Errors are
 * explained on standard error. */
#pragma once
#include <stdbool.h>

#include "base/err.h"

/* Whether systemd runs this machine. A container usually has no service manager. */
bool        packaged_service_has_manager(void);
/* Gives up root for good, and continues as the services' user, in its home folder. */
enum gz_err packaged_service_become_user(void);
/* Runs `prepare` in a child process as the services' user. If that returns exit status 0, enables
 * and starts the unit. Returns the exit status. */
int         packaged_service_start(const char *unit, int (*prepare)(void *ctx), void *ctx);
