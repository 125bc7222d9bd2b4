#include "cli/operation/pages_gateway.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/wiped_buf.h"
#include "cli/init_template.h"
#include "cli/operation/packaged_service.h"
#include "host/file.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define NGINX      "/usr/sbin/nginx"
#define TLS_FOLDER "/etc/guzheng/tls"

enum { PUBLIC_MODE = 0644, SECRET_MODE = 0600 };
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
    if (g->own_folder == NULL) (void)snprintf(out->folder, sizeof out->folder, TLS_FOLDER);
    else
        TRY(path_join(realpath(g->own_folder, real) != NULL ? real : g->own_folder,
                      PAGES_GATEWAY_FOLDER, out->folder, sizeof out->folder));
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
    if (g->own_folder == NULL && access(NGINX, X_OK) != 0)
        return init_print_error(r, "其他电脑须经 nginx 访问：请先执行 apt install nginx");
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

static enum gz_err fill_gateway_files(const struct pages_gateway *g, const char *stem,
                                      long pages_port, struct gateway_contents *out)
{
    const struct bytes root = buf_bytes(&g->certificate.root);
    DEFER(json_unref)
    json_t *values = JSON_OBJECT_OF(PUT("host", g->at.host), PUT("port", (int64_t)g->at.port),
                                    PUT("local", (int64_t)pages_port), PUT("stem", stem),
                                    PUT_IF(root.n > 0, "root", root));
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
    const bool is_written = write_gateway_files(&paths, &wanted) == GZ_OK;
    if (is_written && (g->own_folder != NULL || load_nginx())) return GZ_OK;
    (void)!write_gateway_files(&paths, &before);
    return init_print_error(r, "%s，网关未作改动：请排除上述原因，再执行本命令",
                            is_written ? "nginx 未能加载配置" : "无法写入网关的文件");
}
