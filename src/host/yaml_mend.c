#include "host/yaml_mend.h"

#include <stdlib.h>

#include "base/heap_cleanup.h"

enum { COLUMNS_MAX = 64, LINES_MAX = 65536 };

static const char page_blank[] = "此处有网页专用的空格：请改成英文的空格",
                  wide_blank[] = "此处有全角空格：请改成英文的空格";

/* Characters that a Chinese input method produces, each with its ASCII replacement and a hint for
 * the user. */
static const struct chinese_punctuation {
    const char     *typed, *ascii;
    /* The least aggressive repair level at which this character is replaced inside YAML's { } and [
     * ]. */
    enum yaml_marks min_repair_level;
    const char     *hint;
} typed_marks[] = {
    {":\u00a0", ": ", YAML_MARKS_COLONS, page_blank},
    {":　", ": ", YAML_MARKS_COLONS, wide_blank},
    {",\u00a0", ", ", YAML_MARKS_COLONS, page_blank},
    {",　", ", ", YAML_MARKS_COLONS, wide_blank},
    {"：", ": ", YAML_MARKS_COLONS, "冒号是全角的“：”：请改成英文的“:”，后面空一格"},
    {"，", ", ", YAML_MARKS_COMMAS, "逗号是全角的“，”：请改成英文的“,”"},
    {"、", ", ", YAML_MARKS_COMMAS, "各项之间用了顿号“、”：请改成英文的“,”"},
    {"｛", "{", YAML_MARKS_ALL, "括号是全角的“｛”：请改成英文的“{”"},
    {"｝", "}", YAML_MARKS_ALL, "括号是全角的“｝”：请改成英文的“}”"},
    {"［", "[", YAML_MARKS_ALL, "括号是全角的“［”：请改成英文的“[”"},
    {"］", "]", YAML_MARKS_ALL, "括号是全角的“］”：请改成英文的“]”"},
    {"【", "[", YAML_MARKS_ALL, "括号是中文的“【”：请改成英文的“[”"},
    {"】", "]", YAML_MARKS_ALL, "括号是中文的“】”：请改成英文的“]”"},
    {"“", "'", YAML_MARKS_ALL, "引号是中文的““”：请改成英文的单引号"},
    {"”", "'", YAML_MARKS_ALL, "引号是中文的“””：请改成英文的单引号"},
    {"‘", "'", YAML_MARKS_ALL, "引号是中文的“‘”：请改成英文的单引号"},
    {"’", "'", YAML_MARKS_ALL, "引号是中文的“’”：请改成英文的单引号"},
    {"－", "-", YAML_MARKS_N, "短横是全角的“－”：请改成英文的“-”，后面空一格"},
    {"＃", "#", YAML_MARKS_N, "井号是全角的“＃”：请改成英文的“#”"},
    {"```", "#", YAML_MARKS_N, "该行是说明文档的排版标记，不是配置内容：请删去"},
    {"　", " ", YAML_MARKS_N, wide_blank},
    {"\t", " ", YAML_MARKS_N, "该行用 Tab 缩进：请改用空格"},
    {":", ": ", YAML_MARKS_N, "冒号后面须空一格"},
};

static const struct chinese_punctuation *find_chinese_punctuation(struct bytes at)
{
    for (size_t i = 0; i < COUNT_OF(typed_marks); i++)
        if (bytes_starts(at, bytes_str(typed_marks[i].typed))) return &typed_marks[i];
    return NULL;
}

/* Returns the byte length of the space, tab or Unicode space that `at` starts with, or 0 if there
 * is none. *width gets its width in columns. */
static size_t whitespace_byte_length(struct bytes at, unsigned *width)
{
    static const struct {
        const char *blank;
        unsigned    width;
    } blanks[] = {{" ", 1}, {"\t", 1}, {"\u00a0", 1}, {"\u3000", 2}, {"\u2002", 1}, {"\u2003", 2}};
    for (size_t i = 0; i < COUNT_OF(blanks); i++)
        if (bytes_starts(at, bytes_str(blanks[i].blank))) {
            *width = blanks[i].width;
            return strlen(blanks[i].blank);
        }
    return 0;
}

static bool is_line_end_or_whitespace_at(struct bytes line, size_t at)
{
    unsigned width;
    return at >= line.n || whitespace_byte_length(bytes_slice(line, at, line.n), &width) > 0;
}

/* --- tracking open brackets, quotes and block scalars ----------------------------------------- */

struct yaml_value_scanner {
    unsigned bracket_depth; /* The nesting depth of brackets. */
    uint8_t  quote;         /* The open quote, ' or ", or 0. */
    uint8_t  last_byte;     /* The last non-space byte. 0 at the start of a value. */
    bool     is_block_scalar;
    /* The column of the last YAML key. Lines that are indented further belong to its multi-line
     * text. */
    unsigned key_column;
};

/* Scans one byte of a value. Returns false if a comment starts there. */
static bool scan_yaml_value_byte(struct yaml_value_scanner *s, struct bytes line, size_t *i)
{
    const uint8_t c = line.p[*i];
    const bool    begins =
        s->last_byte == 0 || (s->bracket_depth > 0 && strchr("[{,:", s->last_byte) != NULL);
    if (s->quote != 0) {
        const bool is_doubled =
            c == '\'' && s->quote == c && *i + 1 < line.n && line.p[*i + 1] == c;
        if (is_doubled || (s->quote == '"' && c == '\\')) ++*i;
        else if (c == s->quote) s->quote = 0;
    } else if (c == '#' && (*i == 0 || line.p[*i - 1] == ' ')) {
        return false;
    } else if (begins && (c == '\'' || c == '"')) {
        s->quote = c;
    } else if ((c == '[' || c == '{') && (begins || s->bracket_depth > 0)) {
        s->bracket_depth++;
    } else if ((c == ']' || c == '}') && s->bracket_depth > 0) {
        s->bracket_depth--;
    }
    if (c != ' ' && c != '\t') s->last_byte = c;
    return true;
}

static void scan_yaml_value(struct yaml_value_scanner *s, struct bytes line, size_t from)
{
    if (from < line.n && s->bracket_depth == 0 && s->quote == 0) {
        s->is_block_scalar = line.p[from] == '|' || line.p[from] == '>';
        s->last_byte = 0;
    }
    for (size_t i = from; i < line.n && !s->is_block_scalar && scan_yaml_value_byte(s, line, &i);
         i++)
        continue;
}

/* --- parsing a YAML line ---------------------------------------------------------------------- */

enum yaml_line_kind { LINE_OTHER, LINE_MAP_ENTRY, LINE_MISTYPED_MAP_ENTRY };

struct yaml_source_line {
    struct bytes        text; /* The line's text, without the line ending. */
    enum yaml_line_kind kind;
    /* The columns of the content and of the first dash (COLUMNS_MAX if there is no dash). */
    unsigned            column, dash_column;
    size_t              indent_length; /* The length in bytes of the leading spaces and dashes. */
    size_t              colon, colon_n;
    bool                has_blanks, has_tab, is_confirmed_entry;

    struct yaml_widths widths;
};

/* Returns the byte length of the whitespace character that `at` starts with, and sets *width to its
 * columns. Tabs and full-width spaces get the widths that are configured for the line. */
static size_t indent_whitespace_length(const struct yaml_source_line *l, struct bytes at,
                                       unsigned *width)
{
    const size_t n = whitespace_byte_length(at, width);
    if (n > 0 && *at.p == '\t') *width = l->widths.tab;
    if (*width == 2 && n > 1) *width = l->widths.blank;
    return n;
}

/* Reads a line's prefix: the indentation and any list dashes. */
static void parse_indent_and_list_dashes(struct yaml_source_line *l)
{
    const struct bytes wide = BYTES_LIT("－");
    l->dash_column = COLUMNS_MAX;
    for (size_t n = 0; l->indent_length < l->text.n; l->indent_length += n) {
        const struct bytes rest = bytes_slice(l->text, l->indent_length, l->text.n);
        unsigned           width = 1;
        n = indent_whitespace_length(l, rest, &width);
        if (n > 0 && l->dash_column == COLUMNS_MAX) {
            l->has_tab |= *rest.p == '\t';
            l->has_blanks |= *rest.p != '\t';
        }
        if (n == 0) {
            n = *rest.p == '-' ? 1 : bytes_starts(rest, wide) ? wide.n : 0;
            if (n == 0 || !is_line_end_or_whitespace_at(rest, n)) return;
            if (l->dash_column == COLUMNS_MAX) l->dash_column = l->column;
        }
        l->column += width;
    }
}

static size_t skip_quoted_string(struct bytes line, size_t at)
{
    const uint8_t quote = line.p[at];
    if (quote != '\'' && quote != '"') return at;
    const size_t n = bytes_find(bytes_slice(line, at + 1, line.n), quote);
    return at + n + 2 < line.n ? at + n + 2 : line.n;
}

/* Finds the colon between a YAML line's key and value. If the line has no proper ": ", a full-width
 * colon or a colon without a space is noted as a possible typo. Lines that look like a sentence or
 * a URL are not treated as typos. */
static void find_key_colon(struct yaml_source_line *l)
{
    static const char *const ends[] = {"。", "，", "、", "；", "！", "？", "“"};
    const struct bytes       line = l->text;
    size_t                   like = 0, like_n = 0;
    bool                     is_key = true, has_letter = false;
    for (size_t i = skip_quoted_string(line, l->indent_length); i < line.n; i++) {
        const struct bytes rest = bytes_slice(line, i, line.n);
        if (*rest.p == '#' && i > 0 && is_line_end_or_whitespace_at(line, i - 1)) break;
        if (*rest.p == ':' && is_line_end_or_whitespace_at(line, i + 1)) {
            l->kind = LINE_MAP_ENTRY;
            l->colon = i;
            l->colon_n = 1;
            return;
        }
        for (size_t k = 0; k < COUNT_OF(ends); k++)
            if (bytes_starts(rest, bytes_str(ends[k]))) is_key = false;
        const size_t n = bytes_starts(rest, BYTES_LIT("：")) ? 3 : *rest.p == ':' ? 1 : 0;
        if (n == 1 && (rest.n < 2 || rest.p[1] == '/' || !has_letter)) is_key = false;
        if (n > 0 && is_key && like_n == 0 && i > l->indent_length) {
            like = i;
            like_n = n;
        }
        has_letter |= *rest.p > '9';
    }
    if (like_n == 0) return;
    l->kind = LINE_MISTYPED_MAP_ENTRY;
    l->colon = like;
    l->colon_n = like_n;
}

static struct yaml_source_line parse_yaml_source_line(struct bytes text, struct yaml_widths widths,
                                                      struct yaml_value_scanner *s)
{
    struct yaml_source_line l = {.text = text, .dash_column = COLUMNS_MAX, .widths = widths};
    const bool              is_inside = s->bracket_depth > 0 || s->quote != 0;
    if (text.n > 0 && text.p[text.n - 1] == '\r') l.text.n--;
    if (!is_inside) parse_indent_and_list_dashes(&l);
    if (s->is_block_scalar && (l.indent_length == l.text.n || l.column > s->key_column)) return l;
    s->is_block_scalar = false;
    if (is_inside) scan_yaml_value(s, l.text, 0);
    if (is_inside || l.indent_length == l.text.n ||
        strchr("#[{&*!%", l.text.p[l.indent_length]) != NULL)
        return l;
    find_key_colon(&l);
    s->key_column = l.dash_column < l.column ? l.dash_column : l.column;
    size_t value = l.colon + l.colon_n;
    while (value < l.text.n && l.text.p[value] == ' ') value++;
    if (l.kind != LINE_OTHER) scan_yaml_value(s, l.text, value);
    return l;
}

/* --- classifying a line by its neighbouring lines --------------------------------------------- */

/* Remembers, for each indentation level, whether the most recently scanned YAML line and list item
 * looked like "key: value". It is used to judge a doubtful line by its siblings. */
struct last_yaml_line_kinds_by_indent {
    enum yaml_line_kind members[COLUMNS_MAX], items[COLUMNS_MAX];
};

static void forget_lines_at_deeper_indents(struct last_yaml_line_kinds_by_indent *siblings,
                                           unsigned                               from_column)
{
    for (unsigned i = from_column; i < COLUMNS_MAX; i++)
        siblings->members[i] = siblings->items[i] = LINE_OTHER;
}

/* Decides from the neighbouring lines whether a line with a mistyped colon was meant as a YAML
 * "key: value" entry. A line at the top level always counts as such an entry. */
static void confirm_key_value_line_by_sibling_lines(struct last_yaml_line_kinds_by_indent *siblings,
                                                    struct yaml_source_line *l, bool is_upwards)
{
    const bool     is_item = l->dash_column < COLUMNS_MAX;
    const unsigned column = l->column;
    if (l->indent_length == l->text.n || column >= COLUMNS_MAX) return;
    if (is_item && !is_upwards) forget_lines_at_deeper_indents(siblings, l->dash_column + 1);
    else forget_lines_at_deeper_indents(siblings, column + 1);
    if (l->kind == LINE_MISTYPED_MAP_ENTRY)
        l->is_confirmed_entry |= siblings->members[column] != LINE_OTHER ||
                                 (column == 0 && !is_item) ||
                                 (is_item && siblings->items[l->dash_column] == LINE_MAP_ENTRY);
    siblings->members[column] = l->kind;
    if (!is_item) return;
    if (is_upwards) forget_lines_at_deeper_indents(siblings, l->dash_column + 1);
    siblings->items[l->dash_column] = l->kind;
}

static void mark_mistyped_key_value_lines_for_repair(struct yaml_source_line *lines, size_t n)
{
    struct last_yaml_line_kinds_by_indent down = {0}, up = {0};
    for (size_t i = 0; i < n; i++) confirm_key_value_line_by_sibling_lines(&down, &lines[i], false);
    for (size_t i = n; i-- > 0;) confirm_key_value_line_by_sibling_lines(&up, &lines[i], true);
}

/* --- repairing a YAML line's indentation and colon -------------------------------------------- */

static enum gz_err append_repaired_indent(const struct yaml_source_line *l, struct buf *out)
{
    for (size_t i = 0, n; i < l->indent_length; i += n) {
        const struct bytes rest = bytes_slice(l->text, i, l->indent_length);
        unsigned           width = 0;
        n = indent_whitespace_length(l, rest, &width);
        if (n == 0) TRY(buf_add_byte(out, '-'));
        if (n == 0) n = *rest.p == '-' ? 1 : strlen("－");
        for (unsigned k = 0; k < width; k++) TRY(buf_add_byte(out, ' '));
    }
    return GZ_OK;
}

static enum gz_err append_repaired_yaml_line(const struct yaml_source_line *l, struct buf *out)
{
    static const char *const comments[] = {"＃", "```"};
    const struct bytes       content = bytes_slice(l->text, l->indent_length, l->text.n);
    const bool               is_member = l->kind == LINE_MAP_ENTRY || l->is_confirmed_entry;
    for (size_t i = 0; i < COUNT_OF(comments); i++)
        if (bytes_starts(content, bytes_str(comments[i]))) {
            TRY(buf_add_byte(out, '#'));
            return buf_add(out, bytes_slice(content, strlen(comments[i]), content.n));
        }
    if (!is_member) return buf_add(out, l->text);
    TRY(append_repaired_indent(l, out));
    TRY(buf_add(out, bytes_slice(l->text, l->indent_length, l->colon)));
    size_t   value = l->colon + l->colon_n, n;
    unsigned width = 0;
    while ((n = whitespace_byte_length(bytes_slice(l->text, value, l->text.n), &width)) > 0)
        value += n;
    TRY(buf_add_byte(out, ':'));
    if (value == l->text.n) return GZ_OK;
    /* Keeps the original spacing after the colon if it was already valid. */
    const struct bytes between = bytes_slice(l->text, l->colon + l->colon_n, value);
    const bool         is_right = between.n > 0 && bytes_find(between, ' ') == 0 &&
                                  memchr(between.p, 0xc2, between.n) == NULL &&
                                  memchr(between.p, 0xe3, between.n) == NULL;
    TRY(buf_add(out, is_right ? between : BYTES_LIT(" ")));
    return buf_add(out, bytes_slice(l->text, value, l->text.n));
}

static size_t count_source_lines(struct bytes text)
{
    size_t n = 1;
    for (size_t i = 0; i < text.n; i++) n += text.p[i] == '\n';
    return n;
}

enum gz_err yaml_mend_lines(struct bytes text, struct yaml_widths widths, struct buf *out,
                            bool *is_mixed)
{
    const size_t              n = count_source_lines(text);
    struct yaml_value_scanner s = {0};
    bool                      has_blanks = false, has_tabs = false;
    *is_mixed = false;
    if (n > LINES_MAX) return buf_add(out, text);
    DEFER(free_pointer_at) struct yaml_source_line *lines = calloc(n, sizeof *lines);
    if (lines == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        struct bytes line;
        if (!bytes_take_line(&text, &line)) line = text;
        lines[i] = parse_yaml_source_line(line, widths, &s);
        has_blanks |= lines[i].kind != LINE_OTHER && lines[i].has_blanks;
        has_tabs |= lines[i].kind != LINE_OTHER && lines[i].has_tab;
    }
    *is_mixed = has_blanks && has_tabs;
    mark_mistyped_key_value_lines_for_repair(lines, n);
    for (size_t i = 0; i < n; i++) {
        TRY(append_repaired_yaml_line(&lines[i], out));
        if (i + 1 < n) TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

/* --- repairing punctuation inside brackets ---------------------------------------------------- */

static enum gz_err append_line_with_ascii_punctuation(struct bytes              line,
                                                      struct yaml_value_scanner s,
                                                      enum yaml_marks marks, struct buf *out)
{
    const bool is_inside = s.bracket_depth > 0 || s.quote != 0;
    size_t     from = 0;
    if (!is_inside) {
        struct yaml_value_scanner unused = {0};
        struct yaml_source_line   l =
            parse_yaml_source_line(line, (struct yaml_widths){2, 2}, &unused);
        from = l.kind == LINE_MAP_ENTRY ? l.colon + 1 : l.indent_length;
        while (from < line.n && line.p[from] == ' ') from++;
        s.last_byte = 0;
    }
    const struct chinese_punctuation *first =
        find_chinese_punctuation(bytes_slice(line, from, line.n));
    const bool is_wide = marks == YAML_MARKS_ALL && first != NULL;
    TRY(buf_add(out, bytes_slice(line, 0, from)));
    for (size_t i = from, n; i < line.n; i += n) {
        const struct chinese_punctuation *m =
            find_chinese_punctuation(bytes_slice(line, i, line.n));
        const bool is_replaced = m != NULL && m->min_repair_level <= marks && s.quote == 0 &&
                                 (s.bracket_depth > 0 || is_wide);
        size_t     at = i;
        if (is_replaced) TRY(buf_add_str(out, m->ascii));
        n = is_replaced ? strlen(m->typed) : 1;
        if (is_replaced) s.last_byte = ',';
        else if (!scan_yaml_value_byte(&s, line, &at))
            return buf_add(out, bytes_slice(line, i, line.n));
        if (!is_replaced) n = at < line.n ? at - i + 1 : line.n - i;
        if (!is_replaced) TRY(buf_add(out, bytes_slice(line, i, i + n)));
    }
    return GZ_OK;
}

enum gz_err yaml_mend_marks(struct bytes text, unsigned line, enum yaml_marks marks,
                            struct buf *out)
{
    struct yaml_value_scanner s = {0};
    struct bytes              rest = text, one = {0};
    for (unsigned i = 1; i < line; i++) {
        if (!bytes_take_line(&rest, &one)) return buf_add(out, text);
        (void)parse_yaml_source_line(one, (struct yaml_widths){2, 2}, &s);
    }
    TRY(buf_add(out, bytes_slice(text, 0, text.n - rest.n)));
    const size_t end = bytes_find(rest, '\n');
    TRY(append_line_with_ascii_punctuation(bytes_slice(rest, 0, end), s, marks, out));
    return buf_add(out, bytes_slice(rest, end, rest.n));
}

/* --- explaining each YAML repair to the user -------------------------------------------------- */

static const char *describe_yaml_syntax_repair(struct bytes typed, struct bytes repaired)
{
    size_t i = 0;
    while (i < typed.n && i < repaired.n && typed.p[i] == repaired.p[i]) i++;
    /* Backs up to the start of the UTF-8 character. */
    while (i > 0 && i < typed.n && (typed.p[i] & 0xc0) == 0x80) i--;
    unsigned                          width;
    const struct bytes                rest = bytes_slice(typed, i, typed.n);
    const struct chinese_punctuation *m = find_chinese_punctuation(rest);
    if (m != NULL) return m->hint;
    return whitespace_byte_length(rest, &width) > 0 ? page_blank : "冒号后面须空一格";
}

enum gz_err yaml_mend_tell(struct bytes typed, struct bytes repaired, struct buf *out)
{
    for (size_t line = 1; typed.n > 0 || repaired.n > 0; line++) {
        struct bytes a, b;
        if (!bytes_take_line(&typed, &a)) a = typed, typed.n = 0;
        if (!bytes_take_line(&repaired, &b)) b = repaired, repaired.n = 0;
        if (a.n > 0 && a.p[a.n - 1] == '\r') a.n--;
        if (b.n > 0 && b.p[b.n - 1] == '\r') b.n--;
        if (!bytes_eq(a, b))
            TRY(buf_addf(out, "line %zu: %s\n", line, describe_yaml_syntax_repair(a, b)));
    }
    return GZ_OK;
}

const char *yaml_mend_hint(struct bytes text)
{
    const struct chinese_punctuation *first = find_chinese_punctuation(text);
    if (first != NULL && first->min_repair_level == YAML_MARKS_ALL) return first->hint;
    for (size_t i = 0; i < text.n; i++) {
        const struct chinese_punctuation *m =
            find_chinese_punctuation(bytes_slice(text, i, text.n));
        const bool is_tight = text.p[i] == ':' && i + 1 < text.n && text.p[i + 1] != '/';
        if (m != NULL && (m->min_repair_level == YAML_MARKS_COLONS || is_tight)) return m->hint;
    }
    return NULL;
}
