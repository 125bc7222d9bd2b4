/* What the writers of Excel and Word files share. */
#pragma once
#include "base/buf.h"
#include "base/text.h"

#define OFFICE_MEDIA_TYPE "application/vnd.openxmlformats-officedocument."

/* Appends one character. One that XML cannot hold would make the whole file unreadable, so it
 * becomes a blank. */
static inline enum gz_err office_add_rune(struct buf *out, uint32_t rune)
{
    uint8_t    utf8[4];
    const bool is_illegal = (rune < ' ' && rune != '\n') || rune == 0xFFFE || rune == 0xFFFF;
    return buf_add(out, (struct bytes){utf8, text_put_rune(is_illegal ? ' ' : rune, utf8)});
}
