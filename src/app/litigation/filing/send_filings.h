/* Carries out what filings ask for: their files are uploaded, their lines sent together, lost ones
 * asked for. Each filing's context is stored before its request goes out, so that a crash at any
 * moment leaves a question and never a double suit. One thread. */
#pragma once
#include "app/bank.h"
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/court_rules.h"
#include "app/litigation/litigation_pool.h"
#include "store/litigation/filing.h"

enum { SEND_TOGETHER_MAX = 1000 };

struct filing_sender {
    const struct bank      *bank;
    struct db              *db;
    struct litigation_pool *suits; /* to hold papers against new records; NULL: there is none */
    struct court_client     client;
    struct court_limits     limits;
    int64_t                 rules_due_ms;    /* clock_monotonic_ms; when the rules are read again */
    int64_t                 paused_until_ms; /* likewise; the court cannot or will not now */
    bool has_lost_answers; /* the database may not have taken what the court said */
    /* motion_let_go, which this folder may not name; set wherever suits is. */
    enum gz_err (*let_motion_go)(const struct litigation *l, const struct filing *f);
};

/* Once, before the first round: what was under way when the process ended has no answer. */
enum gz_err filings_recover(struct db *db);
/* All that is due now. A paused sender does nothing. */
enum gz_err filings_send(struct filing_sender *s);
/* What an answer says of the court itself: whoever asks it anything notes it. */
void        filing_sender_note(struct filing_sender *s, const struct court_answer *a);
bool        filing_sender_is_paused(const struct filing_sender *s);
