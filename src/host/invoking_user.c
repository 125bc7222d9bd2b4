#include "host/invoking_user.h"

#include <pwd.h>
#include <stdlib.h>
#include <unistd.h>

const char *invoking_user_login_name(void)
{
    const char          *behind = getuid() == 0 ? getenv("SUDO_USER") : NULL;
    const struct passwd *user = getpwuid(getuid());
    if (behind != NULL && behind[0] != 0) return behind;
    return user == NULL ? "?" : user->pw_name;
}
