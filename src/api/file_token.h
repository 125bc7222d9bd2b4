/* A token that takes the place of the cookie in the address of one file, because a phone's
 * downloader and an outside browser have no cookie. It holds for one path and query, and for as
 * many requests as come while it and its session last. It stands in the query, which no log has.
 *
 * Its key exists only in this process's memory, so a copy of the database makes no token. */
#pragma once
#include "core/crypto/hash.h"
#include "host/host.h"
#include "host/http_server.h"

enum {
    FILE_TOKEN_LIFE_S = 5 * 60,
    FILE_TOKEN_SIZE = 2 * (HASH_SIZE + 8 + HASH_SIZE) + 1, /* with the NUL */
};

/* For the path and query of `r`, apart from the parameters `view` and `token`. session: the token
 * of the session's row. */
void file_token_make(const struct http_request *r, const struct hash *session, struct time now,
                     char out[FILE_TOKEN_SIZE]);
/* Checks the parameter `token`. The caller must still find the session alive. GZ_MISSING: the
 * token is absent, expired, or was not made for this address. */
enum gz_err file_token_check(const struct http_request *r, struct time now, struct hash *session);
