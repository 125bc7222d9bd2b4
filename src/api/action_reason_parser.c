#include "api/action_reason_parser.h"

#include <ctype.h>

#include "base/text.h"
#include "host/json_member.h"

static int hex_digit_value(char c)
{
    return text_hex_digit((uint8_t)tolower((unsigned char)c));
}

static enum gz_err add_percent_decoded(const char *text, struct buf *out)
{
    while (*text != 0) {
        const bool is_escape =
            text[0] == '%' && hex_digit_value(text[1]) >= 0 && hex_digit_value(text[2]) >= 0;
        const uint8_t byte =
            (uint8_t)(is_escape ? hex_digit_value(text[1]) * 16 + hex_digit_value(text[2])
                                : text[0]);
        TRY(buf_add_byte(out, byte < ' ' ? ' ' : byte));
        text += is_escape ? 3 : 1;
    }
    return GZ_OK;
}

enum gz_err request_read_reason_for_action(const struct http_request *r, const json_t *body,
                                           struct buf *out)
{
    const char *header = http_header(r, "X-Reason");
    if (header == NULL) return buf_add_str(out, json_member_str(body, "reason"));
    TRY(add_percent_decoded(header, out));
    if (!text_is_utf8(buf_bytes(out))) out->n = 0;
    return GZ_OK;
}
