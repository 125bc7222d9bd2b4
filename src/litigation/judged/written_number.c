#include "litigation/judged/written_number.h"

constexpr exact ONE = RATE_WHOLE;
/* A longer run of digits is read as several numbers, so no digit is rounded away. */
enum { WHOLE_DIGITS_MAX = 13, DECIMALS_MAX = 8, MYRIAD = 10000, NO_NUMBER = -1 };

static int place_in(const uint32_t *characters, uint32_t rune)
{
    for (int i = 0; characters[i] != 0; i++)
        if (characters[i] == rune) return i;
    return NO_NUMBER;
}

static int arabic_digit(uint32_t rune)
{
    return place_in(U"0123456789", rune);
}

static int chinese_digit(uint32_t rune)
{
    if (rune == U'两') return 2;
    return place_in(U"〇一二三四五六七八九零壹贰叁肆伍陆柒捌玖○", rune) % 10;
}

/* Returns the value of 十, 百, 千, 万 or 亿, and 0 for any other character. */
static int64_t multiplier_of(uint32_t rune)
{
    static const int64_t values[] = {0, 10, 10, 100, 100, 1000, 1000, MYRIAD, 100000000};
    return values[place_in(U"十拾百佰千仟万亿", rune) + 1];
}

static size_t count_digits(const uint32_t *at, int (*digit)(uint32_t))
{
    size_t n = 0;
    while (n <= WHOLE_DIGITS_MAX && digit(at[n]) >= 0) n++;
    return n;
}

static exact take_decimals(const uint32_t **at, uint32_t point, int (*digit)(uint32_t))
{
    exact value = 0, place = ONE;
    if (**at != point || digit((*at)[1]) < 0) return 0;
    ++*at;
    for (int i = 0; i < DECIMALS_MAX && digit(**at) >= 0; i++) {
        place /= 10;
        value += digit(*(*at)++) * place;
    }
    return value;
}

/* A leading zero is a number of its own, as in a contract's number, except in a date. */
static exact take_arabic(const uint32_t **at)
{
    const size_t first_group = count_digits(*at, arabic_digit);
    exact        value = 0;
    if (**at == '0' && first_group > 1 && place_in(U"月日", (*at)[2]) < 0) {
        ++*at;
        return 0;
    }
    for (int i = 0; i < WHOLE_DIGITS_MAX && arabic_digit(**at) >= 0; i++) {
        value = value * 10 + arabic_digit(*(*at)++);
        if (first_group <= 3 && **at == ',' && count_digits(*at + 1, arabic_digit) == 3) ++*at;
    }
    return value * ONE + take_decimals(at, '.', arabic_digit);
}

/* Reads what stands before a multiplier: Arabic digits, or one Chinese digit. */
static exact take_factor(const uint32_t **at)
{
    if (arabic_digit(**at) >= 0) return take_arabic(at);
    if (chinese_digit(**at) < 0) return NO_NUMBER;
    const exact digit = chinese_digit(*(*at)++) * ONE;
    return digit + take_decimals(at, U'点', chinese_digit);
}

/* Reads a number below 万. Its multipliers must descend, and 零 marks a skipped place. */
static exact take_section(const uint32_t **at, bool is_first)
{
    const uint32_t *start = *at;
    exact           sum = 0;
    for (int64_t last = MYRIAD;;) {
        const bool      is_leading = is_first && *at == start;
        const bool      has_zero = !is_leading && **at == U'零';
        const uint32_t *next = *at + has_zero;
        const bool      is_spelt_out =
            has_zero || (last == MYRIAD && count_digits(next, arabic_digit) == 4);
        exact         factor = take_factor(&next);
        const int64_t unit = multiplier_of(*next);
        if (factor < 0 && unit == 10) factor = ONE;
        if (factor < 0) break;
        if (unit == 0 || unit >= last || factor >= 10 * ONE) {
            if (!is_leading && ((last != 10 && !is_spelt_out) || factor >= last * ONE)) break;
            *at = next;
            return sum + factor;
        }
        sum += factor * unit;
        last = unit;
        *at = next + 1;
    }
    return *at == start ? NO_NUMBER : sum + take_decimals(at, U'点', chinese_digit);
}

/* Reads 二〇二六 before 年. People also type the letter O or the digit 0 for its zero. */
static exact take_chinese_year(const uint32_t **at)
{
    exact year = 0;
    for (int i = 0; i < 4; i++) {
        const int digit = i > 0 && place_in(U"O0Ο", (*at)[i]) >= 0 ? 0 : chinese_digit((*at)[i]);
        if (digit < 0) return NO_NUMBER;
        year = year * 10 + digit;
    }
    if ((*at)[4] != U'年') return NO_NUMBER;
    *at += 4;
    return year * ONE;
}

static exact take_number(const uint32_t **at)
{
    exact section = take_chinese_year(at), total = 0;
    if (section < 0) section = take_section(at, true);
    if (section < 0) return NO_NUMBER;
    for (int64_t last = INT64_MAX; section >= 0; section = take_section(at, false)) {
        const int64_t unit = multiplier_of(**at);
        if (unit < MYRIAD || unit >= last) return total + section;
        total += section * unit;
        last = unit;
        ++*at;
    }
    return total;
}

/* Reads 伍角 or 零肆分, and returns its digit. */
static int take_small_change(const uint32_t **at, uint32_t unit)
{
    const uint32_t *digit = *at + (**at == U'零' && (*at)[1] != unit);
    const int value = arabic_digit(*digit) >= 0 ? arabic_digit(*digit) : chinese_digit(*digit);
    if (value < 0 || digit[1] != unit) return 0;
    *at = digit + 2;
    return value;
}

static exact take_jiao_and_fen(const uint32_t **at)
{
    const int jiao = take_small_change(at, U'角');
    const int cents = 10 * jiao + take_small_change(at, U'分');
    *at += place_in(U"整正", **at) >= 0;
    return cents * (ONE / 100);
}

struct written_number written_number_read(const uint32_t *text)
{
    static const int wholes[] = {0, 100, 1000, MYRIAD};
    int              whole = wholes[place_in(U"百千万", text[0]) + 1];
    if (whole != 0 && (text[1] != U'分' || text[2] != U'之')) return (struct written_number){0};
    const uint32_t       *at = whole == 0 ? text : text + 3;
    struct written_number out = {.value = take_number(&at)};
    if (out.value < 0) return (struct written_number){0};
    if (whole == 0 && place_in(U"%‰‱", *at) >= 0) whole = wholes[place_in(U"%‰‱", *at++) + 1];
    if (whole != 0) {
        out = (struct written_number){NUMBER_RATE, .value = out.value / whole};
    } else if (place_in(U"元圆", *at) >= 0) {
        at++;
        out = (struct written_number){NUMBER_AMOUNT, .value = out.value + take_jiao_and_fen(&at)};
    } else if (at == text + 1 && place_in(U"角分", *at) >= 0) {
        at = text;
        out = (struct written_number){NUMBER_AMOUNT, .value = take_jiao_and_fen(&at)};
    }
    out.length = (size_t)(at - text);
    return out;
}
