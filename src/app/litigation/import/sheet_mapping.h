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
/* Whether the column would make guarantors of persons whom its heading only calls 担保人. A
 * mortgagor among them would then be pursued for the whole debt. LAW 民法典#394 */
bool sheet_layout_has_unclear_role(const struct import_sheet *s, const struct file_column *c);
#define SHEET_UNCLEAR_ROLE "请确认本列均为保证人；只提供抵押或质押的，请另列“抵押人”或“出质人”"
/* Describes the columns of a text that a mapping file opened, and adds the sheet's own total. */
enum gz_err sheet_layout_follow_mapping(struct import_sheet *s);
