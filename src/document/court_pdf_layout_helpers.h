/* Helpers for laying out titles, paragraphs and signature lines in the PDFs of court documents. */
#pragma once
#include "document/pdf_grid_layout.h"
#include "litigation/court_document_rows.h"

enum {
    PAPER_EM = 12 * PT,     /* The width of one character of body text. */
    PAPER_HAND = MM_10(80), /* The height of a handwritten line. */
};

/* court_pdf_find_substring returns the offset of `needle` in `text`, or text.n if absent.
 * court_pdf_text_ends_with tests whether `text` ends with `suffix`. */
size_t      court_pdf_find_substring(struct bytes text, const char *needle);
bool        court_pdf_text_ends_with(struct bytes text, const char *suffix);
/* Takes the next line from *rest, including a last line without LF. Returns false at the end. */
bool        court_pdf_take_text_line(struct bytes *rest, struct bytes *line);
/* court_pdf_is_signature_line tests whether a line of a letter asks for a signature or seal, and
 * court_pdf_is_reference_number_line whether it holds the letter's reference number. */
bool        court_pdf_is_signature_line(struct bytes line);
bool        court_pdf_is_reference_number_line(struct bytes line);
/* Writes a centred title. `space_below` is the height of the space under the title. */
enum gz_err court_pdf_write_title(struct grid *g, struct bytes title, enum text_style style,
                                  int space_below);
/* Adds each line of `text` to the current cell as a paragraph. A numbered paragraph and the lines
 * after it get a hanging indent. */
enum gz_err court_pdf_write_paragraphs(struct grid *g, struct bytes text, enum text_style style,
                                       int space_above);
/* Writes the closing lines of a document. Signature and date lines go into a block 40 mm high,
 * which leaves space for the seal. Enclosure lines (附：) go below that block, and all other lines
 * above it. */
enum gz_err court_pdf_write_closing_lines(struct grid *g, struct bytes lines,
                                          enum text_style style);
/* Like that, but with the other lines in small print to the left of the seal's block. It needs the
 * width of a landscape page. */
enum gz_err court_pdf_write_notes_beside_seal(struct grid *g, struct bytes lines);

enum gz_err court_pdf_write_form(struct grid *g, const struct paper *p);
enum gz_err court_pdf_write_table_document(struct grid *g, const struct paper *p);
/* Writes the table annexed to a complaint. The first of the `n` rows is the header. */
enum gz_err court_pdf_write_annex_table(struct grid *g, const struct court_document_row *rows,
                                        size_t n);
