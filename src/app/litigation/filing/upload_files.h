/* The files of a filing go to the court before its line does: by digest, each from where the court
 * has it. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/court_rules.h"
#include "app/litigation/litigation.h"
#include "store/litigation/filing.h"
#include "store/litigation/filing_file.h"

enum { UPLOAD_PIECE_MAX = 4 * 1024 * 1024, UPLOAD_KEPT_DAYS = 6 /* the court: 7, if unused */ };

/* *has_all: the court has the whole file; else *answer says why not. An error is our own. */
enum gz_err upload_content(struct court_client *c, struct hash digest, struct bytes content,
                           size_t piece_max, struct court_answer *answer, bool *has_all);
/* All that the court has not had of late, several at a time, since it syncs each before it answers.
 * *has_all false with an answer that is not COURT_DONE: the court cannot be asked now; with one
 * that is: it does not take one of them. */
enum gz_err upload_filing(struct court_client *c, const struct bank *bank, struct db *db,
                          const struct filing *f, struct court_limits limits,
                          struct court_answer *answer, bool *has_all);
