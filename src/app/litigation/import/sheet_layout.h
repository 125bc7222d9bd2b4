/* Private to the reader: where a sheet's columns stand, and what each is used for. */
#pragma once
#include "app/evidence/batch_reading.h"
#include "app/litigation/import/import_sheet.h"
#include "intake/sample_file_reader.h"
#include "intake/workbook_sheets.h"

enum { SHOWN_VALUES = 3, SAMPLED_ROWS = 100, WAN_POWER = 4, FEN_POWER = -2 };
/* The heading of the causes in a file of refused rows. The reader leaves this column out. */
#define SHEET_CAUSES_HEADING "未导入原因"

/* In place of the index of a kind's column. */
enum { KEPT_AS_TEXT = CATALOG_FIELDS_MAX, LEFT_OUT, UNDECIDED };

enum use_origin { BY_TEMPLATE, BY_GUESS, BY_MEMORY, BY_CHOICE };
struct column_use {
    size_t                      field; /* An amount that several columns have is their sum. */
    enum use_origin             origin;
    const struct column_choice *choice; /* what was chosen or remembered, or NULL */
    size_t template_field;              /* whose heading in the template it has, or UNDECIDED */
    bool   is_confirmed;                /* by that choice, for a sheet with these very headings */
};
struct file_column {
    size_t            cell;
    const char       *heading; /* whole, and unique in the sheet */
    const char       *name, *group;
    const char       *label; /* the heading with the unit that the sheet states elsewhere */
    struct column_use use;
    size_t            resembles; /* of a column kept as text, or UNDECIDED */
    enum column_unit  unit, stated;
    int               power; /* an amount is in 10^power yuan */
    bool              needs_confirmation;
    bool              is_confirmed_by_person; /* and not just by the template's heading */
};
/* What a field takes in place of a column of its own (sheet_answer.h). */
struct field_answer {
    size_t                    field;
    enum use_origin           origin;
    struct field_choice       choice;
    const struct file_column *column; /* or NULL */
    struct import_cell        value;
    const char               *fault; /* why the choice cannot be used, or NULL */
};

struct sheet_layout {
    struct batch_text       text; /* its mapping has the assigned columns, then the kept ones */
    struct workbook_reader *workbook;
    size_t                  index;   /* in the workbook */
    struct buf              top;     /* the sheet's first rows, from which the headings were read */
    struct sample          *sample;  /* the first rows of data */
    struct kind             mapped;  /* the sheet's kind, as the reader of batch files takes it */
    struct batch_reading    reading; /* the sums */
    struct {
        struct file_column *all;
        size_t              n;
    } columns;
    struct {
        struct field_answer *all;
        size_t               n;
    } answers;
    struct buf          merges;      /* struct worksheet_merge, of those below the headings */
    size_t              hidden_rows; /* they are read like the others */
    struct file_column *of_mapping[IMPORT_COLUMNS_MAX], *of_field[CATALOG_FIELDS_MAX];
    const char         *unit_doubt;  /* why the units that the sheet states cannot be used */
    int                 table_power; /* of the unit that the sheet states for all its amounts */
    struct sheet_debt  *debt;        /* or NULL */
    bool                is_read;
};

/* A distinct word of a closed vocabulary that it lacks, or any of the bank's own names. */
struct noted_word {
    const struct sheet_column *column;
    const char                *word, *means; /* `means` is NULL until somebody chooses */
    size_t                     n;
};
struct file_reading {
    struct sheet_source      source; /* its choices are borrowed only while the file is read */
    const struct sheet_kind *kinds[8];
    struct mapping_file      own_mapping;
    struct kind_file         own_kind;
    struct {
        struct workbook_reader *all[IMPORT_SHEETS_MAX];
        size_t                  n;
    } workbooks;
    struct {
        struct noted_word *all;
        size_t             n;
    } words;
    size_t   rows, cells; /* read so far */
    unsigned serial;      /* the last one given */
};

bool sheet_layout_has_heading(const struct sheet_layout *l, const char *heading);
/* Whether a sheet of the kind usually has the column. */
bool sheet_assignment_expects(const struct sheet_column *column);
/* The fields are named by their keys for the guesser, and else by their headings. */
enum field_naming { NAMED_BY_KEY, NAMED_BY_HEADING };
struct kind      sheet_layout_fields(struct memory_pool *pool, const struct sheet_kind *k,
                                     enum field_naming naming);
enum column_unit sheet_layout_unit_of_power(int power);
void             sheet_layout_letters(size_t cell, char out[3]);
/* Copies text as it was written, with its lines, but without other hidden characters. */
const char      *sheet_layout_copy_text(struct memory_pool *pool, struct bytes text);
/* The same on one line, fit for a terminal. */
const char      *sheet_layout_copy_heading(struct memory_pool *pool, struct bytes text);

/* Notes a fault that holds back every row. `column` may be NULL. */
__attribute__((format(printf, 3, 4))) void import_sheet_block(struct import_sheet      *s,
                                                              const struct file_column *column,
                                                              const char *format, ...);
/* As import_sheet_fault, for a cell of `own`, which may be NULL. */
void        import_sheet_fault_in(struct import_sheet *s, struct import_row *row, size_t field,
                                  const struct file_column *own, const char *cause);
/* Returns `e`, and words the refusal if the reader of batch files gave one. */
enum gz_err import_sheet_refuse(struct memory_pool *pool, enum gz_err e,
                                const struct batch_refusal *refusal, struct buf *why);
