/* The bank's commitments to its regulator, each with this installation's evidence that it is being
 * met. */
#pragma once
#include <jansson.h>

#include "app/audit/audit_integrity_monitor.h"
#include "host/config.h"

struct commitment_check_context {
    const struct bank         *bank;
    const struct config       *config;
    struct db                 *db;
    struct audit_log_integrity audit;
    struct time                now;
};
/* Appends to `list` the status of each commitment that the bank has made to its regulator. A
 * commitment counts as met only if stored evidence proves it and no active alarm contradicts it. */
enum gz_err regulatory_commitments_to_json(const struct commitment_check_context *sources,
                                           json_t                                *list);
