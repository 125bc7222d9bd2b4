/* The fields by which a court's lists filter and sort filings. An in-memory index holds these rows,
 * and rereads a filing only when its change number has grown. Code that changes one of these fields
 * must therefore call filing_row_update in the same transaction, for the filing or for one of its
 * follow-up filings. */
#pragma once
#include "litigation/court_filing_state.h"
#include "store/court/filing_row.h"
#include "store/db/db.h"

struct filing_list_row {
    int64_t  id;
    uint64_t change_number; /* The filing's change number, which grows with each change. */
    enum court_filing_state state;
    /* The court's deadline for reviewing the filing, as a count of days (date_to_days), or 0 if
     * there is none. */
    int64_t                 review_deadline_day;
    bool                    is_follow_up; /* This is a follow-up filing in an existing suit. */
    /* The suit is still under review, but a clerk has approved sending it to the courts' case
     * system. */
    bool                    is_approved;
    /* The suit is registered, but its filer has not yet received the acceptance notice. */
    bool                    is_acceptance_notice_due;
    /* A later filing in this suit, such as a motion, is still pending. */
    bool                    has_pending_follow_up;
    /* The suit has ended early, but a court document is still to be fetched from the courts' case
     * system, or the clerk must look at an event or a filing there. */
    bool                    has_case_system_task;
    /* The filing was at some time referred to a judge. Its status JSON has the outcome. */
    bool                    was_referred;
    /* The suit has been appealed at some time. The appeal's outcome is in the suit's docket. */
    bool                    was_appealed;
};
/* Reads one filing's list fields from the database. Returns GZ_MISSING if there is no such
 * filing. */
enum gz_err filing_list_row_get(struct db *db, int64_t id, struct filing_list_row *out);

typedef enum gz_err (*filing_list_row_visitor)(void *ctx, const struct filing_list_row *r);
struct filing_state_range {
    enum court_filing_state first, last;
};

struct filing_list_index_entry {
    struct filing_list_row row;
    char                   court[FILING_COURT_MAX + 1];
};
struct filing_list_index;
enum gz_err filing_list_index_new(struct filing_list_index **out);
/* Destructor, for scope-exit cleanup with DEFER. */
void        filing_list_index_free(struct filing_list_index **index);
/* Brings the index up to date with the database. Any thread may call this and
 * filing_list_index_each, but not inside a transaction that has uncommitted writes. */
enum gz_err filing_list_index_update(struct filing_list_index *index, struct db *db);
/* Returns false if the filing came after the index's last update. */
bool        filing_list_index_find(struct filing_list_index *index, int64_t id,
                                   struct filing_list_index_entry *out);
/* Updates the index and visits a court's filings in these states, in the order of their IDs. */
enum gz_err filing_list_index_each(struct filing_list_index *index, struct db *db,
                                   struct bytes court, struct filing_state_range states,
                                   filing_list_row_visitor visit, void *ctx);
