/* Shows a case's loans and its total on the page of each of them (shared_case.h). */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "compliance/permission_table.h"

/* Appends a JudgedStage to `stages` if the suit is one of several loans of a case. */
enum gz_err case_loans_view_append(const struct litigation_context *l,
                                   const struct permission_request *who,
                                   const struct loan_history *h, const char *reference,
                                   json_t *stages);
