/* Decides a sheet's kind and the use of each column: as chosen, as remembered, by the template's
 * heading, or as guessed, in that order. A sheet with balances is of another kind only if it has
 * one of that kind's telling columns, or its name. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

/* Whether any of the kinds, a list that ends with NULL, knows the heading. */
bool        sheet_assignment_knows(const void *kinds, struct bytes heading);
/* Returns the kind's column of which this is the template's or a usual heading, or UNDECIDED. */
size_t      sheet_assignment_field_of(const struct sheet_kind *k, const char *heading);
/* Returns the kind's column with this key, KEPT_AS_TEXT or LEFT_OUT for their names, or UNDECIDED.
 */
size_t      sheet_assignment_find_field(const struct sheet_kind *k, const char *use);
/* Whether an earlier choice was made for such a sheet. Its name says little: most are Sheet1. */
bool        sheet_assignment_has_same_headings(const struct sheet_choice *earlier,
                                               const struct sheet_layout *l);
/* Whether amounts below this merged heading mean what their own headings say. */
bool        sheet_assignment_is_plain_group(const struct sheet_kind *k, const char *group);
/* Sets each sheet's kind, which stays NULL if it is left out, and its columns' uses. A sheet that
 * only adds freezes or parties follows the others. */
enum gz_err sheet_assignment_make_all(struct import_file *f);
/* Returns what a person chose for this sheet, or for the last one with its headings, or NULL. */
const struct sheet_choice *sheet_assignment_chosen(const struct import_sheet *s);
const struct sheet_choice *sheet_assignment_remembered(const struct import_sheet *s);
/* Whether the sheet lacks a field without which it cannot be read. */
bool                       sheet_assignment_lacks(const struct import_sheet *s, size_t field);
/* Appends the headings of the required columns that the sheet lacks, separated by 、. */
enum gz_err sheet_assignment_list_missing(const struct import_sheet *s, struct buf *out);
/* Returns the column's use as choices name it. */
const char *sheet_assignment_use_name(const struct import_sheet *s, const struct file_column *c);
