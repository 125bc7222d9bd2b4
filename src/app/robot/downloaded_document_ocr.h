/* Reads the identity cards, business licences and contracts that robots downloaded, by OCR. Their
 * content is added to the collected data, like the content of web pages. */
#pragma once
#include "app/robot/robot_result_conversion.h"
#include "app/robot/robot_task_control.h"
#include "base/bytes.h"
#include "document/recognition/recognition.h"

/* The OCR engine, which is opened when the first document arrives. */
struct document_ocr_reader {
    /* The configured OCR engine and the path of its rules file. "" selects the built-in default. */
    const char                *engine, *rules;
    struct recognition_engine *r; /* The open OCR engine, or NULL. */
    bool is_missing;              /* Opening the OCR engine failed, which is logged only once. */
};
/* Closes the OCR engine to free its resources. It may be called whenever no document is being
 * read. */
void ocr_reader_close(struct document_ocr_reader *r);

/* The context for reading the documents that robots downloaded for one loan. All members are
 * borrowed. */
struct ocr_context_for_loan_documents {
    struct document_ocr_reader                    *reader;
    const struct robot_task_context               *task_context;
    struct bytes                                   contract_no;
    const struct values_read_from_pages_and_scans *output;
    /* Output: maps the SM3 hash of each file that is not yet recorded as evidence to its OCR
     * result. */
    json_t                                        *ocr_results;
};
/* Reads one downloaded file by OCR, and adds its values to the data that robots collected about the
 * loan. Unknown, unreadable and unneeded documents add nothing. `file` is the file's entry in that
 * data. The caller must not hold the lock that blocks key rotation. */
enum gz_err ocr_file_into_collected_data(const struct ocr_context_for_loan_documents *r,
                                         const json_t *file, struct bytes content);
