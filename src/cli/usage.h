/* What a command does when its arguments are wrong. */
#pragma once
#include <stdio.h>

#include "process/commands.h"

static inline int refuse_usage(const char *usage)
{
    fputs(usage, stderr);
    return STATUS_USAGE;
}
