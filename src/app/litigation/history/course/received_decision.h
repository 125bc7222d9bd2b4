/* The papers of a suit's decision that the bank holds: the court's PDF, and the scans that staff
 * have attached to their entries. Functions that read a file must run outside a transaction. */
#pragma once
#include "app/decision_paper.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/acts/stored_papers.h"
#include "app/litigation/history/state/history.h"
#include "litigation/judged/standing_orders.h"

struct entry_with_paper {
    enum loan_event_kind         event;
    enum deciding_court_instance instance;
    enum decision_document_kind  kind;
    enum docket_entry_outcome    title;
};

const struct entry_with_paper *find_entry_with_paper(enum loan_event_kind event);

/* A suit, and where its papers are stored. All pointers are borrowed. */
struct decision_shelf {
    struct paper_reader        reader;
    const struct loan_history *history;
    const char                *suit;
};

/* Returns the instance whose orders a new operative part would hold. */
enum deciding_court_instance received_decision_instance(const struct decision_shelf *shelf);
/* Lists that instance's papers in the current trial: the court's PDF, then the newest scan. */
struct received_decisions    received_decision_list(const struct decision_shelf *shelf,
                                                    enum deciding_court_instance instance,
                                                    struct memory_pool          *pool);

/* Reads a stored paper into *out, which must be zeroed. One that does not open has no text.
 * GZ_MISSING: it is not yet downloaded. GZ_BUSY: it cannot be read now. */
enum gz_err received_decision_read(const struct decision_shelf    *shelf,
                                   const struct received_decision *stored,
                                   enum scan_treatment scans, struct decision_paper *out);

/* Reads, into the pool, the papers that give the orders together with the decision's own: the
 * judgment that it has changed, and the correcting rulings. *out must be zeroed. */
enum gz_err received_decision_gather(const struct decision_shelf *shelf, enum scan_treatment scans,
                                     struct memory_pool *pool, struct standing_papers *out);

#define RECEIVED_DECISION_REASON_FIELD                                                             \
    {PAPER_REASON_KEY, PAPER_REASON_LABEL,                                                         \
     TYPED_TEXT,       .is_optional = true,                                                        \
     .max = 200,       .hint = "系统对所传文书有疑问，而文书无误的，请填写。"}
/* Whether the proof of such an entry is usually the decision itself. */
bool received_decision_comes_with(enum loan_event_kind event);
