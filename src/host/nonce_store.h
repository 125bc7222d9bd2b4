/* Remembers the nonces of signed HTTP requests without a database, to detect replays. Nonces are
 * kept for at least NONCE_KEPT_S seconds, in memory and in two alternating files. The files are not
 * synced, so a power failure may lose the last seconds. Not thread-safe. */
#pragma once
#include "host/http_signature.h"

enum { NONCE_KEPT_S = 2 * HTTP_SIGNATURE_WINDOW_S };

struct nonce_store;
enum gz_err nonce_store_open(const char *folder, struct nonce_store **out);
void        nonce_store_close(struct nonce_store **store); /* Use with DEFER. */

/* The 64-bit digest under which a key's nonce is stored. */
uint64_t    nonce_digest(struct bytes keyid, struct bytes nonce);
bool        nonce_store_has(const struct nonce_store *s, uint64_t digest);
enum gz_err nonce_store_add(struct nonce_store *s, uint64_t digest, int64_t now_s);
