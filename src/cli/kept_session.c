#include "cli/kept_session.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "api/login_session.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"

static enum gz_err get_session_file_path(char path[PATH_MAX])
{
    const char *given = getenv("GUZHENG_SESSION"), *home = getenv("HOME");
    if (given != NULL) return snprintf(path, PATH_MAX, "%s", given) < PATH_MAX ? GZ_OK : GZ_LIMIT;
    return home == NULL ? GZ_MISSING : path_join(home, ".guzheng-session", path, PATH_MAX);
}

void kept_session_read(struct buf *token)
{
    char    path[PATH_MAX];
    uint8_t secret[PAGE_SECRET_SIZE];
    if (get_session_file_path(path) != GZ_OK || file_read(path, PAGE_COOKIE_SIZE, token) != GZ_OK ||
        text_from_hex(buf_bytes(token), secret, sizeof secret) != GZ_OK)
        token->n = 0;
}

bool saved_session_token_exists(void)
{
    DEFER(wiped_buf_fini) struct buf token = {0};
    kept_session_read(&token);
    return token.n > 0;
}

enum gz_err save_session_token(struct bytes token)
{
    char path[PATH_MAX];
    TRY(get_session_file_path(path));
    if (token.n > 0) return file_replace(path, token, 0600);
    return unlink(path) == 0 || errno == ENOENT ? GZ_OK : GZ_IO;
}
