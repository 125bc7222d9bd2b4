/* What was changed in a PDF behind its first end: whatever the bytes, there is an answer or none,
 * and what is said of it is UTF-8. Nothing was changed in a file that nothing was appended to. */
#include "base/text.h"
#include "document/signature/pdf_changes_after_signing.h"
#include "fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char                    mark[] = "%%EOF";
    DEFER(pdf_file_fini) struct pdf_file file = {.bytes = {data, size}};
    DEFER(buf_fini) struct buf           told = {0};
    struct pdf_signature_place           place = {0};
    const struct pdf_signature_list      all = {.list = &place, .n = 1};
    struct pdf_changes                   changes;
    const uint8_t *end = size == 0 ? NULL : memmem(data, size, mark, sizeof mark - 1);
    const size_t   signed_size = end == NULL ? size : (size_t)(end - data) + sizeof mark - 1;
    place.gap = signed_size / 2;
    place.end = signed_size;
    const enum gz_err e = pdf_changes_after_signature(&file, &all, 0, &changes);
    require(e == GZ_OK || e == GZ_MALFORMED || e == GZ_LIMIT);
    if (e != GZ_OK) return 0;
    require(signed_size < size || pdf_changes_highest_severity(&changes) == PDF_LEVEL_NONE);
    require(pdf_changes_describe(&changes, &told) == GZ_OK);
    require((told.n == 0) == (pdf_changes_highest_severity(&changes) == PDF_LEVEL_NONE));
    require(text_is_utf8(buf_bytes(&told)));
    return 0;
}
