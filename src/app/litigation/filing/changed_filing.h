/* A loan's records change after its suit was handed in. Papers that have not left yet are held.
 * What a court has, or may have, is not called back: a person gets a task (change_task.h). It ends
 * once the court has a supplement, an amendment or the withdrawal, or has ended the case; where the
 * change is undone; or by a reason that a reviewer confirms. */
#pragma once
#include "app/litigation/filing/change_task.h"
#include "app/litigation/correction/suit_changes.h"
#include "store/litigation/filing.h"

/* Holds, tells what nobody was told yet, and ends a task that is over. Outside of a transaction. */
enum gz_err changed_filing_tell(const struct litigation *l, const struct suit *s);
/* The same for a loaded suit, whose filings it may read again. `found` is NULL, or what
 * suit_changes_find has just returned; the loan is then mostly not compared again. */
enum gz_err changed_filing_tell_found(const struct litigation *l, struct loaded_suit *s,
                                      const struct suit_changes *found);
/* The suit's task, and what it is about; nothing where it has none. */
enum gz_err changed_filing_task(struct db *db, const struct suit *s, struct change_task *out);
enum gz_err changed_filing_changes(const struct litigation *l, struct loaded_suit *s,
                                   struct suit_changes *out);

/* What an amendment tells the court: changes of these reasons, up to the record of this seq. A task
 * with another reason stays whole; one that has later records goes on with those. */
struct amended_changes {
    uint64_t seq;
    unsigned reasons; /* enum change_reason */
};
#define ALL_CHANGES ((struct amended_changes){UINT64_MAX, ~0u})
/* In the transaction that stores it; it counts once the court has it. */
enum gz_err changed_filing_amend(struct db *db, int64_t first_id, int64_t amendment_id,
                                 struct amended_changes covered);
/* In a transaction: the court has it already, on paper. */
enum gz_err changed_filing_pass(struct db *db, const struct suit *s,
                                struct amended_changes covered);

/* The suit goes on as it is. One person gives the reason; another, who may review, confirms it,
 * and may name it to be sure that it is the one that he has read. GZ_MISSING: there is no such
 * task; GZ_MALFORMED, GZ_CONFLICT: *why. */
enum gz_err changed_filing_go_on(struct db *db, const struct account *by, struct bytes reference,
                                 struct bytes reason, struct buf *why);

/* Right before a robot submits this filing. GZ_CONFLICT: its papers are out of date; *why. */
enum gz_err changed_filing_check_sending(const struct litigation *l, int64_t filing_id,
                                         struct buf *why);
/* Keeps back papers that are out of date and have not left. Returns GZ_BUSY where all goes well. */
enum gz_err changed_filing_hold(struct db *db, int64_t filing_id);
/* Before it goes by the interface. GZ_BUSY: its papers are out of date, and it is held. Else it may
 * go while no record has come behind *seq; 0: whatever comes. */
enum gz_err changed_filing_let_go(const struct litigation *l, const struct filing *f,
                                  uint64_t *seq);
