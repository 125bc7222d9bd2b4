#include "robot/normalise_field_value.h"

#include <string.h>

#include "base/beijing.h"
#include "base/date.h"
#include "base/twin_character.h"
#include "host/json_type_conversions.h"
#include "robot/simplified_chinese.h"
#include "robot/normalise_amount_and_rate.h"

enum { DAY_MINUTES = 24 * 60 };

/* --- Parsing dates ---------------------------------------------------------------------------- */

/* Reads the time zone after a time of day (Z, UTC, +0000, -05:00) as minutes east of UTC. */
static bool parse_time_zone_offset(struct bytes text, int *minutes)
{
    size_t sign = bytes_find(text, ':');
    int    digits = 0, n = 0;
    if (sign == text.n) return false;
    while (sign < text.n && text.p[sign] != '+' && text.p[sign] != '-') sign++;
    for (size_t i = sign + 1; i < text.n && n < 4; i++) {
        if (text.p[i] == ':') continue;
        if (text.p[i] < '0' || text.p[i] > '9') break;
        digits = 10 * digits + (text.p[i] - '0');
        n++;
    }
    *minutes = n <= 2 ? 60 * digits : 60 * (digits / 100) + digits % 100;
    if (n > 0 && text.p[sign] == '-') *minutes = -*minutes;
    /* A minus sign starts a time zone only in an ISO timestamp (one with a T). In 09:00-11:00 it
     * marks a range of hours. */
    if (n > 0) return text.p[sign] == '+' || bytes_find(text, 'T') < sign;
    return bytes_ends(text, BYTES_LIT("Z")) || bytes_ends(text, BYTES_LIT("UTC")) ||
           bytes_ends(text, BYTES_LIT("GMT"));
}

/* Shifts the date to Beijing time. For example, 2026-03-04T16:00:00Z is 5 March. */
static struct date shift_date_to_beijing_time(struct date day, struct bytes timestamp_text)
{
    const size_t colon = bytes_find(timestamp_text, ':');
    int          zone;
    if (!parse_time_zone_offset(timestamp_text, &zone) || colon < 2 || colon + 3 > timestamp_text.n)
        return day;
    const uint8_t *at = timestamp_text.p + colon;
    const int      hour = (at[-2] == '1' || at[-2] == '2' ? 10 * (at[-2] - '0') : 0) + at[-1] - '0';
    const int      minute = 10 * (at[1] - '0') + at[2] - '0';
    const int      minutes = 60 * hour + minute - zone + BEIJING_MINUTES;
    return date_of_days(date_to_days(day) + (minutes + DAY_MINUTES) / DAY_MINUTES - 1);
}

/* Parses eight digits, or year, month and day with any separators. A time after them is dropped. */
static enum gz_err append_normalised_date(struct bytes text, struct buf *out,
                                          enum normalise_result *result)
{
    int         parts[3] = {0}, n = 0, digits = 0;
    char        encoded[DATE_TEXT_SIZE];
    struct date day;
    for (size_t i = 0; i < text.n && n < 3; i++) {
        const uint8_t c = text.p[i];
        if (c >= '0' && c <= '9') {
            const bool is_full = digits == (n == 0 ? 4 : 2);
            if (is_full) n++;
            if (n == 3) break;
            digits = is_full ? 1 : digits + 1;
            parts[n] = 10 * parts[n] + (c - '0');
        } else if (digits > 0) {
            n++;
            digits = 0;
        }
    }
    day = (struct date){parts[0], parts[1], parts[2]};
    if (!date_is_real(day) || day.year < 1900) return GZ_OK;
    *result = NORMALISE_DONE;
    return buf_add_str(out, date_encode(shift_date_to_beijing_time(day, text), encoded));
}

/* --- Translating codes into their meanings ---------------------------------------------------- */

static bool is_name_or_synonym(const struct label_dictionary_entry *word, struct bytes name)
{
    if (bytes_eq(word->name, name)) return true;
    for (const struct yaml_node *m = word->synonyms == NULL ? NULL : word->synonyms->first;
         m != NULL; m = m->next)
        if (bytes_eq(m->text, name)) return true;
    return false;
}

/* Returns the meaning of `text` among the codes that are configured for this field. `text` may be a
 * code or already a meaning. The result is empty if the text is unknown or empty. */
static struct bytes look_up_code_in_configured_codes(const struct label_dictionary_entry *entry,
                                                     struct bytes                         text)
{
    for (const struct yaml_node *m = entry->codes == NULL ? NULL : entry->codes->first; m != NULL;
         m = m->next)
        if (text.n > 0 && (bytes_eq(m->key, text) || bytes_eq(m->text, text))) return m->text;
    return (struct bytes){0};
}

/* Removes ASCII characters from both ends of a Chinese text, to drop a code next to its meaning.
 * For example, 2-逾期, [S21]逾期 and 逾期(2) all become 逾期 (overdue). */
static struct bytes trim_ascii_from_both_ends(struct bytes text)
{
    while (text.n > 0 && *text.p < 0x80) text = bytes_slice(text, 1, text.n);
    while (text.n > 0 && text.p[text.n - 1] < 0x80) text.n--;
    return text;
}

/* Looks up a code's meaning in the code table that the robot has read from the website. The field's
 * own category is preferred. Other categories count only if they yield a single meaning that
 * `entry` allows. */
static struct bytes look_up_code_in_website_table(const struct label_dictionary_entry *entry,
                                                  struct bytes label, struct bytes text,
                                                  const json_t *codes)
{
    struct bytes other = {0};
    bool         is_clear = true;
    JSON_EACH(row, codes) {
        const struct bytes sort = json_member_bytes(row, "参数类别"),
                           meaning = json_member_bytes(row, "含义");
        const bool         is_own = bytes_eq(sort, label) || is_name_or_synonym(entry, sort);
        if (is_own && bytes_eq(meaning, text)) return meaning;
        if (!bytes_eq(json_member_bytes(row, "代码"), text)) continue;
        if (is_own) return meaning;
        const struct bytes known = look_up_code_in_configured_codes(entry, meaning);
        if (known.n == 0) continue;
        is_clear = is_clear && (other.n == 0 || bytes_eq(other, known));
        other = known;
    }
    return is_clear ? other : (struct bytes){0};
}

static struct bytes look_up_code_meaning(const struct label_dictionary_entry *entry,
                                         struct bytes label, struct bytes text, const json_t *codes)
{
    const struct bytes listed = look_up_code_in_website_table(entry, label, text, codes);
    if (listed.n > 0) return listed;
    const struct bytes known = look_up_code_in_configured_codes(entry, text);
    return known.n > 0 ? known
                       : look_up_code_in_configured_codes(entry, trim_ascii_from_both_ends(text));
}

static bool is_empty_value_placeholder(struct bytes text)
{
    static const char *const none[] = {"-", "--", "—", "——", "/"};
    for (size_t i = 0; i < COUNT_OF(none); i++)
        if (bytes_eq(text, bytes_str(none[i]))) return true;
    return false;
}

static enum gz_err append_normalised_text(struct bytes text, struct buf *out)
{
    DEFER(buf_fini) struct buf room = {0};
    TRY(buf_reserve(&room, 2 * text.n + 8));
    struct arena arena = {.p = room.p, .cap = room.cap};
    TRY(twin_character_replace(&text, &arena));
    return buf_add(out, text);
}

/* Normalises a reference number, such as （２０２６）鲁9902民初１號, to ASCII digits and simplified
 * characters. */
static enum gz_err append_normalised_reference_number(struct bytes text, struct buf *out)
{
    DEFER(buf_fini) struct buf simple = {0};
    TRY(append_simplified_chinese(text, &simple));
    return append_normalised_text(buf_bytes(&simple), out);
}

/* Converts an amount, rate or date to its standard form. Traditional Chinese characters are first
 * converted to simplified ones, because the parsers know only those. */
static enum gz_err append_amount_rate_or_date(enum dictionary_value_type    type,
                                              const struct displayed_value *from, struct buf *out,
                                              enum normalise_result *result)
{
    DEFER(buf_fini) struct buf text = {0}, label = {0}, above = {0};
    TRY(append_simplified_chinese(from->text, &text));
    TRY(append_simplified_chinese(from->label, &label));
    TRY(append_simplified_chinese(from->parent_headers, &above));
    const struct displayed_value simple = {buf_bytes(&text), buf_bytes(&label), buf_bytes(&above),
                                           from->unit};
    if (type == WORD_MONEY) return normalise_money_amount(&simple, out, result);
    if (type == WORD_RATE) return normalise_interest_rate(&simple, out, result);
    return append_normalised_date(simple.text, out, result);
}

/* Appends a code's meaning, or nothing if the code is unknown. */
static enum gz_err append_code_meaning(const struct label_dictionary_entry *entry,
                                       const struct displayed_value *from, const json_t *codes,
                                       struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct bytes meaning = look_up_code_meaning(entry, from->label, from->text, codes);
    if (meaning.n > 0 && look_up_code_in_configured_codes(entry, meaning).n > 0)
        return buf_add(out, meaning);
    if (meaning.n > 0) return append_simplified_chinese(meaning, out);
    TRY(append_simplified_chinese(from->text, &text));
    return buf_add(out, look_up_code_meaning(entry, from->label, buf_bytes(&text), codes));
}

enum gz_err normalise_field_value(const struct label_dictionary_entry *entry,
                                  const struct displayed_value *from, const json_t *codes,
                                  struct buf *out, enum normalise_result *result)
{
    const enum dictionary_value_type sort = entry == NULL ? WORD_TEXT : entry->type;
    const struct bytes               text = from->text;
    *result = NORMALISE_DONE;
    if (text.n == 0) return GZ_OK;
    /* The column 代码 (code) of a website's own code table is copied as it is. For other fields,
     * the code lookup comes before the test for an empty value, because a placeholder such as "-"
     * can also be a real code. */
    if (entry != NULL && bytes_eq(entry->name, BYTES_LIT("代码"))) return buf_add(out, text);
    const size_t before = out->n;
    if (sort == WORD_CODE) TRY(append_code_meaning(entry, from, codes, out));
    if (out->n > before || is_empty_value_placeholder(text)) return GZ_OK;
    if (sort == WORD_TEXT) return append_normalised_text(text, out);
    if (sort == WORD_NUMBER) return append_normalised_reference_number(text, out);
    *result = NORMALISE_UNRECOGNISED;
    if (sort != WORD_CODE) TRY(append_amount_rate_or_date(sort, from, out, result));
    return *result == NORMALISE_DONE ? GZ_OK : buf_add(out, text);
}
