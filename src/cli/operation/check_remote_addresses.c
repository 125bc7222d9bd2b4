#include "cli/operation/check_remote_addresses.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/evidence/stamp_checkpoint.h"
#include "app/litigation/filing/upload_filing_files.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/url_text.h"
#include "process/process.h"
#include "process/process_config.h"

enum { ANSWER_MAX = 1024 * 1024, URL_SIZE = PROCESS_URL_MAX + 64 };

static const struct {
    const char *path, *name;
} peers[] = {
    [PEER_LOG] = {"/checkpoint", "账本"},
    [PEER_WITNESS] = {"/status", "共签进程"},
    [PEER_NODE] = {"/chain/status", "节点"},
    [PEER_ENGINE] = {"/health", "共识引擎"},
    [PEER_ANY] = {"", "服务"},
};

static bool check_url_syntax(const struct config_check_context *c, const char *setting,
                             const char *url)
{
    if (url[0] == 0 || process_is_base_url(url)) return url[0] != 0;
    check_report_add_problemf(
        c, CHECK_ERROR, setting,
        "须以 http:// 开头，不以 / 结尾：请写成 http://127.0.0.1:端口；加密由本机的网关或隧道负责");
    return false;
}

bool check_base_url(const struct config_check_context *c, const char *setting)
{
    return check_url_syntax(c, setting, get_valid_setting_text(c, setting));
}

/* --- Sending one probe request ---------------------------------------------------------------- */

/* A remote service to probe, and the configuration setting under which its problems are
 * reported. */
struct peer_to_probe {
    const char          *setting, *name, *url;
    enum check_peer_kind peer;
};

static bool may_check_over_network(const struct config_check_context *c)
{
    if (c->is_offline) check_report_mark_as_skipped(c, "各地址有没有应答 (--offline)");
    return !c->is_offline;
}

/* Sends a probe request to the service at `base`. Leaves out->status at 0 if there is no answer. */
static void fetch_probe_response(const char *base, enum check_peer_kind peer,
                                 struct http_answer *out)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    char                                        url[URL_SIZE];
    (void)snprintf(url, sizeof url, "%s%s", base, peers[peer].path);
    if (http_client_new(&http) != GZ_OK) return;
    const enum gz_err e = http_get(http, url, CHECK_ANSWER_MS, ANSWER_MAX, out);
    /* An overlong response still shows that some service answered. */
    if (e == GZ_LIMIT) out->status = 200;
}

/* A gateway returns 502 to 504 if the service behind it is unreachable. */
static bool status_means_unreachable(int status)
{
    return status == 0 || (status >= 502 && status <= 504);
}

static void report_peer_down(const struct config_check_context *c, const struct peer_to_probe *a,
                             int status)
{
    char topic[URL_SIZE], url[URL_SIZE];
    (void)snprintf(topic, sizeof topic, "%s（无响应）", a->name);
    check_report_mark_as_skipped(c, topic);
    check_report_add_problemf(c, CHECK_UNREACHABLE, a->setting,
                              "%s %s %s：请检查其是否已启动，以及地址、网关和防火墙是否正确",
                              a->name, url_text(a->url, url, sizeof url),
                              status == 0 ? "无响应" : "的网关报告后端服务不可用");
}

static void note_in_report_that_peer_responds(const struct config_check_context *c,
                                              const struct peer_to_probe *a, const char *detail)
{
    char topic[URL_SIZE];
    (void)snprintf(topic, sizeof topic, "%s的响应%s", a->name, detail);
    check_report_mark_as_checked(c, topic);
}

/* --- Probing the consortium's members --------------------------------------------------------- */

enum peer_match_result {
    IS_EXPECTED_PEER,
    IS_CHAIN_UNCHECKED,
    IS_OF_OTHER_CHAIN,
    IS_OTHER_SERVICE
};

static enum peer_match_result match_peer_by_reported_chain_name(struct bytes          reported_name,
                                                                const struct genesis *g)
{
    if (reported_name.n == 0) return IS_OTHER_SERVICE;
    if (g == NULL) return IS_CHAIN_UNCHECKED;
    return bytes_eq(reported_name, g->origin) ? IS_EXPECTED_PEER : IS_OF_OTHER_CHAIN;
}

static enum peer_match_result identify_witness_from_response(const json_t         *logs,
                                                             const struct genesis *g)
{
    enum peer_match_result is = IS_OTHER_SERVICE;
    for (size_t i = 0; i < json_array_size(logs) && is != IS_EXPECTED_PEER; i++)
        is = match_peer_by_reported_chain_name(json_member_bytes(json_array_get(logs, i), "origin"),
                                               g);
    return is;
}

/* Tells whether a server holds the expected evidence log, judging by its response to a request for
 * the log's latest checkpoint. An empty log has no checkpoint and returns 404. */
static enum peer_match_result identify_log_server_from_response(const struct http_answer *answer,
                                                                const struct genesis     *g)
{
    struct note       note;
    struct checkpoint head;
    if (answer->status == 404) return IS_CHAIN_UNCHECKED;
    if (note_decode(buf_bytes(&answer->body), &note) != GZ_OK ||
        checkpoint_decode(note.text, &head) != GZ_OK)
        return IS_OTHER_SERVICE;
    return match_peer_by_reported_chain_name(head.origin, g);
}

static enum peer_match_result identify_peer_from_response(enum check_peer_kind      peer,
                                                          const struct http_answer *answer,
                                                          const struct genesis     *g)
{
    DEFER(json_unref) json_t *response = json_parse(buf_bytes(&answer->body));
    switch (peer) {
    case PEER_LOG: return identify_log_server_from_response(answer, g);
    case PEER_WITNESS: return identify_witness_from_response(json_object_get(response, "logs"), g);
    case PEER_NODE:
        return match_peer_by_reported_chain_name(json_member_bytes(response, "origin"), g);
    case PEER_ENGINE:
        return json_object_get(response, "jsonrpc") != NULL ? IS_EXPECTED_PEER : IS_OTHER_SERVICE;
    default: return IS_CHAIN_UNCHECKED;
    }
}

static void probe_peer(const struct config_check_context *c, const struct peer_to_probe *a,
                       const struct genesis *g)
{
    DEFER(http_answer_fini) struct http_answer answer = {0};
    char                                       url[URL_SIZE];
    if (!may_check_over_network(c)) return;
    (void)url_text(a->url, url, sizeof url);
    fetch_probe_response(a->url, a->peer, &answer);
    if (status_means_unreachable(answer.status)) return report_peer_down(c, a, answer.status);
    const enum peer_match_result is = identify_peer_from_response(a->peer, &answer, g);
    const long long apart_s = answer.date_s == 0 ? 0 : llabs(answer.date_s - clock_now().s);
    note_in_report_that_peer_responds(c, a, is == IS_CHAIN_UNCHECKED ? "（仅确认有响应）" : "");
    if (is == IS_OTHER_SERVICE)
        check_report_add_problemf(
            c, CHECK_ERROR, a->setting,
            "%s 有响应 (%d)，但不是%s的：请核对地址和端口，以及网关是否转发 %s", url, answer.status,
            a->name, peers[a->peer].path);
    else if (is == IS_OF_OTHER_CHAIN)
        check_report_add_problemf(c, CHECK_ERROR, a->setting,
                                  "%s %s 使用的是另一条链：请核对地址，并与对方核对创世文件的摘要",
                                  a->name, url);
    else if (apart_s > CHECK_CLOCK_APART_S)
        check_report_add_problemf(c, CHECK_WARNING, a->setting,
                                  "%s %s 的时钟与本机相差 %lld 秒：请双方校准时钟", a->name, url,
                                  apart_s);
}

void check_peer_responds(const struct config_check_context *c, const char *setting,
                         enum check_peer_kind peer, const struct genesis *g)
{
    const char *url = get_valid_setting_text(c, setting);
    char        name[URL_SIZE];
    (void)snprintf(name, sizeof name, "%s 所指的%s", setting, peers[peer].name);
    if (peer == PEER_ANY ? bytes_starts(bytes_str(url), BYTES_LIT("http://"))
                         : check_base_url(c, setting))
        probe_peer(
            c,
            &(struct peer_to_probe){setting, peer == PEER_ANY ? name : peers[peer].name, url, peer},
            g);
}

void check_node_urls_respond(const struct config_check_context *c, const struct genesis *g)
{
    for (size_t i = 0; i < config_count(c->config, "node_url"); i++) {
        const char *url = config_text_at(c->config, "node_url", i);
        if (check_url_syntax(c, "node_url", url))
            probe_peer(
                c, &(struct peer_to_probe){"node_url", peers[PEER_NODE].name, url, PEER_NODE}, g);
    }
}

static void probe_witnesses_listed_in_policy(const struct config_check_context *c,
                                             const struct peer_to_probe        *list,
                                             const struct policy *p, const struct genesis *g)
{
    for (size_t i = 0; i < policy_count_witnesses(p); i++) {
        struct bytes      given;
        const struct key *k = policy_witness(p, i, &given);
        char              url[URL_SIZE], name[URL_SIZE];
        if (given.n == 0 || strcmp(k->name, get_valid_setting_text(c, "organisation")) == 0)
            continue;
        (void)snprintf(url, sizeof url, "%.*s", (int)given.n, (const char *)given.p);
        (void)snprintf(name, sizeof name, "%s 的%s", k->name, peers[list->peer].name);
        probe_peer(c, &(struct peer_to_probe){list->setting, name, url, list->peer}, g);
    }
}

void check_witnesses_respond(const struct config_check_context *c, const char *setting,
                             const struct policy *p, const struct genesis *g)
{
    probe_witnesses_listed_in_policy(
        c, &(struct peer_to_probe){.setting = setting, .peer = PEER_WITNESS}, p, g);
}

void check_member_nodes_respond(const struct config_check_context *c, const struct genesis *g)
{
    probe_witnesses_listed_in_policy(
        c, &(struct peer_to_probe){.setting = "genesis", .peer = PEER_NODE}, g->policy, g);
}

bool is_process_already_listening(const struct config_check_context *c, enum check_peer_kind peer)
{
    DEFER(http_answer_fini) struct http_answer answer = {0};
    const char *address = get_valid_setting_text(c, "listen_address");
    const bool  is_v6 = strchr(address, ':') != NULL;
    char        url[URL_SIZE];
    if (c->is_offline || http_check_address(&(struct http_options){.address = address}) != GZ_OK)
        return false;
    (void)snprintf(url, sizeof url, "http://%s%s%s:%d", is_v6 ? "[" : "", address, is_v6 ? "]" : "",
                   (int)config_integer(c->config, "listen_port"));
    fetch_probe_response(url, peer, &answer);
    return identify_peer_from_response(peer, &answer, NULL) != IS_OTHER_SERVICE;
}

/* --- Probing the court platform --------------------------------------------------------------- */

/* Tests whether the court platform accepts the bank's signing key, by requesting a filing that does
 * not exist. Requesting the platform's rules would prove nothing, because they need no
 * signature. */
static bool test_court_accepts_signed_request(const struct config_check_context *c,
                                              struct court_client               *client)
{
    DEFER(court_answer_fini) struct court_answer answer = {0};
    (void)!court_api_send_request(client, "/v1/filings/CHECK-CONFIG", NULL, (struct bytes){0},
                                  &answer);
    const char *obstacle = court_error_message_for_operator(&answer);
    const bool  is_taken = answer.outcome == COURT_ABSENT;
    (is_taken || obstacle != NULL ? check_report_mark_as_checked
                                  : check_report_mark_as_skipped)(c, "法院是否接受本行的签名");
    if (obstacle != NULL)
        check_report_add_problemf(c, CHECK_ERROR,
                                  strcmp(answer.error_code, "key_unknown") == 0 ? "court_key"
                                                                                : "court_url",
                                  "%s", obstacle);
    else if (answer.status == 403)
        check_report_add_problemf(c, CHECK_ERROR, "court_url",
                                  "法院拒绝本行的请求 (403 %s)：请与法院核对准入和网关的客户端证书",
                                  answer.error_code);
    return is_taken;
}

/* Tests that the gateway in front of the court platform lets large requests through. It sends a
 * large dry-run request of spaces, and expects the rejection to come from the platform itself. */
static void test_gateway_accepts_large_request(const struct config_check_context *c,
                                               struct court_client               *client)
{
    DEFER(court_answer_fini) struct court_answer answer = {0};
    DEFER(buf_fini) struct buf                   body = {0};
    if (buf_reserve(&body, UPLOAD_PIECE_MAX) == GZ_OK) {
        memset(body.p, ' ', UPLOAD_PIECE_MAX);
        body.n = UPLOAD_PIECE_MAX;
        (void)!court_api_send_request(client, "/v1/check", "application/x-ndjson", buf_bytes(&body),
                                      &answer);
    }
    (status_means_unreachable(answer.status)
         ? check_report_mark_as_skipped
         : check_report_mark_as_checked)(c, "网关是否放行 4 MiB 的请求");
    if (court_gateway_rejects_size(&answer))
        check_report_add_problemf(c, CHECK_ERROR, "court_url", "%s",
                                  court_error_message_for_operator(&answer));
}

void check_court_platform_access(const struct config_check_context *c, const struct court *court)
{
    DEFER(court_client_close) struct court_client client = {0};
    DEFER(court_answer_fini) struct court_answer  answer = {0};
    const struct peer_to_probe a = {"court_url", "法院平台", court->url, PEER_ANY};
    if (court->signer == NULL) return check_peer_responds(c, "court_url", PEER_ANY, NULL);
    if (!may_check_over_network(c)) return;
    if (court_client_open(court, &client) == GZ_OK)
        (void)!court_api_send_request(&client, "/v1/policy", NULL, (struct bytes){0}, &answer);
    if (status_means_unreachable(answer.status) || answer.status == 429)
        return report_peer_down(c, &a, answer.status);
    note_in_report_that_peer_responds(c, &a, "");
    if (answer.outcome != COURT_DONE || json_object_get(answer.body, "courts") == NULL)
        check_report_add_problemf(c, CHECK_ERROR, "court_url",
                                  "%s 有响应 (%d)，但未给出受理规则：请核对地址和网关", court->url,
                                  answer.status);
    else if (test_court_accepts_signed_request(c, &client))
        test_gateway_accepts_large_request(c, &client);
}

/* --- Probing the timestamp authority ---------------------------------------------------------- */

void check_timestamp_authority(const struct config_check_context *c, enum suite suite,
                               const struct signature_roots *roots)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    DEFER(buf_fini) struct buf                  token = {0}, why = {0};
    const struct peer_to_probe a = {"tsa_url", "时间戳机构", get_valid_setting_text(c, "tsa_url"),
                                    PEER_ANY};
    const struct hash          digest = hash_of(suite, BYTES_LIT("guzheng check-config"));
    if (!may_check_over_network(c)) return;
    enum gz_err e = http_client_new(&http);
    if (e == GZ_OK)
        e = stamp_digest(suite, &(struct stamping){a.url, roots, http}, &digest, &token, &why);
    if (e != GZ_OK && e != GZ_MISMATCH && e != GZ_DENIED) return report_peer_down(c, &a, 0);
    note_in_report_that_peer_responds(c, &a, "（已试加一个时间戳）");
    if (e == GZ_DENIED)
        check_report_add_problemf(c, CHECK_ERROR, "tsa_url",
                                  "时间戳机构拒绝请求 (%.*s)：请核对地址中的账号和密码，"
                                  "以及该账号的剩余次数和支持的算法",
                                  (int)why.n, (const char *)why.p);
    if (e == GZ_MISMATCH)
        check_report_add_problemf(c, CHECK_ERROR, "tsa_url",
                                  "其返回的时间戳不能采信 (%.*s)：请核对该地址和 tsa_roots",
                                  (int)why.n, (const char *)why.p);
}
