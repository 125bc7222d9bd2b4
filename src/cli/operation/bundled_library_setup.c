/* Start-up code for the self-contained release, which bundles Debian's libraries. It keeps those
 * libraries from loading data files from Debian's paths, which may differ on other systems.
 * Environment variables are restored afterwards, because child processes inherit them. */
#include <fontconfig/fontconfig.h>
#include <iconv.h>
#include <stdlib.h>

/* Makes iconv load our bundled GB18030 module, by setting GCONV_PATH before glibc first reads it.
 * The converter is never closed, so that an upgrade cannot swap the module under a running
 * process. */
__attribute__((constructor)) static void load_bundled_charset_module(void)
{
    char *const before = getenv("GCONV_PATH"); /* Stays valid: setenv never frees the old value. */
    (void)setenv("GCONV_PATH", ARCHIVE_LIBRARIES "/gconv", 1);
    (void)iconv_open("UTF-8", "GB18030"); /* NOLINT(bugprone-unused-return-value) */
    if (before == NULL) (void)unsetenv("GCONV_PATH");
    else (void)setenv("GCONV_PATH", before, 1); /* NOLINT(clang-analyzer-security.cert.env.*) */
}

/* Our PDFs use only the bundled fonts, but Pango would read /etc/fonts unless a Fontconfig
 * configuration is already set. This sets an empty one. */
__attribute__((constructor)) static void disable_system_fonts(void)
{
    FcConfig *none = FcConfigCreate();
    if (none == NULL) return;
    (void)FcConfigSetCurrent(none);
    FcConfigDestroy(none);
}
