/* A ZIP of certificates from the bank. Either it is refused with a reason and yields no
 * certificate, or its files are within the limits and have names that can be shown. */
#include <string.h>

#include "base/text.h"
#include "core/certificate.h"
#include "document/certificate_zip_reader.h"
#include "fuzz.h"

enum { FILES_MAX = 4 };

static enum gz_err check_file(void *ctx, const struct zipped_certificate *file)
{
    size_t *accepted_n = ctx;
    require(text_is_utf8(bytes_str(file->name)));
    if (file->fault != NULL) return GZ_OK;
    require(file->name[0] != '/' && strncmp(file->name, "../", 3) != 0);
    require(strstr(file->name, "/../") == NULL && strchr(file->name, '\\') == NULL);
    require(file->content.n <= CERTIFICATE_SIZE_MAX);
    ++*accepted_n;
    return GZ_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf          why = {0};
    size_t                              accepted_n = 0;
    const struct certificate_zip_reader reader = {FILES_MAX, check_file, &accepted_n};
    const enum gz_err e = certificate_zip_read((struct bytes){data, size}, &reader, &why);
    if (e == GZ_OK) require(why.n == 0 && accepted_n <= FILES_MAX);
    else require(e == GZ_MALFORMED && why.n > 0 && accepted_n == 0);
    return 0;
}
