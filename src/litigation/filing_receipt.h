/* The court's receipt for an online filing. It is a signed text (core/note.h) of ten lines: the
 * header guzheng/filing-receipt/v1, then the fields of struct filing_receipt in order. A receipt
 * never changes. To create one, call filing_receipt_encode, sign the text with signer_sign_note and
 * the receipt key, and append a line feed and the signature line. Pure. */
#pragma once
#include "base/buf.h"
#include "base/time.h"
#include "core/note.h"

enum {
    FILING_RECEIPT_SIZE_MAX = 4096,
    FILING_RECEIPT_WORD_MAX = 128, /* the most bytes in a name, code or reference */
    /* The court promises to record a receipt on the chain within this many seconds of receiving the
     * filing. */
    FILING_RECEIPT_PUBLISH_WITHIN_S = 3600,
};

struct filing_receipt {
    struct bytes chain_name; /* the name of the consortium chain */
    struct bytes court;      /* the chain member (a court) that signs the receipt */
    struct bytes court_code; /* the court's code (法院代字), as given in the filing */
    struct bytes filer;      /* the chain member that submitted the filing */
    struct bytes reference;
    /* The hash of the filed JSON line without its line feed. It is SM3 even if the chain uses
     * another hash function. */
    struct hash  filing_sm3;
    /* When the court received the filing, and the deadline by which it must record the receipt on
     * the chain. Both are in whole milliseconds. */
    struct time  received_at, publish_by;
    /* The UUIDv7 under which the court records the receipt on the chain */
    struct bytes evidence_number;
};

/* Appends the text to be signed, with times in Beijing time. GZ_MALFORMED: filing_receipt_decode
 * would reject a value. */
enum gz_err filing_receipt_encode(const struct filing_receipt *r, struct buf *text);
/* Parses a receipt without verifying its signature. The results point into `wire`. GZ_MALFORMED:
 * the text is invalid, and *why says how. GZ_LIMIT: it exceeds FILING_RECEIPT_SIZE_MAX. */
enum gz_err filing_receipt_decode(struct bytes wire, struct note *note, struct filing_receipt *out,
                                  const char **why);

/* The filer's own data about a filing, against which a receipt is checked. */
struct expected_filing_receipt {
    struct bytes      chain_name, court, court_code, filer, reference;
    struct bytes      filing_json; /* the filing's JSON as it was sent, without the line feed */
    /* The court's public keys for receipts, from the chain's genesis file or agreed with the
     * court. */
    const struct key *keys;
    size_t            keys_n;
};
/* Verifies that the receipt is for this filing and signed by the court. GZ_MISMATCH: it is for
 * another filing, or its signature is wrong. GZ_MALFORMED: it cannot be parsed. GZ_LIMIT: it is too
 * large. Every error sets *why. */
enum gz_err filing_receipt_check(struct bytes wire, const struct expected_filing_receipt *expected,
                                 struct filing_receipt *out, const char **why);
