#include "litigation/judged/orders_symbols.h"

#include "base/text.h"
#include "litigation/judged/written_number.h"

constexpr int64_t FEN = RATE_WHOLE / 100;
constexpr exact   VALUE_MAX = (exact)RATE_WHOLE * RATE_WHOLE; /* A larger figure is not read. */
enum { FIRST_YEAR = 1980, LAST_YEAR = 2200 };

struct scanner {
    const struct reading_case *c;
    int                        year; /* of the last date, for a date that leaves it out */
};
struct match {
    uint32_t code;
    int64_t  value;
    size_t   length; /* in characters; 0: no match */
};

static uint32_t fold(uint32_t rune)
{
    static const uint32_t written[] = U"[{〔【]}〕】*・･｡､", folded[] = U"(((())))×··。、";
    if (rune >= U'！' && rune <= U'～') rune -= U'！' - '!';
    for (size_t i = 0; written[i] != 0; i++)
        if (rune == written[i]) return folded[i];
    return rune >= 'a' && rune <= 'z' ? rune - ('a' - 'A') : rune;
}

/* Returns the length of the name at the start of `text`, or 0. */
static size_t match_word(const uint32_t *text, const char *word)
{
    const struct bytes name = bytes_str(word), legal_form = BYTES_LIT("股份有限公司");
    size_t             n = 0;
    if (!text_is_utf8(name)) return 0;
    for (size_t at = 0, from = 0; at < name.n; from = at) {
        const uint32_t rune = fold(text_next_rune(name, &at));
        /* Courts leave the legal form out of a branch's name. */
        const bool     is_left_out = from > 0 && text[n] != rune &&
                                     bytes_starts(bytes_slice(name, from, name.n), legal_form);
        if (is_left_out) at = from + legal_form.n;
        else if (text_says_something(bytes_slice(name, from, at)) && text[n++] != rune) return 0;
    }
    return n;
}

/* The longest name wins. Its value is its index, or -1 if two parties have that name. */
static struct match match_name(const uint32_t *text, const char *const *names, size_t n)
{
    struct match best = {0};
    for (size_t i = 0; i < n; i++) {
        const size_t length = match_word(text, names[i]);
        if (length == best.length) best.value = -1;
        if (length > best.length) best = (struct match){0, (int64_t)i, length};
    }
    return best;
}

/* An appeal court calls a party by its role in either instance. */
static size_t match_role(const uint32_t *text, const char *first_role)
{
    const size_t on_appeal = match_word(text, "上诉人") + match_word(text, "被上诉人");
    const size_t earlier = match_word(text, "原审"), role = match_word(text + earlier, first_role);
    return role > 0 ? earlier + role : on_appeal;
}

static struct match match_plaintiff(const struct scanner *s, const uint32_t *text)
{
    const size_t role = match_role(text, "原告");
    const size_t name = match_name(text + role, s->c->plaintiffs, s->c->plaintiffs_n).length;
    return (struct match){SYMBOL_PLAINTIFF, 0, name > 0 ? role + name : match_word(text, "原告")};
}

static struct match match_named_defendant(const struct scanner *s, const uint32_t *text)
{
    const size_t       role = match_role(text, "被告");
    const struct match name = match_name(text + role, s->c->defendants, s->c->defendants_n);
    if (name.length == 0 || name.value < 0 || s->c->defendants_n > READING_DEFENDANTS_MAX)
        return (struct match){0};
    return (struct match){SYMBOL_DEFENDANTS, INT64_C(1) << name.value, role + name.length};
}

/* 被告 alone, 各被告 and 三被告 are all defendants only if their number shows it. */
static struct match match_unnamed_defendants(const struct scanner *s, const uint32_t *text)
{
    const struct written_number count = written_number_read(text);
    const size_t                n = s->c->defendants_n, each = match_word(text, "各");
    const size_t                role = match_word(text + count.length + each, "被告");
    if (role == 0) return (struct match){0};
    const bool is_all = count.length > 0 ? count.value == (exact)n * RATE_WHOLE : each || n == 1;
    const bool is_known = is_all && n <= READING_DEFENDANTS_MAX;
    return (struct match){SYMBOL_DEFENDANTS, is_known ? (INT64_C(1) << n) - 1 : 0,
                          count.length + each + role};
}

static struct match match_defendants(const struct scanner *s, const uint32_t *text)
{
    struct match list = match_named_defendant(s, text);
    if (list.length == 0) return match_unnamed_defendants(s, text);
    for (;;) {
        const uint32_t link = text[list.length];
        if (link != U'、' && link != U'和' && link != U'与' && link != U'及') return list;
        const struct match next = match_named_defendant(s, text + list.length + 1);
        /* Brackets after a name concern that defendant alone. */
        if (next.length == 0 || match_word(text + list.length + 1 + next.length, "(在"))
            return list;
        list.value |= next.value;
        list.length += 1 + next.length;
    }
}

static struct match match_collateral(const struct scanner *s, const uint32_t *text)
{
    struct match best = {0};
    bool         is_ambiguous = false;
    for (size_t i = 0; i < s->c->collateral_n; i++) {
        const size_t length = match_word(text, s->c->collateral[i].name);
        if (length >= best.length) is_ambiguous = length == best.length;
        if (length > best.length) best = (struct match){SYMBOL_COLLATERAL, (int64_t)i, length};
    }
    return is_ambiguous ? (struct match){0} : best;
}

/* Takes a number with its unit, such as 12月. Returns 0 and takes nothing if there is none. */
static int take_date_part(const uint32_t **text, uint32_t unit)
{
    const struct written_number number = written_number_read(*text);
    if (number.length == 0 || number.unit != NUMBER_PLAIN || (*text)[number.length] != unit ||
        number.value % RATE_WHOLE != 0 || number.value > (exact)LAST_YEAR * RATE_WHOLE)
        return 0;
    *text += number.length + 1;
    return (int)(number.value / RATE_WHOLE);
}

static struct match match_date(struct scanner *s, const uint32_t *text)
{
    const uint32_t   *at = text + match_word(text, "同年");
    const int         year = take_date_part(&at, U'年'), month = take_date_part(&at, U'月');
    const struct date date = {year != 0 ? year : s->year, month, take_date_part(&at, U'日')};
    if (date.year < FIRST_YEAR || !date_is_real(date)) return (struct match){0};
    s->year = date.year;
    return (struct match){SYMBOL_DATE, date_to_days(date), (size_t)(at - text)};
}

/* A plain number has the code 0. */
static struct match match_figure(const uint32_t *text)
{
    const size_t                currency = match_word(text, "人民币");
    const struct written_number number = written_number_read(text + currency);
    if (number.value > VALUE_MAX) return (struct match){0};
    if (number.unit == NUMBER_AMOUNT && number.value % FEN == 0)
        return (struct match){SYMBOL_MONEY, (int64_t)(number.value / FEN),
                              currency + number.length};
    if (currency > 0 || number.unit == NUMBER_AMOUNT) return (struct match){0};
    if (number.unit == NUMBER_PLAIN)
        return (struct match){0, (int64_t)(number.value / PPM), number.length};
    if (number.value > 10 * RATE_WHOLE) return (struct match){0};
    return (struct match){SYMBOL_RATE, (int64_t)number.value, number.length};
}

static struct match match_symbol(struct scanner *s, const uint32_t *text)
{
    const struct match matches[] = {match_figure(text), match_date(s, text),
                                    match_plaintiff(s, text), match_defendants(s, text),
                                    match_collateral(s, text)};
    struct match       best = {0};
    for (size_t i = 0; i < COUNT_OF(matches); i++)
        if (matches[i].length > best.length) best = matches[i];
    return best;
}

struct orders_symbols orders_symbols_make(struct bytes orders, const struct reading_case *c,
                                          struct memory_pool *pool)
{
    uint32_t             *runes = pool_alloc(pool, (orders.n + 1) * sizeof *runes);
    size_t               *offsets = pool_alloc(pool, (orders.n + 1) * sizeof *offsets), n = 0;
    struct orders_symbols out = {pool_alloc(pool, (orders.n + 1) * sizeof *out.all), 0};
    struct scanner        s = {c, 0};
    if (runes == NULL || offsets == NULL || out.all == NULL) return out;
    for (size_t at = 0; at < orders.n; offsets[++n] = at)
        runes[n] = fold(text_next_rune(orders, &at));
    for (size_t at = 0; at < n;) {
        const struct match m = match_symbol(&s, runes + at);
        const size_t       end = at + (m.length == 0 ? 1 : m.length), first = out.n;
        if (m.code != 0)
            out.all[out.n++] =
                (struct orders_symbol){m.code, m.value, .span = {offsets[at], offsets[end]}};
        for (; m.code == 0 && at < end; at++)
            out.all[out.n++] =
                (struct orders_symbol){runes[at], .span = {offsets[at], offsets[at + 1]}};
        out.all[first].value = m.value;
        out.all[first].number_length = m.code == 0 ? m.length : 0;
        at = end;
    }
    return out;
}
