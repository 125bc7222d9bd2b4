/* The gateway through which other PCs reach the pages of a bank alone: Debian's nginx, with TLS.
 * Failures are explained on standard error. */
#pragma once
#include "cli/operation/gateway_certificate.h"
#include "cli/operation/init_command_options.h"

#define PAGES_GATEWAY_FILE "/etc/nginx/conf.d/guzheng-pages.conf"

struct pages_gateway {
    const char                *url;                   /* NULL: this start sets up no gateway. */
    const char                *chain_path, *key_path; /* The bank's own certificate, or NULL. */
    /* The bank's folder, if the files are only written there. NULL: root installs them. */
    const char                *own_folder;
    /* Root's files then wait in their places, where nginx finds them once it is installed. */
    bool                       lacks_nginx;
    struct init_address        at;
    struct gateway_certificate certificate;
    char thumbprint[THUMBPRINT_SIZE]; /* "" unless PCs must be told to trust a root. */
};
void pages_gateway_fini(struct pages_gateway *g); /* Use with DEFER. */

/* Chooses the certificate: the given one, else that of an earlier start, else a new one. Writes
 * nothing. */
enum gz_err pages_gateway_prepare(struct init_transaction *r, struct pages_gateway *g);
/* Writes the files. Root also loads them into nginx, and takes them back if nginx refuses them. */
enum gz_err pages_gateway_open(struct init_transaction *r, const struct pages_gateway *g,
                               long pages_port);
