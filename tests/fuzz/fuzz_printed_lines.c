/* The words of a PDF with their positions. The lines that are made of them are UTF-8. */
#include "base/text.h"
#include "document/recognition/printed_lines.h"
#include "fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf xhtml = {0}, lines = {0};
    require(buf_add(&xhtml, (struct bytes){data, size}) == GZ_OK);
    require(buf_add_byte(&xhtml, 0) == GZ_OK);
    if (printed_lines_read((const char *)xhtml.p, &lines) == GZ_OK)
        require(text_is_utf8(buf_bytes(&lines)));
    return 0;
}
