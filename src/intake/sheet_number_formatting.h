/* Converts a workbook cell's number to text (ECMA-376 part 1, 18.8.30 and 18.17.4). The cell stores
 * only a number, and its format decides whether that is an amount, a date, a time or a code with
 * leading zeros. All arithmetic is decimal. Pure. */
#pragma once
#include "base/bytes.h"

enum {
    SHEET_DIGITS = 15, /* Significant digits that a spreadsheet keeps. */
    SHEET_NUMBER_SIZE = 160,
};

/* How to convert a cell's number to text. For text fields and amounts, the displayed form wins over
 * the stored value. */
enum number_to_text_mode {
    SHEET_AS_VALUE,
    SHEET_AS_TEXT,   /* For text fields: a displayed 2026.10 keeps its zero, but 5.00 becomes 5. */
    SHEET_AS_AMOUNT, /* Rounds as displayed: a stored 37.4583 gives 37.46. */
};
/* A parsed number format. If all members are zero, the number is shown as it is. */
struct sheet_number_format {
    bool    percent, year, month, day, time;
    bool    divides;           /* The format scales the number, showing 230000 as 23.0. */
    uint8_t decimal_places;    /* The number of decimal places that the format shows. */
    uint8_t zero_padded_width; /* The zero-padded width of a code such as 000123; 0 if it is not a
                                  code. */
    /* Literal text that the format shows before and after the number, such as JJ- in the format
     * "JJ-"0000. Text that does not change the value is left out: currency symbols, and a
     * multiplier word such as 万 (10,000) that only undoes the format's scaling. */
    char    prefix[48], suffix[48];
    /* The display cannot be reproduced: text replaces or interrupts the number. */
    bool    is_unreproducible;
};
/* Parses a format code, the UTF-8 formatCode of a numFmt element. */
struct sheet_number_format sheet_format_parse(struct bytes format_code);
/* Returns a built-in format by its ID, as Chinese Excel defines it. */
struct sheet_number_format sheet_format_of_built_in_id(uint64_t id);

enum spreadsheet_date_epoch { SHEET_SINCE_1900, SHEET_SINCE_1904 };
/* Converts a workbook cell's stored number `value` to text such as "1000", "4.35%", "2026-03-05
 * 09:30:00" or "000123". Date parts that the cell's format hides are omitted. Returns empty if
 * `value` is not a number.
 * Three cases give text that validation rejects. A number that has lost digits is written like
 * 3.79999199001012E+17. An invalid date becomes ####. A format that cannot be reproduced gives
 * SHEET_UNTOLD. */
struct bytes sheet_number_format_as_text(struct bytes                      value,
                                         const struct sheet_number_format *format,
                                         enum spreadsheet_date_epoch       epoch,
                                         enum number_to_text_mode          conversion,
                                         char                              out[SHEET_NUMBER_SIZE]);
