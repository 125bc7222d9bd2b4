/* Receipts of courts: the text of what is accepted encodes to the same values. */
#include "fuzz.h"
#include "litigation/filing_receipt.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf text = {0};
    struct filing_receipt      r, again;
    struct note                note;
    const char                *why = NULL;
    if (filing_receipt_decode((struct bytes){data, size}, &note, &r, &why) != GZ_OK) {
        require(why != NULL);
        return 0;
    }
    if (filing_receipt_encode(&r, &text) != GZ_OK) return 0; /* a year that Beijing has not */
    require(buf_add_byte(&text, '\n') == GZ_OK);
    require(buf_add(&text, note.lines) == GZ_OK);
    require(filing_receipt_decode(buf_bytes(&text), &note, &again, &why) == GZ_OK);
    require(bytes_eq(r.reference, again.reference) && hash_eq(r.filing_sm3, again.filing_sm3));
    return 0;
}
