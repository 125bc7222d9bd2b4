#include "app/litigation/import/sheet_layout.h"

#include <string.h>

#include "app/form/input_form.h"
#include "base/text.h"
#include "base/wiped_buf.h"

enum { TEXT_CHARACTERS = 64, HEADING_BYTES = 240 };

const char *sheet_layout_copy_text(struct memory_pool *pool, struct bytes text)
{
    if (text_is_plain(text)) return pool_copy_string(pool, form_trim_whitespace(text));
    DEFER(wiped_buf_fini) struct buf shown = {0};
    pool->has_failed |= buf_reserve(&shown, text.n) != GZ_OK;
    for (size_t at = 0; at < text.n && !pool->has_failed;) {
        size_t         from = at;
        const uint32_t rune = text_next_rune(text, &at);
        /* A workbook's line breaks arrive as lone carriage returns. */
        const bool     is_break =
            rune == '\n' || (rune == '\r' && (at == text.n || text.p[at] != '\n'));
        if (is_break || rune == '\t') shown.p[shown.n++] = is_break ? '\n' : ' ';
        else if (!text_is_hidden_rune(rune))
            while (from < at) shown.p[shown.n++] = text.p[from++];
    }
    return pool_copy_string(pool, form_trim_whitespace(buf_bytes(&shown)));
}

const char *sheet_layout_copy_heading(struct memory_pool *pool, struct bytes text)
{
    uint8_t shown[HEADING_BYTES + 4];
    size_t  n = 0;
    if (!text_is_utf8(text)) return "";
    for (size_t at = 0; at < text.n && n < HEADING_BYTES;) {
        size_t from = at;
        if (text_is_hidden_rune(text_next_rune(text, &at))) continue;
        while (from < at) shown[n++] = text.p[from++];
    }
    return pool_copy_string(pool, form_trim_whitespace((struct bytes){shown, n}));
}

void sheet_layout_letters(size_t cell, char out[3])
{
    memset(out, 0, 3);
    if (cell >= BATCH_NO_CELL) return;
    out[0] = (char)('A' + cell / 26 - 1);
    out[cell >= 26] = (char)('A' + cell % 26);
}

bool sheet_assignment_expects(const struct sheet_column *column)
{
    return (column->traits & (COLUMN_REQUIRED | COLUMN_REQUIRED_HEADING)) != 0;
}

struct kind sheet_layout_fields(struct memory_pool *pool, const struct sheet_kind *k,
                                enum field_naming naming)
{
    struct kind_field *fields = pool_alloc(pool, k->columns_n * sizeof *fields);
    assert(k->columns_n <= CATALOG_FIELDS_MAX);
    for (size_t i = 0; fields != NULL && i < k->columns_n; i++) {
        const struct sheet_column *c = &k->columns[i];
        const bool                 is_guessed = naming == NAMED_BY_KEY;
        fields[i] = (struct kind_field){bytes_str(is_guessed ? c->key : c->heading),
                                        bytes_str(c->heading),
                                        c->type,
                                        .required = is_guessed ? sheet_assignment_expects(c)
                                                               : c->traits & COLUMN_REQUIRED,
                                        .max = c->max == 0 ? TEXT_CHARACTERS : c->max,
                                        .not_before = -1,
                                        .earliest = {1990, 1, 1},
                                        .document = -1,
                                        .when_field = -1};
    }
    /* Mapping files name this kind. */
    return (struct kind){BYTES_LIT("case.import"), .fields_n = k->columns_n, .fields = fields};
}

bool sheet_layout_has_heading(const struct sheet_layout *l, const char *heading)
{
    POOL_EACH(c, l->columns)
        if (strcmp(c->heading, heading) == 0) return true;
    return false;
}

enum column_unit sheet_layout_unit_of_power(int power)
{
    if (power == 0) return IN_YUAN;
    return power == WAN_POWER ? IN_WAN : power == FEN_POWER ? IN_FEN : IN_STATED;
}
