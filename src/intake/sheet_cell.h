/* Normalises amounts and rates as Excel and WPS save them, such as 1000 for 1000.00, ￥1,000.00 or
 * 4.35%. An unambiguous value is converted to its field's format. An ambiguous or incomplete one is
 * left unchanged. Pure. */
#pragma once
#include "base/arena.h"
#include "base/err.h"
#include "intake/cell_defect.h"

/* The type of value that a spreadsheet cell should hold, which decides how the cell is normalised.
 * SHEET_NONE means that the cell comes from a program and is not normalised. */
enum sheet_cell {
    SHEET_NONE,
    SHEET_TEXT, /* Free text, in which 无 ("none") may be a real answer. */
    SHEET_CHOICE,
    SHEET_NAME,
    SHEET_ADDRESS,
    SHEET_NUMBER, /* An identifier, such as a contract or loan note number. */
    SHEET_ID_NUMBER,
    SHEET_CREDIT_CODE,
    SHEET_PHONE,
    SHEET_ACCOUNT,
    SHEET_MONEY,
    SHEET_RATE,
    SHEET_DAY,
    SHEET_TIME
};
/* The marker text ("#format") that replaces a workbook's number if the cell displays something
 * other than the stored value. */
#define SHEET_UNTOLD "#格式"
enum rate_unit { RATE_PERCENT, RATE_FRACTION };

/* Returns true for a zero in Excel's accounting format, which is shown as a dash: " - " or
 * "￥-". */
bool        sheet_is_accounting_zero(struct bytes cell);
/* Removes the marks that make Excel keep a number as text: '00123 and ="00123" become 00123. Also
 * removes an amount's currency symbol, and quotation marks except in free text. */
void        sheet_unwrap(enum sheet_cell form, struct bytes *text);
/* Removes a trailing yuan unit, as in 1000元 or 1,000.00 元整. */
void        sheet_cut_yuan(struct bytes *text);
/* Formats the number in *text as an amount with two decimals, using at most 80 bytes of the arena.
 * Other text is left unchanged. Fails only with GZ_MEMORY. The same holds for sheet_scale_money and
 * sheet_read_rate. */
enum gz_err sheet_read_money(struct bytes *text, struct arena *arena);
/* Converts a number in units of 10^power yuan to an amount. Sets *defect to CELL_UNIT_PLACES if the
 * result has fractions of a fen or is too large. */
enum gz_err sheet_scale_money(int power, struct bytes *text, struct arena *arena,
                              enum cell_defect *defect);
/* Formats a rate as a percentage with at least two decimals. A % sign in the text overrides
 * `unit`. */
enum gz_err sheet_read_rate(enum rate_unit unit, struct bytes *text, struct arena *arena);
