/* What has changed about a loan since a suit was drafted from an earlier answer. Pure. */
#pragma once
#include "litigation/loan/loan.h"

struct loan_earlier_finding {
    struct bytes        code, note; /* note: empty where it has none */
    size_t              records_n;
    const struct bytes *records; /* their events */
};
/* What a suit keeps of the answer that it rests on. */
struct loan_earlier {
    struct date                        day;
    struct hash                        facts;
    struct loan_sums                   claimed; /* zeros: it had no claim */
    size_t                             findings_n, parties_n;
    const struct loan_earlier_finding *findings;
    const struct loan_party           *parties;
};

/* Bits, in the order in which they are told. */
enum loan_since_reason {
    SINCE_SETTLED = 1 << 0, /* nothing is overdue any more */
    SINCE_STOPPED = 1 << 1, /* see loan_finding_is_new */
    SINCE_PARTY = 1 << 2,
    SINCE_RECOUNT = 1 << 3, /* today's records give other sums for the suit's day, or no claim */
    SINCE_PAID = 1 << 4,
};
struct loan_since {
    bool             is_same;     /* the digest is; then there is no reason, and no recount */
    unsigned         reasons;     /* 0: nothing that matters */
    int64_t          paid;        /* fen, from the suit's day on */
    bool             has_recount; /* there is a claim for the suit's day */
    struct loan_sums recount, then;
};

/* now: the answer to q. Errors as of loan_count. */
enum gz_err loan_since_find(const struct loan_question *q, const struct loan_answer *now,
                            const struct loan_earlier *suit, struct loan_since *out,
                            const char **why);
/* Is it a stop that the suit did not have just so? `settled` and `paid_today` never are: they have
 * reasons of their own. */
bool        loan_finding_is_new(const struct loan_finding *f, const struct loan_earlier *suit);
