/* Filings in our name that a court's list shows and the bank does not know. Those that a store lost
 * when it was set back are taken over; of the others a person is told: somebody else may have our
 * key. */
#pragma once
#include "app/litigation/filing/send_filings.h"
#include "app/litigation/litigation.h"
#include "store/litigation/found_filing.h"
#include "store/people/account.h"

enum {
    FOUND_AGAIN_MS = 10 * 60 * 1000, /* then it is looked at again: the loan may have come */
    UNREAD_AGAIN_MS = 30 * 1000,     /* likewise where the court did not give out its line */
    UNREAD_MS_MAX = 3600 * 1000,     /* then a person is told that it does not */
    KNOWN_WAIT_MS = 30 * 1000,
};

/* Until the bank knows again what courts have of it: a store that was set back would give out
 * numbers a second time, and file what is filed. Others have the turn meanwhile. GZ_BUSY: not
 * within KNOWN_WAIT_MS; *why. */
enum gz_err filings_wait_known(const struct litigation *l, struct buf *why);

/* From the list; whatever it was before, the newest status is kept. */
enum gz_err      found_filing_note(struct db *db, const json_t *status);
/* What becomes of one that is still in this state so long after it was found. */
enum found_state found_state_after(enum found_state state, int64_t waited_ms);
/* A reviewer has looked at it: it is no suit of the bank's, or settled with the court. GZ_MISSING:
 * it does not wait for anybody. */
enum gz_err found_filing_settle(struct db *db, const struct account *by, struct bytes reference,
                                struct buf *why);
/* A person says to which loan a suit belongs; it is then taken over. Also GZ_MISSING: no such loan;
 * GZ_CONFLICT: it is no suit, but names one. */
enum gz_err found_filing_assign(const struct litigation *l, const struct account *by,
                                struct bytes reference, struct bytes contract_no, struct buf *why);
/* Looks at those that nobody has decided: what is due, or all. Nothing while the log still asks the
 * courts how far it had come: it may be behind. GZ_BUSY: the court does not answer now. */
enum gz_err found_filings_take(struct filing_sender *s, bool all);
