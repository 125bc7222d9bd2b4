#include "compliance/personal_numbers.h"

#include <string.h>

#include "base/check_digit.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "compliance/tripwire_match.h"

enum {
    MOBILE_DIGITS = 11,
    OLD_ID_DIGITS = 15,
    CARD_DIGITS_MIN = 16,
    /* People group long numbers by three digits or more, whereas dates have groups of two. */
    GROUP_DIGITS_MIN = 3,
    SEPARATORS_MAX = 2, /* between two groups, as in (0531) 88880015 */
    EM_DASH = 0x2014,
    FULL_WIDTH_FIRST = 0xff01,
    FULL_WIDTH_LAST = 0xff5e,
};

/* Reads a character, and gives a full-width one and a wide or unbreakable blank as ASCII. */
static uint32_t read_character(struct bytes text, size_t *at)
{
    if (*at >= text.n) return 0;
    const uint32_t r = text_next_rune(text, at);
    if (r == 0x3000 || r == 0xa0) return ' ';
    return r >= FULL_WIDTH_FIRST && r <= FULL_WIDTH_LAST ? r - FULL_WIDTH_FIRST + '!' : r;
}

static bool is_digit(uint32_t r)
{
    return r >= '0' && r <= '9';
}

/* --- the forms of numbers --------------------------------------------------------------------- */

static bool is_mobile(const char *digits)
{
    return strlen(digits) == MOBILE_DIGITS && digits[0] == '1' && digits[1] >= '3';
}

static bool is_telephone(const char *digits)
{
    const size_t n = strlen(digits);
    if (strncmp(digits, "86", 2) == 0) return is_mobile(digits + 2);
    if (strncmp(digits, "0086", 4) == 0) return is_mobile(digits + 4);
    const bool has_area_code = digits[0] == '0' && digits[1] != '0';
    return has_area_code ? n == MOBILE_DIGITS || n == MOBILE_DIGITS + 1 : is_mobile(digits);
}

static bool is_identity_number(const char *digits)
{
    static const struct date latest_birth = {2099, 12, 31};
    char                     longer[] = "RRRRRR19YYMMDDNNN0";
    if (strlen(digits) != OLD_ID_DIGITS)
        return check_digit_passes(id_number_check(bytes_str(digits), latest_birth));
    /* A number of the first generation has no century and no check digit. */
    memcpy(longer, digits, 6);
    memcpy(longer + 8, digits + 6, 9);
    const enum check_digit found = id_number_check(bytes_str(longer), latest_birth);
    return found == CHECK_DIGIT_OK || found == CHECK_DIGIT_WRONG;
}

/* No card that Chinese banks issue begins as a year does. */
static bool is_card(const char *digits)
{
    const struct bytes number = bytes_str(digits);
    return number.n >= CARD_DIGITS_MIN && strchr("34569", digits[0]) != NULL &&
           digits[number.n - 1] != 'X' && tripwire_is_luhn(number.p, number.n);
}

/* Shows as much as masking.h does of each kind. False: the digits are no personal number. */
static bool mask_digits(const char *digits, char out[PERSONAL_NUMBER_SIZE])
{
    const size_t n = strlen(digits);
    size_t       first = 6, last = 4;
    if (is_identity_number(digits)) first = last = 1;
    else if (is_telephone(digits)) first = n - 8;
    else if (!is_card(digits)) return false;
    memcpy(out, digits, n + 1);
    memset(out + first, '*', n - first - last);
    return true;
}

/* --- numbers in a text ------------------------------------------------------------------------ */

static bool is_separator(uint32_t r)
{
    return r == ' ' || r == '-' || r == ')' || r == '.' || r == EM_DASH;
}

/* How the digits read so far are divided. */
struct digit_groups {
    size_t last; /* the digits in the newest group */
    bool   has_short_one, has_point;
};

/* Days and sums of money must not pass for numbers. Only an identity number contains a day. */
static bool is_grouped_as_number(const struct digit_groups *groups, const char *digits)
{
    if (groups->last == 0) return false;
    if (groups->has_short_one)
        return strlen(digits) == ID_NUMBER_SIZE && is_identity_number(digits);
    return !groups->has_point || groups->last >= GROUP_DIGITS_MIN;
}

/* Finds the longest number that begins at `from` and ends where a group of digits ends. */
static bool read_number_at(struct bytes text, size_t from, struct personal_number *out)
{
    char                digits[PERSONAL_NUMBER_SIZE] = "";
    size_t              n = 0, separators = 0;
    struct digit_groups groups = {0};
    bool                is_found = false;
    for (size_t at = from;;) {
        size_t         end = at;
        const uint32_t r = read_character(text, &at);
        if (is_digit(r)) {
            if (n == sizeof digits - 1) return is_found;
            digits[n++] = (char)r;
            groups.last++;
            separators = 0;
            continue;
        }
        if ((r == 'X' || r == 'x') && n == ID_NUMBER_SIZE - 1) {
            digits[n++] = 'X';
            end = at;
        }
        if (is_grouped_as_number(&groups, digits) && mask_digits(digits, out->masked)) {
            out->from = from;
            out->to = end;
            is_found = true;
        }
        if (!is_separator(r) || ++separators > SEPARATORS_MAX) return is_found;
        groups.has_short_one |= groups.last > 0 && groups.last < GROUP_DIGITS_MIN;
        groups.has_point |= r == '.';
        groups.last = 0;
    }
}

bool personal_number_next(struct bytes text, struct personal_number *n)
{
    bool follows_digit = false;
    if (n->to == 0 && !text_is_utf8(text)) return false;
    for (size_t at = n->to; at < text.n;) {
        const size_t from = at;
        const bool   is_at_digit = is_digit(read_character(text, &at));
        if (is_at_digit && !follows_digit && read_number_at(text, from, n)) return true;
        follows_digit = is_at_digit;
    }
    return false;
}

enum gz_err personal_numbers_mask(struct bytes text, personal_number_exemption is_exempt,
                                  const void *ctx, struct buf *out)
{
    size_t done = 0;
    for (struct personal_number n = {0}; personal_number_next(text, &n);) {
        if (is_exempt != NULL && is_exempt(ctx, text, &n)) continue;
        TRY(buf_add(out, bytes_slice(text, done, n.from)));
        TRY(buf_add_str(out, n.masked));
        done = n.to;
    }
    return buf_add(out, bytes_slice(text, done, text.n));
}

/* Returns where the mask next stands at or after `from`, or text.n. */
static size_t find_mask(struct bytes text, size_t from, const char *mask)
{
    while (from < text.n && !bytes_starts(bytes_slice(text, from, text.n), bytes_str(mask))) from++;
    return from < text.n ? from : text.n;
}

static enum gz_err restore_number(struct buf *text, struct bytes original,
                                  const struct personal_number *n)
{
    DEFER(wiped_buf_fini) struct buf restored = {0};
    const struct bytes               edited = buf_bytes(text);
    size_t                           at = find_mask(edited, 0, n->masked);
    /* A mask that the original has itself stands for no number. */
    for (size_t own = find_mask(original, 0, n->masked); own < n->from;
         own = find_mask(original, own + 1, n->masked))
        at = find_mask(edited, at + 1, n->masked);
    if (at == edited.n) return GZ_OK;
    TRY(buf_add(&restored, bytes_slice(edited, 0, at)));
    TRY(buf_add(&restored, bytes_slice(original, n->from, n->to)));
    TRY(buf_add(&restored, bytes_slice(edited, at + strlen(n->masked), edited.n)));
    text->n = 0;
    return buf_add(text, buf_bytes(&restored));
}

/* Whether the number's mask also stands for something else in the text. */
static bool is_mask_shared(struct bytes text, const struct personal_number *n)
{
    const struct bytes number = bytes_slice(text, n->from, n->to);
    for (struct personal_number other = {0}; personal_number_next(text, &other);)
        if (strcmp(other.masked, n->masked) == 0 &&
            !bytes_eq(bytes_slice(text, other.from, other.to), number))
            return true;
    return find_mask(text, 0, n->masked) < text.n;
}

enum gz_err personal_numbers_restore(struct bytes edited, struct bytes original, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    bool                             has_shared_mask = false;
    TRY(buf_add(&text, edited));
    for (struct personal_number n = {0}; personal_number_next(original, &n);) {
        has_shared_mask |=
            find_mask(edited, 0, n.masked) < edited.n && is_mask_shared(original, &n);
        TRY(restore_number(&text, original, &n));
    }
    if (has_shared_mask && !bytes_eq(buf_bytes(&text), original)) return GZ_CONFLICT;
    return buf_add(out, buf_bytes(&text));
}
