/* What an object store answers: a code that may be logged, and pages that lead on or end. */
#include "base/text.h"
#include "fuzz.h"
#include "vault/s3_xml_parser.h"

static enum gz_err check_key(void *, const char *key, struct time written)
{
    require(key[0] != 0 && written.ns >= 0);
    return GZ_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(s3_cursor_fini) struct s3_cursor first = {0}, next = {0}, again = {0};
    const struct bytes                     text = {data, size};
    char                                   code[S3_CODE_SIZE];
    s3_xml_error_code(text, code);
    require(text_is_plain(bytes_str(code)));
    if (s3_xml_parse_listing_page(text, &first, check_key, NULL, &next) != GZ_OK) return 0;
    require(code[0] == 0);
    require(next.text.n == 0 ||
            s3_xml_parse_listing_page(text, &next, check_key, NULL, &again) == GZ_MALFORMED);
    return 0;
}
