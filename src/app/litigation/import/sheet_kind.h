/* What a kind of sheet holds: the table from which it is guessed, read and given a template. */
#pragma once
#include "intake/catalog.h"

/* The characters that divide a cell into several values. */
#define SHEET_LINES "\n\r;；"
#define SHEET_NAMES SHEET_LINES "、,，"
/* A row is passed over if its first column holds an example that begins so. */
#define SHEET_EXAMPLE "（示例）"

enum sheet_column_trait {
    COLUMN_REQUIRED = 1 << 0,      /* the sheet must have it, and every row must fill it */
    COLUMN_LENIENT = 1 << 1,       /* a cell that cannot be used is set aside, and is no fault */
    COLUMN_FREE_TEXT = 1 << 2,     /* kept as written, with its lines and at any length */
    COLUMN_EMPTY_IS_NONE = 1 << 3, /* an empty cell or 无 states a fact, so 不详 is a fault */
    COLUMN_NO_SIGNS = 1 << 4,      /* even 无 and a dash are faults */
    COLUMN_NONE_IS_ZERO = 1 << 5,  /* of an amount: 无 means 0, and not "unknown" */
    COLUMN_IDENTITIES = 1 << 6,    /* of a text: identity numbers or credit codes, unchecked */
    COLUMN_CASE_NUMBERS = 1 << 7,  /* of a text: in half width, and 号 ends a value */
    /* The page asks for it if the sheet lacks it. A row may leave it empty. */
    COLUMN_REQUIRED_HEADING = 1 << 8,
    COLUMN_PROPORTION = 1 << 9, /* of a rate: a share of another rate, so it has no period */
    COLUMN_SIGNED = 1 << 10,    /* of an amount: it may be negative */
    /* Of an amount: the debt is the sum of these, and the first is the principal (sheet_debt.h). */
    COLUMN_DEBT_PART = 1 << 11,
    COLUMN_LEGAL_COST = 1 << 12, /* of such a part: costs or delay interest, which 本息 may omit */
    /* Of an amount: it was agreed or drawn, so two such may share a column. What is still owed or
     * was paid never does. */
    COLUMN_GRANTED = 1 << 13,
    /* A bank's loans have it in common, so a value for the whole sheet is remembered. Another file
     * with the same headings has other days, sums, persons and events. */
    COLUMN_COMMON_TERM = 1 << 14,
    COLUMN_STAND_IN = 1 << 15, /* another column that is remembered for it only fills a gap */
    /* It belongs to a party, a security or a freeze, which a further row may add. */
    COLUMN_FURTHER = 1 << 16,
    /* A sheet of balances has no such column, so it shows that a sheet is of this kind. */
    COLUMN_TELLS_KIND = 1 << 17,
    COLUMN_OR_NEXT = 1 << 18, /* of a required column: the next one will do in its place */
    /* Only its own headings propose it, because 抵押物价值 merely resembles 抵押物. */
    COLUMN_EXACT = 1 << 19,
};
/* The bank's own names. The reader only replaces them as a person chose; the kind checks them. */
enum sheet_names { NAMES_NONE, NAMES_OFFICERS, NAMES_SUB_BRANCHES, NAMES_COURTS, NAMES_KINDS };

/* `stored` replaces any of the space-separated words in `typed`, whose first is shown to people. A
 * `stored` of "" empties the value, as 执行中 does among the results of an enforcement. */
struct sheet_word {
    const char *stored, *typed;
};
#define SHEET_WORDS(...) ((const struct sheet_word[]){__VA_ARGS__, {0}})

struct sheet_column {
    /* Stable, because choices store it. The guesser also knows the usual headings of the records'
     * field of this name, such as contract_no. "text" and "none" are reserved. */
    const char     *key;
    const char     *heading;  /* the template's */
    enum field_type type;     /* any but FIELD_ENUM and FIELD_FILE */
    unsigned        traits;   /* enum sheet_column_trait */
    const char     *example;  /* may be NULL, as may all that follow */
    const char     *headings; /* other usual ones, separated by spaces */
    const char     *separators;
    size_t          max; /* characters of a text; 0 means 64 */

    const struct sheet_word *words;  /* a closed vocabulary of a text */
    const char              *advice; /* completes "请填写"; by default the words are listed */
    enum sheet_names         names;
};

struct sheet_kind {
    const char                *name;  /* cases, loans, plans, repayments, balances */
    const char                *label; /* also the name of the template's sheet */
    /* At most CATALOG_FIELDS_MAX. The first one that a sheet has says whose row it is. */
    const struct sheet_column *columns;
    size_t                     columns_n;
    size_t                     rows_max; /* in all sheets of a file; 0 means IMPORT_ROWS_MAX */
    /* These are separated by spaces, and may be NULL. An amount below a merged heading is guessed
     * only if both together are a usual heading, or the upper one is among `amount_groups`. So
     * 欠款 / 本金 is a debt, and 已收回 / 本金 is not. */
    const char                *amount_groups;
    /* The calculated columns of the product's own export, as it heads them. They are left out of
     * a sheet that has the heading `export_mark`, unless a person chooses otherwise. */
    const char                *export_mark, *calculated;
};
