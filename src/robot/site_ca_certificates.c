#include "robot/site_ca_certificates.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"

enum { FOLDER_MODE = 0700, FILE_MODE = 0600, NAME_SIZE = 32 };

struct site_ca_certificates {
    X509  *all[SITE_ROOTS_MAX + 1];
    size_t n;
};

static void site_ca_certificates_fini(struct site_ca_certificates *r)
{
    for (size_t i = 0; i < r->n; i++) X509_free(r->all[i]);
}

/* Decodes CA certificates from PEM or DER. DER is accepted because Windows exports .cer files in
 * DER. */
static void decode_ca_certificates(struct bytes text, struct site_ca_certificates *out)
{
    BIO *in = BIO_new_mem_buf(text.p, (int)text.n);
    while (in != NULL && out->n < COUNT_OF(out->all) &&
           (out->all[out->n] = PEM_read_bio_X509(in, NULL, NULL, NULL)) != NULL)
        out->n++;
    BIO_free(in);
    if (out->n == 0 && (out->all[0] = d2i_X509(NULL, &text.p, (long)text.n)) != NULL) out->n = 1;
    ERR_clear_error();
}

static bool is_ca_certificate(X509 *certificate)
{
    return X509_check_ca(certificate) != 0;
}

/* Returns why the certificates cannot serve as roots, or NULL. A self-signed site certificate is
 * its own root. */
static const char *validate_ca_certificates(const struct site_ca_certificates *r)
{
    if (r->n == 0) return "中无证书：须是 PEM 或 DER 格式的 X.509 证书 (.pem、.crt、.cer)";
    if (r->n > SITE_ROOTS_MAX) return "中的证书过多：只应包含本行证书机构的证书";
    for (size_t i = 0; i < r->n; i++)
        if (!is_ca_certificate(r->all[i]) && X509_self_signed(r->all[i], 0) != 1)
            return "中含有网站自身的证书：只应包含其签发机构的证书，可向科技部门索取";
    return NULL;
}

static enum gz_err read_ca_certificates(const char *file, struct site_ca_certificates *out,
                                        struct buf *why)
{
    DEFER(buf_fini) struct buf text = {0};
    const enum gz_err          e = file_read(file, SITE_ROOTS_BYTES_MAX, &text);
    if (e == GZ_OK) decode_ca_certificates(buf_bytes(&text), out);
    const char *defect =
        e == GZ_OK || e == GZ_LIMIT ? validate_ca_certificates(out) : "无法读取：请检查路径和权限";
    if (defect == NULL) return GZ_OK;
    return refusef(why, GZ_MISSING, "根证书文件 %s %s", file, defect);
}

enum gz_err site_ca_certificates_check(const char *file, struct buf *why)
{
    DEFER(site_ca_certificates_fini) struct site_ca_certificates roots = {0};
    return file == NULL || *file == 0 ? GZ_OK : read_ca_certificates(file, &roots, why);
}

/* Runs NSS's certutil. `arguments` ends with NULL. Standard output is discarded, because it would
 * mix with the command's results. */
static enum gz_err run_certutil(const char *const *arguments, struct buf *why)
{
    posix_spawn_file_actions_t quiet;
    pid_t                      pid;
    int                        status = -1;
    if (posix_spawn_file_actions_init(&quiet) != 0) return GZ_MEMORY;
    (void)posix_spawn_file_actions_addopen(&quiet, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    (void)posix_spawn_file_actions_addopen(&quiet, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    const int failed = posix_spawnp(&pid, arguments[0], &quiet, NULL,
                                    (char *const *)(uintptr_t)arguments, environ);
    (void)posix_spawn_file_actions_destroy(&quiet);
    while (failed == 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    if (status == 0) return GZ_OK;
    return refuse(why, GZ_MISSING,
                  failed != 0
                      ? "缺少 certutil，无法将根证书导入浏览器：请安装 Debian 软件包 libnss3-tools"
                      : "certutil 导入根证书失败：原因见其标准错误输出");
}

static enum gz_err write_ca_certificate_file(X509 *root, const char *path)
{
    uint8_t          *der = NULL;
    const int         n = i2d_X509(root, &der);
    const enum gz_err e =
        n <= 0 ? GZ_MEMORY : file_replace(path, (struct bytes){der, (size_t)n}, FILE_MODE);
    OPENSSL_free(der);
    return e;
}

/* Installs the certificates in the user's NSS database, the only place where Chromium on Linux
 * takes extra roots from. Chromium's policy files are no alternative: they apply to the whole
 * machine, and the headless browser does not read them. */
enum gz_err site_ca_certificates_install(const char *file, const char *home, struct buf *why)
{
    DEFER(site_ca_certificates_fini) struct site_ca_certificates roots = {0};
    char base[PATH_MAX], path[PATH_MAX], name[NAME_SIZE];
    TRY(read_ca_certificates(file, &roots, why));
    TRY(path_join(home, ".pki/nssdb", base, sizeof base));
    TRY(path_join(home, "root.der", path, sizeof path));
    TRY(folder_make(base, FOLDER_MODE));
    TRY(run_certutil((const char *[]){"certutil", "-N", "--empty-password", "-d", base, NULL},
                     why));
    for (size_t i = 0; i < roots.n; i++) {
        const char *trust = is_ca_certificate(roots.all[i]) ? "CP,," : "P,,";
        (void)snprintf(name, sizeof name, "root %zu", i + 1);
        TRY(write_ca_certificate_file(roots.all[i], path));
        TRY(run_certutil((const char *[]){"certutil", "-A", "-d", base, "-n", name, "-t", trust,
                                          "-i", path, NULL},
                         why));
    }
    return GZ_OK;
}

const char *https_error_advice(const char *error)
{
    static const struct {
        const char *part, *advice;
    } known[] = {
        {"ERR_CERT_AUTHORITY_INVALID",
         "网站的证书不是可信机构签发的。如由本行的证书机构签发，"
         "请将该机构的证书文件填入机器人配置的 site_roots（命令行用 --site-roots）；已填写的，"
         "请核对机构是否正确，并须包含中间证书"},
        {"ERR_CERT_DATE_INVALID",
         "网站的证书已过期或尚未生效。请网站管理员更换证书，并检查本机日期是否正确"},
        {"ERR_CERT_COMMON_NAME_INVALID",
         "网站的证书与该地址不符。请将账号中的地址改为证书上的名称，"
         "或请网站管理员将该地址写入证书的“使用者可选名称” (SAN)"},
        {"ERR_CERT_", "浏览器不接受网站的证书。请网站管理员更换证书"},
        {"ERR_SSL_VERSION_OR_CIPHER_MISMATCH",
         "网站只有浏览器不支持的加密方式（TLS 1.0、1.1 或国密）。请网站的管理员开启 TLS 1.2"},
    };
    for (size_t i = 0; i < COUNT_OF(known); i++)
        if (strstr(error, known[i].part) != NULL) return known[i].advice;
    return NULL;
}
