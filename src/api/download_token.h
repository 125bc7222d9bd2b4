/* A token that replaces the session cookie in one file's URL, because a phone's downloader and an
 * external browser have no cookie. It is valid for one path and query, for any number of requests,
 * until it or its session expires. It goes in the query string, which is never logged.
 *
 * Its key exists only in this process's memory, so nobody can forge a token from a copy of the
 * database. */
#pragma once
#include "core/crypto/hash.h"
#include "host/host.h"
#include "host/http_server.h"

enum {
    FILE_TOKEN_LIFE_S = 5 * 60,
    FILE_TOKEN_SIZE = 2 * (HASH_SIZE + 8 + HASH_SIZE) + 1, /* Hex digits plus the NUL. */
};

/* Makes a download token for the path and query of `r`, ignoring the parameters `view` and `token`.
 * `session` is the hash that identifies the user's session in the database. */
void download_token_make(const struct http_request *r, const struct hash *session, struct time now,
                         char out[FILE_TOKEN_SIZE]);
/* Checks the parameter `token` and sets *session. The caller must still check that the session is
 * valid. GZ_MISSING: the token is absent, expired, or was made for another URL. */
enum gz_err download_token_check(const struct http_request *r, struct time now,
                                 struct hash *session);
