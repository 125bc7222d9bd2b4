#include "app/court/filing/duplicate_suit_check.h"

#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing_json_helpers.h"
#include "base/folded_number.h"
#include "host/json_ref.h"

/* Appends the numbers of the contracts that a suit names, one per line, in a form that ignores
 * case, width, punctuation and leading zeros. */
static enum gz_err list_contract_numbers(json_t *filing_json, struct buf *out)
{
    DEFER(filing_content_fini) struct filing_content suit = {0};
    const char                                      *name;
    json_t                                          *value;
    TRY(filing_content_decode(filing_json, &suit));
    json_object_foreach(suit.elements, name, value) {
        const size_t before = out->n;
        if (!is_field_or_numbered_variant(name, "contract_number")) continue;
        TRY(append_number_for_fuzzy_match(json_string_bytes(value), out));
        if (out->n > before) TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

/* Some banks number the notes within each contract, so a note is identified together with its
 * contract. A suit that names no contract may be about any. */
static enum gz_err may_share_contract(const struct filing_check_context *b, struct bytes json,
                                      int64_t earlier_id, bool *out)
{
    const struct court_staff_context d = {
        .court = b->court, .db = b->db, .now = b->now, .filer = b->filer};
    DEFER(filing_row_fini) struct filing_row row = {0};
    DEFER(json_unref) json_t                *own_json = json_parse(json), *earlier_json = NULL;
    DEFER(buf_fini) struct buf               own = {0}, earlier = {0};
    if (own_json != NULL) TRY(list_contract_numbers(own_json, &own));
    *out = true;
    if (own.n == 0) return GZ_OK;
    TRY(filing_row_get_by_id(b->db, earlier_id, &row));
    TRY(merged_filing_json(&d, &row, &earlier_json));
    TRY(list_contract_numbers(earlier_json, &earlier));
    *out = earlier.n == 0;
    for (struct bytes mine = buf_bytes(&own), x; bytes_take_line(&mine, &x);)
        for (struct bytes theirs = buf_bytes(&earlier), y; bytes_take_line(&theirs, &y);)
            *out |= bytes_eq(x, y);
    return GZ_OK;
}

/* Rejects a duplicate suit (LAW 最高人民法院关于适用民事诉讼法的解释#247). The check is broader
 * than that rule, since the program cannot compare claims. So the filer may explain in
 * `earlier_suit`, and the clerk then decides. */
enum gz_err duplicate_suit_check(const struct filing_check_context     *b,
                                 struct filing_with_validation_results *f)
{
    const struct json_location at = {.name = BYTES_LIT("subject")};
    bool                       found = false;
    if (!filing_is_suit(f->filing.kind) || f->filing.earlier_suit.n > 0) return GZ_OK;
    for (int64_t id = 0; !found;) {
        const enum gz_err e =
            duplicate_suit_find_next(b->db, f->identity_hashes, f->identity_hashes_n, &id);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(may_share_contract(b, f->json, id, &found));
    }
    return filing_errors_add(
        &f->defects, &at, "duplicate_suit",
        "就同一标的对同一被告已有起诉：确有理由再次起诉的，请填写 earlier_suit", BLOCKS_RECEIPT);
}
