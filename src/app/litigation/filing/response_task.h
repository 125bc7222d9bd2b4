/* The task response_due on a suit's filing. Its detail lists the keys of the forwarded papers that
 * wait for the bank's response (app/response.h), and it ends with the last of them. Staff may close
 * it earlier, and then only another paper brings it back. Call these in a transaction. */
#pragma once
#include "app/response.h"
#include "store/litigation/filing.h"

/* Follows a newer status, from which docket was decoded. f still has the status before it. */
enum gz_err response_task_follow(struct db *db, const struct filing *f, const json_t *status,
                                 const struct docket *docket);
/* Takes out the papers of these responses, which went over the counter and so reach no docket. */
enum gz_err response_task_cover(struct db *db, struct bytes suit, const json_t *responses);
