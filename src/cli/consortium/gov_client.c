#include "cli/consortium/gov_client.h"

#include <stdio.h>
#include <string.h>

#include "cli/consortium/gov_text.h"
#include "core/base64.h"
#include "host/file.h"
#include "host/json_ref.h"

enum { FILE_MAX = 1024 * 1024, ANSWER_MAX = 64 * 1024 * 1024, TIMEOUT_MS = 30 * 1000 };

static const char *text_of(const json_t *j, const char *name)
{
    const char *text = json_string_value(json_object_get(j, name));
    return text == NULL ? "" : text;
}

static enum gz_err say(enum gz_err e, const char *what, const char *about)
{
    fprintf(stderr, "guzheng gov: %s%s\n", about, what);
    return e;
}

void gov_client_fini(struct gov_client *c)
{
    signer_free(&c->signer);
    http_client_free(&c->http);
    json_decref(c->member);
    json_decref(c->state);
}

/* --- reading ---------------------------------------------------------------------------------- */

static enum gz_err load(const struct gov_client *c, const char *name, json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[GOV_PATH_SIZE];
    TRY(path_join(c->folder, name, path, sizeof path));
    if (file_read(path, FILE_MAX, &text) == GZ_OK)
        *out = json_loadb((const char *)text.p, text.n, 0, NULL);
    return *out != NULL
               ? GZ_OK
               : say(GZ_MISSING, " 无法读取：--member 须是 guzheng init-node 所建的目录", path);
}

enum gz_err gov_client_get(struct gov_client *c, const char *path, json_t **out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       full[GOV_PATH_SIZE];
    const int n = snprintf(full, sizeof full, "%s%s", c->url, path);
    if (n < 0 || (size_t)n >= sizeof full) return say(GZ_LIMIT, "：地址过长", c->url);
    if (http_get(c->http, full, TIMEOUT_MS, ANSWER_MAX, &a) != GZ_OK)
        return say(GZ_BUSY, " 无响应：请检查节点是否在运行", c->url);
    if (a.status == 503)
        return say(GZ_BUSY, " 尚未就绪，可能在等待旧策略的最后共签：请稍后重试", c->url);
    if (a.status == 200) *out = json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
    return *out != NULL ? GZ_OK : say(GZ_MISMATCH, " 不是联盟链节点的地址", c->url);
}

enum gz_err gov_client_open(struct gov_client *c)
{
    if (c->folder != NULL) {
        TRY(load(c, "member.json", &c->member));
        if (c->url == NULL) c->url = text_of(c->member, "url");
        if (suite_decode(bytes_str(text_of(c->member, "suite")), &c->suite) != GZ_OK)
            return say(GZ_MALFORMED, "/member.json 没有算法套件", c->folder);
    }
    TRY(http_client_new(&c->http));
    return gov_client_get(c, "/governance", &c->state);
}

const json_t *gov_client_find(const struct gov_client *c, const char *name)
{
    const json_t *m;
    size_t        i;
    json_array_foreach(json_object_get(c->state, "members"), i, m)
        if (strcmp(text_of(m, "name"), name) == 0) return m;
    return NULL;
}

enum gz_err gov_client_find_engine(const struct gov_client *c, const char *name,
                                   uint8_t out[GOV_ENGINE_KEY_SIZE])
{
    DEFER(json_unref) json_t *genesis = NULL;
    const json_t             *v;
    size_t                    i;
    TRY(load(c, "engine/config/genesis.json", &genesis));
    json_array_foreach(json_object_get(genesis, "validators"), i, v) {
        const char *key = text_of(json_object_get(v, "pub_key"), "value");
        if (strcmp(text_of(v, "name"), name) == 0)
            return base64_decode_exact(BASE64_STD_PADDED, bytes_str(key), out, GOV_ENGINE_KEY_SIZE);
    }
    return say(GZ_MISSING, "：引擎的创世文件中无此成员，请用 --engine 给出其引擎公钥", name);
}

enum gz_err gov_client_check_engine(const struct gov_client *c, const json_t *act)
{
    DEFER(json_unref) json_t *genesis = NULL;
    const json_t             *engine = json_object_get(act, "engine"), *v;
    char                      path[GOV_PATH_SIZE];
    size_t                    i;
    if (engine == NULL || strcmp(text_of(act, "kind"), "admit") == 0) return GZ_OK;
    TRY(path_join(c->folder, "engine/config/genesis.json", path, sizeof path));
    genesis = json_load_file(path, 0, NULL);
    json_array_foreach(json_object_get(genesis, "validators"), i, v) {
        const char *holder = text_of(v, "name");
        if (!json_equal(json_object_get(json_object_get(v, "pub_key"), "value"), engine)) continue;
        if (gov_client_find(c, holder) != NULL && strcmp(holder, text_of(act, "target")) != 0)
            return say(GZ_MISMATCH, " 的引擎公钥被写入该提案，通过后该成员将退出共识：请投反对票",
                       holder);
    }
    return GZ_OK;
}

/* --- a statement ------------------------------------------------------------------------------ */

enum gz_err gov_client_open_key(struct gov_client *c)
{
    char path[GOV_PATH_SIZE];
    TRY(path_join(c->folder, "submission.pem", path, sizeof path));
    const char       *used = c->key == NULL ? path : c->key;
    const enum gz_err e = signer_open(used, c->suite, KEY_SUBMISSION,
                                      bytes_str(text_of(c->member, "organisation")), &c->signer);
    return e == GZ_OK ? GZ_OK
                      : say(e, " 不可用：须是本机构的交易私钥，PKCS#8 PEM，权限 0600", used);
}

static enum gz_err sign(const struct gov_client *c, const struct gov_tx *tx, struct buf *wire)
{
    DEFER(buf_fini) struct buf body = {0}, message = {0};
    uint8_t                    signature[KEY_SIGNATURE_SIZE];
    const char                *origin = text_of(c->member, "origin");
    TRY(gov_tx_encode_body(tx, &body));
    TRY(gov_tx_message(bytes_str(origin), buf_bytes(&body), &message));
    TRY(signer_sign(c->signer, buf_bytes(&message), signature));
    return gov_tx_encode(buf_bytes(&body), signature, wire);
}

enum gz_err gov_client_send(struct gov_client *c, struct gov_tx *tx, json_t **out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    DEFER(buf_fini) struct buf                 wire = {0};
    const char                                *name = text_of(c->member, "organisation");
    const json_t                              *nonce = NULL;
    char                                       url[GOV_PATH_SIZE];
    nonce = json_object_get(gov_client_find(c, name), "nonce");
    tx->statement.org = bytes_str(name);
    tx->statement.nonce = (uint64_t)json_integer_value(nonce) + 1;
    memcpy(tx->key_id, signer_key(c->signer)->id, KEY_ID_SIZE);
    const enum gz_err form = sign(c, tx, &wire);
    if (form != GZ_OK) return say(form, "内容不合规定的格式，未发出", "");
    (void)snprintf(url, sizeof url, "%s/governance", c->url);
    const enum gz_err e = http_post(c->http, url, "application/octet-stream", buf_bytes(&wire),
                                    TIMEOUT_MS, ANSWER_MAX, &a);
    if (e == GZ_OK) *out = json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
    if (e == GZ_OK && a.status == 200 && *out != NULL) return GZ_OK;
    const json_t *why = json_object_get(*out, "why");
    return say(GZ_DENIED, gov_text_refusal(e == GZ_OK ? a.status : 0, json_string_value(why)), "");
}
