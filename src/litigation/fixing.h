/* Calculates the delay between an event and its recording as evidence, and describes the delay in
 * Chinese. The wording covers only time; whether a file matches the recorded one is reported
 * separately. web/src/common/recording-time.ts does the same in the browser;
 * tests/vectors/fixing.jsonl tests both. Pure. */
#pragma once
#include "base/buf.h"
#include "base/bytes.h"
#include "base/date.h"
#include "base/time.h"

enum {
    /* Evidence that is recorded more than this many days after the event counts as late. A shorter
     * delay can be due to a nightly batch or a weekend. */
    RECORDING_LATE_DAYS = 3,
    DELAY_LABEL_SIZE = 48,
};

/* When an event happened, and when it was recorded as evidence (`fixed`); the difference is the
 * recording delay. Both dates are in Beijing time, with the year 0 if unknown. */
struct fixing {
    struct date happened, fixed;
    /* The document was generated for the suit from other records. Its recording delay is then the
     * longest delay of those records. */
    bool        is_made;
    /* It was made by binding the scans of one paper, which dates from `happened`. */
    bool        is_bound;
    /* Of a binding: the day by which all its scans were recorded. Whoever lacks the scans sees an
     * ordinary paper with this second day. */
    struct date scans_fixed;
    /* A day's closing balance exists only after the night's run, so it is on time until the end of
     * the next day. */
    bool        is_closing_balance;
    bool        is_self_signed; /* `fixed` is only the bank's own statement. */
    /* An import has made the record, or one of the document's source records, from a person's
     * sheets or scans. Such evidence is never called timely. */
    bool        is_imported;
    struct {
        /* Every source record was verified, and has both dates unless it is imported. */
        bool        is_checked;
        uint64_t    records, at_once;
        uint64_t    next_day; /* how many of `at_once` are closing balances of the day before */
        struct date since;    /* when the first of the document's source records was recorded */
        int64_t     days;     /* the longest recording delay of any source record */
    } basis;
};

/* Returns the moment at which the day ends in Beijing. The recording delay of an event without a
 * time of day counts from that moment, so that a record is called late only if it certainly is. */
struct time fixing_latest_time(struct date day);
bool        fixing_kind_is_closing_balance(struct bytes kind);

enum exhibit_form {
    EXHIBIT_PRINTED, /* a statement or a calculation */
    EXHIBIT_BOUND,
    EXHIBIT_BOUND_WITHOUT_SCANS, /* The reader has the scans' certificates, but not each file. */
};
struct exhibit_basis {
    enum exhibit_form    form;
    bool                 is_whole; /* The records are exactly those that the exhibit cites. */
    const struct fixing *records;
    size_t               records_n;
};
/* An exhibit is as timely as the records that it is made from, at the bank and at the court alike.
 * `own` has the day on which the exhibit itself was recorded. */
struct fixing fixing_of_exhibit(const struct fixing *own, const struct exhibit_basis *basis);

bool    fixing_has_checked_basis(const struct fixing *f);
/* Returns the recording delay in days: 0 if the record is on time, and a negative number if the
 * delay is unknown. For a document made for the suit, this is the longest delay of its source
 * records. */
int64_t fixing_days(const struct fixing *f);
/* Whether the evidence was recorded more than RECORDING_LATE_DAYS after the event (固定得很晚). */
bool    recording_delay_is_late(const struct fixing *dates);

/* Returns the UI's status colour for the recording delay: "ok", "wait" or "warn". Only a witnessed
 * delay of 0 days gives "ok". */
const char *recording_delay_status_colour(const struct fixing *dates);
/* Returns a short Chinese label for the recording delay, for use in a table column. It says, for
 * example, "recorded on the same day" or "recorded 197 days late". */
const char *recording_delay_short_label(const struct fixing *dates, char out[DELAY_LABEL_SIZE]);
/* Appends a full Chinese sentence that says how long after the event the evidence was recorded. */
enum gz_err fixing_add_sentence(const struct fixing *f, struct buf *out);
