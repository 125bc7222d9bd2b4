/* A scanned paper of a loan, from whoever hands it over (a robot, a page) to whoever reads and
 * records it. What is known of it rests sealed under the loan's key beside the file:
 *
 * {"contract_no", "source": 影像平台, "name" and "sm3" of the file, "at": when it was handed over,
 *  "brought": recognition.h, where who has handed it over has read it, until that is taken up,
 *  "as": kind that a person has given it, "" none, "why": of a refusal,
 *  "record": its evidence number, "result": recognition.h, once it was read,
 *  "as_is": [names] that were confirmed against their check,
 *  "corrections": [{"record": that it was before, "person", "reason"}]} */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "base/time.h"
#include "store/robot/scanned_paper.h"

struct scan_origin {
    int64_t      matter_id;
    struct bytes contract_no, source, name;
    json_t      *read; /* what recognition_read has made of it without a kind; NULL: not read */
};
/* Can it be one? By the file's first bytes. Pictures that are too large, damaged or of a format
 * that is not read are some, too: who reads them tells staff why they cannot be used. */
bool        scan_is_paper(struct bytes file);
/* In the caller's transaction, inside of the key gate. */
enum gz_err scan_hand_over(const struct bank *bank, struct db *db, const struct scan_origin *o,
                           struct bytes file, struct time now);

/* A new reference. GZ_ERASED: the loan was destroyed by order. */
enum gz_err scan_open(const struct bank *bank, struct db *db, const struct scanned_paper *p,
                      json_t **about);
/* Into p->sealed, in place of what it said. */
enum gz_err scan_seal(const struct bank *bank, struct db *db, const json_t *about,
                      struct scanned_paper *p);
/* GZ_MISSING: it is over, and only the record has the file. */
enum gz_err scan_file(const struct bank *bank, struct db *db, const struct scanned_paper *p,
                      struct buf *file);
