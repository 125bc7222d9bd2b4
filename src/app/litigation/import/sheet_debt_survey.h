/* Shows a person a sheet's debt as a sum, and how its rows compare with the sheet's own total. */
#pragma once
#include <jansson.h>

#include "app/litigation/import/import_sheet.h"

/* Answers with a SheetDebt (data/api/pages/bank/import_sheets.json), or leaves *out alone if no row
 * has a part of a debt. */
enum gz_err sheet_debt_survey_encode(const struct import_sheet *s, json_t **out);
