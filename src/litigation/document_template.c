#include "litigation/document_template.h"

#include "base/arena.h"
#include "base/text.h"

static const struct bytes line_end = BYTES_LIT("⏎");

struct template_parser {
    struct arena             *arena;
    struct document_template *tmpl;
    struct template_error    *error;
    struct bytes              unparsed;
    size_t                    line; /* the line on which the current row or text begins */
    size_t                    lines_n;
};

static enum gz_err fail_at_template_line(struct template_parser *r, struct bytes offending_text,
                                         const char *message)
{
    *r->error = (struct template_error){r->line, offending_text, message};
    return GZ_MALFORMED;
}

static bool is_space(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\r';
}

static struct bytes trim_blanks(struct bytes text)
{
    while (text.n > 0 && is_space(text.p[text.n - 1])) text.n--;
    while (text.n > 0 && is_space(text.p[0])) text = bytes_slice(text, 1, text.n);
    return text;
}

static struct bytes pop_next_line(struct bytes *rest)
{
    struct bytes line = *rest;
    if (!bytes_take_line(rest, &line)) *rest = bytes_slice(*rest, rest->n, rest->n);
    return line;
}

static bool is_blank_or_comment(struct bytes line)
{
    return trim_blanks(line).n == 0 || line.p[0] == '#';
}

static bool is_valid_template_identifier(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if ((c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '_')
            return false;
    }
    return text.n > 0;
}

/* --- joining a template's continuation lines into one text ------------------------------------ */

/* Appends one template line to `buffer`, trimmed and with each ⏎ sign turned into a line feed. The
 * buffer must be large enough. */
static void append_trimmed_template_line(struct bytes line, uint8_t *buffer, size_t *length)
{
    line = trim_blanks(line);
    while (line.n > 0) {
        if (bytes_starts(line, line_end)) {
            buffer[(*length)++] = '\n';
            line = bytes_slice(line, line_end.n, line.n);
            continue;
        }
        buffer[(*length)++] = line.p[0];
        line = bytes_slice(line, 1, line.n);
    }
}

/* Consumes and returns the indented lines that follow. */
static struct bytes pop_indented_lines(struct template_parser *r)
{
    const uint8_t *start = r->unparsed.p;
    for (struct bytes rest = r->unparsed; rest.n > 0;) {
        const struct bytes line = pop_next_line(&rest);
        if (!is_blank_or_comment(line) && !is_space(line.p[0])) break;
        r->unparsed = rest;
        r->lines_n++;
    }
    return (struct bytes){start, (size_t)(r->unparsed.p - start)};
}

/* Joins `first` and the lines below it into one text. A line that ends in a backslash continues in
 * the next. */
static enum gz_err join_continuation_lines(struct template_parser *r, struct bytes first,
                                           struct bytes below, struct bytes *out)
{
    uint8_t *text = arena_alloc(r->arena, first.n + below.n + 1);
    size_t   n = 0;
    if (text == NULL) return GZ_MEMORY;
    append_trimmed_template_line(first, text, &n);
    while (below.n > 0) {
        const struct bytes line = pop_next_line(&below);
        if (is_blank_or_comment(line)) continue;
        if (n > 0 && text[n - 1] == '\\') n--;
        else if (n > 0) text[n++] = '\n';
        append_trimmed_template_line(line, text, &n);
    }
    *out = (struct bytes){text, n};
    return GZ_OK;
}

/* --- parsing a template's reusable snippets and table rows ------------------------------------ */

static enum gz_err parse_snippet_definition(struct template_parser *r, struct bytes name,
                                            struct bytes first_line)
{
    struct template_text_snippet *t = arena_alloc(r->arena, sizeof *t);
    if (t == NULL) return GZ_MEMORY;
    *t = (struct template_text_snippet){r->tmpl->texts, name, {0}, r->line};
    r->tmpl->texts = t;
    return join_continuation_lines(r, first_line, pop_indented_lines(r), &t->text);
}

/* Parses the first cell of a template row, which has the form "[list or condition] key (kinds of
 * supporting evidence)". The square brackets may occur up to twice, and the parentheses are
 * optional. */
static enum gz_err parse_first_cell_of_row(struct template_parser *r, struct template_row *row)
{
    struct bytes key = row->cells[0];
    while (key.n > 0 && key.p[0] == '[') {
        const size_t end = bytes_find(key, ']');
        if (end == key.n || row->inner_list_or_condition.n > 0)
            return fail_at_template_line(r, key, "行首应有至多两对 [ ]");
        *(row->outer_list_or_condition.n == 0 ? &row->outer_list_or_condition
                                              : &row->inner_list_or_condition) =
            bytes_slice(key, 1, end);
        key = trim_blanks(bytes_slice(key, end + 1, key.n));
    }
    if (key.n > 0 && key.p[key.n - 1] == ')') {
        const size_t from = bytes_find(key, '(');
        if (from == key.n) return fail_at_template_line(r, key, "证据种类前缺少 (");
        row->evidence_kinds = bytes_slice(key, from + 1, key.n - 1);
        key = trim_blanks(bytes_slice(key, 0, from));
    }
    row->cells[0] = key;
    return GZ_OK;
}

static enum gz_err parse_template_row(struct template_parser *r, struct bytes line)
{
    struct template_row *row = arena_alloc(r->arena, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    row->line_number = r->line;
    for (bool more = true; more;) {
        const size_t end = bytes_find(line, '|');
        more = end < line.n;
        if (row->cells_n == PAPER_CELLS_MAX) return fail_at_template_line(r, line, "栏数过多");
        TRY(join_continuation_lines(r, bytes_slice(line, 0, end),
                                    more ? (struct bytes){0} : pop_indented_lines(r),
                                    &row->cells[row->cells_n++]));
        line = bytes_slice(line, end + more, line.n);
    }
    if (row->cells_n == 1)
        return fail_at_template_line(r, row->cells[0], "行内各栏之间应有 |；文字写作“名称 = …”");
    TRY(parse_first_cell_of_row(r, row));
    if (r->tmpl->rows == NULL) r->tmpl->rows = row;
    else r->tmpl->last_row->next = row;
    r->tmpl->last_row = row;
    return GZ_OK;
}

enum gz_err document_template_parse(struct bytes file, struct arena *arena,
                                    struct document_template *tmpl, struct template_error *error)
{
    struct template_parser r = {.arena = arena, .tmpl = tmpl, .error = error, .unparsed = file};
    if (bytes_starts(file, BYTES_LIT("\xef\xbb\xbf"))) r.unparsed = bytes_slice(file, 3, file.n);
    if (!text_is_utf8(file))
        return fail_at_template_line(&r, (struct bytes){0}, "文件应存为 UTF-8 编码");
    while (r.unparsed.n > 0) {
        struct bytes line = pop_next_line(&r.unparsed);
        r.line = ++r.lines_n;
        if (is_blank_or_comment(line)) continue;
        if (is_space(line.p[0])) return fail_at_template_line(&r, line, "缩进的行上面没有行或名称");
        const size_t       equals = bytes_find(line, '=');
        const struct bytes name = trim_blanks(bytes_slice(line, 0, equals));
        if (equals < line.n && is_valid_template_identifier(name))
            TRY(parse_snippet_definition(&r, name, bytes_slice(line, equals + 1, line.n)));
        else TRY(parse_template_row(&r, line));
    }
    return GZ_OK;
}

const struct template_text_snippet *document_template_find_snippet(
    const struct document_template *tmpl, struct bytes name)
{
    for (const struct template_text_snippet *t = tmpl->texts; t != NULL; t = t->next)
        if (bytes_eq(t->name, name)) return t;
    return NULL;
}
