/* Runs chromedriver as a child process that ends with this process, even after a crash. */
#pragma once
#include <sys/types.h>

#include "base/buf.h"

struct chromedriver_process {
    pid_t    pid; /* 0 if no driver is running. */
    unsigned port;
};
/* Starts the driver on a free loopback port. The calling thread must live as long as the driver.
 * `home` is the driver's HOME, or NULL to inherit this process's. Returns GZ_MISSING if the program
 * does not exist and GZ_IO if it did not start, with details in *why. */
enum gz_err chromedriver_process_start(const char *program, const char *home,
                                       struct chromedriver_process *out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void        chromedriver_process_stop(struct chromedriver_process *p);
