#include "host/mail_and_chat_curl_connection.h"

#include <arpa/inet.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/http_client_inside.h"

enum { MESSAGE_CONNECT_MS = 10 * 1000, LOOPBACK_NET = 127 };

static bool url_has_part(CURLU *url, CURLUPart which, const char *expected_value)
{
    char      *part = NULL;
    const bool is_match = curl_url_get(url, which, &part, 0) == CURLUE_OK &&
                          (expected_value == NULL || strcmp(part, expected_value) == 0);
    curl_free(part);
    return is_match;
}

static bool url_is_local(CURLU *url)
{
    char      *host = NULL;
    uint8_t    v4[4];
    const bool is_local = curl_url_get(url, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                          inet_pton(AF_INET, host, v4) == 1 && v4[0] == LOOPBACK_NET;
    curl_free(host);
    return is_local || url_has_part(url, CURLUPART_HOST, "localhost") ||
           url_has_part(url, CURLUPART_HOST, "[::1]");
}

enum notification_host_kind notification_classify_host(const char *url, const char *scheme)
{
    CURLU                      *parts = curl_url();
    enum notification_host_kind host = NOTIFY_HOST_NONE;
    if (parts != NULL && curl_url_set(parts, CURLUPART_URL, url, 0) == CURLUE_OK &&
        url_has_part(parts, CURLUPART_SCHEME, scheme) && !url_has_part(parts, CURLUPART_USER, NULL))
        host = url_is_local(parts) ? NOTIFY_HOST_LOCAL : NOTIFY_HOST_OTHER;
    curl_url_cleanup(parts);
    return host;
}

static int abort_transfer_on_shutdown(void *ctx, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    const struct notification_connection *l = ctx;
    return l->is_shutting_down != NULL && *l->is_shutting_down;
}

/* Returns the system's CA bundle, or NULL for libcurl's default. The release archive ships Debian's
 * libcurl, but Kylin Server and openEuler keep their bundle at a different path. */
static const char *find_system_ca_bundle(void)
{
    static const char elsewhere[] = "/etc/pki/tls/certs/ca-bundle.crt";
    if (access("/etc/ssl/certs/ca-certificates.crt", F_OK) == 0) return NULL;
    return access(elsewhere, F_OK) == 0 ? elsewhere : NULL;
}

enum gz_err notification_curl_open(const struct notification_connection *l, const char *protocols,
                                   CURL **out)
{
    CURL *curl = http_curl_new();
    if (curl == NULL) return GZ_MEMORY;
    curl_easy_setopt(curl, CURLOPT_URL, l->url);
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, protocols);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)MESSAGE_WITHIN_MS);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, (long)MESSAGE_CONNECT_MS);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, abort_transfer_on_shutdown);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, l);
    const char *roots = l->root_certs_file[0] != 0 ? l->root_certs_file : find_system_ca_bundle();
    if (roots != NULL) curl_easy_setopt(curl, CURLOPT_CAINFO, roots);
    *out = curl;
    return GZ_OK;
}

void notification_curl_close(CURL **curl)
{
    curl_easy_cleanup(*curl);
    *curl = NULL;
}

void notification_free_curl_list(struct curl_slist **list)
{
    curl_slist_free_all(*list);
    *list = NULL;
}

static const char *advice_for_curl_error(CURLcode code)
{
    switch (code) {
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
        return "服务器的证书不可信：请核对地址，将其根证书 (PEM) 填入 message_roots";
    case CURLE_USE_SSL_FAILED: return "服务器不提供 STARTTLS：请改用其加密端口 (smtps://)";
    case CURLE_SSL_CONNECT_ERROR: return "加密链路建立失败：请核对端口是否使用 TLS";
    case CURLE_LOGIN_DENIED: return "登录被拒绝：请核对 mail_user 和 mail_password_file";
    case CURLE_AUTH_ERROR:
        return "邮件服务器没有可用的认证方式：请邮件管理员开启 LOGIN 或 PLAIN 认证";
    default: return "服务器未正常响应：请核对地址、端口和网络";
    }
}

enum gz_err notification_explain_curl_error(CURLcode code, struct buf *why)
{
    if (code == CURLE_OK) return GZ_OK;
    if (code == CURLE_ABORTED_BY_CALLBACK) return GZ_BUSY;
    return refusef(why, GZ_IO, "%s (%s)", advice_for_curl_error(code), curl_easy_strerror(code));
}
