/* The session that `guzheng sign-in` keeps in $GUZHENG_SESSION, or else ~/.guzheng-session. */
#pragma once
#include "base/buf.h"

bool        kept_session_exists(void);
/* Leaves the token empty if none is kept. */
void        kept_session_read(struct buf *token);
/* An empty token removes the file. */
enum gz_err kept_session_write(struct bytes token);
