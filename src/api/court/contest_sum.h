/* The claim as the court recalculates it from the disclosed records and a judge's findings. */
#pragma once
#include "app/court/desk/contest_evidence.h"
#include "litigation/found_claim.h"

/* A new ContestSum of data/api/pages/court/contest.json. */
enum gz_err contest_sum(const struct contest *c, const struct contest_evidence *evidence,
                        const struct found_facts *facts, json_t **out);
