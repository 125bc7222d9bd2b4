#include "litigation/filing_receipt.h"

#include "base/beijing.h"
#include "base/text.h"
#include "core/entry.h"
#include "core/receipt.h"

/* The lines of a receipt, in order. */
enum {
    TYPE,
    CHAIN,
    COURT,
    COURT_CODE,
    FILER,
    REFERENCE,
    SM3,
    RECEIVED_AT,
    PUBLISH_BY,
    EVIDENCE,
    LINES
};

static const char type[] = "guzheng/filing-receipt/v1";

static enum gz_err set_reason_and_return_error(const char **why, enum gz_err e, const char *reason)
{
    *why = reason;
    return e;
}

static enum gz_err parse_receipt_lines(struct bytes text, struct filing_receipt *out,
                                       const char **why)
{
    struct bytes          line[LINES];
    struct filing_receipt r;
    for (size_t i = 0; i < LINES; i++)
        if (!bytes_take_line(&text, &line[i]))
            return set_reason_and_return_error(why, GZ_MALFORMED, "a line is missing");
    if (text.n > 0)
        return set_reason_and_return_error(why, GZ_MALFORMED, "there are more than ten lines");
    if (!bytes_eq(line[TYPE], bytes_str(type)))
        return set_reason_and_return_error(why, GZ_MALFORMED,
                                           "its first line is not guzheng/filing-receipt/v1");
    for (size_t i = CHAIN; i <= REFERENCE; i++)
        if (line[i].n > FILING_RECEIPT_WORD_MAX || !key_name_has_form(line[i]))
            return set_reason_and_return_error(why, GZ_MALFORMED,
                                               "a name is empty, too long or has blanks");
    r = (struct filing_receipt){.chain_name = line[CHAIN],
                                .court = line[COURT],
                                .court_code = line[COURT_CODE],
                                .filer = line[FILER],
                                .reference = line[REFERENCE],
                                .evidence_number = line[EVIDENCE]};
    if (text_from_hex(line[SM3], r.filing_sm3.b, HASH_SIZE) != GZ_OK)
        return set_reason_and_return_error(why, GZ_MALFORMED,
                                           "the SM3 is not 64 digits in lower case");
    if (time_decode(line[RECEIVED_AT], &r.received_at) != GZ_OK ||
        time_decode(line[PUBLISH_BY], &r.publish_by) != GZ_OK ||
        time_cmp(r.received_at, r.publish_by) > 0)
        return set_reason_and_return_error(why, GZ_MALFORMED,
                                           "received_at and publish_by are no times in this order");
    if (!entry_id_has_form(r.evidence_number))
        return set_reason_and_return_error(why, GZ_MALFORMED,
                                           "the evidence number is no UUIDv7 in lower case");
    *out = r;
    return GZ_OK;
}

enum gz_err filing_receipt_encode(const struct filing_receipt *r, struct buf *text)
{
    DEFER(buf_fini) struct buf made = {0};
    struct filing_receipt      again;
    const char                *why;
    char                       hex[2 * HASH_SIZE + 1], received[TIME_TEXT_SIZE], by[TIME_TEXT_SIZE];
    const struct bytes names[] = {r->chain_name, r->court, r->court_code, r->filer, r->reference};
    text_to_hex(BYTES_OF(r->filing_sm3.b), hex);
    TRY(buf_add_all(&made, type, "\n"));
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        TRY(buf_add(&made, names[i]));
        TRY(buf_add_byte(&made, '\n'));
    }
    TRY(buf_add_all(&made, hex, "\n", time_encode(r->received_at, BEIJING_MINUTES, received), "\n",
                    time_encode(r->publish_by, BEIJING_MINUTES, by), "\n"));
    TRY(buf_add(&made, r->evidence_number));
    TRY(buf_add_byte(&made, '\n'));
    TRY(parse_receipt_lines(buf_bytes(&made), &again, &why));
    return buf_add(text, buf_bytes(&made));
}

enum gz_err filing_receipt_decode(struct bytes wire, struct note *note, struct filing_receipt *out,
                                  const char **why)
{
    struct note n;
    if (wire.n > FILING_RECEIPT_SIZE_MAX)
        return set_reason_and_return_error(why, GZ_LIMIT, "it is too large");
    if (note_decode(wire, &n) != GZ_OK)
        return set_reason_and_return_error(why, GZ_MALFORMED, "it is no signed note");
    TRY(parse_receipt_lines(n.text, out, why));
    *note = n;
    return GZ_OK;
}

enum gz_err filing_receipt_check(struct bytes wire, const struct expected_filing_receipt *expected,
                                 struct filing_receipt *out, const char **why)
{
    struct filing_receipt r;
    struct note           note;
    TRY(filing_receipt_decode(wire, &note, &r, why));
    if (!bytes_eq(r.chain_name, expected->chain_name) || !bytes_eq(r.court, expected->court) ||
        !bytes_eq(r.court_code, expected->court_code) || !bytes_eq(r.filer, expected->filer) ||
        !bytes_eq(r.reference, expected->reference))
        return set_reason_and_return_error(why, GZ_MISMATCH,
                                           "it names another chain, court, filer or reference");
    if (!hash_eq(r.filing_sm3, hash_of(SUITE_GM, expected->filing_json)))
        return set_reason_and_return_error(why, GZ_MISMATCH,
                                           "it is for other bytes than were sent");
    /* A filing receipt has the same kind of signature as a receipt for recorded evidence, so the
     * same code verifies it. */
    const struct receipt signed_by = {.org = r.court};
    TRY(receipt_verify(&note, &signed_by, expected->keys, expected->keys_n, why));
    *out = r;
    return GZ_OK;
}
