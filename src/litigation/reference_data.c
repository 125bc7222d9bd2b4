#include "litigation/reference_data.h"

#include "base/refusal.h"
#include "base/text.h"
#include "core/crypto/hash.h"
#include "litigation/json_value_parsers.h"
#include "litigation/working_day_calendar.h"

enum { DECEMBER = 12, HOLIDAY_DAYS_MAX = 15, LINE_WORDS_MAX = 5, LPR_DAY = 20 };
enum { LPR_PPM_MIN = 5000, LPR_PPM_MAX = 100000 }; /* Other rates are taken for typing errors. */

#define REST_YEAR(year, announced, source) year,
#define REST_DAYS(...)
#define WORKED_DAY(...)
static const int built_in_years[] = {
#include "../../data/legal/rest-days.tbl"
};
#undef REST_YEAR
#undef REST_DAYS
#undef WORKED_DAY

/* The holidays and make-up working days. Dates are ISO texts, which sort chronologically. */
static const struct holiday_or_makeup_workday {
    const char *first_date, *last_date;
    bool        is_working_day;
} built_in_days[] = {
#define REST_YEAR(year, announced, source)
#define REST_DAYS(first, last, name) {first, last, false},
#define WORKED_DAY(day)              {day, day, true},
#include "../../data/legal/rest-days.tbl"
};

#define LPR(year, month, day, one, five) {{year, month, day}, one, five},
#define LPR_KNOWN_UNTIL(...)
static const struct prime_rate_announcement built_in_changes[] = {
#include "../../data/legal/lpr.tbl"
};
// clang-format off
// NOLINTBEGIN(readability-duplicate-include): each inclusion takes other columns of the table.
static const struct reference_data built_in = {
    .quotes_n = COUNT_OF(built_in_changes),
    .quotes = {
#include "../../data/legal/lpr.tbl"
    },
#undef LPR
#undef LPR_KNOWN_UNTIL
#define LPR(...)
#define LPR_KNOWN_UNTIL(...) __VA_ARGS__
    .last_lpr_day = {
#include "../../data/legal/lpr.tbl"
    },
};
// NOLINTEND(readability-duplicate-include)
// clang-format on

static const char *const holidays[] = {"元旦", "春节", "清明", "劳动", "端午", "中秋", "国庆"};

static const struct reference_data *_Atomic installed = &built_in;

void reference_data_install(const struct reference_data *data)
{
    installed = data;
}

const struct reference_data *reference_data_now(void)
{
    return installed;
}

const struct reference_data *reference_data_built_in(void)
{
    return &built_in;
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

bool reference_data_is_working_day(const struct reference_data *data, struct date day)
{
    const enum reference_day added = reference_data_day(data, day);
    if (added != REFERENCE_DAY_USUAL) return added == REFERENCE_DAY_WORKED;
    char text[DATE_TEXT_SIZE];
    (void)date_encode(day, text);
    for (size_t i = 0; i < COUNT_OF(built_in_days); i++)
        if (strcmp(built_in_days[i].first_date, text) <= 0 &&
            strcmp(text, built_in_days[i].last_date) <= 0)
            return built_in_days[i].is_working_day;
    return !date_is_weekend(day);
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

const char *reference_data_holiday_note(struct date last_day)
{
    return last_day.year > reference_data_last_year(installed) ? "（该年度节假日安排尚未公布）"
                                                               : "";
}

/* Keeps 56 bits, so that a sum of versions fits a signed column. */
static uint64_t version_of_table(const void *table, const void *unchanged, size_t size)
{
    const struct hash h = hash_of(SUITE_INTL, (struct bytes){table, size});
    return memcmp(table, unchanged, size) == 0 ? 0 : read_be64(h.b) >> 8;
}

static void set_reference_versions(struct reference_data *data)
{
    data->calendar_version = version_of_table(data->days, built_in.days, sizeof data->days);
    data->version = data->calendar_version +
                    version_of_table(data->quotes, built_in.quotes, sizeof data->quotes);
}

/* --- the quotes in force ---------------------------------------------------------------------- */

static int month_index(struct date day)
{
    return (day.year - REFERENCE_YEAR_FIRST) * DECEMBER + day.month - 1;
}

static struct date eve_of_next_quote(struct date announced)
{
    return date_plus_months((struct date){announced.year, announced.month, LPR_DAY - 1}, 1);
}

bool reference_data_is_built_in_month(struct date day)
{
    return month_index(day) < month_index(built_in.last_lpr_day);
}

/* The last change of the rates in or before this month. */
static struct prime_rate_announcement built_in_quote_of_month(int month)
{
    size_t i = COUNT_OF(built_in_changes) - 1;
    while (i > 0 && month_index(built_in_changes[i].from) > month) i--;
    return built_in_changes[i];
}

/* The LPR is announced on the 20th, or on the next working day. */
static struct date usual_day_of_quote(const struct reference_data *data, int month)
{
    struct date day = {REFERENCE_YEAR_FIRST + month / DECEMBER, month % DECEMBER + 1, LPR_DAY};
    while (!reference_data_is_working_day(data, day) &&
           date_of_days(date_to_days(day) + 1).month == day.month)
        day.day++;
    return day;
}

/* A correction holds for its month only. The next month's built-in rates then apply again. */
static void merge_quotes(struct reference_data *data)
{
    const int end = month_index(data->last_lpr_day);
    for (int month = month_index(built_in.quotes[0].from); month < end; month++) {
        struct prime_rate_announcement q = data->written[month];
        if (q.from.day == 0) q = built_in_quote_of_month(month);
        if (month_index(q.from) != month) {
            if (data->written[month - 1].from.day == 0) continue;
            q.from = usual_day_of_quote(data, month);
        }
        data->quotes[data->quotes_n++] = q;
    }
}

/* --- decoding --------------------------------------------------------------------------------- */

struct reference_reader {
    struct reference_data *data;
    struct date            today;
    struct buf            *why;
    bool                   is_stored;
    int                    line;
    bool                   has_quote[REFERENCE_MONTHS]; /* of the built-in months */
    struct {
        int      first_line;
        unsigned named; /* a bit for each of `holidays` */
    } years[REFERENCE_YEARS];
};
#define REFUSE_LINE(r, format, ...)                                                                \
    refusef((r)->why, GZ_MALFORMED, "第 %d 行：" format, (r)->line __VA_OPT__(, ) __VA_ARGS__)

/* An earlier release accepted such lines, and an upgrade of the built-in tables can outdate one. */
static enum gz_err refuse_line_without_effect(struct reference_reader *r, const char *cause)
{
    if (!r->is_stored) return REFUSE_LINE(r, "%s", cause);
    if (r->data->ignored_line == 0) r->data->ignored_line = r->line;
    return GZ_OK;
}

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
    if (!date_is_weekend(day) && !reference_data_has_year(&built_in, day.year))
        return REFUSE_LINE(r, "调休上班日须是周六或周日，请核对");
    if (!date_is_weekend(day) && reference_data_is_working_day(&built_in, day))
        return refuse_line_without_effect(r, "该日本来就是工作日，请核对日期，或删除该行");
    return mark_reference_day(r, day, REFERENCE_DAY_WORKED);
}

static bool decode_lpr_ppm(struct bytes word, int32_t *ppm)
{
    word.n -= bytes_ends(word, BYTES_LIT("%"));
    return input_prime_rate_decode(word, ppm) && *ppm >= LPR_PPM_MIN && *ppm <= LPR_PPM_MAX;
}

/* `words` are the day and the two rates. */
static enum gz_err read_quote_words(struct reference_reader *r, const struct bytes *words,
                                    struct prime_rate_announcement *q)
{
    TRY(read_reference_date(r, words[0], &q->from));
    if (q->from.day < LPR_DAY || date_to_days(q->from) > date_to_days(r->today))
        return REFUSE_LINE(r, "LPR 的公布日不早于当月 20 日，且不晚于今日，请核对");
    if (!decode_lpr_ppm(words[1], &q->one_year) || !decode_lpr_ppm(words[2], &q->five_years) ||
        q->five_years < q->one_year)
        return REFUSE_LINE(r, "利率须是 0.5 至 10 的百分数，一年期在前且不高于五年期以上，请核对");
    return GZ_OK;
}

/* The day matters only in a month that changed a rate. */
static bool agrees_with_built_in_quote(const struct prime_rate_announcement *q)
{
    const struct prime_rate_announcement own = built_in_quote_of_month(month_index(q->from));
    if (own.one_year != q->one_year || own.five_years != q->five_years) return false;
    return month_index(own.from) != month_index(q->from) || own.from.day == q->from.day;
}

/* A built-in quote is replaced only on purpose, so that a slip in a date changes no debt. A line
 * that repeats it is accepted, because each upgrade adds months that operators have loaded. */
enum quote_purpose { QUOTE_ADDS, QUOTE_CORRECTS };
static enum gz_err accept_quote_of_built_in_month(struct reference_reader              *r,
                                                  const struct prime_rate_announcement *q,
                                                  enum quote_purpose                    purpose)
{
    const int month = month_index(q->from);
    if (month < month_index(built_in.quotes[0].from))
        return refuse_line_without_effect(r, "LPR 自 2019 年 8 月起公布，请核对日期");
    if (r->has_quote[month])
        return refuse_line_without_effect(r, "该月的 LPR 已见于前面的行，请只保留一行");
    r->has_quote[month] = true;
    if (purpose == QUOTE_CORRECTS) r->data->written[month] = *q;
    if (purpose == QUOTE_CORRECTS || agrees_with_built_in_quote(q)) return GZ_OK;
    return refuse_line_without_effect(
        r, "与程序自带的该月 LPR 不同，请对照公告核对；程序有误的，在行首加上“更正”和空格");
}

static enum gz_err read_lpr_quote(struct reference_reader *r, const struct bytes *words,
                                  enum quote_purpose purpose)
{
    struct prime_rate_announcement q;
    const struct date              end = r->data->last_lpr_day;
    TRY(read_quote_words(r, words, &q));
    if (reference_data_is_built_in_month(q.from))
        return accept_quote_of_built_in_month(r, &q, purpose);
    if (purpose == QUOTE_CORRECTS)
        return REFUSE_LINE(r, "“更正”只用于程序自带的月份；自行导入的 LPR，请直接修改原来的一行");
    if (month_index(q.from) < month_index(end))
        return REFUSE_LINE(r, "该月的 LPR 已见于前面的行；写错的，请直接修改原来的一行");
    if (month_index(q.from) > month_index(end))
        return REFUSE_LINE(r, "此处应为 %d 年 %d 月的 LPR，请逐月填写，没有变动的也须填写",
                           end.year, end.month);
    r->data->written[month_index(q.from)] = q;
    r->data->last_lpr_day = eve_of_next_quote(q.from);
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
    if (n == 4 && bytes_eq(words[0], BYTES_LIT("LPR")))
        return read_lpr_quote(r, words + 1, QUOTE_ADDS);
    if (n == 5 && bytes_eq(words[0], BYTES_LIT("更正")) && bytes_eq(words[1], BYTES_LIT("LPR")))
        return read_lpr_quote(r, words + 2, QUOTE_CORRECTS);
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

static enum gz_err read_reference_text(struct reference_reader *r, struct bytes text)
{
    memset(r->data, 0, sizeof *r->data);
    r->data->last_lpr_day = built_in.last_lpr_day;
    r->line = 1;
    for (struct bytes line; bytes_take_line(&text, &line); r->line++)
        TRY(read_reference_line(r, line));
    TRY(read_reference_line(r, text));
    for (int year = REFERENCE_YEAR_FIRST; is_reference_year(year); year++)
        TRY(accept_whole_year(r, year));
    merge_quotes(r->data);
    set_reference_versions(r->data);
    return GZ_OK;
}

enum gz_err reference_data_decode(struct bytes text, struct date today, struct reference_data *out,
                                  struct buf *why)
{
    return read_reference_text(&(struct reference_reader){out, today, why, .is_stored = false},
                               text);
}

enum gz_err reference_data_decode_stored(struct bytes text, struct reference_data *out,
                                         struct buf *why)
{
    const struct date any_day = {REFERENCE_YEAR_FIRST + REFERENCE_YEARS, 1, 1};
    return read_reference_text(&(struct reference_reader){out, any_day, why, .is_stored = true},
                               text);
}
