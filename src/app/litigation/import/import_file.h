/* Reads a person's workbook or CSV file into typed rows, with the reader of batch files and the
 * guesser of mappings. One reading serves the survey, the preview and the import. */
#pragma once
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/sheet_choices.h"
#include "base/time.h"

enum {
    IMPORT_FILE_MAX = 64 * 1024 * 1024, /* of all files of an upload */
    IMPORT_SHEETS_MAX = 64,
    IMPORT_COLUMNS_MAX = CATALOG_COLUMNS_MAX,
    IMPORT_ROWS_MAX = 200000,   /* of all sheets that are read */
    IMPORT_CELLS_MAX = 7000000, /* their rows times their columns */
};
#define IMPORT_FILE_TOO_LARGE "表格超过 64 MB：请拆分后分别导入"

struct import_upload {
    struct bytes name, content; /* the name may be empty */
};
struct sheet_source {
    const struct import_upload     *files; /* together they are read like one workbook */
    size_t                          files_n;
    const struct sheet_kind *const *kinds;      /* what a sheet may be; the list ends with NULL */
    const struct sheet_choices     *choices;    /* what they do not name is guessed */
    const struct sheet_choices     *remembered; /* of earlier files, or NULL */
    /* The text of a mapping file, or empty. It assigns the columns of one sheet of the first kind,
     * and nothing is guessed or remembered. */
    struct bytes                    mapping;
    struct time                     now;
};

struct import_file {
    struct memory_pool pool;
    struct {
        struct import_sheet *all;
        size_t               n;
    } sheets; /* every visible one that is not empty */
    struct {
        struct import_fault *all;
        size_t               n;
    } faults;
    struct {
        const char **all;
        size_t       n;
    } skipped; /* Sentences that name the data outside those sheets' tables. */
    /* A fault concerns more than its row, so no row may go ahead: a required column is missing, an
     * amount is not confirmed, or a total differs. */
    bool is_blocked;
    bool awaits_confirmation; /* of an amount, a rate or a debt's sum */
    bool awaits_typed_debt;   /* sheet_debt_question.h */
    bool differs_from_total;  /* a row does not add up to its total, or that is not found */
    /* All that was chosen, remembered or guessed. Store these with the
     * file, so that it reads the same again, and remember them for the next. */
    struct sheet_choices choices;
    struct file_reading *reading; /* the reader's own */
};

/* *out starts as {0}, must not move, borrows the source's contents and kinds, and needs fini even
 * after an error. GZ_MALFORMED or GZ_LIMIT, with *why: the whole file is unreadable. A wrong cell
 * is no error. A sheet that lacks a required column has a fault and no rows. */
enum gz_err import_file_read(const struct sheet_source *source, struct import_file *out,
                             struct buf *why);
void        import_file_fini(struct import_file *f);
