/* How soon evidence was fixed, and the one wording of it for bank, court, borrower and papers.
 * web/src/common/fixed.ts has the same for pages; tests/vectors/fixing.jsonl holds both to it. The
 * words speak of time alone: whether a file is the one that was fixed is said beside them. Pure. */
#pragma once
#include "base/buf.h"
#include "base/date.h"
#include "base/time.h"

enum {
    FIXING_LATE_DAYS = 3, /* up to here a night's batch or a weekend explains it */
    FIXING_SHORT_SIZE = 48,
};

/* Days are those of Beijing; one of the year 0 is not known. */
struct fixing {
    struct date happened, fixed;
    /* A paper made for the suit proves nothing of the time before: its records do. */
    bool        is_made;
    struct {
        bool        is_checked; /* all that the paper cites were verified, each with both days */
        uint64_t    records, at_once;
        struct date since; /* the first day on which one was fixed */
        int64_t     days;  /* the longest wait of one */
    } basis;
};

/* The end of the day. The delay of an event without a time counts from then, so that a record is
 * called late only if it certainly is. */
struct time fixing_latest_time(struct date day);
/* Counts a record beneath the paper. One that lacks a day leaves the basis unchecked. */
void        fixing_add_record(struct fixing *paper, const struct fixing *record);
/* Days from the event to its fixing; of a paper, the most of its records. Below 0: not known. */
int64_t     fixing_days(const struct fixing *f);
/* 固定得很晚: more than FIXING_LATE_DAYS. */
bool        fixing_is_late(const struct fixing *f);

/* "ok", "wait" or "warn", as pages colour it. "ok" only where fixing_days is 0. */
const char *fixing_tone(const struct fixing *f);
/* For a column: "当天固定", "197 天后才固定". */
const char *fixing_short(const struct fixing *f, char out[FIXING_SHORT_SIZE]);
/* Appends the whole sentence. */
enum gz_err fixing_add_sentence(const struct fixing *f, struct buf *out);
