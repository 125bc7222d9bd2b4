/* Parses dates and times as people, spreadsheets and databases write them: 2026/3/5 9:30,
 * 2026年3月5日 下午3时30分, 20260305093015, 2026-03-05-09.30.15.000000. The year must come first,
 * so that each has one meaning. Ambiguous or incomplete text is left unchanged, to be rejected with
 * a specific error. Pure. */
#pragma once
#include "base/arena.h"
#include "base/err.h"
#include "intake/cell_defect.h"

enum sheet_time { SHEET_TIME_DAY, SHEET_TIME_MOMENT };

/* Normalises the date in *text to YYYY-MM-DD, followed by the time of day if `form` asks for a
 * timestamp. The result is in the arena (at most 80 bytes). Text that does not parse is left
 * unchanged. Fails only with GZ_MEMORY. */
enum gz_err      sheet_time_read(enum sheet_time form, struct bytes *text, struct arena *arena);
/* Returns true if the cell has a valid time without seconds. */
bool             sheet_time_lacks_seconds(struct bytes cell);
/* Explains why a date or time saved by a spreadsheet is unreadable: CELL_DATE_SERIAL (a day
 * number), CELL_DATE_ORDER (the year is not first) or CELL_TIME_PART (a part is missing). Returns
 * CELL_NONE for any other text. */
enum cell_defect sheet_time_trap(enum sheet_time form, struct bytes text);
