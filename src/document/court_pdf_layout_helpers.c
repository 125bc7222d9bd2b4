#include "document/court_pdf_layout_helpers.h"

#include <string.h>

#include "base/text.h"
#include "document/printed_text.h"
#include "document/chinese_line_break_rules.h"

enum {
    /* A line counts as a line of answer options, such as 否□ ("No □"), if at most this many
     * characters precede its first checkbox. */
    OPTION_START_MAX = 4,
    SEAL_WIDTH = MM_10(880),
    SEAL_HEIGHT = MM_10(400),
    GAP_BESIDE_SEAL = MM_10(150),
};

size_t court_pdf_find_substring(struct bytes text, const char *needle)
{
    const uint8_t *at = memmem(text.p, text.n, needle, strlen(needle));
    return at == NULL ? text.n : (size_t)(at - text.p);
}

bool court_pdf_text_ends_with(struct bytes text, const char *suffix)
{
    const size_t n = strlen(suffix);
    return text.n >= n && memcmp(text.p + text.n - n, suffix, n) == 0;
}

bool court_pdf_take_text_line(struct bytes *rest, struct bytes *line)
{
    if (rest->p == NULL) return false;
    if (take_first_terminated_line(rest, line)) return true;
    *line = *rest;
    *rest = (struct bytes){0};
    return true;
}

/* --- Laying out titles and paragraphs --------------------------------------------------------- */

/* Returns the length of a leading number such as "12. ", or 0 if the line has none. */
static size_t leading_list_number_length(struct bytes line)
{
    size_t n = 0;
    while (n < line.n && line.p[n] >= '0' && line.p[n] <= '9') n++;
    return n > 0 && n + 1 < line.n && line.p[n] == '.' && line.p[n + 1] == ' ' ? n + 2 : 0;
}

/* Returns true for a line of answers with checkboxes, such as 否□ ("No □"). Such a line stays on
 * the same page as the question above it. */
static bool is_checkbox_answer_line(struct bytes line)
{
    size_t at = 0;
    for (size_t i = 0; i <= OPTION_START_MAX && at < line.n; i++)
        if (text_is_checkbox(text_next_rune(line, &at))) return true;
    return false;
}

/* Returns an indent that fits the widest paragraph number in `text`. */
static int hanging_indent_width(struct bytes text, int font_size)
{
    size_t widest = 0;
    for (struct bytes line; court_pdf_take_text_line(&text, &line);)
        if (leading_list_number_length(line) > widest) widest = leading_list_number_length(line);
    return font_size * (int)(widest <= 3 ? 3 : widest) / 2;
}

enum gz_err court_pdf_write_paragraphs(struct grid *g, struct bytes text, enum text_style style,
                                       int space_above)
{
    const int hanging = hanging_indent_width(text, text_style_font_size(style));
    bool      is_listed = false;
    for (struct bytes line; court_pdf_take_text_line(&text, &line);) {
        const size_t number = leading_list_number_length(line);
        is_listed |= number > 0;
        const struct paragraph p = {
            .text = bytes_slice(line, number, line.n),
            .label = bytes_slice(line, 0, number == 0 ? 0 : number - 1),
            .style = style,
            .indent = is_listed ? hanging : 0,
            .space_above = space_above,
            .keep_with_previous = number == 0 && (is_listed || is_checkbox_answer_line(line))};
        TRY(grid_add_text(g, &p));
        space_above = 0;
    }
    return GZ_OK;
}

enum gz_err court_pdf_write_title(struct grid *g, struct bytes title, enum text_style style,
                                  int space_below)
{
    const struct paragraph      p = {.text = title, .style = style, .align = LINE_CENTER};
    const struct grid_row_style row_style = {
        .keep_with_next = true, .min_height = text_style_line_height(style) + space_below};
    TRY(grid_add_row(g, &row_style));
    grid_add_cell(g, 0, GRID_TOP);
    return grid_add_text(g, &p);
}

/* --- Laying out a document's closing lines: signature, date and enclosures -------------------- */

bool court_pdf_is_signature_line(struct bytes line)
{
    return court_pdf_find_substring(line, "盖章）：") < line.n ||
           court_pdf_find_substring(line, "签字）：") < line.n;
}

bool court_pdf_is_reference_number_line(struct bytes line)
{
    return bytes_starts(line, BYTES_LIT("编号："));
}

/* Splits a signature line into its parts, and prints each part on its own line. The signer's name
 * stands alone, so that the seal can be stamped over it. */
static enum gz_err write_signature_line(struct grid *g, struct bytes line)
{
    struct paragraph p = {.style = LINE_LETTER};
    while (line.n > 0) {
        const size_t       end = court_pdf_find_substring(line, "　");
        const struct bytes field = bytes_slice(line, 0, end);
        const size_t colon = court_pdf_find_substring(field, "）："), name = colon + strlen("）：");
        line = bytes_slice(line, end < line.n ? end + strlen("　") : end, line.n);
        if (field.n == 0) continue;
        p.text = bytes_slice(field, 0, name < field.n ? name : field.n);
        TRY(grid_add_text(g, &p));
        p.space_above = name == field.n ? PAPER_HAND : 0;
        if (name >= field.n) continue;
        p.text = bytes_slice(field, name, field.n);
        TRY(grid_add_text(g, &p));
    }
    return GZ_OK;
}

/* The position of a closing line: above, inside or below the block reserved for the seal. */
enum position_relative_to_seal_area { END_ABOVE, END_SEAL, END_BELOW, END_PARTS };

static enum position_relative_to_seal_area position_of_line_relative_to_seal(struct bytes line)
{
    if (court_pdf_is_signature_line(line) || bytes_starts(line, BYTES_LIT("日期：")))
        return END_SEAL;
    return bytes_starts(line, BYTES_LIT("附：")) ? END_BELOW : END_ABOVE;
}

/* Returns the offset of the last line that reads 此致 (a letter's formal closing), or 0 if there is
 * none. Only the lines after it may be moved into the signature block. Earlier lines are free text
 * from users, even if they look like a signature line. */
static size_t find_formal_closing_line(struct bytes lines)
{
    size_t       at = 0;
    struct bytes rest = lines;
    for (struct bytes line; court_pdf_take_text_line(&rest, &line);)
        if (bytes_eq(line, BYTES_LIT("此致"))) at = (size_t)(line.p - lines.p);
    return at;
}

/* Writes one line of a letter as a paragraph, normally with a first-line indent. A reference number
 * is right-aligned, and small print and the addressee are not indented. *is_addressee carries over
 * between calls, and says whether the coming line is the addressee. */
static enum gz_err write_indented_paragraph(struct grid *g, struct bytes line,
                                            enum text_style style, bool *is_addressee)
{
    const bool             has_fields = court_pdf_find_substring(line, "　") < line.n;
    const bool             is_number = court_pdf_is_reference_number_line(line);
    const int              indent = *is_addressee || style == LINE_SMALL ? 0 : 2 * PAPER_EM;
    const struct paragraph p = {.text = line,
                                .style = style,
                                .indent = has_fields ? indent : 0,
                                .first_line_indent = has_fields ? 0 : indent,
                                .align = is_number ? LINE_RIGHT : LINE_LEFT};
    *is_addressee = is_number || bytes_eq(line, BYTES_LIT("此致"));
    return grid_add_text(g, &p);
}

static enum gz_err write_closing_lines_in_area(struct grid *g, struct bytes lines,
                                               enum text_style                     style,
                                               enum position_relative_to_seal_area position)
{
    static const struct grid_row_style row_styles[END_PARTS] = {
        [END_ABOVE] = {.space_above = MM_10(30), .keep_with_next = true},
        [END_SEAL] = {.space_above = MM_10(40), .min_height = SEAL_HEIGHT, .keep_with_next = true},
        [END_BELOW] = {0}};
    const uint8_t *const start = lines.p;
    const size_t         closing = find_formal_closing_line(lines);
    bool                 is_address = false, is_begun = false;
    for (struct bytes line; court_pdf_take_text_line(&lines, &line);) {
        if (line.n == 0) continue;
        if (((size_t)(line.p - start) < closing
                 ? END_ABOVE
                 : position_of_line_relative_to_seal(line)) != position)
            continue;
        if (!is_begun) {
            TRY(grid_add_row(g, &row_styles[position]));
            if (position == END_SEAL)
                grid_add_cell(g, grid_content_width(g) - SEAL_WIDTH, GRID_TOP);
            grid_add_cell(g, 0, GRID_TOP);
        }
        is_begun = true;
        if (position == END_SEAL) TRY(write_signature_line(g, line));
        else TRY(write_indented_paragraph(g, line, style, &is_address));
    }
    return GZ_OK;
}

enum gz_err court_pdf_write_closing_lines(struct grid *g, struct bytes lines, enum text_style style)
{
    for (enum position_relative_to_seal_area part = 0; part < END_PARTS; part++)
        TRY(write_closing_lines_in_area(g, lines, style, part));
    return GZ_OK;
}

enum gz_err court_pdf_write_notes_beside_seal(struct grid *g, struct bytes lines)
{
    static const struct grid_row_style row_style = {
        .space_above = MM_10(40), .min_height = SEAL_HEIGHT, .avoid_split = true};
    struct paragraph note = {.style = LINE_SMALL};
    TRY(grid_add_row(g, &row_style));
    grid_add_cell(g, grid_content_width(g) - GAP_BESIDE_SEAL - SEAL_WIDTH, GRID_TOP);
    for (struct bytes rest = lines; court_pdf_take_text_line(&rest, &note.text);)
        if (position_of_line_relative_to_seal(note.text) != END_SEAL) TRY(grid_add_text(g, &note));
    grid_add_cell(g, GAP_BESIDE_SEAL, GRID_TOP);
    grid_add_cell(g, 0, GRID_TOP);
    for (struct bytes line; court_pdf_take_text_line(&lines, &line);)
        if (position_of_line_relative_to_seal(line) == END_SEAL) TRY(write_signature_line(g, line));
    return GZ_OK;
}
