/* Stores the session token of `guzheng sign-in` in the file that $GUZHENG_SESSION names, or else in
 * ~/.guzheng-session. */
#pragma once
#include "base/buf.h"

bool        saved_session_token_exists(void);
/* Reads the saved session token. Leaves `token` empty if none is saved. */
void        kept_session_read(struct buf *token);
/* Saves the session token to its file. An empty token removes the file. */
enum gz_err save_session_token(struct bytes token);
