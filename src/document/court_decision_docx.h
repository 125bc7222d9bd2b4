/* Writes a judgment or a mediation statement (调解书) as a Word document, laid out as courts print
 * them (法〔2016〕221号). */
#pragma once
#include "document/docx_writer.h"
#include "litigation/court_document_rows.h"

/* Appends a court decision to `out` as a .docx file. `interest_table`, unless NULL, follows on a
 * new page. Returns GZ_MALFORMED if a row has a style that data/forms/decision-texts.txt does not
 * list. */
enum gz_err decision_write_docx(const struct paper *decision, const struct paper *interest_table,
                                struct buf *out);
