/* A sheet checks itself. Each row's parts of the debt must add up to the sheet's own total, and a
 * person confirms one row as a sum in yuan, because a total shows no wrong unit. Without a total he
 * may have to type that row's debt (sheet_debt_question.h). */
#pragma once
#include "app/litigation/import/sheet_layout.h"
#include "intake/row_reader.h"

enum { DEBT_NO_AMOUNT = -1 };

/* A column that is a part of the debt, or an unused one that holds amounts. */
struct debt_column {
    const struct file_column *column;
    size_t                    index; /* in the mapping */
    int                       power; /* its amounts are in 10^power yuan */
    bool                      is_part;
    bool                      may_be_interest;
};
struct debt_row {
    unsigned line;
    int64_t *amounts; /* in fen, by the index of the debt_column; or DEBT_NO_AMOUNT */
    int64_t  total;   /* that they must add up to: the sheet's own, or the typed one */
};
struct debt_rows {
    struct debt_row *all; /* only the first ones */
    size_t           n, count;
};
struct sheet_debt {
    const struct import_sheet *sheet;
    struct {
        struct debt_column *all;
        size_t              n;
    } columns;                       /* the parts come first, in the order of the kind's table */
    const struct debt_column *total; /* or NULL */
    bool                      may_omit_costs; /* the total is only of principal and interest */
    struct debt_row           shown; /* with the most parts; its line is 0 if none has any */
    size_t                    shown_index, shown_weight; /* the index is among the sheet's rows */
    struct debt_rows          fitting, differing;
    bool                      has_several_interests; /* above zero, in one row */
    bool                      is_untested;           /* as in struct sheet_choice */
    struct debt_question     *question;              /* or NULL */
    const char *reason; /* for confirming the sum against a typed debt, now or earlier; or NULL */
};

/* Whether the heading names the total of a row's debt, as 本息合计 does. */
bool        sheet_debt_names_total(const struct sheet_kind *k, const struct file_column *c);
/* Whether a person has chosen the column as the total, or else its heading names one. */
bool        sheet_debt_is_total(const struct import_sheet *s, const struct file_column *c);
bool        sheet_debt_is_part(const struct import_sheet *s, const struct file_column *c);
/* Sets s->layout->debt, unless the sheet has no part of a debt. The units must be settled. */
enum gz_err sheet_debt_begin(struct import_sheet *s);
/* Notes a row whose cells have been read, and stops it if it does not add up. */
enum gz_err sheet_debt_check_row(struct import_sheet *s, const struct row *cells,
                                 struct import_row *row);
/* Counts the row as fitting or differing. */
enum gz_err sheet_debt_compare(struct sheet_debt *d, const struct debt_row *row);
bool        sheet_debt_needs_confirmation(const struct sheet_debt *d);
/* Returns the total's heading, "" if a person has said that no column is the whole debt, or NULL.
 */
const char *sheet_debt_decided_total(const struct import_sheet *s);

/* These take the parts from `is_part`, by the index of the debt_column, or as they are assigned
 * if that is NULL. */
int64_t sheet_debt_sum(const struct sheet_debt *d, const struct debt_row *row, const bool *is_part);
bool    sheet_debt_adds_up(const struct sheet_debt *d, const struct debt_row *row,
                           const bool *is_part);
