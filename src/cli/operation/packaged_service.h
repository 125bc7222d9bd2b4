/* Lets a command that root has started act for the installed package's services. Errors are
 * explained on standard error. */
#pragma once
#include <sys/stat.h>

#include "base/err.h"

/* Whether systemd runs this machine. A container usually has no service manager. */
bool        packaged_service_has_manager(void);
/* Gives up root for good, and continues as the services' user, in its home folder. */
enum gz_err packaged_service_become_user(void);
/* Gives up root for good, and continues as the owner of that file. */
enum gz_err packaged_service_become_owner(const struct stat *file);
/* Runs `work` in a child process, which may give up root. Returns its exit status. */
int         packaged_service_fork(int (*work)(void *ctx), void *ctx);
/* Runs a program, whose arguments end with NULL. Returns whether it has succeeded. */
bool        packaged_service_run(const char *const *arguments);
bool        packaged_service_is_active(const char *unit);
/* Enables and starts the unit. If it was running, `verb` is applied to it, unless that is NULL. */
enum gz_err packaged_service_start(const char *unit, const char *verb);
