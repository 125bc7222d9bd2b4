/* The bank's process files suits with the courts' platform, where its configuration names one. */
#pragma once
#include "api/litigation/court_call_route.h"
#include "host/config.h"
#include "jobs/filing_job.h"
#include "ledger/genesis.h"

/* Where it is once it is open, since its threads use it there. */
struct bank_court {
    struct court           court; /* url NULL: there is none */
    struct signer         *signer;
    struct job            *job;
    struct court_call_site site;
    struct http_server    *server;
};

/* The court's public keys, into *c. GZ_MALFORMED: *why has a line for each defect of them and of
 * the call-backs. */
enum gz_err bank_court_read_keys(const struct config *config, const struct genesis *genesis,
                                 struct court *c, struct buf *why);
/* Nothing happens without court_url. *why: which entry of the configuration is wrong, and how. */
enum gz_err bank_court_open(const struct config *config, const struct bank *bank,
                            const struct genesis *genesis, struct litigation_pool *suits,
                            struct bank_court *out, struct buf *why);
void        bank_court_close(struct bank_court *c);
