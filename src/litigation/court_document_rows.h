/* A court document as rows of cells, before layout. Plain text, PDF and the web view are all made
 * from the same rows. Texts are UTF-8 and safe to print, and a line feed separates the lines of a
 * cell. All memory is in the creator's arena. Pure. */
#pragma once
#include "base/buf.h"

enum {
    /* The most cells in a document's row. The widest table, in the complaint's first annex, needs
     * one cell for the row's ID, one for its title and nine for data. */
    PAPER_CELLS_MAX = 11,
    PAPER_ROWS_MAX = 20000,
};

enum court_document_kind {
    /* The complaint (民事起诉状). Each row has an ID, a label (except for a section title) and a
     * text. */
    PAPER_COMPLAINT,
    /* The standard table of a case's facts (案件要素表). Each row has the fact's code, name, value,
     * source and evidence. */
    PAPER_ELEMENTS,
    /* The evidence list (证据清单). Cells: number, name, source, purpose, page count, page,
     * evidence record, verification result and, if known, the dates of the event and of its
     * recording. */
    PAPER_EVIDENCE,
    /* The interest calculation (利息计算表). Cells: number, item, from and to, days, formula,
     * amount. */
    PAPER_INTEREST,
    PAPER_LETTER, /* one-page letters; each row has a letter's title and paragraphs */
    PAPER_FILING, /* an online filing (data/forms/filing.txt). Cells: field, type, value */
    PAPER_FILED,  /* a complaint as the court displays it after filing */
    /* The values to type into a court's website to file a suit there (data/forms/site.txt). Each
     * row has a field's name, type and value. */
    PAPER_SITE,
};

/* Where a value taken from the suit's data appears in a document's cell, and which fields it came
 * from. */
struct suit_value_location_in_cell {
    /* The cell's index and a range of characters in it; `to` is exclusive */
    size_t       cell_index, from, to;
    struct bytes json_pointers; /* JSON pointers to the suit's fields, separated by spaces */
};
struct court_document_row {
    size_t                                    cells_n;
    struct bytes                              cells[PAPER_CELLS_MAX];
    /* JSON pointers to the suit's fields that the row uses, one per line; may be empty */
    struct bytes                              source_json_pointers;
    /* The numbers of the exhibits that prove what the row states, separated by commas. */
    struct bytes                              evidence_numbers;
    size_t                                    value_origins_n;
    /* The places in the cells' text that were filled in from the suit's data, in order */
    const struct suit_value_location_in_cell *value_origins;
};
struct paper {
    enum court_document_kind         kind;
    /* The document's title; empty if one of its rows holds the title */
    struct bytes                     title;
    /* the lines between title and table; in a complaint, its instructions */
    struct bytes                     head;
    struct bytes                     foot; /* the lines below the table, for signature and seal */
    size_t                           rows_n;
    const struct court_document_row *rows;
    /* The column headings; a row without cells if there are none. */
    struct court_document_row        columns;
};

/* Appends the rows as lines, with `|` between cells and ⏎ for a line break within a cell. */
enum gz_err court_document_to_plain_text(const struct paper *p, struct buf *out);
/* Appends the document as JSON. Each row has its cells, the suit's fields that they come from
 * ("sources", and by position in "marks"), and the numbers of its supporting exhibits. */
enum gz_err court_document_to_json(const struct paper *p, struct buf *out);
