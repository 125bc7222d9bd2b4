/* Prints the usage text after a wrong argument, and returns the exit status. */
#pragma once
#include <stdio.h>

#include "process/commands.h"

static inline int print_usage_and_fail(const char *usage)
{
    fputs(usage, stderr);
    return STATUS_USAGE;
}
