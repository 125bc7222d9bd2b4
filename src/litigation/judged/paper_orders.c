#include "litigation/judged/paper_orders.h"

#include "base/text.h"
#include "litigation/judged/orders_symbols.h"

#define PHRASES(...) ((const char *const[]){__VA_ARGS__, NULL})
#define NOT_FOUND    SIZE_MAX
enum {
    MARGIN_LINES = 3,     /* Heads and page numbers stand within so many lines of a page's edge. */
    TITLE_LINES = 5,      /* A head can repeat one of the first lines, such as the case number. */
    NEARBY_PAGES = 2,     /* Left and right pages can have different heads. */
    LEAD_IN_REST = 60,    /* The most bytes between a 调解书's lead-in and its colon. */
    SIGNATURE_LINES = 10, /* Assessors and a page break may stand between judge and date. */
};
enum page_edge { PAGE_TOP, PAGE_BOTTOM };

struct page_lines {
    struct bytes *all;
    size_t        n;
};
struct paper_pages {
    struct page_lines *all;
    size_t             n;
};
/* The paper's lines, joined. `ends_line` is indexed by the offset after a line's last byte. */
struct paper_body {
    struct bytes text;
    bool        *ends_line;
};

/* Returns the length of the phrase that stands at this offset, or 0. */
static size_t phrase_at(struct bytes text, size_t at, const char *const *phrases)
{
    for (; at < text.n && *phrases != NULL; phrases++)
        if (text.p[at] == (uint8_t)**phrases &&
            bytes_starts(bytes_slice(text, at, text.n), bytes_str(*phrases)))
            return strlen(*phrases);
    return 0;
}

static size_t find_last_phrase(struct bytes text, size_t from, const char *const *phrases)
{
    for (size_t at = text.n; at-- > from;)
        if (phrase_at(text, at, phrases) > 0) return at;
    return NOT_FOUND;
}

static bool has_phrase(struct bytes text, const char *const *phrases)
{
    return find_last_phrase(text, 0, phrases) != NOT_FOUND;
}

/* --- page numbers and running heads ----------------------------------------------------------- */

/* Drops white space and empty lines, and makes digits half-width. */
static struct paper_pages split_into_lines(struct bytes text, struct memory_pool *pool)
{
    struct paper_pages pages = {0};
    struct page_lines  page = {0};
    uint8_t           *kept = pool_alloc(pool, text.n + 4);
    size_t             n = 0;
    for (size_t at = 0; kept != NULL && at < text.n;) {
        uint32_t rune = text_next_rune(text, &at);
        if (rune >= U'０' && rune <= U'９') rune -= U'０' - '0';
        const size_t size = text_put_rune(rune, kept + n);
        if (text_says_something((struct bytes){kept + n, size})) n += size;
        const bool ends_page = rune == '\f' || at == text.n;
        if (rune != '\n' && !ends_page) continue;
        const struct bytes line = {kept, n};
        if (n > 0) POOL_APPEND(pool, page, &line);
        kept += n;
        n = 0;
        if (!ends_page) continue;
        POOL_APPEND(pool, pages, &page);
        page = (struct page_lines){0};
    }
    return pages;
}

static struct bytes line_from_edge(struct page_lines page, enum page_edge edge, size_t depth)
{
    if (depth >= page.n) return (struct bytes){0};
    return page.all[edge == PAGE_TOP ? depth : page.n - 1 - depth];
}

static size_t skip_digits(struct bytes text, size_t at)
{
    while (at < text.n && text.p[at] >= '0' && text.p[at] <= '9') at++;
    return at;
}

/* Accepts "—3—", "第3页，共5页" and "3/5". Bare digits could be part of an amount, so they must be
 * the page's number, or one less after a cover. */
static bool is_page_number(struct bytes line, size_t number)
{
    const char *const *marks = PHRASES("-", "－", "—", "–", "―", "─", "·", "页", "/", "／");
    const char *const *fillers = PHRASES("第", "共", ",", "，", "(", ")", "（", "）", "一", "二",
                                         "三", "四", "五", "六", "七", "八", "九", "十");
    uint64_t           bare = 0;
    if (text_to_u64(line, number, &bare) == GZ_OK) return bare > 0 && bare + 1 >= number;
    for (size_t at = 0, size = 0; (at = skip_digits(line, at)) < line.n; at += size) {
        size = phrase_at(line, at, marks) + phrase_at(line, at, fillers);
        if (size == 0) return false;
    }
    return has_phrase(line, marks);
}

/* A head can contain the page's number, so the digits may differ. */
static bool is_same_head(struct bytes a, struct bytes b)
{
    size_t i = skip_digits(a, 0), k = skip_digits(b, 0);
    if (i == a.n) return false;
    while (i < a.n && k < b.n && a.p[i] == b.p[k]) {
        i = skip_digits(a, i + 1);
        k = skip_digits(b, k + 1);
    }
    return i == a.n && k == b.n;
}

/* A running head is repeated at its place on a nearby page. Orders repeat their words too, so a
 * line that reads like part of one must stand unchanged on all nearby pages, and on two at least.
 */
static bool is_running_head(struct paper_pages pages, size_t index, enum page_edge edge,
                            size_t depth)
{
    const struct bytes line = line_from_edge(pages.all[index], edge, depth);
    const bool         is_prose =
        has_phrase(line, PHRASES("。", "；", "、", "元", "%", "原告", "被告", "之日"));
    size_t nearby = 0, repeats = 0;
    for (size_t i = index < NEARBY_PAGES ? 0 : index - NEARBY_PAGES;
         i < pages.n && i <= index + NEARBY_PAGES; i++) {
        const struct bytes other = line_from_edge(pages.all[i], edge, depth);
        if (i == index) continue;
        nearby++;
        repeats += is_prose ? bytes_eq(line, other) : is_same_head(line, other);
    }
    for (size_t i = 0; index > 0 && !is_prose && i < TITLE_LINES; i++)
        repeats += bytes_eq(line, line_from_edge(pages.all[0], PAGE_TOP, i));
    return is_prose ? repeats == nearby && repeats >= 2 : repeats > 0;
}

static size_t count_margin_lines(struct paper_pages pages, size_t index, enum page_edge edge,
                                 bool *is_numbered)
{
    size_t depth = 0;
    for (; depth < MARGIN_LINES && depth < pages.all[index].n; depth++) {
        if (!*is_numbered &&
            is_page_number(line_from_edge(pages.all[index], edge, depth), index + 1))
            *is_numbered = true;
        else if (!is_running_head(pages, index, edge, depth)) break;
    }
    return depth;
}

static struct paper_body join_body_lines(struct bytes text, struct memory_pool *pool)
{
    const struct paper_pages pages = split_into_lines(text, pool);
    uint8_t                 *joined = pool_alloc(pool, text.n + 1);
    struct paper_body        body = {{joined, 0}, pool_alloc(pool, text.n + 1)};
    for (size_t i = 0; joined != NULL && body.ends_line != NULL && i < pages.n; i++) {
        const struct page_lines page = pages.all[i];
        bool                    is_numbered = false;
        const size_t end = page.n - count_margin_lines(pages, i, PAGE_BOTTOM, &is_numbered);
        for (size_t k = count_margin_lines(pages, i, PAGE_TOP, &is_numbered); k < end; k++) {
            memcpy(joined + body.text.n, page.all[k].p, page.all[k].n);
            body.text.n += page.all[k].n;
            body.ends_line[body.text.n] = true;
        }
    }
    return body;
}

/* --- where the orders begin and end ----------------------------------------------------------- */

static size_t skip_to_colon(struct bytes text, size_t from, size_t max)
{
    for (size_t at = from; at <= from + max && phrase_at(text, at, PHRASES("。", "；", "、")) == 0;
         at++) {
        const size_t colon = phrase_at(text, at, PHRASES("：", ":"));
        if (colon > 0) return at + colon;
    }
    return from;
}

/* A lead-in within a paragraph may quote another decision. The first one that ends its line counts,
 * so that a later copy of the draft's orders cannot stand in for the judge's own. */
static size_t find_first_order(struct paper_body body, const char *const *lead_ins, size_t rest)
{
    size_t start = NOT_FOUND;
    for (size_t at = 0; at < body.text.n; at++) {
        const size_t size = phrase_at(body.text, at, lead_ins);
        if (size == 0) continue;
        start = skip_to_colon(body.text, at + size, rest);
        if (body.ends_line[start]) break;
    }
    return start;
}

static size_t find_signatures(struct paper_body body, size_t at)
{
    while (at < body.text.n &&
           !(body.ends_line[at] && phrase_at(body.text, at, PHRASES("审判长", "审判员")) > 0))
        at++;
    return at;
}

/* Courts add a standard warning about enforcement after the fee. */
static bool is_enforcement_notice(struct bytes paragraph)
{
    return has_phrase(paragraph, PHRASES("失信", "高消费", "执行通知", "申请执行的期")) &&
           !has_phrase(paragraph, PHRASES("元", "驳回", "不承担", "延期", "被告"));
}

static size_t drop_final_notices(struct paper_body body, size_t start, size_t end)
{
    for (size_t at = end; at-- > start;) {
        if (!body.ends_line[at] || !bytes_ends(bytes_slice(body.text, 0, at), BYTES_LIT("。")))
            continue;
        if (!is_enforcement_notice(bytes_slice(body.text, at, end))) break;
        end = at;
    }
    return end;
}

/* Whether a sentence below the closing formula reads like an order. */
static bool has_stray_order(struct bytes closing)
{
    for (size_t from = 0, at = 0; at < closing.n; at++) {
        if (phrase_at(closing, at, PHRASES("。")) == 0) continue;
        const struct bytes sentence = bytes_slice(closing, from, at);
        if (has_phrase(sentence, PHRASES("元", "驳回", "不承担", "延期")) &&
            !has_phrase(sentence, PHRASES("上诉")))
            return true;
        from = at;
    }
    return false;
}

static size_t find_last_order_end(struct paper_body body, size_t start)
{
    const struct bytes text = bytes_slice(body.text, 0, find_signatures(body, start));
    const size_t       closing = find_last_phrase(
        text, start, PHRASES("如不服", "如果不服", "本判决为终审", "本调解书经", "本调解协议经"));
    const bool is_signed = text.n < body.text.n;
    if (closing == NOT_FOUND || (is_signed && has_stray_order(bytes_slice(text, closing, text.n))))
        return text.n;
    return drop_final_notices(body, start, closing);
}

static struct bytes find_orders(struct bytes pages, const char *const *lead_ins, size_t rest,
                                struct memory_pool *pool)
{
    pages.n = text_utf8_front(pages);
    const struct paper_body body = join_body_lines(pages, pool);
    const size_t            start = find_first_order(body, lead_ins, rest);
    if (start == NOT_FOUND) return (struct bytes){0};
    return bytes_slice(body.text, start, find_last_order_end(body, start));
}

struct bytes paper_orders_find(struct bytes pages, enum decision_document_kind kind,
                               struct memory_pool *pool)
{
    if (kind != DECIDED_BY_SETTLEMENT)
        return find_orders(pages, PHRASES("判决如下", "如下判决"), 0, pool);
    return find_orders(pages,
                       PHRASES("如下协议", "如下调解协议", "如下和解协议", "以下协议", "协议如下"),
                       LEAD_IN_REST, pool);
}

struct bytes paper_orders_of_ruling(struct bytes pages, struct memory_pool *pool)
{
    return find_orders(pages, PHRASES("裁定如下"), 0, pool);
}

/* --- the paper's own date --------------------------------------------------------------------- */

/* Returns 0 unless the line is only a date, perhaps with a note such as （院印）. */
static int32_t day_of_line(struct bytes line, struct memory_pool *pool)
{
    const struct orders_symbols symbols =
        orders_symbols_make(line, &(struct reading_case){0}, pool);
    const bool is_date = symbols.n > 0 && orders_symbols_match(symbols, U"t[(*)|]") == symbols.n;
    return is_date ? (int32_t)symbols.all->value : 0;
}

int32_t paper_orders_signed_on(struct bytes pages, struct memory_pool *pool)
{
    pages.n = text_utf8_front(pages);
    const struct paper_pages all = split_into_lines(pages, pool);
    size_t                   lines_left = 0;
    POOL_EACH(page, all)
        POOL_EACH(line, *page) {
            if (phrase_at(*line, 0, PHRASES("审判长", "审判员", "代理审判员")) > 0)
                lines_left = SIGNATURE_LINES;
            if (lines_left == 0) continue;
            lines_left--;
            const int32_t day = day_of_line(*line, pool);
            if (day != 0) return day;
        }
    return 0;
}
