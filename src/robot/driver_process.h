/* The program that drives a browser (chromedriver), as a child that ends with us, however we end.
 */
#pragma once
#include <sys/types.h>

#include "base/buf.h"

struct driver_process {
    pid_t    pid; /* 0: none */
    unsigned port;
};
/* On a free port of the loopback address. Call it from a thread that lives as long as the driver.
 * home: its HOME; NULL: ours. GZ_MISSING: no such program; GZ_IO: it did not start; *why says more.
 */
enum gz_err driver_process_start(const char *program, const char *home, struct driver_process *out,
                                 struct buf *why);
void        driver_process_end(struct driver_process *p); /* for DEFER */
