/* Finds the stored loan that a row means, although it lacks the contract number or has a wrong one.
 * Only loans within the importer's reach are found, and only through the indexes. */
#pragma once
#include "app/litigation/import/import_kind.h"

/* Brings the search index's numbers up to date. Call it once, before the others. */
enum gz_err contract_search_prepare(const struct import_source *source);
/* If exactly one stored loan has the note, this writes its contract number into the row's first
 * column. A case whose ledger had no contract numbers has the note's number as its own. */
enum gz_err contract_search_by_note(const struct import_source *source, struct import_place at,
                                    const char *note, bool *is_found);
/* Notes the fault of a row that has only a note's number, for which no single loan was found. */
enum gz_err contract_search_refuse_note(const struct import_source *source, struct import_place at);
/* For a row whose contract is unknown: notes a fault that names the stored loan, if that has the
 * row's note, or its number with leading zeros. The row would otherwise double the debt. */
enum gz_err contract_search_question(const struct import_source *source, struct import_place at);
