/* Connects the bank process to the court platform for filing suits, if one is configured. */
#pragma once
#include "api/litigation/court_callback_route.h"
#include "host/config.h"
#include "jobs/suit_filing_job.h"
#include "ledger/genesis.h"

/* The bank's connection to the court platform. The struct must not be moved once it is open,
 * because its threads point into it. */
struct bank_court {
    struct court                  court; /* court.url is NULL if no court platform is configured. */
    struct signer                *signer;
    struct litigation_pool       *suits;
    struct job                   *job, *deliveries;
    struct court_callback_context site;
    struct http_server           *server;
};

/* Reads the court's public keys into *c. After GZ_MALFORMED, *why has a line for each error in the
 * key and callback settings. */
enum gz_err bank_read_court_public_keys(const struct config *config, const struct genesis *genesis,
                                        struct court *c, struct buf *why);
/* Connects to the court platform, if the setting court_url is set. After an error, *why names the
 * wrong setting. */
enum gz_err bank_court_open(const struct config *config, const struct bank *bank,
                            const struct genesis *genesis, struct litigation_pool *suits,
                            struct bank_court *out, struct buf *why);
/* Starts the job that delivers the records of sued loans to the court, unless no court platform is
 * configured or the setting deliver_records is false. */
enum gz_err bank_court_deliver(const struct config *config, const struct bank *bank, void *ctx,
                               void (*recorded)(void *ctx), struct bank_court *c);
void        bank_court_close(struct bank_court *c);
