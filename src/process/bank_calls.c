#include "process/bank_calls.h"

#include "base/refusal.h"
#include "host/host.h"
#include "process/pair_config.h"
#include "process/process.h"
#include "process/process_config.h"

static bool is_base_url(struct bytes url)
{
    return (bytes_starts(url, BYTES_LIT("https://")) || bytes_starts(url, BYTES_LIT("http://"))) &&
           !bytes_ends(url, BYTES_LIT("/"));
}

static enum gz_err open_api_decryption_key(struct bank_calls *c, const char *path,
                                           const char *organisation)
{
    DEFER(signer_free) struct signer *pair = NULL;
    TRY(signer_open(path, SUITE_GM, KEY_SEAL, bytes_str(organisation), &pair));
    c->seal_public_key = *signer_key(pair);
    return unwrap_key_open(path, &c->seal_key);
}

enum gz_err bank_signed_api_configure(struct bank_calls *c, const struct config *config,
                                      struct buf *why)
{
    const char *path = config_text(config, "calls_seal_key");
    if (config_integer(config, "calls_port") == 0) return GZ_OK;
    c->page.url = config_text(config, "calls_url");
    if (!is_base_url(bytes_str(c->page.url)))
        return refuse(why, GZ_MALFORMED,
                      "calls_url 须为网关的地址，如 https://calls.bank.example，结尾不带 /\n");
    if (path[0] == 0) return GZ_OK;
    const enum gz_err e = open_api_decryption_key(c, path, config_text(config, "organisation"));
    if (e != GZ_OK) TRY(buf_add_str(why, "calls_seal_key 须为 SM2 私钥文件，权限 0600\n"));
    return e;
}

enum gz_err bank_calls_open(struct bank_calls *c, const struct config *config, struct db_pool *pool)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(process_say("bank", "签名接口 (calls_port)", bank_signed_api_configure(c, config, &why),
                    &why));
    const struct api_admission_options o = {pool, c->page.url, pair_state_folder(config),
                                            process_is_set(config, "sandbox")};
    c->page.pool = pool;
    return process_say("bank", "无法读取接入方 (callers)",
                       api_admission_open(&o, &c->page.authenticator), &why);
}

enum gz_err bank_calls_listen(struct bank_calls *c, const struct config *config,
                              struct evidence_site *site)
{
    const uint16_t port = (uint16_t)config_integer(config, "calls_port");
    if (port == 0) return GZ_OK;
    c->port = (struct signed_listener){site, c->page.authenticator,
                                       config_text(config, "calls_gateway_header"),
                                       .decryption_key = c->seal_key};
    TRY(process_say("bank", "签名接口的端口不可用：端口须空闲 (calls_port)",
                    signed_listener_open(&c->port, port, &c->server), &(struct buf){0}));
    log_line(LOG_INFO, "bank", "signed port open port=%u", port);
    return GZ_OK;
}

void bank_calls_close(struct bank_calls *c)
{
    http_server_close(&c->server);
    api_admission_close(&c->page.authenticator);
    unwrap_key_close(&c->seal_key);
}
