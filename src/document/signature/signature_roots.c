#include "document/signature/signature_roots.h"

#include <dirent.h>
#include <errno.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "document/signature/signer_certificate.h"
#include "host/file.h"

enum { ROOT_PATH_MAX = 4096 };

struct signature_roots {
    X509_STORE             *store;
    size_t                  n;
    struct certificate_ends ends;
};

void signature_roots_close(struct signature_roots **r)
{
    if (*r == NULL) return;
    X509_STORE_free((*r)->store);
    free(*r);
    *r = NULL;
}

void *signature_roots_store(const struct signature_roots *r)
{
    return r->store;
}

enum gz_err signature_roots_ends(const struct signature_roots *r, struct certificate_ends *out)
{
    if (r->n == 0) return GZ_MISSING;
    *out = r->ends;
    return GZ_OK;
}

static bool is_named_certificate(const char *name)
{
    static const char *const suffixes[] = {".pem", ".crt", ".cer"};
    const size_t             n = strlen(name);
    for (size_t i = 0; i < COUNT_OF(suffixes); i++)
        if (n > 4 && name[0] != '.' && strcasecmp(name + n - 4, suffixes[i]) == 0) return true;
    return false;
}

static void free_x509(X509 **x)
{
    X509_free(*x);
}
static void free_bio(BIO **b)
{
    BIO_free(*b);
}
static void close_folder(DIR **d)
{
    if (*d != NULL) closedir(*d);
}

static enum gz_err add_certificate(struct signature_roots *r, X509 *x)
{
    struct tm     end;
    const int64_t end_s = ASN1_TIME_to_tm(X509_get0_notAfter(x), &end) == 1 ? timegm(&end) : 0;
    if (r->n == 0 || end_s < r->ends.first_s) r->ends.first_s = end_s;
    if (r->n == 0 || end_s > r->ends.last_s) r->ends.last_s = end_s;
    if (r->n++ == SIGNATURE_ROOTS_MAX) return GZ_LIMIT;
    signer_certificate_prepare(x);
    return X509_STORE_add_cert(r->store, x) == 1 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_der(struct signature_roots *r, struct bytes file)
{
    const uint8_t         *p = file.p;
    DEFER(free_x509) X509 *x = d2i_X509(NULL, &p, (long)file.n);
    return x == NULL ? GZ_MALFORMED : add_certificate(r, x);
}

/* One after the other, whatever text stands between them. */
static enum gz_err add_pem(struct signature_roots *r, struct bytes file)
{
    DEFER(free_bio) BIO *in = BIO_new_mem_buf(file.p, (int)file.n);
    for (size_t n = 0; in != NULL; n++) {
        DEFER(free_x509) X509 *x = PEM_read_bio_X509(in, NULL, NULL, NULL);
        const bool is_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
        ERR_clear_error();
        if (x == NULL) return n > 0 && is_end ? GZ_OK : GZ_MALFORMED;
        TRY(add_certificate(r, x));
    }
    return GZ_MEMORY;
}

static enum gz_err add_file(struct signature_roots *r, const char *path)
{
    DEFER(buf_fini) struct buf file = {0};
    TRY(file_read(path, SIGNATURE_ROOT_SIZE_MAX, &file));
    return file.n > 0 && file.p[0] == 0x30 ? add_der(r, buf_bytes(&file))
                                           : add_pem(r, buf_bytes(&file));
}

static enum gz_err add_all(struct signature_roots *r, const char *folder, struct buf *why)
{
    DEFER(close_folder) DIR *d = opendir(folder);
    struct dirent           *entry;
    char                     path[ROOT_PATH_MAX];
    TRY(buf_addf(why, "%s", folder));
    if (d == NULL && errno != ENOTDIR) return GZ_MISSING;
    if (d == NULL) TRY(add_file(r, folder));
    while (d != NULL && (entry = readdir(d)) != NULL) {
        if (!is_named_certificate(entry->d_name)) continue;
        TRY(path_join(folder, entry->d_name, path, sizeof path));
        const enum gz_err e = add_file(r, path);
        if (e != GZ_OK) TRY(buf_addf(why, "/%s", entry->d_name));
        TRY(e);
    }
    why->n = 0;
    return GZ_OK;
}

enum gz_err signature_roots_open(const char *path, struct signature_roots **out, struct buf *why)
{
    DEFER(signature_roots_close) struct signature_roots *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->store = X509_STORE_new();
    if (r->store == NULL) return GZ_MEMORY;
    if (path[0] != 0) TRY(add_all(r, path, why));
    *out = r;
    r = NULL;
    return GZ_OK;
}
