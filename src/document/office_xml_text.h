/* Helpers shared by the writers of Excel and Word files. */
#pragma once
#include "base/buf.h"
#include "base/text.h"

#define OFFICE_MEDIA_TYPE "application/vnd.openxmlformats-officedocument."

/* Appends one character. A character that XML forbids would make the whole file unreadable, so it
 * is replaced by a space. */
static inline enum gz_err office_xml_append_character(struct buf *out, uint32_t rune)
{
    uint8_t    utf8[4];
    const bool is_illegal = (rune < ' ' && rune != '\n') || rune == 0xFFFE || rune == 0xFFFF;
    return buf_add(out, (struct bytes){utf8, text_put_rune(is_illegal ? ' ' : rune, utf8)});
}
