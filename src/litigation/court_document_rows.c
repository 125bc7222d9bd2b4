#include "litigation/court_document_rows.h"

#include "core/json.h"

static enum gz_err append_cell_as_plain_text(struct bytes text, struct buf *out)
{
    for (struct bytes line; bytes_take_line(&text, &line);) {
        TRY(buf_add(out, line));
        TRY(buf_add_str(out, "⏎"));
    }
    return buf_add(out, text);
}

enum gz_err court_document_to_plain_text(const struct paper *p, struct buf *out)
{
    for (size_t r = 0; r < p->rows_n; r++) {
        for (size_t c = 0; c < p->rows[r].cells_n; c++) {
            if (c > 0) TRY(buf_add_byte(out, '|'));
            TRY(append_cell_as_plain_text(p->rows[r].cells[c], out));
        }
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

/* --- writing a document as JSON --------------------------------------------------------------- */

static enum gz_err append_json_string_field(const char *json_key, struct bytes text,
                                            struct buf *out)
{
    TRY(buf_add_all(out, "\"", json_key, "\":"));
    TRY(json_add_string(text, out));
    return buf_add_str(out, ",");
}

static enum gz_err append_cells_as_json_array(const char                      *json_key,
                                              const struct court_document_row *row, struct buf *out)
{
    TRY(buf_add_all(out, "\"", json_key, "\":["));
    for (size_t c = 0; c < row->cells_n; c++) {
        if (c > 0) TRY(buf_add_byte(out, ','));
        TRY(json_add_string(row->cells[c], out));
    }
    return buf_add_byte(out, ']');
}

static enum gz_err append_suit_value_locations_as_json(const struct court_document_row *row,
                                                       struct buf                      *out)
{
    for (size_t i = 0; i < row->value_origins_n; i++) {
        const struct suit_value_location_in_cell *m = &row->value_origins[i];
        TRY(buf_addf(out, "%s{\"cell\":%zu,\"from\":%zu,\"to\":%zu,\"sources\":", i > 0 ? "," : "",
                     m->cell_index, m->from, m->to));
        TRY(json_add_string(m->json_pointers, out));
        TRY(buf_add_byte(out, '}'));
    }
    return GZ_OK;
}

static enum gz_err append_document_row_json(const struct court_document_row *row, struct buf *out)
{
    struct bytes sources = row->source_json_pointers;
    size_t       n = 0;
    TRY(buf_add_byte(out, '{'));
    TRY(append_cells_as_json_array("cells", row, out));
    TRY(buf_add_str(out, ",\"sources\":["));
    for (struct bytes line; bytes_take_line(&sources, &line);) {
        if (n++ > 0) TRY(buf_add_byte(out, ','));
        TRY(json_add_string(line, out));
    }
    TRY(buf_add_str(out, "],\"evidence\":["));
    TRY(buf_add(out, row->evidence_numbers));
    TRY(buf_add_str(out, "],\"marks\":["));
    TRY(append_suit_value_locations_as_json(row, out));
    return buf_add_str(out, "]}");
}

enum gz_err court_document_to_json(const struct paper *p, struct buf *out)
{
    TRY(buf_add_byte(out, '{'));
    TRY(append_json_string_field("title", p->title, out));
    TRY(append_json_string_field("head", p->head, out));
    TRY(append_json_string_field("foot", p->foot, out));
    TRY(append_cells_as_json_array("columns", &p->columns, out));
    TRY(buf_add_str(out, ",\"rows\":["));
    for (size_t r = 0; r < p->rows_n; r++) {
        TRY(buf_add_str(out, r > 0 ? ",\n" : "\n"));
        TRY(append_document_row_json(&p->rows[r], out));
    }
    return buf_add_str(out, "]}\n");
}
