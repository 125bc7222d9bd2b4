/* Filings that a robot submits on the website of a court that has no API. Each also has an ordinary
 * row in `filing`, so that a suit cannot be filed by both routes. This table holds the additional
 * data for the website route. */
#pragma once
#include "store/db/db.h"

enum { SITE_NAME_MAX = 64 };

struct website_filing_row {
    int64_t filing_id;
    char    website[SITE_NAME_MAX + 1]; /* The name of the court's website in the robot's script. */
    /* The receipt number from the court's website. "" if none yet. */
    char    receipt_number[SITE_NAME_MAX + 1];
    /* The website account that submitted the filing. Other accounts cannot see the filing. */
    char    login[SITE_NAME_MAX + 1];
    int64_t task_id; /* The filing's current or last robot task. */
    /* The robot task's state at the time when the filing was last updated from it. */
    int64_t task_state;
    /* When to poll the court's website for the filing's status next. 0: never again. */
    int64_t next_poll_ms;
};
/* Adds or replaces a website filing. GZ_CONFLICT: another filing has this receipt number. Requires
 * a transaction. */
enum gz_err website_filing_put(struct db *db, const struct website_filing_row *s);
/* Reads the data of a filing made on a court's website. GZ_MISSING: the filing was not made that
 * way. */
enum gz_err website_filing_get(struct db *db, int64_t filing_id, struct website_filing_row *out);
/* Returns the filing that a task works on. GZ_MISSING: there is none. */
enum gz_err website_filing_of_robot_task(struct db *db, int64_t task_id,
                                         struct website_filing_row *out);
/* Returns the first filing whose robot task has changed state since the filing was last updated.
 * GZ_MISSING: there is none. */
enum gz_err next_website_filing_whose_robot_task_changed(struct db                 *db,
                                                         struct website_filing_row *out);
/* A filter for the filings that other robot tasks than task_id made on the same court website and
 * account. */
struct filter_for_other_filings_on_same_website {
    /* The court's website, and the account used on it. An empty login means any account. */
    struct bytes website, login;
    int64_t      task_id;
};
/* Limits the list of other filings' receipt numbers on a court's website. A robot uses that list to
 * tell which receipt belongs to its own filing. Listing gives GZ_BUSY while another submitted
 * filing has no stored receipt number yet. */
enum { SITE_RECEIPTS_MAX = 1000 };
typedef enum gz_err (*website_receipt_visitor)(void *ctx, const char *receipt);
enum gz_err list_website_receipts_of_other_filings(
    struct db *db, const struct filter_for_other_filings_on_same_website *query,
    website_receipt_visitor visit, void *ctx);
/* Visits the receipt numbers of filings that were accidentally submitted twice on a court's
 * website. They are read from each filing's status JSON. */
enum gz_err list_website_receipts_of_duplicate_filings(struct db *db, struct bytes website,
                                                       website_receipt_visitor visit, void *ctx);
/* Receives the ID of another robot task on the same court website and account that has begun a
 * filing but has no receipt number yet. */
typedef enum gz_err (*website_filing_task_visitor)(void *ctx, int64_t task_id);
enum gz_err list_other_robot_tasks_without_receipt(
    struct db *db, const struct filter_for_other_filings_on_same_website *query,
    website_filing_task_visitor visit, void *ctx);
/* Returns the next filing whose status is due to be polled on the court's website and that has no
 * active robot task. GZ_MISSING: there is none. */
enum gz_err website_filing_next_to_poll(struct db *db, int64_t now_ms,
                                        struct website_filing_row *out);
