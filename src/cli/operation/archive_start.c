/* Linked into the archive's program alone. The libraries that it brings are Debian's, and would
 * look for their data where Debian has them: elsewhere those are missing, or of other versions.
 * Nothing is left in the environment, which the system's programs get when we start them. */
#include <fontconfig/fontconfig.h>
#include <iconv.h>
#include <stdlib.h>

/* Only GCONV_PATH names another place for the modules of iconv, and glibc reads it once. The
 * converter stays open, so that an upgrade under a running process does not exchange its module. */
__attribute__((constructor)) static void archive_load_charsets(void)
{
    char *const before = getenv("GCONV_PATH"); /* setenv never frees what it replaces */
    (void)setenv("GCONV_PATH", ARCHIVE_LIBRARIES "/gconv", 1);
    (void)iconv_open("UTF-8", "GB18030");
    if (before == NULL) (void)unsetenv("GCONV_PATH");
    else (void)setenv("GCONV_PATH", before, 1);
}

/* Pages take our own fonts alone, yet Pango has /etc/fonts read unless there are settings. */
__attribute__((constructor)) static void archive_leave_system_fonts(void)
{
    FcConfig *none = FcConfigCreate();
    if (none == NULL) return;
    (void)FcConfigSetCurrent(none);
    FcConfigDestroy(none);
}
