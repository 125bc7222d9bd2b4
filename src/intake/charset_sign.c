#include "intake/charset_sign.h"

#include <iconv.h>
#include <string.h>

#include "base/text.h"
#include "host/host.h"

enum {
    /* How many non-ASCII bytes to examine; a few names are enough to tell the charset. */
    SAMPLE = 4096,
    /* Each COST_ value says how unlikely a character is in Chinese text, as the negative logarithm
     * of its frequency. COST_FREQUENT applies to the 3,755 most common characters (level 1 of GB
     * 2312). */
    COST_FREQUENT = 8,
    /* How unlikely an accented letter such as é is in Chinese text. Pinyin uses these letters. */
    COST_LETTER = 10,
    COST_OTHER = 13,
    COST_RARE = 17,
    /* How unlikely a Chinese character that takes four bytes in GB 18030, such as 𠮷, is in
     * ordinary text. */
    COST_OUTSIDE = 20,
    /* How unlikely a non-Chinese character that takes four bytes in GB 18030, such as Ҷ, is in
     * Chinese text. */
    COST_FOREIGN = 30,
    COST_BROKEN = 100,
    /* By how many points of character rarity a text must score better as UTF-8, or as GB 18030, to
     * overrule its declared charset. UTF-8 misread as GB 18030 gives more and rarer characters, so
     * it always reaches MARGIN_UTF8. The margin for GB 18030 is larger, so that UTF-8 names such as
     * José are not taken for Chinese. */
    MARGIN_UTF8 = 7,
    MARGIN_GB18030 = 12,
    /* Text counts as ordinary Chinese if its characters' average rarity score (the COST_ values) is
     * at most this. */
    ORDINARY = 11,
};

struct decoding_plausibility_score {
    size_t rarity_cost, characters, invalid_characters;
};

/* --- scoring how plausible a text is in each charset ------------------------------------------ */

static size_t score_two_byte_char_rarity(uint8_t first_byte, uint8_t second_byte)
{
    if (second_byte < 0xa1) return COST_RARE; /* Outside GB 2312. */
    /* Tests for the GB 2312 codes of common Chinese punctuation, such as the full stop and
     * quotation marks. The other codes that start with 0xa1 are rare symbols such as ÷. */
    const bool is_mark =
        first_byte == 0xa1 && second_byte <= 0xbf && (second_byte < 0xa5 || second_byte > 0xa7);
    if ((first_byte >= 0xb0 && first_byte <= 0xd7) || is_mark || first_byte == 0xa3)
        return COST_FREQUENT;
    if (first_byte == 0xa8) return COST_LETTER;
    return first_byte >= 0xd8 && first_byte <= 0xf7 ? COST_OTHER : COST_RARE;
}

/* Returns true for the no-break space, ¥ and ², which may occur in every row. Their UTF-8 bytes are
 * also valid Chinese characters in GB 18030, so they say nothing about the charset. */
static bool is_symbol_valid_in_utf8_and_gb18030(const uint8_t *p)
{
    static const char signs[][5] = {"\x81\x30\x84\x32", "\x81\x30\x84\x36", "\x81\x30\x85\x35"};
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (memcmp(p, signs[i], 4) == 0) return true;
    return false;
}

/* Returns how unlikely a four-byte GB 18030 character is. These codes hold foreign letters and
 * symbols, and two ranges of later-added Chinese characters. */
static size_t score_four_byte_char_rarity(const uint8_t *p)
{
    const bool is_late = (p[0] == 0x81 && p[1] == '9') || p[0] == 0x82 || p[0] >= 0x90;
    /* These GB 18030 codes are the Latin letters Â to ÿ. */
    const bool is_latin = p[0] == 0x81 && p[1] == '0' && p[2] >= 0x87 && p[2] <= 0x8b;
    if (is_latin) return COST_LETTER;
    if (is_symbol_valid_in_utf8_and_gb18030(p)) return COST_FREQUENT;
    return is_late ? COST_OUTSIDE : COST_FOREIGN;
}

/* Returns the byte length of the first GB 18030 character, or 0 if it is invalid. */
static size_t gb18030_character_length(struct bytes text)
{
    const uint8_t a = text.p[0], b = text.n > 1 ? text.p[1] : 0;
    if (a < 0x80) return 1;
    if (a == 0x80 || a == 0xff) return 0;
    if (b >= '0' && b <= '9')
        return text.n > 3 && text.p[2] > 0x80 && text.p[2] < 0xff && text.p[3] >= '0' &&
                       text.p[3] <= '9'
                   ? 4
                   : 0;
    return b >= 0x40 && b != 0x7f && b != 0xff ? 2 : 0;
}

static struct decoding_plausibility_score score_text_as_gb18030(struct bytes text)
{
    struct decoding_plausibility_score r = {0};
    for (size_t i = 0; i < text.n;) {
        const size_t n = gb18030_character_length(bytes_slice(text, i, text.n));
        r.characters += n != 1;
        r.invalid_characters += n == 0;
        if (n == 0) r.rarity_cost += COST_BROKEN;
        else if (n == 2) r.rarity_cost += score_two_byte_char_rarity(text.p[i], text.p[i + 1]);
        else if (n == 4) r.rarity_cost += score_four_byte_char_rarity(text.p + i);
        i += n == 0 ? 1 : n;
    }
    return r;
}

/* Copies a sample of the non-ASCII characters in valid UTF-8 text. The ASCII byte after each run of
 * them is copied too, because GB 18030 could read it as the second half of a character. */
static struct bytes sample_non_ascii_text(struct bytes text, uint8_t out[SAMPLE + 8])
{
    size_t n = 0;
    for (size_t i = 0; i < text.n && (n < SAMPLE || (text.p[i] & 0xc0) == 0x80); i++) {
        const bool behind = i > 0 && text.p[i - 1] >= 0x80;
        if (text.p[i] >= 0x80 || behind) out[n++] = text.p[i];
    }
    return (struct bytes){out, n};
}

static enum gz_err convert_charset(const char *from, const char *to, struct bytes text,
                                   uint8_t *out, size_t size, size_t *n)
{
    iconv_t handle = iconv_open(to, from);
    if (handle == (iconv_t)-1) {
        log_line(LOG_ERROR, "charset", "iconv does not know a charset");
        return GZ_IO;
    }
    /* iconv does not modify its input. */
    char        *in = (char *)(uintptr_t)text.p, *made = (char *)out;
    size_t       left = text.n, room = size;
    const size_t e = text.n == 0 ? 0 : iconv(handle, &in, &left, &made, &room);
    (void)iconv_close(handle);
    *n = size - room;
    return e == 0 ? GZ_OK : GZ_MALFORMED;
}

/* Scores valid UTF-8 text both as UTF-8 and as GB 18030. */
static enum gz_err score_as_utf8_and_gb18030(struct bytes                        text,
                                             struct decoding_plausibility_score *utf8,
                                             struct decoding_plausibility_score *gb)
{
    uint8_t            sample[SAMPLE + 8], made[2 * SAMPLE + 16];
    size_t             n = 0;
    const struct bytes all = sample_non_ascii_text(text, sample);
    *gb = *utf8 = score_text_as_gb18030(all);
    if (all.n == 0) return GZ_OK;
    const enum gz_err e = convert_charset("UTF-8", "GB18030", all, made, sizeof made, &n);
    if (e == GZ_MALFORMED) *utf8 = (struct decoding_plausibility_score){.rarity_cost = COST_BROKEN};
    else TRY(e);
    if (e == GZ_OK) *utf8 = score_text_as_gb18030((struct bytes){made, n});
    return GZ_OK;
}

/* --- detecting a text's charset --------------------------------------------------------------- */

enum charset_sign charset_from_byte_order_mark(struct bytes text, size_t *n)
{
    static const struct {
        struct bytes      mark;
        enum charset_sign sign;
    } all[] = {
        {{(const uint8_t *)"\xef\xbb\xbf", 3}, SIGN_UTF8},
        {{(const uint8_t *)"\x84\x31\x95\x33", 4}, SIGN_GB18030},
        {{(const uint8_t *)"\xff\xfe", 2}, SIGN_UTF16},
        {{(const uint8_t *)"\xfe\xff", 2}, SIGN_UTF16},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (bytes_starts(text, all[i].mark)) {
            *n = all[i].mark.n;
            return all[i].sign;
        }
    *n = 0;
    return SIGN_NONE;
}

/* Detects UTF-16 without a byte order mark, by a zero byte in the first character or next to a line
 * feed. */
static bool is_utf16(struct bytes text)
{
    const size_t at = bytes_find(text, '\n');
    if (text.n < 2) return false;
    if ((text.p[0] == 0) != (text.p[1] == 0)) return true;
    return at > 0 && at + 1 < text.n && (text.p[at - 1] == 0 || text.p[at + 1] == 0);
}

enum gz_err charset_contradicts(enum charset declared, struct bytes text, enum charset_sign *out)
{
    static const enum charset_sign     signs[] = {[CHARSET_GB18030] = SIGN_GB18030,
                                                  [CHARSET_UTF8] = SIGN_UTF8};
    size_t                             n = 0;
    struct decoding_plausibility_score utf8, gb;
    *out = charset_from_byte_order_mark(text, &n);
    if (*out == SIGN_NONE && is_utf16(text)) *out = SIGN_UTF16;
    if (*out == signs[declared]) *out = SIGN_NONE;
    if (*out != SIGN_NONE || n > 0) return GZ_OK;
    if (!text_is_utf8(text)) {
        if (declared == CHARSET_GB18030) return GZ_OK;
        gb = score_text_as_gb18030(text);
        if (gb.invalid_characters == 0 && gb.rarity_cost <= ORDINARY * gb.characters)
            *out = SIGN_GB18030;
        return GZ_OK;
    }
    TRY(score_as_utf8_and_gb18030(text, &utf8, &gb));
    if (declared == CHARSET_GB18030 && utf8.rarity_cost + MARGIN_UTF8 <= gb.rarity_cost)
        *out = SIGN_UTF8;
    if (declared == CHARSET_UTF8 && gb.rarity_cost + MARGIN_GB18030 <= utf8.rarity_cost)
        *out = SIGN_GB18030;
    return GZ_OK;
}

enum gz_err charset_from_utf16(struct bytes text, struct buf *out)
{
    size_t n = 0;
    TRY(buf_reserve(out, 2 * text.n + 4));
    TRY(convert_charset("UTF-16", "UTF-8", text, out->p + out->n, out->cap - out->n, &n));
    out->n += n;
    return GZ_OK;
}
