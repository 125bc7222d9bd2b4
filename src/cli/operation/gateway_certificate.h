/* The TLS certificate of the gateway that `guzheng start` sets up. nginx uses it; the program
 * itself serves no TLS. All texts are PEM. */
#pragma once
#include "base/buf.h"

enum { THUMBPRINT_SIZE = 41 };

struct gateway_certificate {
    struct buf chain, key;
    struct buf root; /* What a PC must trust. It is empty for a certificate of the bank's own CA. */
};
void gateway_certificate_fini(struct gateway_certificate *c); /* Use with DEFER. */

/* Makes a root and a certificate for `host`, a name or an IPv4 address. The root's key is not kept,
 * so a PC that trusts the root trusts this one certificate only. */
enum gz_err gateway_certificate_make(const char *host, struct gateway_certificate *out);
/* Returns why browsers or nginx would refuse the certificate for `host`, or NULL. */
const char *gateway_certificate_defect(const struct gateway_certificate *c, const char *host);
/* Writes the root's SHA-1, which Windows shows before it trusts a root. Returns false if the root
 * is missing, or has not signed the certificate. */
bool gateway_certificate_thumbprint(const struct gateway_certificate *c, char out[THUMBPRINT_SIZE]);
