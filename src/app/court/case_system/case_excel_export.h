/* Builds the two Excel workbooks in a downloaded case file: the index of its files, and its parties
 * and complaint fields. The parameter download_note says who downloads the file and when. */
#pragma once
#include "app/court/case_system/case_dossier_access.h"

#define FILE_INDEX_NAME  "目录.xlsx"
#define FILE_VALUES_NAME "当事人和要素.xlsx"

/* One of a case's files, and its folder in the download: "" or a path that ends in '/'. */
struct file_index_entry {
    /* the file; its number is 0 if it is a court document from the case system */
    const struct case_file_item *item;
    const char                  *folder;
};
struct file_index_entries {
    struct file_index_entry *all;
    size_t                   n;
};
/* Appends to *out the Excel workbook that lists a case's files. */
enum gz_err case_excel_write_file_index(const struct case_dossier *c,
                                        struct file_index_entries files, struct bytes download_note,
                                        struct buf *out);
/* Appends to *out the Excel workbook of a case's parties and complaint fields. Every value is text,
 * so that Excel keeps all 18 digits of an identity number. */
enum gz_err case_excel_write_parties_and_fields(const struct case_dossier *c,
                                                struct bytes download_note, struct buf *out);
