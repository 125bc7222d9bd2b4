/* A JPEG or PNG that a customer or defendant uploads. An intact image stays intact when other data
 * follows its end, as in a motion photo. */
#include <string.h>

#include "base/content_type.h"
#include "document/image_integrity_check.h"
#include "fuzz.h"

static enum gz_err check_image(struct bytes file)
{
    const char *type = content_type_of(file);
    if (strcmp(type, "image/png") == 0) return image_check_png_integrity(file);
    return strcmp(type, "image/jpeg") == 0 ? image_check_jpeg_integrity(file) : GZ_MALFORMED;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf longer = {0};
    const struct bytes         file = {data, size};
    const enum gz_err          e = check_image(file);
    require(e == GZ_OK || e == GZ_MALFORMED || e == GZ_LIMIT);
    /* A Samsung panorama may lack the end marker, and is then recognised by its last bytes. */
    if (e != GZ_OK || bytes_ends(file, BYTES_LIT("SEFT"))) return 0;
    require(buf_add(&longer, file) == GZ_OK && buf_add_str(&longer, "ftypmp42") == GZ_OK);
    require(check_image(buf_bytes(&longer)) == GZ_OK);
    return 0;
}
