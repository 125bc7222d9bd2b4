#include "litigation/reference_data.h"

#include "base/refusal.h"
#include "base/text.h"
#include "core/crypto/hash.h"
#include "litigation/json_value_parsers.h"
#include "litigation/working_day_calendar.h"

enum { DECEMBER = 12, HOLIDAY_DAYS_MAX = 15, LINE_WORDS_MAX = 4, LPR_DAY = 20 };
enum { LPR_PPM_MIN = 5000, LPR_PPM_MAX = 100000 }; /* Other rates are taken for typing errors. */

#define REST_YEAR(year, announced, source) year,
#define REST_DAYS(...)
#define WORKED_DAY(...)
static const int built_in_years[] = {
#include "../../data/legal/rest-days.tbl"
};
#define LPR(...)
#define LPR_KNOWN_UNTIL(...) __VA_ARGS__
static const struct date built_in_lpr_end = {
#include "../../data/legal/lpr.tbl"
};

static const char *const holidays[] = {"元旦", "春节", "清明", "劳动", "端午", "中秋", "国庆"};

static struct reference_data                nothing_added;
static const struct reference_data *_Atomic installed = &nothing_added;

void reference_data_install(const struct reference_data *data)
{
    installed = data;
}

const struct reference_data *reference_data_now(void)
{
    return installed;
}

static bool is_reference_year(int year)
{
    return year >= REFERENCE_YEAR_FIRST && year < REFERENCE_YEAR_FIRST + REFERENCE_YEARS;
}

enum reference_day reference_data_day(const struct reference_data *data, struct date day)
{
    if (!is_reference_year(day.year)) return REFERENCE_DAY_USUAL;
    return data->days[day.year - REFERENCE_YEAR_FIRST][day.month - 1][day.day - 1];
}

bool reference_data_has_year(const struct reference_data *data, int year)
{
    for (size_t i = 0; i < COUNT_OF(built_in_years); i++)
        if (built_in_years[i] == year) return true;
    return is_reference_year(year) && data->has_year[year - REFERENCE_YEAR_FIRST];
}

int reference_data_last_year(const struct reference_data *data)
{
    int year = built_in_years[0];
    while (reference_data_has_year(data, year + 1)) year++;
    return year;
}

int reference_data_missing_year(const struct reference_data *data, struct date today)
{
    const int missing = reference_data_last_year(data) + 1;
    return missing <= today.year + (today.month == DECEMBER) ? missing : 0;
}

static struct date eve_of_next_quote(struct date announced)
{
    return date_plus_months((struct date){announced.year, announced.month, LPR_DAY - 1}, 1);
}

struct date reference_data_last_lpr_day(const struct reference_data *data)
{
    return data->quotes_n == 0 ? built_in_lpr_end
                               : eve_of_next_quote(data->quotes[data->quotes_n - 1].from);
}

const char *reference_data_holiday_note(struct date last_day)
{
    return last_day.year > reference_data_last_year(installed) ? "（该年度节假日安排尚未公布）"
                                                               : "";
}

/* --- decoding --------------------------------------------------------------------------------- */

struct reference_reader {
    struct reference_data *data;
    struct date            today;
    struct buf            *why;
    int                    line;
    struct {
        int      first_line;
        unsigned named; /* a bit for each of `holidays` */
    } years[REFERENCE_YEARS];
};
#define REFUSE_LINE(r, format, ...)                                                                \
    refusef((r)->why, GZ_MALFORMED, "第 %d 行：" format, (r)->line __VA_OPT__(, ) __VA_ARGS__)

static enum gz_err read_reference_date(struct reference_reader *r, struct bytes word,
                                       struct date *out)
{
    if (date_decode(word, out) != GZ_OK)
        return REFUSE_LINE(r, "日期不存在或写法有误，请写作如 2028-01-01");
    if (is_reference_year(out->year) && out->year <= r->today.year + 1) return GZ_OK;
    return REFUSE_LINE(r, "年份须在 %d 年至明年之间，请核对", REFERENCE_YEAR_FIRST);
}

static enum gz_err mark_reference_day(struct reference_reader *r, struct date day,
                                      enum reference_day kind)
{
    const int year = day.year - REFERENCE_YEAR_FIRST;
    if (reference_data_day(r->data, day) != REFERENCE_DAY_USUAL)
        return REFUSE_LINE(r, "%d 月 %d 日已见于前面的行，请核对", day.month, day.day);
    r->data->days[year][day.month - 1][day.day - 1] = (uint8_t)kind;
    /* Days in December belong to the next year's notice. */
    if (r->years[year].first_line == 0 && day.month != DECEMBER)
        r->years[year].first_line = r->line;
    return GZ_OK;
}

static enum gz_err read_holiday(struct reference_reader *r, const struct bytes *words)
{
    struct date first, last;
    TRY(read_reference_date(r, words[1], &first));
    TRY(read_reference_date(r, words[2], &last));
    const int64_t from = date_to_days(first), to = date_to_days(last);
    if (to < from || to - from >= HOLIDAY_DAYS_MAX)
        return REFUSE_LINE(r, "假期须为 1 至 %d 天，请核对首日和末日", HOLIDAY_DAYS_MAX);
    for (int64_t day = from; day <= to; day++)
        TRY(mark_reference_day(r, date_of_days(day), REFERENCE_DAY_REST));
    for (size_t i = 0; i < COUNT_OF(holidays); i++)
        if (memmem(words[3].p, words[3].n, holidays[i], strlen(holidays[i])) != NULL)
            r->years[last.year - REFERENCE_YEAR_FIRST].named |= 1U << i;
    return GZ_OK;
}

static enum gz_err read_worked_day(struct reference_reader *r, struct bytes word)
{
    struct date day;
    TRY(read_reference_date(r, word, &day));
    /* In a built-in year, a weekday may be named to correct the table. */
    if (!date_is_weekend(day) && !reference_data_has_year(&nothing_added, day.year))
        return REFUSE_LINE(r, "调休上班日须是周六或周日，请核对");
    return mark_reference_day(r, day, REFERENCE_DAY_WORKED);
}

static bool decode_lpr_ppm(struct bytes word, int32_t *ppm)
{
    word.n -= bytes_ends(word, BYTES_LIT("%"));
    return input_prime_rate_decode(word, ppm) && *ppm >= LPR_PPM_MIN && *ppm <= LPR_PPM_MAX;
}

static enum gz_err read_lpr_quote(struct reference_reader *r, const struct bytes *words)
{
    struct reference_quote q;
    const struct date      end = reference_data_last_lpr_day(r->data);
    TRY(read_reference_date(r, words[1], &q.from));
    if (q.from.day < LPR_DAY || date_to_days(q.from) > date_to_days(r->today))
        return REFUSE_LINE(r, "LPR 的公布日不早于当月 20 日，且不晚于今日，请核对");
    if (!decode_lpr_ppm(words[2], &q.one_year) || !decode_lpr_ppm(words[3], &q.five_years) ||
        q.five_years < q.one_year)
        return REFUSE_LINE(r, "利率须是 0.5 至 10 的百分数，一年期在前且不高于五年期以上，请核对");
    if (r->data->quotes_n == 0 && date_to_days(q.from) <= date_to_days(end)) return GZ_OK;
    if (q.from.year != end.year || q.from.month != end.month)
        return REFUSE_LINE(r, "此处应为 %d 年 %d 月的 LPR，请逐月填写，没有变动的也须填写",
                           end.year, end.month);
    r->data->quotes[r->data->quotes_n++] = q;
    return GZ_OK;
}

static enum gz_err read_reference_line(struct reference_reader *r, struct bytes line)
{
    struct bytes words[LINE_WORDS_MAX + 1] = {0};
    size_t       n = 0;
    if (!text_is_utf8(line)) return REFUSE_LINE(r, "编码不是 UTF-8，请另存为 UTF-8 文本");
    line.n = bytes_find(line, '#');
    for (size_t at = 0, from = 0; at < line.n && n <= LINE_WORDS_MAX;) {
        const size_t   before = at;
        const uint32_t rune = text_next_rune(line, &at);
        /* Editors also write ideographic spaces and a byte order mark. */
        if (rune <= ' ' || rune == 0x3000 || rune == 0xfeff) from = at;
        else if (from == before) words[n++] = bytes_slice(line, from, at);
        else words[n - 1].n = at - from;
    }
    if (n == 0) return GZ_OK;
    if (n == 4 && bytes_eq(words[0], BYTES_LIT("放假"))) return read_holiday(r, words);
    if (n == 2 && bytes_eq(words[0], BYTES_LIT("上班"))) return read_worked_day(r, words[1]);
    if (n == 4 && bytes_eq(words[0], BYTES_LIT("LPR"))) return read_lpr_quote(r, words);
    return REFUSE_LINE(r, "请写作“放假 首日 末日 节日”“上班 日期”或“LPR 公布日 一年期 五年期以上”");
}

/* Half a notice must not make a year's deadlines look certain. */
static enum gz_err accept_whole_year(struct reference_reader *r, int year)
{
    const int at = year - REFERENCE_YEAR_FIRST;
    r->line = r->years[at].first_line;
    if (r->line == 0 || reference_data_has_year(r->data, year)) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(holidays); i++)
        if ((r->years[at].named >> i & 1) == 0)
            return REFUSE_LINE(r, "%d 年缺少“%s”的假期，请照通知补全或核对年份", year, holidays[i]);
    if (year > reference_data_last_year(r->data) + 1)
        return REFUSE_LINE(r, "缺少 %d 年的安排，请一并填写", year - 1);
    r->data->has_year[at] = true;
    return GZ_OK;
}

/* Keeps 56 bits, so that a sum of versions fits a signed column. */
static uint64_t version_of_table(const void *table, const void *empty, size_t size)
{
    const struct hash h = hash_of(SUITE_INTL, (struct bytes){table, size});
    return memcmp(table, empty, size) == 0 ? 0 : read_be64(h.b) >> 8;
}

enum gz_err reference_data_decode(struct bytes text, struct date today, struct reference_data *out,
                                  struct buf *why)
{
    struct reference_reader r = {out, today, why, .line = 1};
    memset(out, 0, sizeof *out);
    for (struct bytes line; bytes_take_line(&text, &line); r.line++)
        TRY(read_reference_line(&r, line));
    TRY(read_reference_line(&r, text));
    for (int year = REFERENCE_YEAR_FIRST; is_reference_year(year); year++)
        TRY(accept_whole_year(&r, year));
    out->calendar_version = version_of_table(out->days, nothing_added.days, sizeof out->days);
    out->version = out->calendar_version +
                   version_of_table(out->quotes, nothing_added.quotes, sizeof out->quotes);
    return GZ_OK;
}
