/* Finds the filings, suits and defendants' agents that belong to a court case, for searching the
 * audit log. Each function appends int64_t IDs to `ids`. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

static inline size_t audit_id_list_count(const struct buf *ids)
{
    return ids->n / sizeof(int64_t);
}
static inline int64_t audit_id_list_at(const struct buf *ids, size_t i)
{
    const int64_t *all = (const void *)ids->p;
    return all[i];
}

/* Finds the filings with this case number (trial, appeal or enforcement), after normalising the
 * number. Appends the filings' IDs in a court's database, and the loans' IDs in a bank's. */
enum gz_err audit_find_filings_or_loans_by_case_no(struct db *db, struct bytes case_number,
                                                   struct buf *ids);

/* Appends the IDs of the filings with this reference. This function and those below work only in a
 * court's database. */
enum gz_err audit_find_filings_by_reference(struct db *db, struct bytes reference, struct buf *ids);
/* Appends the IDs of the suit that this filing belongs to, and of all that suit's follow-up
 * filings. */
enum gz_err audit_find_all_filings_of_same_suit(struct db *db, int64_t filing_id, struct buf *ids);
/* Finds all agents that the suit's defendants have ever appointed. */
enum gz_err audit_find_defendant_agent_ids(struct db *db, int64_t suit_id, struct buf *ids);
enum gz_err audit_find_suit_id_of_defendant_agent(struct db *db, int64_t agent_id, struct buf *ids);
/* Appends two numbers for each suit: its ID, and a counter that rises whenever the suit changes. */
enum gz_err audit_list_suit_ids_and_versions(struct db *db, struct buf *id_version_pairs);
