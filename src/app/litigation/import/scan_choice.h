/* An upload's scans, and what a person has said about those whose names do not tell enough. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "litigation/memory_pool.h"

/* A PDF or picture that can be opened. */
struct import_scan {
    const char  *name;    /* UTF-8, with its ZIP and its folders: "HT-001.zip/合同.pdf" */
    struct bytes content; /* empty if the import was submitted without it */
    const char  *unused_because;
    size_t       index; /* in the bundle */
    /* The kind sets the rest. Its texts live in the source's pool. */
    bool         is_used, lacks_loan;
    const char  *common_name; /* NULL unless it takes a person's choice (scan_choice.h) */
    const char  *folder;      /* the front of `name`, if only that is in doubt; or NULL */
    const char  *parties;     /* the names of its loan's parties, each with a line feed; or NULL */
};

/* `name` is a file's path, or a name that several files share (paper_name_add_common). The others
 * are "" if nothing was chosen. `paper` is one of loan_paper_labels, or SCAN_LEFT_OUT. With
 * SCAN_AS_NAMED, `name` is a folder, whose files are taken for what their own names say. */
#define SCAN_LEFT_OUT "不导入"
#define SCAN_AS_NAMED "按文件名"
struct scan_choice {
    const char *name, *paper, *party /* a name or a role */, *contract_no;
};
struct scan_choices {
    struct scan_choice *all;
    size_t              n;
};

/* Reads the member "scans" of a SheetChoices, which may be NULL. GZ_MALFORMED comes with *why. */
enum gz_err        scan_choice_decode_all(const json_t *choices, struct memory_pool *pool,
                                          struct scan_choices *out, struct buf *why);
json_t            *scan_choice_encode_all(struct scan_choices choices);
/* A file's own choice comes before that of its name. Only its own can name a contract. */
struct scan_choice scan_choice_find(struct scan_choices choices, const char *path,
                                    const char *common_name);
bool               scan_choice_accepts_folder(struct scan_choices choices, const char *folder);
