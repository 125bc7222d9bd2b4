#include "robot/simplified_chinese.h"

#include "base/text.h"
#include "robot/embedded_page_scripts.h"

enum { WIDE_OFFSET = 0xff01 - '!', CHINESE_SIZE = 3 };

/* Returns the table of traditional and simplified Chinese characters, which is a string literal in
 * one of the embedded page scripts. The result starts at the literal's opening backquote. Each
 * entry is a space, a traditional character and its simplified form. */
static struct bytes traditional_to_simplified_table(void)
{
    size_t i = 0;
    while (i < page_scripts_n && strstr(page_scripts[i].name, "traditional") == NULL) i++;
    assert(i < page_scripts_n);
    const struct bytes script = page_scripts[i].content;
    return bytes_slice(script, bytes_find(script, '`'), script.n);
}

static struct bytes simplified_character_of(struct bytes table, struct bytes character)
{
    if (character.n != CHINESE_SIZE) return character;
    const uint8_t  key[] = {' ', character.p[0], character.p[1], character.p[2]};
    const uint8_t *pair = memmem(table.p, table.n, key, sizeof key);
    return pair == NULL ? character : (struct bytes){pair + sizeof key, CHINESE_SIZE};
}

static bool is_full_width_number_character(uint32_t r)
{
    return (r >= U'－' && r <= U'９') || (r >= U'Ａ' && r <= U'Ｚ') || (r >= U'ａ' && r <= U'ｚ');
}

enum gz_err append_simplified_chinese(struct bytes text, struct buf *out)
{
    const struct bytes table = traditional_to_simplified_table();
    for (size_t at = 0, next = 0; at < text.n; at = next) {
        const uint32_t r = text_next_rune(text, &next);
        if (is_full_width_number_character(r)) TRY(buf_add_byte(out, (uint8_t)(r - WIDE_OFFSET)));
        else TRY(buf_add(out, simplified_character_of(table, bytes_slice(text, at, next))));
    }
    return GZ_OK;
}
