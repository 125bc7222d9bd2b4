/* The acts of clerks and judges on a filing, and the lists from which they choose one. */
#pragma once
#include "app/court/court_desk.h"

/* GZ_MISSING: no such filing at this court; GZ_DENIED: another's act; GZ_CONFLICT: not from its
 * state, or not yet; GZ_MALFORMED: something is missing. Each with *why for people. *out: as it is
 * then. */
enum gz_err desk_act(struct court_desk *d, const struct desk_order *o, struct filing_row *out,
                     struct buf *why);
/* The same in the caller's transaction, which he rolls back after an error. Only an acceptance that
 * ends in GZ_CONFLICT has written nothing. */
enum gz_err desk_act_store(struct court_desk *d, const struct desk_order *o, struct filing_row *out,
                           struct buf *why);
/* Is the act of this name for his role? */
bool        desk_may(const struct court_desk *d, const char *name);
/* Is it a PDF of a size that the desk takes? */
bool        desk_is_paper(struct bytes content);
/* In a transaction: who has done this goes into the audit trail. number: a case's; may be empty. */
enum gz_err desk_note_act(const struct court_desk *d, const struct filing_row *f, const char *code,
                          struct bytes number);
/* {"status","line","supplements","told","trail"}: what was handed in, how far it is, what the filer
 * was told besides (told_entries.h), and the docket as desk_trail.h has it. */
enum gz_err desk_show(struct court_desk *d, struct bytes reference, json_t **out, struct buf *why);
/* Statuses of this court's filings in a state, the oldest first. */
enum gz_err desk_list(struct court_desk *d, enum court_state state, json_t **out);
/* Registered suits whose filer still lacks 受理案件通知书. */
enum gz_err desk_list_unnoticed(struct court_desk *d, json_t **out);
/* What is not decided on the last day of its review is registered first; not in the days after a
 * restore, when nobody can tell what was decided. */
enum gz_err desk_register_overdue(const struct court *c, struct db *db, struct time now);
