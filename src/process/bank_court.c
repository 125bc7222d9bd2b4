#include "process/bank_court.h"

#include <string.h>

#include "base/refusal.h"
#include "host/host.h"
#include "jobs/send_loan_records_to_court_job.h"
#include "process/process_config.h"

enum { CALL_THREADS = 2 };

/* --- Loading the keys for calls to and from the court platform -------------------------------- */

static enum gz_err read_public_keys_from_setting(const struct config *config, const char *name,
                                                 enum key_purpose purpose, struct key *keys,
                                                 size_t *n)
{
    for (size_t i = 0; i < config_count(config, name); i++) {
        TRY(key_decode(bytes_str(config_text_at(config, name, i)), &keys[i]));
        if (keys[i].purpose != purpose) return GZ_MALFORMED;
        *n = i + 1;
    }
    return GZ_OK;
}

/* Copies the court's public keys for verifying receipts from the chain's genesis file. The court is
 * looked up under the name of its HTTP signing key. */
static void copy_receipt_keys_from_genesis(const struct genesis *g, struct court *c)
{
    for (size_t i = 0; i < g->rows_n && c->receipt_keys_n < COURT_KEYS_MAX; i++)
        if (g->rows[i].has_receipt && c->http_keys_n > 0 &&
            bytes_eq(g->rows[i].name, bytes_str(c->http_keys[0].name)))
            c->receipt_keys[c->receipt_keys_n++] = g->rows[i].receipt;
}

enum gz_err bank_read_court_public_keys(const struct config *config, const struct genesis *g,
                                        struct court *c, struct buf *why)
{
    const size_t before = why->n;
    if (read_public_keys_from_setting(config, "court_http_keys", KEY_HTTP, c->http_keys,
                                      &c->http_keys_n) != GZ_OK)
        TRY(buf_add_str(why, "court_http_keys 须是用途为 http 的公钥\n"));
    if (read_public_keys_from_setting(config, "court_receipt_keys", KEY_RECEIPT, c->receipt_keys,
                                      &c->receipt_keys_n) != GZ_OK)
        TRY(buf_add_str(why, "court_receipt_keys 须是用途为 receipt 的公钥\n"));
    if (c->receipt_keys_n == 0) copy_receipt_keys_from_genesis(g, c);
    if (c->receipt_keys_n == 0 && why->n == before)
        TRY(buf_add_str(why, "缺少法院的回执公钥，无法核验回执：请填写 court_receipt_keys\n"));
    if (config_integer(config, "court_call_port") != 0 &&
        (config_text(config, "court_call_base")[0] == 0 ||
         config_count(config, "court_http_keys") == 0))
        TRY(buf_add_str(why,
                        "court_call_port 接收回调须填写 court_call_base 与 court_http_keys\n"));
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err load_keys_for_court_api(const struct config *config, const struct bank *bank,
                                           const struct genesis *g, struct bank_court *out,
                                           struct buf *why)
{
    TRY(bank_read_court_public_keys(config, g, &out->court, why));
    const enum gz_err e = signer_open(config_text(config, "court_key"), bank->suite, KEY_HTTP,
                                      bank->organisation, &out->signer);
    if (e != GZ_OK) return refuse(why, e, "court_key 不可用：须是本套件的私钥，权限 0600");
    out->court.signer = out->signer;
    return signer_watch(out->signer);
}

/* --- Callbacks from the court ----------------------------------------------------------------- */

static enum gz_err open_court_callback_listener(const struct config *config, struct db_pool *pool,
                                                struct bank_court *out, struct buf *why)
{
    static const struct http_route routes[] = {
        {"POST", "/court-calls", court_callback_handle, COURT_CALL_MAX}};
    const struct http_options o = {.address = "127.0.0.1",
                                   .port = (uint16_t)config_integer(config, "court_call_port"),
                                   .threads = CALL_THREADS,
                                   .ctx = &out->site,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    if (o.port == 0) return GZ_OK;
    out->site.court = &out->court;
    out->site.base_url = config_text(config, "court_call_base");
    out->site.pool = pool;
    const enum gz_err e = http_server_open(&o, &out->server);
    return e == GZ_OK ? e : refuse(why, e, "回调端口不可用 (court_call_port)");
}

/* --- Opening and closing the connection to the court platform --------------------------------- */

enum gz_err bank_court_open(const struct config *config, const struct bank *bank,
                            const struct genesis *genesis, struct litigation_pool *suits,
                            struct bank_court *out, struct buf *why)
{
    const char *url = config_text(config, "court_url"), *base = config_text(config, "court_base");
    if (url[0] == 0) return GZ_OK;
    TRY(load_keys_for_court_api(config, bank, genesis, out, why));
    out->suits = suits;
    out->court.url = url;
    out->court.base = base[0] == 0 ? url : base;
    TRY(open_court_callback_listener(config, bank->pool, out, why));
    TRY(JOB_OPEN(filing_job, bank, &out->job, .court = &out->court, .suits = suits,
                 .read_every_ms = config_integer(config, "court_read_every")));
    log_line(LOG_INFO, "filing", "suits are filed on line");
    return GZ_OK;
}

enum gz_err bank_court_deliver(const struct config *config, const struct bank *bank, void *ctx,
                               void (*recorded)(void *ctx), struct bank_court *c)
{
    if (c->job == NULL || !process_is_set(config, "deliver_records")) return GZ_OK;
    return JOB_OPEN(record_delivery_job, bank, &c->deliveries, .court = &c->court,
                    .suits = c->suits, .read_every_ms = config_integer(config, "court_read_every"),
                    .ctx = ctx, .recorded = recorded);
}

void bank_court_close(struct bank_court *c)
{
    job_close(&c->deliveries);
    http_server_close(&c->server);
    job_close(&c->job);
    signer_free(&c->signer);
}
