/* Writes a judgment or a mediation statement (调解书) as a Word document, laid out as courts print
 * them (法〔2016〕221号). */
#pragma once
#include "document/docx_writer.h"
#include "litigation/court_document_rows.h"

/* Appends the .docx file to `out`. Each row of `decision` has a style, which
 * data/forms/decision-texts.txt lists, and a text in which each line is a paragraph.
 * `interest_table` is an interest calculation table that follows on a new page, or NULL. Returns
 * GZ_MALFORMED if a row has an unknown style. */
enum gz_err decision_write_docx(const struct paper *decision, const struct paper *interest_table,
                                struct buf *out);
