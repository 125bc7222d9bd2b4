#pragma once

/* Returns the login name of the person who runs the command, even under sudo. Not thread-safe. */
const char *invoking_user_login_name(void);
