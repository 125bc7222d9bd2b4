/* Manual import of files that cannot be sent to the case system automatically. Staff download the
 * files of cases as one ZIP (下载卷宗), and a clerk confirms having imported it (已导入). A
 * download belongs to the account that prepared it. When a function refuses, *why has the
 * reason. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/file_list/streaming_zip.h"
#include "store/court/clerk_case_file_downloads.h"

enum { DOWNLOAD_CASES_MAX = 50, DOWNLOAD_KEPT_DAYS = 30 };

struct case_download_request {
    struct bytes names[DOWNLOAD_CASES_MAX]; /* the chosen suits, each as "ORGANISATION/REFERENCE" */
    size_t       n;
    bool includes_all_files; /* true: all files; false: only those not yet sent or imported */
};
/* Prepares a download: brings the chosen cases' file lists up to date, and stores which files the
 * download contains. A case without a file to download is left out. GZ_CONFLICT: no case has such a
 * file. */
enum gz_err zip_download_prepare(const struct court_staff_context   *d,
                                 const struct case_download_request *o, struct clerk_download *out,
                                 struct buf *why);
/* Finds a prepared download by its token. GZ_MISSING: the download does not exist, belongs to
 * another account, or has expired. */
enum gz_err zip_download_find_by_token(const struct court_staff_context *d, struct bytes token,
                                       struct clerk_download *out, struct buf *why);
/* Appends the name of the download's ZIP file to *out. */
enum gz_err zip_download_file_name(const struct court_staff_context *d,
                                   const struct clerk_download *r, struct buf *out);
/* Checks the access to each case again, adds the files to `zip`, and audits the download.
 * `download_note`, which says who downloads and when, is printed in the ZIP's spreadsheets. No file
 * is marked as imported yet. */
enum gz_err zip_download_build_archive(const struct court_staff_context *d,
                                       const struct clerk_download *r, struct bytes download_note,
                                       struct streaming_zip *zip, struct buf *why);

struct import_confirmation_counts {
    uint64_t files_n; /* how many files were newly marked as imported */
    size_t
        other_court_cases_n; /* how many cases belong to another court, and were left unchanged */
};
/* Records that the clerk has imported the download's files into the case system. Confirming again
 * changes nothing. GZ_CONFLICT: the ZIP was never fetched, or none of its cases is at this
 * court. */
enum gz_err zip_download_confirm_imported(const struct court_staff_context  *d,
                                          const struct clerk_download       *r,
                                          struct import_confirmation_counts *out, struct buf *why);
