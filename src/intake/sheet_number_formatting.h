/* Converts a workbook cell's number to text (ECMA-376 part 1, 18.8.30 and 18.17.4). The cell stores
 * only a number, and its format decides whether that is an amount, a date, a time or a code with
 * leading zeros. All arithmetic is decimal. Pure. */
#pragma once
#include "base/bytes.h"

enum {
    SHEET_DIGITS = 15, /* Significant digits that a spreadsheet keeps. */
    SHEET_NUMBER_SIZE = 160,
};

/* How to convert a cell's number to text: from the stored value, or as the spreadsheet displays
 * it. */
enum number_to_text_mode {
    SHEET_AS_VALUE,
    /* For text fields: a number shown as 2026.10 keeps its zero, but 5.00 becomes 5. */
    SHEET_AS_TEXT,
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
     * "JJ-"0000. Currency symbols are left out, and so is a word such as 万 (10,000) that only
     * names the display's scale. */
    char    prefix[48], suffix[48];
    /* The display cannot be reproduced: text replaces or interrupts the number. */
    bool    is_unreproducible;
};
/* Parses a format code, the UTF-8 formatCode of a numFmt element. */
struct sheet_number_format sheet_format_parse(struct bytes format_code);
/* Returns a built-in format by its ID, as Chinese Excel defines it. */
struct sheet_number_format sheet_format_of_built_in_id(uint64_t id);

enum spreadsheet_date_epoch { SHEET_SINCE_1900, SHEET_SINCE_1904 };
/* Converts a workbook cell's stored number to text as its format displays it, such as "4.35%",
 * "2026-03-05" or "000123". Returns empty if `value` is not a number.
 * Values that cannot be trusted become text that validation rejects: 3.79999199001012E+17 if digits
 * were lost, #### for an invalid date, and SHEET_UNTOLD for an unsupported format. */
struct bytes sheet_number_format_as_text(struct bytes                      value,
                                         const struct sheet_number_format *format,
                                         enum spreadsheet_date_epoch       epoch,
                                         enum number_to_text_mode          conversion,
                                         char                              out[SHEET_NUMBER_SIZE]);
