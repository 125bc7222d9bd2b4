/* Scanned papers among what robots have downloaded go to whoever reads them (app/loan/scan.h). */
#pragma once
#include "app/robot/gather_round.h"

/* What a round has come to. */
struct gathered_round {
    int64_t      matter_id;
    struct bytes contract_no;
    json_t      *collected; /* as collected.h */
    json_t      *readings;  /* as read_papers.h */
};

/* Those that no record of the loan has, each with what the round has read on it. In the caller's
 * transaction, before the downloads go. */
enum gz_err scans_hand_over(const struct gathering *g, const struct gathered_round *r,
                            struct time now);
