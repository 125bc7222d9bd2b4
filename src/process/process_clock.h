/* Checks the system clock of a bank or court platform. The check may ask the witnesses (the servers
 * that cosign the evidence log) for the time. */
#pragma once
#include "core/policy.h"
#include "host/config.h"
#include "witness/witness_clock.h"

enum gz_err process_open_clock(const struct config *c, const struct policy *policy,
                               struct witness_clock_check **out);
/* The same for a bank. If it began alone, an absent court does not stop its records. */
struct process_genesis;
enum gz_err process_open_bank_clock(const struct config *c, const struct process_genesis *g,
                                    struct witness_clock_check **out);
