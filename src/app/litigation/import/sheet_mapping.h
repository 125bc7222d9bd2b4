/* Private to the reader: the steps that fill a sheet's layout. They read its headings, and turn the
 * columns' uses (sheet_assignment.h) into a mapping for the reader of batch files. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

/* Reads the headings and first rows of s->layout->text. A sheet without a row gets no columns. */
enum gz_err sheet_layout_read_head(struct import_sheet *s, struct buf *why);
/* Builds the mapping from the columns' uses, and settles their units. */
enum gz_err sheet_layout_map(struct import_sheet *s);
/* Once the whole sheet is there: looks for a unit below it, and asks for confirmations. */
enum gz_err sheet_layout_check_units(struct import_sheet *s);
/* Describes the columns of a text that a mapping file opened, and adds the sheet's own total. */
enum gz_err sheet_layout_follow_mapping(struct import_sheet *s);
