/* What a court's lists choose and order filings by. It comes from indexes alone, so that 20,000 are
 * gone through without reading a line or a status. */
#pragma once
#include "litigation/court_state.h"
#include "store/db/db.h"

struct desk_row {
    int64_t          id;
    uint64_t         place; /* another one after each change of the filing */
    enum court_state state;
    int64_t          accept_by;    /* as in filing_row.h */
    bool             is_request;   /* it names a suit */
    bool             is_approved;  /* it waits, and has gone on to the case system (case_link.h) */
    bool             owes_notice;  /* it is registered, and in notice_due.h */
    bool             has_request;  /* a request about it waits */
    bool             was_referred; /* to a judge, ever; its status says what became of that */
};
/* GZ_MISSING. */
enum gz_err desk_row_get(struct db *db, int64_t id, struct desk_row *out);

typedef enum gz_err (*desk_row_visitor)(void *ctx, const struct desk_row *r);
struct court_states {
    enum court_state first, last;
};
/* Those of a court in these states, in no order. */
enum gz_err desk_row_each(struct db *db, struct bytes court, struct court_states states,
                          desk_row_visitor visit, void *ctx);
