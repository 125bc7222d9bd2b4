/* Updates the metric expires_seconds, the time left until something expires
 * (docs/reference/alarms.md). It covers the dates and certificates in the setting `expires`, the
 * root certificates for timestamps, seals and messages, the gateway of a bank alone, and the keys
 * of the organisations that file with the court platform. */
#pragma once
#include "app/court/admitted_filer_keys.h"
#include "host/config.h"

enum { EXPIRIES_MAX = 32, EXPIRY_FIELDS = 3 };
extern const struct config_row expiry_fields[EXPIRY_FIELDS];
#define EXPIRY_ROW                                                                                 \
    {.name = "expires",                                                                            \
     .type = CONFIG_MAPS,                                                                          \
     .max = EXPIRIES_MAX,                                                                          \
     .preset = "",                                                                                 \
     .sentence = "有有效期的许可证、评估、保险、证书，每种一项；提前 180 天告警",                  \
     .fields = expiry_fields,                                                                      \
     .fields_n = EXPIRY_FIELDS}

/* Validates the setting `expires`, which lists the dates and certificates whose expiry is
 * monitored. After GZ_MALFORMED, *why has a line for each error. */
enum gz_err expiry_validate_configured_items(const struct config *config, struct buf *why);
/* Adds a line to *why for each certificate in `expires` that cannot be read now. */
enum gz_err expiry_list_unreadable_certificates(const struct config *config, struct buf *why);

/* Monitors expiry dates. It rereads certificates every minute, so a renewed one needs no restart.
 * The configuration and the list of admitted filers must outlive it. */
struct expiry_watch;
enum gz_err expiry_watch_open(const struct config *bank, struct expiry_watch **out);
enum gz_err expiry_watch_open_for_filer_keys(const struct config       *court,
                                             struct admitted_filer_keys filers,
                                             struct expiry_watch      **out);
void        expiry_watch_close(struct expiry_watch **w); /* Use with DEFER. */
