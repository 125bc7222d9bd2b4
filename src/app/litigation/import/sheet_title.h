/* Finds the day that a sheet's title gives its figures, as in 截至2026年11月30日. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

/* Sets *out to that day as records write it, or to NULL if the title has none or several. */
enum gz_err sheet_title_find_day(const struct import_sheet *s, const char **out);
