/* What the push API says of an item that was taken to the queue, alone or in a line of a batch. */
#pragma once
#include "api/problem.h"
#include "app/evidence/intake_queue.h"

/* Why it was not recorded; PROBLEM_KINDS: it is. */
enum problem_kind evidence_problem(const struct bank *bank, const struct intake_request *r);
/* Tells the signed port what became of a pushed item. `problem` is PROBLEM_KINDS if it is recorded.
 * A conflict or a busy bank counts as neither accepted nor refused. */
struct http_request;
void        evidence_note_outcome(const struct http_request *r, enum problem_kind problem);
/* Evidence number of the record because of which a request was refused; NULL: there is none. */
const char *evidence_in_the_way(const struct intake_request *r);
/* Receipts of those that are recorded, signed together: notes[i] is that of requests[i], and stays
 * empty where there is none. At most EVIDENCE_SIGNED_MAX. */
enum { EVIDENCE_SIGNED_MAX = 100 };
enum gz_err evidence_sign(const struct bank *bank, struct intake_request *const *requests, size_t n,
                          struct buf *notes);
/* "result":"accepted","id":…,"fingerprint":…,"received_at":…,"publish_by":…,"receipt":… without
 * braces; of an empty receipt nothing. */
enum gz_err evidence_add_record(const struct bank *bank, const struct intake_request *r,
                                struct bytes receipt, struct buf *out);
/* The whole answer to a dry run that found no problem. */
enum gz_err evidence_add_verdict(const struct intake_request *r, struct buf *out);
/* A line of a batch's answer: what became of the line of this number. */
struct evidence_line {
    unsigned                     number;
    const struct intake_item    *item;
    const struct intake_request *request; /* NULL: the item has defects */
    struct bytes                 receipt; /* of a recorded one, where it is asked for */
};
enum gz_err evidence_add_line(const struct bank *bank, const struct evidence_line *l,
                              struct buf *out);
/* It was longer than EVIDENCE_LINE_MAX, so that nobody read it. */
enum gz_err evidence_add_long_line(unsigned number, struct buf *out);
/* ,"receipt":"…" */
enum gz_err evidence_add_receipt(struct bytes note, struct buf *out);
/* "name":"2026-11-25T16:20:00.000+08:00" */
enum gz_err evidence_add_time(const char *name, int64_t ms, struct buf *out);
