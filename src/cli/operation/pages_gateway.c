#include "cli/operation/pages_gateway.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/wiped_buf.h"
#include "cli/init_template.h"
#include "cli/operation/packaged_service.h"
#include "host/file.h"
#include "host/http_client.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "process/gateway_folder.h"

#define NGINX        "/usr/sbin/nginx"
#define DEFAULT_SITE "/etc/nginx/sites-enabled/default"
#define UNCHANGED    "网关未作改动："

enum { PUBLIC_MODE = 0644, SECRET_MODE = 0600, PLAIN_PORT = 80 };
enum { ASK_TRIES = 25, ASK_PAUSE_NS = 200 * 1000 * 1000, ASK_MS = 500, ANSWER_MAX = 4096 };
enum gateway_file { GATEWAY_CHAIN, GATEWAY_KEY, GATEWAY_ROOT, GATEWAY_SERVER, GATEWAY_FILES };

struct gateway_paths {
    char folder[PATH_MAX], stem[PATH_MAX], of[GATEWAY_FILES][PATH_MAX + sizeof ".root.crt"];
};

void pages_gateway_fini(struct pages_gateway *g)
{
    gateway_certificate_fini(&g->certificate);
}

static enum gz_err find_gateway_paths(const struct pages_gateway *g, struct gateway_paths *out)
{
    static const char *const endings[] = {".crt", ".key", ".root.crt"};
    char                     real[PATH_MAX];
    if (g->own_folder == NULL) (void)snprintf(out->folder, sizeof out->folder, GATEWAY_TLS_FOLDER);
    else
        TRY(path_join(realpath(g->own_folder, real) != NULL ? real : g->own_folder,
                      GATEWAY_OWN_FOLDER, out->folder, sizeof out->folder));
    TRY(path_join(out->folder, g->at.host, out->stem, sizeof out->stem));
    for (size_t i = 0; i < COUNT_OF(endings); i++)
        (void)snprintf(out->of[i], sizeof out->of[i], "%s%s", out->stem, endings[i]);
    return path_join(g->own_folder == NULL ? "" : out->folder,
                     g->own_folder == NULL ? PAGES_GATEWAY_FILE : "nginx.conf",
                     out->of[GATEWAY_SERVER], PATH_MAX);
}

static enum gz_err read_certificate(struct init_transaction *r, struct pages_gateway *g,
                                    const char *chain_path, const char *key_path)
{
    TRY(init_read_file(r, NULL, chain_path, &g->certificate.chain));
    TRY(init_read_file(r, NULL, key_path, &g->certificate.key));
    const char *defect = gateway_certificate_defect(&g->certificate, g->at.host);
    if (defect == NULL) return GZ_OK;
    return init_print_error(r, "%s：%s。请用 --certificate 和 --certificate-key 给出有效的证书%s",
                            chain_path, defect,
                            g->chain_path == NULL ? "；或者移走该文件，由本命令另行生成" : "");
}

enum gz_err pages_gateway_prepare(struct init_transaction *r, struct pages_gateway *g)
{
    struct gateway_paths paths;
    if (!init_address_decode(g->url, &g->at)) return GZ_MALFORMED;
    g->lacks_nginx = g->own_folder == NULL && access(NGINX, X_OK) != 0;
    TRY(find_gateway_paths(g, &paths));
    if (g->chain_path != NULL) return read_certificate(r, g, g->chain_path, g->key_path);
    if (access(paths.of[GATEWAY_CHAIN], F_OK) != 0)
        TRY(gateway_certificate_make(g->at.host, &g->certificate));
    else {
        TRY(read_certificate(r, g, paths.of[GATEWAY_CHAIN], paths.of[GATEWAY_KEY]));
        (void)!file_read(paths.of[GATEWAY_ROOT], INIT_FILE_MAX, &g->certificate.root);
    }
    if (!gateway_certificate_thumbprint(&g->certificate, g->thumbprint)) g->certificate.root.n = 0;
    return GZ_OK;
}

/* An empty content stands for a missing file. */
struct gateway_contents {
    struct buf of[GATEWAY_FILES];
};

static void gateway_contents_fini(struct gateway_contents *c)
{
    for (size_t i = 0; i < GATEWAY_FILES; i++) wiped_buf_fini(&c->of[i]);
}

static enum gz_err write_gateway_files(const struct gateway_paths    *paths,
                                       const struct gateway_contents *c)
{
    TRY(folder_make(paths->folder, INIT_PUBLIC));
    for (size_t i = 0; i < GATEWAY_FILES; i++)
        TRY(c->of[i].n == 0 ? folder_remove(paths->of[i])
                            : file_replace(paths->of[i], buf_bytes(&c->of[i]),
                                           i == GATEWAY_KEY ? SECRET_MODE : PUBLIC_MODE));
    return GZ_OK;
}

/* Debian's nginx answers there with its welcome page. Where that site was removed, the port may
 * belong to another program, and asking for it would stop the gateway. */
static bool may_redirect_plain_port(const struct pages_gateway *g)
{
    return g->at.port != PLAIN_PORT &&
           (access(DEFAULT_SITE, F_OK) == 0 || access(NGINX, F_OK) != 0);
}

static enum gz_err fill_gateway_files(const struct pages_gateway *g, const char *stem,
                                      long pages_port, struct gateway_contents *out)
{
    const struct bytes        root = buf_bytes(&g->certificate.root);
    DEFER(json_unref) json_t *values = JSON_OBJECT_OF(
        PUT("host", g->at.host), PUT("port", (int64_t)g->at.port),
        PUT("local", (int64_t)pages_port), PUT("stem", stem), PUT_IF(root.n > 0, "root", root),
        PUT_IF(may_redirect_plain_port(g), "redirect", g->url));
    if (values == NULL) return GZ_MEMORY;
    TRY(buf_add(&out->of[GATEWAY_CHAIN], buf_bytes(&g->certificate.chain)));
    TRY(buf_add(&out->of[GATEWAY_KEY], buf_bytes(&g->certificate.key)));
    TRY(buf_add(&out->of[GATEWAY_ROOT], root));
    return init_template_fill("pages-nginx.conf", values, &out->of[GATEWAY_SERVER]);
}

static bool load_nginx(void)
{
    if (!packaged_service_run((const char *[]){NGINX, "-t", "-q", NULL})) return false;
    if (packaged_service_has_manager()) return packaged_service_start("nginx", "reload") == GZ_OK;
    return packaged_service_run((const char *[]){NGINX, "-s", "reload", NULL}) ||
           packaged_service_run((const char *[]){NGINX, NULL});
}

/* A reload succeeds even if nginx then cannot take the port. On a port with TLS, nginx answers a
 * plain request with a sentence of its own. */
static bool does_nginx_hold_port(unsigned port)
{
    DEFER(http_client_free) struct http_client *client = NULL;
    char                                        url[sizeof "http://127.0.0.1:4294967295/"];
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/", port);
    if (http_client_new(&client) != GZ_OK) return false;
    for (unsigned i = 0; i < ASK_TRIES; i++) {
        DEFER(http_answer_fini) struct http_answer answer = {0};
        if (http_get(client, url, ASK_MS, ANSWER_MAX, &answer) == GZ_OK &&
            buf_add_byte(&answer.body, 0) == GZ_OK &&
            strstr((const char *)answer.body.p, "was sent to HTTPS port") != NULL)
            return true;
        (void)nanosleep(&(struct timespec){.tv_nsec = ASK_PAUSE_NS}, NULL);
    }
    return false;
}

static enum gz_err put_gateway_to_work(struct init_transaction *r, const struct pages_gateway *g,
                                       const struct gateway_paths    *paths,
                                       const struct gateway_contents *wanted)
{
    if (g->lacks_nginx) (void)!folder_make("/etc/nginx/conf.d", INIT_PUBLIC);
    if (write_gateway_files(paths, wanted) != GZ_OK)
        return init_print_error(r, "无法写入网关的文件，" UNCHANGED "请检查磁盘");
    if (g->own_folder != NULL || g->lacks_nginx) return GZ_OK;
    if (!load_nginx())
        return init_print_error(r, "nginx 未能加载配置，" UNCHANGED "请排除上述原因，再执行本命令");
    if (does_nginx_hold_port(g->at.port)) return GZ_OK;
    return init_print_error(
        r, "nginx 未能使用端口 %u，" UNCHANGED "请停止占用它的程序，或在 --pages 中另选端口",
        g->at.port);
}

enum gz_err pages_gateway_open(struct init_transaction *r, const struct pages_gateway *g,
                               long pages_port)
{
    DEFER(gateway_contents_fini) struct gateway_contents before = {0}, wanted = {0};
    struct gateway_paths                                 paths;
    TRY(find_gateway_paths(g, &paths));
    TRY(fill_gateway_files(g, paths.stem, pages_port, &wanted));
    for (size_t i = 0; i < GATEWAY_FILES; i++)
        if (access(paths.of[i], F_OK) == 0)
            TRY(init_read_file(r, NULL, paths.of[i], &before.of[i]));
    const enum gz_err e = put_gateway_to_work(r, g, &paths, &wanted);
    if (e != GZ_OK) (void)!write_gateway_files(&paths, &before);
    return e;
}
