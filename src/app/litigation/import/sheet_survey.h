/* Tells a person how a file was read. data/api/pages/bank/import_sheets.json has the schemas. */
#pragma once
#include "app/litigation/import/import_file.h"

enum { SURVEY_FAULTS_MAX = 1000 };

/* An officer's value is his login and his label his name. A word that equals either is known. */
struct survey_name {
    const char *value, *label;
};
struct survey_names {
    struct survey_name *all;
    size_t              n;
};
/* SheetSurvey: the sheets, columns and unknown words, with what may be chosen. `names` is indexed
 * by enum sheet_names. A file that a mapping has read has no survey. */
enum gz_err sheet_survey_encode(const struct import_file *f,
                                const struct survey_names names[NAMES_KINDS], json_t **out);
/* Adds to a preview: "faults" (SheetFault, the first SURVEY_FAULTS_MAX), "faults_n", "causes"
 * (SheetCause, one for each column and cause), "unread_sheets" (their names), "hidden_rows",
 * "memo_columns" (their headings), and of the first sheet that was read "read_as" and
 * "passed_lines". "passed_in_sheets" has those lines of the other sheets, and "skipped" names the
 * data outside the tables. Call it after the rows have been checked. */
enum gz_err sheet_survey_add_reading(const struct import_file *f, json_t *preview);
json_t     *sheet_survey_encode_fault(const struct import_fault *fault); /* NULL without memory */
