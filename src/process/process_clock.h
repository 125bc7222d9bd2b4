/* The clock check of a bank or a platform, which may ask the policy's witnesses for the time. */
#pragma once
#include "core/policy.h"
#include "host/config.h"
#include "witness/witness_clock.h"

enum gz_err process_open_clock(const struct config *c, const struct policy *policy,
                               struct witness_clock_check **out);
